# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Shows that Cinder still has the fault that a correction mends."""

import re
import traceback

# The major version of the first Cinder without the fault, or None, by the name of the correction.
FIXED_IN = {}


class shows_fault:
    """Adds a test, test_without_NAME, which runs the same method of a TestCase with the correction disabled.

    The method must then fail with an error that matches symptom. If it passes, this release of Cinder
    does not need the correction: name it in fixed_in, and delete the correction with the last one that does.
    """

    def __init__(self, correction, symptom, fixed_in=None):
        self.correction, self.symptom, self.fixed_in = correction, symptom, fixed_in

    def __call__(self, test):
        self.test = test
        return self

    def __set_name__(self, cls, name):
        FIXED_IN[self.correction] = self.fixed_in

        def without(case):
            from cinder import version

            if (
                self.fixed_in
                and int(version.version_string().split(".")[0]) >= self.fixed_in
            ):
                self.test(case)
                return
            try:
                self.test(case)
            except Exception as error:
                if not re.search(
                    self.symptom, "".join(traceback.format_exception_only(error))
                ):
                    raise
            else:
                case.fail(f"this Cinder does not need the correction {self.correction}")

        # real_cinder.pytest_runtest_setup reads this.
        without.disabled = self.correction
        setattr(cls, name, self.test)
        setattr(cls, name_of_test(self.correction), without)


def name_of_test(correction):
    return "test_without_" + correction.replace("-", "_")

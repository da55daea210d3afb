# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""python3 -m cinder_setup TASK OPTION...: applies the items in SETUP_ITEM_0, SETUP_ITEM_1 and so on.

The options name the configuration files. The termination message has a result for each item.
"""

import importlib
import json
import os
import signal
import sys
import warnings
from types import ModuleType

from . import AdminRefusal, Object, Refusal

EXIT_REFUSED = 10
# Kubernetes cuts a longer termination message.
MAX_MESSAGE = 4096


def encode(results: list[Object]) -> str:
    """Return the results as JSON. The log has the whole of a text that does not fit."""
    for length in range(1000, 0, -10):
        for result in results:
            for key in "refusal", "warning":
                if len(result.get(key, "")) > length:
                    result[key] = result[key][:length] + "..."
        text = json.dumps(results, separators=(",", ":"))
        if len(text) <= MAX_MESSAGE:
            break
    return text


def result_of(task: ModuleType, item: Object) -> Object:
    try:
        result: Object = {"value": task.apply(item)}
        if hasattr(task, "warning") and (warning := task.warning(item)):
            result["warning"] = warning
    except AdminRefusal as refusal:
        return {"refusal": str(refusal), "loginRefused": True}
    except Refusal as refusal:
        return {"refusal": str(refusal)}
    return result


def main(name: str, *options: str) -> int:
    task = importlib.import_module("cinder_setup." + name.replace("-", "_"))
    importlib.import_module("oslo_config.cfg").CONF(list(options), project="cinder")
    results: list[Object] = []
    while item := os.environ.get(f"SETUP_ITEM_{len(results)}"):
        results.append(result_of(task, json.loads(item)))
        print(item, results[-1], flush=True)
    with open("/dev/termination-log", "w", encoding="ascii") as file:
        file.write(encode(results))
    return EXIT_REFUSED if any("refusal" in result for result in results) else 0


if __name__ == "__main__":
    # The kernel drops a signal that the first process of a container does not handle.
    signal.signal(signal.SIGTERM, lambda *_: os._exit(1))
    warnings.simplefilter("ignore")
    sys.exit(main(*sys.argv[1:]))

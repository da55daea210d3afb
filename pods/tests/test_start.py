# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The shell scripts, and the hook of the corrections. The programs of the image are mocks."""

import contextlib
import os
import shutil
import signal
import subprocess
import sys

import pytest

from tests.pod_files import PATIENCE, SRC, Image

PASTE, FILTERS = (
    "OS_DEFAULT__API_PASTE_CONFIG",
    "OS_DEFAULT__RESOURCE_QUERY_FILTERS_FILE",
)
UWSGI = f'#!/bin/sh\necho "$(basename "$0") $*"\necho "paste=${{{PASTE}-}} filters=${{{FILTERS}-}}"\n'
BOTH = "api-paste.ini", "resource_filters.json"


@pytest.fixture
def image(tmp_path):
    return Image(tmp_path)


def install_api(image, *data_folders, folder="usr/bin", uwsgi=UWSGI):
    image.write(f"{folder}/cinder-manage")
    image.write(f"{folder}/uwsgi", uwsgi)
    for data in data_folders:
        for name in BOTH:
            image.write(f"{data}/{name}")


@pytest.mark.parametrize(
    ("prefix", "data", "found"),
    [
        pytest.param(
            "var/lib/openstack",
            ["var/lib/openstack/etc/cinder"],
            None,
            id="LOCI, which cinder.conf names",
        ),
        pytest.param(
            "kolla/venv",
            ["kolla/venv/etc/cinder", "etc/cinder"],
            "/kolla/venv/etc/cinder",
            id="Kolla",
        ),
        pytest.param(
            "usr", ["etc/cinder", "usr/share/cinder-common"], "/etc/cinder", id="Debian"
        ),
        pytest.param(
            "usr",
            ["usr/share/cinder-common"],
            "/usr/share/cinder-common",
            id="Debian without a configuration",
        ),
    ],
)
def test_start_finds_the_data_files_of_the_image(image, prefix, data, found):
    install_api(image, *data, folder=prefix + "/bin")
    paste, filters = (f"{found}/{name}" if found else "" for name in BOTH)
    assert image.start("uwsgi", "-x", folder=prefix + "/bin") == (
        0,
        f"uwsgi -x\npaste={paste} filters={filters}\n",
    )


def test_start_keeps_the_files_that_the_image_or_the_user_names(image):
    install_api(image, "etc/cinder")
    image.write(
        "etc/cinder/cinder.conf.d/cinder.conf",
        "resource_query_filters_file = $state_path/filters.json\n",
    )
    assert image.start("uwsgi", **{PASTE: "/a.ini"}) == (
        0,
        "uwsgi \npaste=/a.ini filters=\n",
    )


def test_start_says_which_file_is_missing(image):
    install_api(image)
    assert image.start("uwsgi")[1].startswith(
        "the image lacks a readable api-paste.ini in /usr/etc/cinder or /etc/cinder; "
        f"set the variable {PASTE} in the image to its path\n"
    )


@pytest.mark.parametrize(
    ("env", "want"),
    [({}, "C.UTF-8"), ({"LC_ALL": "", "LANG": "en_US.UTF-8"}, "en_US.UTF-8")],
)
def test_start_gives_the_api_a_language(image, env, want):
    install_api(image, "etc/cinder", uwsgi='#!/bin/sh\necho "$LC_ALL"\n')
    assert image.start("uwsgi", **env) == (0, want + "\n")


@pytest.mark.parametrize(
    ("bindv6only", "address"),
    [("echo 0", "[::]:8776"), ("echo 1", ":8776"), ("exit 1", ":8776")],
)
def test_start_lets_the_api_listen_on_what_the_kernel_has(image, bindv6only, address):
    install_api(image, "etc/cinder")
    image.write("usr/bin/cat", "#!/bin/sh\n" + bindv6only)
    assert image.start("uwsgi", "--http", "[::]:8776", "a b")[1].startswith(
        f"uwsgi --http {address} a b\n"
    )


def test_start_loads_the_plugins_of_debians_uwsgi(image):
    image.write("usr/bin/uwsgi-core", UWSGI)
    (image.root / "usr/bin/uwsgi").symlink_to("uwsgi-core")
    install_api(image, "etc/cinder")
    assert image.start("uwsgi", "-x")[1].startswith(
        "uwsgi-core --plugins http,python3 -x\n"
    )


def test_start_checks_an_image(image):
    install_api(image, "etc/cinder")
    image.write(
        "usr/bin/python3",
        """#!/bin/sh\ncase "$2" in *"'rbd'"* | *version_info*) exit 1 ;; esac""",
    )
    for command in (
        "cinder-status",
        "cinder-scheduler",
        "cinder-backup",
        "qemu-img",
        "rbd",
        "nsenter",
    ):
        image.write("usr/bin/" + command)
    # The other commands of this machine must not count as those of the image.
    for command in "dirname", "printenv", "readlink", "sed":
        (image.root / "usr/bin" / command).symlink_to(shutil.which(command))
    path = str(image.root / "usr/bin")
    lacks = (
        "Python 3.9 or later as python3",
        "the command cinder-volume, for the volume services",
        "the command ceph, for Ceph",
        "the module rbd of python3, for Ceph",
    )
    assert image.start("check", PATH=path) == (
        1,
        "".join(f"the image lacks {what}\n" for what in lacks),
    )
    assert image.start("check", "services", "etcd", PATH=path)[0] == 0
    assert image.start("check", "cehp", PATH=path)[0] == 2
    for command in "cinder-volume", "ceph", "python3":
        image.write("usr/bin/" + command, "#!/bin/sh\n")
    assert image.start("check", PATH=path) == (
        0,
        "the image has what the pods of a Cinder need\n",
    )
    (image.root / "usr/bin/qemu-img").unlink()
    assert image.start("check", "volume", "services", "ceph", PATH=path)[0] == 0


@pytest.mark.parametrize(
    ("files", "want"),
    [
        (["api.py"], "/bytecode,"),
        (["api.py", "__pycache__/other.cpython-312.pyc"], "/bytecode,"),
        (["api.py", "__pycache__/api.cpython-312.pyc"], ",1"),
        (["api.pyc"], ",1"),
    ],
)
def test_start_gives_a_cache_only_to_an_image_without_bytecode(image, files, want):
    install_api(image)
    for name in files:
        image.write("usr/lib/python3.12/site-packages/cinder/volume/" + name)
    show = 'printf %s "$PYTHONPYCACHEPREFIX,$PYTHONDONTWRITEBYTECODE"'
    image.write("usr/bin/python3")
    image.write("usr/lib/python3.12/json/__pycache__/tool.pyc")
    env = {"PYTHONDONTWRITEBYTECODE": "1", "TMPDIR": image.root}
    assert image.start("sh", "-c", show, **env) == (0, want)
    link = f"{image.root}/bytecode{image.root}/usr/lib/python3.12/json/tool.pyc"
    assert os.path.exists(link) == ("bytecode" in want)


def test_start_keeps_the_cache_in_tmp_if_tmpdir_is_not_writable(image):
    install_api(image)
    image.write("usr/lib/python3.12/site-packages/cinder/volume/api.py")
    image.write("usr/bin/python3")
    result = image.start("printenv", "PYTHONPYCACHEPREFIX", TMPDIR=image.root / "none")
    assert result == (0, "/tmp/bytecode\n")


@pytest.mark.parametrize(
    ("source", "code", "says"),
    [
        ("", 0, "the image has what"),
        ("import absent", 1, "(ModuleNotFoundError: No module named 'absent')\n"),
        ("import os; os.kill(os.getpid(), 9)", 137, "raise the memory limit"),
    ],
)
def test_the_check_imports_each_module_but_the_api(image, source, code, says):
    install_api(image, "etc/cinder")
    for command in "cinder-status", "cinder-scheduler", "cinder-backup":
        image.write("usr/bin/" + command)
    image.write("python/cinder/__init__.py")
    image.write("python/cinder/wsgi/api.py", "raise SystemExit(1)")
    image.write("python/etcd3gw.py", source)
    got, log = image.start(
        "check", "services", "etcd", PYTHONPATH=image.root / "python"
    )
    assert got == code and says in log


@pytest.mark.parametrize(
    ("version", "code"), [("29.1.0", 0), ("28.0.0", 1), ("0.0.1.dev1", 0), ("", 0)]
)
def test_the_check_refuses_only_a_readable_other_version(image, version, code):
    image.write("python/cinder-1.dist-info/METADATA", f"Version: {version}\n")
    got, log = image.start("check", "cinder-29", PYTHONPATH=image.root / "python")
    assert got == code and (not code or "has Cinder 28.0.0" in log)


def test_sudo_runs_the_command_as_it_is(image):
    image.write(
        "usr/bin/tool",
        "#!/bin/sh\nsudo cinder-rootwrap rootwrap.conf echo 'a b' c\nsudo -n echo d\n",
    )
    assert image.start("tool") == (0, "a b c\nd\n")


def test_on_host_runs_a_command_with_the_group_of_root(image):
    image.write("usr/bin/nsenter", '#!/bin/sh\necho "$@"\n')
    command = [
        "sh",
        "-c",
        (SRC / "on-host").read_text(),
        "/commands/tgtadm",
        "--version",
    ]
    assert " --setgid 0 -- tgtadm --version" in subprocess.check_output(
        command, env=image.environment(), text=True
    )


@contextlib.contextmanager
def container(image, service, program):
    """Run start as the first process, for which the kernel drops signals. Only root can do that."""
    for name in service, "python3":
        image.write("usr/bin/" + name, "#!/bin/sh\n" + program)
    image.write("usr/bin/cinder-manage")
    own_namespace = ["unshare", "--pid", "--fork"] if os.getuid() == 0 else []
    with subprocess.Popen(
        [*own_namespace, *image.command(service)],
        env=image.environment(),
        stdout=subprocess.PIPE,
        text=True,
        start_new_session=True,
    ) as process:

        def send(signum):
            pid = process.pid
            if own_namespace:
                pid = int(
                    subprocess.check_output(
                        [
                            "sh",
                            "-c",
                            f"grep -l '^PPid:.{pid}$' /proc/[0-9]*/status || :",
                        ]
                    ).split(b"/")[2]
                )
            os.kill(pid, signum)

        try:
            yield process, send
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)


@pytest.mark.parametrize(
    "service", ["uwsgi", "cinder-scheduler", "cinder-volume", "cinder-backup"]
)
def test_start_stops_a_service_that_still_loads(image, service):
    with container(image, service, "echo loading\nexec sleep 3600\n") as (
        process,
        send,
    ):
        assert process.stdout.readline() == "loading\n"
        send(signal.SIGTERM)
        assert process.wait(PATIENCE) == 128 + signal.SIGTERM


def test_start_lets_a_service_finish_its_work(image):
    traps = "trap 'echo finishing' TERM; trap 'echo report' USR2; trap 'exit 7' USR1"
    with container(
        image, "cinder-backup", traps + "; echo working; while :; do sleep 0.05; done"
    ) as (process, send):
        for line, signum in (
            ("working", signal.SIGTERM),
            ("finishing", signal.SIGUSR2),
            ("report", signal.SIGUSR1),
        ):
            assert process.stdout.readline() == line + "\n"
            send(signum)
        assert process.wait(PATIENCE) == 7


@pytest.mark.parametrize("only_compiled", [False, True])
def test_a_service_runs_whose_cinder_does_not_fit(image, only_compiled):
    for path, text in {
        "sitecustomize.py": "print('the image is customized')",
        "oslo_log/__init__.py": "",
        "oslo_log/log.py": "import logging\ndef setup(conf, product_name): logging.basicConfig(level='INFO')",
        "cinder/__init__.py": "",
        "cinder/utils.py": "def temporary_chown(path): return 'as in Cinder'",
        "cinder/service.py": "class Service: pass",
    }.items():
        image.write("python/" + path, text)
    if only_compiled:
        compile_all = f"{sys.executable} -m compileall -q -b cinder oslo_log && rm cinder/*.py oslo_log/*.py"
        subprocess.run(compile_all, shell=True, cwd=image.root / "python", check=True)
    image.write(
        "usr/bin/service",
        f"#!{sys.executable}\nfrom oslo_log import log\nlog.setup(None, 'cinder')\nfrom cinder import utils\n"
        "print('the service runs with', type(utils.temporary_chown('/')).__name__)",
    )
    env = {
        "PYTHONPATH": image.root / "python",
        "CINDER_CORRECTIONS_SERVICE": "cinder-backup",
    }
    code, log = image.start("service", **env)
    assert code != 0 and "the guard restore can neither protect data nor refuse" in log
    code, log = image.start(
        "service", CINDER_CORRECTIONS_DISABLED="backup-wait,restore", **env
    )
    assert code == 0, log
    for line in (
        "the image is customized",
        "correction file-owners is active",
        "correction backup-wait is disabled",
        "correction heartbeat-record is missing, because the image lacks the function Service.report_state",
        "ERROR:cinder.corrections:correction luks-length is missing",
        "the service runs with nullcontext",
    ):
        assert line in log

# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# A hub and target clusters, with the operator of this tree, rebuilt at every change.
#
#   tilt up -- --clusters lab                                      without a container engine
#   hack/kind.sh clusters && tilt up --context kind-cinder-hub     in kind
#
# docs/contributing/develop-with-tilt.md explains both.

version_settings(constraint=">=0.36.3", check_updates=False)

def read_settings():
    """The defaults of the sample, then tilt-settings.yaml, then the command line."""
    settings = read_yaml("tilt-settings.sample.yaml")
    given = read_yaml("tilt-settings.yaml", default={}) or {}
    if type(given) != "dict":
        fail("tilt-settings.yaml must have lines such as 'targets: 2': see tilt-settings.sample.yaml")
    for key, value in given.items():
        if key not in settings:
            fail("tilt-settings.yaml: there is no setting %s. The settings are: %s" % (key, ", ".join(sorted(settings))))
        # YAML reads a release without quotes as a number, and a key without a value as null.
        if key == "upgrade_to" and type(value) == "float":
            value = str(value)
        if value == None:
            continue
        if type(value) != type(settings[key]):
            fail("tilt-settings.yaml: %s is %r, but must be of type %s" % (key, value, type(settings[key])))
        settings[key] = value

    config.define_string("clusters", usage="kind or lab")
    config.define_string_list("resources", args=True)
    flags = config.parse()
    config.set_enabled_resources(flags.get("resources", []))
    settings["clusters"] = flags.get("clusters", settings["clusters"])

    if settings["clusters"] not in ["kind", "lab"]:
        fail("The setting clusters is %r, but must be kind or lab" % settings["clusters"])
    if settings["targets"] < 0:
        fail("tilt-settings.yaml: targets is %d, but must be 0 or more" % settings["targets"])
    for key in ["metrics_port", "health_port", "webhook_port"]:
        if settings[key] < 1 or settings[key] > 65535:
            fail("tilt-settings.yaml: %s is %d, but must be between 1 and 65535" % (key, settings[key]))
    return settings

settings = read_settings()
script = {"kind": "hack/kind.sh", "lab": "hack/tilt/lab.sh"}[settings["clusters"]]
environment = {"KIND_PREFIX": settings["prefix"], "KIND_TARGETS": str(settings["targets"]), "CINDER_IMAGE": settings["cinder_image"]}
sources = {
    "deps": ["api", "clusters", "cmd", "controllers", "internal", "pods/src", "projection", "go.mod", "go.sum"],
    "ignore": ["**/*_test.go", "**/testdata", "cmd/kubectl-cinder", "internal/plugin"],
}

# Tilt refuses to run commands if the current context may be a production cluster. No command here uses
# that context, and operator_in_kind checks it before Tilt itself applies anything.
allow_k8s_contexts(k8s_context())

def step(name, args, group, **kwargs):
    local_resource(name, cmd=[script] + args, env=environment, labels=[group], allow_parallel=True, **kwargs)

def button(name, args, group):
    step(name, args, group, trigger_mode=TRIGGER_MODE_MANUAL, auto_init=False)

def operator_on_lab():
    """The operator is a process of this machine. The lab ends with Tilt."""
    tilt_pid = str(local("echo $PPID", quiet=True, echo_off=True)).strip()
    metrics, health, webhooks = ["127.0.0.1:%d" % settings[name + "_port"] for name in ["metrics", "health", "webhook"]]
    step("clusters", ["clusters", str(settings["targets"]), tilt_pid], "operator")
    step("hub", ["hub", webhooks], "operator", deps=["charts/cinder-operator"], resource_deps=["clusters"])
    step(
        "cinder-operator",
        ["compile"],
        "operator",
        serve_cmd=[script, "operator", "--metrics-bind-address", metrics, "--health-probe-bind-address", health,
                   "--webhook-bind-address", webhooks] + settings["operator_flags"],
        readiness_probe=probe(period_secs=1, http_get=http_get_action(settings["health_port"], host="127.0.0.1", path="/readyz")),
        links=[link("http://%s/metrics" % metrics, "metrics")],
        resource_deps=["hub"],
        **sources
    )

def operator_in_kind():
    """The operator is a pod of the hub. Go compiles it here, and the running container only gets the new binary."""
    hub = "kind-%s-hub" % settings["prefix"]
    if config.tilt_subcommand != "down":
        # kind must write the new contexts to the user's kubeconfig, not to the copy that Tilt gives to commands.
        local([script, "clusters"], env=dict(environment, KUBECONFIG=os.getenv("KUBECONFIG", "")))
    if k8s_context() != hub:
        fail("Tilt uses the context %r, and reads it only when it starts. Run: tilt %s --context %s" % (k8s_context(), config.tilt_subcommand, hub))

    step("hub", ["crds"], "operator", deps=["charts/cinder-operator/crds"])
    step("compile", ["compile"], "operator", **sources)
    custom_build(
        "cinder-operator",
        script + ' tilt-image "$EXPECTED_REF"',
        env=environment,
        deps=["_output/tilt/cinder-operator", "hack/tilt/Dockerfile", "hack/tilt/start", "hack/tilt/restart"],
        skips_local_docker=True,
        disable_push=True,
        live_update=[sync("_output/tilt/cinder-operator", "/operator/new/cinder-operator"), run("/operator/restart")],
    )

    # Tilt's function helm needs Helm on the PATH.
    watch_file("charts/cinder-operator")
    values = {
        "image": {"repository": "cinder-operator", "tag": "development"},
        "replicas": 1,
        "clusters": {"createNamespace": False},
        "extraArgs": settings["operator_flags"],
    }
    chart = decode_yaml_stream(local(
        [str(local(["hack/tool.sh", "helm"])).strip(), "template", "cinder-operator", "charts/cinder-operator", "--namespace", "c5c3-system", "--values", "-"],
        stdin=encode_yaml(values),
        quiet=True,
    ))
    # Tilt adds the Services to the resource of the Deployment by itself. It would apply all other objects at
    # once, before their namespaces exist.
    others = []
    for object in chart:
        if object["kind"] == "Deployment":
            # A live update writes the new binary into the container.
            object["spec"]["template"]["spec"]["containers"][0]["securityContext"]["readOnlyRootFilesystem"] = False
        elif object["kind"] != "Service":
            others.append("%s:%s:%s" % (object["metadata"]["name"], object["kind"], object["metadata"].get("namespace", "default")))
    k8s_yaml(encode_yaml_stream(chart))
    k8s_resource("cinder-operator", objects=others, resource_deps=["hub", "compile"], labels=["operator"])

if settings["clusters"] == "lab":
    operator_on_lab()
else:
    operator_in_kind()

# Only kind runs containers.
images = []
if settings["clusters"] == "kind" and settings["samples"] and settings["targets"] > 0:
    images = ["sample images"]
    step(images[0], ["sample-images"], "samples", deps=["images/cinder"])

# Each target, and buttons for what goes wrong in real life.
for number in range(settings["targets"]):
    target = "edge-%d" % (number + 1)
    step(target, ["target", target], target, deps=["charts/target-cluster-access"], resource_deps=["cinder-operator"])
    if settings["samples"]:
        step(target + ": samples", ["samples", target], target, deps=["config/samples"], resource_deps=[target] + images)
    if images:
        button(target + ": create a volume", ["volume", target], target)
    button(target + ": stop", ["stop", target], target)
    button(target + ": start again", ["start", target], target)
    button(target + ": rotate credentials", ["rotate", target], target)

button("upgrade the samples to " + settings["upgrade_to"], ["upgrade", settings["upgrade_to"]], "samples")
if settings["targets"] > 0:
    button("restart the samples in waves", ["rollout"], "samples")

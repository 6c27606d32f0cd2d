"""The Helm chart, with Helm and Kubernetes' real API server and controllers. examples.py runs its pods."""

import json
import pathlib
import tempfile

import yaml
from control_plane import control_plane
from server import ROOT, call, expect, output_of, run_checks

CHART = ROOT / "cluster/helm"
# 0.4.0
RELEASED = "ae2da32"
PROXY = {
    "name": "proxy",
    "image": "proxy",
    "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
}
# The API server does not know these kinds.
CUSTOM_RESOURCES = {
    "httpRoute": {"host": "orders.example.com", "parentRefs": [{"name": "public"}]},
    "podMonitor": {"enabled": True},
    "prometheusRule": {"enabled": True},
}
ALL_OPTIONS = {
    "imagePullSecrets": [{"name": "registry"}],
    "imagePullPolicy": "Never",
    "podSecurityContext": {"runAsUser": None, "fsGroup": None},
    "secretName": "other",
    "settings": {"room-retention": 2592000, "origins": ["https://a.example", "https://b.example"], "dev-rooms": True},
    "extraEnv": [{"name": "PGSSLMODE", "value": "require"}],
    "extraVolumes": [{"name": "socket", "emptyDir": {}}],
    "extraVolumeMounts": [{"name": "socket", "mountPath": "/socket"}],
    "sidecars": [PROXY],
    "initContainers": [PROXY | {"name": "first"}],
    "serviceAccount": {"name": "default", "automountToken": True},
    "metricsTokenKey": "metrics-token",
    "featureLevel": "hold",
    "dashboard": {"enabled": True},
    "ipv6": True,
    "load": {"drivers": 4},
    "nodes": {"autoscaling": {"enabled": True}, "nodeSelector": {"a": "b"}, "tolerations": [{"operator": "Exists"}]},
    "gateways": {
        "autoscaling": {"enabled": True},
        "image": "other",
        "podAnnotations": {"a": "b"},
        "podLabels": {"a": "b", "part": "other"},
        "priorityClassName": "system-cluster-critical",
        "affinity": {"podAntiAffinity": {}},
    },
    "zoneSpread": "DoNotSchedule",
    "ingress": {"host": "orders.example.com", "className": "nginx", "tlsSecretName": "tls"},
    "networkPolicy": {"clients": [{"ipBlock": {"cidr": "10.0.0.0/8"}}]},
}


def run(options, _):
    with tempfile.TemporaryDirectory(prefix="stonepot-chart-") as name:
        folder = pathlib.Path(name)
        output_of(["git", "-C", ROOT, "archive", f"--output={folder}/released.tar", f"{RELEASED}:cluster/helm"])
        released = folder / "released"
        output_of(["tar", "--extract", f"--file={folder}/released.tar", f"--one-top-level={released}"])
        lint = ["helm", "lint", "--strict", CHART, "--values=-"]
        with control_plane(folder) as (config, kubelet):
            return run_checks(
                ("helm lint", lambda: output_of(lint, input=json.dumps(ALL_OPTIONS | CUSTOM_RESOURCES))),
                ("the chart has the program's version", lambda: version(options.server)),
                ("the generated files are up to date", generated_files),
                ("settings become the variables that the program reads", settings),
                ("pods get the pull policy, the security context and loops for their request", pod_values),
                ("the schema refuses mistakes, and accepts what the released chart did", schema),
                ("the route has no timeout, and Prometheus gets no admin token", custom_resources),
                ("the rules alert for their own release only", lambda: rules(folder)),
                ("a restricted namespace accepts all objects", lambda: validation(config)),
                ("upgrades and rollbacks keep the cluster serving", lambda: upgrade(config, kubelet, released)),
                ("the rendered chart starts on an empty database", lambda: first_sync(config, kubelet)),
            )


def render(values):
    return output_of(
        ["helm", "template", "lunch", CHART, "--namespace=default", "--values=-"], input=json.dumps(values)
    )


def rendered(kind, values):
    return [one for one in yaml.safe_load_all(render(values)) if one["kind"] == kind]


def version(program):
    chart, values = (yaml.safe_load((CHART / name).read_text()) for name in ("Chart.yaml", "values.yaml"))
    found = {chart["version"], chart["appVersion"], values["image"].split(":")[1]}
    expect(found == {output_of([program, "--version"]).strip()}, found)


def generated_files():
    for file in (ROOT / "cluster/kubernetes").glob("*.yaml"):
        expect(output_of([file.with_name("render"), file.name]) == file.read_text(), "run `make manifests`")
    for file in ROOT / "cluster/prometheus/alerts.yml", ROOT / "cluster/grafana/stonepot.json":
        expect((CHART / "files" / file.name).read_text() == file.read_text(), "run `make manifests`")


def settings():
    (nodes,) = rendered("StatefulSet", ALL_OPTIONS)
    (container,) = nodes["spec"]["template"]["spec"]["containers"]
    variables = {one["name"]: one.get("value") for one in container["env"]}
    found = [variables.get(f"STONEPOT_{name}") for name in ("ROOM_RETENTION", "ORIGINS", "DEV_ROOMS", "PUBLIC_URL")]
    expect(found == ["2592000", "https://a.example,https://b.example", "true", "https://orders.example.com"], found)
    expect("--peer-address=[$(POD_IP)]:2991" in container["args"], container["args"])


def pod_values():
    def pod(values) -> tuple:
        spec = rendered("StatefulSet", values)[0]["spec"]["template"]["spec"]
        return spec, [one.get("value", "request") for one in spec["containers"][0]["env"] if "LOOPS" in one["name"]]

    spec, _ = pod(ALL_OPTIONS)
    expect(spec["securityContext"].keys() == {"runAsNonRoot", "seccompProfile"}, spec["securityContext"])
    expect(spec["containers"][0]["imagePullPolicy"] == "Never", spec["containers"])
    for values, loops in (
        ({}, ["request"]),
        ({"settings": {"loops": 4}}, ["4"]),
        ({"extraEnv": [{"name": "STONEPOT_LOOPS", "value": "3"}]}, ["3"]),
        ({"nodes": {"resources": {"limits": {"cpu": 2}}}}, []),
        ({"nodes": {"resources": {"requests": {"cpu": "0m"}}}}, []),
        ({"nodes": {"resources": None}}, []),
    ):
        expect(pod(values)[1] == loops, f"{values} gives the loops {pod(values)[1]}")


def schema():
    for mistake in "nodes.replicas=many", "featureLevel=held", "zoneSpread=never", "sidecars[0].image=proxy":
        expect("schema" in call(["helm", "template", CHART, f"--set={mistake}"]).stderr, f"{mistake} is accepted")
    render({"team": "a", "extraEnv": None, "nodes": {"replicas": "5", "resources": None, "team": "a"}})


def custom_resources():
    (route,), (monitor,) = (rendered(kind, ALL_OPTIONS | CUSTOM_RESOURCES) for kind in ("HTTPRoute", "PodMonitor"))
    expect(route["spec"]["rules"][0]["timeouts"] == {"request": "0s"}, route)
    expect(monitor["spec"]["podMetricsEndpoints"][0]["authorization"]["credentials"]["key"] == "metrics-token", monitor)


def rules(folder):
    (rule,) = rendered("PrometheusRule", CUSTOM_RESOURCES)
    (folder / "rules.yml").write_text(json.dumps(rule["spec"]))
    series = {'up{job="stonepot/default/lunch", part="node"}': "1x20", 'up{job="stonepot/default/other"}': "0x20"}
    alerts = ['{alertname="StonepotNoProcesses", part="gateway"}', '{alertname="StonepotTooFewProcesses", part="node"}']
    check = {
        "expr": 'count by (alertname, part) (ALERTS{alertstate="firing"})',
        "eval_time": "15m",
        "exp_samples": [{"labels": labels, "value": 1} for labels in alerts],
    }
    inputs = [{"series": name, "values": values} for name, values in series.items()]
    test = {"interval": "1m", "input_series": inputs, "promql_expr_test": [check]}
    (folder / "test.yml").write_text(json.dumps({"rule_files": ["rules.yml"], "tests": [test]}))
    output_of(["promtool", "test", "rules", folder / "test.yml"])


def validation(config):
    apply = ["kubectl", config, "apply", "--dry-run=server", "--validate=strict", "--warnings-as-errors"]
    for values in {}, ALL_OPTIONS:
        output_of([*apply, "--filename=-"], input=render(values))
    output_of([*apply, f"--filename={ROOT}/cluster/kubernetes"])


def upgrade(config, kubelet, released):
    def roll(image, hooks, *arguments: object) -> None:
        result, nodes, gateways = kubelet.run_beside(["helm", config, *arguments, "--wait", "--timeout=10m"])
        expect(result.returncode == 0, result.stderr)
        expect(nodes >= 2 and gateways >= 1, f"only {nodes} nodes and {gateways} gateways were ready")
        commands = [command for command, found in kubelet.started if found == image]
        servers = ["gateway"] * 2 + ["node"] * 3
        expect(commands[: len(hooks)] == hooks and sorted(commands[len(hooks) :]) == servers, kubelet.started)

    result, *_ = kubelet.run_beside(["helm", config, "install", "lunch", released, "--set=image=old", "--wait"])
    expect(result.returncode == 0, result.stderr)
    # With --reuse-values, the new chart's defaults are missing.
    change = ["upgrade", "lunch", CHART, "--reuse-values"]
    values = [
        "--set=image=new,featureLevel=hold,serviceAccount.create=true",
        f"--set-json=sidecars=[{json.dumps(PROXY)}]",
    ]
    roll("new", ["hold", "migrate"], *change, *values)
    roll("old", [], "rollback", "lunch", "1")
    roll("new", ["hold", "migrate"], *change, *values)

    kubelet.run_beside(["helm", config, *change, "--set=featureLevel=finalize"])
    expect(kubelet.started == [("migrate", "new"), ("finalize", "new")], kubelet.started)
    kubelet.has_usable_store = lambda: False
    result, *_ = kubelet.run_beside(["helm", config, "rollback", "lunch", "2"])
    expect(result.returncode and set(kubelet.started) == {("migrate", "new")}, "the rollback was not refused")
    # Helm leaves the release pending. This is the manual's way out.
    kubelet.has_usable_store = lambda: True
    result, *_ = kubelet.run_beside(["helm", config, "rollback", "lunch", "5"])
    expect(result.returncode == 0 and kubelet.started == [("migrate", "new")], result.stderr or kubelet.started)

    output_of(["kubectl", config, "scale", "statefulset/lunch-node", "--replicas=5"])
    output_of(["helm", config, *change, "--no-hooks", "--set=nodes.autoscaling.enabled=true"])
    count = output_of(["kubectl", config, "get", "statefulset/lunch-node", "--output=jsonpath={.spec.replicas}"])
    expect(count == "5", f"the autoscaler's count became {count}")


def first_sync(config, kubelet):
    """Applies the chart as Argo CD does: it has no `lookup`, and creates Sync hooks together with the other objects."""
    values = {"serviceAccount": {"create": True}, "featureLevel": "hold", "nodes": {"autoscaling": {"enabled": True}}}
    expect("replicas" not in rendered("StatefulSet", values)[0]["spec"], "each sync would undo the autoscaler's work")
    template = ["helm", "template", "dinner", CHART, "--skip-tests", "--set=image=first", "--values=-"]
    manifests = output_of(template, input=json.dumps(values))
    jobs = [one["metadata"] for one in yaml.safe_load_all(manifests) if one["kind"] == "Job"]
    expect(all(job["annotations"].get("argocd.argoproj.io/hook") == "Sync" for job in jobs), "a Job needs a store")
    kubelet.has_usable_store = lambda: ("node", "first") in kubelet.started
    output_of(["kubectl", config, "apply", "--filename=-"], input=manifests)
    wait = ["kubectl", config, "wait", "--for=condition=Complete", "--timeout=10m"]
    result, *_ = kubelet.run_beside([*wait, *(f"job/{job['name']}" for job in jobs)])
    expect(result.returncode == 0, result.stderr)

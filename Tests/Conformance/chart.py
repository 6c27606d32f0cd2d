"""The Helm chart, with Helm and a real API server. examples.py runs its pods."""

import contextlib
import json
import pathlib
import secrets
import tempfile

import yaml
from machine import wait_until
from server import HOST, ROOT, call, expect, free_port, listening, make_certificate, output_of, run_checks

CHART = ROOT / "cluster/helm"
ALL_OPTIONS = {
    "imagePullSecrets": [{"name": "registry"}],
    "secretName": "other",
    "settings": {"room-retention": 2592000, "origins": ["https://a.example", "https://b.example"], "dev-rooms": True},
    "extraEnv": [{"name": "PGSSLMODE", "value": "require"}],
    "ipv6": True,
    "load": {"drivers": 4},
    "nodes": {"autoscaling": {"enabled": True}, "nodeSelector": {"a": "b"}, "tolerations": [{"operator": "Exists"}]},
    "gateways": {"autoscaling": {"enabled": True}, "podAnnotations": {"a": "b"}},
    "zoneSpread": "DoNotSchedule",
    "ingress": {"host": "orders.example.com", "className": "nginx", "tlsSecretName": "tls"},
    "networkPolicy": {"clients": [{"ipBlock": {"cidr": "10.0.0.0/8"}}]},
}


def run(options, _):
    with tempfile.TemporaryDirectory(prefix="stonepot-chart-") as folder, api_server(pathlib.Path(folder)) as config:
        return run_checks(
            ("helm lint", lambda: output_of(["helm", "lint", "--strict", CHART, "--set=podMonitor.enabled=true"])),
            ("the chart has the program's version", lambda: version(options.server)),
            ("the plain manifests are rendered from it", plain_manifests),
            ("settings become the variables that the program reads", settings),
            ("a restricted namespace accepts all objects", lambda: validation(config)),
            ("an upgrade takes the nodes first", lambda: upgrade(config)),
        )


@contextlib.contextmanager
def api_server(folder):
    """Yields the option with which Helm and kubectl reach it."""
    (certificate, key), token = make_certificate(folder), secrets.token_hex()
    port, etcd_port = free_port(), free_port()
    url, etcd_url = f"https://{HOST}:{port}", f"http://{HOST}:{etcd_port}"
    (folder / "tokens.csv").write_text(f"{token},admin,admin,system:masters\n")
    etcd = ["etcd", f"--data-dir={folder}/etcd", f"--listen-peer-urls=http://{HOST}:{free_port()}"]
    etcd += [f"--listen-client-urls={etcd_url}", f"--advertise-client-urls={etcd_url}"]
    server = [
        "kube-apiserver",
        f"--etcd-servers={etcd_url}",
        f"--bind-address={HOST}",
        f"--advertise-address={HOST}",
        "--endpoint-reconciler-type=none",
        f"--secure-port={port}",
        f"--tls-cert-file={certificate}",
        f"--tls-private-key-file={key}",
        f"--token-auth-file={folder}/tokens.csv",
        f"--service-account-key-file={certificate}",
        f"--service-account-signing-key-file={key}",
        f"--service-account-issuer={url}",
    ]
    config = f"--kubeconfig={folder}/kubeconfig"
    for arguments in (
        ["set-cluster", "test", f"--server={url}", f"--certificate-authority={certificate}"],
        ["set-credentials", "test", f"--token={token}"],
        ["set-context", "test", "--cluster=test", "--user=test"],
        ["use-context", "test"],
    ):
        output_of(["kubectl", config, "config", *arguments])
    with listening(etcd, etcd_port, folder / "etcd.log"), listening(server, port, folder / "server.log"):
        # A controller would create it.
        account = ["kubectl", config, "create", "serviceaccount", "default"]
        wait_until(lambda: call(account).returncode == 0, "the API server")
        output_of(["kubectl", config, "label", "namespace", "default", "pod-security.kubernetes.io/warn=restricted"])
        yield config


def render(values):
    return output_of(["helm", "template", "lunch", CHART, "--values=-"], input=json.dumps(values))


def version(program):
    chart, values = (yaml.safe_load((CHART / name).read_text()) for name in ("Chart.yaml", "values.yaml"))
    found = {chart["version"], chart["appVersion"], values["image"].split(":")[1]}
    expect(found == {output_of([program, "--version"]).strip()}, found)


def plain_manifests():
    for file in (ROOT / "cluster/kubernetes").glob("*.yaml"):
        expect(output_of([file.with_name("render"), file.name]) == file.read_text(), "run `make manifests`")


def settings():
    (nodes,) = (one for one in yaml.safe_load_all(render(ALL_OPTIONS)) if one["kind"] == "StatefulSet")
    variables = {one["name"]: one.get("value") for one in nodes["spec"]["template"]["spec"]["containers"][0]["env"]}
    found = [variables.get(f"STONEPOT_{name}") for name in ("ROOM_RETENTION", "ORIGINS", "DEV_ROOMS", "PUBLIC_URL")]
    expect(found == ["2592000", "https://a.example,https://b.example", "true", "https://orders.example.com"], found)


def validation(config):
    apply = ["kubectl", config, "apply", "--dry-run=server", "--validate=strict", "--warnings-as-errors"]
    for values in {}, ALL_OPTIONS:
        output_of([*apply, "--filename=-"], input=render(values))
    output_of([*apply, f"--filename={ROOT}/cluster/kubernetes"])


def upgrade(config):
    # Nothing would run the migration's Job.
    helm = ["helm", config, "upgrade", "--install", "--no-hooks", "lunch", CHART]

    def get(path) -> str:
        return output_of(["kubectl", config, "get", "statefulsets,deployments", f"--output=jsonpath={{{path}}}"])

    def set_status(workload, **status: object) -> None:
        patch = json.dumps({"status": status})
        output_of(["kubectl", config, "patch", workload, "--subresource=status", "--type=merge", f"--patch={patch}"])

    def expect_refusal() -> None:
        expect("--set gateways.image=old" in call([*helm, "--set=image=new"]).stderr, "the gateways went first")

    output_of([*helm, "--set=image=old"])
    set_status("deployment/lunch-gateway", replicas=2, readyReplicas=2)
    expect_refusal()
    before = get(".items[1].spec.template")
    output_of([*helm, "--set=image=new,gateways.image=old,settings.currency=EUR/2"])
    expect(get(".items[1].spec.template") == before, "gateways of the old image would restart")
    set_status("statefulset/lunch-node", currentRevision="1", updateRevision="2")
    expect_refusal()
    set_status("statefulset/lunch-node", currentRevision="2")
    output_of(["kubectl", config, "scale", "statefulset/lunch-node", "--replicas=5"])
    output_of([*helm, "--set=image=new,nodes.autoscaling.enabled=true,gateways.autoscaling.enabled=true"])
    found = get("..containers[0].image"), get(".items[*].spec.replicas")
    expect(found == ("new new", "5 2"), found)

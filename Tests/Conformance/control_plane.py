"""Kubernetes' real API server and controllers. A loop that sets pods' status replaces the scheduler and the kubelet."""

import concurrent.futures
import contextlib
import secrets
import ssl
import time

from machine import wait_until
from server import HOST, call, expect, free_port, listening, output_of

from blackbox import Client
from blackbox.credentials import make_certificate

CONTROLLERS = "deployment,replicaset,statefulset,job,endpointslice,serviceaccount,garbagecollector"
PODS = "/api/v1/namespaces/default/pods"
SLICES = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices"


@contextlib.contextmanager
def control_plane(folder):
    """Yields the option with which Helm and kubectl reach it, and the kubelet."""
    (certificate, key), token = make_certificate(folder), secrets.token_hex()
    port, etcd_port, manager_port = free_port(), free_port(), free_port()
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
    manager = ["kube-controller-manager", config, f"--bind-address={HOST}", f"--secure-port={manager_port}"]
    manager += ["--leader-elect=false", f"--controllers={CONTROLLERS}"]

    def exists(*what: str) -> bool:
        return call(["kubectl", config, "get", *what]).returncode == 0

    with listening(etcd, etcd_port, folder / "etcd.log"), listening(server, port, folder / "server.log"):
        wait_until(lambda: exists("--raw=/readyz"), "the API server")
        with listening(manager, manager_port, folder / "manager.log"):
            wait_until(lambda: exists("serviceaccount", "default"), "the controllers")
            labels = [f"pod-security.kubernetes.io/{mode}=restricted" for mode in ("warn", "enforce")]
            output_of(["kubectl", config, "label", "namespace", "default", *labels])
            yield config, Kubelet(port, certificate, token)


class Kubelet:
    def __init__(self, port, certificate, token) -> None:
        self.client = Client(f"https://{HOST}:{port}", token, 60, ssl.create_default_context(cafile=certificate))
        # Whether the pod of a Job succeeds.
        self.has_usable_store = lambda: True
        # The command and image of each pod, in the order of their starts.
        self.started = []
        self.addresses = (f"192.0.2.{number}" for number in range(1, 255))
        self.request("POST", "/api/v1/nodes", {"metadata": {"name": "machine"}})

    def request(self, method, path, body=None):
        kind = "merge-patch+json" if method == "PATCH" else "json"
        response = self.client.send(method, path, body, content_type=f"application/{kind}")
        # A controller may have deleted the pod meanwhile.
        expect(response.status < 300 or response.status in (404, 409), response.text)
        return response.json()

    def run_beside(self, command):
        """Runs pods until the command ends. Returns its result, and the fewest ready nodes and gateways meanwhile."""
        self.started, nodes, gateways = [], [], []
        with concurrent.futures.ThreadPoolExecutor() as pool:
            result = pool.submit(call, command, limit=900)
            while not result.done():
                pods = self.request("GET", PODS)["items"]
                nodes.append(sum(pod["metadata"]["labels"]["part"] == "node" and is_ready(pod) for pod in pods))
                gateways.append(self.ready_endpoints("gateway"))
                for pod in pods:
                    self.advance(pod)
                time.sleep(0.5)
        return result.result(), min(nodes), min(gateways)

    def ready_endpoints(self, part):
        slices = self.request("GET", f"{SLICES}?labelSelector=part%3D{part}")["items"]
        return sum(endpoint["conditions"]["ready"] for one in slices for endpoint in one["endpoints"] or [])

    def advance(self, pod):
        """Takes one step, so that each state of a pod is counted, however fast or slow the machine is."""
        name = pod["metadata"]["name"]
        if "deletionTimestamp" in pod["metadata"]:
            self.request("DELETE", f"{PODS}/{name}?gracePeriodSeconds=0")
        elif "nodeName" not in pod["spec"]:
            self.request("POST", f"{PODS}/{name}/binding", {"metadata": {"name": name}, "target": {"name": "machine"}})
        elif pod["status"]["phase"] == "Pending":
            self.request("PATCH", f"{PODS}/{name}/status", {"status": self.start(pod)})

    def start(self, pod):
        container, *others = pod["spec"]["containers"]
        command = next(word for word in container["args"] if word != "store")
        self.started.append((command, container["image"]))
        # Only a native sidecar is stopped when a Job's container ends.
        if pod["spec"]["restartPolicy"] == "Never" and not others:
            return {"phase": "Succeeded" if self.has_usable_store() else "Failed"}
        ready = {"type": "Ready", "status": "True", "lastTransitionTime": time.strftime("%FT%TZ", time.gmtime())}
        return {"phase": "Running", "podIPs": [{"ip": next(self.addresses)}], "conditions": [ready]}


def is_ready(pod):
    return pod["status"]["phase"] == "Running" and "deletionTimestamp" not in pod["metadata"]

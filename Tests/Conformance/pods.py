"""Runs the pods of Kubernetes manifests as local processes, with their arguments, environment, users and probes."""

import os
import re

import yaml
from machine import PATIENCE_SECONDS, as_user, stop, wait_until
from server import HOST, call, expect


class Pods:
    def __init__(self, machine, manifests, secret) -> None:
        self.machine, self.secret = machine, {}
        self.documents = [document for document in yaml.safe_load_all(manifests) if document]
        self.specs, self.processes = {}, []
        for workload in self.of_kind("StatefulSet") + self.of_kind("Deployment"):
            for number in range(workload["spec"]["replicas"]):
                name = f"{workload['metadata']['name']}-{number}"
                self.specs[name] = workload["spec"]["template"]["spec"]
                if service := workload["spec"].get("serviceName"):
                    machine.aliases[f"{name}.{service}"] = name
        self.update_secret(secret)

    def of_kind(self, kind):
        return [document for document in self.documents if document["kind"] == kind]

    def update_secret(self, changes):
        """Replaces the mounted files atomically, like the kubelet."""
        self.secret |= changes
        folder = self.machine.folder / "etc/stonepot"
        folder.mkdir(parents=True, exist_ok=True)
        spec = next(iter(self.specs.values()))
        for key, value in changes.items():
            (folder / "..new").write_text(value)
            (folder / "..new").chmod(spec["volumes"][0]["secret"]["defaultMode"])
            if os.getuid() == 0:
                os.chown(folder / "..new", 0, spec["securityContext"]["fsGroup"])
            (folder / "..new").replace(folder / key)

    def start(self):
        self.processes = [self.start_pod(name, spec) for name, spec in self.specs.items()]
        self.wait_for_probes()

    def wait_for_probes(self):
        for name, spec in self.specs.items():
            container = spec["containers"][0]
            ports = {port["name"]: port["containerPort"] for port in container["ports"]}
            for probe in "startupProbe", "livenessProbe", "readinessProbe":
                request = container[probe]["httpGet"]
                url = f"http://{HOST}:{self.machine.port(name, ports[request['port']])}{request['path']}"
                wait_until(lambda url=url: call(["curl", "--fail", url]).returncode == 0, f"the {probe} of {name}")

    def stop(self):
        for process in reversed(self.processes):
            stop(process)

    def run_hook(self, hook):
        """Runs the Pod or Job of this name, and returns its log."""
        (found,) = (one for one in self.documents if one["metadata"]["name"] == hook)
        pod = self.start_pod(hook, found["spec"].get("template", found)["spec"])
        expect(pod.wait(2 * PATIENCE_SECONDS) == 0, f"the hook {hook} has failed")
        return pod.log.read_text()

    def run_job(self, name):
        """Runs the pods of a Job at once, and returns the paths of their logs."""
        (job,) = (one["spec"] for one in self.of_kind("Job") if one["metadata"]["name"] == name)
        pods = [self.start_pod(f"{name}-{index}", job["template"]["spec"]) for index in range(job["parallelism"])]
        expect(all(pod.wait(2 * PATIENCE_SECONDS) == 0 for pod in pods), f"the Job {name} has failed")
        return [pod.log for pod in pods]

    def start_pod(self, name, spec):
        container = spec["containers"][0]
        hooks = container.get("lifecycle", {}).values()
        expect(all("exec" not in hook for hook in hooks), "a hook needs a program that the image does not have")
        variables = {one["name"]: text for one in container.get("env", []) if (text := self.value(one, name))}
        arguments = [re.sub(r"\$\((\w+)\)", lambda match: variables[match[1]], word) for word in container["args"]]
        # The gateways' Service leads to the first one.
        arguments = [re.sub(r"=http://([\w-]+)$", r"=http://\1-gateway-0:1999", word) for word in arguments]
        user = as_user(spec["securityContext"]["runAsUser"], [spec["securityContext"]["fsGroup"]])
        # Container runtimes set a low soft limit of files.
        return self.machine.start(name, arguments, variables, files=1024, is_soft=True, **user)

    def value(self, variable, pod):
        if "value" in variable:
            return variable["value"]
        if reference := variable["valueFrom"].get("secretKeyRef"):
            return self.secret.get(reference["key"]) if reference.get("optional") else self.secret[reference["key"]]
        if "resourceFieldRef" in variable["valueFrom"]:
            return "1"
        # The machine maps a pod's name to its ports, so that serves as its address, too.
        fields = {"metadata.name": pod, "metadata.uid": pod, "status.podIP": pod}
        return fields[variable["valueFrom"]["fieldRef"]["fieldPath"]]

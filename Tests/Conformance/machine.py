"""The environment of the examples in cluster/: a folder and ports instead of machines, processes with users and
limits, systemd units, and a database.
"""

import contextlib
import os
import pathlib
import re
import resource
import shlex

from server import HOST, ROOT, call, expect, free_port

from blackbox import Process, until
from blackbox.credentials import make_certificate
from blackbox.postgres import Postgres

PATIENCE_SECONDS = 60
# The ids that systemd would assign for DynamicUser=yes and groupadd would create.
SERVICE_USER, SERVICE_GROUP = 64999, 64998


class Machine:
    """Represents the machines of an example by a folder and ports of the loopback address."""

    def __init__(self, folder, program, clients):
        self.folder, self.program, self.clients = folder, program, clients
        self.ports, self.processes = {}, []
        # `hosts` maps names and addresses to other ones, `aliases` maps addresses to names of processes.
        self.hosts, self.aliases = {}, {}

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for process in self.processes:
            process.kill()

    def port(self, name, port):
        """Returns the local port for a port of a process."""
        return self.ports.setdefault((name, port), free_port())

    def map(self, text, name):
        """Replaces the hosts, ports and folders in a setting of a process by local ones."""
        for host, place in self.hosts.items():
            text = text.replace(f"@{host}/", f"@{place}/")
        text = re.sub(r"(?<![\w/])/(etc|var/lib)/stonepot", rf"{self.folder}/\1/stonepot", text)

        def place(match):
            host = self.aliases.get(match[1], match[1])
            if host in ("0.0.0.0", "127.0.0.1"):
                host = name
            return f"{HOST}:{self.port(host, int(match[2]))}"

        return re.sub(r"(?<![\w@.])([a-z0-9][\w.-]*):(\d{3,4})(?!\w)", place, text)

    def start(self, name, arguments, environment, files, is_soft=False, **options):
        """Starts a process of an example, with the file's limit of open files if this machine allows it."""
        hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        files = min(files, hard)
        inherited = {key: os.environ[key] for key in ("PATH", "LD_LIBRARY_PATH") if key in os.environ}
        process = Process(
            [self.program, *(self.map(word, name) for word in arguments)], self.folder / f"{name}.log", name,
            env=inherited | {key: self.map(value, name) for key, value in environment.items()},
            preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (files, hard if is_soft else files)),
            **{"cwd": self.folder, **options})
        self.processes.append(process)
        return process


def wait_until(is_so, what):
    until(is_so, what, PATIENCE_SECONDS, interval=0.05)


def as_user(number, groups=()):
    """Options to run a process as this user. Only root can do that."""
    return {"user": number, "group": number, "extra_groups": list(groups)} if os.getuid() == 0 else {}


def stop(process):
    code = process.stop(PATIENCE_SECONDS)
    expect(code == 0, f"{process.name} ended with {code} when it was stopped: {process.log.read_text()[-2000:]}")


class Unit:
    """A systemd unit. It is prepared as the comments at its top say, and started as systemd would start it."""

    def __init__(self, machine, name, keys, password=""):
        self.machine, self.name = machine, name
        self.text = (ROOT / f"cluster/systemd/{name}.service").read_text()
        head = self.text[:self.text.index("[Unit]")]
        self.commands = [line[4:] for line in head.splitlines() if re.match(r"#   [a-z(]", line)]
        # The environment file that these comments propose.
        variables = dict(re.findall(r"^#   (STONEPOT_\w+)=(.*)$", head, re.MULTILINE))
        for key, value in variables.items():
            secret = keys.get(key.removeprefix("STONEPOT_"), password)
            variables[key] = value.replace("…", secret)
        self.proposal = "".join(f"{key}={value}\n" for key, value in variables.items())
        # A specific address to listen on belongs to this process.
        for address in re.findall(r"LISTEN=([\d.]+):", self.proposal):
            if address != "0.0.0.0":
                machine.aliases[address] = name
        self.settings = dict(re.findall(r"^(\w+)=(.*)$", self.text, re.MULTILINE))
        if re.search(r"_LISTEN=\S+:(\d{1,3})$", self.proposal, re.MULTILINE):
            for setting in ("AmbientCapabilities", "CapabilityBoundingSet"):
                expect("CAP_NET_BIND_SERVICE" in self.settings[setting], f"{name} may not listen on its port")

    def install(self):
        """Runs the commands that prepare the unit's settings, as root if this program is. Leaves out what would change the machine."""
        folder = self.machine.folder
        (folder / "etc").mkdir(exist_ok=True)
        with contextlib.suppress(FileExistsError):
            (folder / "cluster").symlink_to(ROOT / "cluster")
        (folder / "proposal").write_text(self.proposal)
        script = "set -e\ngroupadd() { :; }\nsystemctl() { :; }\n" + "\n".join(self.commands)
        script = re.sub(r"(?<![\w/])/(etc|usr)/", rf"{folder}/\1/", script)
        script = script.replace("-g stonepot-tls", f"-g {SERVICE_GROUP if os.getuid() == 0 else os.getgid()}")
        done = call(["/bin/bash", "-c", script], cwd=folder, env={**os.environ, "EDITOR": "cp proposal"})
        expect(done.returncode == 0, f"{self.name} cannot be installed: {done.stderr}")

    def environment(self):
        """The environment file, which systemd reads as root."""
        path = self.settings["EnvironmentFile"].replace("/etc/", f"{self.machine.folder}/etc/")
        return dict(word.split("=", 1) for word in shlex.split(pathlib.Path(path).read_text()))

    def start(self):
        home = self.machine.folder / "var/lib/stonepot"
        home.mkdir(parents=True, exist_ok=True)
        home.chmod(int(self.settings.get("StateDirectoryMode", "0755"), 8))
        options = {"umask": int(self.settings["UMask"], 8), "cwd": home}
        if os.getuid() == 0:
            groups = [SERVICE_GROUP] if self.settings.get("SupplementaryGroups") else []
            options |= as_user(SERVICE_USER, groups)
            os.chown(home, SERVICE_USER, SERVICE_USER)
        arguments = self.settings["ExecStart"].split()[1:]
        if "--config" in arguments:
            file = pathlib.Path(self.machine.map(arguments[-1], self.name))
            file.write_text(self.machine.map(file.read_text(), self.name))
        return self.machine.start(
            self.name, arguments, self.environment(), files=int(self.settings["LimitNOFILE"]), **options)


class Database(Postgres):
    """A PostgreSQL server with TLS and a password for the user stonepot."""

    def __enter__(self):
        owner = self.data.stat()
        for file in make_certificate(self.data, "server.crt", "server.key"):
            os.chown(file, owner.st_uid, owner.st_gid)
        self.authority = self.data / "server.crt"
        self.query("ALTER SYSTEM SET ssl = on")
        self.query("SELECT pg_reload_conf()")
        return self

    def set_password(self, password):
        self.query(f"ALTER ROLE stonepot PASSWORD '{password}'")
        self.password = password

    def clear(self):
        self.query("DROP SCHEMA IF EXISTS stonepot CASCADE")

"""Prometheus' own checks of the files in cluster/, and whether alerts and dashboard use what a server offers."""

import json
import pathlib
import re
import shutil
import tempfile

from server import HOST, ROOT, NotReady, call, expect, free_port, output_of, run_checks, serving

from blackbox.credentials import make_certificate

PROMETHEUS = ROOT / "cluster" / "prometheus"
DASHBOARD = ROOT / "cluster" / "grafana" / "stonepot.json"


def run(options, _):
    if shutil.which("promtool") is None:
        raise NotReady("promtool is missing: Debian has it in prometheus")

    return run_checks(
        ("promtool check config", lambda: promtool("check", "config", PROMETHEUS / "prometheus.yml")),
        ("promtool test rules", lambda: promtool("test", "rules", PROMETHEUS / "alerts.test.yml")),
        ("the dashboard says yes only if a gateway and a node are ready", can_guests_order),
        ("the server has all metrics of the alerts and the dashboard", lambda: metrics(options.server)),
        ("the alerts link to sections that exist", links),
    )


def promtool(*arguments: object):
    output_of(["promtool", *arguments], limit=600)


def can_guests_order():
    expression = json.loads(DASHBOARD.read_text())["panels"][0]["targets"][0]["expr"].replace("$job", "stonepot")

    def process(part, job="stonepot", not_ready=0) -> list[dict[str, str]]:
        labels = f'{{job="{job}", part="{part}", instance="{part}-{not_ready}"}}'
        values = {"up": 1, "stonepot_store_transactions_total": 0, "stonepot_not_ready": not_ready}
        return [{"series": name + labels, "values": str(value)} for name, value in values.items()]

    yes, not_all, no = 0, 1, 10
    cases = {
        "a single server": (process(""), yes),
        "a cluster": (process("node") + process("gateway"), yes),
        "one node is not ready": (process("node") + process("node", not_ready=1) + process("gateway"), not_all),
        "no node is ready": (process("node", not_ready=1) + process("gateway"), no),
        "only another cluster has a gateway": (process("node") + process("gateway", job="stonepot-b"), no),
        "no node": (process("gateway"), no),
        "no data": ([], no),
    }
    tests = [{"name": name, "interval": "1m", "input_series": series,
              "promql_expr_test": [{"expr": expression, "exp_samples": [{"labels": "{}", "value": value}]}]}
             for name, (series, value) in cases.items()]
    output_of(["promtool", "test", "rules", "/dev/stdin"], input=json.dumps({"tests": tests}))


def metrics(program):
    panels = json.loads(DASHBOARD.read_text())["panels"]
    expressions = [target["expr"] for panel in panels for target in panel["targets"]]
    # Without the pattern for both kinds of certificates, which stands for two names.
    rules = (PROMETHEUS / "alerts.yml").read_text().replace("stonepot_(peer_)?", "")
    used = set(re.findall(r"\bstonepot_\w+", "\n".join([*expressions, rules])))
    used |= {"stonepot_tls_certificate_expiry_seconds", "stonepot_peer_tls_certificate_expiry_seconds"}

    with tempfile.TemporaryDirectory(prefix="stonepot-conformance-") as folder:
        certificate, key = make_certificate(pathlib.Path(folder))
        peers = ["--peer-listen", f"{HOST}:{free_port()}", "--peer-certificate", certificate, "--peer-key", key,
                 "--peer-authority", certificate]
        with serving(program, "--tls-certificate", certificate, "--tls-key", key, *peers,
                     "--backups", f"{folder}/backups") as port:
            answer = call(["curl", "--silent", "--cacert", certificate, "--retry", "20", "--retry-delay", "1", "--fail",
                           f"https://{HOST}:{port}/readyz", f"https://{HOST}:{port}/metrics"])
    offered = set(re.findall(r"^(stonepot_\w+)", answer.stdout, re.MULTILINE))
    expect(used <= offered, f"missing: {', '.join(sorted(used - offered))}")


def links():
    for path, anchor in re.findall(r"runbook: (\S+)#(\S+)", (PROMETHEUS / "alerts.yml").read_text()):
        headings = re.findall(r"^#+ (.+)$", (ROOT / path).read_text(), re.MULTILINE)
        anchors = {re.sub(r"[^\w -]", "", heading).lower().replace(" ", "-") for heading in headings}
        expect(anchor in anchors, f"{path} has no section #{anchor}")

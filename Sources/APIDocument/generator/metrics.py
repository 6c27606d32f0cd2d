"""Writes the reference of metrics, each with the alerts that use it."""

import re
from pathlib import Path

import yaml

from reference import code, page, table

INTRODUCTION = """Each process serves `/metrics` for Prometheus; see docs/operate/monitoring.md.
Counters end in `_total`. A metric is 0 or missing in a process that lacks its part, such as rooms in a gateway."""


def metrics_page(descriptions: Path, alerts: Path) -> str:
    rules = [rule for group in yaml.safe_load(alerts.read_text())["groups"] for rule in group["rules"]]

    def row(key: str, meaning: str) -> list[str]:
        series = [f"stonepot_{name}" for name in key.split()]
        names = {name.partition("{")[0] for name in series}
        links = [
            f"[{rule['alert']}](../{rule['annotations']['runbook'].removeprefix('docs/')})"
            for rule in rules
            if names & {word.removesuffix("_bucket") for word in re.findall(r"\w+", rule["expr"])}
        ]
        return [code(series), meaning, ", ".join(links)]

    blocks = [INTRODUCTION]
    for section, metrics in yaml.safe_load(descriptions.read_text()).items():
        blocks += [f"## {section}", table(["metric", "meaning", "alerts"], [row(*one) for one in metrics.items()])]
    return page("Metrics", blocks)

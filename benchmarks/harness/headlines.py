"""Selects the figures that somebody who chooses the product needs, the most important first."""

from typing import Any, NamedTuple

PEER_LABELS = {"bun-sqlite": "Bun", "node-sqlite-group": "Node"}


class Headline(NamedTuple):
    measure: str
    result: str
    section: str
    processors: str
    commit: str


def processors(result: dict[str, Any]) -> str:
    return f"{result['machine']['cores']} × {result['machine']['cpu']}"


def caption(headlines: list[Headline]) -> str:
    """Names the first figure's machine, and the sections that were measured on another."""
    first = headlines[0].processors
    others: dict[str, set[str]] = {}
    for one in headlines:
        if one.processors != first:
            others.setdefault(one.processors, set()).add(one.section.replace("-", " "))
    exceptions = "".join(f"; for {' and '.join(sorted(sections))}, {machine}" for machine, sections in others.items())
    commit = f" All are from commit {headlines[0].commit}." if is_one_run(headlines) else ""
    return f"Servers, database and load generator share **{first}**{exceptions}.{commit}\n"


def is_one_run(headlines: list[Headline]) -> bool:
    """Whether they come from one machine and one commit, so that a reader may compare them."""
    return len({(one.processors, one.commit) for one in headlines}) == 1


def select(baselines: dict[str, Any]) -> list[Headline]:
    orders = {name: part for part in baselines["orders"].values() for name in part["figures"]}
    drills = {one["drill"]: one for one in baselines["drills"]["drills"] if one["store"] == "postgres"}

    def order(measure: str, name: str) -> Headline:
        return Headline(
            measure,
            orders[name]["figures"][name],
            "whole-orders",
            processors(orders[name]),
            orders[name]["machine"]["commit"],
        )

    def scenario(measure: str, name: str, figure: str) -> Headline:
        medians = baselines[name]["medians"]
        peers = (
            f"{label} with SQLite: {medians[peer][figure]:,.0f}"
            for peer, label in PEER_LABELS.items()
            if peer in medians
        )
        result = "; ".join([f"{medians['stonepot'][figure]:,.0f}", *peers])
        return Headline(measure, result, name, processors(baselines[name]), baselines[name]["machine"]["commit"])

    def drill(measure: str, name: str) -> Headline:
        result = "not measured"
        if run := drills.get(name):
            result = f"{run['stall'] / 1000:.1f} s; {run['violations']['lost']} lost, {run['closed']} disconnected"
        return Headline(measure, result, "drills", baselines["drills"]["machine"], baselines["drills"]["commit"])

    page, highest = baselines["page"], "highest rate of orders of four a second"
    return [
        scenario("durable operations per CPU-second, 1000 clients, one server", "group-orders", "ops/CPU-s"),
        order("whole orders a second, one server with SQLite", f"{highest}: one server with SQLite"),
        order("whole orders a second, five processes and PostgreSQL", f"{highest}: cluster"),
        drill("longest wait of a guest when a drill kills a node", "kill"),
        drill("longest wait of a guest when the database's machine dies, with Patroni", "patroni"),
        scenario("p99 of an operation in µs, at 2000 a second", "steady-orders", "own p99 µs"),
        scenario("operations per CPU-second, at 2000 a second", "steady-orders", "ops/CPU-s"),
        scenario("joins per CPU-second, in new rooms of five", "idle", "joins/CPU-s"),
        scenario("reconnects per CPU-second", "reconnect-storm", "ops/CPU-s"),
        scenario("bytes of memory for an idle connection", "idle", "bytes/connection"),
        order("processor time for a whole order", "processor time for an order of four, at 15 a second"),
        order("disk space for a whole order, on its first day", "space for an order of four, on its first day"),
        Headline(
            "order page on a slow phone",
            f"usable after {page['readyMillis']:,.0f} ms",
            "the-order-page",
            page["machine"],
            page["commit"],
        ),
    ]

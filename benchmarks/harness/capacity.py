"""The capacity of a cluster on machines of its own, derived from processor time on one machine.

N nodes and N gateways get N times the orders and restaurants of one of each. With a processor for each process and
an even spread, their capacity is N times the single process's time for an order over the mean of N. What a process
uses at rest is subtracted. The busiest says little: the samples are small, and one gateway creates all restaurants.
"""

import contextlib
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from blackbox import balancers, proc
from blackbox.client import Json

from . import clusters, deployment, servers

# For each gateway. Eight times as many must leave the machine time to spare, or the processes suspect each other.
ORDERS_PER_SECOND = 0.75
RESTAURANTS = 5
MIN_EFFICIENCY = 0.7
KINDS = ("gateway", "node")

Point = dict[str, float]


def utilization(cluster: clusters.Cluster) -> Callable[[], tuple[list[float], float]]:
    """Returns a function for each process's share of a processor from now on, and for the seconds since."""
    began, before = time.monotonic(), {process.pid: proc.cpu_seconds(process.pid) for process in cluster.processes}

    def read() -> tuple[list[float], float]:
        elapsed = time.monotonic() - began
        return [(proc.cpu_seconds(pid) - start) / elapsed for pid, start in before.items()], elapsed

    return read


@contextlib.contextmanager
def behind(balancer: str | None, cluster: clusters.Cluster) -> Iterator[list[str]]:
    """Yields the driver's options that lead through a load balancer, if there is one."""
    if balancer is None:
        yield []
        return
    with balancers.balancer(balancer, cluster.scratch, cluster.ports, max_connections=2000) as (port, certificate):
        yield [f"--url=https://{servers.HOST}:{port}", f"--authority={certificate}"]


def measure(
    count: int, store: str | None, scratch: Path, load: list[str], seconds: float, balancer: str | None
) -> tuple[Json, Point]:
    """Returns the driver's report, and milliseconds for an order."""
    variables = deployment.variables(scratch)
    with (
        clusters.running(scratch, count, store, gateways=count, node_command="node", variables=variables) as cluster,
        behind(balancer, cluster) as flags,
    ):
        parameters = {
            "ordersPerSecond": ORDERS_PER_SECOND * count,
            "restaurants": RESTAURANTS * count,
            "receiver": f"{servers.HOST}:0",
            "pushes": True,
            "checksRecords": False,
        }
        at_rest = utilization(cluster)
        time.sleep(seconds / 4)
        idle, _ = at_rest()
        deployment.drive_orders(load, cluster, parameters | {"measuredSeconds": seconds / 8}, *flags)
        under_load = utilization(cluster)
        report = deployment.drive_orders(load, cluster, parameters | {"measuredSeconds": seconds}, *flags)
        busy, elapsed = under_load()
    rate = max(report["orders"]["served"], 1) / count / elapsed
    millis = [(total - rest) / rate * 1000 for total, rest in zip(busy, idle, strict=True)]
    figures: Point = {}
    for kind, times in ("node", millis[:count]), ("gateway", millis[count:]):
        figures |= {f"{kind}Mean": sum(times) / count, f"{kind}Max": max(times)}
    return report, figures


def efficiency(kind: str, point: Point, single: Point) -> float:
    return single[f"{kind}Mean"] / point[f"{kind}Mean"]


def judge(points: list[Point]) -> Iterator[str]:
    for kind in KINDS:
        found = efficiency(kind, points[-1], points[0])
        yield (
            f"target  one of {points[-1]['processes']} {kind}s does {found:.2f} of a single one's orders "
            f"per CPU-second, at least {MIN_EFFICIENCY}: {'met' if found >= MIN_EFFICIENCY else 'MISSED'}"
        )


def plot(points: list[Point], processors: int, picture: Path) -> None:
    rows = ""
    for point in points:
        count = point["processes"]
        gateways, nodes = (count * efficiency(kind, point, points[0]) for kind in KINDS)
        rows += f"{count} {gateways} {nodes}\n"
    script = f"""
        set terminal pngcairo size 720,460 font ",11"
        set title "Capacity for whole orders, derived on {processors} shared processors\\n" . \\
            "N × processor time for an order with one process ÷ that with N; without PostgreSQL"
        set xlabel "N, the number of nodes and of gateways"
        set ylabel "capacity; one process = 1"
        set yrange [0:]
        set key right bottom
        set grid
        $points << END\n{rows}END
        plot $points using 1:1:xtic(1) with lines dashtype 2 linecolor "gray40" title "linear", \\
            for [k=1:2] $points using 1:(column(k + 1)) with linespoints linewidth 2 pointtype 3 + 2 * k \\
            title word("{" ".join(KINDS)}", k) . "s"
    """
    picture.write_bytes(subprocess.check_output(["gnuplot"], input=script.encode()))  # noqa: S607

"""The scenarios of benchmarks/run, with their figures and targets."""

import dataclasses
import json
import math
import pathlib
import typing

FOLDER = pathlib.Path(__file__).resolve().parent.parent / "scenarios"


@dataclasses.dataclass(frozen=True)
class Figure:
    name: str
    find: typing.Callable  # gets the value from a report
    more_is_better: bool = True
    form: str = "{:,.0f}"
    # Whether --compare fails if the ratio to the reference got worse. High percentiles are too noisy for that.
    gates: bool = False
    # False for figures that describe the run and not the server. They have no ratio.
    compared: bool = True


@dataclasses.dataclass(frozen=True)
class Target:
    figure: str
    bound: float
    # The peer whose figure of the same run it is divided by; None if the figure itself counts.
    ratio_to: str | None = None


@dataclasses.dataclass(frozen=True)
class Scenario:
    """The figures and targets of a scenario file that `stonepot load` runs."""

    name: str
    figures: list
    targets: list = dataclasses.field(default_factory=list)
    measures_disk: bool = False
    # The servers that support the scenario; empty for all. For example, a server without a store has no cold rooms.
    only: tuple = ()

    @property
    def path(self):
        return FOLDER / f"{self.name}.json"

    @property
    def settings(self):
        return {name: value for name, value in json.loads(self.path.read_text()).items() if name != "thresholds"}

    @property
    def about(self):
        return self.settings["about"]

    @property
    def is_cold(self):
        return self.settings["kind"] == "visits"

    @property
    def is_of_records(self):
        return self.settings["kind"] == "directory"

    def arguments(self, changes):
        return [str(self.path)] + [text for name, value in changes.items() for text in ("--set", f"{name}={value}")]

    def seconds(self, changes):
        return float(changes.get("measuredSeconds", self.settings["measuredSeconds"]))


DRIVER_BUSY = Figure("driver busy", lambda r: r["driver"]["busyFraction"], False, "{:.2f}", compared=False)
DRIVER_COST = Figure("driver µs/op", lambda r: r["driver"]["cpuMicrosPerOperation"], False, "{:,.1f}", compared=False)
BYTES = Figure("bytes", lambda r: r["bytesPerDelivery"], False, compared=False)
RSS = Figure("RSS MB", lambda r: r["server"]["residentAfterKB"] / 1024, False)
OPS = Figure("ops/s", lambda r: r["operationsPerSecond"], gates=True)
OPS_PER_CPU = Figure("ops/CPU-s", lambda r: r["server"]["operationsPerCPUSecond"], gates=True)
LATENCIES = [
    Figure(f"{who} {name} µs", lambda r, key=key, field=field: r["latencies"][key][field], False)
    for who, key in (("own", "ownEcho"), ("others", "others"))
    for name, field in (("p50", "p50Micros"), ("p99", "p99Micros"), ("p99.9", "p999Micros"))
]
OWN_LATENCIES = LATENCIES[:3]
LOOP = [OPS, OPS_PER_CPU, *LATENCIES, RSS, BYTES, DRIVER_COST, DRIVER_BUSY]
FAN_OUT = [
    Figure("deliveries/s", lambda r: r["deliveriesPerSecond"], gates=True),
    Figure("deliveries/CPU-s", lambda r: r["server"]["deliveriesPerCPUSecond"], gates=True),
    Figure("others p50 µs", lambda r: r["latencies"]["others"]["p50Micros"], False),
    Figure("others p99 µs", lambda r: r["latencies"]["others"]["p99Micros"], False),
    RSS, BYTES, DRIVER_BUSY,
]
DISK = [
    Figure("disk p50 µs", lambda r: r["disk"]["p50Micros"], False, compared=False),
    Figure("disk p99 µs", lambda r: r["disk"]["p99Micros"], False, compared=False),
]
RATE = [OPS, OPS_PER_CPU]


def counts(unit: str, find: typing.Callable[[dict], dict | None]) -> list[Figure]:
    """What the server writes, and how often its threads sleep. This hardly depends on the machine's speed.

    The figures are `nan` if the kernel does not tell."""
    return [
        Figure(f"{name}/{unit}", lambda r, key=key: (find(r) or {}).get(key, math.nan), False, form, compared=False)
        for name, key, form in (("disk bytes", "diskBytes", "{:,.0f}"), ("write calls", "writeCalls", "{:.2f}"),
                                ("sleeps", "sleeps", "{:.2f}"))
    ]


# Without the others' latencies: in a room of five they equal the sender's.
COUNTED = [OPS, OPS_PER_CPU, *counts("op", lambda r: r["server"].get("perOperation")), *OWN_LATENCIES, RSS, DRIVER_COST,
           DRIVER_BUSY]
FULL_LOAD = [Target("ops/CPU-s", 3.0, ratio_to="node"), Target("ops/CPU-s", 0.8, ratio_to="bun-sqlite")]
STEADY_LOAD = [
    Target("ops/CPU-s", 1.3, ratio_to="node-sqlite-group"), Target("ops/CPU-s", 1.1, ratio_to="bun-sqlite"),
    Target("disk bytes/op", 9000),
    Target("write calls/op", 2.5), Target("sleeps/op", 3.3), Target("own p50 µs", 2000), Target("own p99 µs", 15_000),
]


def times_of(latency, name):
    return [
        Figure(f"{name} {short} ms", lambda r, field=field: r["latencies"][latency][field] / 1000, False, "{:,.2f}")
        for short, field in (("p50", "p50Micros"), ("p99", "p99Micros"), ("max", "maxMicros"))
    ]


ALL = [
    Scenario("group-orders", COUNTED, FULL_LOAD),
    Scenario("group-orders-ids", COUNTED, FULL_LOAD),
    Scenario("group-orders-deltas", LOOP, [Target("ops/CPU-s", 3.6, ratio_to="node")]),
    Scenario("steady-orders", COUNTED + DISK, STEADY_LOAD, measures_disk=True),
    Scenario("steady-orders-ids", COUNTED + DISK, STEADY_LOAD, measures_disk=True),
    Scenario("one-room", [OPS, OPS_PER_CPU, *OWN_LATENCIES, RSS, BYTES, DRIVER_COST, DRIVER_BUSY, *DISK],
             [Target("ops/s", 15_000)], measures_disk=True),
    Scenario("one-room-of-four", [OPS, OPS_PER_CPU, *OWN_LATENCIES, RSS, BYTES, DRIVER_COST, DRIVER_BUSY, *DISK],
             measures_disk=True),
    Scenario("big-room", FAN_OUT, [Target("deliveries/CPU-s", 1.1, ratio_to="node")]),
    Scenario("big-room-deltas", FAN_OUT, [Target("deliveries/CPU-s", 1.1, ratio_to="node")]),
    Scenario(
        "idle",
        [
            Figure("bytes/connection", lambda r: r["server"]["bytesPerConnection"], False, gates=True),
            Figure("RSS before MB", lambda r: r["server"]["residentBeforeKB"] / 1024, False, "{:,.1f}"),
            Figure("RSS after MB", lambda r: r["server"]["residentAfterKB"] / 1024, False, "{:,.1f}"),
            Figure("joins/s", lambda r: r["setup"]["connectionsPerSecond"], gates=True),
            Figure("joins/CPU-s", lambda r: r["setup"]["connectionsPerCPUSecond"], gates=True),
            *counts("join", lambda r: r["setup"].get("perConnection")),
            Figure("idle CPU %", lambda r: r["server"]["cpuSeconds"] / r["seconds"] * 100, False,
                   "{:.1f}"),
        ],
        [Target("bytes/connection", 6 * 1024), Target("joins/CPU-s", 2, ratio_to="node"),
         Target("joins/CPU-s", 0.5, ratio_to="bun-sqlite"), Target("disk bytes/join", 5000)]),
    Scenario("lunch-rush", [*RATE, *times_of("order", "order"), RSS, DRIVER_BUSY], only=("stonepot",)),
    Scenario("reconnect-storm", [*RATE, *times_of("comeBack", "back"), RSS, DRIVER_BUSY], [Target("back max ms", 3000)],
             only=("stonepot", "bun-sqlite")),
    Scenario(
        "cold",
        [
            Figure("ready s", lambda r: r["cold"]["readySeconds"], False, "{:.2f}"),
            Figure("RSS MB", lambda r: r["cold"]["residentKB"] / 1024, False, "{:,.1f}"),
            Figure("RSS MB, visited", lambda r: r["server"]["residentAfterKB"] / 1024, False, "{:,.1f}"),
            Figure("idle CPU %", lambda r: r["cold"]["idleCPUFraction"] * 100, False, "{:.1f}"),
            Figure("sync p50 µs", lambda r: r["latencies"]["firstSync"]["p50Micros"], False),
            Figure("sync p99 µs", lambda r: r["latencies"]["firstSync"]["p99Micros"], False),
            Figure("sync p99.9 µs", lambda r: r["latencies"]["firstSync"]["p999Micros"], False),
            Figure("upgraded p50 µs", lambda r: r["latencies"]["afterUpgrade"]["p50Micros"], False),
            Figure("upgraded p99 µs", lambda r: r["latencies"]["afterUpgrade"]["p99Micros"], False),
            Figure("visits/CPU-s", lambda r: r["server"]["operationsPerCPUSecond"]),
            Figure("file MB", lambda r: r["cold"]["fileMB"], False, compared=False),
            DRIVER_BUSY,
        ],
        [Target("ready s", 2), Target("sync p99 µs", 20_000)], only=("stonepot",)),
]

RECORD_OPERATIONS = [
    "getCustomer", "orderHistory", "getCircle", "customerCircles", "upsertCustomer", "createOrder", "changeStatus",
    "ordersByStatus", "changeMembers",
]

ALL.append(Scenario(
    "directory",
    [
        OPS, OPS_PER_CPU,
        Figure("PostgreSQL µs/op", lambda r: r["postgresMicrosPerOperation"], False, compared=False),
        *times_of("response", "all"),
        # Only p50 and p99 of each operation: with few requests, the maximum means little.
        *(figure for operation in RECORD_OPERATIONS for figure in times_of(operation, operation)[:2]),
        RSS, BYTES, DRIVER_COST, DRIVER_BUSY,
    ],
    only=("stonepot-sqlite", "stonepot-postgres")))

SCENARIOS = {scenario.name: scenario for scenario in ALL}

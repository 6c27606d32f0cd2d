"""The curves of benchmarks/scale: their points, how a point is measured, and their targets."""

import contextlib
import dataclasses
import pathlib
import resource
import shlex
import statistics
import tempfile
import typing
from concurrent.futures import ThreadPoolExecutor

from blackbox.proc import postgres_seconds

from . import capacity, clusters, cold, servers

STEADY_OPERATIONS = 2000
FEW_ROOMS = 200
PEOPLE = 5
# How much more an operation may cost if there are very many cold rooms.
MAX_GROWTH = 0.2
# Operations per CPU-second of a cluster relative to a single server, and the additional cost of each further node.
LEAST_OF_ALONE = 0.6
MAX_PER_NODE = 0.15
# Operations per CPU-second of one server with two event loops, relative to two servers with one each.
MIN_LOOP_EFFICIENCY = 0.95
# Descriptors that a process needs in addition to its connections.
OTHER_FILES = 200
# A source address has 28 000 ports, and other programs may use some of them.
CONNECTIONS_OF_ADDRESS = 10_000
SETUP_SECONDS = 150


@dataclasses.dataclass(frozen=True)
class Column:
    key: str
    name: str
    form: str = "{:,.0f}"
    # Whether the value identifies the point, and is not measured.
    is_given: bool = False


@dataclasses.dataclass
class Bench:
    """Settings and files that all measurements share."""

    load: str
    seconds: float
    warmup: float
    dialect: int
    scratch: str
    is_quick: bool = False
    # The store of the nodes; None if they share a SQLite file.
    postgres: typing.Optional[clusters.Postgres] = None
    # The example in cluster/ through which `capacity` is measured.
    balancer: str | None = None
    files: dict = dataclasses.field(default_factory=dict)

    def settings(self, **changes):
        changes = {"dialect": self.dialect, "warmupSeconds": self.warmup, "measuredSeconds": self.seconds, **changes}
        return [text for name, value in changes.items() for text in ("--set", f"{name}={value}")]

    @contextlib.contextmanager
    def run_folder(self):
        with tempfile.TemporaryDirectory(prefix="run-", dir=self.scratch) as folder:
            yield folder

    def cold_file(self, rooms):
        """A file with that many rooms, and its size. It is created once. The rooms of each run stay in it as cold rooms."""
        if rooms not in self.files:
            folder = pathlib.Path(self.scratch, f"cold-{rooms}")
            folder.mkdir()
            print(f"  creating a file with {rooms:,} rooms …", flush=True)
            cold.make_file(folder, rooms, self.load, servers.SERVERS["stonepot"])
            file = folder / "cold.sqlite"
            self.files[rooms] = file, file.stat().st_size
        return self.files[rooms]

    def drive_alone(self, arguments, file=None):
        """Runs the load once against a new single server. Returns the driver's report."""
        command = servers.SERVERS["stonepot"]
        if file:
            command = command.replace("{tmp}/rooms.sqlite", shlex.quote(str(file)))
        with self.run_folder() as folder, servers.running("stonepot", command, folder, "/readyz") as (server, port, _):
            return servers.drive(server, port, folder, self.load, arguments, self.seconds)


def micros(per_second):
    return 1e6 / per_second if per_second else 0


def rates(report):
    return {
        "microsPerOperation": micros(report["server"]["operationsPerCPUSecond"]),
        "operationsPerSecond": report["operationsPerSecond"],
        "ownP99Micros": report["latencies"]["ownEcho"]["p99Micros"],
        "driverBusy": report["driver"]["busyFraction"],
    }


RATES = [
    Column("microsPerOperation", "server µs/op", "{:,.1f}"), Column("operationsPerSecond", "ops/s"),
    Column("ownP99Micros", "own p99 µs"), Column("driverBusy", "driver busy", "{:.2f}"),
]


class Curve:
    """A curve with its description and the columns of its table."""

    about: str
    columns: list

    def points(self, is_quick):
        raise NotImplementedError

    def prepare(self, bench, points):
        """Prepares files before the first run, so that no run is delayed by it."""

    def measure(self, bench, point):
        """Returns the driver's report, and the figures for the columns."""
        raise NotImplementedError

    def judge(self, points):
        """Returns a line for each target."""
        return ()


class Rooms(Curve):
    about = ("a file with an increasing number of cold rooms, and warm rooms of five participants with a constant load of"
             f" {STEADY_OPERATIONS:,} operations per second")
    columns = [
        Column("cold", "cold rooms", is_given=True), Column("warm", "warm rooms", is_given=True), *RATES,
        Column("restMB", "RSS MB at rest", "{:,.1f}"), Column("residentMB", "RSS MB", "{:,.1f}"), Column("fileMB", "file MB"),
    ]

    def points(self, is_quick):
        few = [{"cold": count, "warm": FEW_ROOMS} for count in ((0, 1000) if is_quick else (0, 100, 1000, 10_000, 100_000))]
        most = few[-1]["cold"] if not is_quick else 10_000
        return few + [{"cold": most, "warm": most // 100}]

    def prepare(self, bench, points):
        for count in sorted({point["cold"] for point in points} - {0}):
            bench.cold_file(count)

    def measure(self, bench, point):
        file, size = bench.cold_file(point["cold"]) if point["cold"] else (None, 0)
        report = bench.drive_alone(["open-loop", *bench.settings(
            rooms=point["warm"], participantsPerRoom=PEOPLE, operationsPerSecond=STEADY_OPERATIONS)], file=file)
        return report, {
            **rates(report), "restMB": report["server"]["residentBeforeKB"] / 1024,
            "residentMB": report["server"]["residentAfterKB"] / 1024, "fileMB": size / 2**20,
        }

    def judge(self, points):
        first, last = points[0], points[-1]
        more = last["microsPerOperation"] / first["microsPerOperation"] - 1
        yield (f"target  {last['cold']:,} cold rooms and {last['warm']:,} warm ones cost {more:+.0%} per operation"
               f" compared with {first['warm']:,} warm rooms only, at most {MAX_GROWTH:+.0%}:"
               f" {'met' if more <= MAX_GROWTH else 'MISSED'}")


class Participants(Curve):
    about = "one room in which one participant sends operations, one at a time, and an increasing number of clients listen"
    columns = [
        Column("connections", "connections", is_given=True), Column("microsPerDelivery", "server µs/delivery", "{:,.2f}"), *RATES,
    ]

    def points(self, is_quick):
        return [{"connections": count} for count in ((10, 100, 500) if is_quick else (10, 100, 500, 2000))]

    def measure(self, bench, point):
        report = bench.drive_alone(["closed-loop", *bench.settings(
            rooms=1, participantsPerRoom=1, listenersPerRoom=point["connections"] - 1)])
        return report, {**rates(report), "microsPerDelivery": micros(report["server"]["deliveriesPerCPUSecond"])}


class Connections(Curve):
    about = "participants who join and then do nothing, in rooms of five and of one, and behind a gateway"
    columns = [
        Column("connections", "connections", is_given=True), Column("perRoom", "in a room", is_given=True),
        Column("gateway", "gateway", "{}", is_given=True), Column("bytesPerConnection", "bytes/connection"),
        Column("residentMB", "RSS MB", "{:,.1f}"), Column("microsPerJoin", "server µs/join"),
        Column("joinsPerSecond", "joins/s"), Column("idlePercent", "idle CPU %", "{:.1f}"),
    ]

    def points(self, is_quick):
        # Server and driver both need a descriptor for each connection.
        most = resource.getrlimit(resource.RLIMIT_NOFILE)[1] - OTHER_FILES
        counts = (1000, 3000) if is_quick else (1000, 5000, 10_000, 20_000)
        if most < counts[-1]:
            print(f"  {counts[-1]:,} connections exceed ulimit -Hn; using {most // 1000 * 1000:,}")
        counts = sorted({min(count, most // 1000 * 1000) for count in counts})
        return [{"connections": count, "perRoom": PEOPLE, "gateway": "–"} for count in counts] + [
            {"connections": counts[1], "perRoom": 1, "gateway": "–"},
            {"connections": counts[1], "perRoom": PEOPLE, "gateway": "yes"}]

    def measure(self, bench, point):
        count = point["connections"]
        arguments = ["idle", *bench.settings(
            rooms=count // point["perRoom"], participantsPerRoom=point["perRoom"], setupTimeoutSeconds=SETUP_SECONDS)]
        arguments += ["--sources", str(-(-count // CONNECTIONS_OF_ADDRESS))]
        if point["gateway"] == "yes":
            with bench.run_folder() as folder, clusters.running(folder, nodes=1) as cluster:
                report = cluster.drive(bench.load, arguments, bench.seconds, postgres_seconds)
        else:
            report = bench.drive_alone(arguments)
        return report, {
            "bytesPerConnection": report["server"]["bytesPerConnection"],
            "residentMB": report["server"]["residentAfterKB"] / 1024,
            "microsPerJoin": micros(report["setup"]["connectionsPerCPUSecond"]),
            "joinsPerSecond": report["setup"]["connectionsPerSecond"],
            "idlePercent": report["server"]["cpuSeconds"] / report["seconds"] * 100,
        }


class Loops(Curve):
    about = ("200 rooms of five participants in a closed loop from two drivers, on an increasing number of event loops. Two servers"
             " with half of the rooms each are the control: they share the processors, but nothing else")
    columns = [
        Column("servers", "servers", is_given=True), Column("loops", "event loops of each", is_given=True),
        Column("operationsPerCPUSecond", "ops/CPU-s"), *RATES]

    def points(self, is_quick):
        return [{"servers": 1, "loops": count} for count in ((1, 2) if is_quick else (1, 2, 4))] + [{"servers": 2, "loops": 1}]

    def measure(self, bench, point):
        command = f"{servers.SERVERS['stonepot']} --loops {point['loops']}"
        with contextlib.ExitStack() as stack, ThreadPoolExecutor() as pool:
            folders = [stack.enter_context(bench.run_folder()) for _ in range(2)]
            running = [stack.enter_context(servers.running("stonepot", command, folder, "/readyz"))
                       for folder in folders[:point["servers"]]]

            def drive(half):
                server, port, _ = running[half % len(running)]
                arguments = bench.settings(rooms=FEW_ROOMS // 2, participantsPerRoom=PEOPLE, roomPrefix=f"half{half}")
                return servers.drive(server, port, folders[half], bench.load, ["closed-loop", *arguments], bench.seconds)

            reports = list(pool.map(drive, range(2)))
        rate = sum(report["operationsPerSecond"] for report in reports)
        # Each driver reports all processor time of its server.
        busy = point["servers"] * statistics.mean(report["server"]["cpuSeconds"] / report["seconds"] for report in reports)
        worst = max(reports, key=lambda report: (report["errors"]["count"], rates(report)["ownP99Micros"]))
        return worst, {
            **rates(worst), "operationsPerSecond": rate, "operationsPerCPUSecond": rate / busy,
            "microsPerOperation": micros(rate / busy)}

    def judge(self, points):
        of = {(point["servers"], point["loops"]): point["operationsPerCPUSecond"] for point in points}
        part = of[1, 2] / of[2, 1]
        yield (f"target  one server with two loops: {part:.2f} of the operations per CPU-second of two servers,"
               f" at least {MIN_LOOP_EFFICIENCY}: {'met' if part >= MIN_LOOP_EFFICIENCY else 'MISSED'}")


class Nodes(Curve):
    about = ("the same load on a single server (0 nodes), and on an increasing number of nodes behind a gateway, all with the"
             " same kind of store; processor time is the sum over all processes")
    columns = [
        Column("nodes", "nodes", is_given=True), Column("operationsPerCPUSecond", "ops/CPU-s"), *RATES,
        Column("postgresMicrosPerOperation", "PostgreSQL µs/op", "{:,.1f}"),
    ]

    def points(self, is_quick):
        return [{"nodes": count} for count in ((0, 1, 2) if is_quick else (0, 1, 2, 3, 4))]

    def measure(self, bench, point):
        store, used = (bench.postgres.new_database(), bench.postgres.cpu_seconds) if bench.postgres else (None, lambda: 0)
        with bench.run_folder() as folder, clusters.running(folder, point["nodes"], store) as cluster:
            arguments = ["closed-loop", *bench.settings(rooms=FEW_ROOMS, participantsPerRoom=PEOPLE)]
            report = cluster.drive(bench.load, arguments, bench.seconds, used)
        return report, {
            **rates(report), "operationsPerCPUSecond": report["server"]["operationsPerCPUSecond"],
            "postgresMicrosPerOperation": report["postgresMicrosPerOperation"],
        }


    def judge(self, points):
        of = {point["nodes"]: point["operationsPerCPUSecond"] for point in points}
        if 3 in of:
            part = of[3] / of[0]
            yield (f"target  3 nodes and a gateway: {part:.2f} of the operations per CPU-second of a single server,"
                   f" at least {LEAST_OF_ALONE}: {'met' if part >= LEAST_OF_ALONE else 'MISSED'}")
        for count in sorted(of):
            if count > 1 and count - 1 in of:
                more = of[count - 1] / of[count] - 1
                yield (f"target  node {count} costs {more:+.0%} per operation, at most {MAX_PER_NODE:+.0%}:"
                       f" {'met' if more <= MAX_PER_NODE else 'MISSED'}")


class Capacity(Curve):
    about = (f"as many nodes as gateways, with {capacity.ORDERS_PER_SECOND} whole orders a second and {capacity.RESTAURANTS} restaurants"
             " for each. Without a balancer an order's guests are at different gateways. The cost at rest is subtracted, and the first gateway creates"
             " all restaurants. The processes share caches, so each is slower than on a machine of its own")
    columns = [Column("processes", "nodes, and gateways", is_given=True), *(
        Column(kind + key, f"{name} {kind}, ms/order") for kind in capacity.KINDS for key, name in (("Mean", "mean"), ("Max", "busiest")))]

    def points(self, is_quick):
        return [{"processes": count} for count in ((1, 2) if is_quick else (1, 2, 4, 8))]

    def measure(self, bench, point):
        store = bench.postgres.new_database() if bench.postgres else None
        with bench.run_folder() as folder, contextlib.chdir(servers.ROOT):
            return capacity.measure(
                point["processes"], store, pathlib.Path(folder), shlex.split(bench.load), 5 * bench.seconds, bench.balancer)

    def judge(self, points):
        return capacity.judge(points)


CURVES = {
    "rooms": Rooms(), "participants": Participants(), "connections": Connections(), "loops": Loops(), "nodes": Nodes(),
    "capacity": Capacity()}


def medians(point, runs):
    """The point with the median of each figure."""
    return {**point, **{key: statistics.median(figures[key] for figures in runs) for key in runs[0]}}


def rows(curve, points):
    """The table of the points, with a header row."""
    return [[column.name for column in curve.columns]] + [
        [column.form.format(point[column.key]) for column in curve.columns] for point in points]

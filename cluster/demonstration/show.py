"""What the page shows, and what its buttons do to the cluster."""

import contextlib
import threading
import time
from collections.abc import Callable

from demonstration.audit import Audit
from demonstration.cluster import GATEWAYS, NODES, Cluster, Ended, Failed
from demonstration.guests import Party
from demonstration.records import NoAnswer, Records

SECONDS_CUT = 10
# A killed process starts again by itself, as under systemd.
SECONDS_DOWN = 10


class Log:
    """What happened, in plain words."""

    def __init__(self) -> None:
        self.lines: list[dict] = []

    def say(self, text: str, tone: str = "") -> dict:
        """Returns the line, which may get more text."""
        self.lines.append({"at": time.strftime("%H:%M:%S"), "text": text, "tone": tone})
        return self.lines[-1]


class Show:
    def __init__(self, cluster: Cluster, records: Records, audit: Audit, parties: list[Party], log: Log) -> None:
        self.cluster, self.records, self.audit, self.parties = cluster, records, audit, parties
        self.log = log
        self.states = dict.fromkeys(NODES + GATEWAYS, "runs")
        """`runs`, `killed`, `stops`, `starts` or `cut`."""
        self.owners: list[str] = []
        """The node of each slot."""
        self.phone: Party | None = None
        self.is_restarting = False
        self.lock = threading.Lock()
        self.log.say(f"{len(parties)} groups are ordering. Kill a node, both gateways, or everything at once.")

    # --- What there is ---

    def watch(self) -> None:
        """Follows who owns which slots."""
        while not self.records.is_ending.wait(0.25):
            with contextlib.suppress(NoAnswer):
                slots = self.records.ask("GET", "/v1/cluster/slots", timeout=2)["slots"]
                self.owners = [slot.get("name", "") for slot in slots]

    def node_of(self, party: Party) -> str:
        order = party.order
        return self.owners[order.slot] if order and order.slot is not None and self.owners else ""

    def parties_on(self, name: str) -> list[Party]:
        return [party for party in self.parties if self.node_of(party) == name]

    def follow(self) -> Party | None:
        """The party whose order the phone shows. It stays until the order is placed."""
        if not (self.phone and self.phone.order and self.phone.order is self.phone.on_phone):
            # An order without pauses would be placed before a visitor can join it.
            running = [party for party in self.parties if party.order and party.haste and not party.is_ready]
            if running:
                self.phone = max(running, key=lambda party: party.order.began)
                self.phone.on_phone = self.phone.order
        return self.phone

    def state(self) -> dict:
        phone = self.follow()
        here = self.node_of(phone) if phone else ""
        return {
            "processes": [
                {
                    "name": name,
                    "state": state if state != "runs" or self.cluster.lives(name) else "killed",
                    "slots": self.owners.count(name),
                    "orders": len(self.parties_on(name)),
                    "hasPhone": name == here,
                }
                for name, state in self.states.items()
            ],
            "owners": "".join(str(NODES.index(name) + 1) if name in NODES else "0" for name in self.owners),
            "phone": phone and {"url": phone.link, "title": phone.circle.name, "isWaiting": phone.is_waiting},
            "acknowledged": self.audit.acknowledged,
            "placed": len(self.audit.placed),
            "lost": len(self.audit.findings) if self.audit.has_compared else None,
            "findings": list(self.audit.findings.values())[-3:],
            "secondsBehind": round(self.audit.seconds_behind(), 1),
            "byVisitor": self.audit.by_visitor,
            "isRestarting": self.is_restarting,
            "log": self.log.lines[-30:],
        }

    # --- Buttons ---

    def press(self, button: str, name: str) -> None:
        """Starts what a button does. Does nothing if the process is busy with something else."""
        actions = {"kill": self.kill, "cut": self.cut, "restart": self.restart_all}
        if button not in actions or (button != "restart" and name not in self.states):
            raise ValueError(button)
        with self.lock:
            if self.is_restarting or (button != "restart" and self.states[name] != "runs"):
                return
            if button == "restart":
                self.is_restarting = True
            else:
                self.states[name] = "cut" if button == "cut" else "killed"
        threading.Thread(target=self.act, args=(actions[button], name), daemon=True).start()

    def act(self, action: Callable[[str], None], name: str) -> None:
        try:
            action(name)
        except Ended:
            pass
        except Failed as failed:
            self.log.say(f"{name}: {failed}", "bad")

    def until(self, is_so: Callable[[], bool]) -> None:
        while not is_so():
            if self.records.is_ending.wait(0.1):
                raise Ended

    def kill(self, name: str) -> None:
        parties = self.parties_on(name)
        self.cluster.kill(name)
        line = self.log.say(f"{name} was killed.", "fault")
        kind = NODES if name in NODES else GATEWAYS
        if not any(self.cluster.lives(other) for other in kind):
            line["text"] += f" No {kind[0][:-2]} is left, so everybody waits for the next one."
        elif name in GATEWAYS:
            line["text"] += " Phones and the desk reconnect through the other gateway."
        if name in NODES:
            threading.Thread(target=self.tell_pause, args=(name, parties, line), daemon=True).start()
        self.records.is_ending.wait(SECONDS_DOWN)
        self.start(name)
        self.log.say(f"{name} runs again" + (" and gets its share of the orders back." if name in NODES else "."))

    def start(self, name: str) -> None:
        self.states[name] = "starts"
        # A gateway is ready when there is a node.
        if name in GATEWAYS:
            self.until(lambda: "runs" in [self.states[node] for node in NODES])
        while not self.cluster.start(name):
            self.log.say(f"{name} did not start. It tries again.", "bad")
            if self.records.is_ending.wait(2):
                raise Ended
        self.states[name] = "runs"

    def cut(self, name: str) -> None:
        parties = self.parties_on(name)
        self.cluster.cut(name)
        line = self.log.say(f"{name} is cut off for {SECONDS_CUT} s: it runs, but nobody can reach it.", "fault")
        end = time.monotonic() + SECONDS_CUT
        self.tell_pause(name, parties, line)
        self.records.is_ending.wait(end - time.monotonic())
        held = self.cluster.mend(name)
        self.states[name] = "runs"
        self.log.say(f"{name} can be reached again. {held} messages had not come through.")

    def tell_pause(self, name: str, parties: list[Party], line: dict) -> None:
        """Lets a guest of each of these orders make a change at once, and says when the last one was acknowledged."""
        pauses = self.pauses(parties)
        if not pauses:
            line["text"] += " No guest was ordering there at that moment."
            return
        orders = "Its order" if len(pauses) == 1 else f"Its {len(pauses)} orders"
        end = time.monotonic() + 1
        while any(self.node_of(party) == name for party in parties) and time.monotonic() < end:
            time.sleep(0.05)
        now = sorted({self.node_of(party) for party in parties} - {"", name})
        where = f" on {' and '.join(now)}" if now else ""
        line["text"] += f" {orders} went on after {max(pauses):.1f} s{where}."

    def pauses(self, parties: list[Party]) -> list[float]:
        pauses: list[float | None] = []
        threads = [threading.Thread(target=lambda one=one: pauses.append(one.stood_still())) for one in parties]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        return [pause for pause in pauses if pause is not None]

    def restart_all(self, _: str) -> None:
        self.log.say("Everything restarts, one by one, as for an upgrade.", "fault")
        try:
            # Nodes first, because a gateway may only send what the nodes understand.
            for name in NODES + GATEWAYS:
                self.until(lambda: set(self.states.values()) == {"runs"})
                self.restart(name)
            self.log.say("Everything has been restarted.", "good")
        finally:
            self.is_restarting = False

    def restart(self, name: str) -> None:
        parties = self.parties_on(name)
        self.states[name] = "stops"
        stopping = threading.Thread(target=self.act, args=(self.cluster.stop, name))
        stopping.start()
        longest = 0.0
        while stopping.is_alive():
            longest = max([longest, *self.pauses(parties)])
            stopping.join(0.1)
        self.start(name)
        if parties:
            handed = "its order" if len(parties) == 1 else f"its {len(parties)} orders"
            self.log.say(f"{name} handed over {handed} and was restarted. Nobody waited longer than {longest:.1f} s.")
        else:
            self.log.say(f"{name} was restarted.")

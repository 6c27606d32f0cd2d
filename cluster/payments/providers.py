"""Stand-ins for Stripe and Razorpay. Their messages are late, repeated, in another order or lost, and whoever asks them
may die before the answer. They refuse their first refunds.
"""

import random
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass

from payments.processes import Processes

import stand_in_razorpay
import stand_in_stripe
from stand_in import Message, Refusal, Request, Response, StandIn


@dataclass(frozen=True)
class Transfer:
    """Money that a provider has taken or sent back."""

    kind: str
    """`payment`, `fee` or `refund`."""
    cause: str
    """As the ledger names it."""
    amount: int
    payment: str
    """The payment's id in the records."""


class Unreliable(StandIn):
    """What both stand-ins do."""

    pages = ""
    """The path of pages to pay on."""
    refund_path = ""
    """The end of the path that sends money back."""
    processes: Processes | None = None
    """Nothing goes wrong without them."""
    dropped = 0

    def begin(self, processes: Processes, addresses: dict[str, str]) -> None:
        """Lets things go wrong from now on. Each gateway has an address for messages."""
        self.chance = random.Random()  # noqa: S311
        self.addresses, self.processes = addresses, processes
        self.refund_refusals = [Refusal(400, "The balance is too low", "balance_insufficient") for _ in range(2)]
        threading.Thread(target=self.deliver_late, daemon=True).start()

    def transfers(self) -> Iterator[Transfer]:
        raise NotImplementedError

    def step(self, request: Request) -> str:
        if request.method == "GET":
            return "the state of a page" if request.path.startswith(f"{self.pages}/") else ""
        return "a page" if request.path == self.pages else "a refund" if request.path.endswith(self.refund_path) else ""

    def answer(self, request: Request) -> Response:
        step = self.step(request)
        if not step or not self.processes:
            return super().answer(request)
        asker = self.processes.asker(request.port)
        if self.processes.strike(f"{self.way} is asked for {step}", asker):
            return Response(0)
        answer = super().answer(request)
        return Response(0) if self.processes.strike(f"{self.way} has {step}, and does not answer", asker) else answer

    def flush(self) -> None:
        with self.lock:
            messages, self.outbox = self.outbox, []
        for message in messages:
            # Dropped, held, repeated, or sent as it should be.
            match self.chance.randrange(6):
                case 0:
                    self.dropped += 1
                case 1 | 2:
                    self.waiting.append(message)
                case 3:
                    self.post(message)
                    self.post(message)
                case _:
                    self.post(message)

    def deliver_late(self) -> None:
        """Sends what was held or not accepted, in any order."""
        while True:
            time.sleep(1)
            messages, self.waiting = self.waiting, []
            self.chance.shuffle(messages)
            for message in messages:
                self.post(message)

    def post(self, message: Message) -> int:
        # Another thread may choose the other gateway at the same time, which is as good.
        name, self.messages_url = self.chance.choice(list(self.addresses.items()))
        strike = (f"a gateway reads a message of {self.way}", name)
        threading.Timer(self.chance.uniform(0, 0.02), self.processes.strike, strike).start()
        return super().post(message)


class Stripe(Unreliable, stand_in_stripe.StripeStandIn):
    pages, refund_path = "/v1/checkout/sessions", "/refunds"

    def transfers(self) -> Iterator[Transfer]:
        marks = {session["payment_intent"]: session["client_reference_id"] for session in self.sessions.values()}
        for payment in self.payments.values():
            cause, mark = f"stripe/{payment['id']}", marks[payment["id"]]
            yield Transfer("payment", cause, payment["amount"], mark)
            yield Transfer("fee", f"{cause}/fee", -payment["latest_charge"]["balance_transaction"]["fee"], mark)
        for refund in self.refunds.values():
            yield Transfer("refund", f"stripe/{refund['id']}", -refund["amount"], marks[refund["payment_intent"]])


class Razorpay(Unreliable, stand_in_razorpay.RazorpayStandIn):
    pages, refund_path = "/v1/payment_links", "/refund"

    def transfers(self) -> Iterator[Transfer]:
        marks = {
            attempt["payment_id"]: link["reference_id"]
            for link in self.links.values()
            for attempt in link["payments"] or []
        }
        for payment in self.payments.values():
            if payment["captured"]:
                cause, mark = f"razorpay/{payment['id']}", marks[payment["id"]]
                yield Transfer("payment", cause, payment["amount"], mark)
                yield Transfer("fee", f"{cause}/fee", -payment["fee"], mark)
        for refund in self.refunds.values():
            yield Transfer("refund", f"razorpay/{refund['id']}", -refund["amount"], marks[refund["payment_id"]])

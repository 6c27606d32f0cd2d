"""Stand-ins for payment providers, and guests who pay there without a browser."""

import time
from collections.abc import Iterator

import pytest
import razorpay
import stripe

import stand_in_razorpay
import stand_in_stripe
from bills import finish
from conftest import Server, until
from stand_in import Message, StandIn

DAL = {"id": "dal", "name": "Dal", "type": "veg", "price": 249.5}


class Stripe(stand_in_stripe.StripeStandIn):
    def sign(self, body: str, secret: str = stand_in_stripe.SIGNING_KEY, at: float | None = None) -> Message:
        header = stripe.WebhookSignature.generate_signature_header(body, secret, int(at or time.time()))
        return Message({"Stripe-Signature": header}, body)

    def checkout(self, payment: dict) -> dict:
        return next(one for one in self.sessions.values() if one["client_reference_id"] == payment["id"])

    def refund(self, payment: dict, amount: int) -> None:
        """Somebody pays money back in the provider's dashboard."""
        with self.lock:
            self.create_refund({"payment_intent": self.checkout(payment)["payment_intent"], "amount": str(amount)})
        self.flush()


class Razorpay(stand_in_razorpay.RazorpayStandIn):
    def sign(self, body: str, secret: str = stand_in_razorpay.SIGNING_KEY) -> Message:
        return Message({"X-Razorpay-Signature": stand_in_razorpay.signed(body, secret)}, body)

    def checkout(self, payment: dict) -> dict:
        return next(one for one in self.links.values() if one["reference_id"] == payment["id"])

    def refund(self, payment: dict, amount: int) -> None:
        [paid] = self.checkout(payment)["payments"]
        client = razorpay.Client(auth=(stand_in_razorpay.KEY_ID, stand_in_razorpay.KEY), base_url=self.url)
        known = len(self.waiting)
        headers = {"X-Refund-Idempotency": "in-the-dashboard"}
        client.payment.refund(paid["payment_id"], {"amount": amount}, headers=headers)
        if self.holds_messages:
            until(lambda: len(self.waiting) > known + 1)


@pytest.fixture(name="stripe")
def stripe_stand_in() -> Iterator[Stripe]:
    provider = Stripe()
    yield provider
    provider.stop()


@pytest.fixture(name="razorpay")
def razorpay_stand_in() -> Iterator[Razorpay]:
    provider = Razorpay()
    yield provider
    provider.stop()


def take_payments(server: Server, provider: StandIn, tenant: str = "t", **keys: str) -> str:
    """Lets a restaurant take payments, and returns the address for messages."""
    server.ask("PUT", f"/v1/tenants/{tenant}/menu", {"dishes": [DAL]})
    rules = {"ways": ["till", provider.way], provider.way: provider.keys | keys}
    return server.ask("PATCH", f"/v1/tenants/{tenant}/payment-settings", rules)[provider.way]["messagesUrl"]


def place(server: Server) -> dict:
    """Two people order a Dal each. Returns the bill."""
    return finish(server, {"Asha": "Dal", "Ravi": "Dal"})


def pay(server: Server, provider: StandIn, bill: dict, guest: int = 0, currency: str = "") -> dict:
    """A guest pays on the provider's page. Returns the payment as it was before."""
    asked = {"way": provider.way, "participantId": bill["shares"][guest]["participantId"]}
    payment = server.ask("POST", f"/v1/rooms/{bill['sessionId']}/payments", asked)
    checkout = provider.checkout(payment)
    checkout["currency"] = currency or checkout["currency"]
    provider.pay(checkout["id"])
    return payment

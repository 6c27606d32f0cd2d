"""The stand-ins accept what the providers' own packages send."""

import time
import urllib.request
from collections.abc import Iterator

import pytest
import razorpay
import stripe

import stand_in_razorpay
import stand_in_stripe
from stand_in import HTTPServer, Request, Response, StandIn


class Receiver(HTTPServer):
    """Our server, which accepts messages or not."""

    def __init__(self) -> None:
        self.status = 200
        self.bodies: list[tuple[dict[str, str], str]] = []
        super().__init__(self.receive)

    def receive(self, request: Request) -> Response:
        self.bodies.append((request.headers, request.body.decode()))
        return Response(self.status)


@pytest.fixture
def receiver() -> Iterator[Receiver]:
    with Receiver() as receiver:
        yield receiver


def started(stand_in: StandIn, receiver: Receiver) -> Iterator[StandIn]:
    stand_in.messages_url = receiver.url
    yield stand_in
    stand_in.stop()


@pytest.fixture
def for_stripe(receiver: Receiver) -> Iterator[stand_in_stripe.StripeStandIn]:
    yield from started(stand_in_stripe.StripeStandIn(), receiver)


@pytest.fixture
def for_razorpay(receiver: Receiver) -> Iterator[stand_in_razorpay.RazorpayStandIn]:
    yield from started(stand_in_razorpay.RazorpayStandIn(), receiver)


def waited(stand_in: StandIn, count: int) -> None:
    """Messages come after the answer."""
    end = time.monotonic() + 60
    while len(stand_in.waiting) < count:
        assert time.monotonic() < end
        time.sleep(0.01)


def click(url: str, button: str) -> str:
    """Clicks on the payment page, and returns where that leads."""

    class Stay(urllib.request.HTTPRedirectHandler):
        def redirect_request(self, *_: object) -> None:
            """The server of the link does not exist."""

    try:
        with urllib.request.build_opener(Stay).open(url, f"do={button}".encode()):
            return ""
    except urllib.error.HTTPError as answer:
        return answer.headers["Location"]


def test_stripe(for_stripe, receiver):
    client = stripe.StripeClient(stand_in_stripe.KEY, base_addresses={"api": for_stripe.url}, max_network_retries=0)
    price = {"currency": "inr", "unit_amount": 28950, "product_data": {"name": "Dal"}}
    order = {
        "mode": "payment",
        "line_items": [{"quantity": 1, "price_data": price}],
        "success_url": "http://127.0.0.1/paid",
        "cancel_url": "http://127.0.0.1/not",
        "expires_at": int(time.time()) + 3600,
    }
    session = client.v1.checkout.sessions.create(order, {"idempotency_key": "one"})
    assert client.v1.checkout.sessions.create(order, {"idempotency_key": "one"}).id == session.id
    with pytest.raises(stripe.InvalidRequestError, match="same parameters"):
        client.v1.checkout.sessions.create(order | {"locale": "de"}, {"idempotency_key": "one"})
    with pytest.raises(stripe.InvalidRequestError, match="unknown parameter: colour"):
        client.v1.checkout.sessions.create(order | {"colour": "red"})

    assert click(session.url, "cancel") == "http://127.0.0.1/not"
    assert client.v1.checkout.sessions.retrieve(session.id).status == "open"
    assert click(session.url, "pay") == "http://127.0.0.1/paid"
    paid = client.v1.checkout.sessions.retrieve(session.id, {"expand": ["payment_intent"]})
    assert (paid.payment_status, paid.payment_intent.latest_charge.balance_transaction.fee) == ("paid", 868)

    for_stripe.holds_messages = True
    client.v1.refunds.create({"payment_intent": paid.payment_intent.id, "amount": 28950})
    with pytest.raises(stripe.InvalidRequestError, match="greater than unrefunded"):
        client.v1.refunds.create({"payment_intent": paid.payment_intent.id, "amount": 1})
    waited(for_stripe, 1)
    receiver.status = 500
    assert for_stripe.deliver() == [500]
    receiver.status = 200
    assert for_stripe.deliver(for_stripe.waiting * 2) == [200, 200]
    events = [
        stripe.Webhook.construct_event(body, headers["stripe-signature"], stand_in_stripe.SIGNING_KEY)
        for headers, body in receiver.bodies
    ]
    assert [event.type for event in events] == ["checkout.session.completed", *["refund.created"] * 3]


def test_razorpay(for_razorpay, receiver):
    client = razorpay.Client(auth=(stand_in_razorpay.KEY_ID, stand_in_razorpay.KEY), base_url=for_razorpay.url)
    order = {
        "amount": 28950,
        "currency": "INR",
        "reference_id": "payment-1",
        "description": "Dal",
        "expire_by": int(time.time()) + 3600,
        "callback_url": "http://127.0.0.1/?a=1",
        "callback_method": "get",
    }
    link = client.payment_link.create(order)
    with pytest.raises(razorpay.errors.BadRequestError, match="already attempted"):
        client.payment_link.create(order)
    assert client.payment_link.all({"reference_id": "payment-1"})["payment_links"][0]["id"] == link["id"]

    assert click(link["short_url"], "cancel") == ""
    fields = dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(click(link["short_url"], "pay")).query))
    names = ["payment_link_id", "payment_link_reference_id", "payment_link_status"]
    returned = {name: fields[f"razorpay_{name}"] for name in names} | fields
    assert client.utility.verify_payment_link_signature(returned)
    payment = client.payment.fetch(fields["razorpay_payment_id"])
    assert (payment["status"], payment["fee"]) == ("captured", 683)

    for_razorpay.holds_messages = True
    headers = {"headers": {"X-Refund-Idempotency": "refund-0001"}}
    refunds = [client.payment.refund(payment["id"], {"amount": 1200}, **headers) for _ in range(2)]
    assert refunds[0] == refunds[1]
    assert client.payment.fetch(payment["id"])["amount_refunded"] == 1200
    waited(for_razorpay, 2)
    assert for_razorpay.deliver() == [200, 200]
    for headers, body in receiver.bodies:
        assert client.utility.verify_webhook_signature(
            body, headers["x-razorpay-signature"], stand_in_razorpay.SIGNING_KEY
        )
    assert len(receiver.bodies) == 5


def test_failures(for_stripe):
    client = stripe.StripeClient(stand_in_stripe.KEY, base_addresses={"api": for_stripe.url}, max_network_retries=0)
    for_stripe.fail(503, 0)
    with pytest.raises(stripe.APIError):
        client.v1.checkout.sessions.list()
    with pytest.raises(stripe.APIConnectionError):
        client.v1.checkout.sessions.list()
    assert client.v1.checkout.sessions.list().data == []

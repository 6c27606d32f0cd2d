"""Stands in for Stripe, as far as https://docs.stripe.com/api describes what our server uses.

Run it to try payments by hand: python Tests/Payments/stand_in_stripe.py PORT MESSAGES_URL
"""

import json
import sys
import time
from typing import Any
from urllib.parse import parse_qsl

import stripe
from stripe.params import RefundCreateParams
from stripe.params.checkout import SessionCreateParams

from stand_in import Message, Refusal, Request, Response, StandIn, run
from stripe_parameters import faults, nested

KEY = "sk_test_stand_in"
SIGNING_KEY = "whsec_stand_in"
MINUTE = 60
SMALLEST_AMOUNT = 50


class StripeStandIn(StandIn):
    name = "Stripe"
    way = "stripe"
    keys = {"secretKey": KEY, "webhookSecret": SIGNING_KEY}  # noqa: RUF012
    """What the restaurant enters."""

    def __init__(self, port: int = 0) -> None:
        self.sessions: dict[str, dict] = {}
        self.payments: dict[str, dict] = {}
        self.refunds: dict[str, dict] = {}
        self.disputes: dict[str, dict] = {}
        """By payment."""
        self.is_guest_paying = False
        """Whether a payment is just being confirmed, so that its page cannot be closed."""
        self.answered: dict[str, tuple[Request, dict | Refusal]] = {}
        """The first request with each idempotency key."""
        super().__init__(port)

    # What a test can do

    def pay(self, session_id: str, is_slow: bool = False) -> None:
        """Pays a session. A slow way to pay ends later, with `settle`."""
        with self.lock:
            session = self.sessions[session_id]
            if session["status"] != "open":
                raise Refusal(400, "This Checkout Session is not open")
            payment = {
                "id": self.new_id("pi"),
                "object": "payment_intent",
                "amount": session["amount_total"],
                "currency": session["currency"],
                "status": "processing",
                "latest_charge": None,
            }
            self.payments[payment["id"]] = payment
            session |= {"status": "complete", "payment_intent": payment["id"]}
            if not is_slow:
                self.take(session, payment)
            self.tell("checkout.session.completed", session)
        self.flush()

    def settle(self, session_id: str, is_paid: bool = True) -> None:
        """Ends a slow payment."""
        with self.lock:
            session = self.sessions[session_id]
            payment = self.payments[session["payment_intent"]]
            if is_paid:
                self.take(session, payment)
            else:
                payment["status"] = "requires_payment_method"
            self.tell(f"checkout.session.async_payment_{'succeeded' if is_paid else 'failed'}", session)
        self.flush()

    def expire(self, session_id: str) -> None:
        with self.lock:
            self.close(self.sessions[session_id])
        self.flush()

    def dispute(self, payment_id: str, status: str = "needs_response") -> None:
        """The guest's bank takes a payment back, or decides: `won` or `lost`."""
        with self.lock:
            payment = self.payments[payment_id]
            new = {"id": self.new_id("dp"), "object": "dispute", "payment_intent": payment_id, "reason": "fraudulent"}
            due = {"evidence_details": {"due_by": int(time.time()) + 7 * 24 * 60 * MINUTE}}
            dispute = self.disputes.setdefault(payment_id, new | due)
            dispute |= {"amount": payment["amount"], "currency": payment["currency"], "status": status}
            self.tell(f"charge.dispute.{'created' if status == 'needs_response' else 'closed'}", dispute)
        self.flush()

    # What Stripe does

    def close(self, session: dict) -> dict:
        if session["status"] != "open" or self.is_guest_paying:
            raise Refusal(400, "Only Checkout Sessions with a status of open can be expired")
        session |= {"status": "expired", "url": None}
        self.tell("checkout.session.expired", session)
        return session

    def take(self, session: dict, payment: dict) -> None:
        session["payment_status"] = "paid"
        charge_id = self.new_id("ch")
        fee = payment["amount"] * 3 // 100
        entry = {"id": self.new_id("txn"), "fee": fee, "currency": payment["currency"], "amount": payment["amount"]}
        charge = {"id": charge_id, "object": "charge", "payment_intent": payment["id"], "balance_transaction": entry}
        payment |= {"status": "succeeded", "latest_charge": charge}

    def tell(self, kind: str, fields: dict) -> None:
        event = {
            "id": self.new_id("evt"),
            "object": "event",
            "created": int(time.time()),
            "data": {"object": fields},
            "type": kind,
        }
        body = json.dumps(event, indent=2)
        header = stripe.WebhookSignature.generate_signature_header(body, SIGNING_KEY)
        self.outbox.append(Message({"Stripe-Signature": header}, body))

    def api(self, request: Request) -> dict:
        if request.headers.get("authorization") != f"Bearer {KEY}":
            raise Refusal(401, "Invalid API Key provided")
        key = request.headers.get("idempotency-key")
        if request.method != "POST" or not key:
            return self.do(request)
        if key in self.answered:
            first, result = self.answered[key]
            if (first.path, first.body) != (request.path, request.body):
                raise Refusal(400, "Keys for idempotent requests can only be used with the same parameters")
        else:
            try:
                result = self.do(request)
            except Refusal as refusal:
                result = refusal
            self.answered[key] = request, result
        if isinstance(result, Refusal):
            raise result
        return result

    def do(self, request: Request) -> dict:
        fields = nested(parse_qsl(request.body.decode(), keep_blank_values=True))
        match request.method, request.path.split("/")[2:]:
            case "POST", ["checkout", "sessions"]:
                return self.create_session(fields)
            case "GET", ["checkout", "sessions"]:
                return listed(self.sessions.values())
            case "GET", ["checkout", "sessions", name] if name in self.sessions:
                return self.expanded(self.sessions[name], request)
            case "POST", ["checkout", "sessions", name, "expire"] if name in self.sessions:
                return self.close(self.sessions[name])
            case "POST", ["refunds"]:
                return self.create_refund(fields)
            case "GET", ["refunds"]:
                payment = request.query.get("payment_intent")
                return listed(refund for refund in self.refunds.values() if refund["payment_intent"] == payment)
        raise Refusal(404, f"No such object: {request.path}", "resource_missing")

    def create_session(self, fields: dict[str, Any]) -> dict:
        # The version that our server asks for has this parameter. The package's version has a filter instead.
        ways = {"allowed_payment_method_types": fields.pop("payment_method_types", ["card"])}
        require(fields | ways, SessionCreateParams)
        item = fields["line_items"][0]
        amount = int(item["price_data"]["unit_amount"]) * int(item["quantity"])
        if amount < SMALLEST_AMOUNT:
            raise Refusal(
                400, "The Checkout Session's total amount must convert to at least 50 cents", "amount_too_small"
            )
        expires_at, now = int(fields["expires_at"]), time.time()
        if not now + 30 * MINUTE <= expires_at <= now + 24 * 60 * MINUTE:
            raise Refusal(400, "The `expires_at` timestamp must be from 30 minutes to 24 hours after creation")
        session_id = self.new_id("cs_test")
        self.sessions[session_id] = {
            "id": session_id,
            "object": "checkout.session",
            "amount_total": amount,
            "cancel_url": fields["cancel_url"],
            "client_reference_id": fields.get("client_reference_id"),
            "currency": item["price_data"]["currency"],
            "expires_at": expires_at,
            "metadata": fields.get("metadata", {}),
            "mode": "payment",
            "payment_intent": None,
            "payment_status": "unpaid",
            "status": "open",
            "success_url": fields["success_url"],
            "title": item["price_data"]["product_data"]["name"],
            "url": f"{self.url}/pay/{session_id}#stand-in",
        }
        return dict(self.sessions[session_id])

    def create_refund(self, fields: dict[str, Any]) -> dict:
        require(fields, RefundCreateParams)
        payment = self.payments.get(fields["payment_intent"])
        if not payment or payment["status"] != "succeeded":
            raise Refusal(400, "This PaymentIntent does not have a successful charge to refund")
        if self.refund_refusals:
            raise self.refund_refusals.pop(0)
        if self.disputes.get(payment["id"], {"status": "won"})["status"] != "won":
            raise Refusal(400, "This charge has been charged back; cannot issue a refund", "charge_disputed")
        earlier = [refund for refund in self.refunds.values() if refund["payment_intent"] == payment["id"]]
        left = payment["amount"] - sum(refund["amount"] for refund in earlier if refund["status"] != "failed")
        amount = int(fields.get("amount", left))
        if not 0 < amount <= left:
            raise Refusal(400, "Refund amount is greater than unrefunded amount on charge", "charge_already_refunded")
        refund = {
            "id": self.new_id("re"),
            "object": "refund",
            "amount": amount,
            "currency": payment["currency"],
            "metadata": fields.get("metadata", {}),
            "payment_intent": payment["id"],
            "status": "succeeded",
        }
        self.refunds[refund["id"]] = refund
        self.tell("refund.created", refund)
        return dict(refund)

    def expanded(self, session: dict, request: Request) -> dict:
        """The session with its payment, which our server always asks for."""
        payment = self.payments.get(session["payment_intent"])
        if not payment or not any(name.startswith("expand") for name in request.query):
            return session
        if charge := payment["latest_charge"]:
            refunds = [refund for refund in self.refunds.values() if refund["payment_intent"] == payment["id"]]
            payment = payment | {"latest_charge": charge | {"refunds": listed(refunds)}}
        return session | {"payment_intent": payment}

    def error(self, refusal: Refusal) -> dict:
        return {"message": refusal.text, "code": refusal.code, "type": "invalid_request_error"}

    def show(self, request: Request) -> Response:
        session = self.sessions.get(request.path.removeprefix("/pay/"))
        if not session:
            return Response(404)
        if request.method == "GET":
            return self.page(session["title"], session["amount_total"], session["currency"])
        is_paid = request.body == b"do=pay"
        if is_paid and session["status"] == "open":
            self.pay(session["id"])
        return Response(303, headers={"Location": session["success_url" if is_paid else "cancel_url"]})


def require(fields: dict[str, Any], kind: type) -> None:
    if found := faults(fields, kind):
        raise Refusal(400, found[0], "parameter_invalid")


def listed(objects: Any) -> dict:  # noqa: ANN401
    return {"object": "list", "data": list(objects), "has_more": False}


if __name__ == "__main__":
    run(StripeStandIn, int(sys.argv[1]), sys.argv[2])

"""Stands in for Razorpay, as far as https://razorpay.com/docs/api describes what our server uses.

Run it to try payments by hand: python Tests/Payments/stand_in_razorpay.py PORT MESSAGES_URL
"""

import hashlib
import hmac
import json
import re
import sys
import time
from base64 import b64encode
from urllib.parse import urlencode

import razorpay

from stand_in import Message, Refusal, Request, Response, StandIn, run

KEY_ID = "rzp_test_stand_in"
KEY = "stand_in"
SIGNING_KEY = "whsec_stand_in"
MINUTE = 60
SMALLEST_AMOUNT = 100

# https://razorpay.com/docs/api/payments/payment-links/create-standard
LINK_FIELDS = {
    "amount",
    "currency",
    "accept_partial",
    "first_min_partial_amount",
    "description",
    "customer",
    "expire_by",
    "reference_id",
    "notify",
    "reminder_enable",
    "notes",
    "callback_url",
    "callback_method",
    "options",
}


class RazorpayStandIn(StandIn):
    name = "Razorpay"
    way = "razorpay"
    keys = {"keyId": KEY_ID, "keySecret": KEY, "webhookSecret": SIGNING_KEY}  # noqa: RUF012
    """What the restaurant enters."""

    def __init__(self, port: int = 0) -> None:
        self.links: dict[str, dict] = {}
        self.payments: dict[str, dict] = {}
        self.refunds: dict[str, dict] = {}
        self.answered: dict[str, tuple[bytes, dict]] = {}
        """The body and the refund of each idempotency key."""
        self.disputes: dict[str, dict] = {}
        """By payment."""
        self.guests_bear_fees = False
        """A setting of the account."""
        super().__init__(port)

    # What a test can do

    def pay(self, link_id: str, is_paid: bool = True) -> dict:
        """Makes a payment, or an attempt that fails."""
        with self.lock:
            link = self.links[link_id]
            if link["status"] in ("cancelled", "expired"):
                raise Refusal(400, "This Payment Link is not open")
            payment = {
                "id": self.new_id("pay"),
                "entity": "payment",
                "amount": link["amount"],
                "currency": link["currency"],
                "status": "failed",
                "captured": False,
                "amount_refunded": 0,
                "refund_status": None,
                "fee": None,
            }
            self.payments[payment["id"]] = payment
            if is_paid:
                self.capture(link, payment)
            else:
                self.tell("payment.failed", payment=payment)
        self.flush()
        return payment

    def expire(self, link_id: str) -> None:
        with self.lock:
            link = self.links[link_id]
            link["status"] = "expired"
            self.tell("payment_link.expired", payment_link=link)
        self.flush()

    def dispute(self, payment_id: str, status: str = "open") -> None:
        """The guest's bank asks for a payment back, or decides: `won` or `lost`."""
        with self.lock:
            payment = self.payments[payment_id]
            new = {"id": self.new_id("disp"), "payment_id": payment_id, "reason_code": "chargeback"}
            dispute = self.disputes.setdefault(
                payment_id, new | {"respond_by": int(time.time()) + 7 * 24 * 60 * MINUTE}
            )
            dispute |= {"amount": payment["amount"], "currency": payment["currency"], "status": status}
            dispute["amount_deducted"] = payment["amount"] if status == "lost" else 0
            self.tell(f"payment.dispute.{'created' if status == 'open' else status}", payment=payment, dispute=dispute)
        self.flush()

    # What Razorpay does

    def cancel(self, link: dict) -> dict:
        if link["status"] != "created":
            raise Refusal(400, "cannot cancel or expire an already paid or expired link")
        link["status"] = "cancelled"
        self.tell("payment_link.cancelled", payment_link=link)
        return link

    def capture(self, link: dict, payment: dict) -> None:
        # 2 % and the tax on it.
        fee = link["amount"] * 236 // 10_000
        amount = link["amount"] + (fee if self.guests_bear_fees else 0)
        payment |= {"status": "captured", "captured": True, "amount": amount, "fee": fee}
        # A link lists only captured payments.
        link["payments"] = [*(link["payments"] or []), {"payment_id": payment["id"], "status": "captured"}]
        link |= {"status": "paid", "amount_paid": link["amount"]}
        self.tell("payment.captured", payment=payment)
        self.tell("payment_link.paid", payment_link=link, payment=payment)

    def tell(self, kind: str, **objects: dict) -> None:
        payload = {name: {"entity": fields} for name, fields in objects.items()}
        body = json.dumps({"entity": "event", "event": kind, "payload": payload, "created_at": int(time.time())})
        signature = signed(body, SIGNING_KEY)
        razorpay.Client().utility.verify_webhook_signature(body, signature, SIGNING_KEY)
        self.outbox.append(Message({"X-Razorpay-Signature": signature}, body))

    def api(self, request: Request) -> dict:
        if request.headers.get("authorization") != f"Basic {b64encode(f'{KEY_ID}:{KEY}'.encode()).decode()}":
            raise Refusal(401, "Authentication failed")
        fields = json.loads(request.body or "{}")
        match request.method, request.path.split("/")[2:]:
            case "POST", ["payment_links"]:
                return self.create_link(fields)
            case "GET", ["payment_links"]:
                reference = request.query.get("reference_id")
                return {"payment_links": [link for link in self.links.values() if link["reference_id"] == reference]}
            case "GET", ["payment_links", name] if name in self.links:
                return self.links[name]
            case "POST", ["payment_links", name, "cancel"] if name in self.links:
                return self.cancel(self.links[name])
            case "GET", ["payments"]:
                return listed(list(self.payments.values()))
            case "GET", ["payments", name] if name in self.payments:
                return self.payments[name]
            case "GET", ["payments", name, "refunds"] if name in self.payments:
                return listed([refund for refund in self.refunds.values() if refund["payment_id"] == name])
            case "POST", ["payments", name, "refund"] if name in self.payments:
                return self.create_refund(self.payments[name], fields, request)
        raise Refusal(400, "The id provided does not exist")

    def create_link(self, fields: dict) -> dict:
        if unknown := fields.keys() - LINK_FIELDS:
            raise Refusal(400, f"{', '.join(unknown)} is/are not required and should not be sent")
        if not isinstance(fields["amount"], int) or fields["amount"] < SMALLEST_AMOUNT:
            raise Refusal(400, "amount: must be no less than 100")
        if fields["expire_by"] < time.time() + 15 * MINUTE:
            raise Refusal(400, "timestamp must be atleast 15 minutes in future")
        if not re.fullmatch(r".{1,40}", fields["reference_id"]):
            raise Refusal(400, "reference_id: the length must be no more than 40")
        if fields["callback_method"] != "get":
            raise Refusal(400, "callback_method: must be get")
        if any(link["reference_id"] == fields["reference_id"] for link in self.links.values()):
            raise Refusal(400, "payment link creation with reference ID already attempted")
        link_id = self.new_id("plink")
        state = {"id": link_id, "short_url": f"{self.url}/i/{link_id}", "status": "created", "amount_paid": 0}
        self.links[link_id] = fields | state | {"payments": None}
        return dict(self.links[link_id])

    def create_refund(self, payment: dict, fields: dict, request: Request) -> dict:
        key = request.headers.get("x-refund-idempotency", "")
        if not re.fullmatch(r"[A-Za-z0-9_-]{10,}", key):
            raise Refusal(400, "The idempotency key must have at least 10 letters, digits, hyphens and underscores")
        if key in self.answered:
            body, refund = self.answered[key]
            if body != request.body:
                raise Refusal(400, "Different request with the same idempotency key has already been processed.")
            return refund
        if self.refund_refusals:
            raise self.refund_refusals.pop(0)
        if payment["status"] != "captured" or fields["amount"] > payment["amount"] - payment["amount_refunded"]:
            raise Refusal(400, "The total refund amount is greater than the refund payment amount")
        refund = {
            "id": self.new_id("rfnd"),
            "entity": "refund",
            "amount": fields["amount"],
            "currency": payment["currency"],
            "payment_id": payment["id"],
            "receipt": fields.get("receipt"),
            "status": "processed",
        }
        payment["amount_refunded"] += refund["amount"]
        is_full = payment["amount_refunded"] == payment["amount"]
        payment |= {"refund_status": "full", "status": "refunded"} if is_full else {"refund_status": "partial"}
        self.refunds[refund["id"]] = refund
        self.answered[key] = request.body, refund
        for kind in ["refund.created", "refund.processed"]:
            self.tell(kind, refund=refund, payment=payment)
        return refund

    def error(self, refusal: Refusal) -> dict:
        return {"code": "BAD_REQUEST_ERROR", "description": refusal.text}

    def show(self, request: Request) -> Response:
        link = self.links.get(request.path.removeprefix("/i/"))
        if not link:
            return Response(404)
        if request.method == "POST" and link["status"] == "created":
            payment = self.pay(link["id"], is_paid=request.body == b"do=pay")
            if payment["status"] != "failed":
                return Response(303, headers={"Location": callback(link, payment)})
        # Razorpay's page has no way back. After a failed attempt the guest can try again.
        return self.page(link["description"], link["amount"], link["currency"])


def callback(link: dict, payment: dict) -> str:
    """Where the guest continues, as in https://razorpay.com/docs/payments/payment-links/apis."""
    values = [link["id"], link["reference_id"], link["status"], payment["id"]]
    names = ["payment_link_id", "payment_link_reference_id", "payment_link_status", "payment_id"]
    fields = {f"razorpay_{name}": value for name, value in zip(names, values, strict=True)}
    fields["razorpay_signature"] = signed("|".join(values), KEY)
    joint = "&" if "?" in link["callback_url"] else "?"
    return link["callback_url"] + joint + urlencode(fields)


def signed(text: str, key: str) -> str:
    return hmac.new(key.encode(), text.encode(), hashlib.sha256).hexdigest()


def listed(items: list[dict]) -> dict:
    return {"entity": "collection", "count": len(items), "items": items}


if __name__ == "__main__":
    run(RazorpayStandIn, int(sys.argv[1]), sys.argv[2])

"""Writes messages of payment providers to provider_messages.json, signed with the providers' own packages.

usage: python provider_messages.py      with the packages of Tests/Support/requirements.txt
"""

import hashlib
import hmac
import json
from pathlib import Path

import razorpay
import stripe

# The webhook's secret, and that of another one.
SIGNED_WITH = "whsec_golden"
OTHER = "whsec_other"
# Seconds since 1970.
TIME = 1764489300


def stripe_event(kind: str, fields: dict) -> str:
    """An event of https://docs.stripe.com/api/events/object."""
    return json.dumps(
        {
            "id": "evt_1",
            "object": "event",
            "api_version": "2024-12-18.acacia",
            "created": TIME,
            "data": {"object": fields},
            "livemode": False,
            "pending_webhooks": 1,
            "request": {"id": None, "idempotency_key": None},
            "type": kind,
        },
        indent=2,
        ensure_ascii=False,
    )


def session(**changes: object) -> dict:
    return {
        "id": "cs_1",
        "object": "checkout.session",
        "amount_subtotal": 28950,
        "amount_total": 28950,
        "client_reference_id": "payment-1",
        "currency": "inr",
        "customer_details": {"email": "asha@example.com", "name": "Asha ₹"},
        "metadata": {"stonepot_payment": "payment-1"},
        "mode": "payment",
        "payment_intent": "pi_1",
        "payment_status": "paid",
        "status": "complete",
        "url": None,
    } | changes


def refund(**changes: object) -> dict:
    return {
        "id": "re_1",
        "object": "refund",
        "amount": 1200,
        "charge": "ch_1",
        "currency": "inr",
        "metadata": {"stonepot_refund": "refund-1"},
        "payment_intent": "pi_1",
        "status": "succeeded",
    } | changes


def subscription() -> dict:
    return session(mode="subscription", payment_intent=None, subscription="sub_1")


STRIPE = {
    "paid": stripe_event("checkout.session.completed", session()),
    "paid later": stripe_event("checkout.session.async_payment_succeeded", session()),
    "paid in yen": stripe_event("checkout.session.completed", session(currency="jpy", amount_total=500)),
    "not paid yet": stripe_event("checkout.session.completed", session(payment_status="unpaid")),
    "a subscription": stripe_event("checkout.session.completed", subscription()),
    "refused by the bank": stripe_event("checkout.session.async_payment_failed", session(payment_status="unpaid")),
    "expired": stripe_event(
        "checkout.session.expired", session(payment_status="unpaid", status="expired", payment_intent=None)
    ),
    "refunded": stripe_event("refund.created", refund()),
    "refunded at Stripe": stripe_event("refund.created", refund(metadata={})),
    "refund pending": stripe_event("refund.created", refund(status="pending")),
    "refund updated": stripe_event("refund.updated", refund()),
    "refund failed": stripe_event("refund.failed", refund(status="failed", failure_reason="expired_or_canceled_card")),
    "refund cancelled": stripe_event("refund.updated", refund(status="canceled")),
    "of no interest": stripe_event("customer.created", {"id": "cus_1", "object": "customer"}),
    "malformed": "{",
}


def razorpay_event(kind: str, **objects: dict) -> str:
    """An event of https://razorpay.com/docs/webhooks/payloads/."""
    return json.dumps(
        {
            "entity": "event",
            "account_id": "acc_1",
            "event": kind,
            "contains": list(objects),
            "payload": {name: {"entity": fields} for name, fields in objects.items()},
            "created_at": TIME,
        },
        ensure_ascii=False,
    )


def link(**changes: object) -> dict:
    return {
        "id": "plink_1",
        "amount": 28950,
        "amount_paid": 28950,
        "currency": "INR",
        "description": "Spice Garden ₹",
        "reference_id": "payment-1",
        "status": "paid",
    } | changes


def payment(**changes: object) -> dict:
    return {
        "id": "pay_1",
        "entity": "payment",
        "amount": 28950,
        "currency": "INR",
        "status": "captured",
        "order_id": "order_1",
        "method": "upi",
        "amount_refunded": 0,
        "refund_status": None,
        "captured": True,
        "fee": 683,
        "tax": 104,
    } | changes


def refund_of_payment(**changes: object) -> dict:
    return {
        "id": "rfnd_1",
        "entity": "refund",
        "amount": 1200,
        "currency": "INR",
        "payment_id": "pay_1",
        "notes": [],
        "receipt": "refund-1",
        "status": "processed",
    } | changes


RAZORPAY = {
    "paid": razorpay_event("payment_link.paid", payment_link=link(), payment=payment()),
    "paid in dollars": razorpay_event(
        "payment_link.paid", payment_link=link(), payment=payment(currency="USD", base_currency="INR")
    ),
    "expired": razorpay_event("payment_link.expired", payment_link=link(status="expired")),
    "cancelled": razorpay_event("payment_link.cancelled", payment_link=link(status="cancelled")),
    "an attempt failed": razorpay_event("payment.failed", payment=payment(status="failed", captured=False)),
    "refund pending": razorpay_event(
        "refund.created", refund=refund_of_payment(status="pending"), payment=payment(refund_status="partial")
    ),
    "refunded": razorpay_event(
        "refund.processed", refund=refund_of_payment(), payment=payment(refund_status="partial")
    ),
    "refunded at Razorpay": razorpay_event(
        "refund.processed", refund=refund_of_payment(receipt=None), payment=payment(refund_status="partial")
    ),
    "refund failed": razorpay_event("refund.failed", refund=refund_of_payment(status="failed"), payment=payment()),
    "never captured": razorpay_event("refund.processed", refund=refund_of_payment(), payment=payment(captured=False)),
    "malformed": "{",
}


def signed_by_stripe(body: str, *secrets: str) -> dict[str, str]:
    header = stripe.WebhookSignature.generate_signature_header
    signatures = [header(body, secret, TIME).split(",")[1] for secret in secrets]
    return {"stripe-signature": ",".join([f"t={TIME}", *signatures, "v0=" + "0" * 64])}


def signed_by_razorpay(body: str, secret: str) -> dict[str, str]:
    """The package can only check signatures."""
    signature = hmac.new(secret.encode(), body.encode(), hashlib.sha256).hexdigest()
    razorpay.Client().utility.verify_webhook_signature(body, signature, secret)
    return {"x-razorpay-signature": signature}


def main() -> None:
    bodies = STRIPE | {"signed with two secrets": STRIPE["paid"], "signed with another secret": STRIPE["paid"]}
    secrets = {"signed with two secrets": (OTHER, SIGNED_WITH), "signed with another secret": (OTHER,)}
    by_stripe = [
        {"name": name, "headers": signed_by_stripe(body, *secrets.get(name, (SIGNED_WITH,))), "body": body}
        for name, body in bodies.items()
    ]
    by_razorpay = [
        {"name": name, "headers": signed_by_razorpay(body, SIGNED_WITH), "body": body}
        for name, body in RAZORPAY.items()
    ]
    golden = {"secret": SIGNED_WITH, "seconds": TIME, "stripe": by_stripe, "razorpay": by_razorpay}
    text = json.dumps(golden, indent=2, ensure_ascii=False) + "\n"
    Path(__file__).with_suffix(".json").write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main()

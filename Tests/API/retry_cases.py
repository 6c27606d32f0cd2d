"""For each writing operation, the ordinary request whose repeat would do the most harm."""

import base64
import time
from collections.abc import Callable

from scene import ADDRESS, ASHA, DISHES, ITEMS, MEERA, RAVI, Scene, token_of

from blackbox.client import Json

PICTURE = base64.b64decode(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=="
)
RECORDING = b"OggS" + bytes(2000)
MCP = "2026-07-28"
WORDS = {"text": "two dal"}
DAL = {"dishName": "Dal", "quantity": 1}
BUYER = {"name": "Acme", "taxNumber": "27AAPFU0939F1ZV"}
REMOVAL = {"reason": "Sold out", "quantity": 0}


class Case:
    def __init__(
        self,
        body: Json | bytes | None = None,
        *,
        given: object = None,
        seat: Json | None = None,
        token: str | None = None,
        query: str = "",
        headers: dict[str, str] | None = None,
        keyless: "Case | None" = None,
        may_change: tuple[str, ...] = (),
        **path: object,
    ) -> None:
        """A path parameter that is not in `path` is the scene's property of that name.

        `given` only has something created first. `seat` gives the room and its token. Without a token, the operation's
        usual credential is sent. `keyless` is the request without its key, unless that is an `Idempotency-Key`.
        `may_change` names the tables in which a repeat does what the sentence of its `retry` says.
        """
        self.body, self.given, self.query, self.headers = body, given, query, headers or {}
        self.keyless, self.may_change = keyless, may_change
        self.token = token_of(seat) if seat else token
        self.path = path | ({"room": seat["sessionId"]} if seat else {})


def tool_call(**call_id: str) -> Json:
    return {"toolCall": {"functionCalls": [{"name": "add_item", "args": DAL, **call_id}]}}


def mcp_call(scene: Scene, meta: Json, keyless: Case | None = None) -> Case:
    """Without a protocol session, in which the request's id would be a key, too."""
    protocol = {"io.modelcontextprotocol/protocolVersion": MCP, "io.modelcontextprotocol/clientCapabilities": {}}
    parameters = {"name": "add_item", "arguments": DAL, "_meta": protocol | {"stonepot/session": scene.session} | meta}
    headers = {"MCP-Protocol-Version": MCP, "Mcp-Method": "tools/call", "Mcp-Name": "add_item"}
    body = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": parameters}
    return Case(body, headers=headers, keyless=keyless)


CASES: dict[str, Callable[[Scene], Case]] = {
    # assistant
    "beginSession": lambda _: Case({"phone": ASHA}),
    "callTools": lambda _: Case(tool_call(id="1"), keyless=Case(tool_call())),
    "callMCP": lambda s: mcp_call(s, {"stonepot/callId": "one"}, keyless=mcp_call(s, {})),
    "endMCPSession": lambda s: Case(headers=s.mcp_session),
    "changeVoiceSettings": lambda _: Case({"guestMinutes": 5}),
    # circles
    "createCircle": lambda _: Case({"name": "Home", "type": "family", "owner": ASHA}),
    "closeCircle": lambda _: Case(),
    "removeMembership": lambda s: Case(memberId=s.ravi, given=s.cart),
    "inviteToCircle": lambda _: Case({"phone": MEERA, "by": ASHA}),
    "acceptInvitation": lambda _: Case(phone=RAVI),
    "removeMemberFromCircle": lambda s: Case(phone=RAVI, query=f"by={ASHA}", given=s.cart),
    "transferCircle": lambda s: Case({"phone": RAVI, "by": ASHA}, given=s.ravi),
    # cluster; test_retries.py has those that need several nodes
    "releaseQuarantinedRoom": lambda s: Case(room=s.crash("loading", rooms=1)),
    "deleteQuarantinedRoom": lambda s: Case(room=s.crash("loading", rooms=1)),
    "releasePausedStep": lambda s: Case(step="timer", given=s.crash("timer", rooms=3)),
    # collaborative orders
    "startCollaborativeOrder": lambda _: Case({"phone": ASHA}),
    "joinCollaborativeOrder": lambda s: Case({"phone": RAVI}, order=s.host["id"]),
    "addItemToCollaborativeOrder": lambda s: Case({"phone": ASHA, **DAL}, order=s.host["id"]),
    "setChargesOfCollaborativeOrder": lambda s: Case({"tip": 20}, order=s.cart),
    "finalizeCollaborativeOrder": lambda s: Case({"phone": ASHA}, order=s.cart),
    "changeCollaborativeOrder": lambda s: Case({"phone": ASHA, "type": "add_item", "data": DAL}, order=s.host["id"]),
    # customers
    "upsertCustomer": lambda _: Case({"phone": ASHA, "deliveryAddress": ADDRESS, "addressLabel": "other"}),
    "eraseCustomer": lambda s: Case(given=(s.order, s.cart)),
    "createCustomerLink": lambda _: Case(),
    "revokeCustomerLinks": lambda s: Case(given=s.link),
    "findCustomers": lambda _: Case({"text": "Asha"}),
    "changeCustomerNumber": lambda s: Case({"phone": RAVI}, given=s.circle),
    # dictation
    "understandOrder": lambda _: Case(WORDS),
    "transcribe": lambda _: Case(RECORDING),
    "understandOrderInRoom": lambda s: Case(WORDS, seat=s.host),
    "transcribeInRoom": lambda s: Case(RECORDING, seat=s.host),
    "understandOrderAsVisitor": lambda _: Case(WORDS),
    "transcribeAsVisitor": lambda _: Case(RECORDING),
    # guests
    "enterAsGuest": lambda s: Case({"guest": s.secret, "tenantId": s.tenant}),
    "inviteGuests": lambda s: Case({"maxGuests": 2}, seat=s.host),
    "withdrawInvitation": lambda s: Case(seat=s.host, invitation=s.in_room(s.host, "POST", "/invitations")["id"]),
    "findVisits": lambda s: Case({"sessionIds": [s.visit]}),
    "saveGuestCircle": lambda s: Case({"name": "Lunch"}, room=s.visit),
    "leaveGuestCircle": lambda s: Case(room=s.saved_visit),
    "enterNextOrder": lambda s: Case(room=s.saved_visit),
    "putVisitNotices": lambda s: Case(s.subscription, room=s.saved_visit),
    "deleteVisitNotices": lambda s: Case(
        room=s.saved_visit, browser=s.page(s.secret, "PUT", f"/visits/{s.visit}/notices", **s.subscription)["id"]
    ),
    "inviteGuestsOfTenant": lambda s: Case({"maxGuests": 2}, order=s.host["id"]),
    "withdrawInvitationOfTenant": lambda s: Case(invitation=s.table_code["id"]),
    "putTable": lambda _: Case(),
    "replaceTableCode": lambda s: Case(given=s.table_code),
    "clearTable": lambda s: Case(given=(s.table_code, s.api("POST", "/tables/1/open"))),
    # invoices
    "issueInvoice": lambda _: Case(),
    "setBuyer": lambda _: Case(BUYER),
    "removeBuyer": lambda s: Case(given=s.api("PUT", f"/orders/{s.order}/buyer", **BUYER)),
    # menu
    "importMenu": lambda _: Case(b"name,price,type\nDal,210,veg\nLassi,80,veg\n", query="apply=true"),
    "addPicture": lambda _: Case(PICTURE),
    "putMenu": lambda _: Case({"dishes": DISHES[:2]}),
    "changeDish": lambda _: Case({"available": False}, dish="dal"),
    "putMenuCharges": lambda _: Case({"delivery": 30}),
    # notifications
    "putNotices": lambda s: Case(s.subscription, seat=s.host),
    "deleteNotices": lambda s: Case(seat=s.host, browser=s.in_room(s.host, "PUT", "/notices", **s.subscription)["id"]),
    "remindGuests": lambda s: Case(
        seat=s.host, given=(s.ravi, s.in_room(s.ravis_seat, "PUT", "/notices", **s.subscription))
    ),
    # orders
    "setEstimate": lambda _: Case({"expectedAt": int(time.time() + 3600) * 1000}),
    "tickLine": lambda _: Case({"isDone": True}, index=0),
    "changeLine": lambda s: Case(
        REMOVAL, index=0, headers={"If-Match": f'"{s.counter_order["version"]}"'}, keyless=Case(REMOVAL, index=0)
    ),
    "previewChange": lambda _: Case(REMOVAL, index=0),
    "setDiscount": lambda s: Case({"percent": 10, "reason": "Late"}, given=s.bill),
    "createCounterOrder": lambda _: Case({"orderType": "dine-in", "items": ITEMS}),
    "createOrder": lambda _: Case({"phone": ASHA, "orderType": "takeaway", "items": [DAL | {"price": 200}]}),
    "reorder": lambda _: Case(),
    "updateOrderStatus": lambda s: Case({"status": "cancelled"}, given=s.bill),
    # own circles
    "findVisitorCircles": lambda s: Case({"sessionIds": [s.saved_visit]}, token=s.other_secret),
    "createVisitorCircle": lambda _: Case({"name": "Club", "memberName": "Gita"}),
    "changeVisitorCircle": lambda s: Case({"ownerId": s.hari}, circle=s.club),
    "acceptAsVisitor": lambda s: Case(headers={"Stonepot-Customer-Link": s.ravis_link}),
    "removeAsVisitor": lambda s: Case(circle=s.club, memberId=s.hari),
    "createCircleLink": lambda s: Case({"phone": ASHA}, circle=s.club),
    "withdrawCircleLinks": lambda s: Case(circle=s.club, given=s.club_code),
    "previewCircleLink": lambda s: Case({"code": s.club_code}, token=s.other_secret),
    "joinByCircleLink": lambda s: Case({"code": s.club_code, "memberName": "Hari"}, token=s.other_secret),
    "enterCircleOrder": lambda s: Case(circle=s.club, query="replace_idle=true", given=s.hari),
    "shareMemberAddress": lambda s: Case({"sharedWith": []}, circle=s.club_with_address),
    "deleteMemberAddress": lambda s: Case(circle=s.club_with_address),
    "renameVisitor": lambda s: Case({"name": "Geeta"}, given=s.club),
    "forgetDevice": lambda s: Case(given=s.hari),
    "putDeviceNotices": lambda s: Case(s.subscription, given=s.club),
    "deleteDeviceNotices": lambda s: Case(
        given=s.club, browser=s.page(s.secret, "PUT", "/device/notices", **s.subscription)["id"]
    ),
    "createDeviceCode": lambda s: Case({"data": "{}"}, given=s.club),
    "redeemDeviceCode": lambda s: Case(
        given=s.club, body={"code": s.page(s.secret, "POST", "/device-codes", data="{}")["code"]}, token=s.other_secret
    ),
    "requestCustomerLink": lambda _: Case({"phone": ASHA}),
    # own records
    "putMyNotices": lambda s: Case(s.subscription),
    "deleteMyNotices": lambda s: Case(browser=s.client.request("PUT", "/v1/me/notices", s.subscription, s.link)["id"]),
    "changeMe": lambda _: Case({"addresses": [{"label": "other", "address": ADDRESS}]}),
    "createMyCircle": lambda _: Case({"name": "Home", "type": "family"}),
    "leaveCircle": lambda s: Case(given=s.ravi),
    "inviteToMyCircle": lambda _: Case({"phone": MEERA}),
    "acceptMyInvitation": lambda s: Case(token=s.ravis_link),
    "enterOrderOfMyCircle": lambda s: Case(given=s.ravi),
    # payments
    "beginPayment": lambda s: Case({"way": "stripe"}, seat=s.card_payer),
    "enterReference": lambda s: Case({"reference": "534123456789"}, seat=s.host, payment=s.upi_payment),
    "checkPayment": lambda s: Case(seat=s.host, payment=s.card_payment),
    "coverShares": lambda s: Case(seat=s.payer()),
    "setTip": lambda s: Case({"amount": 20}, seat=s.diners[0]),
    "vouchForShares": lambda s: Case(seat=s.payer(kitchenBegins="vouched")),
    "cancelBill": lambda s: Case(
        seat=s.payer(kitchenBegins="paid"),
        given=s.api("POST", f"/bills/{s.cart}/payments", participantId=s.host["participantId"], method="cash"),
    ),
    "takePayment": lambda s: Case({"all": True, "method": "cash", "part": 100}, order=s.bill),
    "cancelBillOfTenant": lambda s: Case(order=s.bill),
    "writeOffBill": lambda s: Case(order=s.bill),
    "confirmPayment": lambda _: Case(),
    "rejectPayment": lambda s: Case(given=s.api("POST", f"/payments/{s.payment}/confirm")),
    "endRefund": lambda _: Case(),
    "retryRefund": lambda s: Case(refund=s.refused_refund),
    "endTask": lambda s: Case({"outcome": "lost"}, task=s.dispute, order=s.cart),
    "changePaymentSettings": lambda s: Case({"ways": ["stripe"], "stripe": s.stripe.keys}),
    "takeProviderMessage": lambda s: Case(
        s.stripes_message.body.encode(), headers=s.stripes_message.headers, provider="stripe"
    ),
    # set-up and settings
    "createSetupLink": lambda _: Case(),
    "setUp": lambda s: Case(
        {"code": s.setup_code, "name": "Café", "ownerName": "Kiran", "currency": "INR"},
        may_change=("setup_links", "staff_sessions", "staff_actions"),
    ),
    "checkSetupLink": lambda s: Case({"code": s.setup_code}),
    "changeChecklist": lambda _: Case({"steps": {"staff": "skipped"}}),
    "changeSettings": lambda _: Case({"closedDates": [{"from": "2099-01-01"}]}),
    # staff
    "signInStaff": lambda s: Case({"code": s.staff["code"]}),
    "endStaffSession": lambda s: Case(token=s.signed_in["token"]),
    "addStaff": lambda _: Case({"name": "Kiran", "role": "till"}),
    "changeStaff": lambda _: Case({"role": "manager"}),
    "removeStaff": lambda s: Case(given=s.signed_in),
    "createStaffCode": lambda _: Case(),
    "endSessionOfStaff": lambda s: Case(
        given=s.signed_in, session=s.api("GET", "/staff")["staff"][0]["sessions"][0]["id"]
    ),
    # tables
    "openTable": lambda s: Case(given=s.table_code),
    "splitSitting": lambda _: Case({"splitType": "equal"}),
    "setPayerInSitting": lambda s: Case(
        {"participantId": s.diners[0]["participantId"], "guestId": s.diners[1]["participantId"]}
    ),
    "moveSitting": lambda s: Case(
        {"table": "2", "merge": True}, given=(s.api("PUT", "/tables/2"), s.api("POST", "/tables/2/open"))
    ),
    "enterNextRound": lambda s: Case(seat=s.diners[0]),
    "requestBill": lambda s: Case(seat=s.diners[0], given=s.in_room(s.diners[1], "PUT", "/notices", **s.subscription)),
    "splitOwnSitting": lambda s: Case({"splitType": "equal"}, seat=s.diners[0]),
    "payForGuestInSitting": lambda s: Case({"guestId": s.diners[1]["participantId"]}, seat=s.diners[0]),
    # tenants
    "putTenant": lambda _: Case({"name": "The New Inn"}),
    "issueKey": lambda _: Case({"label": "Till"}),
    "revokeKey": lambda s: Case(key=s.api("POST", "/keys", label="Till")["id"]),
    # webhooks
    "createWebhook": lambda s: Case({"url": f"{s.receiver.url}/orders"}),
    "changeWebhook": lambda _: Case({"enabled": False}),
    "deleteWebhook": lambda s: Case(given=s.delivery),
    "rotateWebhookSecret": lambda _: Case(),
    "redeliver": lambda _: Case(),
    # where and when
    "pauseOrders": lambda _: Case({"minutes": 30}),
    "resumeOrders": lambda s: Case(given=s.api("PUT", "/pause", minutes=30)),
    "setFulfilment": lambda s: Case({"orderType": "delivery", "contact": {"deliveryAddress": ADDRESS}}, seat=s.host),
    "holdTime": lambda s: Case(seat=s.host, given=s.in_room(s.host, "PUT", "/fulfilment", orderType="takeaway")),
}

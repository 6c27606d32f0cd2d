"""Uses the server through a client that openapi-python-client has generated from the API document. This shows that the
schemas are good enough to generate programs from.

The argument is the server's address. STONEPOT_SCENE has the ids that Tests/API/run has created. The client is the
package `stonepot_client` in the search path.
"""

import importlib
import json
import os
import pkgutil
import sys

import stonepot_client
from stonepot_client import AuthenticatedClient, models
from stonepot_client.api import assistant, circles, cluster, collaborative_orders, customers, menu, payments


def main():
    names = [module.name for module in pkgutil.walk_packages(stonepot_client.__path__, "stonepot_client.")]
    for name in names:
        importlib.import_module(name)
    print(f"{len(names)} modules of the client can be imported")
    scene = json.loads(os.environ["STONEPOT_SCENE"])
    client = AuthenticatedClient(sys.argv[1], token=scene["token"], raise_on_unexpected_status=True)
    for step in (records, ordering, paying, agents, slots):
        step(client, scene["tenant"], scene)
        print(f"{step.__name__}: as it should be")


def call(operation, *names, **arguments):
    """Returns the status of the answer, and its body as the client has parsed it."""
    answer = operation.sync_detailed(*names, **arguments)
    return int(answer.status_code), answer.parsed, answer.headers


def expect(found, wanted):
    if found != wanted:
        raise AssertionError(f"{wanted!r} was expected, and not {found!r}")


def records(client, tenant, scene):
    asked = models.CustomerRequest(phone="9876543219", name="Zoë")
    status, answer, headers = call(customers.upsert_customer, tenant, client=client, body=asked)
    expect((status, answer.customer.name, answer.is_new), (201, "Zoë", True))
    tag = headers["ETag"]
    status, _, _ = call(customers.get_customer, tenant, asked.phone, client=client, if_none_match=tag)
    expect(status, 304)
    status, problem, _ = call(customers.erase_customer, tenant, asked.phone, client=client, if_match='"77"')
    expect((status, problem.code), (412, "version_mismatch"))
    status, _, _ = call(customers.erase_customer, tenant, asked.phone, client=client, if_match=tag)
    expect(status, 204)
    status, problem, _ = call(customers.get_customer, tenant, asked.phone, client=client)
    expect((status, problem.code), (404, "customer_not_found"))
    status, found, _ = call(menu.get_menu, tenant, client=client)
    expect((status, found.dishes[0].name, found.dishes[0].price), (200, "Dal", 249.5))
    status, circle, _ = call(circles.get_circle, tenant, scene["circle"], client=client)
    expect((status, len(circle.members)), (200, len(scene["phones"])))


def ordering(client, tenant, scene):
    """Each kind of change of an order is a message with its own type in the client."""
    order, phone = scene["collaborativeOrder"], scene["phones"][0]
    data = models.AddItemOperationData(dish_name="Dal", dish_type=models.DishType.VEG, quantity=2, price=249.5)
    dish = models.AddItemOperation("add_item", data, phone=phone)
    status, answer, _ = call(
        collaborative_orders.change_collaborative_order, tenant, order, client=client, body=dish, idempotency_key="dal")
    expect((status, answer.total, answer.items[0].dish_name), (200, 499, "Dal"))
    ready = models.ReadyOperation("ready", phone=phone)
    status, answer, _ = call(
        collaborative_orders.change_collaborative_order, tenant, order, client=client, body=ready)
    expect((status, answer.participants[0].ready), (200, True))
    status, split, _ = call(collaborative_orders.preview_split, tenant, order, client=client)
    expect((status, split.total), (200, 499))


def paying(client, tenant, scene):
    status, bills, _ = call(payments.list_bills, tenant, client=client)
    expect((status, [bill.order_id for bill in bills.bills]), (200, [scene["bill"]]))
    taken = models.TakenPaymentRequest(participant_id=scene["payer"], method=models.TakenPaymentRequestMethod.CASH)
    status, bill, _ = call(payments.take_payment, tenant, scene["bill"], client=client, body=taken)
    expect((status, bill.status, bill.owed, len(bill.entries)), (200, models.BillStatus.SETTLED, 0, 4))
    change = models.PaymentSettingsChange(kitchen_begins=models.KitchenStart.PAID)
    status, settings, _ = call(payments.change_payment_settings, tenant, client=client, body=change)
    expect((status, settings.kitchen_begins, settings.minutes), (200, models.KitchenStart.PAID, 1440))


def agents(client, tenant, scene):
    for message, kind in (
        ({"toolCall": {"functionCalls": [{"id": "1", "name": "get_menu", "args": {}}]}}, models.GeminiToolAnswer),
        ({"type": "function_call", "call_id": "2", "name": "get_menu", "arguments": "{}"}, models.OpenAIToolAnswer),
    ):
        status, answer, _ = call(
            assistant.call_tools, tenant, scene["session"], client=client, body=models.ToolMessage.from_dict(message))
        expect((status, type(answer)), (200, kind))
    client_info = {"protocolVersion": "2025-11-25", "capabilities": {}, "clientInfo": {"name": "tests", "version": "1"}}
    request = {"jsonrpc": "2.0", "id": 1, "method": "initialize", "params": client_info}
    status, answer, _ = call(assistant.call_mcp, tenant, client=client, body=models.RPCRequest.from_dict(request))
    expect((status, type(answer)), (200, models.RPCResult))


def slots(client, tenant, scene):
    status, answer, _ = call(cluster.get_slots, client=client)
    expect((status, len(answer.slots)), (200, 1024))


if __name__ == "__main__":
    main()

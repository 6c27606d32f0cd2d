"""Compares what providers have, what the ledger says, and what guests and staff were told."""

from collections import Counter, defaultdict
from collections.abc import Iterator

from payments.guests import Client, Party, Told, minor
from payments.providers import Transfer, Unreliable


def findings(client: Client, parties: list[Party], providers: list[Unreliable], refused: list[str]) -> list[str]:
    """What is lost, doubled or unexplained; empty if all sides agree, and nothing is open.

    `refused` gets the refunds that a provider has refused.
    """
    told = [told for party in parties for told in party.told]
    cash = sum((party.cash for party in parties), Counter())
    bills = {order: client.ask("GET", f"bills/{order}") for order in {one.order for one in told}}
    pay_back(client, bills, refused)
    found = list(against_providers(bills, [one for provider in providers for one in provider.transfers()]))
    for order, bill in bills.items():
        found += [f"order {order}: {text}" for text in inside(bill, cash[order])]
    return found + [f"order {one.order}: {text}" for one in told for text in against_guest(bills[one.order], one)]


def pay_back(client: Client, bills: dict[str, dict], refused: list[str]) -> None:
    """Staff pay back what no provider does. Of the refunds that one has refused, they send every other one again."""
    for order, bill in bills.items():
        for refund in bill["refunds"]:
            is_refused = refund["status"] == "failed"
            if is_refused:
                refused.append(refund["id"])
            if refund["byHand"]:
                action = "retry" if is_refused and len(refused) % 2 else "done"
                bills[order] = client.ask("POST", f"refunds/{refund['id']}/{action}")


def against_providers(bills: dict[str, dict], transfers: list[Transfer]) -> Iterator[str]:
    """Each transfer must be in the ledger once, and nothing else."""
    orders = {payment["id"]: order for order, bill in bills.items() for payment in bill["payments"]}
    ledger: dict[str, list[tuple[str, int]]] = defaultdict(list)
    for order, bill in bills.items():
        for entry in bill["entries"]:
            # What staff have paid back in cash has no provider.
            if entry["account"] in ("money/stripe", "money/razorpay"):
                ledger[entry["cause"]].append((order, minor(entry["amount"])))
    for transfer in transfers:
        entries, expected = ledger.pop(transfer.cause, []), [(orders.get(transfer.payment), transfer.amount)]
        if entries != expected:
            yield f"{transfer.kind} {transfer.cause} is {expected} at the provider, and {entries} in the ledger"
    for cause, entries in ledger.items():
        yield f"the provider does not know {cause}, which is {entries} in the ledger"


def inside(bill: dict, cash: int) -> Iterator[str]:
    sums, kinds = Counter(), Counter()
    for entry in bill["entries"]:
        sums[entry["cause"]] += minor(entry["amount"])
        kinds[entry["kind"], entry["account"]] += minor(entry["amount"])
    if any(sums.values()):
        yield f"its ledger is not balanced: {sums}"
    if kinds["payment", "money/cash"] != cash:
        yield f"staff have taken {cash} in cash, and the ledger has {kinds['payment', 'money/cash']}"
    for share in bill["shares"]:
        if share["paid"] != share["share"]:
            yield f"{share['participantName']} has to pay {share['share']}, and has paid {share['paid']}"
    if pending := [refund["status"] for refund in bill["refunds"] if refund["status"] != "done"]:
        yield f"refunds are {pending}"
    if tasks := [task["kind"] for task in bill["tasks"]]:
        yield f"staff have the tasks {tasks}"


def against_guest(bill: dict, told: Told) -> Iterator[str]:
    paid = {one["id"]: minor(one["amount"]) for one in bill["payments"] if one["status"] == "paid"}
    returned = {one["id"]: minor(one["amount"]) for one in bill["refunds"] if one["status"] == "done"}
    for what, then, now in [("payment", told.paid, paid), ("refund", told.returned, returned)]:
        for name, amount in then.items():
            if now.get(name) != amount:
                yield f"a guest was told of the {what} {name} of {amount}, and now it is {now.get(name)}"
    if told.is_placed and not bill["isPlaced"]:
        yield "a guest was told that the kitchen has it"
    if told.version > bill["version"]:
        yield f"a guest has seen version {told.version}, and now it is {bill['version']}"

"""`stonepot records audit` finds each error that was planted in a copy of a real store."""

# Errors are planted with SQL.
# ruff: noqa: S608
import csv
import io
import sqlite3
import subprocess
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from bills import BASE, bill_of
from conftest import BUILT, Server, until
from payers import Razorpay, Stripe, pay, place, take_payments
from stand_in import StandIn

FOUND_NOTHING, FINDINGS, UNREADABLE = 0, 1, 2


@dataclass
class Books:
    """The money of four orders: in the store, and at the provider."""

    file: Path
    provider: StandIn
    orders: list[str]


def keep_books(folder: Path, provider: StandIn) -> Books:
    server = Server(folder, "--payment-servers", f"{provider.way}={provider.url}")
    try:
        provider.messages_url = take_payments(server, provider)
        bills = [place(server) for _ in range(4)]
        orders = [bill["orderId"] for bill in bills]
        payments = [pay(server, provider, bill) for bill in bills]
        for bill in bills:
            cash = {"participantId": bill["shares"][1]["participantId"], "method": "cash"}
            server.ask("POST", f"{BASE}/bills/{bill['orderId']}/payments", cash)
        provider.refund(payments[1], 1200)
        until(lambda: bill_of(server, orders[1])["refunds"])
        # The server itself pays one guest back, and staff the other one. It does not need messages for that.
        provider.holds_messages = True
        server.ask("POST", f"{BASE}/bills/{orders[3]}/cancel")
        [by_hand] = [refund for refund in bill_of(server, orders[3])["refunds"] if refund["byHand"]]
        server.ask("POST", f"{BASE}/refunds/{by_hand['id']}/done")
        until(lambda: {refund["status"] for refund in bill_of(server, orders[3])["refunds"]} == {"done"})
    finally:
        server.kill()
    return Books(folder / "stonepot.sqlite", provider, orders)


@pytest.fixture(scope="module", params=[Stripe, Razorpay])
def books(request) -> Iterator[Books]:
    provider = request.param()
    with tempfile.TemporaryDirectory() as folder:
        yield keep_books(Path(folder), provider)
    provider.stop()


def audit(file: Path, *options: str) -> tuple[int, str]:
    command = [BUILT, "records", "audit", "--store", f"sqlite:{file}", *options]
    done = subprocess.run(command, capture_output=True, text=True)
    return done.returncode, done.stdout + done.stderr


def changed(books: Books, folder: Path, *changes: str) -> Path:
    """A copy of the store with these errors."""
    file = folder / "changed.sqlite"
    with sqlite3.connect(books.file) as source, sqlite3.connect(file) as copy:
        source.backup(copy)
        for change in changes:
            assert copy.execute(change, books.orders[:1] if "?" in change else []).rowcount > 0
    source.close()
    copy.close()
    return file


def test_everything_adds_up(books):
    code, text = audit(books.file)
    assert code == FOUND_NOTHING, text
    totals = dict(line.split("  ", 1) for line in text.splitlines() if "INR" in line)
    found = {account: float(total.split()[0]) for account, total in totals.items()}
    # Four orders of two Dals; one was cancelled, and a part of another one went back.
    assert found["sales"] == -(3 * 499 - 12)
    assert found["money/cash"] == 3 * 249.5
    assert found["guests"] == 0
    assert round(sum(found.values()), 2) == 0
    assert "bills: 4, findings: 0" in text


PAID = "SELECT number FROM ledger WHERE bill = ?1 AND kind = 'payment' AND account LIKE 'money/%' LIMIT 1"
ADD = "INSERT INTO ledger (bill, number, cause, kind, account, amount, at) SELECT bill, 90"


@pytest.mark.parametrize(
    ("changes", "finding"),
    [
        ([f"DELETE FROM ledger WHERE bill = ?1 AND number = ({PAID})"], "has one entry instead of two"),
        ([f"UPDATE ledger SET amount = amount + 100 WHERE bill = ?1 AND number = ({PAID})"], "add up to 1.00 INR"),
        (
            [f"{ADD}, 'lost', 'correction', 'sales', 100, at FROM ledger WHERE bill = ? AND number = 0"],
            "all entries add up to 1.00 INR",
        ),
        (["UPDATE ledger SET amount = amount * 2 WHERE bill = ? AND kind = 'due'"], "and their share is 249.50 INR"),
        (["DELETE FROM collaborative_orders WHERE id = ?"], "the order that it is for is missing"),
        (["DELETE FROM ledger WHERE bill = ? AND kind = 'payment'"], "is paid, and has no such entry"),
        (["UPDATE payments SET status = 'ended' WHERE bill = ?"], "has no payment that is paid"),
        (["DELETE FROM ledger WHERE kind = 'refund'"], "is done, and has no such entry"),
        (["DELETE FROM refunds"], "has no refund that is done"),
        (["UPDATE refunds SET status = 'open' WHERE way = 'cash'"], "has an entry, and is open"),
        (
            [
                f"{ADD}, 'x', 'refund', 'money/cash', -99900, at FROM ledger WHERE bill = ? AND number = 0",
                f"{ADD} + 1, 'x', 'refund', account, 99900, at FROM ledger WHERE bill = ? AND number = 0",
            ],
            "more back than they have paid",
        ),
        (["UPDATE bills SET status = 'open' WHERE id = ?"], "it is open, and by its entries settled"),
        (["UPDATE bills SET placed_at = NULL WHERE id = ?"], "the kitchen has not got the order"),
        (
            ["UPDATE bills SET placed_at = NULL, vouched_at = 1, status = 'open' WHERE id = ?"],
            "the kitchen has not got the order",
        ),
        (["DELETE FROM orders WHERE collaborative_order = ?"], "1 of its 1 placed orders are missing"),
    ],
)
def test_an_error_is_found(books, tmp_path, changes, finding):
    code, text = audit(changed(books, tmp_path, *changes))
    assert code == FINDINGS, text
    assert finding in text


# Reports of providers


def report(provider: StandIn) -> list[list[str]]:
    """What the provider lets people download, with other business on the same account."""
    if isinstance(provider, Stripe):
        rows = [["created", "currency", "gross", "fee", "reporting_category", "source_id", "payment_intent_id"]]
        for payment in provider.payments.values():
            fee = payment["latest_charge"]["balance_transaction"]["fee"]
            rows.append(["charge", payment["latest_charge"]["id"], payment["id"], payment["amount"], fee])
        for refund in provider.refunds.values():
            rows.append(["refund", refund["id"], refund["payment_intent"], -refund["amount"], 0])
        rows += [["charge", "ch_other", "pi_other", 99900, 100], ["payout", "po_1", "", -99900, 0]]
        return rows[:1] + [
            ["2026-12-24 10:00:00", "inr", decimal(gross), decimal(fee), kind, source, payment]
            for kind, source, payment, gross, fee in rows[1:]
        ]
    rows = [["transaction_entity", "entity_id", "amount", "currency", "fee (exclusive tax)", "tax", "order_notes"]]
    for payment in provider.payments.values():
        rows.append(["payment", payment["id"], payment["amount"], payment["fee"]])
    rows += [["refund", refund["id"], refund["amount"], 0] for refund in provider.refunds.values()]
    rows += [["payment", "pay_other", 99900, 100], ["adjustment", "adj_1", 100, 0]]
    # 18 of 118 parts of the fee are tax.
    return rows[:1] + [
        [kind, name, decimal(amount), "INR", decimal(fee - fee * 18 // 118), decimal(fee * 18 // 118), "{}"]
        for kind, name, amount, fee in rows[1:]
    ]


def decimal(units: int) -> str:
    return f"{units / 100:.2f}"


def saved(rows: list[list[str]], folder: Path, separator: str = ",", encoding: str = "utf-8") -> Path:
    text = io.StringIO()
    csv.writer(text, delimiter=separator).writerows(rows)
    file = folder / "report.csv"
    file.write_bytes(text.getvalue().encode(encoding))
    return file


def compare(books: Books, file: Path, store: Path | None = None) -> tuple[int, str]:
    return audit(store or books.file, f"--{books.provider.way}-report", str(file))


def test_a_report_agrees(books, tmp_path):
    rows = report(books.provider)
    code, text = compare(books, saved(rows, tmp_path))
    assert code == FOUND_NOTHING, text
    assert f"{books.provider.way}: 6 of 8 lines are about payments and refunds of these bills" in text
    # A German Excel has saved it again, below a title.
    local = [["Überblick"], [], *[[cell.replace(".", ",") for cell in row] for row in rows]]
    for encoding in ["cp1252", "utf-16"]:
        assert compare(books, saved(local, tmp_path, ";", encoding)) == (code, text)


def test_a_report_disagrees(books, tmp_path):
    rows = report(books.provider)
    column = rows[0].index("gross" if books.provider.way == "stripe" else "amount")
    fee = next(index for index, name in enumerate(rows[0]) if name.startswith("fee"))

    def told(row: int, column: int, value: str) -> str:
        other = [list(cells) for cells in rows]
        other[row][column] = value
        code, text = compare(books, saved(other, tmp_path))
        assert code == FINDINGS, text
        return text

    assert "is 249.50 INR, and 249.00 INR in row 2" in told(1, column, "249.00")
    assert "the fee of payment" in told(1, fee, "99.00")
    assert "is 12.00 INR, and 13.00 INR in row 6" in told(5, column, "13.00")


def again(books: Books, rows: list[list[str]], row: int, kind: str) -> list[str]:
    """The same row as another kind of movement."""
    column = rows[0].index("reporting_category" if books.provider.way == "stripe" else "transaction_entity")
    return [kind if place == column else cell for place, cell in enumerate(rows[row])]


def test_a_bank_returns_a_refund(books, tmp_path):
    rows = report(books.provider)
    code, text = compare(books, saved([*rows, again(books, rows, 5, "refund_failure")], tmp_path))
    assert (code, text.count("has got refunds back, and they count as paid")) == (FINDINGS, 1), text


def test_a_guest_disputes_a_payment(books, tmp_path):
    rows = report(books.provider)
    rows.append(again(books, rows, 1, "dispute"))
    code, text = compare(books, saved(rows, tmp_path))
    [finding] = [line for line in text.splitlines() if line.startswith("order ")]
    assert code == FINDINGS
    assert finding.startswith(f"order {books.orders[0]}: payment {next(iter(books.provider.payments))} is disputed")
    assert "the guest's bank has taken 249.50 INR back (row 10). Answer the dispute in the dashboard" in finding
    # The restaurant wins it.
    rows.append(again(books, rows, 1, "dispute_reversal"))
    code, text = compare(books, saved(rows, tmp_path))
    assert code == FOUND_NOTHING, text


def test_a_list_of_payments_also_has_attempts_that_failed(books, tmp_path):
    names = ["id", "PaymentIntent ID", "Amount", "Amount Refunded", "Currency", "Status"]
    rows = [names]
    for payment in books.provider.payments.values():
        rows.append(["1", payment["id"], "249.50", "0.00", "inr", "Failed"])
        rows.append(["2", payment["id"], "249.50", "0.00", "inr", "Paid"])
    code, text = compare(books, saved(rows, tmp_path))
    assert code == FOUND_NOTHING, text
    rows[2][3] = "10.00"
    code, text = compare(books, saved(rows, tmp_path))
    assert (code, "0.00 INR went back, and 10.00 INR in row 3" in text) == (FINDINGS, True), text


def test_a_payment_is_not_in_the_report(books, tmp_path):
    rows = report(books.provider)
    # The bills began before all payments. So let the later ones begin later, as on other days.
    day = 86_400_000
    later = [
        f"UPDATE {table} SET {column} = {column} + {number * day} WHERE {key} = '{order}'"
        for number, order in enumerate(books.orders)
        for table, column, key in [("bills", "created_at", "id"), ("ledger", "at", "bill")]
    ]
    store = changed(books, tmp_path, *later)
    assert compare(books, saved(rows, tmp_path), store)[0] == FOUND_NOTHING
    code, text = compare(books, saved(rows[:2] + rows[3:], tmp_path), store)
    assert (code, text.count("is not in the report")) == (FINDINGS, 1), text
    # The report may have begun after the first payment, or ended before the last one.
    assert compare(books, saved(rows[:1] + rows[2:], tmp_path), store)[0] == FOUND_NOTHING


def test_a_payment_has_no_entry(books, tmp_path):
    rows = report(books.provider)
    store = changed(
        books,
        tmp_path,
        f"DELETE FROM ledger WHERE bill = ? AND cause LIKE '{books.provider.way}/%'",
        f"UPDATE payments SET status = 'open', reference = NULL WHERE bill = ? AND way = '{books.provider.way}'",
    )
    with sqlite3.connect(store) as records:
        [[payment]] = records.execute(
            "SELECT id FROM payments WHERE bill = ? AND way = ?", [books.orders[0], books.provider.way]
        )
    records.close()
    if books.provider.way == "stripe":
        rows = [[*row, payment if number == 1 else ""] for number, row in enumerate(rows)]
        rows[0][-1] = "payment_metadata[stonepot_payment]"
    else:
        rows[1][-1] = f'{{"stonepot_payment":"{payment}"}}'
    code, text = compare(books, saved(rows, tmp_path), store)
    assert code == FINDINGS
    assert "of 249.50 INR in row 2 has no entry" in text


def test_what_cannot_be_read_is_no_finding(books, tmp_path):
    code, text = compare(books, saved([["name", "price"], ["Dal", "249.50"]], tmp_path))
    assert (code, "no row with headings" in text) == (UNREADABLE, True)
    rows = [row[:-1] if books.provider.way == "stripe" else [row[0], *row[2:]] for row in report(books.provider)]
    code, text = compare(books, saved(rows, tmp_path))
    assert (code, "choose all columns" in text) == (UNREADABLE, True)
    assert compare(books, tmp_path / "missing.csv")[0] == UNREADABLE
    assert audit(books.file, "--tenant", "t")[0] == FOUND_NOTHING
    assert audit(books.file, "--tenant", "u")[0] == UNREADABLE

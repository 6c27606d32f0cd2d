"""Fills a store with a restaurant's years: one day's orders through the API, and copies of their rows for earlier days.

The copies are for measuring. Their JSON still names the original records, so an audit must leave them out.
"""

# ruff: noqa: S608 - the statements are made of constants.

import contextlib
import sqlite3
import subprocess

from blackbox.client import Client

ORDERS_PER_DAY = 274
TENANT = "aged"
DISHES = [{"name": f"Dish {number}", "type": "veg", "price": 60 + 10 * number} for number in range(40)]
ADDRESS = {"street": "12 Hill Road", "city": "Pune", "pincode": "411001"}
# The newest copy. A period that begins yesterday has none.
FIRST_DAY = 3
TABLES = [
    "customers",
    "orders",
    "collaborative_orders",
    "order_contacts",
    "sittings",
    "bills",
    "payments",
    "invoices",
    "ledger",
]
IDS = ["id", "collaborative_order", "session_id", "sitting", "room", "bill", "cause", "subject", "series"]


def open_restaurant(client: Client, tenant: str) -> None:
    path = f"/v1/tenants/{tenant}"
    client.request("PUT", path, {"name": tenant, "guests": "anybody"})
    client.request("PUT", f"{path}/menu", {"dishes": [dish | {"id": f"d{n}"} for n, dish in enumerate(DISHES)]})
    client.request("PUT", f"{path}/menu/charges", {"tax": {"rates": [{"name": "GST", "rate": 5}]}})
    client.request("PATCH", f"{path}/settings", {"service": {"orderTypes": ["dine-in", "takeaway", "delivery"]}})
    client.request("PATCH", f"{path}/payment-settings", {"ways": ["till"]})
    client.request("PUT", f"{path}/tables/1")


def phone(day: int, customer: int) -> str:
    """Each day has forty customers of its own."""
    return f"8{1000 + day}{customer:05}"


def play_day(client: Client) -> None:
    """Every third order is a delivery, and the others are at a table. All are served and paid."""
    path = f"/v1/tenants/{TENANT}"
    for number in range(ORDERS_PER_DAY):
        items = [{"dishName": DISHES[(number + 7 * line) % len(DISHES)]["name"]} for line in range(4)]
        contact = {"name": "Caller", "phone": phone(0, number % 40), "deliveryAddress": ADDRESS}
        delivery = {"orderType": "delivery", "phone": contact["phone"], "name": "Caller", "contact": contact}
        where = {"orderType": "dine-in", "table": "1"} if number % 3 else delivery
        order = client.request("POST", f"{path}/counter-orders", {**where, "items": items})
        for status in "confirmed", "preparing", "ready", "delivered":
            client.request("PUT", f"{path}/orders/{order['id']}/status", {"status": status})
        payment = {"all": True, "method": "cash"}
        client.request("POST", f"{path}/bills/{order['collaborativeOrderId']}/payments", payment)


def sql(store: str, statement: str) -> list[str]:
    """Returns the first column."""
    if store.startswith("sqlite:"):
        with contextlib.closing(sqlite3.connect(store.removeprefix("sqlite:"), timeout=60)) as file, file:
            file.execute("PRAGMA cache_size = -500000")
            return [str(row[0]) for row in file.execute(statement)]
    command = ["psql", store, "--no-psqlrc", "-qAt", "-c", "SET search_path = stonepot", "-c", statement]
    return subprocess.check_output(command, text=True).splitlines()


def copied(column: str) -> str:
    if column in IDS:
        return f"day || '-' || {column}"
    if column == "phone":
        return "replace(phone, '81000', '8' || (1000 + day))"
    return f"{column} - CAST(day AS int8) * 86400000" if column.split("_")[-1] == "at" else column


def copy_day(store: str, days: int) -> None:
    """No server may be using an SQLite store."""
    is_file = store.startswith("sqlite:")
    for table in TABLES:
        source = (
            f"pragma_table_info('{table}')" if is_file else f"information_schema.columns WHERE table_name = '{table}'"
        )
        columns = sql(store, f"SELECT {'name' if is_file else 'column_name'} FROM {source}")
        own = f"tenant = '{TENANT}'"
        if table == "ledger":
            own = f"bill IN (SELECT id FROM bills WHERE {own})"
        sql(
            store,
            f"""WITH RECURSIVE days(day) AS (
                  SELECT {FIRST_DAY + days - 2} UNION ALL SELECT day - 1 FROM days WHERE day > {FIRST_DAY}),
                  original AS MATERIALIZED (SELECT * FROM {table} WHERE {own})
                INSERT INTO {table} ({", ".join(columns)})
                SELECT {", ".join(map(copied, columns))} FROM days CROSS JOIN original ORDER BY day DESC""",
        )
    if not is_file:
        sql(store, "VACUUM ANALYZE")
        sql(store, "CHECKPOINT")

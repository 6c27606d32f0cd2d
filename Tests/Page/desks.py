"""The desk of a restaurant in open mode, and orders for it."""

from playwright.sync_api import Page

from bills import BASE
from conftest import Person, Server

CUSTOMER = {"phone": "9876543210", "name": "Asha"}


def open_view(server: Server, staff: Person, view: str = "orders") -> Page:
    staff.open(f"{server.url}/at/t/desk#{view}")
    return staff.page


def line(dish: str, quantity: int = 1, price: int = 100) -> dict:
    return {"dishName": dish, "quantity": quantity, "price": price}


def send_order(server: Server, *items: dict, **more: object) -> dict:
    """Places an order as a restaurant's own server does. It needs no menu."""
    server.ask("POST", f"{BASE}/customers", CUSTOMER)
    order = {"phone": CUSTOMER["phone"], "orderType": "takeaway", "items": items or [line("Dal", 2)], **more}
    return server.ask("POST", f"{BASE}/orders", order)

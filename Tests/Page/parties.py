"""Guests at a table, who order without a page of their own."""

from urllib.parse import parse_qs, urlsplit

from playwright.sync_api import Page

from conftest import ENTER, Server

ROUND = """
async ([code, dishes, notes]) => {
  const rooms = [];
  for (const [name, dishName] of dishes) {
    rooms.push(await enter(code, name));
    await rooms.at(-1).do("add_item", { dishName, quantity: 1 });
    if (notes[name]) await rooms.at(-1).setDietaryNote(notes[name]);
  }
  await rooms[0].do("update_split", { splitType: "itemized" });
  await rooms[0].do("finalize", {});
  for (const room of rooms) room.close();
}
"""


class Party:
    def __init__(self, page: Page, server: Server, link: str) -> None:
        self.page, self.server, self.code = page, server, link.split("#")[1]
        page.goto(f"{server.url}/healthz")
        page.evaluate(ENTER)

    def scan(self, name: str) -> dict:
        return self.server.ask("POST", "/v1/guests", {"guest": name + "x" * 20, "code": self.code})

    def order(self, dishes: dict[str, str], notes: dict[str, str] | None = None) -> None:
        """Places a round in which each has one dish, and maybe a dietary note. The first is its host."""
        self.page.evaluate(ROUND, [self.code, list(dishes.items()), notes or {}])

    def ask(self, name: str, method: str, path: str, body: dict | None = None) -> dict:
        """Sends a guest's request below their room."""
        place = self.scan(name)
        [token] = parse_qs(urlsplit(place["roomUrl"]).query).get("token", [""])
        path = f"/v1/rooms/{place['sessionId']}{path}?participantId={place['participantId']}"
        return self.server.ask(method, path, body, token)

"""A manager edits the whole menu at the desk, and a guest sees the result."""

import base64
import struct
import zlib

import pytest
from playwright.sync_api import Locator, Page, Route, expect

from bills import BASE
from conftest import Server, check, press, until
from desks import open_view

MENU = f"{BASE}/menu"
SECTIONS = {"Curries": ["Dal", "Korma", "Rajma"], "Breads": ["Naan", "Lassi"], "Specials": ["Thali"]}

# A photo of 3000 by 1500 pixels.
PHOTO = """() => {
  const canvas = Object.assign(document.createElement("canvas"), { width: 3000, height: 1500 });
  canvas.getContext("2d").fillRect(0, 0, 3000, 1500);
  return canvas.toDataURL("image/jpeg").split(",")[1];
}"""

# The size of the picture at an address, and the red of its first pixel.
LOOK = """async (src) => {
  const picture = Object.assign(new Image(), { src });
  await picture.decode();
  const context = document.createElement("canvas").getContext("2d");
  context.drawImage(picture, 0, 0);
  return [picture.width, picture.height, context.getImageData(0, 0, 1, 1).data[0]];
}"""

AS_SAFARI = """() => {
  const { toDataURL } = HTMLCanvasElement.prototype;
  HTMLCanvasElement.prototype.toDataURL = function () { return toDataURL.call(this, "image/png"); };
}"""


@pytest.fixture
def page(server, person) -> Page:
    """The desk's menu on a phone."""
    menu = [
        {"id": name, "name": name, "type": "veg", "section": section, "price": 100}
        for section, names in SECTIONS.items()
        for name in names
    ]
    server.ask("PUT", MENU, {"dishes": menu})
    manager = person("Manager")
    manager.expects(400, 412, 422)
    open_view(server, manager, "menu")
    return manager.page


def dishes(server: Server) -> dict[str, dict]:
    return {dish["id"]: dish for dish in server.ask("GET", MENU)["dishes"]}


def row(page: Page, dish: str) -> Locator:
    return page.locator("li.dish", has_text=dish)


def transparent_png(side: int) -> bytes:
    def chunk(kind: bytes, data: bytes) -> bytes:
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))

    header = chunk(b"IHDR", struct.pack(">IIBBBBB", side, side, 1, 0, 0, 0, 0)) + chunk(b"tRNS", b"\0\0")
    pixels = chunk(b"IDAT", zlib.compress(bytes((side // 8 + 1) * side), 1))
    return b"\x89PNG\r\n\x1a\n" + header + pixels + chunk(b"IEND", b"")


def held_upright(jpeg: bytes) -> bytes:
    """With the note of a camera that was turned by a quarter."""
    exif = b"Exif\0\0MM\0*" + struct.pack(">IHHHIHHI", 8, 1, 0x112, 3, 1, 6, 0, 0)
    return jpeg[:2] + b"\xff\xe1" + struct.pack(">H", len(exif) + 2) + exif + jpeg[2:]


def choose(page: Page, button: str, content: bytes) -> None:
    with page.expect_file_chooser() as chooser:
        press(page, button)
    chooser.value.set_files({"name": "photo.jpg", "mimeType": "image/jpeg", "buffer": content})


def test_a_choice_is_typed_once_for_a_section_and_no_manager_overwrites_another(server, page, person):
    page.get_by_role("button", name="Dal").click()
    page.get_by_label("Spicy").check()
    page.get_by_label("Price (₹)").fill("120")
    press(page, "Add a choice")
    page.get_by_label("What guests choose").fill("Choose a rice")
    page.get_by_label("Option", exact=True).focus()
    page.keyboard.type("Plain\n\nJeera\n30\nSaffron, mild\n50")
    page.get_by_label("Copy this choice to").select_option("All of Curries (2)")
    press(page, "Save")
    saffron = page.get_by_label("Option", exact=True).last
    expect(saffron).to_be_focused()
    expect(saffron).to_have_js_property("validationMessage", "This name cannot have a comma")
    # Only the server knows this rule.
    saffron.fill("Saffron\u202e")
    press(page, "More about Saffron\u202e")
    page.get_by_role("checkbox", name="Sold out").check()
    check(page)

    server.ask("PATCH", f"{MENU}/dishes/Dal", {"price": 110, "aliases": ["daal"]})
    press(page, "Save")
    expect(page.get_by_role("alert").last).to_contain_text("Somebody else has just changed this, too: Price")
    assert dishes(server)["Dal"]["price"] == 110
    press(page, "Save")
    expect(saffron).to_be_focused()
    saffron.fill("Saffron")
    press(page, "Close")
    press(page, "Reopen")
    press(page, "Save")
    expect(page.get_by_text("Saved, and copied to 2 dishes")).to_be_visible()
    dal = dishes(server)["Dal"]
    assert (dal["price"], dal["aliases"], dal["spicy"]) == (120, ["daal"], True)

    page.get_by_role("button", name="Thali").click()
    press(page, "Copy from another dish")
    page.get_by_role("button", name="Dal and 2 more").click()
    page.get_by_label("Guests must choose").uncheck()
    press(page, "Save")
    expect(page.get_by_role("dialog")).to_have_count(0)
    rules = [[group["min"] for group in dish.get("optionGroups", [])] for dish in dishes(server).values()]
    assert rules == [[1], [1], [1], [], [], [0]]

    guest = person("Asha").page
    guest.goto(f"{server.url}/at/t/")
    guest.get_by_role("button", name="Add Korma").click()
    rice = guest.get_by_role("group", name="Choose a rice")
    expect(rice.get_by_role("radio", name="Saffron")).to_be_disabled()
    rice.get_by_role("radio", name="Jeera").check()
    expect(guest.get_by_role("button", name="Add for ₹130")).to_be_visible()


def test_sections_and_dishes_are_put_in_order(server, page, person):
    press(page, "Edit menu")
    press(page, "Sections and order")
    page.get_by_role("checkbox", name="Breads").check()
    press(page, "Move up")
    check(page)
    press(page, "Edit Breads")
    page.get_by_role("checkbox", name="Lassi").check()
    press(page, "Move to another section")
    press(page, "Add a section")
    page.keyboard.type("Drinks\n")
    expect(page.get_by_text("1 dish is now in Drinks")).to_be_visible()
    press(page, "Close")

    press(page, "Edit Curries")
    server.ask("PATCH", f"{MENU}/dishes/Korma", {"available": False})
    page.get_by_role("checkbox", name="Rajma").focus()
    page.keyboard.press("Alt+ArrowUp")
    page.keyboard.press("Alt+ArrowUp")
    expect(page.get_by_text("Place 1 of 3: Rajma")).to_be_visible()
    press(page, "Rename")
    page.keyboard.type("Mains\n")
    expect(page.get_by_role("heading", name="Section: Mains")).to_be_visible()
    press(page, "Close")

    press(page, "Edit Specials")
    press(page, "Remove")
    press(page, "Remove the dishes, too")
    until(lambda: "Thali" not in dishes(server))
    assert not dishes(server)["Korma"]["available"]

    guest = person("Asha").page
    guest.goto(f"{server.url}/at/t/")
    expect(guest.locator(".sections h2")).to_contain_text(["Breads", "Mains", "Drinks"])
    expect(guest.locator("li.dish")).to_contain_text(["Naan", "Rajma", "Dal", "Korma", "Lassi"])


def test_photos_are_scaled_down_and_other_files_are_refused(server, page, person):
    for content, refusal in [
        (b"Dear guests", "This file is not a picture"),
        (b"\0\0\0\x18ftypheic" + bytes(100), "cannot read HEIC"),
        (transparent_png(10_000), "This picture has 100 megapixels"),
    ]:
        row(page, "Dal").get_by_role("button", name="Add a picture").click()
        choose(page, "Choose a picture", content)
        expect(page.get_by_text(refusal)).to_be_visible()
    row(page, "Dal").get_by_role("button", name="Add a picture").click()
    choose(page, "Take a photo", held_upright(base64.b64decode(page.evaluate(PHOTO))))
    expect(page.get_by_text("Picture saved: Dal")).to_be_visible()
    check(page)

    page.evaluate(AS_SAFARI)
    page.get_by_role("button", name="Korma").click()
    choose(page, "Choose a picture", transparent_png(800))
    press(page, "Save")
    expect(row(page, "Korma").get_by_role("button", name="Change the picture")).to_be_visible()

    guest = person("Asha").page
    guest.goto(f"{server.url}/at/t/")
    expect(row(guest, "Dal").locator("img")).to_be_visible()
    dal, korma = (dishes(server)[name]["image"] for name in ["Dal", "Korma"])
    assert guest.evaluate(LOOK, dal)[:2] == [600, 1200]
    assert guest.evaluate(LOOK, f"{dal}?size=small")[:2] == [200, 400]
    assert guest.evaluate(LOOK, korma) == [800, 800, 255]

    row(page, "Dal").get_by_role("button", name="Change the picture").click()
    press(page, "Remove the picture")
    expect(page.get_by_text("Picture removed: Dal")).to_be_visible()
    assert "image" not in dishes(server)["Dal"]


def test_a_price_is_put_back_after_a_save_whose_answer_was_lost(server, page):
    def lose_answer(route: Route) -> None:
        server.ask("PUT", MENU, route.request.post_data_json)
        route.abort()

    page.get_by_role("button", name="Dal").click()
    price = page.get_by_label("Price (₹)")
    price.fill("1.200")
    assert "two ways" in price.evaluate("(input) => input.validationMessage")
    price.fill("120")
    page.route(f"**{MENU}", lambda route: lose_answer(route) if route.request.method == "PUT" else route.fallback())
    press(page, "Save")
    expect(page.get_by_role("alert").last).to_contain_text("No reply")
    page.unroute(f"**{MENU}")
    assert dishes(server)["Dal"]["price"] == 120
    price.fill("100")
    press(page, "Save")
    expect(page.get_by_role("dialog")).to_have_count(0)
    assert dishes(server)["Dal"]["price"] == 100


def test_ticked_dishes_get_one_food_type(server, page):
    page.get_by_role("button", name="Edit section").first.click()
    for name in ["Dal", "Korma"]:
        page.get_by_role("checkbox", name=name).check()
    press(page, "Set the food type")
    press(page, "Contains egg")
    expect(page.get_by_text("Contains egg: 2 dishes")).to_be_visible()
    expect(page.get_by_role("checkbox", name="Dal Contains egg")).to_be_visible()
    assert [dishes(server)[name].get("diet") for name in SECTIONS["Curries"]] == ["egg", "egg", None]


def test_the_last_allergen_can_be_removed(server, person):
    server.ask(
        "PUT", MENU, {"dishes": [{"id": "dal", "name": "Dal", "type": "veg", "price": 90, "allergens": ["milk"]}]}
    )
    manager = person("Manager")
    open_view(server, manager, "menu")
    row(manager.page, "Dal").get_by_role("button", name="Dal").first.click()
    manager.page.get_by_label("Allergens").fill("")
    press(manager.page, "Save")
    until(lambda: server.ask("GET", MENU)["version"] == 2)
    assert "allergens" not in dishes(server)["dal"]

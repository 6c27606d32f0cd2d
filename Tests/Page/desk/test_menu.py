"""The desk's view of the menu."""

import csv
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from conftest import Server, check, press, settle, until
from desks import open_view

BASE = "/v1/tenants/t"
MENU = f"{BASE}/menu"
OPERATOR = "operator" * 4
DISHES = [
    {
        "id": "biryani",
        "name": "Chicken Biryani",
        "type": "non-veg",
        "section": "Mains",
        "image": "https://127.0.0.1:1/biryani.webp",
        "sizes": [{"name": "Half", "price": 299}, {"name": "Full", "price": 549}],
        "optionGroups": [{"name": "Raita", "options": [{"name": "plain", "price": 20}]}],
    },
    {"id": "dal", "name": "Dal Makhani", "type": "veg", "section": "Mains", "price": 249.5},
    {"id": "naan", "name": "Butter Naan", "type": "veg", "section": "Breads", "price": 55},
]
FILE = """section,name,type,price
Mains,Dal Makhani,veg,260
Breads,Butter Naan,veg,55
Breads,Roti,veg,30
Breads,Kulcha,veg,as per size
"""


@pytest.fixture
def desk(serve) -> Server:
    """A restaurant with a menu."""
    server = serve()
    server.ask("PUT", MENU, {"dishes": DISHES})
    return server


@pytest.fixture
def page(desk, staff) -> Page:
    open_view(desk, staff, "menu")
    expect(staff.page.get_by_role("switch")).to_have_count(3)
    return staff.page


def choose(page: Page, name: str, content: str | bytes) -> None:
    press(page, "Edit menu")
    with page.expect_file_chooser() as chooser:
        press(page, "Choose a file")
    content = content.encode() if isinstance(content, str) else content
    chooser.value.set_files({"name": name, "mimeType": "text/csv", "buffer": content})


def dishes(desk: Server) -> dict[str, dict]:
    return {dish["id"]: dish for dish in desk.ask("GET", MENU)["dishes"]}


def test_one_tap_marks_a_dish_as_sold_out_and_all_are_available_in_the_morning(desk, page, person):
    other = person("Other").page
    other.goto(f"{desk.url}/at/t/desk#menu")
    for name in ["Dal Makhani", "Butter Naan"]:
        page.get_by_role("switch", name=name).click()
        expect(other.get_by_role("switch", name=f"Sold out: {name}")).to_be_visible()
    check(page)
    press(page, "Sold out 2")
    expect(page.get_by_role("switch")).to_have_count(2)
    press(page, "Make all available again")
    expect(other.get_by_role("switch", name="Available")).to_have_count(3)
    # No row moves under the finger of somebody who goes on.
    expect(page.get_by_role("switch", name="Available")).to_have_count(2)
    press(page, "Undo")
    expect(other.get_by_role("switch", name="Sold out")).to_have_count(2)
    assert [dish["available"] for dish in dishes(desk).values()] == [True, False, False]


def test_prices_are_changed_in_the_row(desk, page):
    full = page.get_by_label("Price · Full · Chicken Biryani")
    full.fill("₹ 1,099")
    full.press("Enter")
    expect(page.get_by_text("Chicken Biryani · Full · ₹1,099")).to_be_visible()
    assert [size["price"] for size in dishes(desk)["biryani"]["sizes"]] == [299, 1099]
    press(page, "Undo")
    expect(full).to_have_value("549")
    dal = page.get_by_label("Price · Dal Makhani")
    dal.fill("25o")
    dal.press("Enter")
    expect(page.get_by_text("“25o” is not a price. It is still ₹249.50.")).to_be_visible()
    expect(dal).to_have_value("249.50")


def test_what_somebody_types_stays_when_others_change_the_menu(desk, page):
    dal = page.get_by_label("Price · Dal Makhani")
    dal.fill("26")
    desk.ask("PATCH", f"{MENU}/dishes/dal", {"price": 100})
    desk.ask("PATCH", f"{MENU}/dishes/naan", {"price": 60})
    expect(page.get_by_label("Price · Butter Naan")).to_have_value("60")
    expect(dal).to_have_value("26")
    expect(dal).to_be_focused()
    dal.press("Escape")
    expect(dal).to_have_value("100")


def steady_place(row: Locator) -> float:
    """Rows get their real height when they come near, and move the others."""

    def stands_still() -> bool:
        before = row.bounding_box()
        settle(row.page)
        return row.bounding_box() == before

    until(stands_still)
    return row.bounding_box()["y"]


@pytest.mark.parametrize("width", [320, 768, 1180])
def test_a_long_menu_fits_and_keeps_its_place(desk, person, width):
    menu = [
        {"id": f"{number}", "name": f"Dish {number}", "type": "veg", "price": 100, "section": f"Part {number // 10}"}
        for number in range(80)
    ]
    desk.ask("PUT", MENU, {"dishes": menu})
    page = person("Staff", viewport={"width": width, "height": 800}).page
    page.goto(f"{desk.url}/at/t/desk#menu")
    row = page.get_by_role("switch", name="Dish 55")
    row.scroll_into_view_if_needed()
    before = steady_place(row)
    desk.ask("PUT", MENU, {"dishes": [{**menu[0], "id": "new", "name": "New dish"}, *menu]})
    expect(page.get_by_role("switch")).to_have_count(81)
    assert abs(steady_place(row) - before) < 5
    assert page.evaluate("document.documentElement.scrollWidth") <= width


def test_a_file_replaces_the_menu_and_the_previous_one_comes_back(desk, page):
    choose(page, "july.csv", FILE)
    sheet = page.get_by_role("dialog")
    expect(sheet).to_contain_text("3 dishes in this file")
    expect(sheet).to_contain_text("₹249.50 → ₹260")
    expect(sheet).to_contain_text("No longer on the menu1Chicken Biryani")
    expect(sheet).to_contain_text("Row 5: No price")
    check(page)
    assert len(dishes(desk)) == 3
    assert "biryani" in dishes(desk)
    press(page, "Replace the menu")
    expect(page.get_by_role("switch", name="Roti")).to_be_visible()
    assert "biryani" not in dishes(desk)
    page.get_by_role("switch", name="Butter Naan").click()
    until(lambda: not dishes(desk)["naan"]["available"])
    page.reload()
    press(page, "Restore the previous menu")
    expect(page.get_by_role("switch", name="Chicken Biryani")).to_be_visible()
    back = dishes(desk)
    assert list(back) == ["biryani", "dal", "naan"]
    assert back["biryani"]["image"] == DISHES[0]["image"]
    assert back["biryani"]["optionGroups"][0]["options"][0]["name"] == "plain"
    assert back["dal"]["price"] == 249.5
    # Sold out since then.
    assert not back["naan"]["available"]


def test_nobodys_change_is_lost_between_preview_and_confirmation(desk, staff, page):
    staff.expects(412)
    choose(page, "july.csv", FILE)
    expect(page.get_by_role("dialog")).to_contain_text("₹249.50 → ₹260")
    desk.ask("PATCH", f"{MENU}/dishes/dal", {"price": 270})
    press(page, "Replace the menu")
    expect(page.get_by_text("Somebody else has just changed the menu")).to_be_visible()
    expect(page.get_by_role("dialog")).to_contain_text("₹270 → ₹260")
    assert dishes(desk)["dal"]["price"] == 270


def test_a_lost_answer_leaves_no_doubt(desk, page):
    def lose(route) -> None:
        route.fetch()
        route.abort()

    page.route("**/menu/import?*apply=true*", lose)
    choose(page, "july.csv", FILE)
    press(page, "Replace the menu")
    expect(page.get_by_role("alert")).to_contain_text("The connection was lost")
    press(page, "Try again")
    press(page, "Restore the previous menu")
    expect(page.get_by_role("switch", name="Chicken Biryani")).to_be_visible()
    assert len(dishes(desk)) == 3


def test_files_that_need_an_answer_or_cannot_be_read(staff, page):
    staff.expects(422)
    choose(page, "plain.csv", "name,year\nDal Makhani,100\nIdli,40\n")
    expect(page.get_by_text("No dish in this file can be used.")).to_be_visible()
    with page.expect_download() as download:
        press(page, "Download a template")
    assert Path(download.value.path()).read_bytes().startswith(b"PK")
    page.get_by_label("Column B").select_option("Price")
    expect(page.get_by_role("dialog")).to_contain_text("2 dishes in this file")
    press(page, "Go back")
    for content, cause in [
        (b"%PDF-1.4", "The file is a PDF"),
        (b"Dear guests", "The file has no table"),
        (b"PK\x03\x04 cut off", "The file is not complete"),
    ]:
        choose(page, "menu.xlsx", content)
        expect(page.get_by_role("alert")).to_contain_text(cause)
        press(page, "Close")
    choose(page, "none.csv", b"")
    expect(page.get_by_text("This file is empty.")).to_be_visible()


def test_columns_of_yes_and_no_are_asked_about_one_by_one_and_the_sections_column_is_named(desk, page):
    rows = [
        "type,categorie,nom,prix,en vente,sans viande",
        "plat,Soupes,Bisque,9,non,non",
        "plat,Soupes,Potage,7,oui,oui",
    ]
    choose(page, "carte.csv", "\n".join([*rows, "boisson,Jus,Pomme,4,oui,oui"]))
    sheet = page.get_by_role("dialog")
    expect(sheet).to_contain_text("The sections are from column B (categorie), not from column A (type)")
    check(page)
    page.get_by_label("Column E (en vente) seems to say yes or no").select_option("Available?")
    expect(sheet).not_to_contain_text("Column E (en vente)")
    page.get_by_label("Column F (sans viande) seems to say yes or no").select_option("Veg? Yes or no")
    expect(sheet).not_to_contain_text("seems to say yes or no")
    press(page, "Replace the menu")
    expect(sheet).to_have_count(0)
    read = [(dish["section"], dish["available"], dish["type"]) for dish in dishes(desk).values()]
    assert read == [("Soupes", False, "non-veg"), ("Soupes", True, "veg"), ("Jus", True, "veg")]


def test_the_owner_corrects_a_file_and_guests_see_no_sign_where_nobody_gave_one(desk, page, person):
    rows = ["Group,Item,Rate", "Rice & more,Lemon Rice,$6/$9", "Rice & more,Prawn Pulao,$12", "Drinks,Soda,$2"]
    choose(page, "july.csv", "\n".join([*rows, "Drinks,Eggnog,$4"]))
    sheet = page.get_by_role("dialog")
    expect(sheet).to_contain_text("4 dishes have no mark")
    press(page, "Mark them")
    expect(page.get_by_label("Food type · Lemon Rice")).to_be_in_viewport()
    press(page, "All veg · Rice & more")
    expect(sheet).to_contain_text("because it names prawn")
    expect(page.get_by_role("button", name="All veg · Rice & more")).to_be_focused()
    page.get_by_label("Food type · Eggnog").select_option("Contains egg")
    expect(sheet).to_contain_text("2 dishes have no mark")
    page.get_by_label("Size 1/2").fill("Half plate")
    page.get_by_label("Size 1/2").press("Enter")
    expect(sheet).to_contain_text("Half plate ₹6, Large ₹9")
    check(page)
    press(page, "Replace the menu")
    expect(page.get_by_label("Take the numbers as INR")).to_be_focused()
    expect(page.get_by_label("Take the numbers as INR")).to_be_in_viewport()
    assert "biryani" in dishes(desk)
    page.get_by_label("Take the numbers as INR").check()
    press(page, "Replace the menu")
    expect(page.get_by_role("switch")).to_have_count(4)
    page.get_by_role("button", name="Prawn Pulao").click()
    expect(page.get_by_label("No mark")).to_be_checked()
    page.get_by_label("Non-vegetarian", exact=True).last.check()
    press(page, "Save")
    expect(sheet).to_have_count(0)
    marks = [(dish["type"], dish.get("diet"), dish.get("unmarked")) for dish in dishes(desk).values()]
    assert marks == [("veg", None, None), ("non-veg", None, None), ("non-veg", None, True), ("non-veg", "egg", None)]

    guest = person("Asha").page
    guest.goto(f"{desk.url}/at/t/")
    soda = guest.locator("li.dish", has_text="Soda")
    expect(soda).to_be_visible()
    expect(soda.get_by_role("img")).to_have_count(0)
    guest.get_by_role("button", name="Veg only").click()
    expect(guest.locator("li.dish:visible")).to_have_count(1)


def test_more_corrections_than_an_address_holds_are_named_and_the_earlier_ones_stay(desk, page):
    # Each of these takes 991 characters in an address.
    sections = [f"{number}{'क' * 110}" for number in range(8)]
    choose(page, "long.csv", "\n".join(["Group,Item,Rate", *(f"{name},Rice {name[0]},90" for name in sections)]))
    sheet = page.get_by_role("dialog")
    for done, name in enumerate(sections):
        expect(sheet).to_contain_text(f"{8 - done} dish")
        press(page, f"All veg · {name}")
    expect(page.get_by_text("as many corrections as one import takes")).to_be_visible()
    press(page, "Replace the menu")
    expect(page.get_by_role("switch")).to_have_count(8)
    assert [dish["type"] for dish in dishes(desk).values()] == ["veg"] * 7 + ["non-veg"]


def test_a_file_is_dropped_anywhere(page):
    page.evaluate(
        """text => {
          const dataTransfer = new DataTransfer();
          dataTransfer.items.add(new File([text], "july.csv"));
          for (const type of ["dragover", "drop"]) {
            document.body.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
          }
        }""",
        FILE,
    )
    expect(page.get_by_role("heading", name="july.csv")).to_be_visible()
    expect(page.get_by_role("dialog")).to_contain_text("3 dishes in this file")


def test_the_menu_is_saved_as_a_file(page):
    press(page, "Edit menu")
    check(page)
    with page.expect_download() as download:
        press(page, "CSV")
    rows = list(csv.reader(Path(download.value.path()).read_text("utf-8-sig").splitlines()))
    assert any("Dal Makhani" in row for row in rows)
    with page.expect_download() as download:
        press(page, "Excel")
    assert download.value.suggested_filename == "t-menu.xlsx"
    assert Path(download.value.path()).read_bytes().startswith(b"PK")


def test_a_dish_is_changed_whole_and_removed(desk, staff, page):
    # If the form is faster than the news of the other change, the first attempt is refused.
    staff.expects(412)
    page.get_by_role("button", name="Chicken Biryani").click()
    page.get_by_label("Name", exact=True).fill("Butter naan")
    press(page, "Save")
    expect(page.get_by_role("dialog")).to_be_visible()
    page.get_by_label("Name", exact=True).fill("Hyderabadi Biryani")
    check(page)
    desk.ask("PATCH", f"{MENU}/dishes/biryani", {"available": False})
    press(page, "Save")
    expect(page.get_by_role("switch", name="Sold out: Hyderabadi Biryani")).to_be_visible()
    biryani = dishes(desk)["biryani"]
    assert (biryani["image"], len(biryani["sizes"])) == (DISHES[0]["image"], 2)
    page.get_by_role("button", name="Hyderabadi Biryani").click()
    press(page, "Remove from the menu")
    press(page, "Remove")
    expect(page.get_by_role("switch")).to_have_count(2)
    press(page, "Undo")
    expect(page.get_by_role("switch")).to_have_count(3)
    assert next(iter(dishes(desk))) == "biryani"


def test_aliases_of_a_dish_its_sizes_and_options_are_typed_and_stay(desk, page):
    page.get_by_role("button", name="Chicken Biryani").click()
    page.get_by_label("Also called", exact=True).fill("murgh biryani, , चिकन बिरयानी ")
    page.get_by_label("This size is also called").first.fill("aadha")
    page.get_by_text("Optional · plain").click()
    press(page, "More about plain")
    page.get_by_label("This option is also called").fill("dahi")
    check(page)
    press(page, "Save")
    until(lambda: "aliases" in dishes(desk)["biryani"])

    expect(page.get_by_role("dialog")).to_have_count(0)
    page.get_by_role("button", name="Chicken Biryani").click()
    page.get_by_label("Size", exact=True).first.fill("Small")
    press(page, "Save")
    until(lambda: dishes(desk)["biryani"]["sizes"][0]["name"] == "Small")
    biryani = dishes(desk)["biryani"]
    assert biryani["aliases"] == ["murgh biryani", "चिकन बिरयानी"]
    assert [size.get("aliases") for size in biryani["sizes"]] == [["aadha"], None]
    assert biryani["optionGroups"][0]["options"] == [{"name": "plain", "price": 20, "aliases": ["dahi"]}]


def test_a_restaurant_begins_with_one_dish(desk, staff):
    staff.expects(404)
    page = staff.page
    page.goto(f"{desk.url}/at/new/desk#menu")
    expect(page.get_by_text("Import your menu")).to_be_visible()
    page.get_by_label("Name", exact=True).fill("Samosa")
    page.get_by_label("Section", exact=True).fill("Starters")
    page.get_by_label("Vegetarian", exact=True).check()
    page.get_by_label("Price").fill("45")
    check(page)
    press(page, "Add a dish")
    expect(page.get_by_role("switch", name="Available: Samosa")).to_be_visible()
    [samosa] = desk.ask("GET", "/v1/tenants/new/menu")["dishes"]
    assert (samosa["section"], samosa["type"], samosa["price"]) == ("Starters", "veg", 45)


def test_the_kitchen_marks_dishes_but_changes_no_prices(serve, staff):
    staff.expects(401)
    options = ["--auth", "token", "--token-secret", "x" * 32, "--admin-token", OPERATOR]
    desk = serve(*options)
    desk.ask("PUT", BASE, {"name": "Spice Garden"}, OPERATOR)
    desk.ask("PUT", MENU, {"dishes": DISHES}, OPERATOR)
    code = desk.ask("POST", f"{BASE}/staff", {"name": "Leela", "role": "kitchen"}, OPERATOR)["code"]
    page = staff.page
    page.goto(f"{desk.url}/at/t/desk")
    page.get_by_label("Code").fill(code)
    press(page, "Continue")
    page.get_by_role("link", name="Menu").click()
    page.get_by_role("switch", name="Dal Makhani").click()
    expect(page.get_by_role("switch", name="Sold out: Dal Makhani")).to_be_visible()
    expect(page.get_by_text("Full ₹549")).to_be_visible()
    expect(page.get_by_label("Price")).to_have_count(0)
    expect(page.get_by_role("button", name="Edit menu")).to_have_count(0)
    check(page)


def test_without_a_network_nothing_seems_changed(staff, page):
    staff.context.set_offline(True)
    page.get_by_role("switch", name="Dal Makhani").click()
    expect(page.get_by_text("No connection. Nothing has changed.")).to_be_visible()
    expect(page.get_by_role("switch", name="Available: Dal Makhani")).to_be_visible()

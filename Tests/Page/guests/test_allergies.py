"""From a guest's words to the kitchen's order, and into the next one."""

from playwright.sync_api import expect

from conftest import check, idle, press
from inn import Inn, place

BASE = {"name": "Gluten-free base", "price": 50}
RICE = {"id": "rice", "name": "Rice", "type": "veg", "price": 100}
PIZZA = {"id": "pizza", "name": "Pizza", "type": "veg", "price": 200, "allergens": ["milk"], "options": [BASE]}


def notes(order: dict) -> list[str]:
    return [item.get("customization") for item in order["items"]]


def test_an_allergy_is_on_all_dishes_and_ordering_again_substitutes_nothing(serve, person):
    inn = Inn(serve)
    inn.ask("PUT", "/menu", {"dishes": [RICE, PIZZA]})
    asha = person("Asha")
    page = asha.page
    asha.begin(inn.server, "Rice")
    expect(page.locator(".allergens")).to_have_text("Allergens: milk")
    press(page, "Say or type your order")
    for text, shown in [
        ("I am coeliac", "On all your dishes"),
        ("pizza with gluten-free base, allergic to milk, nuts", "₹250"),
    ]:
        page.locator(".spoken textarea").fill(text)
        page.keyboard.press("Enter")
        expect(page.locator(".dictation")).to_contain_text(shown)
    press(page, "Add 1 item for ₹250")
    asha.wait_for_dish("Pizza")
    place(asha)
    assert notes(inn.order()) == ["⚠ I am coeliac\n⚠ allergic to milk, nuts"] * 2
    inn.move(inn.order(), "confirmed", "preparing", "ready", "delivered")

    inn.ask("PUT", "/menu", {"dishes": [RICE, PIZZA | {"options": [BASE | {"available": False}]}]})
    asha.open(inn.server.url)
    press(page, "Order again")
    expect(page.get_by_role("dialog", name="Pizza").get_by_role("alert")).to_contain_text("Gluten-free base")
    press(page, "Close")
    press(page, "Checkout")
    page.get_by_role("dialog").get_by_role("button", name="On all your dishes: I am coeliac").click()
    page.get_by_label("What must the kitchen know?").fill("kiwi")
    check(page)
    press(page, "Save")
    press(page, "Place order")
    assert notes(inn.order(2)) == ["⚠ kiwi"]


def test_a_note_that_names_an_allergen_is_asked_about_once(serve, person):
    inn = Inn(serve)
    inn.ask("PUT", "/menu", {"dishes": [RICE, PIZZA]})
    asha = person("Asha")
    page = asha.page
    asha.begin(inn.server, "Rice")
    for note, answer in [
        ("nuts will kill me", "Yes, an allergy"),
        ("extra milk", "No, only this dish"),
        ("little milk", None),
    ]:
        idle(page).locator(".dish", has_text="Pizza").locator(".stepper button").last.click()
        page.locator("form.choice textarea").fill(note)
        press(page, "Add for ₹200")
        if answer:
            expect(page.get_by_role("dialog", name="Is this an allergy?")).to_contain_text(note)
            check(page)
            press(page, answer)
        asha.wait_for_dish(note)
    place(asha)
    marked = "⚠ nuts will kill me"
    assert notes(inn.order()) == [marked, marked, f"extra milk\n{marked}", f"little milk\n{marked}"]

"""The menu with pictures."""

import base64
import struct
import zlib

import pytest
from playwright.sync_api import expect

from bills import BASE
from conftest import Server, check, press, until

STORED = """async () => {
  const stores = await Promise.all((await caches.keys()).map((name) => caches.open(name)));
  return (await Promise.all(stores.map((store) => store.keys()))).flat().map(({ url }) => url);
}"""


def png(width: int, height: int, grey: int) -> str:
    """A picture of one shade, in Base64."""

    def chunk(content: bytes) -> bytes:
        return struct.pack(">I", len(content) - 4) + content + struct.pack(">I", zlib.crc32(content))

    header = struct.pack(">IIBBBBB", width, height, 8, 0, 0, 0, 0)
    rows = zlib.compress(bytes([0, *[grey] * width]) * height)
    chunks = map(chunk, [b"IHDR" + header, b"IDAT" + rows, b"IEND"])
    return base64.b64encode(b"\x89PNG\r\n\x1a\n" + b"".join(chunks)).decode()


def upload(server: Server, grey: int) -> str:
    pictures = {"image": png(800, 600, grey), "thumbnail": png(400, 300, grey)}
    return server.ask("POST", f"{BASE}/pictures", pictures)["url"]


def dish(name: str, **more: object) -> dict:
    return {"id": name, "name": name, "type": "veg", "price": 100, **more}


@pytest.mark.service_worker
def test_thumbnails_come_when_needed_and_a_tap_shows_the_large_picture(server, person):
    server.ask("PUT", BASE, {"name": "The Inn"})
    first, last = upload(server, 50), upload(server, 200)
    dishes = [
        dish("Dal", image=first),
        dish("Kulfi", image=first, available=False),
        *[dish(f"Dish {number}") for number in range(150)],
        dish("Lassi", image=last),
    ]
    server.ask("PUT", f"{BASE}/menu", {"dishes": dishes})
    asha = person("Asha")
    page, asked = asha.page, set()
    page.on("request", lambda request: "/pictures/" in request.url and asked.add(request.url))
    page.goto(server.url)
    expect(page.locator(".dish img").first).to_have_js_property("naturalWidth", 400)
    asha.wait_for_worker()
    assert asked == {f"{server.url}{first}?size=small"}

    press(page, "Show Kulfi")
    expect(page.get_by_role("dialog")).to_have_text("KulfiSold out")
    press(page, "Close")
    press(page, "Show Dal")
    expect(page.locator("dialog img")).to_have_js_property("naturalWidth", 800)
    check(page)
    press(page, "Add for ₹100")
    asha.introduce()
    expect(asha.cart).to_contain_text("Dal")

    # The service worker keeps none, not even one that is opened in a tab.
    asha.context.new_page().goto(server.url + last)
    assert [url for url in page.evaluate(STORED) if "/pictures/" in url] == []


def test_a_picture_moves_nothing_when_it_comes_and_leaves_no_hole_when_it_fails(server, person):
    dishes = [dish("Dal", image="https://pictures.test/dal"), dish("Roti", image="https://pictures.test/roti")]
    server.ask("PUT", f"{BASE}/menu", {"dishes": [*dishes, dish("Rice"), dish("Lassi")]})
    page, held = person("Asha").page, {}
    page.route("https://pictures.test/*", lambda route: held.update({route.request.url.split("/")[-1]: route}))
    page.goto(server.url, wait_until="commit")
    dal, roti, rice = (page.locator(".dish").nth(index) for index in range(3))
    until(lambda: page.evaluate("true") and len(held) == 2)
    before = dal.bounding_box()["height"]
    held["dal"].fulfill(body=base64.b64decode(png(100, 900, 50)), content_type="image/png")
    expect(dal.locator("img")).to_have_js_property("naturalWidth", 100)
    assert dal.bounding_box()["height"] == before
    held["roti"].abort()
    expect(roti.locator(".picture")).to_have_count(0)
    assert roti.bounding_box()["height"] == rice.bounding_box()["height"]


def test_many_sections_leave_room_for_the_cart_on_a_laptop(server, person):
    dishes = [dish(f"Dish {number}", section=f"Section {number}") for number in range(30)]
    server.ask("PUT", f"{BASE}/menu", {"dishes": dishes})
    asha = person("Asha", viewport={"width": 1280, "height": 800})
    asha.follow(server.url, "Dish 0")
    expect(asha.cart.get_by_text("Dish 0")).to_be_in_viewport()

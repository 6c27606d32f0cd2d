"""One order from a guest to the desk, in browsers that Playwright cannot drive. ENGINES names them."""

import os
import re
import signal
import subprocess
import sys
from pathlib import Path

import pytest
from selenium import webdriver
from selenium.webdriver.common.options import ArgOptions
from selenium.webdriver.common.utils import is_connectable
from selenium.webdriver.remote.client_config import ClientConfig
from selenium.webdriver.support.wait import WebDriverWait

from blackbox import Tunnel, free_port, until

CONDA = Path(sys.prefix, "firefox/bin")
MINI_BROWSER = next(Path("/usr/lib").glob("*/webkit2gtk-*/MiniBrowser"), None)
# The driver's command, the name of its options, the browser, and the browser's arguments.
ENGINES = {
    "wpe": (["WPEWebDriver"], "wpe:browserOptions", "/usr/bin/cog", ["--automation", "--platform=headless"]),
    "webkitgtk": (["xvfb-run", "-a", "WebKitWebDriver"], "webkitgtk:browserOptions", MINI_BROWSER, ["--automation"]),
    "firefox": ([CONDA / "geckodriver"], "moz:firefoxOptions", "/usr/bin/firefox-esr", ["-headless"]),
    "firefox-115": ([CONDA / "geckodriver"], "moz:firefoxOptions", CONDA / "FirefoxApp/firefox", ["-headless"]),
}
DISH = {"id": "dal", "name": "Dal", "type": "veg", "price": 200, "allergens": ["milk"]}
FIND = """return [...document.querySelectorAll(`html:not([data-pending]) ${arguments[0]}`)].findLast((element) =>
  element.getClientRects().length > 0 &&
  `${element.getAttribute("aria-label")} ${element.textContent}`.includes(arguments[1]))"""


class Browser(webdriver.Remote):
    def find(self, selector: str, text: str = ""):
        return WebDriverWait(self, 60, 0.1).until(
            lambda _: self.execute_script(FIND, selector, text), f"{selector} {text}"
        )

    def press(self, text: str) -> None:
        """WPE has no pointer and no keyboard without a screen."""
        self.execute_script("arguments[0].click()", self.find("button", text))

    def fill(self, selector: str, text: str) -> None:
        script = """const [field, text] = arguments; field.value = text;
          for (const type of ['focus', 'input']) field.dispatchEvent(new Event(type))"""
        self.execute_script(script, self.find(selector), text)


@pytest.fixture(params=os.environ.get("ENGINES", "wpe").split())
def engine(request, tmp_path):
    command, name, program, arguments = ENGINES[request.param]
    port, options = free_port(), ArgOptions()
    options.set_capability(name, {"binary": str(program), "args": arguments})
    environment = os.environ | {"HOME": str(tmp_path), "XDG_RUNTIME_DIR": str(tmp_path)}
    # Without it Firefox asks Mozilla for settings, although its driver has turned that off.
    environment["MOZ_REMOTE_SETTINGS_DEVTOOLS"] = "1"
    with subprocess.Popen([*command, f"--port={port}"], env=environment, start_new_session=True) as driver:
        try:
            until(lambda: is_connectable(port, "127.0.0.1"))
            # By default a request to a browser that hangs waits for ever.
            config = ClientConfig(f"http://127.0.0.1:{port}", timeout=120)
            with Browser(config.remote_server_addr, options=options, client_config=config) as browser:
                yield browser
        finally:
            os.killpg(driver.pid, signal.SIGTERM)


@pytest.fixture
def table_url(server):
    server.ask("PUT", "/v1/tenants/inn", {"name": "The Inn", "guests": "anybody"})
    server.ask("PUT", "/v1/tenants/inn/menu", {"dishes": [DISH]})
    return server.ask("PUT", "/v1/tenants/inn/tables/1")["url"]


@pytest.mark.filterwarnings("ignore::DeprecationWarning:selenium")
@pytest.mark.long
def test_a_typed_order_reaches_the_desk_and_its_ticket(server, table_url, engine):
    server.ask("PATCH", "/v1/tenants/inn/settings", {"colour": "#ffff00"})
    engine.get(table_url)
    engine.find(".dish", "Allergens: milk")
    assert "250, 246, 241" in engine.find("body").value_of_css_property("background-color")
    until(lambda: engine.execute_script("return document.querySelector('.sign-microphone use').getBBox().width"))
    engine.fill("[type=search]", "two dal, allergic to nuts")
    engine.press("Order “")
    # White text needs a darker yellow.
    until(
        lambda: re.search(
            r"\(1\d\d, 1\d\d, 0\b|xyz", engine.find("button", "Add 2").value_of_css_property("background-color")
        )
    )
    engine.press("Add 2")
    engine.fill("dialog[open] input", "Asha")
    engine.press("Continue")
    until(lambda: not engine.find_elements("css selector", "dialog[open]"))
    engine.press("Send to kitchen")
    engine.press("Send now")
    engine.find("h2", "Order #1")

    engine.get(f"{server.url}/at/inn/desk")
    engine.find(".card", "allergic to nuts")
    # This style needs :has().
    until(lambda: engine.find_element("tag name", "html").value_of_css_property("overflow-y") == "scroll")
    engine.press("Accept")
    engine.find("button", "Cook")
    engine.execute_script("window.print = () => window.paper = document.querySelector('.paper').textContent")
    engine.press("More")
    engine.press("ticket")
    assert "allergic to nuts" in until(lambda: engine.execute_script("return window.paper"))


@pytest.mark.filterwarnings("ignore::DeprecationWarning:selenium")
def test_an_order_opens_if_its_scripts_arrive_out_of_order(server, table_url, engine):
    tunnel = Tunnel(server.port)
    tunnel.delays = {b"/order/moved.js HTTP": 0.3, b"/order/page.js HTTP": 0.6, b"/shared/region.js HTTP": 1.5}
    engine.get(table_url.replace(server.url, tunnel.url))
    until(lambda: engine.find_elements("css selector", "order-cart"))

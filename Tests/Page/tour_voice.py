"""Goes through a conversation with the voice agent, and its settings at the desk."""

from collections.abc import Iterator

from playwright.sync_api import Page

from conftest import Server
from tour import word
from voices import StandIn


def voice_tour(page: Page, server: Server, provider: StandIn) -> Iterator[str]:
    """Yields the name of each view when it is visible. The server must have the provider's options."""
    settings = {"isOn": True, "key": provider.key, "guestMinutes": 2}
    server.ask("PATCH", "/v1/tenants/~sample/voice-settings", settings)
    talk = page.locator("order-talk")
    page.goto(server.url)
    page.get_by_role("button", name=word(page, "talk"), exact=True).click()
    talk.locator("[value=push]").check()
    yield "start"
    talk.locator(".intro .main").click()
    agent = provider.accept()
    talk.locator(".hold:not([aria-disabled=true])").click()
    yield "listening"
    talk.locator(".hold").click()
    agent.hear("Two samosas. And what is the dal like?")
    agent.call("add_item", {"dishName": "Samosa", "quantity": 2, "guestName": "Asha"})
    agent.call("show_dish", {"dishName": "Dal Makhani"})
    agent.say("Mild and creamy. Shall I add one?", millis=30_000)
    talk.locator(".interrupt").wait_for()
    talk.locator(".shown-dish", has_text="Dal").wait_for()
    yield "dish"
    talk.locator(".controls button").last.click()
    page.keyboard.type("No, that is all\n")
    agent.read("that is all")
    agent.call("finalize_collaborative_order")
    agent.say("Two samosas for 90 rupees. Shall I place the order?")
    talk.locator(".read-back").wait_for()
    yield "summary"
    page.context.set_offline(True)
    talk.locator(".warning:not(:empty)").wait_for()
    yield "ended"
    page.context.set_offline(False)
    page.goto(f"{server.url}/desk#settings")
    page.locator(".settings .choice button").nth(3).click()
    page.locator(".voice meter").wait_for()
    yield "settings"

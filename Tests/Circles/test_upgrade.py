"""Circles across an upgrade from the program OLD, a rollback to it, and a second upgrade."""

import os

from model import Browser, Person, markers
from restaurant import Restaurant, code_of

from blackbox.process import ROOT, run

OLD, NEW = str(ROOT / os.environ["OLD"]), os.environ["BUILT"]
INVITED = "9000012345"


def test_notes_and_addresses_stay_with_their_people(tmp_path):
    asha, bela, chand, dev = (Browser(name, Person(name)) for name in ("Asha", "Bela", "Chand", "Dev"))

    def join(browser: Browser) -> None:
        code = code_of(inn.page(asha, "POST", f"{circle}/invitations"))
        inn.page(browser, "POST", "/circle-invitations/accept", code=code, memberName=browser.name)

    def order(browser: Browser, address: str = "", note: str | None = None) -> set[str]:
        """Returns what the order has begun with. Without an address it is cancelled."""
        place = inn.page(browser, "POST", f"{circle}/order")
        room, participant, token = place["sessionId"], place["participantId"], inn.connect(browser, place)
        path = f"/v1/rooms/{room}/fulfilment"
        given = markers([inn.request(browser, token, "GET", path), inn.api("GET", f"/collaborative-orders/{room}")])
        if note is not None:
            inn.operate(browser, participant, "set_dietary_note", dietaryNote=note)
        if address:
            contact = {"name": browser.name, "phone": "9000054321", "note": f"door-{address}"}
            contact["deliveryAddress"] = {"street": f"street-{address}"}
            inn.request(browser, token, "PUT", path, orderType="delivery", contact=contact)
            inn.operate(browser, participant, "add_item", dishName="Dish 1", quantity=1)
        inn.operate(browser, participant, "finalize" if address else "cancel")
        inn.settle()
        return given

    def restart(program: str, store_command: str = "") -> None:
        inn.stop()
        if store_command:
            run(NEW, "store", store_command, "--store", inn.store)
        inn.start(program)

    with Restaurant(tmp_path) as inn:
        inn.open(OLD)
        circle = "/circles/" + inn.page(asha, "POST", "/circles", name="Family", memberName="Asha")["id"]
        inn.page(asha, "POST", f"{circle}/invitations", phone=INVITED)
        join(bela)
        order(asha, "0001", "allergy-0001")
        join(chand)
        # Bela orders to Asha's address, which must not make it hers to share with Chand.
        order(bela, "0001", "allergy-0002")

        restart(NEW, "hold")
        assert order(asha) == {"street-0001", "door-0001", "allergy-0001"}
        assert order(bela) == {"street-0001", "door-0001", "allergy-0002"}
        assert order(chand, note="allergy-0003") == set()
        assert [member.get("needsAcceptance") for member in inn.api("GET", circle)["members"]] == [True]

        restart(OLD)
        assert order(asha, "0004", "allergy-0004") == {"street-0001", "door-0001", "allergy-0001"}
        join(dev)
        order(bela, "0004", note="")

        for store_command in "", "finalize":
            restart(NEW, store_command)
            assert order(asha) == {"street-0004", "door-0004", "allergy-0004"}
            assert order(bela) == {"street-0004", "door-0004"}
            assert order(chand) == {"street-0004", "door-0004", "allergy-0003"}
            assert order(dev) == set()
            assert inn.api("GET", f"/customers/{INVITED}/circles")["circles"] == []

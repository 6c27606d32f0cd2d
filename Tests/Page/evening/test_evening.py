"""One evening of a restaurant, from before it opens to the figures after midnight."""

import re
from decimal import Decimal

import pytest
from hill_kitchen import HillKitchen, choose, fill, pay_by_upi
from playwright.sync_api import expect
from stage import Stage

from conftest import Person, check, choose_type, more, plan_sheet, press, settle, until
from inn import payment, place, receipt, sitting
from push_service import PushService, allow

GROUP_WORDS = re.compile(r"group|host|share|split|every(one|body)|others|people", re.IGNORECASE)
ASHAS = {"Street address": "7 Lake View", "Name": "Asha Rao", "Phone number": "9876543210"}

# Ten people who place an order for the same time at once. Returns why each was refused, or null.
RUSH = """
async (wantedAt) => {
  const load = (file) => import(`/page/latest/client/${file}.js`);
  const [{ Room }, { requests }, { holdTime, setFulfilment }] = await Promise.all(
    ["stonepot", "requests", "fulfilment"].map(load),
  );
  const carts = await Promise.all(Array.from({ length: 10 }, async (_, index) => {
    const [name, phone] = [`Caller ${index}`, `984500000${index}`];
    const place = await requests("/v1")("/guests", { body: { guest: phone + phone, tenantId: "hill" } });
    const room = new Room(place.roomUrl, { participant: { id: place.participantId, name }, storage: null });
    await room.join({ tenantId: "hill", circleId: place.sessionId });
    for (const dishName of ["Dal", "Soup"]) await room.do("add_item", { dishName, quantity: 1 });
    const send = requests(`/v1/rooms/${place.sessionId}`, new URL(place.roomUrl).searchParams.get("token"));
    const deliveryAddress = { street: `${index} Park Lane`, pincode: "560002" };
    await setFulfilment(send, { orderType: "delivery", wantedAt, contact: { name, phone, deliveryAddress } });
    return { room, send };
  }));
  return Promise.all(carts.map(({ room, send }) =>
    holdTime(send).then(() => room.do("finalize", {})).then(() => null, ({ code }) => code).finally(() => room.close())
  ));
}
"""


def total(one: Person):
    return sitting(one).locator("> header output")


def told(pushes: PushService, one: Person, text: str) -> None:
    """Waits for a notification."""

    def texts() -> list[str]:
        paths = [path for path, _, _ in pushes.pushes]
        return [pushes.read(number)["text"] for number, path in enumerate(paths) if path == f"/{one.name}"]

    until(lambda: any(text in one for one in texts()))


class Evening:
    def __init__(self, hill: HillKitchen, pushes: PushService) -> None:
        self.hill, self.stage, self.pushes = hill, hill.stage, pushes

    def still_closed(self) -> None:
        self.stage.set_clock("17:40")
        asha = self.asha = self.hill.guest("Asha")
        asha.page.goto(self.hill.url)
        expect(asha.page.locator("main")).to_contain_text("Closed now, opens at 6:00 pm")
        with plan_sheet(asha.page) as plan:
            plan.locator(".when").click()
            asha.page.locator("[name=time]").select_option(str(self.stage.millis("19:30")))
            press(asha.page, "Confirm")
            expect(plan).to_contain_text("Today, 7:30")

    def a_family_orders_delivery(self) -> None:
        hill, asha = self.hill, self.asha
        with plan_sheet(asha.page) as plan:
            plan.locator(".where").click()
            fill(asha, {"Postal code": "560001"}, "Save")
        press(asha.page, "Invite")
        press(asha.page, "Invite to this order")
        asha.introduce()
        link = asha.page.locator(".link").inner_text()
        press(asha.page, "Close")
        asha.add("Dal")
        expect(asha.page.locator(".bar")).to_contain_text("Add ₹200 more to reach the ₹400 minimum")
        ravi, mia = self.brother, _ = hill.guest("Ravi"), hill.guest("Mia")
        dadi = hill.guest("दादी", locale="hi-IN")
        ravi.follow(link, "Mutton")
        mia.follow(link, "Naan")
        dadi.page.goto(link)
        dadi.page.evaluate("document.documentElement.style.fontSize = '200%'")
        dadi.page.get_by_role("button", name="Soup जोड़ें").click()
        dadi.page.locator("[name=name]").fill(dadi.name)
        dadi.page.keyboard.press("Enter")
        expect(asha.cart.locator(".item")).to_have_count(4)
        press(asha.page, "Checkout")
        press(asha.page, "Add delivery address")
        fill(asha, ASHAS)
        press(asha.page, "Order for 7:30 pm")
        self.family = hill.order_of(asha)
        expect(payment(ravi)).to_contain_text("Your share₹430")
        for number, one in enumerate([asha, ravi, mia, dadi]):
            pay_by_upi(one, f"41234567890{number}")
        for one in [ravi, mia, dadi]:
            assert not re.search("Lake View|9876543210", one.page.content())
        assert dadi.page.evaluate("document.documentElement.scrollWidth <= innerWidth")
        hill.tasks("Received", 4)
        expect(payment(asha)).to_contain_text("You have paid.")
        press(asha.page, "Save these people as a group")
        asha.page.locator(".sheet input[name=name]").fill("Family")
        press(asha.page, "Save")
        expect(asha.page.get_by_text("Saved as Family").first).to_be_visible()
        self.stage.leave(asha, mia, dadi)
        expect(hill.kitchen.get_by_role("button", name="Later 1")).to_be_visible()
        expect(hill.card(self.family)).to_have_count(0)

    def half_past_seven_is_full(self) -> None:
        hill, wanted = self.hill, self.stage.millis("19:30")
        late = hill.guest("Noor")
        late.expects(409)
        late.page.goto(hill.url)
        refusals = late.page.evaluate(RUSH, wanted)
        assert (refusals.count(None), refusals.count("time_full")) == (3, 7)
        until(lambda: len(hill.orders()) == 4)
        assert {order["wantedAt"] for order in hill.orders()} == {wanted}
        late.page.reload()
        with plan_sheet(late.page) as plan:
            plan.locator(".when").click()
            expect(late.page.locator(f"option[value='{wanted}']")).to_be_disabled()
            expect(late.page.locator(f"option[value='{wanted + 900_000}']")).to_be_enabled()
            press(late.page, "Close")
        self.stage.leave(late)

    def one_man_one_biryani(self) -> None:
        hill = self.hill
        self.stage.set_clock("18:05")
        omar = hill.guest("Omar", service_workers="allow")
        allow(omar, self.pushes)
        omar.page.goto(hill.url)
        choose_type(omar.page, "Takeaway")
        choose(omar, "Biryani")
        press(omar.page, "Checkout")
        omar.page.locator("dialog .main").click()
        fill(omar, {"Phone number": "9876500001"})
        press(omar.page, "Place order")
        order = hill.order_of(omar)
        expect(receipt(omar).locator(".estimate")).to_contain_text(re.compile(r"Ready for pickup by 6:\d\d"))
        press(omar.page, "Notify me when it's ready")
        expect(omar.page.get_by_role("button", name="Notify me when it's ready")).to_be_hidden()
        expect(omar.page.locator("body")).not_to_contain_text(GROUP_WORDS, use_inner_text=True)
        for step in ["Accept", "Cook", "Ready"]:
            press(hill.kitchen, f"{step} #{order['number']}")
        told(self.pushes, omar, "Your order is ready")
        press(hill.tab("Orders"), f"More: #{order['number']}")
        press(hill.till, "Cash ₹315 from Omar")
        press(hill.till, "Close")
        press(hill.kitchen, f"Served #{order['number']}")
        self.stage.leave(omar)

    def table_four_sits_down(self) -> None:
        hill = self.hill
        self.stage.set_clock("18:35")
        self.friends = anil, bela, chitra, dev = [hill.guest(name) for name in ["Anil", "Bela", "Chitra", "Dev"]]
        for one, dish in [(anil, "Samosa"), (bela, "Soup"), (chitra, "Naan")]:
            one.page.goto(hill.tables[4])
            choose(one, dish)
        expect(anil.cart.locator(".item")).to_have_count(3)
        place(anil)
        expect(total(bela)).to_have_text("₹189")
        self.stage.set_clock("18:55")
        press(bela.page, "Order more")
        expect(receipt(bela)).to_have_count(0)
        bela.add("Mutton")
        bela.wait_for_dish("Mutton")
        press(chitra.page, "Join")
        expect(receipt(chitra)).to_have_count(0)
        chitra.add("Dal")
        expect(bela.cart).to_contain_text("Dal")
        place(bela)
        self.mains = hill.order_of(bela)
        dev.page.goto(hill.tables[4])
        expect(total(dev)).to_have_text("₹819")
        choose(dev, "Lassi")
        place(dev)
        expect(hill.kitchen.locator(".card", has_text="Table 4")).to_have_count(3)
        for one in self.friends:
            expect(total(one)).to_have_text("₹882")
        # It is time to cook for the family.
        for text in ["Delivery", "7:30", "7 Lake View", "9876543210"]:
            expect(hill.card(self.family)).to_contain_text(text)
        hill.kitchen.evaluate("window.print = () => {}")
        press(hill.kitchen, f"More: #{self.family['number']}")
        press(hill.kitchen, "Bag labels")
        for name in ["Asha", "Ravi", "Mia", "दादी", "7 Lake View"]:
            expect(hill.kitchen.locator(".paper")).to_contain_text(name)
        hill.kitchen.evaluate("dispatchEvent(new Event('afterprint'))")
        hill.kitchen.keyboard.press("Escape")

    def the_mutton_runs_out(self) -> None:
        hill, bela = self.hill, self.friends[1]
        hungry = hill.guest("Imran")
        hungry.page.goto(hill.tables[2])
        choose(hungry, "Mutton")
        hill.kitchen.get_by_role("link", name="Menu").click()
        hill.kitchen.get_by_role("switch", name="Mutton").click()
        hill.kitchen.get_by_role("link", name="Orders").click()
        expect(hungry.page.get_by_text("Just sold out: Mutton")).to_be_visible()
        press(hungry.page, "Send to kitchen")
        expect(hungry.page.get_by_role("dialog")).to_contain_text("Not available right now: Mutton")
        expect(hungry.page.get_by_role("button", name="Send now")).to_be_hidden()
        self.stage.leave(hungry)

        till = hill.tab("Orders")
        press(till, f"More: #{self.mains['number']}")
        press(till, "Change Mutton")
        press(till, "Replace")
        till.locator(".pick").get_by_role("button", name="Chicken").click()
        expect(till.locator(".effects")).to_have_text("Bela pays ₹105 less.")
        press(till, "Update order")
        expect(hill.card(self.mains).locator("ins")).to_contain_text("Chicken")
        expect(total(bela)).to_have_text("₹777")
        press(till, f"More: #{self.family['number']}")
        press(till, "Change Mutton")
        expect(till.locator(".effects")).to_have_text("Ravi gets ₹420 back.")
        press(till, "Update order")
        expect(payment(self.brother)).to_contain_text("The restaurant will refund you ₹420.")
        hill.tasks("Refunded", 1)
        shares = hill.ask("GET", f"/bills/{self.family['collaborativeOrderId']}")["shares"]
        assert [(share["refunded"], share["owed"]) for share in shares] == [(0, 0), (420, 0), (0, 0), (0, 0)]
        self.stage.leave(self.brother)

    def no_peanuts(self) -> None:
        hill = self.hill
        for _ in range(14 - len(hill.orders("pending", "confirmed"))):
            hill.ask(
                "POST", "/counter-orders", {"orderType": "takeaway", "items": [{"dishName": "Dal", "quantity": 1}]}
            )
        dish = {"dishName": "Biryani", "quantity": 1, "customization": "No peanuts, allergy."}
        order = hill.ask("POST", "/counter-orders", {"orderType": "dine-in", "table": "6", "items": [dish]})
        expect(hill.kitchen.locator(".card")).to_have_count(15)
        note = hill.card(order).get_by_text("No peanuts, allergy.")
        below = hill.kitchen.get_by_role("button", name=re.compile(r"\d+ more Allergy"))
        settle(hill.kitchen)
        if below.is_visible():
            below.click()
        expect(note).to_be_in_viewport(ratio=1)
        expect(hill.kitchen.locator(".card .allergy:visible")).to_have_text(["Allergy/diet"])
        check(hill.kitchen)

    def a_hosts_phone_dies(self) -> None:
        hill = self.hill
        self.stage.set_clock("19:40")
        host = hill.guest("Priya")
        self.office = sam, tara = hill.guest("Sam"), hill.guest("Tara", service_workers="allow")
        allow(tara, self.pushes)
        host.page.goto(hill.url)
        choose_type(host.page, "Takeaway")
        press(host.page, "Invite")
        press(host.page, "Invite to this order")
        host.introduce()
        link = host.page.locator(".link").inner_text()
        sam.follow(link, "Biryani")
        tara.follow(link, "Dal")
        expect(sam.cart).to_contain_text("Dal")
        self.stage.leave(host)
        press(sam.page, "Take over as host")
        outcome = sam.page.locator(".toast", has_text=re.compile("You are the host now|here a moment ago"))
        # If the order's node was killed meanwhile, the wait for the host has begun again.
        if self.stage.nodes and "a moment ago" in outcome.inner_text():
            press(sam.page, "Take over as host")
        expect(tara.page.locator("order-people li", has_text="Sam")).to_contain_text("Host")
        press(sam.page, "Checkout")
        sam.page.locator("dialog .main", has_text="Add name and phone").click()
        fill(sam, {"Phone number": "9876500002"})
        press(sam.page, "Place order")
        self.offices = hill.order_of(sam)
        press(tara.page, "Notify me when it's ready")
        pay_by_upi(tara, "412345678910")
        hill.tasks("Received", 1)

    def the_telephone_rings(self) -> None:
        hill = self.hill
        caller = hill.orders()[1]["contact"]
        till = hill.tab("Orders")
        press(till, "New order")
        form = till.locator("form.counter")
        form.get_by_label("Phone").fill(caller["phone"])
        form.get_by_role("button", name="Repeat last order").click()
        press(till, "One less: Soup")
        press(till, "Place order")
        press(till, f"Cash ₹270 from {caller['name']}")
        expect(till.locator("dialog .shares")).to_contain_text("Paid")
        till.keyboard.press("Escape")
        order = hill.orders()[-1]
        assert ([item["dishName"] for item in order["items"]], order["contact"]) == (["Dal"], caller)

    def too_much_at_once(self) -> None:
        hill, (sam, tara) = self.hill, self.office
        press(hill.till, "Pause orders")
        expect(hill.kitchen.get_by_text("Paused until")).to_be_visible()
        visitor = hill.guest("Vik")
        visitor.page.goto(hill.url)
        with plan_sheet(visitor.page) as plan:
            expect(plan).to_contain_text(re.compile("Not taking orders until.*Next available"))
        visitor.page.goto(hill.tables[7])
        choose(visitor, "Samosa")
        place(visitor)
        assert hill.order_of(visitor)["table"] == "7"
        self.stage.leave(visitor)

        press(hill.till, f"More: #{self.offices['number']}")
        press(hill.till, "Cancel this order")
        expect(hill.till.locator(".effects")).to_contain_text("Tara gets ₹210 back.")
        press(hill.till, "The kitchen is too busy")
        press(hill.till, "Cancel this order")
        told(self.pushes, tara, "cancelled")
        expect(payment(tara)).to_contain_text("The restaurant will refund you ₹210.")
        hill.tasks("Refunded", 1)
        for one in [sam, tara]:
            expect(receipt(one)).to_contain_text("Reason: The kitchen is too busy")
            press(one.page, "Restore cart")
            expect(receipt(one)).to_have_count(0)
        expect(tara.cart.locator(".plate")).to_have_text([re.compile("You.*Dal"), re.compile("Sam.*Biryani")])
        self.stage.leave(sam, tara)

    def bill_please(self) -> None:
        hill, (anil, _, chitra, _) = self.hill, self.friends
        self.stage.set_clock("20:05")
        hill.serve_all()
        press(chitra.page, "Bill, please")
        press(chitra.page, "Split the bill")
        chitra.page.get_by_text("By item").click()
        press(chitra.page, "I'll pay for Dev")
        expect(chitra.page.locator(".payers output")).to_have_text(["₹42", "₹420", "₹315", "₹0"])
        hill.till.get_by_role("link", name=re.compile("Table 4 Bill, please ₹777")).click()
        for taken in ["Card ₹42 from Anil", "Cash ₹420 from Bela", "UPI ₹315 from Chitra"]:
            press(hill.till, taken)
        expect(hill.till.get_by_text(re.compile("^Since .* · Paid$"))).to_be_visible()
        press(anil.page, "View invoice")
        sums = r"Taxable value₹740\.00.*CGST.*₹18\.50.*SGST.*₹18\.50.*Total₹777\.00"
        expect(anil.page.get_by_role("dialog")).to_contain_text(re.compile(sums))
        self.stage.leave(*self.friends)
        next_guest = self.last_guest = hill.guest("Zoya")
        with next_guest.page.expect_response(re.compile("/sitting")):
            next_guest.page.goto(hill.tables[4])
        expect(next_guest.page.get_by_role("button", name="Add Dal")).to_be_visible()
        expect(sitting(next_guest)).to_be_hidden()

    def after_midnight_and_a_week_later(self) -> None:
        hill, asha, zoya = self.hill, self.asha, self.last_guest
        self.stage.set_clock("24:30")
        zoya.page.goto(hill.tables[4])
        choose(zoya, "Lassi")
        place(zoya)
        hill.order_of(zoya)
        self.stage.leave(zoya)
        self.stage.set_clock("24:45")
        hill.serve_all()
        for bill in hill.ask("GET", "/bills?status=open&page_size=200")["bills"]:
            hill.ask("POST", f"/bills/{bill['orderId']}/payments", {"all": True, "method": "cash"})
        sold = sum(Decimal(str(order["total"])) for order in hill.orders())
        day = f"day={self.stage.day.date()}"
        papers = hill.ask("GET", f"/invoices?{day}&page_size=200")["invoices"]
        signs = {"invoice": 1, "credit_note": -1}
        assert sum(signs[paper["kind"]] * Decimal(str(paper["total"])) for paper in papers) == sold
        expect(hill.tab("Reports").locator(".takings")).to_contain_text(f"Total₹{sold:,.2f}")
        ledger = self.stage.audit("records")
        assert re.search(rf"sales\W+-{sold:.2f}", ledger), ledger
        self.stage.audit("rooms")

        self.stage.set_clock("19:00", days=7)
        asha.page = asha.tab()
        asha.page.goto(hill.url)
        expect(asha.page.locator(".plan-line")).to_contain_text("7 Lake View")
        more(asha.page, "My orders")
        expect(asha.page.locator(".again")).to_contain_text("Last order: Dal")
        press(asha.page, "Order with Family")
        expect(asha.page).to_have_url(re.compile("/order/"))
        stranger = hill.guest("Stranger")
        stranger.page.goto(hill.url)
        choose_type(stranger.page, "Takeaway")
        choose(stranger, "Naan")
        press(stranger.page, "Checkout")
        stranger.page.locator("dialog .main").click()
        fill(stranger, {"Phone number": ASHAS["Phone number"]})
        press(stranger.page, "Place order")
        hill.order_of(stranger)
        stranger.page.goto(f"{hill.url}me")
        expect(stranger.page.locator(".history > li")).to_have_count(1)
        expect(stranger.page.locator("main")).not_to_contain_text(re.compile("Asha|Lake View|Family|Dal"))
        assert hill.ask("GET", f"/customers/{ASHAS['Phone number']}")["name"] == "Asha Rao"


@pytest.mark.long
def test_a_whole_evening(serve, person, pushes, tmp_path, monkeypatch):
    stage = Stage(serve, tmp_path, monkeypatch)
    evening = Evening(HillKitchen(stage, person), pushes)
    for scene in [
        evening.still_closed,
        evening.a_family_orders_delivery,
        evening.half_past_seven_is_full,
        evening.one_man_one_biryani,
        evening.table_four_sits_down,
        evening.the_mutton_runs_out,
        evening.no_peanuts,
        evening.a_hosts_phone_dies,
        evening.the_telephone_rings,
        evening.too_much_at_once,
        evening.bill_please,
        evening.after_midnight_and_a_week_later,
    ]:
        with stage.scene(scene.__name__.replace("_", " ")):
            scene()

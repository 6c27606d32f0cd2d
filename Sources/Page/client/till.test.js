import { invoicesOf } from "./invoices.js";
import { placeAtCounter } from "./placed.js";
import { requests, typed } from "./requests.js";
import { cancelBill, takePayment, undoPayment, writeOff } from "./sitting.js";
import { equal, Server } from "./testing.js";

/**
 * @import { TenantRoutes } from "./api.d.ts"
 * @import { Call } from "./requests.js"
 */

Deno.test("a till takes a payment, takes it back, writes the bill off, and cancels another", async () => {
  await using server = await Server.start();
  await server.put("menu", { dishes: [{ id: "dal", name: "Dal", type: "veg", price: 200 }] });
  const send = requests(new URL("/v1/tenants/test", server.url("").replace("ws", "http")).href);
  await send("/payment-settings", { method: "PATCH", body: { ways: ["till"] } });
  const take = () => placeAtCounter(send, { orderType: "takeaway", items: [{ dishName: "Dal", quantity: 1 }] });

  const { id, billId = "" } = await take();
  const paid = await takePayment(send, billId, { all: true, method: "cash", amount: 200 });
  equal(paid.status, "settled");
  equal((await undoPayment(send, paid.payments[0].id)).owed, 200);
  equal((await writeOff(send, billId, 200)).writtenOff, 200);
  equal((await invoicesOf(send, id)).map(({ total }) => total), [200]);

  const other = await take();
  equal((await cancelBill(send, other.billId ?? "", "Sold out")).status, "cancelled");
  equal((await send(`/orders/${other.id}`)).reason, "Sold out");
});

Deno.test("typed requests fill in path and query", async () => {
  await using server = await Server.start();
  await server.put("menu", { dishes: [{ id: "dal #1", name: "Dal", type: "veg", price: 200 }] });
  /** @type {Call<TenantRoutes>} */
  const call = typed(requests(new URL("/v1/tenants/test", server.url("").replace("ws", "http")).href));
  const { dishIds: [dish] } = await call("GET /menu/search", { query: { q: "& dal" } });
  const changed = await call("PATCH /menu/dishes/{dish}", { path: { dish }, body: { price: 210 } });
  equal(changed.dish.price, 210);
  // @ts-expect-error: the response has no such field.
  equal(changed.price, undefined);
});

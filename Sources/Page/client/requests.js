/**
 * Requests over HTTP, for the parts of the library that need no connection to a room.
 *
 * @module
 */

/**
 * Sends a request below a room's or a tenant's path, and returns the answer. With a body it is a POST unless `method`
 * says otherwise. `version` is the one that the caller has seen of the record. A retry with the same `key` takes effect
 * once. A body is sent as JSON, unless it is a `Blob`.
 *
 * @typedef {(path: string, options?: { method?: string, body?: object, version?: number, key?: string }) => Promise<any>} Send
 */

/** The server has refused a request. `code` says why. */
export class RequestError extends Error {
  /** @param {number} status @param {{ code?: string, title?: string, detail?: string }} problem */
  constructor(status, { code, title, detail }) {
    super(detail ?? title ?? `HTTP ${status}`);
    this.status = status;
    this.code = code ?? "";
  }
}

/**
 * @param {string} base Such as `https://orders.example.com/v1/tenants/spice-garden` or `…/v1/rooms/{room}`.
 * @param {string | (() => string | undefined | Promise<string | undefined>)} [token] A key, or the room's token.
 * @returns {Send}
 */
export const requests = (base, token) => async (path, { body, method = body ? "POST" : "GET", version, key } = {}) => {
  const bearer = typeof token === "function" ? await token() : token;
  const headers = new Headers(bearer ? { authorization: `Bearer ${bearer}` } : {});
  if (version !== undefined) headers.set("if-match", `"${version}"`);
  if (key) headers.set("idempotency-key", key);
  const sent = body instanceof Blob ? body : body && JSON.stringify(body);
  const response = await fetch(base + path, { method, headers, body: sent });
  const isJSON = response.headers.get("content-type")?.includes("json");
  const answer = await (isJSON ? response.json() : response.text());
  if (!response.ok) throw new RequestError(response.status, isJSON ? answer : {});
  return response.status === 204 ? undefined : answer;
};

/**
 * Names the participant in each request to a room. Open mode needs this, because it has no tokens.
 *
 * @param {Send} send
 * @param {string} participantId
 * @returns {Send}
 */
export const asParticipant = (send, participantId) => (path, options) =>
  send(`${path}${path.includes("?") ? "&" : "?"}participantId=${encodeURIComponent(participantId)}`, options);

/**
 * Sends a request to one of `Routes`, such as `TenantRoutes` of api.d.ts.
 *
 * @template {Record<string, { request: object, response: unknown }>} Routes
 * @typedef {<Route extends keyof Routes & string>(
 *   route: Route,
 *   request: Routes[Route]["request"] & { version?: number, key?: string },
 * ) => Promise<Routes[Route]["response"]>} Call
 */

/**
 * Adds types to a `Send`: `call("GET /orders/{order}", { path: { order: id } })`.
 *
 * @template {Record<string, { request: object, response: unknown }>} Routes
 * @param {Send} send
 * @returns {Call<Routes>}
 */
export const typed = (send) => (route, request) => {
  const { path = {}, query = {}, ...rest } = /** @type {{ path?: Record<string, string>, query?: object }} */ (request);
  const [method, template] = route.split(" ");
  const url = template.replace(/\{(\w+)\}/g, (_, name) => encodeURIComponent(path[name]));
  const fields = Object.entries(query)
    .flatMap(([name, values]) => [values ?? []].flat().map((value) => `${name}=${encodeURIComponent(value)}`));
  return send(fields.length > 0 ? `${url}?${fields.join("&")}` : url, { ...rest, method });
};

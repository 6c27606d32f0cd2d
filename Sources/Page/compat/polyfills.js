/**
 * What the pages use, and Safari 15.4, Chrome 100 or Firefox 115 lack. The order page loads it only if the browser needs it.
 *
 * @module
 */

import "./storage.js";

/** @template Target @param {Target} target @param {Record<string, (this: Target, ...values: any[]) => unknown>} methods */
function polyfill(target, methods) {
  for (const [name, value] of Object.entries(methods)) {
    if (!Object(target)[name]) Object.defineProperty(target, name, { value, writable: true, configurable: true });
  }
}

polyfill(Map, {
  groupBy(items, keyOf) {
    const groups = new Map();
    for (const item of items) {
      const key = keyOf(item);
      groups.get(key)?.push(item) ?? groups.set(key, [item]);
    }
    return groups;
  },
});
polyfill(Array.prototype, {
  toReversed() {
    return [...this].reverse();
  },
  toSorted(compare) {
    return [...this].sort(compare);
  },
  toSpliced(start, count, ...items) {
    const copy = [...this];
    copy.splice(start, count, ...items);
    return copy;
  },
  with(index, item) {
    return this.toSpliced(index, 1, item);
  },
});
polyfill(Promise, {
  withResolvers() {
    const resolvers = {};
    const promise = new Promise((resolve, reject) => Object.assign(resolvers, { resolve, reject }));
    return { promise, ...resolvers };
  },
});
polyfill(URL, {
  canParse(url) {
    try {
      return Boolean(new URL(url));
    } catch {
      return false;
    }
  },
});
polyfill(AbortSignal, {
  timeout(millis) {
    const controller = new AbortController();
    setTimeout(() => controller.abort(), millis);
    return controller.signal;
  },
});

for (const name of ["ariaBusy", "ariaCurrent", "ariaDisabled", "ariaExpanded", "ariaLabel", "ariaPressed"]) {
  if (name in Element.prototype) continue;
  const attribute = `aria-${name.slice(4).toLowerCase()}`;
  Object.defineProperty(Element.prototype, name, {
    get() {
      return this.getAttribute(attribute);
    },
    set(value) {
      if (value === null) this.removeAttribute(attribute);
      else this.setAttribute(attribute, value);
    },
  });
}

if (!CSS.supports("selector(:has(a))")) import("./has.js");
if (!CSS.supports("color", "light-dark(red, color(from red xyz calc(x / y) y z))")) import("./accent.js");

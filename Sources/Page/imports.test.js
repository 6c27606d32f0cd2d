/** From the bottom up. A file is in the last layer that it matches. */
const layers = Object.entries({
  base: /^(client|words)\//,
  shared: /^shared\//,
  features: /^(?!client|words|shared)/,
  deskWords: /^desk\/words\//,
  deskData: /^desk\/data\//,
  deskParts: /^desk\/parts\//,
  tabs: /^desk\/(?!words|data|parts)\w+\//,
  setup: /^desk\/setup\//,
  entries: /^(desk\/)?[^/]+$/,
});
const root = new URL(".", import.meta.url);

/** All imports as paths from and to: static ones, lazy ones, and those of types. @returns {string[][]} */
function imports(folder = "") {
  return [...Deno.readDirSync(new URL(folder, root))].flatMap(({ name, isDirectory }) => {
    if (isDirectory) return imports(`${folder}${name}/`);
    const url = new URL(folder + name, root);
    const found = /\.[jt]s$/.test(name)
      ? [...Deno.readTextFileSync(url).matchAll(/(?:from |import[ (])"(\.[^"]+)"/g)]
      : [];
    return found.map(([, path]) => [folder + name, new URL(path, url).href.slice(root.href.length)]);
  });
}

/** @param {string[][]} steps */
function forbidCircles(steps) {
  const next = Map.groupBy(steps.filter(([from, to]) => from !== to), ([from]) => from);
  /** @param {string} from @param {string[]} way */
  const follow = (from, way) => {
    if (way.includes(from)) throw new Error(`a circle: ${[...way.slice(way.indexOf(from)), from].join(" → ")}`);
    for (const [, to] of next.get(from) ?? []) follow(to, [...way, from]);
    next.delete(from);
  };
  for (const from of next.keys()) follow(from, []);
}

Deno.test("no import runs upwards, or from one tab of the desk to another", () => {
  const layer = (/** @type {string} */ path) => layers.findLastIndex(([, pattern]) => pattern.test(path));
  for (const [from, to] of imports()) {
    const isOtherTab = [from, to].every((path) => layers[layer(path)][0] === "tabs") &&
      from.split("/")[1] !== to.split("/")[1];
    if (layer(from) < layer(to) || isOtherTab) throw new Error(`${from} must not import ${to}`);
  }
});

Deno.test("no files, and no folders of the order page, import each other in a circle", () => {
  forbidCircles(imports());
  forbidCircles(imports().map((step) => step.map((path) => path.split("/")[0])));
});

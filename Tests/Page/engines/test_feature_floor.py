"""Guests' pages and the desk use nothing that Safari 15.4, Chrome 100 or Firefox 115 lack, unless they do without it.

MDN's data says what each browser has. What the data does not know is newer than the data, and so too new.
"""

import json
import re
from pathlib import Path

import pytest
import tinycss2

FLOOR = {"safari_ios": 15.4, "chrome_android": 100, "firefox": 115}
PAGES = Path(__file__).parents[3] / "Sources/Page"

# compat/has.js stands in for the first, and a page works without the others.
OPTIONAL_STYLES = """has contain-intrinsic-size container container-type content-visibility field-sizing
forced-color-adjust mask-image overscroll-behavior scrollbar-color scrollbar-width size text-wrap"""
# The data lacks these, or lacks that Safari 15.4 has them.
UNLISTED_STYLES = {"stroke", "stroke-linecap", "stroke-linejoin", "stroke-width", "overflow-wrap: anywhere"}
ALLOWED_STYLES = set(OPTIONAL_STYLES.split()) | UNLISTED_STYLES
# The code asks whether these exist, or works without them.
OPTIONAL_NAMES = """Notification Notification.permission Notification.requestPermission .requestPermission
.showNotification .pushManager .getSubscription .wakeLock .imageSmoothingQuality"""
# The last three are not the platform's members of these names.
ALLOWED_NAMES = {*OPTIONAL_NAMES.split(), ".closeCode", ".marginTop", ".takePhoto"}

# Of the browser that runs the tests: globals, their static members, and the members of their instances.
PLATFORM = """() => Object.getOwnPropertyNames(window).flatMap((name) => {
  const members = (object) => /^[A-Z]/.test(name) && object ? Object.getOwnPropertyNames(object) : [];
  const statics = members(window[name])
    .filter((one) => !["name", "length", "prototype"].includes(one) && /[a-z]/.test(one));
  // Members of one word are mostly our own: `.address`.
  const isCommon = ["Array", "Set", "String", "Response", "HTMLElement"].includes(name);
  const own = members(window[name]?.prototype).filter((one) => isCommon || /[A-Z]/.test(one));
  return [name, ...statics.map((one) => `${name}.${one}`), ...own.map((one) => `.${one}`)];
})"""
NEW_SYNTAX = (
    r"\(\?<[=!]|\bstatic \{|/[gimsuy]*v[gimsuy]*[.,;)]|\bwith \{ type"
    r"|import\.meta\.resolve|\.(?:keys|values|entries)\(\)\.(?!next)\w+"
)


@pytest.fixture(scope="module")
def data() -> dict:
    return json.loads(Path("/usr/share/nodejs/@mdn/browser-compat-data/data.json").read_text())


def is_supported(feature: dict) -> bool:
    def has(statement: dict, version: float) -> bool:
        added = str(statement["version_added"]).lstrip("≤")
        is_plain = not statement.keys() & {"flags", "prefix", "alternative_name"}
        is_added = added == "True" or (added[0].isdigit() and float(added) <= version)
        return (
            is_plain
            and is_added
            and float(str(statement.get("version_removed", "inf")).replace("preview", "inf").lstrip("≤")) > version
        )

    if "__compat" not in feature:
        return any(map(is_supported, feature.values()))
    support = {name: one if isinstance(one, list) else [one] for name, one in feature["__compat"]["support"].items()}
    return all(any(has(statement, version) for statement in support[name]) for name, version in FLOOR.items())


def features(tree: dict, parent: str = ""):
    """Each feature's parent and name, and whether all browsers have it."""
    for name, feature in tree.items():
        if name != "__compat":
            yield parent, name.removesuffix("_static"), is_supported(feature)
            yield from features(feature, name)


def sources(suffix: str) -> dict[str, str]:
    """Without comments."""
    paths = [
        path for path in PAGES.rglob(f"*{suffix}") if not re.search("operator|test|words", str(path.relative_to(PAGES)))
    ]
    return {
        str(path.relative_to(PAGES)): re.sub(r"(?s)/\*\*.*?\*/|(?<!\S)// [^\n]*", "", path.read_text())
        for path in paths
    }


def style_features(content, is_nested: bool = False):
    """Names of properties, functions, selectors and at-rules; `property: keyword`; and what is always too new."""
    previous = None
    for node in tinycss2.parse_blocks_contents(content, skip_comments=True, skip_whitespace=True):
        if node.type == "declaration":
            value = re.sub(r'url\(".*"\)', "", tinycss2.serialize(node.value))
            # A declaration before it is its fallback, unless a variable defers the browser's decision.
            if previous not in (node.name, f"-webkit-{node.name}") or "var(" in value:
                yield from [
                    node.name,
                    *re.findall(r"([\w-]+)\(", value),
                    *re.findall(r"\d(?:[dsl]v|cq|r?lh)\w*|\(\s*from", value),
                ]
                yield from (f"{node.name}: {token.value}" for token in node.value if token.type == "ident")
            previous = node.name
        elif is_nested:
            yield "a nested rule"
        elif node.type == "qualified-rule":
            yield from re.findall(r":([\w-]+)", tinycss2.serialize(node.prelude))
            yield from style_features(node.content, is_nested=True)
        elif node.at_keyword != "supports":
            is_range = node.at_keyword == "media" and re.search("[<>]", tinycss2.serialize(node.prelude))
            yield "a range in a media query" if is_range else node.at_keyword
            yield from style_features(node.content)


def require_none(found: dict[str, set[str]]) -> None:
    lines = sorted(f"{feature} in {file}" for file, features in found.items() for feature in features)
    assert not lines, "\n".join(lines)


def test_styles(data):
    known = list(features(data["css"]))
    allowed = {name for _, name, is_there in known if is_there} | ALLOWED_STYLES
    new_keywords = {f"{parent}: {name}" for parent, name, is_there in known if not is_there} - ALLOWED_STYLES

    def too_new(styles: str) -> set[str]:
        names = {name for name in style_features(styles) if not name.startswith("-")}
        return {name for name in names if (name in new_keywords if ": " in name else name not in allowed)}

    sample = "@media (width < 1px) { a:user-valid { color: light-dark(red, tan); height: 1dvh; overflow: clip; b {} } }"
    assert too_new(sample) == {
        "a range in a media query",
        "user-valid",
        "light-dark",
        "1dvh",
        "overflow: clip",
        "a nested rule",
    }
    sheets = sources(".css") | {
        "conversation/styles.js": (PAGES / "conversation/styles.js").read_text().split("= `")[1].split("`")[0]
    }
    require_none({name: too_new(text) for name, text in sheets.items()})


def test_scripts(data, server, person):
    page = person("Asha").page
    page.goto(f"{server.url}/healthz")
    new = set(page.evaluate(PLATFORM)) - ALLOWED_NAMES
    for parent, name, is_there in features(data["api"] | data["javascript"]["builtins"]):
        if is_there:
            member = re.sub("(.*)_event", r"on\1", name)
            new -= {member, f".{member}", f"{parent}.{name}"}
    scripts = sources(".js")
    polyfills = scripts["compat/polyfills.js"]
    filled = {f".{name}" for name in re.findall(r'"(aria\w+)"', polyfills)}
    for target, body in re.findall(r"(?ms)^polyfill\(([\w.]+), \{(.*?)^\}", polyfills):
        filled |= {f"{'' if '.' in target else target}.{name}" for name in re.findall(r"(?m)^  (\w+)\(", body)}

    def too_new(script: str) -> set[str]:
        code = re.sub(r'"[^"\n]*"|[\w.]+\?\.\(', "", script)
        names = re.findall(r"\b[A-Z]\w+\.\w+", code) + re.findall(r"(?<!\.)\.\w+|(?<![\w.#])\w+(?=[.(])", code)
        return (set(names) & new) | set(re.findall(NEW_SYNTAX, code))

    assert too_new("Object.groupBy(a.union(b).values().map(c), /(?<=a)/); requestIdleCallback(d)") == {
        "Object.groupBy",
        ".union",
        ".values().map",
        "(?<=",
        "requestIdleCallback",
    }
    # The client library also runs in other people's pages, and the worker by itself.
    found = {
        name: too_new(text) - (set() if name.startswith(("client/", "worker")) else filled)
        for name, text in scripts.items()
    }
    require_none(found)

// Shows the state that the demo reports, and sends it the buttons that are pressed.

const find = (selector) => document.querySelector(selector);
const phone = find("#phone iframe");
const words = {
  runs: "runs",
  killed: "killed",
  stops: "hands over",
  starts: "starts",
  cut: "cut off",
};

function make(kind, className, text, ...children) {
  const element = document.createElement(kind);
  if (className) element.className = className;
  element.append(...(text ? [text] : []), ...children);
  return element;
}

const press = (button, name) => fetch("/press", { method: "POST", body: JSON.stringify({ button, name }) });

function makeButton(label, kind, name, title) {
  const button = make("button", kind, label);
  button.type = "button";
  button.title = title;
  button.setAttribute("aria-label", `${label} ${name}`);
  button.onclick = () => press(kind, name);
  return button;
}

/** Creates the card of a process, and returns what updates it. */
function makeProcess({ name }) {
  const isNode = name.startsWith("node");
  const state = make("span", "state");
  const facts = make("p");
  const buttons = [
    makeButton(
      "Kill",
      "kill",
      name,
      "Ends the process at once (SIGKILL). It starts again after 10 s.",
    ),
  ];
  if (isNode) {
    buttons.push(
      makeButton(
        "Cut network",
        "cut",
        name,
        "Nobody can reach this node for 10 s, though it runs.",
      ),
    );
  }
  const card = make(
    "div",
    "",
    "",
    make("b", "", name),
    state,
    ...(isNode ? [facts] : []),
    ...buttons,
  );
  if (isNode) card.style.setProperty("--own", `var(--${name})`);
  find("#processes").append(card);
  return (process, isRestarting) => {
    card.className = `process ${isNode ? "node" : "gateway"} ${process.state}`;
    state.textContent = words[process.state];
    const orders = process.orders === 1 ? "1 open order" : `${process.orders} open orders`;
    const isOnly = process.orders === 1;
    const phones = make(
      "strong",
      "",
      isOnly ? "the phone’s" : "one is the phone’s",
    );
    // Until the visitor joins the next order, the phone shows one that has ended.
    const hasPhone = process.hasPhone && find("#next").hidden;
    facts.replaceChildren(orders, ...(hasPhone ? [phones] : []));
    for (const button of buttons) {
      button.disabled = isRestarting || process.state !== "runs";
    }
  };
}

const processes = new Map();

/** Draws who owns each of the slots. */
function draw(owners) {
  const canvas = find("canvas");
  if (canvas.dataset.owners === owners) return;
  canvas.dataset.owners = owners;
  const context = canvas.getContext("2d");
  const style = getComputedStyle(canvas);
  const probe = make("i");
  canvas.after(probe);
  const colours = [0, 1, 2, 3].map((number) => {
    probe.style.color = `var(--node-${number})`;
    return getComputedStyle(probe).color;
  });
  probe.style.color = "var(--quiet)";
  const quiet = getComputedStyle(probe).color;
  probe.remove();
  context.clearRect(0, 0, 380, 380);
  context.lineWidth = 50;
  let angle = -Math.PI / 2;
  colours.forEach((colour, owner) => {
    const share = 2 * Math.PI * (owners.split(owner).length - 1) /
      owners.length;
    context.strokeStyle = colour;
    context.beginPath();
    context.arc(190, 190, 160, angle, angle += share);
    context.stroke();
  });
  context.textAlign = "center";
  context.fillStyle = style.color;
  context.font = `600 44px ${style.fontFamily}`;
  context.fillText(`${owners.length}`, 190, 190);
  context.fillStyle = quiet;
  context.font = `26px ${style.fontFamily}`;
  context.fillText("slots for orders,", 190, 226);
  context.fillText("by owner", 190, 256);
}

/** Keeps names of processes on one line. */
const unbroken = (text) => text.replaceAll(/(node|gateway)-/g, "$1\u2011");

function showLog(log) {
  const list = find("#log");
  const lines = log.map(({ at, text, tone }) => make("li", tone, "", make("time", "", at), unbroken(text))).reverse();
  // Screen readers read what is new.
  if (list.textContent !== lines.map((line) => line.textContent).join("")) {
    list.replaceChildren(...lines);
  }
}

let isPhoneUsed = false;
// The window loses the focus to a frame in which somebody taps.
addEventListener(
  "blur",
  () => isPhoneUsed ||= document.activeElement === phone,
);

/** The phone follows an order until it is placed, and then the next one, unless the visitor uses it. */
function showPhone({ url, title, isWaiting }, clients) {
  const address = new URL(url);
  address.host = `${location.hostname}:${clients}`;
  if (phone.dataset.url === address.href) {
    find("#party").textContent = isWaiting ? `“${title}” is waiting for you` : `invited by “${title}”`;
    return;
  }
  find("#party").textContent = "";
  find("#next").hidden = !isPhoneUsed;
  const go = () => {
    phone.dataset.url = address.href;
    // A new frame, because only the part after the # may differ.
    phone.src = "about:blank";
    setTimeout(() => phone.src = address.href, 50);
    find("#next").hidden = true;
    isPhoneUsed = false;
  };
  find("#next").onclick = () => {
    phone.blur();
    go();
  };
  if (!isPhoneUsed) go();
}

function show(state) {
  const clients = `${location.protocol}//${location.hostname}:${state.clients}`;
  for (const process of state.processes) {
    if (!processes.has(process.name)) {
      processes.set(process.name, makeProcess(process));
    }
    processes.get(process.name)(process, state.isRestarting);
  }
  find("#restart").disabled = state.isRestarting;
  find("#placed").textContent = state.placed;
  find("#acknowledged").textContent = state.acknowledged.toLocaleString("en");
  // Without a recent comparison, nobody knows.
  const isKnown = state.lost !== null && state.secondsBehind < 15;
  find("#lost").textContent = state.lost || isKnown ? state.lost : "?";
  find("#verdict").className = state.lost ? "bad" : isKnown ? "good" : "unknown";
  find("#verdict").title = state.findings.join("\n") ||
    `Compared with the server ${state.secondsBehind} s ago. Changed by you: ${state.byVisitor}`;
  showLog(state.log);
  const hasGateway = state.processes.some((one) => one.name.startsWith("gateway") && one.state === "runs");
  if (state.phone && hasGateway) showPhone(state.phone, state.clients);
  const desk = find("#desk iframe");
  if (!desk.src && hasGateway) desk.src = `${clients}${state.restaurant}desk`;
  const operator = find("#desk iframe + iframe");
  if (!operator.src && hasGateway) operator.src = `${clients}/operator`;
  draw(state.owners);
}

find("#operator").onclick = ({ target }) => {
  for (const frame of document.querySelectorAll("#desk iframe")) {
    frame.hidden = !frame.hidden;
  }
  target.textContent = find("#desk iframe").hidden ? "Show the desk" : "Show the operators’ page";
};

find("#restart").onclick = () => press("restart");

async function follow() {
  try {
    show(await (await fetch("/state")).json());
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    find("#lost").textContent = "?";
    find("#verdict").className = "unknown";
    find("header p").textContent = "The demo has ended. Its last words are in the terminal.";
  }
  setTimeout(follow, 300);
}
follow();

"""The client library as an npm package: packed, installed without a registry, and used in Node."""

import pathlib
import shutil
import tempfile

from server import HOST, ROOT, NotReady, Wrong, call, expect, serving

PROGRAM = """
import { createRequire } from "node:module";
import { Room } from "stonepot";
import "stonepot/conversation";
import "stonepot/dictation";
import "stonepot/fulfilment";
import "stonepot/invoices";
import "stonepot/placed";
import "stonepot/requests";
import "stonepot/sitting";
import "stonepot/visits";

const WebSocket = globalThis.WebSocket ?? createRequire(import.meta.url)("/usr/share/nodejs/ws");
const open = (id) => new Room(process.argv[2], { participant: { id, name: id }, WebSocket });
const [asha, ravi] = [open("asha"), open("ravi")];
await asha.join({ tenantId: "test", circleId: "test" });
await ravi.join();
await asha.addItem({ dishName: "Dal", dishType: "veg", price: 249.5 });
while (ravi.order?.total !== 249.5) await new Promise((resolve) => setTimeout(resolve, 10));
asha.close();
ravi.close();
"""


def do(command, folder):
    answer = call(command, cwd=folder)
    expect(answer.returncode == 0, f"{' '.join(command)}: {answer.stderr or answer.stdout}")


def run(options, _):
    """Returns whether two clients in Node see the same order."""
    for program in ("node", "npm"):
        if shutil.which(program) is None:
            raise NotReady(f"{program} is missing")
    with tempfile.TemporaryDirectory(prefix="stonepot-conformance-") as folder, serving(options.server) as port:
        try:
            do(["npm", "pack", "--silent", "--pack-destination", folder], ROOT / "Sources/Page/client")
            [package] = pathlib.Path(folder).glob("stonepot-*.tgz")
            do(["npm", "install", "--offline", "--no-audit", "--no-fund", str(package)], folder)
            pathlib.Path(folder, "order.mjs").write_text(PROGRAM, encoding="utf-8")
            do(["node", "order.mjs", f"ws://{HOST}:{port}/parties/collaborative_order/room"], folder)
        except Wrong as error:
            print(f"FAILED  package: {error}")
            return False
    print("ok      package: installed without a registry, and used by Node")
    return True

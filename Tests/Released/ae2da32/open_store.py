#!/usr/bin/env -S python3 -B
"""Opens a store that this release has filled with the given, later one: all is there, and goes on.

usage: open_store.py BINARY DIR

Exit codes and DIR/corrected.txt are as in ../c0662b7/open_store.py.
"""

import contextlib
import gzip
import json
import pathlib
import re
import shutil
import sqlite3
import sys
import tempfile

import story
from kit import DAY, JSON, Outside, common

from c0662b7 import open_store as earlier
from d3dd29f import open_store as previous


def prepared(file: pathlib.Path, outside: Outside, ago: int = 0) -> tuple[JSON, earlier.Mover]:
    """As in d3dd29f. Also, the closed dates stay around the evening."""
    expected, shifted = previous.prepared(file, outside, ago)
    old, new = (story.closed_dates(one["keep"]["began"]).values() for one in (json.loads(file.read_text()), expected))
    dates = dict(zip(old, new, strict=True))

    def dated(value: JSON) -> JSON:
        return re.sub("|".join(dates), lambda found: dates[found[0]], value) if isinstance(value, str) else value

    return json.loads(dated(json.dumps(expected))), lambda value: dated(shifted(value))


def aged(source: pathlib.Path, copy: str, outside: Outside) -> tuple[JSON, earlier.Mover]:
    """Copies the store as if it had been filled 400 days ago at noon, and so within one day."""
    expected, moved = prepared(source / "expected.json", outside, 400 * DAY + common.millis() % DAY - DAY // 2)
    earlier.moved_sqlite(source / "stonepot.sqlite", copy, moved)
    return expected, moved


class Opening(earlier.Opening):
    def later(self, outside: Outside) -> None:
        """After more than a year, with the sales rollup that the release has built meanwhile. It is migrated first."""
        file = f"{self.folder}/later.sqlite"
        expected, moved = aged(self.source, file, outside)
        row = json.loads(moved((self.source / "rollup.json").read_text())) | {"day": expected["madeAt"] // DAY}
        with contextlib.closing(sqlite3.connect(file)) as connection, connection:
            connection.execute("INSERT INTO sales_rollups VALUES (:tenant, :day, :currency, :claim, :facts)", row)
        self.command("later", "store", "migrate", "--store", f"sqlite:{file}")
        self.serving("later", f"sqlite:{file}", outside, lambda api: story.a_year_later(api, expected))


def body(binary: str, source: str) -> int:
    with tempfile.TemporaryDirectory(prefix="stonepot-kit-") as folder:
        shutil.copytree(source, folder, dirs_exist_ok=True)
        file = pathlib.Path(folder, "stonepot.sqlite.gz")
        file.with_suffix("").write_bytes(gzip.decompress(file.read_bytes()))
        return earlier.body(binary, folder)


if __name__ == "__main__":
    vars(earlier).update(prepared=prepared, Opening=Opening)
    sys.exit(common.main(body, "BINARY DIR"))

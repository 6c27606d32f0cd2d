import os
import subprocess

import pytest

BUILT = os.environ["BUILT"]
SMALL = ["--rooms", "4", "--rate", "20"]


def drill(*arguments: str):
    return subprocess.run(
        ["/usr/bin/timeout", "600", BUILT, "drill", *arguments], capture_output=True, text=True, check=False
    )


@pytest.fixture(autouse=True)
def own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    monkeypatch.setenv("CLUSTER_FOLDER", str(tmp_path))
    monkeypatch.setenv("STONEPOT", BUILT)

#!/usr/bin/env python3
"""Credentials for drills. `cluster/tokens.py ROOM…` prints a token for each room, one per line."""

import os
import sys
from pathlib import Path

import import_paths  # noqa: F401

from blackbox.credentials import sign_token


def secret(name: str) -> str:
    """`admin` or `token`, from where cluster/local keeps them."""
    return Path(os.environ["CLUSTER_FOLDER"], "secrets", name).read_text()


def room_token(room: str, participant: str) -> str:
    return sign_token(secret("token"), room, participant)


if __name__ == "__main__":
    for room in sys.argv[1:]:
        print(room_token(room, "drill"))

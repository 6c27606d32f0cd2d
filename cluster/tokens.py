#!/usr/bin/env python3
"""Credentials for drills. `cluster/tokens.py ROOM…` prints a token for each room, one per line."""

import base64
import hmac
import json
import os
import sys
import time
from pathlib import Path


def secret(name: str) -> str:
    """`admin` or `token`, from where cluster/local keeps them."""
    return Path(os.environ["CLUSTER_FOLDER"], "secrets", name).read_text()


def room_token(room: str, participant: str) -> str:
    """A token that lasts an hour."""
    claims = {"sub": participant, "room": room, "exp": int(time.time()) + 3600}
    signed = ".".join(encoded(json.dumps(part).encode()) for part in ({"alg": "HS256"}, claims))
    return f"{signed}.{encoded(hmac.digest(secret('token').encode(), signed.encode(), 'sha256'))}"


def encoded(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


if __name__ == "__main__":
    for room in sys.argv[1:]:
        print(room_token(room, "drill"))

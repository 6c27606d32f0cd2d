"""Tokens, secrets and certificates."""

import base64
import hmac
import json
import secrets
import time
from pathlib import Path

from blackbox.process import run


def sign_token(secret: str, room: str, participant: str) -> str:
    """A room token that lasts an hour."""

    def encode(data: bytes) -> str:
        return base64.urlsafe_b64encode(data).rstrip(b"=").decode()

    claims = {"sub": participant, "room": room, "exp": int(time.time()) + 3600}
    signed = ".".join(encode(json.dumps(part).encode()) for part in ({"alg": "HS256", "typ": "JWT"}, claims))
    return f"{signed}.{encode(hmac.digest(secret.encode(), signed.encode(), 'sha256'))}"


def token_mode(folder: Path) -> dict[str, str]:
    """Writes new secrets where cluster/local would, and returns the variables of a server that uses them."""
    (folder / "secrets").mkdir(mode=0o700, parents=True, exist_ok=True)
    (folder / "secrets/admin").write_text(admin := secrets.token_hex(32))
    (folder / "secrets/token").write_text(secret := secrets.token_hex(32))
    return {"STONEPOT_AUTH": "token", "STONEPOT_ADMIN_TOKEN": admin, "STONEPOT_TOKEN_SECRET": secret}


def make_certificate(folder: Path | str, certificate: str = "server.pem", key: str = "server.key") -> tuple[str, str]:
    """Creates a self-signed certificate for this machine's local names and its key, and returns their paths."""
    certificate, key = f"{folder}/{certificate}", f"{folder}/{key}"
    kind = ["-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2"]
    names = ["-subj", "/CN=localhost", "-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1"]
    run("openssl", "req", *kind, *names, "-keyout", key, "-out", certificate, timeout=60)
    Path(key).chmod(0o600)
    return certificate, key

"""HTTP requests. A body is sent as JSON, unless it is bytes."""

import contextlib
import http.client
import json
import ssl
import urllib.parse
from dataclasses import dataclass
from typing import Any

Json = dict[str, Any]


class StatusError(AssertionError):
    """A response with a status from 300 on."""


@dataclass
class Response:
    status: int
    headers: http.client.HTTPMessage
    content: bytes

    @property
    def text(self) -> str:
        return self.content.decode()

    def json(self) -> Json:
        return json.loads(self.content) if self.content else {}


class Client:
    def __init__(
        self,
        url: str,
        token: str = "",
        timeout: float = 600,
        tls: ssl.SSLContext | None = None,
        keep_alive: bool = False,
    ) -> None:
        """The URL's path is a prefix of all paths. With `keep_alive`, timings do not include connecting."""
        _, host, self.prefix, *_ = urllib.parse.urlsplit(url)
        self.token, self.keep_alive = token, keep_alive
        self.connection = (
            http.client.HTTPSConnection(host, timeout=timeout, context=tls)
            if tls
            else http.client.HTTPConnection(host, timeout=timeout)
        )

    def open(
        self, method: str, path: str, body: object = None, token: str | None = None, **headers: str
    ) -> http.client.HTTPResponse:
        """Returns the response unread, for streams. Headers are named like `content_type`."""
        if bearer := self.token if token is None else token:
            headers["authorization"] = f"Bearer {bearer}"
        if body is not None and not isinstance(body, bytes):
            body = json.dumps(body).encode()
            headers.setdefault("content_type", "application/json")
        headers = {name.replace("_", "-"): value for name, value in headers.items()}
        self.connection.request(method, self.prefix + path, body, headers)
        return self.connection.getresponse()

    def send(self, method: str, path: str, body: object = None, token: str | None = None, **headers: str) -> Response:
        """Returns a response of any status."""
        with contextlib.nullcontext() if self.keep_alive else contextlib.closing(self.connection):
            response = self.open(method, path, body, token, **headers)
            return Response(response.status, response.headers, response.read())

    def request(self, method: str, path: str, body: object = None, token: str | None = None, **headers: str) -> Json:
        """Returns the JSON of a successful response, or nothing if it has another type."""
        response = self.send(method, path, body, token, **headers)
        if response.status >= http.HTTPStatus.MULTIPLE_CHOICES:
            raise StatusError(f"{method} {path}: {response.status} {response.text}")
        return response.json() if "json" in response.headers.get("content-type", "") else {}

    def is_ready(self, path: str = "/readyz") -> bool:
        with contextlib.suppress(OSError, http.client.HTTPException):
            return self.send("GET", path).status == http.HTTPStatus.OK
        return False

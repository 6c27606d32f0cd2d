"""An HTTP client that keeps its connection, so that its timings are the server's."""

import http.client
import json
import urllib.parse
from typing import Any


class StatusError(Exception):
    """A response with a status from 300 on."""


class Client:
    def __init__(self, url: str, token: str = "") -> None:
        self.connection = http.client.HTTPConnection(urllib.parse.urlsplit(url).netloc, timeout=600)
        self.token = token

    def request(self, method: str, path: str, body: object = None, token: str | None = None) -> dict[str, Any]:
        """Returns the response's JSON, or nothing if it has another type."""
        bearer = self.token if token is None else token
        headers = {"authorization": f"Bearer {bearer}"} if bearer else {}
        self.connection.request(method, path, None if body is None else json.dumps(body), headers)
        response = self.connection.getresponse()
        content = response.read()
        if response.status >= http.HTTPStatus.MULTIPLE_CHOICES:
            raise StatusError(f"{method} {path}: {response.status} {content[:300]!r}")
        return json.loads(content) if "json" in response.headers.get("content-type", "") else {}

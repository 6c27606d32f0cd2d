"""An HTTP server on loopback, for stand-ins of the services that the program calls."""

import contextlib
import threading
from collections.abc import Callable
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlsplit


@dataclass
class Request:
    method: str
    path: str
    query: dict[str, str]
    headers: dict[str, str]
    """Names are in lower case."""
    body: bytes
    port: int
    """The other end of the connection."""


@dataclass
class Response:
    status: int = 200
    """0: the connection ends without a response."""
    body: str = ""
    headers: dict[str, str] = field(default_factory=dict)


class HTTPServer(ThreadingHTTPServer):
    """It runs from its creation to `stop` or the end of a `with` block, with a thread for each request."""

    def __init__(self, respond: Callable[[Request], Response], port: int = 0) -> None:
        super().__init__(("127.0.0.1", port), Handler)
        self.respond, self.url = respond, f"http://127.0.0.1:{self.server_port}"
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def __exit__(self, *_: object) -> None:
        self.stop()

    def stop(self) -> None:
        self.shutdown()
        self.server_close()


class Handler(BaseHTTPRequestHandler):
    server: HTTPServer

    def do_GET(self) -> None:
        url = urlsplit(self.path)
        headers = {name.lower(): value for name, value in self.headers.items()}
        query = dict(parse_qsl(url.query, keep_blank_values=True))
        body = self.rfile.read(int(headers.get("content-length") or 0))
        response = self.server.respond(Request(self.command, url.path, query, headers, body, self.client_address[1]))
        if response.status:
            self.send_response(response.status)
            for name, value in ({"Content-Type": "application/json"} | response.headers).items():
                self.send_header(name, value)
            self.send_header("Content-Length", str(len(response.body.encode())))
            # The client may have ended.
            with contextlib.suppress(ConnectionError):
                self.end_headers()
                self.wfile.write(response.body.encode())

    do_POST = do_GET

    def log_message(self, *_: object) -> None:
        """Writes nothing."""

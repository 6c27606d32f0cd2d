"""A bad network."""

import contextlib
import socket
import threading
import time

from blackbox.ports import free_port
from blackbox.server import Server


class Tunnel:
    """A TCP proxy between browsers and a server. It can be slow or stop passing data."""

    def __init__(self, server: Server, delay: float = 0) -> None:
        self.port = free_port()
        self.delay = delay
        self.is_open = threading.Event()
        self.is_open.set()
        self.target = server.port
        self.listener = socket.create_server(("127.0.0.1", self.port))
        threading.Thread(target=self.listen, daemon=True).start()

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def listen(self) -> None:
        with self.listener as listener:
            while True:
                near, _ = listener.accept()
                try:
                    far = socket.create_connection(("127.0.0.1", self.target))
                except ConnectionRefusedError:
                    # The test has ended, and so has its server.
                    near.close()
                    return
                for one, other in [(near, far), (far, near)]:
                    threading.Thread(target=self.carry, args=(one, other), daemon=True).start()

    def carry(self, source: socket.socket, sink: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(1 << 16):
                time.sleep(self.delay)
                self.is_open.wait()
                sink.sendall(data)
            sink.shutdown(socket.SHUT_WR)

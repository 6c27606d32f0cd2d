"""A load balancer, or a bad network."""

import contextlib
import socket
import threading
import time

from blackbox.ports import free_port


class Tunnel:
    """A TCP proxy that tries its target ports in turn. It can be slow or stop passing data."""

    def __init__(self, *targets: int, port: int | None = None, delay: float = 0) -> None:
        self.targets, self.port, self.delay = targets, port or free_port(), delay
        self.url = f"http://127.0.0.1:{self.port}"
        # Further seconds for data that contains a key, such as a request's path.
        self.delays: dict[bytes, float] = {}
        self.is_open = threading.Event()
        self.is_open.set()
        self.listener = socket.create_server(("127.0.0.1", self.port))
        threading.Thread(target=self.listen, daemon=True).start()

    def listen(self) -> None:
        while True:
            near, _ = self.listener.accept()
            self.targets = self.targets[1:] + self.targets[:1]
            threading.Thread(target=self.forward, args=(near, self.targets), daemon=True).start()

    def forward(self, near: socket.socket, targets: tuple[int, ...]) -> None:
        with near:
            for target in targets:
                with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", target)) as far:
                    responses = threading.Thread(target=self.carry, args=(far, near), daemon=True)
                    responses.start()
                    self.carry(near, far)
                    responses.join()
                    return

    def carry(self, source: socket.socket, sink: socket.socket) -> None:
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            try:
                while data := source.recv(1 << 16):
                    time.sleep(self.delay + sum(seconds for key, seconds in self.delays.items() if key in data))
                    self.is_open.wait()
                    sink.sendall(data)
            finally:
                sink.shutdown(socket.SHUT_WR)

"""Ports for servers that are restarted, or whose address others need in advance."""

import secrets
import socket

# Below the ephemeral range, so no outgoing connection takes one.
PORTS = range(15000, 32000)

_reservations: list[socket.socket] = []


def free_port() -> int:
    """Returns a port that no other caller on this machine gets while this process runs."""
    while True:
        port = secrets.choice(PORTS)
        # The UDP port of the same number is the lock, also for the Swift tests.
        reservation = socket.socket(type=socket.SOCK_DGRAM)
        try:
            reservation.bind(("127.0.0.1", port))
            with socket.socket() as probe:
                probe.bind(("127.0.0.1", port))
        except OSError:
            reservation.close()
        else:
            _reservations.append(reservation)
            return port

"""What tests, drills and benchmarks need to use the built program from outside. It needs only the standard library."""

from blackbox.polling import until
from blackbox.ports import free_port
from blackbox.server import Server
from blackbox.tunnel import Tunnel

__all__ = ["Server", "Tunnel", "free_port", "until"]

"""What tests, drills and benchmarks need to use the built program from outside. It needs only the standard library."""

from blackbox.client import Client
from blackbox.polling import until
from blackbox.ports import free_port
from blackbox.process import Process, ProcessError
from blackbox.server import Server, start_cluster
from blackbox.tunnel import Tunnel

__all__ = ["Client", "Process", "ProcessError", "Server", "Tunnel", "free_port", "start_cluster", "until"]

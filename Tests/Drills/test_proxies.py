"""The proxies of the built-in drills, through cluster/proxies, between real sockets."""

import select
import socket
import time

import pytest

from blackbox import until
from blackbox.process import ROOT, run

PEERS, STORE, OFFSET = 13600, 13650, 20
HELLO = b"\0\0\0\x16\x01\x04SPOT\x01\x01\x01c\x80\x08\x02id\x06node-2"


def proxies(*command: str):
    return run(ROOT / "cluster/proxies", *command)


@pytest.fixture(autouse=True)
def running(monkeypatch):
    monkeypatch.setenv("PEER_PORT", str(PEERS))
    monkeypatch.setenv("POSTGRES_PORT", str(STORE))
    socket.setdefaulttimeout(300)
    proxies("up")
    yield
    proxies("down")
    socket.setdefaulttimeout(None)


def connect(port, listener, first=b"hi"):
    client = socket.create_connection(("127.0.0.1", port))
    client.sendall(first)
    server, _ = listener.accept()
    assert server.recv(100) == first
    return client, server


def is_silent(end):
    return not select.select([end], [], [], 0.2)[0]


def is_refused(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) != 0


def test_a_cut_holds_back_what_a_peer_sends_to_any_other():
    with socket.create_server(("127.0.0.1", PEERS + OFFSET)) as listener:
        client, server = connect(PEERS, listener, HELLO)
        proxies("cut", "node-2", "talk")
        client.sendall(b"late")
        client.close()
        until(lambda: proxies("dropped", "node-2") == "1")
        assert is_silent(server)
        proxies("mend", "node-2")
        assert server.makefile("rb").read() == b"late"


def test_the_port_of_a_dead_peer_refuses_connections_until_it_is_back():
    with socket.create_server(("127.0.0.1", PEERS + OFFSET)) as listener:
        client, server = connect(PEERS, listener, HELLO)
    server.close()
    assert client.recv(1) == b""
    assert is_refused(PEERS)
    with socket.create_server(("127.0.0.1", PEERS + OFFSET)):
        until(lambda: not is_refused(PEERS))


def test_the_store_notices_a_session_that_was_given_up_only_when_it_sends():
    with socket.create_server(("127.0.0.1", STORE)) as listener:
        client, server = connect(STORE + OFFSET, listener)
        proxies("delay", "node-1", "0.3")
        start = time.monotonic()
        server.sendall(b"slow")
        assert client.recv(100) == b"slow"
        assert time.monotonic() - start >= 0.3
        proxies("cut", "node-1", "store")
        client.sendall(b"lost")
        client.shutdown(socket.SHUT_WR)
        assert client.recv(1) == b""
        proxies("mend", "node-1")
        assert is_silent(server)
        server.sendall(b"timeout")
        assert server.recv(100) == b""

"""Measures requests to a tenant's records over HTTP/2, on a SQLite file or on PostgreSQL."""

from blackbox.credentials import make_certificate

from . import clusters, servers

POSTGRES = "stonepot-postgres"


def measure(name, command, scratch, load, seconds, arguments, postgres):
    """Runs the load once against a new server with an empty store."""
    certificate, _ = make_certificate(scratch)
    used = postgres.cpu_seconds if name == POSTGRES else lambda: 0
    words = {"postgres": postgres.new_database()} if name == POSTGRES else {}
    with servers.running(name, command, scratch, "/readyz", authority=certificate, **words) as (server, port, _):
        return clusters.Cluster(0, scratch, "", [server], [port]).drive(load, arguments, seconds, used, certificate)

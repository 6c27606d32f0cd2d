"""Whole orders with k6 and benchmarks/k6-order.js, on a server in token mode."""

import secrets

from server import HOST, ROOT, call, serving


def run(options, _):
    token = secrets.token_hex()
    with serving(options.server, "--auth=token", "--token-secret", secrets.token_hex(), "--admin-token", token) as port:
        variables = [f"--env={one}" for one in (f"URL=http://{HOST}:{port}", f"ADMIN_TOKEN={token}", "SECONDS=5")]
        command = ["k6", "run", "--quiet", "--no-usage-report", "--address=", "--include-system-env-vars=false"]
        result = call([*command, *variables, ROOT / "benchmarks/k6-order.js"], limit=180)
    print(f"FAILED  k6: {result.stdout}{result.stderr}" if result.returncode else "ok      whole orders with k6")
    return result.returncode == 0

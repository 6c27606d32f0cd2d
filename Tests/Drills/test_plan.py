"""The fault plans of cluster/plan."""

import functools
import hashlib
import subprocess
from pathlib import Path

import pytest

PLAN = Path(__file__).resolve().parents[2] / "cluster/plan"
# Those of the drill `seeded`.
SEEDS = range(1, 21)
ENDS = {
    "start": {"kill", "stop"},
    "thaw": {"freeze"},
    "clock-right": {"clock-ahead", "clock-back"},
    "well": {"full", "slow"},
    "mend": {"cut-talk", "cut-store"},
    "leave": {"crowd"},
}


@functools.cache
def plan(seed, *arguments: str):
    return subprocess.check_output([PLAN, str(seed), *arguments], text=True)


def test_a_seed_keeps_its_plan():
    plans = "".join(plan(seed, store) for store in ("sqlite", "postgres") for seed in range(1, 11))
    assert hashlib.sha256(plans.encode()).hexdigest().startswith("65b1b7fd37da7406")
    for seed in range(1, 11):
        assert plan(seed, "postgres", "--rounds").startswith(plan(seed, "postgres"))


@pytest.mark.parametrize(
    ("store", "option", "seeds", "expected"),
    [
        ("sqlite", "--rounds", SEEDS, {"cut-talk"}),
        ("postgres", "--rounds", SEEDS, {"cut-talk", "cut-store", "crowd"}),
        ("postgres", "--outages", [1, 2], {"cut-store", "crowd"}),
    ],
)
def test_each_round_ends_its_faults(store, option, seeds, expected):
    plans = [plan(seed, store, option).strip().split("\n\n") for seed in seeds]
    seen = set()
    for actions in (each for rounds in plans for each in rounds):
        faults = {}
        for _, action, name in map(str.split, actions.splitlines()):
            seen.add(action)
            if action in ENDS:
                assert faults.pop(name) in ENDS[action]
            elif action != "restart":
                assert name not in faults
                faults[name] = action
        assert not faults
    assert seen & (ENDS["mend"] | ENDS["leave"]) == expected
    assert any(len(set(rounds)) < len(rounds) for rounds in plans)

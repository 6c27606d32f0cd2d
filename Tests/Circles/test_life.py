"""People, strangers, staff and an agent act in random order over months, and the server must agree with the model."""

import os
import tempfile
from collections.abc import Iterable

import member_actions  # noqa: F401
import order_actions  # noqa: F401
import pytest
from checks import check, check_store
from world import ACTIONS, NotApplicable, World

from blackbox.client import StatusError
from blackbox.postgres import Postgres

REPLAY = os.environ.get("STONEPOT_SEED")
SEEDS = [int(REPLAY)] if REPLAY else range(1, 1 + int(os.environ.get("ROUNDS") or 1))
MIN_STEPS, MAX_STEPS, POSTGRES_STEPS = 200, 1000, 100


def step(world: World, missing: set[str]) -> None:
    # What has not happened yet is preferred, more so as the run goes on.
    urgency = 200 * (len(world.steps) / MIN_STEPS) ** 4
    weights = [weight + (urgency if name in missing else 0) for name, (*_, weight) in ACTIONS.items()]
    if len(world.steps) > MIN_STEPS:
        # What is still missing needs a rare action first.
        weights = [urgency if name in missing else 1 for name in ACTIONS]
    (name,) = world.random.choices(list(ACTIONS), weights)
    function, arguments, _ = ACTIONS[name]
    world.steps.append(f"{len(world.steps)}. {name}:")
    try:
        function(world, *arguments)
        missing.discard(name)
        check(world)
    except NotApplicable:
        world.steps.pop()
    except StatusError as refusal:
        world.expect(f"{name} and its checks succeed", refusal, "success")


def live(world: World, min_steps: int, required: Iterable[str]) -> None:
    """Goes on until each of the required actions has taken effect."""
    missing = set(required)
    with world:
        try:
            world.open(os.environ["BUILT"])
            world.populate()
            while len(world.steps) <= (MAX_STEPS if missing and not world.faults else min_steps):
                step(world, missing)
            check_store(world)
        finally:
            print(*world.steps, f"STONEPOT_SEED={world.seed}", *world.faults.values(), sep="\n")
    assert not world.faults, next(iter(world.faults.values()))
    assert not missing, "these actions have never taken effect"


@pytest.mark.parametrize("seed", SEEDS)
def test_a_life_on_sqlite(seed, tmp_path):
    live(world := World(seed, tmp_path), MIN_STEPS, ACTIONS)
    assert {"an event", "a message", "a push"} <= world.checked_sources


if REPLAY or len(SEEDS) > 1:

    def test_a_short_life_on_postgres(tmp_path):
        # PostgreSQL's user cannot enter the folders of pytest.
        with tempfile.TemporaryDirectory() as folder, Postgres(folder) as postgres:
            live(World(SEEDS[0], tmp_path, postgres.url), POSTGRES_STEPS, ["erase (customer)"])

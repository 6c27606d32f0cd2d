"""Importing this lets the scripts here find `blackbox` and the providers' stand-ins."""

import sys
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parents[1] / "Tests" / name) for name in ("Support", "Payments")]

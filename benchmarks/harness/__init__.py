"""What the benchmarks share. Importing it lets them find `blackbox`, and the helpers of tests and drills."""

import sys
from pathlib import Path

FOLDERS = "Tests/Support", "Tests/Payments", "Tests/Page", "cluster"
sys.path += [str(Path(__file__).resolve().parents[2] / folder) for folder in FOLDERS]

"""Helpers shared by the Python tests and benchmarks. docs/dev/testing.md has an overview.

Importing this package also makes the demonstration's generators, the tools for the chain and the
sandbox importable, because tests build their input with them."""
import sys
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parents[2] / folder)
             for folder in ("tools/demo", "tools/cluster", "tools/drill", "sandbox")]

"""For web/tests/desk/motions.test.js: the bank of desk_seal.py, with its signing service."""
from desk_seal import prepare

__all__ = ["prepare"]

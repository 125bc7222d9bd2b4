"""Under AddressSanitizer a process keeps freed memory in quarantine and reserves terabytes of
addresses. Checks of memory use therefore apply to the plain build only."""
import functools
import os
from pathlib import Path


@functools.cache
def is_sanitized():
    program = Path(os.environ.get("GUZHENG", Path(__file__).parents[2] / "build/guzheng"))
    # Every build names __asan_init, because pdf_read.c refers to it weakly.
    return b"__asan_report_load" in program.read_bytes()

"""Environment variables that choose a program's clock. with_clock.py sets that of the script."""
import os

# The script's own clock, for a program that does not inherit it or cannot run under libfaketime.
SCRIPT_CLOCK = {name: os.environ.get(name, "")
                for name in ("LD_PRELOAD", "GUZHENG_TEST_SHIFT", "ASAN_OPTIONS")}
# The machine's clock, which a download needs to accept the server's certificate.
MACHINE_CLOCK = {"LD_PRELOAD": ""}
# The LD_PRELOAD under which FAKETIME counts from the script's clock.
WITH_FAKETIME = f"{SCRIPT_CLOCK['LD_PRELOAD']} /usr/$LIB/faketime/libfaketimeMT.so.1".strip()

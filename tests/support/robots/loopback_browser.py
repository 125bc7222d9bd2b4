"""A Chromium that resolves the test sites to this machine, and cannot resolve any other site."""

from pathlib import Path

from support.browser import need_browser

# An unassigned address (RFC 5737), which the robot can use without a name lookup.
FAR_ADDRESS = "192.0.2.1"
RULES = (
    f"MAP *.test 127.0.0.1, MAP {FAR_ADDRESS} 127.0.0.1, MAP * ~NOTFOUND, "
    "EXCLUDE 127.0.0.1, EXCLUDE localhost, EXCLUDE *.localhost"
)


def write_chromium_wrapper(folder, without_headless_shell=False):
    """Writes a Chromium wrapper that resolves only the test sites, and returns its path for
    --browser. With `without_headless_shell`, the robot finds only the full Chromium."""
    need_browser()
    program = Path(folder) / ("whole-chromium" if without_headless_shell else "chromium")
    for ending in [""] if without_headless_shell else ["", "-headless-shell"]:
        real, script = Path(f"/usr/bin/chromium{ending}"), Path(f"{program}{ending}")
        if real.exists():
            script.write_text(
                f'#!/bin/sh\nexec {real} --no-proxy-server --host-resolver-rules="{RULES}" "$@"\n'
            )
            script.chmod(0o755)
    return program

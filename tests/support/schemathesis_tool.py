"""Installs Schemathesis in its own virtual environment, and holds its two runs' shared settings."""
import os
import subprocess
import sys
from pathlib import Path

from support.clock import MACHINE_CLOCK


VERSION = "4.32.5"
VENV = Path(os.environ.get("SCHEMATHESIS_VENV", "build/schemathesis"))
INSTALL_S, RUN_S = 120, 150
EXAMPLES = os.environ.get("SCHEMATHESIS_EXAMPLES", "25")
# The Schemathesis check to skip: the bank may refuse a request that fits the schema, because each
# kind of record has configurable rules.
LEFT_OUT = "positive_data_acceptance"


def install():
    """Installs Schemathesis if needed, and returns its path, or None if it cannot be installed."""
    program = VENV / "bin/schemathesis"
    mark = VENV / f"installed-{VERSION}"
    if mark.exists():
        return program
    try:
        subprocess.run([sys.executable, "-m", "venv", VENV], check=True, capture_output=True,
                       timeout=INSTALL_S)
        subprocess.run([VENV / "bin/pip", "install", "-q", "--no-compile",
                        f"schemathesis=={VERSION}"], check=True, env=os.environ | MACHINE_CLOCK,
                       capture_output=True, timeout=INSTALL_S)
    except (OSError, subprocess.SubprocessError) as e:
        print(f"skipped: schemathesis {VERSION} cannot be installed ({type(e).__name__})")
        return None
    mark.touch()
    return program

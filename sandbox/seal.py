#!/usr/bin/env python3
"""The signing service by itself, which run.py has among the others. Without a port it only makes its
authority, STATE/seal/root.pem, which a bank has to know before it starts."""
import argparse
from pathlib import Path

from oldsystems.faults import Faults
from oldsystems.seal import SealService
from oldsystems.web import serve


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--state", type=Path, required=True)
    parser.add_argument("--port", type=int)
    parser.add_argument("--behaviour", type=Path, help="faults, read when it changes")
    options = parser.parse_args()
    service = SealService(options.state, Faults(options.behaviour))
    server = serve(options.port, service.respond) if options.port else None
    print(service.authority.root()[0], flush=True)
    if server:
        server.serve_forever()


if __name__ == "__main__":
    main()

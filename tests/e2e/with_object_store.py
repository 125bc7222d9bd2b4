#!/usr/bin/env python3
"""Runs another test with the originals of bank and platform in an S3 store:
`with_object_store.py SCRIPT [ARGUMENT…]`."""
import runpy
import sys
from pathlib import Path

from support.consortium import Consortium
from support.object_stores import MotoStore, set_rows


def main():
    start_program = Consortium.start_program
    with MotoStore() as store:
        def start_with_store(chain, name, role, config, *more, **named):
            if role in ("bank", "court"):
                set_rows(Path(config), **store.rows)
            return start_program(chain, name, role, config, *more, **named)

        Consortium.start_program = start_with_store
        del sys.argv[0]
        try:
            runpy.run_path(sys.argv[0], run_name="__main__")
        except SystemExit as end:
            if end.code:
                raise
        sys.exit(0 if store.blobs() else "no original has reached the store")


if __name__ == "__main__":
    main()

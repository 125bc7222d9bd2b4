#!/usr/bin/env python3
"""A script, its files and the programs that it starts share the clock of with_clock.py."""
import os
import subprocess
import tempfile
import time
from datetime import datetime

from support.clock import WITH_FAKETIME
from support.consortium import Checks, Consortium
from support.waiting import settle

START_S = datetime.fromisoformat(os.environ["GUZHENG_TEST_START"] + "+08:00").timestamp()
HOUR_S, DAY_S = 3600, 86400
check = Checks()


def check_time(what, seconds, ahead_s=0):
    check(what, -1 <= float(seconds) - ahead_s - START_S < HOUR_S, seconds)


def output(*command, **variables):
    return subprocess.check_output(command, text=True, env=os.environ | variables).strip()


def main():
    check_time("the script", time.time())
    check_time("Node", output("node", "-p", "Date.now() / 1000"))
    check_time("libfaketime counts from it",
               output("date", "+%s", LD_PRELOAD=WITH_FAKETIME, FAKETIME="+1d"), DAY_S)
    with tempfile.NamedTemporaryFile() as file:
        check_time("a new file", os.stat(file.name).st_mtime)
        os.utime(file.name, (0, START_S - DAY_S))
        check_time("a file that was dated back", os.fstat(file.fileno()).st_mtime, -DAY_S)
    check("an older file keeps its time",
          int(os.stat(os.__file__).st_mtime) == int(output("date", "+%s", "-r", os.__file__,
                                                           LD_PRELOAD="")))
    with Consortium() as chain:
        chain.start_all()
        chain.submit(chain.batch(loans=1)[0], wait=False)
        settle()
        check_time("the courts' cosignatures", chain.status()["log"]["quorum_time"])
    check.finish()


if __name__ == "__main__":
    main()

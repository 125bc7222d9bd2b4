#!/usr/bin/env python3
"""`make bench` ends with the targets that were missed."""
import subprocess

from support.consortium import ROOT, Checks

TABLE = """| pages | Guzheng | peer | ratio | bar |
|---|---|---|---|---|
| fast | 21000 | - | - | 20,000 |
| slow | 19000 | - | - | 20,000 |
| prompt | 40, 300 | - | - | at most 300 |
| late | 40, 301 | - | - | at most 300 |
| scaled | 8000 | - | - | 15000, here 7340 |
| near | 2000 | 1000 | 2.00 | at most 3 x |
| behind | 700 | 1000 | 0.70 | 0.8 x |
| alone | 700 | - | - | 0.8 x |
| memory | 12 | - | - | flat |
| free | 1 | - | - | |
"""
END = """Targets met: 4
Targets to judge by eye: 2
- pages: alone: 700, target 0.8 x
- pages: memory: 12, target flat
Targets missed: 3
- pages: slow: 19000, target 20,000
- pages: late: 40, 301, target at most 300
- pages: behind: 700 (0.70 x), target 0.8 x
"""

check = Checks()
said = subprocess.check_output([ROOT / "bench/table.py"], input=TABLE, text=True)
check("each kind of target is judged", said.endswith(END), said)
check.finish()

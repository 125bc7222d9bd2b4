#!/usr/bin/env python3
"""The program and the second calculation give the same answers to random claims, to the last step:
`test_second_claim.py CLAIM_LINES [FIRST_SEED]`. 500 claims, or 10,000 with GUZHENG_SOAK.

CLAIM_LINES answers a claim a line. Of several differences the smallest is shown, with its claim cut
down to what makes the difference."""
import json
import os
import subprocess
import sys
from collections.abc import Iterable, Iterator
from multiprocessing import Pool
from typing import Any

from random_claims import claim_text
from second_claim import answer

CLAIM_LINES = sys.argv[1]
FIRST_SEED = int((sys.argv[2:] or ["1"])[0])
IS_SOAK = "GUZHENG_SOAK" in os.environ
COUNT = 10_000 if IS_SOAK else 500


def main() -> int:
    seeds = range(FIRST_SEED, FIRST_SEED + COUNT)
    with Pool(os.cpu_count() if IS_SOAK else 1) as pool:
        chunks = [seeds[i:i + 100] for i in range(0, COUNT, 100)]
        failed = [seed for chunk in pool.imap_unordered(different_seeds, chunks) for seed in chunk]
    print(f"{COUNT} claims from seed {FIRST_SEED} on, {len(failed)} with different answers")
    if failed:
        seed = min(failed, key=lambda seed: len(claim_text(seed)))
        text = cut_down(claim_text(seed))
        print(f"seed {seed}, cut down: {text}")
        for path, ours, theirs in differences(answer(text.encode()), program_answers([text])[0]):
            print(f"  {path}: second {json.dumps(ours, ensure_ascii=False)}"
                  f", program {json.dumps(theirs, ensure_ascii=False)}")
    return int(bool(failed))


def different_seeds(seeds: Iterable[int]) -> list[int]:
    texts = {claim_text(seed): seed for seed in seeds}
    return [texts[text] for text in different(list(texts))]


def different(texts: list[str]) -> list[str]:
    return [text for text, theirs in zip(texts, program_answers(texts), strict=True)
            if any(differences(answer(text.encode()), theirs))]


def program_answers(texts: list[str]) -> list[Any]:
    done = subprocess.run([CLAIM_LINES], input="".join(text + "\n" for text in texts),
                          stdout=subprocess.PIPE, encoding="utf-8", check=False)
    lines = done.stdout.split("\n")[:-1]
    if done.returncode != 0 or len(lines) != len(texts):
        raise RuntimeError(f"exit {done.returncode}, {len(lines)} answers to {len(texts)} claims, "
                           f"the first of them {texts[0]}")
    return [json.loads(line) for line in lines]


def differences(ours: Any, theirs: Any, path: str = "") -> Iterator[tuple[str, Any, Any]]:
    """But for the order of errors, and `detail`, whose words are free."""
    if path == "/errors" and isinstance(ours, list) and isinstance(theirs, list):
        ours, theirs = (sorted(errors, key=lambda error: (error["pointer"], error["code"]))
                        for errors in (ours, theirs))
    if isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
        ours, theirs = dict(enumerate(ours)), dict(enumerate(theirs))
    if isinstance(ours, dict) and isinstance(theirs, dict):
        for member in (ours | theirs).keys() - {"detail"}:
            yield from differences(ours.get(member), theirs.get(member), f"{path}/{member}")
    elif ours != theirs:
        yield path, ours, theirs


def cut_down(text: str) -> str:
    """Leaves out what can be left out while the answers still differ."""
    try:
        smaller = [json.dumps(value, ensure_ascii=False) for value in without_one(json.loads(text))]
    except ValueError:
        return text
    still = different(smaller)
    return cut_down(min(still, key=len)) if still else text


def without_one(value: Any) -> Iterator[Any]:
    """The value without one of its members or entries, at any depth."""
    if isinstance(value, dict):
        for member, inner in value.items():
            yield {m: v for m, v in value.items() if m != member}
            yield from (value | {member: less} for less in without_one(inner))
    elif isinstance(value, list):
        for i, entry in enumerate(value):
            yield value[:i] + value[i + 1:]
            yield from ([*value[:i], less, *value[i + 1:]] for less in without_one(entry))


if __name__ == "__main__":
    sys.exit(main())

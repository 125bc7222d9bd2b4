#!/usr/bin/env python3
"""An original that is larger than the memory that the bank may take for it: into the vault by a
batch file and by the push API, and out again beside its certificate. 2 GB with GUZHENG_SOAK=1."""
import hashlib
import json
import time

from support.consortium import Checks, Consortium, count
from support.large import SIZE, Memory, blobs, contract, has_blobs, large_batch, post, post_item

MORE_MEMORY = 32 << 20  # what the bank may grow by: half of one copy


def digest(path):
    with open(path, "rb") as f:
        return hashlib.file_digest(f, "sha256").hexdigest() if hasattr(hashlib, "file_digest") \
            else hashlib.sha256(f.read()).hexdigest()


def through_the_api(check, chain, original):
    item, memory, began = contract("L-1"), Memory(chain), time.monotonic()
    status, said = post_item(chain, item, original)
    print(f"     by the push API: {time.monotonic() - began:.1f} s")
    check("the push API takes it", status == 201, (status, said))
    check("in constant memory too", memory.is_below(MORE_MEMORY), memory.more())
    check("it is the second blob", has_blobs(chain, 2), blobs(chain))
    status, said = post_item(chain, item, original)
    check("again it is known", status == 200, (status, said))
    status, said = post_item(chain, contract("L-2", amount="1"), original)
    check("a spoilt item is refused", status == 422, (status, said))
    check("and both leave nothing", has_blobs(chain, 2), blobs(chain))


def in_a_batch(check, chain, original):
    """Two large originals beside four lines; one of them belongs to two loans."""
    items = [contract("B-1", "p"), contract("B-2", "q"), contract("B-3", "p", amount="1"),
             contract("B-4", "p")]
    parts = [("p", original), ("q", original),
             ("items", "\n".join(map(json.dumps, items)).encode())]
    memory = Memory(chain)
    status, results = post(chain, parts, "/v1/evidence/batches")
    check("a batch with large originals beside: each line its result", status == 200
          and [r["status"] for r in results] == [201, 201, 422, 201], (status, results))
    check("a batch in constant memory", memory.is_below(MORE_MEMORY), memory.more())
    check("each loan has its own copy", has_blobs(chain, 5), blobs(chain))
    status, results = post(chain, parts, "/v1/evidence/batches")
    check("the same batch again is known", [r["status"] for r in results] == [200, 200, 422, 200],
          results)
    check("and leaves nothing either", has_blobs(chain, 5), blobs(chain))


def main():
    check = Checks()
    with Consortium() as chain:
        chain.start_all()
        small, _ = chain.batch(part=2, loans=2)
        chain.submit(small)  # what it takes anyway
        folder, original = large_batch(chain)
        memory, began = Memory(chain), time.monotonic()
        answer = chain.submit(folder)
        took = time.monotonic() - began
        check("it is accepted", answer and count(answer, "refused") == 0
              and count(answer, "accepted") > 0, answer)
        print(f"     intake of {SIZE >> 20} MiB: {took:.1f} s, "
              f"memory {memory.before >> 20} MiB + {memory.more() >> 20} MiB")
        check("in constant memory", memory.is_below(MORE_MEMORY), memory.more())
        again = chain.submit(folder)
        check("the same again adds nothing", count(again, "accepted") == 0, again)
        check("and leaves nothing", has_blobs(chain, 1), blobs(chain))

        memory, began = Memory(chain), time.monotonic()
        out = chain.certificates()
        print(f"     certificates with their originals: {time.monotonic() - began:.1f} s")
        check("out again in constant memory", memory.is_below(MORE_MEMORY), memory.more())
        copies = [p for p in out.rglob("*.pdf") if p.stat().st_size == SIZE]
        check("the original is beside its certificate", len(copies) == 1, copies)
        check("and is the same", copies and digest(copies[0]) == digest(original))
        certificate = out / (copies[0].parent.name + ".gzcert")
        status, report = chain.verify(certificate, *copies[0].parent.iterdir())
        check("they are valid together", status == 0, report)
        text = json.dumps(report, ensure_ascii=False)
        check("its signatures are said to be unchecked", "未核验" in text, text[:2000])
        through_the_api(check, chain, original)
        in_a_batch(check, chain, original)
    check.finish()


if __name__ == "__main__":
    main()

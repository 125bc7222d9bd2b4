#!/usr/bin/env python3
"""A defendant gets a receipt only for a file that the judge can open."""
import io
import zipfile

from support.consortium import Checks
from support.court.court_client import PDF, CourtPlatform
from support.court.registered_suit import RegisteredSuit, date_in_days
from support.documents.upload_samples import BROKEN, OPENS, all_upload_samples, first_half

check = Checks()

with CourtPlatform() as chain:
    case = RegisteredSuit(chain)
    case.add_docket_entry("clerk", "served", party=2)
    keeper = case.sign_in_shopkeeper()
    for name, sentence, content in all_upload_samples(chain.folder):
        status, said = keeper.submit("hand_in", content, name=name, text="还款")
        if sentence != OPENS:
            check(f"{name} is refused", (status, said.get("detail")) == (400, sentence), said)
            continue
        kind = "pdf" if "PDF" in name else "png" if content.startswith(b"\x89") else "jpeg"
        check(f"{name} gets a receipt and keeps its type and bytes", status == 200
              and said["media_type"].endswith(kind)
              and keeper.get(f"papers/{said['number']}/file") == (200, content), said)

    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as packing:
        packing.writestr("a.pdf", PDF)
    for name, content in ("an archive", archive.getvalue()), ("1,025 bytes", b" " * 1025 + PDF):
        status, said = keeper.submit("hand_in", content, name="账单", text="还款")
        check(f"a PDF behind {name} is no PDF", status == 400 and "只接收" in said["detail"], said)
    status, said = case.post_defendant_action("clerk", 2, "hand_in", first_half(PDF), name="收条",
                                              on=date_in_days(0))
    check("the clerk's scan is checked too", (status, said.get("detail")) == (400, BROKEN), said)
check.finish()

"""A bank alone that imports loans with their scans and takes them to their packages."""
import io
import zipfile

from support.alone import FIRST_SETTINGS, OFFICER, REVIEWER, save_first_settings
from support.bank.sheet_import import SheetImport, ask
from support.waiting import until

from old_loans import UNKNOWN_HEADINGS, as_workbook


class ScanningBank:
    """`alone` has been started. `settings` replace some of the first ones."""

    def __init__(self, alone, **settings):
        self.officer, self.reviewer = alone.sign_in(OFFICER), alone.sign_in(REVIEWER)
        save_first_settings(self.reviewer, FIRST_SETTINGS | settings)

    def upload(self, rows, files):
        """Returns the import with its preview."""
        rows = [{key: cell for key, cell in row.items()
                 if key not in ("网点", "合同模板", "合同版本")} for row in rows]
        one = SheetImport(self.officer, {"贷款.xlsx": as_workbook({"贷款": rows})} if rows else {},
                          files)
        for heading, use in UNKNOWN_HEADINGS.items() if rows else ():
            one.assign(heading, use)
        one.preview()
        return one

    def carry_out(self, one):
        row = one.carry_out(self.reviewer)
        assert row["state"] == "done" and not row["refused"], row

    def draft(self, contract):
        """Returns the suit's reference."""
        loan = ask(self.officer, "loans/find", {"text": contract})["loans"][0]["id"]
        said = until(lambda: ask(self.officer, f"suits/{loan}/draft", {"decisions": {}}),
                     lambda said: "unpublished" not in str(said) and said["outcome"] != "waiting")
        assert said["outcome"] == "drafted", said
        return said["reference"]

    def approve(self, reference):
        """Returns the status and the answer."""
        version = ask(self.reviewer, f"suits/{reference}")["version"]
        return self.reviewer.call("POST", f"suits/{reference}/review",
                                  {"act": "approve", "version": version, "confirm": True})

    def package(self, reference):
        """Returns the files by their paths in the suit's folder."""
        content = ask(self.officer, f"suits/{reference}/package", {"reason": "立案"})
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            return {name.partition("/")[2]: archive.read(name) for name in archive.namelist()}

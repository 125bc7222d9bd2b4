"""Drives an import through the page's routes: upload, choices, preview and approval."""
from support.waiting import until

ROUTE = "case-imports"


def ask(staff, path, body=None, files=None):
    status, answer = until(lambda: staff.call("POST" if body else "GET", path, body, files),
                           lambda said: said[0] != 429)
    assert status == 200, (path, status, answer)
    return answer


def routine_rows(staff, draft, **query):
    return ask(staff, ROUTE, {"act": "routine", "id": str(draft.get("reviewed", "")),
                              "draft": draft["draft"], **query})


def finished_draft(staff, *, unfolds=True):
    """Fetches a preview's routine items too, and puts them in their places among the others."""
    draft = until(lambda: ask(staff, f"{ROUTE}/draft"), lambda draft: draft["state"] != "working")
    fetched, routine = 0, draft.get("preview", {}).get("routine")  # A released bank folds none.
    while unfolds and routine and fetched < routine["n"]:
        for row in routine_rows(staff, draft, skip=str(fetched))["rows"]:
            draft["preview"]["items"].insert(row["index"], row["item"])
            fetched += 1
    return draft


def review(reviewer, number, *, unfolds=True):
    """Returns the reviewer's draft of a waiting import."""
    ask(reviewer, ROUTE, {"act": "review", "id": str(number)})
    draft = finished_draft(reviewer, unfolds=unfolds)
    assert draft["state"] == "ready", draft
    return draft


def approve(reviewer, draft):
    ask(reviewer, ROUTE, {"act": "approve", "id": str(draft["reviewed"]), "draft": draft["draft"]})


def finished_import(staff, number):
    return until(lambda: next(one for one in ask(staff, ROUTE)["imports"] if one["id"] == number),
                 lambda one: one["state"] != "running")


class SheetImport:
    """`staff` is a signed-in PageClient. `sheets` and `scans` map file names to contents.
    It answers as the page does. Set `zeros` for another meaning of a zero than "repaid".
    Without `unfolds`, a preview's items lack the routine ones."""

    def __init__(self, staff, sheets, scans=None, *, unfolds=True):
        self.staff, self.scan_choices, self.zeros, self.unfolds = staff, [], None, unfolds
        self.typed_debts = {}
        files = {f"{field}/{n}": file for field, some in (("sheet", sheets), ("scan", scans or {}))
                 for n, file in enumerate(some.items(), 1)}
        ask(staff, ROUTE, {"act": "upload", "names": {part: files[part][0] for part in files}},
            {part: ("file", files[part][1]) for part in files})
        self.draft = finished_draft(staff)

    @property
    def survey(self):
        return self.draft.get("survey", {"sheets": [], "words": []})

    def columns(self):
        return [column for sheet in self.survey["sheets"] for column in sheet["columns"]]

    def debt(self):
        """Returns the sum that the page shows for the first sheet with one."""
        return next(sheet["debt"] for sheet in self.survey["sheets"] if "debt" in sheet)

    def is_debt_part(self, sheet, column):
        return any(field["value"] == column["use"] and field.get("is_debt_part")
                   for kind in self.survey["kinds"] if kind["value"] == sheet["kind"]
                   for field in kind["fields"])

    def needs_confirmation(self, sheet, column):
        if not self.is_debt_part(sheet, column):
            return column["needs_confirmation"]
        return sheet.get("debt", {}).get("needs_confirmation", True)

    def choice_of_total(self, sheet):
        total = {key: value for key, value in sheet.get("debt", {}).items() if key == "total"}
        return {"debt": total}

    def choice_of_debts(self, *, confirms):
        """Unless the test has typed a debt that is asked for, a confirmation types the sum."""
        debts = [sheet["debt"] for sheet in self.survey["sheets"] if "debt" in sheet]
        sums = {debt["question"]["loan"]: {"amount": debt["sum"]}
                for debt in debts if confirms and "question" in debt}
        return [{"loan": loan, **typed} for loan, typed in (sums | self.typed_debts).items()]

    def send(self, act, *, confirms=False):
        sheets = [{"name": sheet["name"], "kind": sheet["kind"], "columns": [
            {**{key: column[key] for key in ("heading", "use", "unit") if key in column},
             "confirmed": confirms or not self.needs_confirmation(sheet, column)}
            for column in sheet["columns"]], "fields": [
            {key: question[key] for key in ("field", "value", "column") if key in question}
            | ({"remembered": True} if question["origin"] == "remembered" else {})
            for question in sheet["questions"] if "origin" in question]}
            | self.choice_of_total(sheet)
            for sheet in self.survey["sheets"]]
        words = [{"field": field["field"], "word": one["word"], "means": one["means"]}
                 for field in self.survey["words"] for one in field["words"] if "means" in one]
        ask(self.staff, ROUTE, {"act": act, "draft": self.draft["draft"],
                                "choices": {"sheets": sheets, "words": words,
                                            "scans": self.scan_choices,
                                            "debts": self.choice_of_debts(confirms=confirms)}
                                | ({"zeros": self.zeros} if self.zeros else {})})
        self.draft = finished_draft(self.staff, unfolds=self.unfolds)

    def set_kind(self, name, kind):
        next(one for one in self.survey["sheets"] if one["name"] == name).update(kind=kind,
                                                                                 columns=[])
        self.send("choose")

    def assign(self, heading, use, unit=None):
        columns = [one for one in self.columns() if one["heading"] == heading]
        assert columns, [one["heading"] for one in self.columns()]
        for column in columns:
            column.pop("unit", None)
            column.update({"use": use, "unit": unit} if unit else {"use": use})
        self.send("choose")

    def choose_total(self, heading):
        """An empty heading says that no column is the whole debt."""
        self.debt()["total"] = heading
        self.send("choose")

    def type_debt(self, amount, reason=""):
        self.typed_debts[self.debt()["question"]["loan"]] = {"amount": amount, "reason": reason}
        self.send("choose")

    def adopt_proposal(self):
        sheet = next(one for one in self.survey["sheets"] if "debt" in one)
        proposed = {one["heading"]: one for one in sheet["debt"]["difference"]["proposal"]}
        assert proposed, sheet["debt"]
        for column in sheet["columns"]:
            if self.is_debt_part(sheet, column):
                column["use"] = "text"
            column.update(proposed.get(column["heading"], {}))
        sheet["debt"]["needs_confirmation"] = True
        self.send("choose")

    def questions(self):
        return {one["label"]: one for sheet in self.survey["sheets"] for one in sheet["questions"]}

    def answer(self, label, value="", column=""):
        self.questions()[label].update(value=value, column=column, origin="chosen")
        self.send("choose")

    def mean(self, word, means):
        words = [one for field in self.survey["words"] for one in field["words"]
                 if one["word"] == word]
        assert words, self.survey["words"]
        for one in words:
            one["means"] = means
        self.send("choose")

    def preview(self):
        """Confirms every guess first, and says what a zero means if it is asked."""
        self.send("try", confirms=True)
        assert self.draft["state"] == "ready", self.draft.get("says")
        if not self.zeros and any(one.get("asks_zero") for one in self.draft["preview"]["items"]):
            self.zeros = {"means": "repaid"}
            return self.preview()
        return self.draft["preview"]

    def rest(self):
        which = f"id={self.draft['id']}" if "id" in self.draft else f"draft={self.draft['draft']}"
        return ask(self.staff, f"{ROUTE}/rest?{which}")

    def submit(self):
        preview = self.draft.get("preview") or self.preview()
        assert preview["can_go_ahead"], preview
        self.draft["id"] = ask(self.staff, ROUTE,
                               {"act": "submit", "draft": self.draft["draft"]})["id"]
        return self.draft["id"]

    def carry_out(self, reviewer):
        """Returns the import's row in the list, once it has ended."""
        number = self.submit()
        approve(reviewer, review(reviewer, number, unfolds=False))
        return finished_import(self.staff, number)


def preview_sheet(staff, sheet):
    return SheetImport(staff, {"台账": sheet}).preview()


def start_import(officer, reviewer, sheet):
    """Submits and approves a sheet of cases without faults. Returns the import's number, and the
    reference that each row's suit gets if it is new."""
    upload = SheetImport(officer, {"台账": sheet})
    preview = upload.preview()
    assert not preview["reading"]["faults"], preview["reading"]["faults"]
    number = upload.submit()
    approve(reviewer, review(reviewer, number))
    return number, [f"台账{number}-{one['line']:04d}" for one in preview["items"]]


def import_sheet(officer, reviewer, sheet):
    """Returns the references of start_import, once the import is done."""
    number, suits = start_import(officer, reviewer, sheet)
    row = finished_import(officer, number)
    assert row["state"] == "done", row
    return suits

"""Pages of the court's site for what is asked later in a case that has its number. The site hands
each to the case system, whose answer it shows. It takes the same one as often as it is sent."""
from typing import TYPE_CHECKING, Any

from .web import Html, Request, Response, Session, esc, redirect

if TYPE_CHECKING:
    from .filing import Filing

Record = dict[str, Any]
FILE_MB, REMARK_MAX = 20, 200


class LaterPages:
    def __init__(self, site: "Filing") -> None:
        self.site, self.state = site, site.state
        self.lay: Record = site.lay.get("later", {})

    def link(self, filing: Record) -> Html:
        if not self.lay or not filing["number"]:
            return Html("")
        return Html(f"　<a href='{self.site.prefix}/later/{filing['id']}'>{esc(self.lay['title'])}</a>")

    def open(self, request: Request, session: Session, rest: str) -> Response:
        key, _, kind = rest.partition("/")
        filing = self.site.mine("filing", key, session)
        if filing is None or not self.link(filing):
            return redirect(self.site.prefix + "/my")
        if kind not in self.lay["kinds"]:
            return self.overview(filing)
        why = self.refused(request) if request.method == "POST" else ""
        if request.method != "POST" or why:
            return self.show("filing_later_form.html", filing, kind=self.lay["kinds"][kind], why=why)
        number = self.take(request, filing, kind)
        if self.site.faults.strike("filing", f"POST {request.path}", "twice"):
            self.take(request, filing, kind)
        return self.show("filing_later_receipt.html", filing, serial=number,
                         kind=self.lay["kinds"][kind])

    def show(self, name: str, filing: Record, **values: Any) -> Response:
        return self.site.page(name, user=filing["user"], id=filing["id"], number=filing["number"],
                              receipt=filing["receipt"], **values)

    def overview(self, filing: Record) -> Response:
        links = "".join(f"<a class=primary href='{self.site.prefix}/later/{filing['id']}/{kind}'>"
                        f"{esc(word)}</a> " for kind, word in self.lay["kinds"].items())
        rows = [{**one, "kind": self.lay["kinds"][one["kind"]],
                 "state": self.lay["states"][self.state_of(one)]}
                for one in reversed(self.state.where("later", "filing", filing["id"]))]
        head = "".join(f"<th>{esc(self.lay[column])}</th>" for column in self.lay["list"])
        lines = "".join("<tr>" + "".join(f"<td>{esc(row[c])}</td>" for c in self.lay["list"])
                        + "</tr>" for row in rows)
        return self.show("filing_later.html", filing, links=Html(links), head=Html(head),
                         lines=Html(lines))

    def state_of(self, one: Record) -> str:
        return str(self.state.where("request", "ref", one["serial"])[0]["state"])

    def refused(self, request: Request) -> str:
        remark = request.form.get("remark", "").strip()
        files = [file for many in request.files.values() for file in many if file.name]
        if not remark or len(remark) > REMARK_MAX:
            return f"请填写{self.lay['remark']}，不超过{REMARK_MAX}字"
        if not files:
            return f"请选择{self.lay['files']}"
        return next((why for file in files if (why := self.site.refused(file, {"mb": FILE_MB}))), "")

    def take(self, request: Request, filing: Record, kind: str) -> str:
        court = self.site.court
        assert court is not None
        serial = self.lay["serial_form"].format(n=self.state.next("later"))
        amount, f = request.form.get("amount", "").strip(), court.field
        court.requests.take({f["ref"]: filing["receipt"], f["request"]: serial,
                             f["request_kind"]: court.lay["requests"][kind], f["amount"]: amount})
        self.state.put("later", serial, {
            "serial": serial, "filing": filing["id"], "kind": kind, "amount": amount,
            "remark": request.form["remark"].strip(), "at": f"{self.state.now()}",
            "files": [self.site.store(file, "later") for many in request.files.values()
                      for file in many if file.name]})
        self.site.act(filing["user"], "later", filing["receipt"], kind)
        return str(serial)

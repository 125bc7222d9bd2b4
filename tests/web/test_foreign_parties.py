#!/usr/bin/env python3
"""Parties from outside the mainland at the court's desk: when staff are asked for a domicile, and
how unusual names are found. All people are invented."""
import os
import subprocess
from urllib.parse import quote

from support.browser import node_for_browser
from support.consortium import ROOT, Checks
from support.court import registered_suit
from support.court.court_client import CourtPlatform, filing_party
from support.court.court_commands import PASSWORD
from support.court.court_restore import CourtPageClient

check = Checks()
DOCUMENT, ADDRESS = "所持证件不是居民身份证", "起诉状所列地址不在内地"
# Name, number, address, and why the question is asked.
DEFENDANTS = [("陈志豪", "H09990001", "山东省云汀市青棠区示例路1号", DOCUMENT),
              ("王𠮷祥", "37999919800101001X", "中国香港九龙示例道1号", ADDRESS),
              ("古丽娜尔·阿不都", "379999198501010012", "1 Sample Road, Sampletown", ADDRESS),
              ("高峰", "379999198704120115", "香港中路1号", None),
              ("罗春燕", "379999199001010010", "山东省云汀市台湾街1号", None)]


def check_questions(case, clerk):
    def asked():
        parties = clerk.ask("GET", "cases/ccb.sd/S")[1]["parties"]
        return [p.get("domicile_question") for p in parties]

    def tasks():
        listed = str(clerk.ask("GET", "cases")[1])
        return [name for name, *_ in DEFENDANTS if f"{name}在内地有无住所" in listed]

    def enter(place, result):
        step = {"code": "domicile", "party": place, "result": result}
        return case.post_as_staff("clerk", "docket", step, None)[0]
    check("a document or an address from outside prompts the question",
          asked() == [None, *(why for *_, why in DEFENDANTS)], asked())
    check("each question is a task",
          tasks() == [name for name, *_, why in DEFENDANTS if why], tasks())
    check("the plaintiff and an unknown result are refused",
          [enter(1, "abroad"), enter(3, "moon")] == [400, 400])
    check("a domicile is entered once, whoever else is entered in between, and can be corrected",
          [enter(3, "abroad"), enter(4, "abroad"), enter(3, "abroad"), enter(3, "mainland"),
           enter(3, "abroad"), enter(4, "mainland")] == [200, 200, 409, 200, 200, 200])
    check("either answer ends the task", tasks() == ["陈志豪"], tasks())


def check_search(clerk):
    def finds(text):
        return bool(clerk.ask("GET", f"inbox?q={quote(text)}")[1]["filings"])
    for text in ("吉祥", "𠮷祥", "古丽娜尔.阿", "古丽娜尔・阿", "古丽娜尔．阿", "髙峯", "\u2fbc峰"):
        check(f"the search finds {text}", finds(text))
    check("but not another name", not finds("古祥"))


def main():
    registered_suit.PARTICIPANTS[1:] = [
        filing_party("defendant", number, name=name, type="person", address=address)
        for name, number, address, _ in DEFENDANTS]
    with CourtPlatform() as chain:
        case = registered_suit.RegisteredSuit(chain)
        clerk = CourtPageClient(case.desk_port, "clerk")
        check_search(clerk)
        check_questions(case, clerk)
        node = node_for_browser()
        given = {"FOLDER": str(chain.folder), "COURT": f"http://127.0.0.1:{case.desk_port}",
                 "PASSWORD": PASSWORD.strip()}
        done = subprocess.run([node, ROOT / "web/tests/foreign_parties.js"], check=False,
                              env=os.environ | given)
        check("the browser's part", done.returncode == 0)
    check.finish()


if __name__ == "__main__":
    main()

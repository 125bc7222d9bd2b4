#!/usr/bin/env python3
"""The court takes the plaintiff's opinion on a forwarded exhibit and its reply to a challenge of
jurisdiction without a ruling, and shows each beside the defendant's paper."""
from support.consortium import Checks
from support.court.court_client import (
    COURT, PDF, CourtPlatform, evidence_item, filing_document, sm3)
from support.court.court_commands import filing_status
from support.court.court_restore import CourtPageClient
from support.court.registered_suit import GUARANTOR, RegisteredSuit, date_in_days
from support.defendant_portal import PHOTO
from support.documents.self_checking_html import open_embedded_archive

check = Checks()
CASE = "cases/ccb.sd/S"
OPINION, REPLY = "evidence_opinion", "jurisdiction_reply"
DOCUMENTS = {OPINION: PDF + b"%opinion", REPLY: PDF + b"%reply"}
EXHIBIT, CHALLENGE, UNSENT = ({"party": 2, "paper": number} for number in (1, 2, 3))
ADMITTED = {"authenticity": "admitted", "legality": "admitted", "relevance": "admitted"}
DENIED = {**EXHIBIT, **ADMITTED, "relevance": "denied", "text": "该款项归还的是另一笔借款"}


def line(kind, *responses, reference="X", **more):
    return {"reference": reference, "kind": kind, "court": COURT, "about": "S",
            "documents": [filing_document(kind, DOCUMENTS[kind])], "responses": list(responses),
            **more}


def check_defects(case):
    for what, filing, pointer, code in [
            ("a paper that was not forwarded", line(OPINION, {**UNSENT, **ADMITTED}),
             "/responses/0/paper", "paper_unknown"),
            ("another defendant's number", line(OPINION, {**DENIED, "party": 3}),
             "/responses/0/paper", "paper_unknown"),
            ("an opinion on a challenge", line(OPINION, {**CHALLENGE, **ADMITTED}),
             "/responses/0/paper", "paper_unknown"),
            ("one paper twice", line(OPINION, DENIED, DENIED),
             "/responses/1/paper", "number_twice"),
            ("a missing stance",
             line(OPINION, {**EXHIBIT, "authenticity": "admitted", "legality": "admitted"}),
             "/responses/0/relevance", "required"),
            ("an unknown stance", line(OPINION, {**DENIED, "legality": "yes"}),
             "/responses/0/legality", "format"),
            ("an item that is no object", line(OPINION, 1), "/responses/0", "type"),
            ("doubt without reasons",
             line(OPINION, {**EXHIBIT, **ADMITTED, "legality": "unconfirmed"}),
             "/responses/0/text", "required"),
            ("an empty reply", line(REPLY, CHALLENGE), "/responses/0/text", "required"),
            ("a stance in a reply",
             line(REPLY, {**CHALLENGE, "text": "驳回", "legality": "denied"}),
             "/responses/0/legality", "unknown_member"),
            ("evidence in a response",
             line(OPINION, DENIED, evidence=[evidence_item(1, case.contract)]), "/evidence",
             "unknown_member"), ("responses in another kind",
                                 {**line(OPINION, DENIED), "kind": "amendment",
                                  "documents": [filing_document("amendment_request", PDF)]},
                                 "/responses", "unknown_member")]:
        [result] = case.filer.post(filing)
        found = [(e["pointer"], e["code"]) for e in result.get("errors", [])]
        check(f"refused: {what}", found == [(pointer, code)], result)


def responses_of(papers):
    return {paper["number"]: paper["response"] for paper in papers if "response" in paper}


def check_taking(case, keeper):
    results = case.filer.post(
        line(OPINION, DENIED, reference="O"),
        line(REPLY, {**CHALLENGE, "text": "合同约定由本院管辖"}, reference="R"))
    check("both are on file at once", [r["status"]["state"] for r in results] == ["accepted"] * 2,
          results)
    suit = filing_status(case.filer, "S")
    check("the docket names the papers, and has none of the words",
          [(e["code"], e["responds_to"]) for e in suit["docket"] if "responds_to" in e]
          == [(OPINION, [EXHIBIT]), (REPLY, [CHALLENGE])] and "另一笔" not in str(suit), suit)
    judge = CourtPageClient(case.desk_port, "judge")
    requests = judge.ask("GET", CASE)[1]["requests"]
    check("the judge has nothing to rule on",
          [(r["state_label"], r["acts"]) for r in requests] == [("已入卷", [])] * 2, requests)

    own = responses_of(keeper.get("papers")[1]["papers"])
    check("the defendant reads each beside his paper",
          {n: (r["stances"], r["text"]) for n, r in own.items()} == {
              1: ("真实性认可，合法性认可，关联性不认可", DENIED["text"]),
              2: ("", "合同约定由本院管辖")}
          and keeper.get(f"suit/papers/{own[1]['sm3']}")[1] == DOCUMENTS[OPINION], own)
    parties = judge.ask("GET", f"{CASE}/defendants")[1]["parties"]
    exhibits = judge.ask("GET", f"{CASE}/contest")[1]["evidence"]
    check("and so does the judge", responses_of(parties[0]["papers"]) == own
          and responses_of(exhibits) == {1: own[1]}, (parties, exhibits))

    guarantor = case.page.sign_in_defendant(case.number, GUARANTOR)
    address = f"suit/papers/{sm3(DOCUMENTS[OPINION])}"
    before = guarantor.get(address)[0]
    case.add_docket_entry("clerk", "served", party=3)
    guarantor.submit("hand_in", PHOTO, name="收条", text="已还款")
    check("another defendant reads it once she is served, but not beside her own paper 1",
          before != 200 and guarantor.get(address)[1] == DOCUMENTS[OPINION]
          and [p.get("response") for p in guarantor.get("papers")[1]["papers"]] == [None])

    case.filer.post(line(OPINION, {**EXHIBIT, **ADMITTED}, reference="O2"))
    newer = responses_of(keeper.get("papers")[1]["papers"])[1]
    check("a later opinion is shown in place of the first", "不认可" not in newer["stances"], newer)
    return guarantor


def check_withheld(case, keeper, guarantor):
    """One document responds to her shared exhibit and to one of the shop's that is withheld."""
    content = PDF + b"%both"
    case.post_defendant_action("clerk", 3, "forward", paper=1)
    case.post_defendant_action("clerk", 2, "forward", paper=UNSENT["paper"], is_shared=False)
    case.filer.put(content)
    case.filer.post(line(OPINION, {**UNSENT, **ADMITTED}, {**DENIED, "party": 3}, reference="O3",
                         documents=[filing_document(OPINION, content)]))

    def ways_to_read(visitor):
        archive = open_embedded_archive(visitor.get("suit/case.html")[1])
        return [visitor.get(f"suit/papers/{sm3(content)}")[0] == 200,
                sm3(content) in str(visitor.get("suit")[1]),
                sm3(content) in str(visitor.get("papers")[1]),
                content in map(archive.read, archive.namelist())]

    check("an opinion on a withheld exhibit is withheld too",
          not any(ways_to_read(guarantor)) and all(ways_to_read(keeper)), ways_to_read(guarantor))
    check("she still reads the opinion on her own exhibit",
          responses_of(guarantor.get("papers")[1]["papers"])[1]["text"] == DENIED["text"])
    case.post_defendant_action("clerk", 2, "share", paper=UNSENT["paper"], is_shared=True)
    check("and the whole document once the clerk shares the exhibit", all(ways_to_read(guarantor)))


def main():
    with CourtPlatform() as chain:
        case = RegisteredSuit(chain)
        case.add_docket_entry("clerk", "served", party=2)
        keeper = case.sign_in_shopkeeper()
        keeper.submit("hand_in", PHOTO, name="转账截图", text="已还款")
        keeper.submit("challenge", text="应由被告住所地法院管辖")
        unsent = case.post_defendant_action("clerk", 2, "hand_in", PDF, on=date_in_days(0),
                                            name="收条")
        assert unsent[1]["paper"] == UNSENT["paper"], unsent
        for paper in (EXHIBIT, CHALLENGE):
            case.post_defendant_action("clerk", 2, "forward", paper=paper["paper"])
        for content in DOCUMENTS.values():
            case.filer.put(content)
        check_defects(case)
        guarantor = check_taking(case, keeper)
        check_withheld(case, keeper, guarantor)
    check.finish()


if __name__ == "__main__":
    main()

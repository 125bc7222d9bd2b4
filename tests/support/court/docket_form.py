"""Enters a step in a case's docket as the page's form 补录流程节点 does. `staff` is a signed-in
PageClient, `case` the case's path, and `step` holds what the test cares about."""
from support.waiting import until

SERVICES = ("served", "jurisdiction_ruled", "decision_served", "appeal_served", "final_served")


def served_paper(page, step):
    """Returns the paper that a clerk chooses, or None if the form offers no choice. A party gets
    the decision first, and then the newest ruling."""
    fields = next((form["fields"] for form in page["forms"] if form["code"] == step["code"]), [])
    choices = next((field["choices"] for field in fields if field["name"] == "paper"), None)
    if not choices:
        return None
    has_decision = any(
        entry["code"] == step["code"] and str(entry.get("party")) == str(step.get("party"))
        and not entry.get("is_struck") for entry in page["docket"][int(choices[0]["value"]):])
    return choices[-1 if has_decision else 0]["value"]


def answer_as_page(staff, case, step):
    """Adds the answers without which the page sends nothing, unless the step says otherwise. An
    assignment or a hearing is meant as it is typed, and a service was in person and today."""
    if step.get("code") in ("assigned", "hearing"):
        return {"confirm": True, **step}
    if step.get("code") not in SERVICES:
        return step
    step = {"way": "publication" if "published_on" in step else "direct", **step}
    if "on" not in step and step["way"] != "publication":
        step["on"] = staff.call("GET", "session")[1]["today"]
    if step["code"] in ("decision_served", "final_served") and "paper" not in step:
        status, page = staff.call("GET", case)
        if status == 200 and (paper := served_paper(page, step)):
            step["paper"] = paper
    return step


def send_step(staff, case, step, paper=None):
    """Returns (status, body). `paper` is a PDF, or its (name, content)."""
    file = ("文书.pdf", paper) if isinstance(paper, bytes) else paper
    return staff.call("POST", f"{case}/docket", answer_as_page(staff, case, step),
                      paper and {"paper/1": file})


def enter_step(staff, case, step, paper=None):
    """Like the page, it repeats a request that was one too many at once."""
    status, answer = until(lambda: send_step(staff, case, step, paper),
                           lambda said: said[0] != 429 or said[1]["code"] != "at_once")
    assert status == 200, (case, step, status, answer)
    return answer

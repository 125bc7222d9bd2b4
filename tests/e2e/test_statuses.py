#!/usr/bin/env python3
"""What is said while courts are away: one, then two, then all three of them, until they are back.
A person, a script that watches and the comparison are told the same, within seconds."""
import subprocess

from support.consortium import COURTS, PROGRAM, Checks, Consortium, count, rows, run
from support.waiting import until


def said(chain):
    return run("status", "--socket", chain.socket)


def alarms(answer):
    return [line for line in answer.stdout.splitlines() if line.startswith("! ")]


def reconcile(chain):
    return run("reconcile", "--socket", chain.socket)


def one_away(chain, check):
    chain.stop("court-high")
    answer = until(lambda: said(chain), alarms)
    check("one court is away: said, since when, and an orange alarm", answer.returncode == 1
          and "court.sd：共签至" in answer.stdout and "无响应，自 2" in answer.stdout
          and [a.split()[-1] for a in alarms(answer)] == ["code=court_away"], answer.stdout)
    check("never says 「正常」: of fixing evidence, while a court does not answer",
          "固证    照常进行：部分法院无响应" in answer.stdout, answer.stdout)
    answer = until(lambda: reconcile(chain), lambda a: "不完整" not in a.stdout)
    check("never says 「比对一致」: one court is away", answer.returncode == 0
          and answer.stdout.startswith("与 2 家机构一致，1 家未比对\n")
          and "比对一致" not in answer.stdout
          and "无响应，未比对：court.sd\n" in answer.stdout, answer.stdout)


def two_away(chain, check):
    """Nothing is submitted meanwhile: it is told all the same."""
    chain.stop("court-basic")
    answer = until(lambda: said(chain), lambda a: "code=quorum_lost" in a.stdout)
    found = alarms(answer)
    check("two are away: one line says who, since when and what it means", answer.returncode == 1
          and len(found) == 1 and "court.sd（自 2" in found[0] and "court.lx（自 2" in found[0]
          and "court.jn" not in found[0] and "3 家中须有 2 家" in found[0]
          and "不会丢" in found[0], answer.stdout)
    status = chain.status()
    check("and the JSON", status["publishing"] == "waiting" and status["log"]["has_quorum"] is False
          and [w["state"] for w in status["log"]["witnesses"]] == ["silent", "level", "silent"],
          status)
    folder, _ = chain.batch(part=2, loans=2)
    taken = chain.submit(folder, wait=False)
    check("records are taken", taken and count(taken, "accepted") == rows(folder), taken)
    until(chain.status, lambda s: s["records"]["integrated"] == rows(folder))
    told = said(chain).stdout
    check("never says 「已固证」: of records that one court alone has cosigned",
          f"已固证 {status['records']['published']}，已入账待共签 {rows(folder)}，" in told, told)
    with subprocess.Popen([PROGRAM, "submit", "--socket", str(chain.socket), "--wait", str(folder)],
                          stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as waits:
        told = waits.stderr.readline() + waits.stderr.readline()
        waits.terminate()
    check("who waits for them is told", "已受理，不会丢" in told, told)
    answer = reconcile(chain)
    check("what waits for the courts is no difference", answer.returncode == 0
          and f"等待共签  {rows(folder)} 条" in answer.stdout, answer.stdout)
    check("never says 「比对一致」: two of three courts are away", "比对一致" not in answer.stdout
          and answer.stdout.startswith("与 1 家机构一致，2 家未比对\n"), answer.stdout)
    return rows(folder)


def all_away(chain, check):
    chain.stop("court-intermediate")
    answer = until(lambda: said(chain), lambda a: "暂不受理" in a.stdout)
    check("all are away: the clock is not blamed", answer.returncode == 1
          and "无法与任何法院核对时钟" in answer.stdout and "时钟不可信" not in answer.stdout,
          answer.stdout)
    folder, _ = chain.batch(part=3, loans=1)
    answer = run("submit", "--socket", chain.socket, folder)
    check("nor when something is handed in", answer.returncode == 4
          and "各法院均无响应" in answer.stderr, answer.stderr)
    answer = reconcile(chain)
    check("nothing was compared with them: no agreement", answer.returncode == 3
          and "比对一致" not in answer.stdout and "未与法院比对" in answer.stdout, answer.stdout)
    answer = said(chain)
    check("the status has the last comparison",
          "未与法院比对：各法院均无响应" in answer.stdout, answer.stdout)


def back_again(chain, check, wanted):
    for court in COURTS:
        chain.start(court)
    until(chain.status, lambda s: s["records"]["published"] == wanted)
    answer = until(lambda: said(chain), lambda a: a.returncode == 0
                   and "无响应，自" not in a.stdout)
    check("they are back: all is published, and all is well", answer.returncode == 0
          and f"共 {wanted} 条：已固证 {wanted}" in answer.stdout and not alarms(answer),
          answer.stdout)


def main():
    check = Checks()
    with Consortium() as chain:
        chain.start_all()
        folder, _ = chain.batch(loans=3)
        chain.submit(folder)
        answer = until(lambda: said(chain), lambda a: a.returncode == 0
                       and a.stdout.count("：共签至") == len(COURTS))
        check("all are there: all is well", answer.returncode == 0 and not alarms(answer)
              and "无响应" not in answer.stdout, answer.stdout)
        one_away(chain, check)
        waiting = two_away(chain, check)
        all_away(chain, check)
        back_again(chain, check, rows(folder) + waiting)
    check.finish()


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""A loan is destroyed by order of two operators: nothing of it can be read any more, the others are
whole, and what was handed out before stays valid. Refused: one signature, a hold, a retention that
runs. The bank stands still; test_destroy_running.py has one that runs."""
import json

from support.consortium import Checks, Consortium, rows, run
from support.destruction import Office, said


def refusals(office, check, record):
    check("without a signature", office.destroy().returncode == 1)
    text = office.order.read_text()
    office.order.write_bytes(b"\xef\xbb\xbf" + text.replace("\n", "\r\n").encode())
    first = office.sign("op.a")
    check("signed once, as Windows has saved it", first.returncode == 0, said(first))
    check("the loan's records are told first", "条，" in first.stdout
          and "借款合同 1" in first.stdout, said(first))
    twice = office.sign("op.a")
    check("nobody signs twice", twice.returncode == 1 and "另一名经办人" in said(twice), said(twice))
    one = office.destroy()
    check("one signature: refused", one.returncode == 1 and "两名" in said(one), said(one))
    second = office.sign("op.b")
    check("signed by a second", second.returncode == 0 and "保存期限届满" in second.stdout,
          said(second))
    for by in ("the running bank", "the command"):
        early = office.destroy(later=False)
        check(f"before its retention is over: refused by {by}", early.returncode == 1
              and "期限未满" in said(early), said(early))
        office.chain.stop_all()
    by = ["--reason", "保全 1 号", "--by", "legal"]
    for what, words, none in (
            ("add --record", "该证据编号不存在", office.hold("add", "--record", "no-such", *by)),
            ("add --matter", "该事项句柄无对应贷款", office.hold("add", "--matter", "no-such", *by)),
            ("remove", "该编号的留存要求不存在", office.lift("99", "op.a", "op.a"))):
        check(f"{what} of none: said", none.returncode == 1 and words in said(none), said(none))
    held = office.hold("add", "--record", record, *by)
    check("a hold is added without an operator's key", held.returncode == 0, said(held))
    for what, words, who in (
            ("no key", "--key", office.hold("remove", "--hold", "1", "--reason", "2 号", "--by",
                                            "op.a")),
            ("another's key", "私钥", office.lift("1", "op.a", "op.b")),
            ("nobody's name", "operators", office.lift("1", "legal", "op.a"))):
        check(f"lifted by {what}: refused", who.returncode == 1 and words in said(who), said(who))
    stopped = office.destroy()
    check("held: refused", stopped.returncode == 1 and "hold list" in said(stopped), said(stopped))
    listed = office.hold("list")
    check("it is listed", "保全 1 号" in listed.stdout, said(listed))
    lifted = office.lift("1", "op.b", "op.b")
    check("and lifted", lifted.returncode == 0 and office.hold("list").stdout == "", said(lifted))
    done = office.hold("log").stdout.splitlines()
    check("the log says who did that", len(done) == 2 and "登记留存要求" in done[0]
          and "legal" in done[0] and "解除留存要求" in done[1] and "op.b" in done[1], done)
    check("nothing was destroyed by all that", "(erased)" not in office.fsck().stdout)


def destruction(office, check, record):
    old = (office.bank / "master.key").read_bytes()
    done = office.destroy()
    check("destroyed", done.returncode == 0 and "重做备份" in done.stdout, said(done))
    check("there is a new master key", (office.bank / "master.key").read_bytes() != old)
    again = office.destroy()
    check("again: it is already", again.returncode == 1 and "已依法销毁" in said(again), said(again))
    late = office.hold("add", "--record", record, "--reason", "2 号", "--by", "legal")
    check("a hold comes too late", late.returncode == 1 and "已有销毁指令" in said(late), said(late))
    state = office.fsck()
    check("fsck: erased and not damaged", state.returncode == 0
          and f"{record}: 已依法销毁 (erased)" in state.stdout and "损坏 0 条" in state.stdout,
          said(state))
    return state.stdout.count("(erased)")


def main():
    check = Checks()
    with Consortium() as chain:
        office = Office(chain, check)
        office.operators()
        chain.start_all()
        folder, _ = chain.batch(loans=3)
        chain.submit(folder)
        before = chain.certificates()
        certificates = sorted(before.glob("*.gzcert"))
        record = certificates[0].stem
        office.write(record)
        refusals(office, check, record)
        erased = destruction(office, check, record)
        chain.start_all()
        refused = run("certificate", "--socket", chain.socket, "--all", record)
        check("no new certificate shows its content", refused.returncode == 1
              and said(refused).count("销毁") == 1, said(refused))
        found = run("find", "--socket", chain.socket, "--id", record)
        check("it is found as destroyed", "已销毁" in found.stdout, said(found))
        story = run("history", "--socket", chain.socket, "--id", record)
        check("its history says so too", "已销毁" in story.stdout, said(story))
        bare = run("certificate", "--socket", chain.socket, record)
        check("the bare proof is still to be had", bare.returncode == 0, said(bare))
        after = chain.folder / "after"
        every = run("certificate", "--socket", chain.socket, "--all", "--every", "-o", after)
        check("every other record has its certificate", every.returncode == 0
              and 0 < erased < rows(folder)
              and len(list(after.glob("*.gzcert"))) == rows(folder) - erased, said(every))
        valid = run("verify", "--policy", chain.policy, before)
        check("what was handed out before stays valid", valid.returncode == 0, said(valid)[-600:])
        compared = run("reconcile", "--socket", chain.socket)
        check("reconciliation finds no difference, and counts what was destroyed",
              compared.returncode == 0 and f"依法销毁 {erased} 条" in said(compared), said(compared))
        matter = json.loads(run("find", "--socket", chain.socket, "--json", "--id",
                                record).stdout)["matter"]
        loan = run("certificate", "--socket", chain.socket, "--all", "--matter", matter, "-o",
                   chain.folder / "none")
        check("nor a folder of its loan, which is said once", loan.returncode == 1
              and said(loan).count("销毁") == 1, said(loan))
        voucher = run("voucher", "note", "--socket", chain.socket, "-o", chain.folder / "v.pdf",
                      matter)
        check("no voucher is made of it", voucher.returncode != 0 and "销毁" in said(voucher)
              and not (chain.folder / "v.pdf").exists(), said(voucher))
    check.finish()


if __name__ == "__main__":
    main()

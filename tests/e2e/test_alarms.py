#!/usr/bin/env python3
"""The alarms of running processes: none on a quiet day; a cause is the same alarm in status, list,
metrics and log, and ends after it; one that wants a note outlives kill -9, at a bank and a witness.
With promtool installed, Prometheus's own tool reads the rules and the metrics."""
import json
import re
import shutil
import subprocess
import time
import urllib.request

import yaml

from support.consent_files import CANARY, PARTY, write
from support.consortium import COURTS, Checks, Consortium, free_ports, run
from support.waiting import until

PATIENCE_S = 60
AWAY = ("court_away", "orange", "court.sd")


class Watched:
    """One process, as its readers see it."""

    def __init__(self, chain, name):
        self.chain, self.name, self.port = chain, name, free_ports(1)
        self.config = chain.chain / name / "config.yaml"
        folder = yaml.safe_load(self.config.read_text()).get("folder", "data")
        self.folder = self.config.parent / folder
        with open(self.config, "a") as config:
            config.write(f"\nmetrics_port: {self.port}\ntest_alarm_quiet: 1s\n")

    def alarm(self, *words):
        return run("alarm", *words, "--config", self.config)

    def listed(self):
        """None: no answer."""
        answer = self.alarm("list", "--json")
        if answer.returncode != 0:
            return None
        return json.loads(answer.stdout)["alarms"]

    def named(self):
        return [(a["code"], a["level"], a["subject"]) for a in self.listed() or []]

    def metrics(self):
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(f"http://127.0.0.1:{self.port}/metrics", timeout=PATIENCE_S) as answer:
            return answer.read().decode()

    def measured(self):
        return re.findall(r'^guzheng_alarm{code="(\w+)",level="(\w+)",subject="(.*)"} 1$',
                          self.metrics(), re.M)

    def logged(self):
        lines = (self.chain.folder / f"{self.name}.log").read_text().splitlines()
        return [line.split(" ", 1)[1] for line in lines
                if line.split(" ")[1:2] == ["alarm"] or " info alarms " in line]

    def crash_and_start(self):
        self.chain.kill(self.name)
        self.chain.start(self.name)
        until(lambda: self.listed() is not None)


def calls(chain):
    """The exit status of `guzheng status`, and the last word of each line with a `!`."""
    answer = run("status", "--socket", chain.socket)
    return answer.returncode, [line.split()[-1] for line in answer.stdout.splitlines()
                               if line.startswith("! ")]


def quiet_day(check, chain, bank, witness):
    chain.submit(chain.batch(loans=1)[0])
    for process in bank, witness:
        check(f"a quiet {process.name} has no alarm, and has logged none",
              process.listed() == [] and not process.measured() and not process.logged(),
              (process.listed(), process.logged()))
    check("and status ends with 0", calls(chain) == (0, []), calls(chain))
    text = bank.metrics()
    ticked = int(re.search(r"^guzheng_alarms_timestamp_seconds (\d+)$", text, re.M)[1])
    check("the metrics say when they were computed, the version and the disk's room",
          abs(time.time() - ticked) < PATIENCE_S and 'disk_free_ratio{folder="folder"} ' in text
          and f'guzheng_build_info{{version="{chain.status()["version"]}"}} 1' in text, text)


def court_away(check, chain, bank):
    chain.stop("court-high")
    until(bank.named)
    check("a court is away: one alarm in list and metrics",
          bank.named() == [AWAY] and bank.measured() == [AWAY], bank.named())
    check("and in status", calls(chain) == (1, ["code=court_away"])
          and "court_away" in [a["code"] for a in chain.status()["alarms"]], calls(chain))
    answer = bank.alarm("note", "court_away", "--by", "周宁", "--text", "已电话联系")
    check("a note does not end it", answer.returncode == 0 and "原因消除后" in answer.stdout
          and [a["noted_by"] for a in bank.listed()] == ["周宁"], answer)
    chain.start("court-high")
    until(lambda: not bank.named())
    check("the court is back: it ends everywhere", bank.listed() == [] and not bank.measured()
          and calls(chain) == (0, []), bank.named())
    check("the log has its begin and its end, each once", bank.logged() == [
        f"{words} subject=court.sd code=court_away"
        for words in ["alarm alarms begins level=orange", "info alarms noted", "info alarms ends"]
    ], bank.logged())


def outlives_a_crash(check, process, code):
    before = process.listed()
    process.crash_and_start()
    check(f"{code} outlives kill -9, with its time", [a["code"] for a in before] == [code]
          and process.listed() == before and process.alarm("list").returncode == 1,
          (before, process.listed()))
    note = ["--by", "周宁", "--text"]
    refused = [process.alarm("note", code, *note, " "), process.alarm("note", "none", *note, "好"),
               process.alarm("note", code, "--subject", "other", *note, "好")]
    check("no empty note, no unknown code, no other subject ends it",
          [a.returncode for a in refused] == [2, 2, 1] and process.listed() == before, refused)
    answer = process.alarm("note", code, *note, "已请对方改正")
    kept = json.loads((process.folder / "alarm-notes.jsonl").read_text().splitlines()[-1])
    check("a note ends it, and is kept", "告警结束" in answer.stdout and not process.measured()
          and (kept["code"], kept["by"], kept["text"]) == (code, "周宁", "已请对方改正"), answer)
    process.crash_and_start()
    check("for good", process.listed() == [], process.listed())


def secret_refused(check, chain, bank):
    folder = write(chain.folder / "secret", "party", ("p1", {**PARTY, "name": f"密码：{CANARY}"}))
    chain.submit(folder, wait=False)
    check("a refusal keeps its words in the log, and gains the code",
          re.fullmatch(r"alarm intake tripwire: refused code=c3_password .* code=secret_refused",
                       bank.logged()[-1]), bank.logged())
    outlives_a_crash(check, bank, "secret_refused")


def at_a_witness(check, witness):
    witness.chain.stop(witness.name)
    check("a process that is down does not answer", witness.alarm("list").returncode == 4)
    (witness.folder / "alarms.json").write_text("[{")
    witness.chain.start(witness.name)
    until(witness.named)
    outlives_a_crash(check, witness, "evidence_not_kept")


def rules(check, chain, bank):
    text = run("alarm", "rules").stdout
    found = yaml.safe_load(text)["groups"][0]["rules"]
    check("four rules, with the table's sentences", len(found) == 4
          and '"court_away" }}成员或法院无响应' in found[0]["annotations"]["summary"], text)
    if not shutil.which("promtool"):
        print("     no promtool here: rules and metrics are not shown to it")
        return
    (chain.folder / "rules.yaml").write_text(text)
    for words, given in (["rules", chain.folder / "rules.yaml"], ""), (["metrics"], bank.metrics()):
        done = subprocess.run(["promtool", "check", *words], input=given, text=True,
                              capture_output=True, check=False)
        check(f"promtool takes the {words[0]}", done.returncode == 0, done)
    pair_rules(check, chain.folder)


def pair_rules(check, folder):
    def machine(name, served):
        """`served` has a sample for each 30 seconds; "-" is a failed scrape."""
        labels = f'job="guzheng",instance="{name}"'
        return [{"series": f"up{{{labels}}}",
                 "values": " ".join("0" if s == "-" else "1" for s in served)},
                {"series": f'guzheng_pair_served{{{labels},pair="bank:ccb.sd"}}',
                 "values": " ".join("stale" if s == "-" else s for s in served)}]

    def case(name, series, *firing):
        fired = 'count by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1h]))'
        return {"name": name, "interval": "30s", "input_series": series, "promql_expr_test": [{
            "expr": fired, "eval_time": "150s",
            "exp_samples": [{"labels": f'{{alertname="{a}"}}', "value": 1} for a in firing]}]}

    red = "GuzhengNoActiveMachine"
    (folder / "pair.yaml").write_text(yaml.safe_dump({
        "rule_files": ["rules.yaml"], "evaluation_interval": "30s", "tests": [
            case("handover", machine("a", "11-000") + machine("b", "000111")),
            case("standby down", machine("a", "111111") + machine("b", "0-----")),
            case("no takeover", machine("a", "1-----") + machine("b", "000000"), red),
            case("both down", machine("a", "1-----") + machine("b", "0-----"), red),
            case("single machine down", machine("a", "------")[:1], "GuzhengProcessGone")]}))
    done = subprocess.run(["promtool", "test", "rules", folder / "pair.yaml"], text=True,
                          capture_output=True, check=False)
    check("a pair is red only when no machine is active", done.returncode == 0, done)


def main():
    check = Checks()
    with Consortium() as chain:
        bank, witness = Watched(chain, "bank"), Watched(chain, COURTS[-1])
        chain.start_all()
        quiet_day(check, chain, bank, witness)
        court_away(check, chain, bank)
        rules(check, chain, bank)
        secret_refused(check, chain, bank)
        at_a_witness(check, witness)
    check.finish()


if __name__ == "__main__":
    main()

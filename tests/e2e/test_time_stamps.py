#!/usr/bin/env python3
"""An authority for time outside of the consortium: what it stamps is on certificates. Where its
stamps cannot be taken, the log tells it once, and the status as long as it lasts."""

from support.consortium import Checks, Consortium, run
from support.time_authority import TimeAuthority
from support.waiting import until

TRIES = 3


def wait(what, chain):
    """Until the status says so."""
    return until(lambda: chain.status()["timestamps"], lambda found: found == what)


def rejection(words):
    """A TimeStampResp with the status "rejection", a text, and the failure badAlg."""
    def element(tag, content):
        return bytes([tag, len(content)]) + content
    return element(0x30, element(0x30, element(2, b"\2") + element(0x30, element(12, words))
                                 + element(3, b"\7\x80")))


def check_refusals(check, chain, authority, url):
    path = chain.chain / "bank/config.yaml"
    config = path.read_text()

    def checked(address):
        path.write_text(config.replace(url, address))
        done = run("check-config", path)
        said = done.stdout + done.stderr
        check("no password is printed", "s3cret" not in said, said)
        return "".join(line for line in said.splitlines() if "tsa_url" in line)

    authority.account = "yt:s3cret@1"
    right = url.replace("//", "//yt:s3cret%401@")
    said = checked(url.replace("//", "//yt:s3cret@"))
    check("a refused account is no silence", "401" in said and "无响应" not in said, said)
    check("the right account signs in", checked(right) == "")
    said = checked(url.replace("//", "//yt:s3cret@1@"))
    check("an address that cannot be used is shown without its account", "***@" in said, said)
    authority.refusal = rejection(b"one\ntwo")
    said = checked(right)
    check("the authority adds no line", "摘要算法" in said and "one" not in said, said)
    authority.refusal = rejection("仅支持 SHA-256".encode())
    said = checked(right)
    check("a rejection gives its reason", "摘要算法" in said and "仅支持 SHA-256" in said, said)
    chain.stop("bank")
    chain.start_all()
    chain.submit(chain.batch(part=3, loans=1)[0])
    check("so does the running bank", wait("refused", chain) == "refused"
          and "仅支持 SHA-256" in chain.log("bank") and "s3cret" not in chain.log("bank"))


def main():
    check = Checks()
    with Consortium() as chain:
        authority = TimeAuthority(chain.folder / "authority", names_issuers="yes")
        stranger = TimeAuthority(chain.folder / "stranger")
        url, server = authority.serve()
        path = chain.chain / "bank/config.yaml"
        config = path.read_text() + f"tsa_url: {url}\ntsa_every: 1s\ntsa_roots: "
        path.write_text(f"{config}{stranger.root.root}\n")
        chain.start_all()
        chain.submit(chain.batch(loans=1)[0])
        check("stamps of an unknown authority are refused", wait("refused", chain) == "refused")
        first = authority.answered
        until(lambda: authority.answered >= first + TRIES)
        alarms = [line for line in chain.log("bank").splitlines()
                  if " alarm " in line and line.endswith("code=timestamp_missing")]
        check("which is told once", len(alarms) == 1 and "not trusted" in alarms[0], alarms)
        path.write_text(f"{config}{authority.root.root}\n")
        chain.stop("bank")
        chain.start_all()
        check("those of a known one are taken", wait("running", chain) == "running")
        check_refusals(check, chain, authority, url)
        server.shutdown()
        server.server_close()
        chain.submit(chain.batch(part=2, loans=1)[0])
        check("no answer is told too", wait("unanswered", chain) == "unanswered")
    check.finish()


if __name__ == "__main__":
    main()

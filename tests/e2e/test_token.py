#!/usr/bin/env python3
"""A bank whose master keys a PKCS#11 token protects (SoftHSM plays it): it works as with files, no
master key lies in a file, and a wrong PIN or a missing token is refused with a reason. Skipped (77)
without SoftHSM."""
import shutil
import sys
from pathlib import Path

from support.consortium import SKIPPED, Checks, Consortium, count, rows, run
from support.hsm_token import MODULE, make_token, use_token
from support.key_mount import other_mount
from support.object_stores import set_rows


def refused(chain, check, what, reason):
    answer = run("bank", "--config", chain.chain / "bank/config.yaml", timeout=30)
    said = answer.stdout + answer.stderr
    check(f"{what}: the bank does not start, and says why", answer.returncode == 1
          and reason in said and "12345678" not in said, said)
    return said


def main():
    if not MODULE.exists() or shutil.which("softhsm2-util") is None:
        print("skipped: no SoftHSM (Debian: softhsm2)")
        sys.exit(SKIPPED)
    check = Checks()
    with Consortium() as chain, other_mount(chain.folder) as mount:
        bank = chain.chain / "bank"
        make_token(chain.folder)
        use_token(bank)
        set_rows(bank / "config.yaml", identity_master_key=mount / "identity-master.key")
        made = run("make-master", "--config", bank / "config.yaml")
        check("both master keys are made", made.returncode == 0 and made.stdout.count("made") == 2,
              made.stdout + made.stderr)
        chain.start_all()
        folder, _ = chain.batch(loans=3)
        answer = chain.submit(folder)
        check("a day's work", answer is not None and count(answer, "accepted") == rows(folder),
              answer)
        check("certificates", len(list(chain.certificates().glob("*.gzcert"))) == rows(folder))
        chain.stop("bank")
        made = run("make-master", "--replace", "--config", bank / "config.yaml", "--by", "x")
        check("the keys are replaced on two file systems", made.returncode == 0 and
              [path.name for path in mount.iterdir()] == ["identity-master.key"], made)
        state = run("fsck", "--config", bank / "config.yaml")
        check("fsck opens all by the token", state.returncode == 0, state.stdout + state.stderr)
        kept = (bank / "master.key").read_text()
        check("the file holds what is wrapped", kept.startswith("guzheng/token-master/v1 "), kept)
        (bank / "pin").write_text("00000000\n")
        refused(chain, check, "a wrong PIN", "refuses this PIN")
        said = refused(chain, check, "the same PIN after a restart", "不再重试")
        check("the token is not asked again", "refuses this PIN" not in said, said)
        said = run("check-config", "--offline", bank / "config.yaml").stdout
        check("the second token has a try of its own", said.count("refuses this PIN") == 1, said)
        for count_copy in bank.glob(".login-failures-*"):
            Path(f"/dev/shm/guzheng-{count_copy.name[1:]}").unlink()
        said = refused(chain, check, "the same PIN after a reboot", "不再重试")
        check("nor after a reboot", "refuses this PIN" not in said, said)
        (bank / "pin").write_text("11111111\n")
        refused(chain, check, "another wrong PIN has its one try", "refuses this PIN")
        (bank / "pin").write_bytes(b"\xef\xbb\xbf12345678\r\n")
        refused(chain, check, "an editor's mark is never tried", "byte order mark")
        (bank / "pin").write_bytes(b"12345678\r\n")
        (chain.folder / "tokens").rename(chain.folder / "unplugged")
        (chain.folder / "tokens").mkdir()
        refused(chain, check, "no token", "no token of this label")
        (chain.folder / "tokens").rmdir()
        (chain.folder / "unplugged").rename(chain.folder / "tokens")
        chain.start_all()
        check("plugged in again it starts", chain.status() is not None)
    check.finish()


if __name__ == "__main__":
    main()

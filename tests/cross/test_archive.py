#!/usr/bin/env python3
"""The archive on a system with glibc 2.28 and none of our libraries: `test_archive.py BUILD
PROCESSOR`; arm64 under emulation. Tried is all for which a C library or another reaches out to the
system. Skipped (77) without micromamba, which fetches that glibc, or without user namespaces."""
import os
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
from pathlib import Path

from PIL import Image, ImageDraw, ImageFont

from support.consortium import SKIPPED, Checks, Consortium, count, rows, run
from support.hsm_token import MODULE, make_token, use_token
from support.services.message_sinks import MockChatServer, make_tls_context, write_secret_file

from old_system import NAMESPACES, OldSystem, call, fetch_parts

ROOT = Path(__file__).resolve().parents[2]

FONT = "/usr/share/fonts/truetype/babelstone/BabelStoneHan.ttf"
KEPT = "old-systems"  # in the build
CHAT_HOST = "chat.bank.example"


def said(done):
    return done.stdout + done.stderr


def check_installing(check, system, unpacked):
    def install():
        if system.is_emulated:  # BusyBox is of this machine, and would say so
            system.write("bin/as-arm64", "uname() { echo aarch64; }\n. \"$0\"\n")
            return system.run("sh", "-c", ". /bin/as-arm64", unpacked / "install.sh")
        return system.run(unpacked / "install.sh")

    check("the system has glibc 2.28",
          system.run("getconf", "GNU_LIBC_VERSION").stdout == "glibc 2.28\n")
    if system.is_emulated:
        done = system.run(unpacked / "install.sh")
        check("an archive for another processor is refused", "wrong processor" in said(done), done)
    library = unpacked / "lib/libz.so.1"
    whole = library.read_bytes()
    library.write_bytes(whole[:-1])
    done = install()
    check("a damaged archive installs nothing", done.returncode == 1 and "damaged" in said(done)
          and not (system.path / "opt/guzheng").exists(), done)
    library.write_bytes(whole)
    done = install()
    version = unpacked.name.split("-")[1]
    check("it is installed, and says its version", done.returncode == 0 and version in done.stdout,
          done)
    unit = (system.path / "usr/local/lib/systemd/system/guzheng-bank.service").read_text()
    check("units name the program", "ExecStart=/opt/guzheng/bin/guzheng bank" in unit, unit)
    drop = system.path / "srv/guzheng/in"
    check("the services' folders are made", drop.stat().st_mode & 0o7777 == 0o2770)
    licences = system.path / "opt/guzheng/share/doc/guzheng/libraries"
    check("licences and sources are named", (licences / "libc6.txt").exists()
          and "\nlibc6 glibc 2.36" in (licences / "SOURCES.txt").read_text())
    engine = system.path / "opt/guzheng/lib/guzheng/cometbft"
    done = (subprocess.run(["qemu-aarch64", engine, "version"], capture_output=True, text=True,
                           check=False)
            if system.is_emulated else system.run("/opt/guzheng/bin/guzheng", "engine", "version"))
    check("the engine runs, and has its licences", "+v0.40." in done.stdout
          and licences.with_name("cometbft-licences.gz").exists(), done)
    return install


def check_bank(check, chain, build):
    chain.start_all()
    folder, _ = chain.batch(loans=1)
    contracts = next(folder.glob("contract_*.txt")).read_bytes()
    answer = chain.submit(folder)
    check("a bank records a day's files", answer and count(answer, "accepted") == rows(folder),
          (answer, chain.log("bank")))
    contract = next(c for c in chain.certificates().glob("*.gzcert")
                    if "borrower.name" in chain.verify(c)[1]["disclosed"])
    out = chain.folder / "one.gzcert"
    done = run("certificate", "--socket", chain.socket, "--all", "--pdf", "-o", out, contract.stem)
    check("a certificate is made, without a complaint", (done.returncode, done.stderr) == (0, "")
          and "Fontconfig" not in chain.log("bank"), (done, chain.log("bank")))
    originals = list(chain.folder.glob("files/one*/*"))
    status, report = chain.verify(f"{out}.pdf", *originals)
    name = report["disclosed"]["borrower.name"]
    page = subprocess.check_output(["pdftotext", f"{out}.pdf", "-"], text=True)
    check("its PDF is valid, and shows the name that came in GB18030", status == 0 and name in page
          and not name.isascii() and name.encode("gb18030") in contracts, report)
    pages = [chain.folder / "there.pdf", chain.folder / "here.pdf"]
    render = ["verify", "--policy", chain.policy, out, *originals, "--render"]
    run(*render, pages[0])
    call(build / "guzheng", *render, pages[1])
    pictures = [subprocess.check_output(["pdftoppm", "-r", "50", page]) for page in pages]
    check("a page looks as it does from this machine's program", pictures[0] == pictures[1])


def check_upgrade(check, system, chain, install):
    system.write("opt/guzheng/lib/libgone.so.1", "")
    system.write("opt/guzheng/notes.txt", "the operator's")
    with open(system.path / "opt/guzheng/SHA256SUMS", "a") as sums:
        sums.write(f"{'0' * 64}  lib/libgone.so.1\n")
    done = install()
    check("an upgrade removes its old files, and no others", done.returncode == 0
          and not (system.path / "opt/guzheng/lib/libgone.so.1").exists()
          and (system.path / "opt/guzheng/notes.txt").exists(), done)
    if not system.is_emulated:  # /proc names the emulator
        check("it names the processes of before", "bank/config.yaml" in done.stdout, done)
    folder, _ = chain.batch(part=2, loans=1)
    check("which go on", count(chain.submit(folder), "accepted") == rows(folder))
    chain.stop_all()


def answer_names(server):
    """A name server by which every name is 127.0.0.1."""
    while True:
        query, asker = server.recvfrom(512)
        question = query[12:query.index(0, 12) + 5]
        is_address = question[-4:-2] == b"\0\1"
        record = bytes.fromhex("c00c 0001 0001 0000003c 0004 7f000001") if is_address else b""
        server.sendto(query[:2] + bytes([0x81, 0x80, 0, 1, 0, is_address, 0, 0, 0, 0]) + question
                      + record, asker)


def check_messages(check, system, bank):
    names = socket.socket(type=socket.SOCK_DGRAM)
    names.bind(("127.0.0.1", 53))
    threading.Thread(target=answer_names, args=[names], daemon=True).start()
    chat = MockChatServer(make_tls_context(bank, f"DNS:{CHAT_HOST}"))
    write_secret_file(bank / "chat", chat.url("wecom").replace("127.0.0.1", CHAT_HOST))
    config = bank / "with-chat.yaml"
    config.write_text((bank / "config.yaml").read_text() + "chat_url_file: chat\n"
                      "pages_port: 18087\npages_url: https://suits.example/\n")
    done = run("try-message", "--config", config)
    check("a server that the system does not trust gets nothing",
          "证书不可信" in said(done) and not chat.texts, done)
    for place in ("etc/pki/tls/certs/ca-bundle.crt", "etc/ssl/certs/ca-certificates.crt"):
        system.write(place, (bank / "sink.pem").read_text())
        done = run("try-message", "--config", config)
        check(f"a name is resolved, and /{place} is believed", done.returncode == 0, done)
        (system.path / place).unlink()


def add_vendor_module(system):
    libraries = [system.path / "lib64" / name
                 for name in ("libdl.so.2", "librt.so.1", "libpthread.so.0", "libc.so.6")]
    second = system.path / "opt/vendor/lib/libvendor.so.1"
    compiler = [f"{system.processor}-linux-gnu-gcc", "-shared", "-fPIC", "-nostdlib",
                "-Wl,--no-as-needed", ROOT / "tests/cross/vendor_module.c"]
    call(*compiler, "-DSECOND_LIBRARY", "-Wl,-soname,libvendor.so.1", "-o", second)
    call(*compiler, second, *libraries, "-Wl,--enable-new-dtags,-rpath,/lib64", "-o",
         system.path / "opt/vendor/module.so")
    system.run("ldconfig").check_returncode()


def check_token(check, system, chain):
    """SoftHSM is of this machine, so under emulation the module is only loaded and called."""
    bank = chain.chain / "bank"
    add_vendor_module(system)
    make_token(chain.folder)
    use_token(bank)
    config = bank / "config.yaml"
    config.write_text(config.read_text().replace(str(MODULE), "/opt/vendor/module.so"))
    if not system.is_emulated:
        shutil.copy(MODULE, system.path / "usr/lib64")
    done = run("make-master", "--config", config)
    check("a PKCS#11 module of the system is used", "this is no PKCS#11 module" in said(done)
          if system.is_emulated else done.returncode == 0, done)


def check_recognition(check, system, shared, build):
    models = list(build.glob("recognition/*-text.*"))  # those for tests are in no archive
    if not models:
        print("not tried: recognition, since the build has no models")
        return
    for model in models:
        shutil.copy(model, system.path / "opt/guzheng/share/guzheng/recognition")
    picture = Image.new("RGB", (400, 120), "white")
    ImageDraw.Draw(picture).text((40, 36), "借款合同", "black", ImageFont.truetype(FONT, 44))
    picture.save(shared / "words.png")
    picture.save(shared / "words.pdf")
    done = run("recognise", "--text", shared / "words.png")
    check("a picture is read", "借款合同" in done.stdout, done)
    # The child may write no file. It uses the system's iconv, which ours must not reach into.
    os.mkfifo(shared / "told")
    told = os.open(shared / "told", os.O_RDONLY | os.O_NONBLOCK)
    system.write("usr/bin/pdfinfo", "#!/bin/sh\n{ env; printf '\\275\\350' | "
                 f"/usr/bin/iconv -f GB18030 -t UTF-8; }} >{shared}/told 2>&1\n", 0o755)
    run("recognise", shared / "words.pdf")
    text = os.read(told, 65536).decode()
    check("programs of the system keep their own libraries", text.endswith("借")
          and "/opt/guzheng" not in text, text)


def try_inside(build, processor, work):
    check, shared = Checks(), work / "shared"
    system = OldSystem(work / "root", build / KEPT, processor, shared)
    install = check_installing(check, system, next(shared.glob("guzheng-*")))
    with Consortium() as chain:
        check_bank(check, chain, build)
        check_upgrade(check, system, chain, install)
        check_messages(check, system, chain.chain / "bank")
    with Consortium() as chain:
        check_token(check, system, chain)
    check_recognition(check, system, shared, build)
    check.finish()


def main():
    build, processor = Path(sys.argv[1]).resolve(), sys.argv[2]
    if len(sys.argv) > 3:
        try_inside(build, processor, Path(sys.argv[3]))
    if (os.uname().machine not in ("x86_64", processor) or not fetch_parts(build / KEPT)
            or subprocess.run([*NAMESPACES, "true"], check=False).returncode != 0):
        print("skipped: no system with glibc 2.28 can be made here")
        sys.exit(SKIPPED)
    with tempfile.TemporaryDirectory(prefix="guzheng-archive-") as name:
        work = Path(name)
        made = subprocess.run([ROOT / "tools/archive-for.sh", processor, build, work], check=False,
                              env={**os.environ, "GZIP_LEVEL": "1"})
        if made.returncode != 0:
            sys.exit(made.returncode)
        (work / "shared").mkdir()
        call("tar", "-C", work / "shared", "-xf", next(work.glob("*.tar.gz")))
        program = work / "guzheng"
        program.write_text(f'#!/bin/sh\nexec chroot {work}/root /usr/bin/guzheng "$@"\n')
        program.chmod(0o755)
        inside = {"GUZHENG": str(program), "TMPDIR": str(work / "shared"),
                  "PATH": "/usr/bin:/bin:/usr/sbin:/sbin", "PYTHONPATH": str(ROOT / "tests")}
        sys.exit(subprocess.run([*NAMESPACES, sys.executable, __file__, build, processor, work],
                                env=inside, check=False).returncode)


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""Robots before small sites that are not localhost: frames of other addresses and what must not get
into them, certificates of the bank's own authority, and pages that change under a question.
`make soak` adds kept tokens, slow files by plain HTTP and what never comes; test_robot_habits.py
has the like of them each time."""

import os
import subprocess
import tempfile
import time
from pathlib import Path

from PIL import Image

from support.consortium import Checks, free_ports
from support.robots.legacy_systems import PROGRAM
from support.robots.loopback_browser import FAR_ADDRESS, write_chromium_wrapper
from support.robots.stub_site import HEAD, StubSite, hang_until_shutdown, run_robot_flow

SOAK = bool(os.environ.get("GUZHENG_SOAK"))
READS_TABLE = "  - 读表: [借据编号, 借据金额]\n    存为: 详情\n"
check = Checks()


def loan(number):
    return f"<table><tr><td>合同编号</td><td>{number}</td></tr></table>"


def portal(address):
    return f"<h1>门户</h1><iframe src={address} width=800 height=300 style='margin:40px'></iframe>"


def steps(*lines, read="  - 读取: [合同编号]\n    最多: 2\n    存为: 详情\n"):
    return "步骤:\n" + "".join(f"  - {line}\n" for line in lines) + read


def has_read(about, robot, number):
    check(about, robot.status == 0 and robot.read == {"合同编号": number}, robot.told)


# --- frames ---------------------------------------------------------------------------------------

# Ink that no cover has: where it is in a picture, the name can be read.
NAME = "<table><tr><td>借款人</td><td style='font-size:60px;color:#000'>█████</td></tr></table>"
SIGN_IN = "<form action=/in>用户名 <input name=u> <button>登录</button></form>"
FRAMES = {
    "/portal": portal("//xd.test:PORT/login")
    + "<iframe src=//ad.test:PORT/name height=90></iframe>",
    "/login": SIGN_IN,
    "/in": loan("HT-1") + NAME,
    "/name": "<body style='background:#000'>",
    "/leaves": portal("//xd.test:PORT/link"),
    "/link": "<a href=//other.test:PORT/in>查询</a>",
    "/far": portal(f"//{FAR_ADDRESS}:PORT/form"),
    "/near": portal("//localhost:PORT/form"),
    "/away": f"<a href=//{FAR_ADDRESS}:PORT/form>办理</a>",
    "/form": "<form action=/taken><button>提交</button></form>",
    "/taken": loan("HT-9"),
}
HANDS_IN = """步骤:
  - 只做一次: 交件
    凭: 详情
    先查:
      - 打开: 首页
      - 如果: {看到: HT-9}
        那么:
          - 记下: {详情: 已有}
    步骤:
      - 点击: 提交
      - 读取: [合同编号]
        存为: 详情
"""


def ink_in(picture):
    return sum(Image.open(picture).convert("L").histogram()[:40])


def frames_of_a_portal(folder, site):
    home = {"地址": f"http://portal.test:{site.port}/portal"}
    flow = steps("打开: 首页", "填写: {用户名: teller7}\n    最多: 1", "点击: 登录")
    robot = run_robot_flow(folder, flow, home)
    line = f"其他地址: http://xd.test:{site.port}"
    check(
        "nothing is typed into a frame that the account does not name, and the line to add is said",
        robot.status == 1 and line in robot.why and "teller7" not in str(site.asked),
        robot.told,
    )
    known = home | {"其他地址": f"http://sso.test, HTTP://XD.test:{site.port}/any/path"}
    robot = run_robot_flow(folder, flow, known, without_headless_shell=True)
    has_read("one that it names is worked in", robot, "HT-1")
    ink = [ink_in(picture) for picture in robot.pictures]
    check("a name in it is covered, and a stranger's frame is not shown", 0 < ink[0] < 3000, ink)
    flow = steps("打开: /leaves", "点击: 查询", read="  - 如果: {看到: HT-1}\n    那么:\n")
    robot = run_robot_flow(folder, flow + "      - 停止: 看到了别处\n  - 记下: {详情: 没有}\n",
                           known)
    check(
        "a frame that a link has led elsewhere is not looked into",
        robot.status == 0 and "other.test/in" in site.asked,
        robot.told,
    )


def filing_in_frames(folder, site):
    head = HEAD.replace("采集", "立案")
    robot = run_robot_flow(folder, HANDS_IN, {"地址": f"http://127.0.0.1:{site.port}/far"},
                           head=head)
    check(
        "nothing is handed in through a frame of another machine",
        "未经复核" in robot.why and "/taken" not in str(site.asked),
        robot.told,
    )
    home = {"地址": f"http://127.0.0.1:{site.port}/away"}
    home["其他地址"] = f"http://{FAR_ADDRESS}:{site.port}"
    flow = HANDS_IN.replace("- 点击: 提交", "- 点击: 办理\n      - 点击: 提交")
    robot = run_robot_flow(folder, flow, home, head=head)
    check(
        "nor at another address of the account, which is first visited for that",
        "未经复核" in robot.why and "/taken" not in str(site.asked),
        robot.told,
    )
    if SOAK:
        robot = run_robot_flow(folder, HANDS_IN, {"地址": f"http://127.0.0.1:{site.port}/near"},
                               head=head)
        has_read("through one of this machine it is", robot, "HT-9")


# --- certificates ---------------------------------------------------------------------------------


def make_certificate(folder, name, host=None, by=None, days=30):
    """NAME.crt, and NAME.pem with the key. Without host: of an authority."""
    key, crt = folder / f"{name}.key", folder / f"{name}.crt"
    asked = ["req", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
    asked += ["-keyout", key, "-subj", f"/CN={name}", "-addext"]
    asked += [f"subjectAltName=DNS:{host}" if host else "basicConstraints=critical,CA:TRUE"]
    signer = ["-CA", folder / f"{by}.crt", "-CAkey", folder / f"{by}.key"] if by else ["-key", key]
    signed = ["x509", "-req", "-copy_extensions", "copy", "-days", str(days), "-out", crt, *signer]
    request = subprocess.run(["openssl", *asked], check=True, capture_output=True).stdout
    subprocess.run(["openssl", *signed], input=request, check=True, capture_output=True)
    (folder / f"{name}.pem").write_bytes(key.read_bytes() + crt.read_bytes())
    return folder / f"{name}.pem"


def read_by_https(folder, certificate, *more, **options):
    with StubSite({"/": loan("HT-2")}, certificate) as site:
        home = {"地址": f"https://xd.bank.test:{site.port}/"}
        return run_robot_flow(folder, steps("打开: 首页"), home, *more, **options), site.asked


def own_authority(folder):
    make_certificate(folder, "bank")
    make_certificate(folder, "stranger")
    good = make_certificate(folder, "good", "xd.bank.test", "bank")
    both = folder / "both.crt"
    both.write_bytes((folder / "stranger.crt").read_bytes() + (folder / "bank.crt").read_bytes())
    trust = ["--site-roots", both]
    has_read("a site of the bank's own authority", read_by_https(folder, good, *trust)[0], "HT-2")
    old = make_certificate(folder, "old", "xd.bank.test", "bank", days=-1)
    misnamed = make_certificate(folder, "misnamed", "yx.bank.test", "bank")
    for about, certificate, more, says in [
        ("whose authority is not named", good, [], "--site-roots"),
        ("that has expired", old, trust, "已过期"),
        ("of another site", misnamed, trust, "与该地址不符"),
    ]:
        robot, asked = read_by_https(folder, certificate, *more)
        check(
            f"a certificate {about}: said after one try, and nothing is sent",
            robot.status == 1 and says in robot.why and robot.told.count("×") == 1 and not asked,
            (robot.told, asked),
        )
    for file, says in [("good.crt", "网站自身的证书"), ("bank.key", "无证书"), ("no", "无法读取")]:
        robot, _ = read_by_https(folder, good, "--site-roots", folder / file)
        check(f"{file} is refused as a root", robot.status == 4 and says in robot.why, robot.told)
    if SOAK:
        robot, _ = read_by_https(folder, good, *trust, without_headless_shell=True)
        has_read("the same in the whole browser", robot, "HT-2")
        own = make_certificate(folder, "own", "xd.bank.test")
        der = ["openssl", "x509", "-in", own, "-outform", "DER", "-out", folder / "own.cer"]
        subprocess.run(der, check=True)
        robot, _ = read_by_https(folder, own, "--site-roots", folder / "own.cer")
        has_read("a site that has signed its own certificate, given in DER", robot, "HT-2")
        recorder_refuses(folder, old, trust)


def recorder_refuses(folder, certificate, trust):
    with StubSite({}, certificate) as site:
        pass_on = ["--browser", write_chromium_wrapper(folder), "--folder", folder / "recorder"]
        pass_on += ["-o", folder / "new.yaml", "--port", str(free_ports(1)), *trust]
        done = subprocess.run(
            [PROGRAM, "robot", "record", "--url", f"https://xd.bank.test:{site.port}/", *pass_on],
            check=False,
            capture_output=True,
            encoding="utf-8",
            input="",
            timeout=120,
        )
    check("the recorder trusts the same, and says the same", "已过期" in done.stderr, done.stderr)


# --- tokens, files, and what never comes ----------------------------------------------------------


def send_file(handler):
    time.sleep(float(handler.path.partition("?")[2]))
    handler.answer(b"%PDF-1.4\n%%EOF\n", "application/octet-stream")


def send_late_script(handler):
    time.sleep(5)
    handler.answer(f"document.write('{loan('HT-5')}')".encode(), "text/javascript; charset=utf-8")


def send_late_rows(handler):
    time.sleep(5)
    script = "rows.insertRow().innerHTML = '<td>JJ-1<td>100.00'"
    handler.answer(script.encode(), "text/javascript")


def send_slow_table(handler):
    row = "<tr><td>JJ-{0}</td><td>{0}00.00</td></tr>".format
    head = "<meta charset=utf-8><table><tr><th>借据编号</th><th>借据金额</th></tr>"
    handler.wfile.write(f"HTTP/1.0 200 OK\r\n\r\n<html>{head}{row(1)}<!--{' ' * 2000}-->".encode())
    time.sleep(1.5)
    handler.wfile.write(f"{row(2)}</table>".encode())


# Who has left a token is let in without a password. The first visit ends as a lost session does.
KEEPS = """<body><script>
const opened = indexedDB.open('app')
let isKnown = true
opened.onupgradeneeded = () => (isKnown = false)
opened.onsuccess = async () => {
  if (isKnown || localStorage.token || sessionStorage.token) return fetch('/remembered')
  localStorage.token = sessionStorage.token = 1
  document.body.innerHTML = await (await fetch('/visit')).text()
}</script>"""
visits = iter(["请重新登录", loan("HT-3")])
PAGES = {
    "/keeps": KEEPS,
    "/visit": lambda handler: handler.answer(next(visits).encode(), "text/html; charset=utf-8"),
    "/files": "<a href=/a.pdf?3>甲表</a> <a href=/b.pdf?3 target=_blank>乙表</a>"
    "<iframe name=hidden hidden></iframe> <a href=/c.pdf?3 target=hidden>丙表</a>",
    **dict.fromkeys(["/a.pdf", "/b.pdf", "/c.pdf"], send_file),
    "/never": hang_until_shutdown,
    # All that is to be read comes with `load`, which waits for each of them.
    "/hangs": "<link rel=stylesheet href=//cdn.test:PORT/never><img src=/never?picture>"
    "<script src=//count.test:PORT/never?1></script>"
    f"<body onload=\"document.body.innerHTML = '{loan('HT-4')}'\">",
    # It leaves a moment after the click, while it is asked whether it has settled.
    "/turns": "<button onclick='setTimeout(() => location.search = Math.random(), "
    f"Math.random() * 60)'>查询</button>{loan('HT-6')}",
    "/leads": "<script>setTimeout(() => location = '/table', 700)</script>",
    "/table": send_slow_table,
    "/late": "<body><script src=//cdn.test:PORT/late.js></script>",
    "/late.js": send_late_script,
    "/bare": "<table id=rows><tr><th>借据编号<th>借据金额</table>"
    "<script src=//cdn.test:PORT/rows.js></script>",
    "/rows.js": send_late_rows,
    "/framed": "<iframe name=f></iframe>"
    "<script>setTimeout(() => f.location = '/table', 700)</script>",
    "/counted": loan("HT-9") + "<script src=//count.test:PORT/never?2></script>",
    "/dead": lambda handler: None,
    "/banner": "<iframe src=/dead width=200 height=30></iframe>" + loan("HT-7"),
    "/gap": portal("/dead"),
}


def kept_tokens(folder, site):
    flow = "会话失效: [请重新登录]\n登录:\n  - 打开: 首页\n" + steps()
    robot = run_robot_flow(folder, flow, {"地址": f"http://kh.test:{site.port}/keeps"})
    has_read("who signs in anew finds nothing of the session before", robot, "HT-3")


def slow_files(folder, site):
    names = {"甲表": "a", "乙表": "b", "丙表": "c"}
    lines = [f"下载: {name}\n    最多: 1\n    存为: 详情" for name in names]
    home = {"地址": f"http://xd.test:{site.port}/files"}
    robot = run_robot_flow(folder, steps("打开: 首页", *lines, read=""), home,
                           without_headless_shell=True)
    asked = [site.asked.count(f"xd.test/{file}.pdf?3") for file in names.values()]
    check(
        "a file by plain HTTP that takes longer than the flow says is asked for once",
        robot.status == 0 and robot.read[0]["大小"] == 15 and set(asked) == {1},
        (robot.told, asked),
    )


def what_never_comes(folder, site):
    home = {"地址": f"http://xd.test:{site.port}/hangs"}
    robot = run_robot_flow(folder, steps("打开: 首页", "打开: 首页"), home)
    has_read("a page whose picture, style sheet and counter never come", robot, "HT-4")
    waited = site.asked.count("count.test/never?1")
    check("the counter is waited for once", waited == 1, site.asked)
    robot = run_robot_flow(folder, steps("打开: /late"), home)
    has_read("a script that is needed and only slow gets its time", robot, "HT-5")
    robot = run_robot_flow(folder, steps("打开: /bare", read=READS_TABLE), home)
    check("so does one that brings a table's rows", len(robot.read or []) == 1, robot.told)
    robot = run_robot_flow(folder, steps("打开: /framed", read=READS_TABLE), home)
    check("a table that comes slowly in a frame is whole", len(robot.read or []) == 2, robot.told)


def filing_by_address(folder, site):
    flow = HANDS_IN.replace("点击: 提交", "打开: /counted")
    home = {"地址": f"http://127.0.0.1:{site.port}/form"}
    robot = run_robot_flow(folder, flow, home, head=HEAD.replace("采集", "立案"))
    asked = site.asked.count("127.0.0.1/counted")
    check("an address that hands in is not asked for again", asked == 1, (asked, robot.told))


def dead_frames(folder, site):
    home = {"地址": f"http://xd.test:{site.port}/"}
    robot = run_robot_flow(folder,
                           steps("打开: /banner", "点击: 关闭\n    最多: 1\n    可没有: 是"), home)
    has_read("a small frame that has failed is no failure of the site", robot, "HT-7")
    robot = run_robot_flow(folder, steps("打开: /gap"), home)
    check("a large one is", robot.status == 1 and "网站出错" in robot.why, robot.told)


def pages_replaced(folder, site):
    flow = steps("打开: 首页", *["点击: 查询"] * 15)
    robot = run_robot_flow(folder, flow, {"地址": f"http://xd.test:{site.port}/turns"})
    is_smooth = robot.status == 0 and "×" not in robot.told
    check("a page that is replaced under a question is no failure", is_smooth, robot.told)
    flow = steps("打开: /leads", read=READS_TABLE)
    robot = run_robot_flow(folder, flow, {"地址": f"http://xd.test:{site.port}/"})
    check("a table that comes piece by piece is read whole", len(robot.read or []) == 2, robot.told)


def main():
    cases = [frames_of_a_portal, filing_in_frames, pages_replaced]
    if SOAK:
        cases += [kept_tokens, slow_files, what_never_comes, filing_by_address, dead_frames]
    with tempfile.TemporaryDirectory(prefix="guzheng-addresses-") as name:
        folder = Path(name)
        own_authority(folder)
        with StubSite(FRAMES | PAGES) as site:
            for case in cases:
                case(folder, site)
    check.finish()


if __name__ == "__main__":
    main()

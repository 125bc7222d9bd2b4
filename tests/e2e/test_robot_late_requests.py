#!/usr/bin/env python3
"""A robot notices a request whenever a page sends it: long after the click, if the page is slow to
draw, in a new window before the robot has got there, or from a timer. A wait for news holds
nothing up."""
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor

from support.consortium import Checks
from support.robots.stub_site import StubSite, hang_until_shutdown, run_robot_flow

PAGE = """<label>合同编号<input id=no></label><button onclick="search()">查询</button>
<table><thead><tr><th>担保人姓名<th>证件号码<tbody id=rows></table><p id=shown></p><script>
const load = async () => (rows.innerHTML = await (await fetch('/rows?' + no.value)).text())
const search = () => {
  shown.textContent = '已查询 ' + no.value
  const { port1, port2 } = new MessageChannel()
  port1.onmessage = () => {
    for (const end = performance.now() + 300; performance.now() < end;);
    load()
  }
  port2.postMessage('')
}
const listen = () => {
  const request = Object.assign(new XMLHttpRequest(), { onload: listen })
  request.open('GET', '/news?' + Math.random())
  request.send()
}
if (location.search) listen()
</script>"""
POP_UP = """<table><thead><tr><th>担保人姓名<th>证件号码<tbody><tr><td colspan=2>暂无数据</table>
<button onclick="fetch('/pledges')">担保信息</button><script>fetch('/rows')</script>"""
POLLING = """<label>合同编号<input id=no></label><button onclick="search()">查询</button>
<table><thead><tr><th>担保人姓名<th>证件号码<tbody id=rows><tr><td colspan=2>暂无数据</table>
<p id=shown></p><script>
let sought = ''
const search = () => (shown.textContent = '已查询 ' + (sought = no.value))
setInterval(async () => (rows.innerHTML = await (await fetch('/rows?' + sought)).text()), 6000)
</script>"""
# On a busy machine the timer can run during the shortest step, so this one never asks.
NEVER_IN_TIME = POLLING.replace("async () => (rows", "async () => 0 && (rows")
LATE_TABLE = """<label>合同编号<input id=no></label>
<button onclick="sought = no.value">查询</button>
<div id=box></div><script>
let sought = ''
setInterval(async () => (box.innerHTML = '<table><thead><tr><th>担保人姓名<th>证件号码<tbody>' +
  await (await fetch('/rows?' + sought)).text() + '</table>'), 10000)
</script>"""
GUARANTORS = {"HT-1": "吴桂芳", "HT-2": "郑海峰"}
LINK = "<a href=/loan>查看</a>"
OPENERS = ("<a href=/loan target=_blank>查看</a>",
           "<a href=//other.test:PORT/loan target=_blank rel=noreferrer>查看</a>",
           "<button onclick=window.open('/loan')>查看</button>",
           "<button onclick=window.open('/loan','_blank','noopener,noreferrer')>查看</button>")
ROW = {"担保人姓名": "吴桂芳", "证件号码": "370102197503021000"}
NO_ROWS = b'{"code": 0, "rows": []}'
READ = "  - {读表: [担保人姓名, 证件号码], 存为: 详情}\n"
LINGER = "  - {等待: 系统公告, 最多: 25, 可没有: 是}\n"
STEPS = "".join(f"  - 填写: {{合同编号: {number}}}\n  - 点击: 查询\n{READ}"
                for number in ("HT-1", "HT-2"))


def read_two_loans(is_listening):
    """With a listener for news, both loans have one guarantor. Without it, the second has another,
    who is first asked for in vain."""
    second_asked = threading.Event()

    def send_rows(handler):
        is_second, was_asked = handler.path.endswith("HT-2"), second_asked.is_set()
        if is_second:
            second_asked.set()
        if is_second and not was_asked and not is_listening:
            handler.server.is_over.wait()
        name = "郑海峰" if is_second and not is_listening else ROW["担保人姓名"]
        handler.answer(f"<tr><td>{name}<td>{ROW['证件号码']}".encode(), "text/html; charset=utf-8")

    def send_news(handler):
        (handler.server.is_over if second_asked.is_set() else second_asked).wait()
        handler.answer(b'{"code": 0}', "application/json")

    with (StubSite({"/": PAGE, "/rows": send_rows, "/news": send_news}) as site,
          tempfile.TemporaryDirectory() as folder):
        address = f"http://127.0.0.1:{site.port}/" + "?news" * is_listening
        return run_robot_flow(folder, "步骤:\n  - 打开: 首页\n" + STEPS, {"地址": address})


def read_polling_page(steps, page=POLLING):
    def send_rows(handler):
        name = GUARANTORS.get(handler.path.partition("?")[2])
        row = f"<tr><td>{name}<td>{ROW['证件号码']}" if name else "<tr><td colspan=2>暂无数据"
        handler.answer(row.encode(), "text/html; charset=utf-8")

    with (StubSite({"/": page, "/rows": send_rows}) as site,
          tempfile.TemporaryDirectory() as folder):
        return run_robot_flow(folder, "步骤:\n  - 打开: 首页\n" + steps,
                              {"地址": f"http://127.0.0.1:{site.port}/"})


def check_polling(check):
    search = STEPS[:STEPS.index(READ)]
    flows = (search + READ, STEPS, search + READ.replace("}", ", 最多: 2}"),
             search + READ.replace("}", ", 可没有: 是}"))
    with ThreadPoolExecutor() as pool:
        first, second, hasty, optional = pool.map(read_polling_page, flows,
                                                  (POLLING, POLLING, NEVER_IN_TIME, LATE_TABLE))
    check("a table that its page fills every 6 seconds is not taken for empty",
          first.read == [ROW], first.told)
    check("  nor is the first loan's guarantor taken for the second's",
          second.read == [ROW | {"担保人姓名": GUARANTORS["HT-2"]}], second.told)
    check("a step whose wait ends before the page's timer stops, and names the remedy",
          hasty.status == 1 and "最多" in hasty.why, hasty.told)
    check("an optional table that a timer draws is not taken for absent", optional.read == [ROW],
          optional.told)


def read_pop_up(opener, send_rows, last_steps=READ):
    steps = "步骤:\n  - 打开: 首页\n  - 点击: 查看\n" + last_steps
    pages = {"/": opener, "/loan": POP_UP, "/rows": send_rows, "/pledges": sending(NO_ROWS)}
    with StubSite(pages) as site, tempfile.TemporaryDirectory() as folder:
        account = {"地址": f"http://127.0.0.1:{site.port}/",
                   "其他地址": f"http://other.test:{site.port}"}
        return run_robot_flow(folder, steps, account)


def sending(body):
    return lambda handler: handler.answer(body, "application/json")


def check_first_requests(check):
    with ThreadPoolExecutor() as pool:
        in_window, in_place, in_tab, trusted = pool.map(
            read_pop_up, (OPENERS[0], LINK, LINK, LINK), [hang_until_shutdown] * 4,
            (READ, LINGER + READ, LINGER + "  - 点击: 担保信息\n" + READ,
             READ + "无关请求: [/rows]\n"))
    for place, run in (("a new window", in_window), ("a window that has long been open", in_place),
                       ("a tab that gets another empty list", in_tab)):
        check(f"a page's first request is never answered in {place}, and the run stops",
              run.status == 1 and "/rows，一直没有应答" in run.why, run.told)
    check("the remedy that the stop names lets the empty table count", trusted.read == [],
          trusted.told)
    for opener in OPENERS:
        run = read_pop_up(opener, sending(b'{"code": 500}'))
        check(f"a new window's first request fails, and the run stops: {opener}",
              run.status == 1 and "代码 500" in run.why, run.told)
        run = read_pop_up(opener, sending(NO_ROWS))
        check("  after a good answer its empty table counts", run.read == [], run.told)


def main():
    check = Checks()
    with ThreadPoolExecutor() as pool:
        unanswered, listening = pool.map(read_two_loans, (False, True))
    check("old rows do not pass for those that a late request has not brought",
          unanswered.read == [ROW | {"担保人姓名": "郑海峰"}], unanswered.told)
    check("equal rows count although the page waits for news",
          listening.read == [ROW] and "×" not in listening.told, listening.told)
    check_first_requests(check)
    check_polling(check)
    check.finish()


if __name__ == "__main__":
    main()

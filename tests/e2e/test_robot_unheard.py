#!/usr/bin/env python3
"""Two loans on one page whose rows come by a script or a worker. Old rows make the robot read the
loan again in a fresh page, and an empty table without a sign stops it.
web/tests/robot/proof.test.js has every way of asking with every answer."""
import json
import tempfile
import time

from support.consortium import Checks
from support.robots.stub_site import StubSite, run_robot_flow

PAGE = """<label>合同编号<input id=no></label><button onclick="search()">查询</button>
<p id=shown></p><table><thead><tr><th>担保人姓名<th>证件号码<tbody id=rows>ROWS</table><script>
function got(list) {
  rows.innerHTML = list.map(([name, id]) => `<tr><td>${name}<td>${id}`).join('') || 'NONE'
}
function search() {
  shown.textContent = '当前合同 ' + no.value
  const url = location.origin + '/rows?' + no.value
  ASK
}</script>"""
BY_SCRIPT = "document.head.append(Object.assign(document.createElement('script'), { src: url }))"
BY_WORKER = """const code = `fetch('${url}').then((answer) => answer.json()).then(postMessage)`
  new Worker(URL.createObjectURL(new Blob([code]))).onmessage = ({ data }) => got(data)"""
NONE = "<tr><td colspan=2>暂无数据"
WU, ZHENG = ["吴桂芳", "370102197503021000"], ["郑海峰", "370102197503031011"]
STEPS = """登录:
  - 打开: 首页
步骤:
  - 填写: {合同编号: YT2025301}
  - 点击: 查询
  - {读表: [担保人姓名, 证件号码], 存为: 前一笔}
  - 安全点: 第二笔
  - 填写: {合同编号: YT2025302}
  - 点击: 查询
  - {读表: [担保人姓名, 证件号码], 存为: 详情%s}
"""


def read_second_loan(ask, second, *, seconds=0, first_rows=NONE, option=""):
    """`second` is the second loan's rows, or None if its request always fails."""
    def send_rows(handler):
        is_first = handler.path.endswith("301")
        if not is_first and second is None:
            return handler.send_error(500)
        time.sleep(0 if is_first else seconds)
        body = json.dumps([WU] if is_first else second)
        return handler.answer((f"got({body})" if ask == BY_SCRIPT else body).encode(),
                              "text/javascript")

    page = PAGE.replace("ASK", ask).replace("ROWS", first_rows).replace("NONE", NONE)
    with StubSite({"/": page, "/rows": send_rows}) as site, tempfile.TemporaryDirectory() as folder:
        run = run_robot_flow(folder, STEPS % option, {"地址": f"http://127.0.0.1:{site.port}/"})
    run.loads = site.asked.count("127.0.0.1/")
    run.rows = run.read and [list(row.values()) for row in run.read]
    return run


def main():
    check = Checks()
    run = read_second_loan(BY_SCRIPT, [ZHENG], seconds=3)
    check("a script that takes three seconds is waited for", run.rows == [ZHENG], run.told)
    for name, rows in (("the same guarantor", [WU]), ("no guarantor", [])):
        run = read_second_loan(BY_SCRIPT, rows)
        check(f"a script that brings {name} counts at once", (run.rows, run.loads) == (rows, 1),
              run.told)
    run = read_second_loan(BY_WORKER, [WU])
    check("the same guarantor, unheard, counts in a fresh page", (run.rows, run.loads) == ([WU], 2),
          run.told)
    run = read_second_loan(BY_WORKER, None)
    check("an unheard failure stops the run, which names the option",
          (run.status, run.rows, run.loads) == (1, None, 2) and "数据随页面: 是" in run.why,
          run.told)
    run = read_second_loan(BY_WORKER, [], option=", 数据随页面: 是")
    check("with that option an empty table counts", (run.rows, run.loads) == ([], 1), run.told)
    run = read_second_loan(BY_WORKER, None, first_rows=f"<tr><td>{ZHENG[0]}<td>{ZHENG[1]}")
    check("rows that the fresh page begins with stop the run too",
          run.status == 1 and run.rows is None and "仍是之前的内容" in run.why, run.told)
    check.finish()


if __name__ == "__main__":
    main()

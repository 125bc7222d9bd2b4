"""A small mock site for pledges, with quirks that the sandbox lacks: a sign-in page that contains
the word 查询 (search), a menu that opens on hover, results on the search page itself, numbered
pages, and a first session that expires while in use. All its data is invented."""

import http.server
import threading
import urllib.parse


PLEDGES = {
    "DY2026030100000011": ("韩立冬", "88,000.00", 5),
    "DY2026030100000012": ("秦若兰", "240,500.00", 3),
}
PAGE_ROWS = 2
SIGN_IN = """<h1>押品查询系统</h1><p>{said}</p><form method=post action=/>
<p><label>用户名 <input name=u></label><p><label>密码 <input name=p type=password></label>
<p><button>登录</button></form>"""
MENU = """<style>li{position:relative;width:8em} li ul{position:absolute;visibility:hidden;margin:0;
background:#fff} li:hover>ul{visibility:visible}</style><a href=/home>欢迎您，陆小青 2026-03-02</a>
<ul><li><a href=/help>贷后管理</a><ul><li><a href=/seek>押品台账</a></ul></ul><br>"""
SEEK = """<div><label>合同号 <input id=no onkeydown="event.key=='Enter'&&show(1)"></label>
<a href=# onclick="show(1)">检索</a></div><div id=out></div><script>function show(n){
fetch('/card?no='+no.value+'&page='+n)
.then(r=>r.ok?r.text().then(t=>out.innerHTML=t):location='/?late')
}</script>"""


def render_pledge_details(contract_no, page):
    name, value, count = PLEDGES[contract_no]
    fields = {"合同号": contract_no, "客户名称": name, "评估价值": value, "保管网点": "青棠支行"}
    pages = -(-count // PAGE_ROWS)
    rows = range(count)[(page - 1) * PAGE_ROWS : page * PAGE_ROWS]
    page_links = [(n, n) for n in range(1, pages + 1)] + [(page + 1, "&gt;")] * (page < pages)
    return (
        "<table>"
        + "".join(f"<tr><td>{k}<td><input readonly value='{v}'>" for k, v in fields.items())
        + "</table><div><table><tr><th>权证号<th>权证名称<th>入库人"
        + "".join(f"<tr><td>Q{contract_no[-2:]}{n}<td>不动产权证<td>陆小青" for n in rows)
        + f"</table><p>共 {count} 条 "
        + " ".join(f"<a href=# onclick='show({to})'>{text}</a>" for to, text in page_links)
        + "</p></div>"
    )


class PledgeSiteHandler(http.server.BaseHTTPRequestHandler):
    def send_html(self, text, status=200, **headers):
        self.send_response(status)
        for name, value in ({"Content-Type": "text/html; charset=utf-8"} | headers).items():
            self.send_header(name.replace("_", "-"), value)
        self.end_headers()
        self.wfile.write(f"<!DOCTYPE html><title>押品系统</title>{text}".encode())

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.server.sessions += 1
        self.send_html("", 303, Location="/home", Set_Cookie=f"s={self.server.sessions}")

    def do_GET(self):
        at = urllib.parse.urlparse(self.path)
        asked = dict(urllib.parse.parse_qsl(at.query))
        session = self.headers.get("Cookie", "")
        if at.path == "/card" and session == "s=1":
            self.send_html("", 401)
        elif at.path == "/card":
            self.send_html(render_pledge_details(asked["no"], int(asked["page"])))
        elif at.query == "late" or not session:
            self.send_html(SIGN_IN.format(said="登录信息已过期" if session else ""))
        else:
            self.send_html({"/help": "使用说明", "/seek": SEEK}.get(at.path, MENU))

    def log_message(self, *_):
        pass


def start_pledge_site():
    """Starts the server and returns it. Call `shutdown` to stop it."""
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), PledgeSiteHandler)
    server.sessions = 0
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server

"""For rare_sentences.test.js: settings that are wrong in one way each,
a contract that was changed after its signing, and a court that errs as the script tells it to."""
import json
import re
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

from PIL import Image

from support.consortium import PROGRAM, ROOT
from support.court.mock_court import MockCourt
from support.signed_pdf import Authority, plain_pdf, sign

from desk_sentences import day, plain_loan


def spoil_settings(settings):
    branch, text = settings["branches"][0], settings["texts"][0]["contract"]
    plaintiff = branch["plaintiff"]
    first, second = plaintiff["agents"]
    third = {**second, "name": "郑海", "id_number": "379999196504102650"}
    site = {"court": "云汀市槐安区人民法院"}
    branches = {
        "表格支行": {"form": "2019-01"},
        "调解支行": {"mediation": "也许"},
        "代理支行": {"plaintiff": {**plaintiff, "agents": [first, second, third]}},
        "槐安支行": site,
        "同号支行": {**site, "plaintiff": {
            **plaintiff, "agents": [{**first, "phone": plaintiff["head"]["phone"]}]}}}
    settings["branches"] += [{**branch, "sub_branch": name, **branches[name]} for name in branches]
    clauses = {name: said for name, said in text["clauses"].items() if name != "acceleration"}
    settings["texts"].append({"template_id": "TQ", "template_version": "2026.1",
                              "contract": {**text, "clauses": clauses}})
    firm = {"credit_code": plaintiff["credit_code"], "type": "股份有限公司",
            "ownership": "国有控股", "head": {"post": "行长"}}
    thing = {"owner": "林晓蓝", "kind": "抵押", "signed_on": day(330), "registered": "正式"}
    matters = {"thing": {"collateral": [thing]},
               "preserved": {"preserved": {"court": branch["court"]}},
               "property": {"preserve": {"property": []}},
               "twice": {"defendants": [firm]}}
    settings["matters"] += [{"contract_no": f"HB-{key}", **matters[key]} for key in matters]


def obey(court, reference="", manner=None, state=None, **members):
    """Its next answer has this manner; or a filing gets a new state, or other members as it is."""
    with court.lock:
        if manner:
            court.faults.append(manner)
        elif state:
            court.set_filing_state(reference, state, **members)
        else:
            status = court.statuses[reference]
            if members.pop("has_true_receipt", False):
                members["receipt"] = court.sign_receipt(status, court.lines[reference][-1],
                                                        status["received_at"])
            status.update(members)
            court.changed.append(reference)
        return json.dumps(court.statuses.get(reference, {})).encode()


def open_court(world):
    folder = world.folder / "erring"
    folder.mkdir()
    court = MockCourt(PROGRAM, folder, "ccb.sd", [])
    court.policy = json.loads((ROOT / "data/court/policy-1.json").read_text("utf-8"))
    others = re.sub(r"^court_(url|http_keys|receipt_keys):.*\n", "",
                    world.bank.read_text("utf-8"), flags=re.M)
    world.bank.write_text(others, "utf-8")
    world.configure(world.bank, f"court_url: {court.url}",
                    f"court_http_keys: ['{court.http_key.vkey}']",
                    f"court_receipt_keys: ['{court.receipt_key.vkey}']")

    class Orders(BaseHTTPRequestHandler):
        def log_message(self, *_):
            pass

        def do_POST(self):
            said = obey(court, **json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            self.send_response(200)
            self.end_headers()
            self.wfile.write(said)

    server = HTTPServer(("127.0.0.1", 0), Orders)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    world.environment["ORDERS"] = f"http://127.0.0.1:{server.server_port}"


def prepare(world):
    (world.folder / "loan.json").write_text(json.dumps(plain_loan().items), "utf-8")
    settings = json.loads(world.settings.read_text("utf-8"))
    spoil_settings(settings)
    world.settings.write_text(json.dumps(settings, ensure_ascii=False), "utf-8")
    signed = sign(plain_pdf("100000"), Authority(world.folder / "authority").person("林晓蓝"))
    (world.folder / "changed.pdf").write_bytes(signed.replace(b"100000", b"900000", 1))
    Image.new("RGB", (400, 300), "white").save(world.folder / "blank.png")
    open_court(world)

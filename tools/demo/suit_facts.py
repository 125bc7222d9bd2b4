"""What a suit must know and no record says: settings of the lender's branches and of its contracts'
texts, and what staff would be asked about each loan. All invented."""
from typing import Any

from documents import CLAUSES, JURISDICTION, TEMPLATE_VERSION, TEMPLATES
from loans import LENDER, Loan
from parties import FIRM, OWNER, Party

UNKNOWN = "不详"
HOTLINE = "95533"
COURTS = {"青棠支行": "云汀市青棠区人民法院", "石榴峪支行": "云汀市石榴峪区人民法院",
          "澜屿支行": "澜屿县人民法院", "白鹭支行": "白鹭县人民法院",
          "开发区支行": "云汀经济技术开发区人民法院"}
ADDRESS = "山东省云汀市青棠区迎宾路66号"
PLAINTIFF = {
    "name": LENDER, "address": ADDRESS, "credit_code": "91379999MA0YTFH131",
    "type": "股份有限公司", "ownership": "国有控股",
    "head": {"name": "冯志强", "post": "行长", "phone": "15410000001",
             "id_number": "379999197403180179"},
    "service": {"address": f"{ADDRESS} 鲁商示范银行法律事务部", "receiver": "于雅静",
                "phone": "15410000012", "email": "falv@lushang.example", "e_service": "是"},
    "agents": [
        {"name": "于雅静", "employer": LENDER, "post": "法务经办", "phone": "15410000012",
         "id_number": "379999198809260421", "special": True},
        {"name": "纪明慧", "employer": "山东同舟律师事务所", "post": "律师", "phone": "15410000101",
         "id_number": "379999198504110641", "special": True}]}


def branches() -> list[dict[str, Any]]:
    return [{"lender": LENDER, "sub_branch": name, "form": "2025-07", "court": court,
             "mediation": "暂不确定", "plaintiff": PLAINTIFF,
             "account": {"name": f"{LENDER}贷款回收专户", "number": "3799990100000000668",
                         "bank": f"{LENDER}营业部"}} for name, court in COURTS.items()]


def texts() -> list[dict[str, Any]]:
    clauses = {**CLAUSES, "jurisdiction": {"no": CLAUSES["jurisdiction"], "text": JURISDICTION}}
    return [{"template_id": number, "template_version": TEMPLATE_VERSION,
             "contract": {"title": title, "place": "手机银行（线上签订）", "revolving": True,
                          "clauses": clauses}}
            for number, title in TEMPLATES.values()]


def borrower(party: Party) -> dict[str, Any]:
    person, enterprise = party.person, party.enterprise
    if party.kind == OWNER:
        return {"id_number": person.id_number, "employer": enterprise.name, "post": "执行董事",
                "residence": person.address}
    if party.kind == FIRM:
        return {"credit_code": party.credit_code, "registered": enterprise.address,
                "type": "有限责任公司", "ownership": "民营", "head": {"post": "执行董事"}}
    return {"credit_code": party.credit_code,
            "operator": {"people": person.people, "address": person.address}}


def matter(loan: Loan) -> dict[str, Any]:
    defendants = [borrower(loan.party)]
    if loan.guarantor:
        defendants.append({
            "id_number": loan.guarantor.id_number, "employer": loan.party.enterprise.name,
            "post": "监事", "residence": UNKNOWN,
            "guarantee": {"mode": "joint", "title": TEMPLATES[loan.party.kind][1],
                          "signed_on": loan.start.isoformat(), "months": 36}})
    return {"contract_no": loan.number, "defendants": defendants, "collateral": []}


def suit_facts(loans: list[Loan]) -> dict[str, Any]:
    """Members are called as in the suit that they become part of. A defendant is known by his
    id_number or credit_code, a branch and a text by the fields of loan.contract."""
    return {"bank": [{"name": LENDER, "hotline": HOTLINE}], "branches": branches(),
            "texts": texts(), "matters": [matter(loan) for loan in loans]}

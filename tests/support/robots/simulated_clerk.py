"""A simulated clerk who answers the questions of `guzheng robot learn`. The clerk knows the
layout's labels, and always answers with the number of a choice."""

import json
import re
from pathlib import Path


# Maps each name used by the flows to its fields in sandbox/oldsystems/layouts.
FIELDS = {
    "ledger": """机构号=branch 柜员号=user 密码=password 登录=login 签退=logout 查询=query
        下一页=next 参数代码查询=menu_codes 贷款台账查询=menu_list 贷款明细=open
        合同编号=contract_no 借款人=customer 借款人类型=kind 证件类型=id_type,g_id_type
        证件号码=id_no,g_id_no 信用代码=credit_code 法定代表人=head 电话=phone,g_phone
        地址=address,g_address 产品=product 用途=purpose 合同金额=amount 贷款余额=balance
        年利率=rate 罚息年利率=penalty_rate 计息年天数=base 复利=compound 还款方式=method
        起始日=start 到期日=end 担保方式=guarantee 保证人=guarantor 逾期本金=overdue
        欠息=interest_due 应收罚息=penalty_due 应收复利=compound_due 逾期日期=since
        贷款状态=status 借据信息=tab_notes 还款明细=tab_repayments 担保信息=tab_guarantors
        催收记录=tab_notices 借据编号=note_no 发放日=drawn 借据到期日=note_end
        借据金额=note_amount 借据余额=note_balance 还款日期=paid_on 交易类型=act
        还本=principal 还息=interest 还罚息=penalty 还复利=compound_paid 还后余额=after
        流水号=serial 担保人姓名=g_name 通知编号=notice_no 催收日期=notice_on
        催收方式=notice_kind 催收结果=notice_result""",
    "archive": """用户名=user 密码=password 登录=login 合同编号=number 查询=query 调阅=open
        批量下载=zip 下载用途=why 下载=ready""",
    "customer": """用户名=user 密码=password 登录=login 查询条件=seek 查询=query 查看=view
        返回=back 客户名称=name 证件号码=id_no 客户状态=state 信用代码=credit_code
        法定代表人=head 性别=sex 出生日期=birth 民族=people 电话=phone 工作单位=employer
        职务=post 名下企业=enterprise 基本信息=tab_base 地址信息=tab_address 地址类型=a_sort
        详细地址=a_text 地址来源=a_from 更新日期=a_on 地址状态=a_state""",
    "filing": """我要立案=enter 用户名=user 密码=password 验证码=captcha 登录=login
        我的立案申请=mine 我知道了=known 新建立案申请=new 同意并继续=agree 添加被告=add_party
        保存被告=add 下一步=next 提交立案申请=submit 查看=view 收件编号=receipt
        被告=defendants 提交时间=submitted 审核状态=status 案号=number 受理法院=court
        案件类型=case_kind 案由=cause 标的额=amount 诉前调解=mediation 电子送达=e_service
        原告名称=org_name 原告信用代码=credit_code 原告性质=org_type 原告住所=org_address
        负责人姓名=head_name 负责人职务=head_post 负责人电话=head_phone 代理人姓名=agent_name
        代理人类型=agent_kind 代理人身份证号=agent_id 代理人电话=agent_phone
        代理权限=agent_power 诉讼请求=claims 事实与理由=facts 当事人类型=party_kind
        被告名称=name 生僻字=rare 性别=sex 出生日期=birth 民族=people 被告证件类型=id_type
        被告证件号码=id_no 被告信用代码=credit_code 被告性质=party_org_type
        被告负责人=head_name 被告电话=phone 被告住所=address 起诉状=slot_complaint
        主体材料=slot_identity 委托材料=slot_agency 证据材料=slot_evidence
        送达地址确认书=slot_address 继续填写=go_on""",
}
QUESTION = re.compile(r"第 \d+ 行：(页面上的)?\w+“(.*)”(在本页面的名称是|应填写哪一项)？")
CHOICE = re.compile(r" *(\d+)  ([^\t\n]+)")
SHOWN = 9


def normalise_label(label):
    return re.sub(r"[(（][元%‰][)）]|\W", "", label)


def labels_by_flow_name(layout, system):
    """Maps each field name that the robots' flows use to the set of labels that this layout shows
    for the field."""
    definition = json.loads((Path(layout) / f"{system}.json").read_text("utf-8"))
    labels = definition["labels"] | {f"slot_{s['key']}": s["label"]
                                     for s in definition.get("slots", [])}
    if system == "ledger":
        entries = {path: word for _, group in definition["menu"] for word, path in group}
        labels |= {f"menu_{key}": entries[definition["paths"][key]] for key in ("codes", "list")}
    pairs = (pair.split("=") for pair in FIELDS[system].split())
    return {name: {normalise_label(labels[key]) for key in keys.split(",")} for name, keys in pairs}


class SimulatedClerk:
    """A simulated clerk who teaches a robot a site's labels by choosing from lists. `places`
    records the position, from 1, of each right choice."""

    def __init__(self, layout, system):
        self.words, self.places, self.declined = labels_by_flow_name(layout, system), [], 0
        self.subject, self.is_of_box, self.choices = None, False, []

    def answer_output_line(self, line):
        """Reads one line that `guzheng robot learn` has printed. Returns the clerk's answer if the
        line ends a question, else None."""
        if asked := QUESTION.match(line):
            self.subject, self.is_of_box, self.choices = asked[2], bool(asked[1]), []
        elif self.subject and (choice := CHOICE.match(line)):
            self.choices.append(choice[2])
        elif line.startswith("请选择："):
            return self.choose_matching_label(has_more_choices="m 列出全部" in line)
        return None

    def choose_matching_label(self, has_more_choices):
        subject, self.subject = self.subject, None
        for place, choice in enumerate(self.choices, 1):
            name, word = (choice, subject) if self.is_of_box else (subject, choice)
            if normalise_label(word) in self.words.get(name, ()):
                self.places.append(place)
                return f"{place}\n"
        self.declined += not has_more_choices
        return "m\n" if has_more_choices else "0\n"


def choice_statistics(clerks):
    places = [place for clerk in clerks for place in clerk.places]
    return {
        "lacking": len(places),
        "first": sum(place == 1 for place in places),
        "first_three": sum(place <= 3 for place in places),
        "shown": sum(place <= SHOWN for place in places),
        "declined": sum(clerk.declined for clerk in clerks),
    }

#include "app/procedure/compliance_case_forms.h"

// clang-format off
#define OPTIONAL .is_optional = true
#define ONE_OF(...) .type = TYPED_CHOICE, .choices = FORM_CHOICES(__VA_ARGS__)
#define REASON(label) {SLOT_REASON, .field = {"reason", label, .type = TYPED_LONG, .max = 500}}
#define ATTACHMENT {SLOT_FILE, .field = {"file", "附件", .type = TYPED_FILE, OPTIONAL}}
#define VOUCHER {SLOT_TEXT, .field = {"voucher", "凭证号", .type = TYPED_TEXT}}
#define LOAN {SLOT_LOAN, .field = {"loan", "合同编号", OPTIONAL}}
#define CONTACT {SLOT_TEXT, .field = {"contact", "姓名和电话", OPTIONAL}}
#define PERSON(key, says) {SLOT_PERSON, .field = {key, "客户证件号码", \
            OPTIONAL, .hint = (says)}, ""}
#define AGAINST \
    {SLOT_AGAINST, .field = {"against", "被投诉员工", \
            OPTIONAL, .hint = "登录名或姓名，用顿号或空格分隔"}, ""}
#define QUESTION(name, slot, key, ...) \
    {slot, .field = {key, __VA_ARGS__, OPTIONAL}, .question = QUESTION_##name}
#define ASK_WITHDRAWAL(act) {"登记客户撤回", .permission = (act), \
    "另一名消保岗或负责人向客户核实后，方可撤回。此前期限照常计算。客户将看到撤回原因。", \
    {REASON("撤回原因")}, "要求撤回，待核实", .is_safeguard = true}
#define ACCUSE {"登记被投诉员工", .permission = ACT_GRIEVANCE_HANDLE, \
    "该员工此后不能查看和办理该客户的投诉和补偿申请，登记后不能撤销。", \
    {QUESTION(ACCUSED, SLOT_AGAINST, "against", "被投诉员工", \
        .hint = "登录名或姓名，用顿号或空格分隔")}, .is_safeguard = true}
#define CLEAR {"登记无须回避", .permission = ACT_GRIEVANCE_HANDLE, \
    "客户只是提到该员工而未投诉的，登记后解除回避。客户再次提到的，重新回避。", \
    {{SLOT_CLEARED, .field = {"named", "无须回避的员工", .hint = "登录名或姓名，用顿号或空格分隔"}}, \
     REASON("理由")}, .is_safeguard = true}
#define LOSS \
    {SLOT_LOSS, .field = {"loss", "客户有损失", .type = TYPED_CHOICE, .choices = yes_no_choices}}, \
    QUESTION(CLAIM, SLOT_CLAIM, "claim", "对应的补偿申请", .when = &if_loss, \
             .hint = "客户已有补偿申请的必填。属同一损失的选其编号，否则选“另行登记”"), \
    {SLOT_MONEY, .field = {"amount", "损失金额", .type = TYPED_MONEY, OPTIONAL, \
                  .when = &if_loss, \
                  .hint = "投诉成立且有损失的，系统据此登记补偿申请"}}

static const struct form_field_display_condition if_loss = {"loss", {"是"}};

/* Each form field's choices are listed in the order of their constants in
 * compliance/complaint_and_incident_enums.h. */
const struct form_choice yes_no_choices[] = {{"否", "false"}, {"是", "true"}, {0}};
const struct form_choice report_rule_choices[] = {
    {"人民银行", "pbc"}, {"金融监管局", "nfra"}, {"网信部门", "cac"},
    {"人民银行消保部门", "leak"}, {0}};
const struct form_choice report_kind_choices[] = {
    {"简要报告", "brief"}, {"详细报告", "full"}, {"进展报告", "progress"},
    {"总结报告", "after"}, {0}};
const struct form_choice exit_step_choices[] = {
    {"停办新业务", "frozen"}, {"终止服务", "shut"}, {"导出证据", "exported"},
    {"移交档案", "handed_over"}, {"清理数据", "deleted"}, {"完成退出", "finished"}, {0}};

static const struct compliance_state_info grievance_states[] = {
    [GRIEVANCE_OPEN] = {"open", "待答复", "warn", "答复投诉", ACT_GRIEVANCE_HANDLE},
    [GRIEVANCE_PAUSED] = {"paused", "已中止", "wait", "调解或鉴定结束后恢复办理", ACT_NONE},
    [GRIEVANCE_ANSWERED] = {"answered", "已答复", "info", "可以申请核查", ACT_NONE},
    [GRIEVANCE_REVIEW] = {"review", "核查中", "warn", "核查投诉", ACT_GRIEVANCE_DECIDE},
    [GRIEVANCE_CLOSED] = {"closed", "已办结", .display_style = "ok"},
};
static const struct compliance_event_form grievance_forms[] = {
    [GRIEVANCE_RECEIVE] = {"登记投诉", .permission = ACT_GRIEVANCE_ENTER,
        "银行在 7 个工作日内答复，被投诉的员工不参与办理。法院的期限照常计算。",
        {{SLOT_CHOICE, .field = {"channel", "投诉渠道",
            ONE_OF({"网点", "branch"}, {"电话", "phone"},
            {"手机银行", "app"}, {"信函", "letter"}, {"人民银行转办", "pbc"},
            {"金融监管局转办", "nfra"}, {"支付清算协会转办", "pcac"})}, "app"},
         REASON("投诉内容"), LOAN, CONTACT,
         PERSON("person", "填写后，客户可在手机上查看投诉内容和进展"),
         {SLOT_DAY, .field = {"received_on", "收到日期", .type = TYPED_DAY, OPTIONAL}, ""},
         AGAINST, ATTACHMENT}, "提交投诉"},
    [GRIEVANCE_ASSIGN] = {"指定处理人", .permission = ACT_GRIEVANCE_HANDLE,
        "只有处理人可以答复。被投诉的员工此后不能查看和办理该客户的投诉和补偿申请。",
        {QUESTION(ACCUSED, SLOT_AGAINST, "against", "被投诉员工",
            .hint = "登录名或姓名，用顿号或空格分隔。不涉及员工的填“无”"),
         {SLOT_ASSIGNEE, .field = {"to", "处理人", .hint = "消保岗或负责人的登录名或姓名"}}}},
    [GRIEVANCE_ANSWER] = {"答复投诉", .permission = ACT_GRIEVANCE_HANDLE,
        "请写明核实的情况、依据和处理措施。",
        {{SLOT_CHOICE, .field = {"outcome", "处理结论",
            ONE_OF({"成立", "upheld"}, {"部分成立", "partly"},
            {"不成立", "rejected"}, {"不予受理", "not_taken"})}},
         {SLOT_METHOD, .field = {"way", "答复方式", ONE_OF({"当面", "person"}, {"邮寄", "post"},
            {"消息", "message"}, {"电话", "phone"}, {"无法联系", "unreachable"})}},
         REASON("答复内容"), LOSS, ATTACHMENT}, "银行答复", true},
    [GRIEVANCE_EXTEND] = {"延长期限", .permission = ACT_GRIEVANCE_HANDLE,
        "可延长至 30 日；延长至 60 日须由处理人以外的负责人办理。",
        {REASON("延期理由")}, "银行延长了答复期限", true},
    [GRIEVANCE_PAUSE] = {"中止办理", .permission = ACT_GRIEVANCE_HANDLE,
        "中止期间不计入法定期限。调解须附客户的同意书。",
        {{SLOT_CHOICE, .field = {"why", "中止事由",
            ONE_OF({"调解", "mediation"}, {"鉴定", "appraisal"})}},
         ATTACHMENT}, "暂停办理"},
    [GRIEVANCE_RESUME] = {"恢复办理", .permission = ACT_GRIEVANCE_HANDLE, .phone_label = "恢复办理"},
    [GRIEVANCE_ADD] = {"补充情况", .permission = ACT_GRIEVANCE_ENTER,
        "客户或转办单位提出新情况的，由消保岗或负责人登记，答复期限从今天重新计算。",
        {{SLOT_CHOICE, .field = {"whose", "情况来源", ONE_OF({"客户", "customer"},
            {"转办单位", "authority"}, {"内部备注", "staff"})}, "customer"},
         REASON("补充内容"), AGAINST, ATTACHMENT}, "补充情况",
        .phone_consequences = "补充以后，银行答复的期限从今天重新计算。"},
    [GRIEVANCE_ASK_WITHDRAWAL] = ASK_WITHDRAWAL(ACT_GRIEVANCE_ENTER),
    [GRIEVANCE_WITHDRAW] = {"撤回投诉", .permission = ACT_GRIEVANCE_ENTER,
        "撤回后，银行不再答复这件投诉。",
        {REASON("撤回原因")}, "撤回投诉"},
    [GRIEVANCE_APPEAL] = {"申请核查", .permission = ACT_GRIEVANCE_ENTER,
        "由原处理人以外的人在 30 日内核查。",
        {REASON("申请理由"), ATTACHMENT}, "申请核查"},
    [GRIEVANCE_DECIDE] = {"作出核查决定", .permission = ACT_GRIEVANCE_DECIDE, "决定作出后，投诉办结。",
        {{SLOT_CHOICE, .field = {"outcome", "核查结论",
            ONE_OF({"维持", "kept"}, {"变更", "changed"})}},
         REASON("核查意见"), LOSS}, "核查结果", true},
    [GRIEVANCE_ACCUSE] = ACCUSE,
    [GRIEVANCE_CLEAR] = CLEAR,
    [GRIEVANCE_LAPSE] = {"期满办结", .permission = ACT_NONE, .phone_label = "期满办结"},
};

static const struct compliance_state_info compensation_states[] = {
    [PROCEDURE_NEW] = {NULL, "准备金", .display_style = "info"},
    [COMPENSATION_CLAIMED] = {"claimed", "待认定", "warn", "认定损失", ACT_COMPENSATION_FIND},
    [COMPENSATION_FOUND] = {"found", "待审批", "warn", "审批补偿", ACT_COMPENSATION_APPROVE},
    [COMPENSATION_APPROVED] = {"approved", "待支付", "warn", "支付补偿", ACT_COMPENSATION_PAY},
    [COMPENSATION_PAID] = {"paid", "已支付", .display_style = "ok"},
    [COMPENSATION_REFUSED] = {"refused", "不予补偿", .display_style = "wait"},
    [COMPENSATION_WITHDRAWN] = {"withdrawn", "已撤回", .display_style = "wait"},
};
static const struct compliance_event_form compensation_forms[] = {
    [COMPENSATION_CLAIM] = {"登记补偿申请", .permission = ACT_COMPENSATION_ENTER,
        "不是客户自己造成的损失，由银行补偿。银行在 7 个工作日内认定。",
        {{SLOT_MONEY, .field = {"loss", "损失金额", .type = TYPED_MONEY}}, REASON("损失经过"), LOAN,
         CONTACT, PERSON("person", "填写后，客户可在手机上查看损失经过和进展"),
         {SLOT_TEXT, .field = {"grievance", OPTIONAL}}, AGAINST, ATTACHMENT}, "申请补偿"},
    [COMPENSATION_FIND] = {"认定损失", .permission = ACT_COMPENSATION_FIND,
        "补偿金额为损失减去客户自担的部分。批准后，客户将看到查实的损失、责任比例和认定依据。",
        {{SLOT_MONEY, .field = {"loss", "查实的损失", .type = TYPED_MONEY, .may_be_zero = true}},
         {SLOT_INTEGER, .field = {"own", "客户责任（%）", .type = TYPED_WHOLE, .max = 100}},
         REASON("认定依据"),
         QUESTION(EXCESS_REASON, SLOT_TEXT, "excess_reason", "超出理由",
            .hint = "查实的损失高于申请金额的必填"),
         QUESTION(REPEAT_REASON, SLOT_TEXT, "repeat_reason", "再补理由",
            .hint = "该客户另有已认定的补偿，再次补偿的必填"), ATTACHMENT}},
    [COMPENSATION_APPROVE] = {"批准认定", .permission = ACT_COMPENSATION_APPROVE,
        "金额为零的，即为不予补偿。客户将看到查实的损失、责任比例、认定依据和审批意见。",
        {REASON("审批意见")}, "银行的决定", true},
    [COMPENSATION_RETURN] = {"退回", .permission = ACT_COMPENSATION_APPROVE, NULL, {REASON("退回原因")}},
    [COMPENSATION_PAY] = {"登记支付", .permission = ACT_COMPENSATION_PAY,
        "请先在财务系统付款。准备金不足的，由本行垫付。",
        {QUESTION(PAYEE, SLOT_TEXT, "payee", "收款人", .hint = "申请未关联客户的必填"),
         QUESTION(ACCOUNT, SLOT_ACCOUNT, "account", "收款账号尾号", .type = TYPED_NUMBER,
            .hint = "账号的后 4 位，客户将看到"),
         QUESTION(ACCOUNT_REASON, SLOT_TEXT, "account_reason", "另付理由",
            .hint = "未付入还款账号的必填"), VOUCHER}, "银行已付款"},
    [COMPENSATION_BOUNCE] = {"登记退汇", .permission = ACT_COMPENSATION_PAY,
        "款项退回准备金，须重新支付。",
        {REASON("退汇原因")}, "付款被退回", true},
    [COMPENSATION_ASK_WITHDRAWAL] = ASK_WITHDRAWAL(ACT_COMPENSATION_ENTER),
    [COMPENSATION_WITHDRAW] = {"撤回申请", .permission = ACT_COMPENSATION_ENTER,
        NULL, {REASON("撤回原因")},
        "撤回申请"},
    [COMPENSATION_ACCUSE] = ACCUSE,
    [COMPENSATION_CLEAR] = CLEAR,
    [FUND_FILL] = {"补足准备金", .permission = ACT_COMPENSATION_PAY, NULL,
        {{SLOT_MONEY, .field = {"amount", "金额", .type = TYPED_MONEY}},
         {SLOT_CHOICE, .field = {"source", "资金来源",
            ONE_OF({"本行拨备", "bank"}, {"保险赔款", "insurer"})}}, VOUCHER}},
    [FUND_RELEASE] = {"转出准备金", .permission = ACT_COMPENSATION_APPROVE, NULL,
        {{SLOT_MONEY, .field = {"amount", "金额", .type = TYPED_MONEY}}, REASON("转出原因")}},
};

static const struct compliance_state_info incident_states[] = {
    [INCIDENT_ONGOING] = {"open", "处置中", "bad", "联络、报告并排除故障", ACT_INCIDENT_LEAD},
    [INCIDENT_OVER] = {"over", "已恢复", "warn", "报告报齐后由负责人关闭", ACT_INCIDENT_LEAD},
    [INCIDENT_CLOSED] = {"closed", "已关闭", .display_style = "ok"},
};
static const struct compliance_event_form incident_forms[] = {
    [INCIDENT_OPEN] = {"登记事件", .permission = ACT_INCIDENT_OPEN,
        "只填已知的情况，系统据此定级。请勿填写客户的个人信息。",
        {REASON("事件情况"),
         {SLOT_TIME, .field = {"found_at", "发现时间",
            OPTIONAL, .hint = "如 2026-03-05 09:30，默认为现在"}},
         {SLOT_INCIDENT_FACTS, .field = {"facts", .label = "影响"}}}},
    [INCIDENT_REPORT] = {"登记已报送", .permission = ACT_INCIDENT_LEAD, "请先通过监管部门规定的渠道报送。",
        {{SLOT_CHOICE, .field = {"rule", "报送对象",
            .type = TYPED_CHOICE, .choices = report_rule_choices}},
         {SLOT_METHOD, .field = {"kind", "报告类型",
            .type = TYPED_CHOICE, .choices = report_kind_choices}}}},
    [INCIDENT_REACHED] = {"登记联络", .permission = ACT_INCIDENT_OPEN, NULL, {REASON("联络情况")}},
    [INCIDENT_UPDATE] = {"更新情况", .permission = ACT_INCIDENT_LEAD, "各项取历次的最大值，级别只升不降。"
        "泄露范围扩大的，须再次告知客户。",
        {REASON("最新情况"), {SLOT_INCIDENT_FACTS, .field = {"facts", .label = "影响"}}}},
    [INCIDENT_WARN] = {"告知客户", .permission = ACT_INCIDENT_LEAD,
        "客户将看到原文，发出后不能撤回。请写明涉及的信息、原因、可能的危害和补救措施。",
        {REASON("告知内容"), PERSON("person", "不填为全部客户")}},
    [INCIDENT_STOP_NEW] = {"暂停新业务", .permission = ACT_INCIDENT_LEAD,
        "起草和首次提交法院随即暂停；存证、已提交的案件和期限将满的贷款照常办理。"
        "恢复须由另一人操作。", {REASON("暂停原因")}},
    [INCIDENT_RESUME_NEW] = {"恢复新业务", .permission = ACT_INCIDENT_RESUME, NULL, {REASON("恢复依据")}},
    [INCIDENT_RECOVER] = {"登记故障排除", .permission = ACT_INCIDENT_MEND, NULL, {REASON("处置措施")}},
    [INCIDENT_RELAPSE] = {"登记复发", .permission = ACT_INCIDENT_MEND, NULL, {REASON("复发情况")}},
    [INCIDENT_CLOSE] = {"关闭事件", .permission = ACT_INCIDENT_END, NULL,
        {{SLOT_TEXT, .field = {"cause", "事件原因", .type = TYPED_LONG, .max = 500}},
         QUESTION(UNTOLD_REASON, SLOT_TEXT, "untold_reason", "未告知理由",
            .type = TYPED_LONG, .max = 500,
            .hint = "涉及数据而未把最新情况告知全部客户的必填，如已逐一或另行告知受影响的客户")}},
};

static const struct compliance_state_info exit_states[] = {
    [EXIT_PLANNED] = {"planned", "已制定计划", "info", "通知客户，停办新业务", ACT_EXIT_SIGN},
    [EXIT_FROZEN] = {"frozen", "已停办新业务", "warn", "通知送达后终止服务", ACT_EXIT_SIGN},
    [EXIT_SHUT] = {"shut", "已终止服务", "warn", "导出证据", ACT_EXIT_SIGN},
    [EXIT_EXPORTED] = {"exported", "已导出证据", "warn", "移交档案", ACT_EXIT_LEAD},
    [EXIT_HANDED_OVER] = {"handed_over", "已移交档案", "warn", "清理数据", ACT_EXIT_SIGN},
    [EXIT_DELETED] = {"deleted", "已清理数据", "warn", "完成退出", ACT_EXIT_LEAD},
    [EXIT_FINISHED] = {"finished", "已退出", .display_style = "ok"},
    [EXIT_ABANDONED] = {"abandoned", "已取消", .display_style = "wait"},
};
static const struct compliance_event_form exit_forms[] = {
    [EXIT_PLAN] = {"制定退出计划", .permission = ACT_EXIT_LEAD, "终止的是本项服务，贷款合同继续履行。",
        {{SLOT_DAY, .field = {"last_day", "服务终止日",
            .type = TYPED_ANY_DAY, .hint = "至少在 60 日后"}},
         REASON("退出原因")}, .shows_reason_to_customer = true},
    [EXIT_NOTIFY] = {"通知客户", .permission = ACT_EXIT_NOTIFY, NULL,
        {{SLOT_METHOD, .field = {"way", "通知方式",
            ONE_OF({"手机银行", "app"}, {"邮寄", "post"}, {"当面", "person"})}},
         PERSON("customer", "不填为全部尚未通知的客户")}},
    [EXIT_RECEIPT] = {"登记送达", .permission = ACT_EXIT_ANSWER, "确认收到通知后，服务至少再保留 30 日。",
        {{SLOT_METHOD, .field = {"way", "送达方式", ONE_OF({"已阅读", "read"}, {"签收", "signed"},
            {"妥投", "delivered"}, {"公告", "published"})}, "read"},
         PERSON("customer", "公告送达可不填，即全部通知已满 45 日的客户")}, "确认收到通知"},
    [EXIT_SIGN] = {"签署", .permission = ACT_EXIT_SIGN, "终止服务后不再接收数据，退出也不能再取消。签署前请核对本页的“未了结案件”。",
        {{SLOT_CHOICE, .field = {"step", "退出步骤",
            .type = TYPED_CHOICE, .choices = exit_step_choices}},
         {SLOT_TEXT, .field = {"proof", "依据编号",
            .hint = "文件编号；导出和清理填导出报告的编号"}},
         {SLOT_INTEGER, .field = {.key = "undone"}}}},
    [EXIT_ABANDON] = {"取消退出", .permission = ACT_EXIT_LEAD, NULL, {REASON("取消原因")}},
};

const struct compliance_case_type procedure_tables[PROCEDURE_KINDS] = {
    {"grievance", "grievances", "投诉", "T", grievance_states, grievance_forms,
     COUNT_OF(grievance_states)},
    {"compensation", "compensations", "补偿", "B", compensation_states, compensation_forms,
     COUNT_OF(compensation_states)},
    {"incident", "incidents", "应急事件", "Y", incident_states, incident_forms,
     COUNT_OF(incident_states)},
    {"exit", "exit", "退出计划", "E", exit_states, exit_forms, COUNT_OF(exit_states)},
};
// clang-format on

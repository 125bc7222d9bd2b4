#include "compliance/permission_table.h"

#include "compliance/closed_units.h"

enum {
    OFFICER = 1 << ROLE_OFFICER,
    REVIEWER = 1 << ROLE_REVIEWER,
    CLERK = 1 << ROLE_CLERK,
    JUDGE = 1 << ROLE_JUDGE,
    BORROWER = 1 << ROLE_BORROWER,
    CALLER = 1 << ROLE_CALLER,
    FILER = 1 << ROLE_FILER,
    ROBOT = 1 << ROLE_ROBOT,
    OPERATOR = 1 << ROLE_OPERATOR,
    CHIEF = 1 << ROLE_CHIEF,
    PARTY = 1 << ROLE_PARTY,
    PROTECTION = 1 << ROLE_PROTECTION,
    TREASURER = 1 << ROLE_TREASURER,
    SECURITY = 1 << ROLE_SECURITY,
    AUDITOR = 1 << ROLE_AUDITOR,
    SUPERVISOR = 1 << ROLE_SUPERVISOR,
    LITIGATORS = OFFICER | REVIEWER,
    LOAN_READERS = LITIGATORS | PROTECTION | CHIEF,
    STAFF = ROLES_OF_STAFF,
    ANYBODY = (1 << ROLES) - 1,
};

/* Sets the fields that every row of the permission table has. A row adds optional fields with
 * designated initialisers. */
#define ROW(act, who, how_far, shown, words)                                                       \
    .name = (act), .roles = (who), .reach = REACH_##how_far, .shows = SHOWS_##shown, .what = (words)

static const struct permission permissions[ACTS] = {
    [ACT_SESSION] = {ROW("session", ANYBODY, ANY, OWN, "登录、退出")},
    [ACT_OPEN] = {ROW("open", ANYBODY, ANY, NOTHING,
                      "访问公开页面，读取接口说明、受理规则和健康状态")},
    [ACT_STATUS] = {ROW("status", STAFF | SECURITY | AUDITOR | CALLER, ANY, NOTHING,
                        "查看银行进程和上链状态")},
    [ACT_EVIDENCE_ADD] = {ROW("evidence.add", LITIGATORS | OPERATOR | CALLER, ANY, NOTHING,
                              "提交记录和批量文件")},
    [ACT_EVIDENCE_BATCHES] = {ROW("evidence.batches", LITIGATORS | OPERATOR, OWN, NOTHING,
                                  "查看批量文件的处理结果")},
    [ACT_EVIDENCE_ROWS] = {ROW("evidence.rows", LITIGATORS, OWN, CLEAR, "查看未接收的行")},
    [ACT_EVIDENCE_FIND] = {ROW("evidence.find", STAFF, UNIT, NOTHING, "查找存证记录")},
    [ACT_EVIDENCE_PROVE] = {ROW("evidence.prove", LOAN_READERS | CALLER, UNIT, MASKED,
                                "获取回执和不披露字段的证书")},
    [ACT_EVIDENCE_DISCLOSE] = {ROW("evidence.disclose", LOAN_READERS, UNIT, CLEAR,
                                   "获取原件、凭证和披露字段的证书"),
                               .code = CODE_RECENT, .needs_reason = true},
    [ACT_EVIDENCE_COMPARE] = {ROW("evidence.compare", OPERATOR, HOUSE, NOTHING,
                                  "比对数据库、账本和法院副本")},
    [ACT_EVIDENCE_IMPORT] = {ROW("evidence.import", OPERATOR, HOUSE, NOTHING,
                                 "恢复后用命令接续链上交易"),
                             .code = CODE_FRESH, .needs_reason = true},
    [ACT_LOAN_DESTROY] = {ROW("loan.destroy", OPERATOR | CHIEF, HOUSE, NOTHING, "执行销毁指令"),
                          .code = CODE_FRESH, .needs_reason = true, .other_than = ACT_LOAN_ORDER},
    [ACT_BACKUP] = {ROW("backup", OPERATOR, HOUSE, NOTHING, "备份、检验备份")},
    [ACT_DRILL_RECORD] = {ROW("drill.record", OPERATOR, HOUSE, NOTHING, "将演练报告存证")},
    [ACT_RESTORE_IMPORT] = {ROW("restore.import", REVIEWER | OPERATOR, ANY, NOTHING,
                                "恢复后在银行网页上接续链上交易")},
    [ACT_RESTORE_SETTLE] = {ROW("restore.settle", REVIEWER, ANY, NOTHING,
                                "核实并关闭仅法院有记录的申请"),
                            .refusal = "核实仅法院有记录的申请，须由复核人办理"},
    [ACT_SETTING_READ] = {ROW("setting.read", STAFF, ANY, NOTHING, "查看诉讼设置")},
    [ACT_SETTING_CHANGE] = {ROW("setting.change", REVIEWER | CHIEF, HOUSE, NOTHING, "修改诉讼设置"),
                            .code = CODE_FRESH, .needs_reason = true,
                            .refusal = "诉讼设置由分行的复核人修改"},
    [ACT_LOAN_FIND] = {ROW("loan.find", LOAN_READERS, UNIT, CLEAR, "按姓名、编号或电话查找贷款")},
    [ACT_SUIT_LIST] = {ROW("suit.list", LOAN_READERS, UNIT, CLEAR,
                           "查看待办事项、案件列表和申请列表")},
    [ACT_SUIT_READ] = {ROW("suit.read", LOAN_READERS, UNIT, CLEAR, "查看贷款或案件及其文书、证据")},
    [ACT_SUIT_ASSIGN] = {ROW("suit.assign", LITIGATORS | CHIEF, UNIT, NOTHING,
                             "转办待办事项，移交案件")},
    [ACT_SUIT_DRAFT] = {ROW("suit.draft", OFFICER, UNIT, CLEAR, "起草起诉材料"),
                        .refusal = "起草诉讼须用经办 (officer) 账号"},
    [ACT_SUIT_AMEND] = {ROW("suit.mend", OFFICER, UNIT, CLEAR,
                            "更正或补录记录，补充证据和文书内容，处理待处理项"),
                        .refusal = "更正、补充由经办办理"},
    [ACT_SUIT_SEAL] = {ROW("suit.seal", OFFICER, UNIT, CLEAR, "加盖电子印章，或上传盖章扫描件"),
                       .code = CODE_FRESH, .refusal = "盖章由经办办理"},
    [ACT_SUIT_ENTER] = {ROW("suit.enter", LITIGATORS, UNIT, CLEAR,
                            "登记、更正、撤销线下事项和判项，指定仅法院有记录的申请所属的贷款")},
    [ACT_SUIT_WAIVE] = {ROW("suit.waive", OFFICER, UNIT, CLEAR, "申请放弃一项权利"),
                        .needs_reason = true, .refusal = "放弃一项权利由经办提出，再由复核人同意"},
    [ACT_SUIT_CONFIRM] = {ROW("suit.confirm", REVIEWER, UNIT, CLEAR,
                              "复核放弃权利的申请、手工登记和执行款差额"),
                          .code = CODE_RECENT, .other_than = ACT_SUIT_WAIVE,
                          .refusal = "放弃权利的申请、手工登记和执行款差额，须由复核人办理"},
    [ACT_SUIT_CHECK] = {ROW("suit.check", LITIGATORS, UNIT, CLEAR, "立案预检")},
    [ACT_SUIT_REVIEW] = {ROW("suit.review", REVIEWER, UNIT, CLEAR, "批准或退回起诉材料"),
                         .code = CODE_RECENT, .other_than = ACT_SUIT_DRAFT,
                         .refusal = "批准或退回起诉材料，须由复核人办理"},
    [ACT_SUIT_DROP] = {ROW("suit.drop", LITIGATORS, UNIT, CLEAR, "放弃起诉（经办限本人的案件）"),
                       .needs_reason = true, .refusal = "放弃起诉由本案的经办或复核人办理"},
    [ACT_SUIT_FILE] = {ROW("suit.file", OFFICER, UNIT, CLEAR, "提交法院"), .code = CODE_RECENT,
                       .refusal = "向法院提交须用经办 (officer) 账号"},
    [ACT_SUIT_WITHDRAW] = {ROW("suit.withdraw", REVIEWER, UNIT, CLEAR, "撤诉、变更诉讼请求"),
                           .code = CODE_RECENT,
                           .refusal = "撤诉、变更诉讼请求影响时效与保证期间，由复核人办理"},
    [ACT_TASK_DONE] = {ROW("task.done", LITIGATORS, UNIT, NOTHING, "办结申请的待办事项")},
    [ACT_NOTICE_WRITE] = {ROW("notice.write", OFFICER, UNIT, CLEAR,
                              "起草、打印、寄送通知，登记送达结果"),
                          .refusal = "通知由经办办理"},
    [ACT_SCAN_READ] = {ROW("scan.read", LITIGATORS, UNIT, CLEAR, "查看扫描件")},
    [ACT_SCAN_SETTLE] = {ROW("scan.settle", LITIGATORS, UNIT, CLEAR, "核对、确认或搁置扫描件")},
    [ACT_ROBOT_READ] = {ROW("robot.read", LITIGATORS | OPERATOR | CHIEF, UNIT, MASKED,
                            "查看机器人任务")},
    [ACT_ROBOT_COLLECT] = {ROW("robot.collect", OFFICER, UNIT, NOTHING, "向机器人交办采集任务")},
    [ACT_ROBOT_STEER] = {ROW("robot.steer", LITIGATORS | OPERATOR, UNIT, NOTHING,
                             "应答机器人的提问，停止或重启任务")},
    [ACT_ROBOT_KEYS] = {ROW("robot.keys", OPERATOR, HOUSE, NOTHING,
                            "管理机器人的账号和法院网站的许可"),
                        .code = CODE_FRESH},
    [ACT_ROBOT_WORK] = {ROW("robot.work", ROBOT, OWN, OWN, "领取任务、回报结果")},
    [ACT_ALARM_READ] = {ROW("alarm.read", STAFF | SECURITY | AUDITOR | SUPERVISOR, ANY, NOTHING,
                            "查看告警和指标")},
    [ACT_ALARM_NOTE] = {ROW("alarm.note", STAFF | SECURITY, ANY, NOTHING, "登记告警的处理情况"),
                        .needs_reason = true},
    [ACT_PHONE_READ] = {ROW("phone.read", BORROWER, ANY, OWN,
                            "查看本人的贷款和已向本人送达的案件")},
    [ACT_FILING_MAKE] = {ROW("filing.make", FILER, OWN, OWN, "提交申请、查询申请状态")},
    [ACT_COURT_CALL] = {ROW("court.call", CALLER, ANY, NOTHING, "接收法院的回调")},
    [ACT_DESK_READ] = {ROW("desk.read", CLERK | JUDGE, UNIT, CLEAR, "查看法院收到的申请")},
    [ACT_DESK_DECIDE] = {ROW("desk.decide", CLERK, UNIT, CLEAR,
                             "登记立案、要求补正、退回、移送、发送受理通知书")},
    [ACT_DESK_CORRECT] = {ROW("desk.correct", CLERK, UNIT, CLEAR, "更正立案登记"),
                          .needs_reason = true},
    [ACT_DESK_ENTER] = {ROW("desk.enter", CLERK | JUDGE, UNIT, CLEAR,
                            "恢复后补录本角色负责的流程节点")},
    [ACT_DESK_RULE] = {ROW("desk.rule", JUDGE, UNIT, CLEAR, "办理须作裁定的事项"),
                       .code = CODE_RECENT},
    [ACT_DESK_IMPORT] = {ROW("desk.import", CLERK | JUDGE, HOUSE, NOTHING,
                             "恢复后在法院网页上接续链上交易")},
    [ACT_DESK_PASS] = {ROW("desk.pass", CLERK, UNIT, CLEAR,
                           "转送被告的材料，发放访问码，启动诉讼环节，导入卷宗")},
    [ACT_DESK_FIND] = {ROW("desk.find", JUDGE, UNIT, CLEAR, "认定争议事项")},
    [ACT_PARTY_ACT] = {ROW("party.act", PARTY, ANY, OWN,
                           "查看本人的案件，选择是否在线办理，撤回未转送的材料")},
    [ACT_PARTY_WRITE] = {ROW("party.write", CLERK | PARTY, UNIT, CLEAR,
                             "提交或录入被告的答辩、异议、证据和申请")},
    [ACT_AGENT_ENTER] = {ROW("agent.enter", OFFICER | CLERK | BORROWER | PARTY, UNIT, MASKED,
                             "委托诉讼代理人、解除委托")},
    [ACT_AGENT_ALLOW] = {ROW("agent.allow", REVIEWER | CLERK, UNIT, CLEAR, "审核诉讼代理人"),
                         .code = CODE_RECENT},
    [ACT_TICKET_ISSUE] = {ROW("ticket.issue", CALLER, ANY, NOTHING,
                              "为通过身份核验的当事人申请登录票据")},
    [ACT_SETTLEMENT_READ] = {ROW("settlement.read", LOAN_READERS | BORROWER, UNIT, CLEAR,
                                 "查看和解方案")},
    [ACT_SETTLEMENT_PROPOSE] = {ROW("settlement.propose", OFFICER | BORROWER, UNIT, CLEAR,
                                    "提出和解方案")},
    [ACT_SETTLEMENT_AGREE] = {ROW("settlement.agree", REVIEWER | CHIEF | BORROWER, UNIT, CLEAR,
                                  "同意或拒绝和解方案"),
                              .code = CODE_RECENT},
    [ACT_EXPORT_READ] = {ROW("export.read", LOAN_READERS, UNIT, MASKED, "查看导出申请")},
    [ACT_EXPORT_ASK] = {ROW("export.ask", LOAN_READERS, UNIT, NOTHING, "申请导出"),
                        .code = CODE_RECENT, .needs_reason = true},
    [ACT_EXPORT_ALLOW] = {ROW("export.allow", REVIEWER | CHIEF, UNIT, MASKED, "批准或退回导出申请"),
                          .code = CODE_FRESH, .other_than = ACT_EXPORT_ASK},
    [ACT_EXPORT_TAKE] = {ROW("export.take", LOAN_READERS, OWN, CLEAR, "下载已批准的导出文件"),
                         .code = CODE_RECENT},
    [ACT_LIST_SAVE] = {ROW("list.save", STAFF | SECURITY | AUDITOR | CLERK | JUDGE | SUPERVISOR,
                           ANY, NOTHING, "导出或打印页面上的清单")},
    [ACT_REVEAL] = {ROW("reveal", LOAN_READERS, UNIT, CLEAR, "查看一个脱敏字段的完整内容"),
                    .code = CODE_RECENT, .needs_reason = true},
    [ACT_HOLD_READ] = {ROW("hold.read", STAFF, UNIT, NOTHING, "查看暂停销毁的贷款")},
    [ACT_HOLD_ADD] = {ROW("hold.add", LOAN_READERS, UNIT, NOTHING, "暂停销毁"),
                      .needs_reason = true},
    [ACT_HOLD_END] = {ROW("hold.end", PROTECTION | CHIEF, HOUSE, NOTHING, "解除暂停销毁"),
                      .code = CODE_FRESH, .needs_reason = true, .other_than = ACT_HOLD_ADD},
    [ACT_LOAN_ORDER] = {ROW("loan.order", PROTECTION | CHIEF, HOUSE, NOTHING, "签署销毁指令"),
                        .code = CODE_FRESH, .needs_reason = true},
    [ACT_FEE_READ] = {ROW("fee.read", LITIGATORS | TREASURER | CHIEF, UNIT, CLEAR, "查看诉讼费用")},
    [ACT_FEE_PAY] = {ROW("fee.pay", OFFICER | TREASURER, UNIT, NOTHING, "登记缴费")},
    [ACT_REPORT_READ] = {ROW("report.read", LITIGATORS | CHIEF, UNIT, CLEAR, "查看报表")},
    [ACT_PROCESS_READ] = {ROW("process.read", STAFF | BORROWER, UNIT, MASKED,
                              "查看投诉、补偿、应急事件和退出计划")},
    [ACT_GRIEVANCE_ENTER] = {ROW("grievance.enter", STAFF | BORROWER, UNIT, MASKED,
                                 "登记投诉、内部备注，申请核查")},
    [ACT_GRIEVANCE_HANDLE] = {ROW("grievance.handle", PROTECTION | CHIEF, UNIT, CLEAR,
                                  "办理、答复投诉，代客户撤回或补充")},
    [ACT_GRIEVANCE_DECIDE] = {ROW("grievance.decide", REVIEWER | CHIEF, UNIT, CLEAR, "核查投诉"),
                              .code = CODE_RECENT},
    [ACT_COMPENSATION_ENTER] = {ROW("compensation.enter", STAFF | BORROWER, UNIT, MASKED,
                                    "登记补偿申请")},
    [ACT_COMPENSATION_FIND] = {ROW("compensation.find", PROTECTION, UNIT, CLEAR,
                                   "认定补偿责任和金额")},
    [ACT_COMPENSATION_APPROVE] = {ROW("compensation.approve", CHIEF, UNIT, CLEAR, "批准或退回补偿"),
                                  .code = CODE_FRESH},
    [ACT_COMPENSATION_PAY] = {ROW("compensation.pay", TREASURER, UNIT, MASKED,
                                  "支付补偿，补足风险准备金"),
                              .code = CODE_FRESH},
    [ACT_INCIDENT_OPEN] = {ROW("incident.open", STAFF, ANY, NOTHING, "登记应急事件")},
    [ACT_INCIDENT_LEAD] = {ROW("incident.lead", OPERATOR | CHIEF, HOUSE, NOTHING,
                               "更新、报告应急事件，暂停新业务")},
    [ACT_INCIDENT_MEND] = {ROW("incident.mend", OPERATOR, HOUSE, NOTHING, "登记故障恢复或复发")},
    [ACT_INCIDENT_RESUME] = {ROW("incident.resume", OPERATOR | CHIEF, HOUSE, NOTHING, "恢复新业务"),
                             .code = CODE_RECENT},
    [ACT_INCIDENT_END] = {ROW("incident.end", CHIEF, HOUSE, NOTHING, "关闭应急事件"),
                          .code = CODE_RECENT},
    [ACT_EXIT_LEAD] = {ROW("exit.lead", CHIEF, HOUSE, NOTHING, "制定、取消退出计划"),
                       .code = CODE_FRESH},
    [ACT_EXIT_SIGN] = {ROW("exit.sign", OPERATOR | CHIEF, HOUSE, NOTHING, "签署退出步骤"),
                       .code = CODE_FRESH},
    [ACT_EXIT_NOTIFY] = {ROW("exit.notify", STAFF, UNIT, MASKED, "登记退出通知")},
    [ACT_EXIT_ANSWER] = {ROW("exit.answer", STAFF | BORROWER, UNIT, MASKED, "确认收到退出通知")},
    [ACT_DRILL_RUN] = {ROW("drill.run", OPERATOR, HOUSE, NOTHING, "运行演练")},
    [ACT_ACCOUNT_READ] = {ROW("account.read", OPERATOR | SECURITY | AUDITOR | CHIEF, HOUSE, NOTHING,
                              "查看账号")},
    [ACT_ACCOUNT_ASK] = {ROW("account.ask", SECURITY, HOUSE, NOTHING,
                             "申请开通、调整、重置账号，解锁，登记培训和离职"),
                         .code = CODE_FRESH, .needs_reason = true},
    [ACT_ACCOUNT_ALLOW] = {ROW("account.allow", CHIEF | OPERATOR, HOUSE, NOTHING,
                               "批准或退回账号申请"),
                           .code = CODE_FRESH},
    [ACT_ACCOUNT_SELF] = {ROW("account.self", ANYBODY, ANY, OWN, "激活和管理本人的账号")},
    [ACT_CALLER_READ] = {ROW("caller.read", OPERATOR | SECURITY | AUDITOR | CHIEF, HOUSE, NOTHING,
                             "查看接入方")},
    [ACT_CALLER_ASK] = {ROW("caller.ask", SECURITY, HOUSE, NOTHING, "登记、变更、停用接入方"),
                        .code = CODE_FRESH, .needs_reason = true},
    [ACT_CALLER_ALLOW] = {ROW("caller.allow", CHIEF | OPERATOR, HOUSE, NOTHING, "批准接入方"),
                          .code = CODE_FRESH, .other_than = ACT_CALLER_ASK},
    [ACT_LOG_READ] = {ROW("log.read", AUDITOR, HOUSE, MASKED, "查询操作日志")},
    [ACT_LOG_TAKE] = {ROW("log.take", AUDITOR, HOUSE, MASKED, "导出操作日志"), .code = CODE_FRESH,
                      .needs_reason = true},
    [ACT_TEXT_WRITE] = {ROW("text.write", PROTECTION, HOUSE, NOTHING, "起草协议文本")},
    [ACT_TEXT_PUBLISH] = {ROW("text.publish", CHIEF, HOUSE, NOTHING, "发布协议文本"),
                          .code = CODE_RECENT, .other_than = ACT_TEXT_WRITE},
    [ACT_CONSENT_READ] = {ROW("consent.read", LOAN_READERS | BORROWER, UNIT, MASKED,
                              "查看协议、授权和个人信息请求")},
    [ACT_CONSENT_ENTER] = {ROW("consent.enter", OFFICER | PROTECTION | BORROWER, UNIT, MASKED,
                               "登记、撤回授权，提出个人信息请求")},
    [ACT_CONSENT_ANSWER] = {ROW("consent.answer", PROTECTION, UNIT, CLEAR, "答复个人信息请求")},
    [ACT_PHONE_KEEP] = {ROW("phone.keep", BORROWER, ANY, OWN, "留存本人的证据")},
    [ACT_DESK_WATCH] = {ROW("desk.watch", SUPERVISOR, TIER, CLEAR, "查看本院和下级法院的超期情况")},
};

const struct permission *permission_of(enum act act)
{
    assert(act > ACT_NONE && act < ACTS);
    return &permissions[act];
}

enum act permission_find_action_by_name(struct bytes name)
{
    for (enum act act = ACT_NONE + 1; act < ACTS; act++)
        if (bytes_eq(name, bytes_str(permissions[act].name))) return act;
    return ACT_NONE;
}

bool permission_names(enum act act, enum role role)
{
    return role < ROLES && (permission_of(act)->roles >> role & 1U) != 0;
}

enum role permission_first_allowed_role(enum act act)
{
    for (enum role r = ROLE_NOBODY; r < ROLES; r++)
        if (permission_names(act, r)) return r;
    return ROLE_NOBODY;
}

const char *permission_refusal(enum act act)
{
    const char *own = permission_of(act)->refusal;
    return own == NULL ? PERMISSION_REFUSAL : own;
}

struct bytes permission_requester_unit(const struct permission_request *p)
{
    return bytes_str(p->unit);
}

/* Whether the user works for the whole bank branch rather than one sub-branch. Accounts use a
 * branch's short name, such as 云汀分行, and contracts use its full name, so the names are compared
 * by suffix. */
static bool user_works_for_whole_branch(const struct permission_request *p,
                                        const struct permission_target  *target)
{
    const struct bytes branch_name =
        target != NULL && target->head_branch.n > 0 ? target->head_branch : p->head_branch;
    return p->is_branch_wide ||
           (p->unit[0] != 0 && bytes_ends(branch_name, permission_requester_unit(p)));
}

bool permission_target_is_in_scope(const struct permission_request *p,
                                   const struct permission_target  *target)
{
    const enum access_scope scope = permission_of(p->act)->reach;
    if (scope == REACH_ANY || user_works_for_whole_branch(p, target)) return true;
    if (scope == REACH_HOUSE) return false;
    if (target == NULL) return true;
    if (role_is_customer_or_party(p->role)) return target->involves_requester;
    if (scope == REACH_TIER)
        return p->unit[0] != 0 && bytes_starts(target->unit, permission_requester_unit(p));
    if (scope == REACH_OWN || role_is_automated_client(p->role))
        return target->owner != 0 && target->owner == p->account;
    return target->is_of_all_units ||
           (target->unit.n > 0 &&
            bytes_eq(sub_branch_successor(p->closed, target->unit), permission_requester_unit(p)));
}

bool permission_breaks_separation_of_duties(const struct permission_request *p,
                                            const struct permission_target  *target)
{
    return permission_of(p->act)->other_than != ACT_NONE && target != NULL &&
           target->earlier_actor != 0 && target->earlier_actor == p->account;
}

enum personal_data_visibility permission_personal_data_visibility(
    const struct permission_request *p)
{
    const enum personal_data_visibility shows = permission_of(p->act)->shows;
    const bool                          sees_own =
        role_is_customer_or_party(p->role) || p->role == ROLE_CALLER || p->role == ROLE_FILER;
    return shows != SHOWS_NOTHING && sees_own ? SHOWS_OWN : shows;
}

enum permission_verdict permission_check(const struct permission_request *p,
                                         const struct permission_target  *target)
{
    if (!permission_names(p->act, p->role)) return VERDICT_ROLE;
    if (!permission_target_is_in_scope(p, target)) return VERDICT_SCOPE;
    return permission_breaks_separation_of_duties(p, target) ? VERDICT_SAME_PERSON
                                                             : VERDICT_ALLOWED;
}

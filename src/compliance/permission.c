#include "compliance/permission.h"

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
    LITIGATORS = OFFICER | REVIEWER,
    STAFF = LITIGATORS | OPERATOR | CHIEF,
    ANYBODY = (1 << ROLES) - 1,
};

/* What every row has; other columns are named where a row has them. */
#define ROW(act, who, how_far, words)                                                              \
    .name = (act), .roles = (who), .reach = REACH_##how_far, .what = (words)

static const struct permission permissions[ACTS] = {
    [ACT_SESSION] = {ROW("session", ANYBODY, ANY, "登录、退出")},
    [ACT_OPEN] = {ROW("open", ANYBODY, ANY, "访问公开页面，读取接口说明、受理规则和健康状态")},
    [ACT_STATUS] = {ROW("status", STAFF | CALLER, ANY, "查看银行进程和上链状态")},
    [ACT_EVIDENCE_ADD] = {ROW("evidence.add", LITIGATORS | OPERATOR | CALLER, ANY,
                              "提交记录和批量文件")},
    [ACT_EVIDENCE_BATCHES] = {ROW("evidence.batches", LITIGATORS | OPERATOR, OWN,
                                  "查看批量文件的处理结果")},
    [ACT_EVIDENCE_ROWS] = {ROW("evidence.rows", LITIGATORS, OWN, "查看未接收的行")},
    [ACT_EVIDENCE_FIND] = {ROW("evidence.find", STAFF, UNIT, "查找存证记录")},
    [ACT_EVIDENCE_PROVE] = {ROW("evidence.prove", LITIGATORS | CHIEF | CALLER, UNIT,
                                "获取回执和不披露字段的证书")},
    [ACT_EVIDENCE_DISCLOSE] = {ROW("evidence.disclose", LITIGATORS | CHIEF, UNIT,
                                   "获取原件、凭证和披露字段的证书")},
    [ACT_EVIDENCE_COMPARE] = {ROW("evidence.compare", OPERATOR, HOUSE,
                                  "比对数据库、账本和法院副本")},
    [ACT_EVIDENCE_IMPORT] = {ROW("evidence.import", OPERATOR, HOUSE, "恢复后用命令接续链上交易")},
    [ACT_LOAN_DESTROY] = {ROW("loan.destroy", OPERATOR | CHIEF, HOUSE, "执行销毁指令")},
    [ACT_BACKUP] = {ROW("backup", OPERATOR, HOUSE, "备份、检验备份")},
    [ACT_DRILL_RECORD] = {ROW("drill.record", OPERATOR, HOUSE, "将演练报告存证")},
    [ACT_RESTORE_IMPORT] = {ROW("restore.import", REVIEWER | OPERATOR, ANY,
                                "恢复后在银行网页上接续链上交易")},
    [ACT_RESTORE_SETTLE] = {ROW("restore.settle", REVIEWER, ANY, "核实并关闭仅法院有记录的申请"),
                            .refusal = "核实仅法院有记录的申请，须由复核人办理"},
    [ACT_SETTING_READ] = {ROW("setting.read", STAFF, ANY, "查看诉讼设置")},
    [ACT_SETTING_CHANGE] = {ROW("setting.change", REVIEWER | CHIEF, HOUSE, "修改诉讼设置"),
                            .refusal = "诉讼设置由分行的复核人修改"},
    [ACT_LOAN_FIND] = {ROW("loan.find", LITIGATORS | CHIEF, UNIT, "按姓名、编号或电话查找贷款")},
    [ACT_SUIT_LIST] = {ROW("suit.list", LITIGATORS | CHIEF, UNIT,
                           "查看待办事项、案件列表和申请列表")},
    [ACT_SUIT_READ] = {ROW("suit.read", LITIGATORS | CHIEF, UNIT, "查看贷款或案件及其文书、证据")},
    [ACT_SUIT_ASSIGN] = {ROW("suit.assign", LITIGATORS | CHIEF, UNIT, "将待办事项转办给同事")},
    [ACT_SUIT_DRAFT] = {ROW("suit.draft", OFFICER, UNIT, "起草起诉材料"),
                        .refusal = "起草诉讼须用经办 (officer) 账号"},
    [ACT_SUIT_MEND] = {ROW("suit.mend", OFFICER, UNIT,
                           "更正或补录记录，补充证据和文书内容，处理待处理项"),
                       .refusal = "更正、补充由经办办理"},
    [ACT_SUIT_SEAL] = {ROW("suit.seal", OFFICER, UNIT, "加盖电子印章，或上传盖章扫描件"),
                       .refusal = "盖章由经办办理"},
    [ACT_SUIT_ENTER] = {ROW("suit.enter", LITIGATORS, UNIT,
                            "登记、更正、撤销线下事项和判项，指定仅法院有记录的申请所属的贷款")},
    [ACT_SUIT_WAIVE] = {ROW("suit.waive", OFFICER, UNIT, "申请放弃一项权利"),
                        .refusal = "放弃一项权利由经办提出，再由复核人同意"},
    [ACT_SUIT_CONFIRM] = {ROW("suit.confirm", REVIEWER, UNIT, "同意或退回放弃权利的申请"),
                          .other_than = ACT_SUIT_WAIVE,
                          .refusal = "同意或退回放弃权利的申请，须由复核人办理"},
    [ACT_SUIT_CHECK] = {ROW("suit.check", LITIGATORS, UNIT, "立案预检")},
    [ACT_SUIT_REVIEW] = {ROW("suit.review", REVIEWER, UNIT, "批准或退回起诉材料"),
                         .other_than = ACT_SUIT_DRAFT,
                         .refusal = "批准或退回起诉材料，须由复核人办理"},
    [ACT_SUIT_DROP] = {ROW("suit.drop", LITIGATORS, UNIT, "放弃起诉（经办限本人的草稿）"),
                       .refusal = "放弃起诉由起草的经办或复核人办理"},
    [ACT_SUIT_FILE] = {ROW("suit.file", OFFICER, UNIT, "提交法院"),
                       .refusal = "向法院提交须用经办 (officer) 账号"},
    [ACT_SUIT_WITHDRAW] = {ROW("suit.withdraw", REVIEWER, UNIT, "撤诉、变更诉讼请求"),
                           .refusal = "撤诉、变更诉讼请求影响时效与保证期间，由复核人办理"},
    [ACT_TASK_DONE] = {ROW("task.done", LITIGATORS, UNIT, "办结申请的待办事项")},
    [ACT_NOTICE_WRITE] = {ROW("notice.write", OFFICER, UNIT, "起草、打印、寄送通知，登记送达结果"),
                          .refusal = "通知由经办办理"},
    [ACT_SCAN_READ] = {ROW("scan.read", LITIGATORS, UNIT, "查看扫描件")},
    [ACT_SCAN_SETTLE] = {ROW("scan.settle", LITIGATORS, UNIT, "核对、确认或搁置扫描件")},
    [ACT_ROBOT_READ] = {ROW("robot.read", STAFF, UNIT, "查看机器人任务")},
    [ACT_ROBOT_COLLECT] = {ROW("robot.collect", OFFICER, UNIT, "向机器人交办采集任务")},
    [ACT_ROBOT_STEER] = {ROW("robot.steer", LITIGATORS | OPERATOR, UNIT,
                             "应答机器人的提问，停止或重启任务")},
    [ACT_ROBOT_KEYS] = {ROW("robot.keys", OPERATOR, HOUSE, "管理机器人的账号和法院网站的许可")},
    [ACT_ROBOT_WORK] = {ROW("robot.work", ROBOT, OWN, "领取任务、回报结果")},
    [ACT_ALARM_READ] = {ROW("alarm.read", STAFF, ANY, "查看告警和指标")},
    [ACT_ALARM_NOTE] = {ROW("alarm.note", STAFF, ANY, "登记告警的处理情况")},
    [ACT_PHONE_READ] = {ROW("phone.read", BORROWER, ANY, "查看本人的贷款和已向本人送达的案件")},
    [ACT_FILING_MAKE] = {ROW("filing.make", FILER, OWN, "提交申请、查询申请状态")},
    [ACT_COURT_CALL] = {ROW("court.call", CALLER, ANY, "接收法院的回调")},
    [ACT_DESK_READ] = {ROW("desk.read", CLERK | JUDGE, UNIT, "查看法院收到的申请")},
    [ACT_DESK_DECIDE] = {ROW("desk.decide", CLERK, UNIT,
                             "登记立案、要求补正、退回、移送、发送受理通知书")},
    [ACT_DESK_CORRECT] = {ROW("desk.correct", CLERK, UNIT, "更正立案登记")},
    [ACT_DESK_ENTER] = {ROW("desk.enter", CLERK | JUDGE, UNIT, "恢复后补录本角色负责的流程节点")},
    [ACT_DESK_RULE] = {ROW("desk.rule", JUDGE, UNIT, "办理须作裁定的事项")},
    [ACT_DESK_IMPORT] = {ROW("desk.import", CLERK | JUDGE, HOUSE,
                             "恢复后在法院网页上接续链上交易")},
    [ACT_DESK_PASS] = {ROW("desk.pass", CLERK, UNIT, "转送被告的材料，发放访问码，启动诉讼环节")},
    [ACT_DESK_FIND] = {ROW("desk.find", JUDGE, UNIT, "认定争议事项")},
    [ACT_PARTY_ACT] = {ROW("party.act", PARTY, ANY,
                           "查看本人的案件，选择是否在线办理，撤回未转送的材料")},
    [ACT_PARTY_WRITE] = {ROW("party.write", CLERK | PARTY, UNIT,
                             "提交或录入被告的答辩、异议、证据和申请")},
    [ACT_AGENT_ENTER] = {ROW("agent.enter", CLERK | PARTY, UNIT, "委托诉讼代理人、解除委托")},
    [ACT_AGENT_ALLOW] = {ROW("agent.allow", CLERK, UNIT, "审核诉讼代理人")},
    [ACT_TICKET_ISSUE] = {ROW("ticket.issue", CALLER, ANY, "为通过身份核验的当事人申请登录票据")},
    [ACT_SETTLEMENT_READ] = {ROW("settlement.read", LITIGATORS | CHIEF | BORROWER, UNIT,
                                 "查看和解方案")},
    [ACT_SETTLEMENT_PROPOSE] = {ROW("settlement.propose", OFFICER | BORROWER, UNIT,
                                    "提出和解方案")},
    [ACT_SETTLEMENT_AGREE] = {ROW("settlement.agree", REVIEWER | CHIEF | BORROWER, UNIT,
                                  "同意或拒绝和解方案")},
};

const struct permission *permission_of(enum act act)
{
    assert(act > ACT_NONE && act < ACTS);
    return &permissions[act];
}

bool permission_names(enum act act, enum role role)
{
    return role < ROLES && (permission_of(act)->roles >> role & 1U) != 0;
}

enum role permission_first_role(enum act act)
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

struct bytes permit_unit(const struct permit *p)
{
    return bytes_str(p->unit);
}

/* Accounts name a branch as people do, 云汀分行, and contracts by its whole name. */
static bool is_of_house(const struct permit *p, const struct thing *thing)
{
    const struct bytes house = thing != NULL && thing->house.n > 0 ? thing->house : p->house;
    return p->unit[0] != 0 && bytes_ends(house, permit_unit(p));
}

bool permit_reaches(const struct permit *p, const struct thing *thing)
{
    const enum reach reach = permission_of(p->act)->reach;
    if (reach == REACH_ANY || is_of_house(p, thing)) return true;
    if (reach == REACH_HOUSE) return false;
    if (thing == NULL) return true;
    if (reach == REACH_OWN || role_is_program(p->role))
        return thing->owner != 0 && thing->owner == p->account;
    return thing->is_of_all_units || (thing->unit.n > 0 && bytes_eq(thing->unit, permit_unit(p)));
}

bool permit_is_same_person(const struct permit *p, const struct thing *thing)
{
    return permission_of(p->act)->other_than != ACT_NONE && thing != NULL && thing->did != 0 &&
           thing->did == p->account;
}

enum verdict permit_ask(const struct permit *p, const struct thing *thing)
{
    if (!permission_names(p->act, p->role)) return VERDICT_ROLE;
    if (!permit_reaches(p, thing)) return VERDICT_REACH;
    return permit_is_same_person(p, thing) ? VERDICT_SAME_PERSON : VERDICT_ALLOWED;
}

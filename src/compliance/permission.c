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
    LITIGATORS = OFFICER | REVIEWER,
    STAFF = LITIGATORS | OPERATOR | CHIEF,
    ANYBODY = (1 << ROLES) - 1,
};

/* What every row has; other columns are named where a row has them. */
#define ROW(act, who, how_far) .name = (act), .roles = (who), .reach = REACH_##how_far

static const struct permission permissions[ACTS] = {
    [ACT_SESSION] = {ROW("session", ANYBODY, ANY)},
    [ACT_OPEN] = {ROW("open", ANYBODY, ANY)},
    [ACT_STATUS] = {ROW("status", STAFF | CALLER, ANY)},
    [ACT_EVIDENCE_ADD] = {ROW("evidence.add", LITIGATORS | OPERATOR | CALLER, ANY)},
    [ACT_EVIDENCE_BATCHES] = {ROW("evidence.batches", LITIGATORS | OPERATOR, OWN)},
    [ACT_EVIDENCE_ROWS] = {ROW("evidence.rows", LITIGATORS, OWN)},
    [ACT_EVIDENCE_FIND] = {ROW("evidence.find", STAFF, UNIT)},
    [ACT_EVIDENCE_PROVE] = {ROW("evidence.prove", LITIGATORS | CHIEF | CALLER, UNIT)},
    [ACT_EVIDENCE_DISCLOSE] = {ROW("evidence.disclose", LITIGATORS | CHIEF, UNIT)},
    [ACT_EVIDENCE_COMPARE] = {ROW("evidence.compare", OPERATOR, HOUSE)},
    [ACT_EVIDENCE_IMPORT] = {ROW("evidence.import", OPERATOR, HOUSE)},
    [ACT_LOAN_DESTROY] = {ROW("loan.destroy", OPERATOR | CHIEF, HOUSE)},
    [ACT_BACKUP] = {ROW("backup", OPERATOR, HOUSE)},
    [ACT_DRILL_RECORD] = {ROW("drill.record", OPERATOR, HOUSE)},
    [ACT_RESTORE_IMPORT] = {ROW("restore.import", REVIEWER | OPERATOR, ANY)},
    [ACT_RESTORE_SETTLE] = {ROW("restore.settle", REVIEWER, ANY),
                            .refusal = "核实只有法院知道的申请须用复核 (reviewer) 账号"},
    [ACT_SETTING_READ] = {ROW("setting.read", STAFF, ANY)},
    [ACT_SETTING_CHANGE] = {ROW("setting.change", REVIEWER | CHIEF, HOUSE),
                            .refusal = "诉讼设置由分行的复核人修改"},
    [ACT_LOAN_FIND] = {ROW("loan.find", LITIGATORS | CHIEF, UNIT)},
    [ACT_SUIT_LIST] = {ROW("suit.list", LITIGATORS | CHIEF, UNIT)},
    [ACT_SUIT_READ] = {ROW("suit.read", LITIGATORS | CHIEF, UNIT)},
    [ACT_SUIT_ASSIGN] = {ROW("suit.assign", LITIGATORS | CHIEF, UNIT)},
    [ACT_SUIT_DRAFT] = {ROW("suit.draft", OFFICER, UNIT),
                        .refusal = "起草诉讼须用经办 (officer) 账号"},
    [ACT_SUIT_MEND] = {ROW("suit.mend", OFFICER, UNIT), .refusal = "更正、补充由经办办理"},
    [ACT_SUIT_SEAL] = {ROW("suit.seal", OFFICER, UNIT), .refusal = "盖章由经办办理"},
    [ACT_SUIT_ENTER] = {ROW("suit.enter", LITIGATORS, UNIT)},
    [ACT_SUIT_WAIVE] = {ROW("suit.waive", OFFICER, UNIT),
                        .refusal = "放弃一项权利由经办提出，再由复核人同意"},
    [ACT_SUIT_CONFIRM] = {ROW("suit.confirm", REVIEWER, UNIT), .other_than = ACT_SUIT_WAIVE,
                          .refusal = "放弃一项权利须由复核人同意，经办账号不能复核"},
    [ACT_SUIT_CHECK] = {ROW("suit.check", LITIGATORS, UNIT)},
    [ACT_SUIT_REVIEW] = {ROW("suit.review", REVIEWER, UNIT), .other_than = ACT_SUIT_DRAFT,
                         .refusal = "由复核人批准，经办账号不能复核"},
    [ACT_SUIT_DROP] = {ROW("suit.drop", LITIGATORS, UNIT),
                       .refusal = "由复核人批准，经办账号不能复核"},
    [ACT_SUIT_FILE] = {ROW("suit.file", OFFICER, UNIT),
                       .refusal = "向法院提交须用经办 (officer) 账号"},
    [ACT_SUIT_WITHDRAW] = {ROW("suit.withdraw", REVIEWER, UNIT),
                           .refusal = "撤诉、变更诉讼请求影响时效与保证期间，由复核人办理"},
    [ACT_TASK_DONE] = {ROW("task.done", LITIGATORS, UNIT)},
    [ACT_NOTICE_WRITE] = {ROW("notice.write", OFFICER, UNIT), .refusal = "通知由经办办理"},
    [ACT_SCAN_READ] = {ROW("scan.read", LITIGATORS, UNIT)},
    [ACT_SCAN_SETTLE] = {ROW("scan.settle", LITIGATORS, UNIT)},
    [ACT_ROBOT_READ] = {ROW("robot.read", STAFF, UNIT)},
    [ACT_ROBOT_COLLECT] = {ROW("robot.collect", OFFICER, UNIT)},
    [ACT_ROBOT_STEER] = {ROW("robot.steer", LITIGATORS | OPERATOR, UNIT)},
    [ACT_ROBOT_KEYS] = {ROW("robot.keys", OPERATOR, HOUSE)},
    [ACT_ROBOT_WORK] = {ROW("robot.work", ROBOT, OWN)},
    [ACT_ALARM_READ] = {ROW("alarm.read", STAFF, ANY)},
    [ACT_ALARM_NOTE] = {ROW("alarm.note", STAFF, ANY)},
    [ACT_PHONE_READ] = {ROW("phone.read", BORROWER, ANY)},
    [ACT_FILING_MAKE] = {ROW("filing.make", FILER, OWN)},
    [ACT_COURT_CALL] = {ROW("court.call", CALLER, ANY)},
    [ACT_DESK_READ] = {ROW("desk.read", CLERK | JUDGE, UNIT)},
    [ACT_DESK_DECIDE] = {ROW("desk.decide", CLERK, UNIT)},
    [ACT_DESK_CORRECT] = {ROW("desk.correct", CLERK, UNIT)},
    [ACT_DESK_ENTER] = {ROW("desk.enter", CLERK | JUDGE, UNIT)},
    [ACT_DESK_RULE] = {ROW("desk.rule", JUDGE, UNIT)},
    [ACT_DESK_IMPORT] = {ROW("desk.import", CLERK | JUDGE, HOUSE)},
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

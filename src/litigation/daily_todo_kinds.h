/* The kinds of task for staff (daily_todo_list.h), with their display texts. Pure. */
#pragma once
#include <assert.h>
#include <stdint.h>

#include "litigation/todo_kinds_from_data_checks.h"
#include "litigation/todo_kinds_for_suit_drafts.h"
#include "litigation/todo_kinds_for_adverse_rulings.h"

/* bit flags for the roles that can do a task */
enum daily_todo_staff_role { DAY_OFFICER = 1, DAY_REVIEWER = 2 };

/* The kinds of to-do task, the most important first. The columns are:
 * - constant, API name, and the staff roles that get the task;
 * - for the summary page: title, consequence of not acting, and button text;
 * - five values that describe a single task on the list (struct todo_next_step). */
#define DAY_TASKS(X)                                                                               \
    X(FEE, "fee", DAY_OFFICER, "件案件待缴诉讼费", "未缴纳将按撤诉处理，保证人可能因此免责。",     \
      "查看缴款码", "法院尚未收到诉讼费。", "查看缴款码", PLACE_CASE, "/filings?stage=fee",        \
      "缴费")                                                                                      \
    X(SUPPLEMENT, "supplement", DAY_OFFICER, "件案件待补正",                                       \
      "逾期未补正的，法院可以退回，诉讼时效和保证期间须重新核对。", "补正",                        \
      "法院要求的补正尚未提交。", "补正", PLACE_SUIT, NULL, "补正")                                \
    X(UNTAKEN, "untaken", DAY_OFFICER, "件起诉材料法院未收件", "法院收件前，诉讼时效不中断。",     \
      "查看原因", "法院未接收起诉材料。", "查看原因", PLACE_CASE, "/filings?stage=unsent",         \
      "法院未收件")                                                                                \
    X(CHANGED, "changed", DAY_OFFICER | DAY_REVIEWER, "件案件提交法院后记录有变更",                \
      "法院所收材料中的当事人或金额已不准确，须补正、变更请求或撤诉。", "查看",                    \
      "提交法院后记录有变更。", "查看变更", PLACE_CASE, NULL, "记录有变更")                        \
    X(CONFIRM, "confirm", DAY_REVIEWER, "件记录有变更的案件申请按原内容继续，待确认",              \
      "确认后不再向法院申请变更。", "查看理由",                                                    \
      "记录有变更，经办人申请按原内容继续，待复核人确认。", "查看理由", PLACE_CASE, NULL,          \
      "记录有变更")                                                                                \
    DAY_TASKS_OF_RULINGS(X)                                                                        \
    X(DISPUTED, "disputed", DAY_OFFICER, "件案件须与法院核对",                                     \
      "本行与法院的登记不一致，请向法院核实是否已收件。", "查看", "", "查看", PLACE_CASE, NULL,    \
      "与法院核对")                                                                                \
    X(TAKEN_THOUGH_DROPPED, "taken_though_dropped", DAY_OFFICER | DAY_REVIEWER,                    \
      "件已放弃的案件法院仍已收件", "如不撤诉，法院将继续审理。", "作出决定",                      \
      "已放弃的案件，法院仍已收件。", "作出决定", PLACE_CASE, NULL, "法院已收件")                  \
    X(END_UNKNOWN, "end_unknown", DAY_OFFICER, "件案件已结案，结果待登记",                         \
      "未登记结案方式的，无法计算上诉和申请执行的期限。", "登记结果", "法院仅告知已结案。",        \
      "登记结果", PLACE_SUIT, NULL, "结案")                                                        \
    X(UNSERVED, "unserved", DAY_OFFICER, "件案件的文书未能送达被告",                               \
      "未提供新地址的，法院须公告送达，案件将延误数月。", "核对地址", "法院文书未能送达被告。",    \
      "核对地址", PLACE_SUIT, NULL, "送达")                                                        \
    X(PARTY_PAPER, "party_paper", DAY_OFFICER, "件案件收到被告的材料",                             \
      "请在举证期限内核对并准备回应。", "查阅材料", "法院转来被告的答辩、证据或申请。",            \
      "查阅材料", PLACE_PROGRESS, NULL, "被告材料")                                                \
    X(RESPONSE_DUE, "response_due", DAY_OFFICER, "件案件待质证或答辩管辖权异议",                   \
      "未发表意见的，法院可能仅依被告的材料作出认定。", "起草意见",                                \
      "本行尚未对被告的证据或管辖权异议发表意见。", "起草意见", PLACE_PROGRESS, NULL,              \
      "质证、答辩")                                                                                \
    X(SETTLEMENT_DECLINED, "settlement_declined", DAY_OFFICER, "件案件的被告不同意调解方案",       \
      "法院不能按该方案出具调解书，举证和开庭照常。", "查看",                                      \
      "被告不同意调解方案：请重新协商后再次申请，或继续诉讼。", "查看答复", PLACE_PROGRESS, NULL,  \
      "调解")                                                                                      \
    X(PART_DUE, "part_due", DAY_OFFICER, "件案件已裁判，判项待登记",                               \
      "未登记的，无法计算对方当前欠款，也不能申请执行。", "登记判项",                              \
      "请对照文书登记或确认判项。", "登记判项", PLACE_PROGRESS, "/suits", "判决")                  \
    X(EFFECT_DUE, "effect_due", DAY_OFFICER, "件案件的调解书生效日待确认",                         \
      "未登记的，无法判断对方是否逾期，也不能申请执行。", "登记生效日",                            \
      "法院未告知调解书的生效日。", "登记生效日", PLACE_SUIT, "/suits?stage=settlement", "调解")   \
    DAY_TASKS_OF_CHECKS(X)                                                                         \
    X(ENFORCEABLE, "enforceable", DAY_OFFICER, "件案件履行期已届满，对方未付清",                   \
      "申请越晚，查找财产越困难。", "申请执行", "履行期已届满，对方未付清。", "申请执行",          \
      PLACE_PROGRESS, "/suits?stage=enforceable", "执行")                                          \
    X(REMAINDER, "remainder", DAY_OFFICER, "笔贷款判决未处理的部分已逾期",                         \
      "该部分不能申请执行，须催收或另行起诉。", "另行起诉", "判决未处理的借款已逾期。",            \
      "另行起诉", PLACE_DRAFT, NULL, "起诉")                                                       \
    X(REFUND, "refund", DAY_OFFICER | DAY_REVIEWER, "件案件的诉讼费待退回",                        \
      "请向法院申请退费并提交收款账户，到账后登记。金额以法院文书为准。", "办理退费", "",          \
      "办理退费", PLACE_DAYS, "/fees?list=refunds", "退费")                                        \
    X(SET_BACK, "set_back", DAY_OFFICER | DAY_REVIEWER, "次恢复尚未完成",                          \
      "系统已从备份恢复：请接管，否则不能存证。", "接管", "", "接管", PLACE_PAGE, "/restored",     \
      "恢复")                                                                                      \
    X(FOUND, "found", DAY_OFFICER | DAY_REVIEWER, "件法院清单中的申请，本行无记录",                \
      "是本行提交的，请按期缴费、补正；否则密钥可能被盗用。", "核实", "", "核实", PLACE_PAGE,      \
      "/restored", "恢复")                                                                         \
    X(ROBOT_ASKS, "robot_asks", DAY_OFFICER | DAY_REVIEWER, "个机器人待应答",                      \
      "15 分钟内无人应答的，机器人将先处理其他任务，稍后再次询问。", "应答", "", "应答",           \
      PLACE_PAGE, "/robots?answer=1", "机器人")                                                    \
    X(MOTION_REVIEW, "motion_review", DAY_REVIEWER, "件案件的申请待复核",                          \
      "批准后方可提交法院，期限照常计算。", "复核", "一份申请待复核。", "复核", PLACE_PAGE,        \
      "/review", "复核申请")                                                                       \
    X(MOTION, "motion", DAY_OFFICER, "件案件的申请尚未提交法院",                                   \
      "请在期限内提交，以法院收件为准。", "继续办理", "一份申请尚未提交法院。", "继续办理",        \
      PLACE_PROGRESS, NULL, "申请")                                                                \
    X(STATUS_REVIEW, "status_review", DAY_REVIEWER, "笔贷款的账面余额、转让或核销待复核",          \
      "复核同意前，该笔贷款照常催收和起诉。", "复核", "账面余额、债权转让或核销待复核。", "复核",  \
      PLACE_PAGE, "/review", "余额或转让核销")                                                     \
    X(PARTY_UNCLEAR, "party_unclear", DAY_OFFICER, "笔贷款的记录无法确定当事人",                   \
      "请指明是哪位当事人，否则该记录不用于计算期限。", "指明当事人",                              \
      "记录所写的姓名对应多人，或证件号码不符。", "指明当事人", PLACE_LOAN, NULL, "当事人不明")    \
    DAY_TASKS_OF_DRAFTS(X)                                                                         \
    X(SUE, "sue", DAY_OFFICER, "笔逾期贷款可起诉", "请尽早起诉，以免诉讼时效或保证期间届满。",     \
      "办理起诉", "", "办理起诉", PLACE_PAGE, "/suits?view=ready", "起诉")                         \
    X(SCANS, "scans", DAY_OFFICER | DAY_REVIEWER, "份扫描件待确认",                                \
      "确认后方可作为证据，其内容方可写入起诉状。", "核对", "", "核对", PLACE_PAGE,                \
      "/robots/recognitions", "核对证照")                                                          \
    X(ROBOT_STOPPED, "robot_stopped", DAY_OFFICER | DAY_REVIEWER, "项机器人任务已停止",            \
      "处理前，任务不会继续执行。", "查看", "", "查看", PLACE_PAGE, "/robots?state=stopped",       \
      "机器人")                                                                                    \
    X(STUCK, "stuck", DAY_OFFICER, "件未能提交法院",                                               \
      "系统将继续尝试。期限临近的，请改在窗口提交。", "查看", "起诉材料未能提交法院。", "查看",    \
      PLACE_CASE, NULL, "未能送达")                                                                \
    X(UNKNOWN, "unknown", DAY_OFFICER, "件提交后未获答复", "系统正在向法院查询，不会重复提交。",   \
      "查看", "提交后法院未答复。", "查看", PLACE_CASE, "/filings?stage=unknown", "未获答复")

enum daily_todo_kind {
#define DAY_TASK_ENUM(constant, ...) DAY_##constant,
    DAY_TASKS(DAY_TASK_ENUM)
#undef DAY_TASK_ENUM
        DAY_TASK_KINDS
};

/* The bit for one kind of task in a uint64_t set of kinds. Such sets are never stored. */
#define DAY_BIT(kind) (UINT64_C(1) << (kind))
static_assert(DAY_TASK_KINDS <= 64, "a set of kinds is a uint64_t");

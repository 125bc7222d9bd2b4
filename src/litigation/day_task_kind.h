/* The kinds of what can wait for a person (day_task.h), with their words. Pure. */
#pragma once
#include <assert.h>

/* Who can do it; a task may be for both. */
enum day_person { DAY_OFFICER = 1, DAY_REVIEWER = 2 };

/* The weightiest first: name, whose, title behind the number of cases, what follows if nobody does
 * it, and what the button says. */
#define DAY_TASKS(X)                                                                               \
    X(FEE, "fee", DAY_OFFICER, "件案件待缴诉讼费", "未缴纳将按撤诉处理，保证人可能因此免责。",     \
      "查看缴款码")                                                                                \
    X(SUPPLEMENT, "supplement", DAY_OFFICER, "件案件待补正",                                       \
      "逾期未补正的，法院可以退回，诉讼时效和保证期间须重新核对。", "补正")                        \
    X(UNTAKEN, "untaken", DAY_OFFICER, "件起诉材料法院未收件", "法院收件前，诉讼时效不中断。",     \
      "查看原因")                                                                                  \
    X(CHANGED, "changed", DAY_OFFICER | DAY_REVIEWER, "件案件提交法院后记录有变更",                \
      "法院所收材料中的当事人或金额已不准确，须补正、变更请求或撤诉。", "查看")                    \
    X(CONFIRM, "confirm", DAY_REVIEWER, "件记录有变更的案件申请按原内容继续，待确认",              \
      "确认后不再向法院申请变更。", "查看理由")                                                    \
    X(STOPPED, "stopped", DAY_OFFICER | DAY_REVIEWER, "件案件被退回、驳回或撤诉",                  \
      "诉讼时效和各保证人的保证期间须重新核对。", "核对")                                          \
    X(REQUEST_REFUSED, "request_refused", DAY_OFFICER | DAY_REVIEWER, "件案件的申请未获准许",      \
      "请查看裁定。审理中的案件照常开庭，不到庭将按撤诉处理。", "查看")                            \
    X(DISPUTED, "disputed", DAY_OFFICER, "件案件须与法院核对",                                     \
      "双方登记的内容不一致。查明前不能视为法院已收件。", "查看")                                  \
    X(TAKEN_THOUGH_DROPPED, "taken_though_dropped", DAY_OFFICER | DAY_REVIEWER,                    \
      "件已放弃的案件法院仍已收件", "如不撤诉，法院将继续审理。", "作出决定")                      \
    X(END_UNKNOWN, "end_unknown", DAY_OFFICER, "件案件已结案，结果待登记",                         \
      "未登记结案方式的，无法计算上诉和申请执行的期限。", "登记结果")                              \
    X(UNSERVED, "unserved", DAY_OFFICER, "件案件的文书未能送达被告",                               \
      "未提供新地址的，法院须公告送达，案件将延误数月。", "核对地址")                              \
    X(PARTY_PAPER, "party_paper", DAY_OFFICER, "件案件收到被告的材料",                             \
      "请在举证期限内核对并准备回应。", "查阅材料")                                                \
    X(RESPONSE_DUE, "response_due", DAY_OFFICER, "件案件待质证或答辩管辖权异议",                   \
      "未发表意见的，法院可能仅依被告的材料作出认定。", "起草意见")                                \
    X(PART_DUE, "part_due", DAY_OFFICER, "件案件已裁判，判项待登记",                               \
      "未登记的，无法计算对方当前欠款，也不能申请执行。", "登记判项")                              \
    X(EFFECT_DUE, "effect_due", DAY_OFFICER, "件案件的调解书生效日待确认",                         \
      "未登记的，无法判断对方是否逾期，也不能申请执行。", "登记生效日")                            \
    X(ENFORCEABLE, "enforceable", DAY_OFFICER, "件案件履行期已届满，对方未付清",                   \
      "申请越晚，查找财产越困难。", "申请执行")                                                    \
    X(SET_BACK, "set_back", DAY_OFFICER | DAY_REVIEWER, "次恢复尚未完成",                          \
      "数据库落后于账本，已暂停上链；数据接收不受影响。", "接管")                                  \
    X(FOUND, "found", DAY_OFFICER | DAY_REVIEWER, "件法院清单中的申请，本行无记录",                \
      "其缴费、补正期限照常计算；也可能是本行密钥被盗用。", "核实")                                \
    X(ROBOT_ASKS, "robot_asks", DAY_OFFICER | DAY_REVIEWER, "个机器人待应答",                      \
      "15 分钟内无人应答的，机器人将先处理其他任务，稍后再次询问。", "应答")                       \
    X(MOTION_REVIEW, "motion_review", DAY_REVIEWER, "件案件的申请待复核",                          \
      "批准后方可提交法院，期限照常计算。", "复核")                                                \
    X(MOTION, "motion", DAY_OFFICER, "件案件的申请尚未提交法院", "以法院收件为准，期限照常计算。", \
      "继续办理")                                                                                  \
    X(STATUS_REVIEW, "status_review", DAY_REVIEWER, "笔贷款的转让或核销待复核",                    \
      "复核同意前，该笔贷款照常催收和起诉。", "复核")                                              \
    X(APPROVE, "approve", DAY_REVIEWER, "件起诉材料待复核", "复核通过后方可提交法院。", "复核")    \
    X(HAND_IN, "hand_in", DAY_OFFICER, "件已复核的起诉材料待提交",                                 \
      "诉讼时效自法院收件时方才中断。", "提交")                                                    \
    X(REDRAFT, "redraft", DAY_OFFICER, "件起诉材料起草后记录有变更",                               \
      "重新起草前，不能复核或提交。", "查看")                                                      \
    X(REVISE, "revise", DAY_OFFICER, "件起诉材料被退回修改", "修改并复核通过后方可提交。", "修改") \
    X(COMPLETE, "complete", DAY_OFFICER, "件起诉材料缺少内容", "补齐前不能复核。", "补齐")         \
    X(SUE, "sue", DAY_OFFICER, "笔逾期贷款可起诉", "起诉前，诉讼时效和保证期间照常计算。",         \
      "办理起诉")                                                                                  \
    X(SCANS, "scans", DAY_OFFICER | DAY_REVIEWER, "份扫描件待确认",                                \
      "确认后方可作为证据，其内容方可写入起诉状。", "核对")                                        \
    X(ROBOT_STOPPED, "robot_stopped", DAY_OFFICER | DAY_REVIEWER, "项机器人任务已停止",            \
      "处理前，任务不会继续执行。", "查看")                                                        \
    X(STUCK, "stuck", DAY_OFFICER, "件多次提交法院失败",                                           \
      "系统将继续尝试。请检查网络，或联系法院平台。", "查看")                                      \
    X(UNKNOWN, "unknown", DAY_OFFICER, "件提交后未获答复", "系统正在向法院查询，不会重复提交。",   \
      "查看")

enum day_task_kind {
#define DAY_TASK_ENUM(constant, name, whose, title, consequence, act) DAY_##constant,
    DAY_TASKS(DAY_TASK_ENUM)
#undef DAY_TASK_ENUM
        DAY_TASK_KINDS
};
static_assert(DAY_TASK_KINDS <= 32, "a set of kinds is a uint32_t");

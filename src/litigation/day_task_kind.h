/* The kinds of what can wait for a person (day_task.h), with their words. Pure. */
#pragma once
#include <assert.h>

/* Who can do it; a task may be for both. */
enum day_person { DAY_OFFICER = 1, DAY_REVIEWER = 2 };

/* The weightiest first: name, whose, title behind the number of cases, what follows if nobody does
 * it, and what the button says. */
#define DAY_TASKS(X)                                                                               \
    X(FEE, "fee", DAY_OFFICER, "件案件要缴诉讼费", "不缴会按撤诉处理，保证人可能因此免责。",       \
      "看缴款码")                                                                                  \
    X(SUPPLEMENT, "supplement", DAY_OFFICER, "件案件要补正",                                       \
      "过了期限，法院可以退回，诉讼时效和保证期间要重新核对。", "补正")                            \
    X(UNTAKEN, "untaken", DAY_OFFICER, "件起诉材料法院没有收", "法院收件以前，诉讼时效没有中断。", \
      "看原因")                                                                                    \
    X(CHANGED, "changed", DAY_OFFICER | DAY_REVIEWER, "件案件交给法院以后记录有变",                \
      "法院手里的当事人或金额已经不对，要补正、变更请求或者撤诉。", "查看")                        \
    X(CONFIRM, "confirm", DAY_REVIEWER, "件记录有变的案件要照原样继续，等您确认",                  \
      "确认以后，不再向法院申请变更。", "看理由")                                                  \
    X(STOPPED, "stopped", DAY_OFFICER | DAY_REVIEWER, "件案件被退回、驳回或撤诉",                  \
      "诉讼时效和每位保证人的期间要重新核对。", "核对")                                            \
    X(REQUEST_REFUSED, "request_refused", DAY_OFFICER | DAY_REVIEWER, "件案件的申请没有获准",      \
      "请看裁定。还在审理的案件照常开庭，不到庭会按撤诉处理。", "查看")                            \
    X(DISPUTED, "disputed", DAY_OFFICER, "件案件要和法院核对",                                     \
      "两边登记的不一样。弄清楚以前，不能当作法院已经收件。", "查看")                              \
    X(TAKEN_THOUGH_DROPPED, "taken_though_dropped", DAY_OFFICER | DAY_REVIEWER,                    \
      "件放弃了的案件法院仍收下了", "不撤诉，法院会继续审理。", "决定")                            \
    X(END_UNKNOWN, "end_unknown", DAY_OFFICER, "件案件已经结案，不知道结果",                       \
      "不登记怎么结的案，就算不出上诉和申请执行的期限。", "登记结果")                              \
    X(UNSERVED, "unserved", DAY_OFFICER, "件案件的文书没有送到被告",                               \
      "不给新地址，法院要公告送达，案件会拖几个月。", "核对地址")                                  \
    X(PART_DUE, "part_due", DAY_OFFICER, "件案件已经裁判，判项还没有登记",                         \
      "不登记，就算不出对方还欠多少，也不能申请执行。", "登记判项")                                \
    X(ENFORCEABLE, "enforceable", DAY_OFFICER, "件案件过了履行期，对方没有付清",                   \
      "申请得越晚，越难找到财产。", "申请执行")                                                    \
    X(SET_BACK, "set_back", DAY_OFFICER | DAY_REVIEWER, "次恢复没有办完",                          \
      "数据库比账本旧，已停止上链；受理照常。", "接管")                                            \
    X(FOUND, "found", DAY_OFFICER | DAY_REVIEWER, "件法院清单里的申请，本行不知道",                \
      "它们的缴费、补正期限照样在走；也可能有人盗用了本行的密钥。", "核实")                        \
    X(ROBOT_ASKS, "robot_asks", DAY_OFFICER | DAY_REVIEWER, "个机器人在等您回答",                  \
      "没有人回答，它过一刻钟先办别的，稍后再问。", "回答")                                        \
    X(MOTION_REVIEW, "motion_review", DAY_REVIEWER, "件案件的申请等您复核",                        \
      "批准以后才交法院，期限照样在走。", "复核")                                                  \
    X(MOTION, "motion", DAY_OFFICER, "件案件的申请还没有交到法院",                                 \
      "法院收到才算数，期限照样在走。", "接着办")                                                  \
    X(APPROVE, "approve", DAY_REVIEWER, "件起诉材料等您复核", "复核以后才能向法院提交。", "复核")  \
    X(HAND_IN, "hand_in", DAY_OFFICER, "件复核过的起诉材料还没有提交",                             \
      "法院收件以后，诉讼时效才会中断。", "提交")                                                  \
    X(REDRAFT, "redraft", DAY_OFFICER, "件起诉材料起草以后记录有变",                               \
      "重新起草以前，不能复核，也不能提交。", "查看")                                              \
    X(REVISE, "revise", DAY_OFFICER, "件起诉材料被退回修改", "改好、复核以后才能提交。", "修改")   \
    X(COMPLETE, "complete", DAY_OFFICER, "件起诉材料缺少内容", "补齐以前不能复核。", "补齐")       \
    X(SUE, "sue", DAY_OFFICER, "笔逾期贷款可以起诉", "起诉以前，诉讼时效和保证期间照样在走。",     \
      "去起诉")                                                                                    \
    X(SCANS, "scans", DAY_OFFICER | DAY_REVIEWER, "份扫描件等您确认",                              \
      "确认以后才能作证据，内容才能写进起诉状。", "核对")                                          \
    X(ROBOT_STOPPED, "robot_stopped", DAY_OFFICER | DAY_REVIEWER, "项机器人的工作停下了",          \
      "处理以前，它们不会往下办。", "查看")                                                        \
    X(STUCK, "stuck", DAY_OFFICER, "件多次没有送到法院",                                           \
      "系统会继续尝试。请检查网络，或问法院平台。", "查看")                                        \
    X(UNKNOWN, "unknown", DAY_OFFICER, "件提交以后没有回音", "系统正在向法院查询，不会重复提交。", \
      "查看")

enum day_task_kind {
#define DAY_TASK_ENUM(constant, name, whose, title, consequence, act) DAY_##constant,
    DAY_TASKS(DAY_TASK_ENUM)
#undef DAY_TASK_ENUM
        DAY_TASK_KINDS
};
static_assert(DAY_TASK_KINDS <= 31, "a set of kinds is a uint32_t, and some are enum constants");

/* The stages of a suit, with their codes, labels and colours. Pure. */
#pragma once

/* The stages of a suit. Columns: constant, API code, Chinese label, and the colour class for
 * display. The stages are in chronological order, followed by the other outcomes, and are never
 * stored. Only a paid case has the class "ok" (green). */
#define SUIT_STAGES(X)                                                                             \
    X(DRAFTING, "drafting", "起草", "wait")                                                        \
    X(REVIEW, "review", "待复核", "info")                                                          \
    X(READY, "ready", "待提交", "info")                                                            \
    X(RECEIVED, "received", "待立案", "info")                                                      \
    X(SUPPLEMENT, "supplement", "待补正", "warn")                                                  \
    X(FEE, "fee", "待缴费", "warn")                                                                \
    X(SERVICE, "service", "待送达", "info")                                                        \
    X(HEARING, "hearing", "待开庭", "info")                                                        \
    X(HEARD, "heard", "待判决", "info")                                                            \
    X(JUDGED, "judged", "已判决", "info")                                                          \
    X(APPEAL, "appeal", "二审中", "info")                                                          \
    X(IN_FORCE, "in_force", "已生效", "info") /* only the court sees this stage */                 \
    X(PAYING, "paying", "履行期内", "info")                                                        \
    X(SETTLEMENT, "settlement", "调解履行中", "info")                                              \
    X(ENFORCEABLE, "enforceable", "待申请执行", "warn")                                            \
    X(ENFORCING, "enforcing", "执行中", "info")                                                    \
    X(SUSPENDED, "suspended", "终本", "warn")                                                      \
    X(ENFORCED, "paid", "执行完毕", "info") /* only the court sees this stage */                   \
    X(PAID, "paid", "已结清", "ok")                                                                \
    X(DROPPED, "dropped", "已放弃", "wait")                                                        \
    X(WITHDRAWN, "withdrawn", "已撤诉", "wait")                                                    \
    X(REJECTED, "rejected", "已退回或驳回", "bad")                                                 \
    X(LOST, "lost", "已败诉", "bad")                                                               \
    X(SOLD, "sold", "已转让", "wait")                                                              \
    X(UNRECORDED, "unrecorded", "结果待登记", "warn")

enum suit_stage {
#define SUIT_STAGE_ENUM(constant, code, words, tone) STAGE_##constant,
    SUIT_STAGES(SUIT_STAGE_ENUM)
#undef SUIT_STAGE_ENUM
        SUIT_STAGES_N
};
struct suit_stage_wording {
    const char *code, *label, *colour_class;
};
struct suit_stage_wording suit_stage_wording(enum suit_stage stage);

/* Labels that replace the stage's: money is on its way, delay interest is reserved, or nothing
 * shows whether the time to pay has ended. */
#define DETAIL_AWAITING_MONEY_WORDS "执行完毕，款项待到账"
#define DETAIL_FEE_SENT_WORDS       "已付待到账"
#define DETAIL_RESERVED_WORDS       "已清偿，部分利息未核算"
#define DETAIL_LACKS_PAY_BY_WORDS   "履行期限不详"
enum suit_substage {
    DETAIL_NONE,
    DETAIL_AWAITING_MONEY,
    DETAIL_FEE_SENT,
    DETAIL_RESERVED,
    DETAIL_LACKS_PAY_BY
};
enum { STAGE_DETAILS_N = DETAIL_LACKS_PAY_BY + 1 };
/* The code is NULL for DETAIL_NONE, and the colour is NULL if the stage's own holds. */
struct suit_stage_wording suit_substage_wording(enum suit_substage detail);

/* Determines which stage a case is in on a given day, as the bank, the court or a defendant sees
 * it. Pure. */
#pragma once
#include "litigation/case/defendant_case_stage.h"
#include "litigation/suit_draft_state.h"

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

enum case_enforcement_state {
    ENFORCEMENT_NONE, /* enforcement was never applied for, or the application was withdrawn */
    ENFORCEMENT_RUNNING,
    /* The court has suspended enforcement for lack of assets (终结本次执行程序). */
    ENFORCEMENT_SUSPENDED,
    ENFORCEMENT_PAID
};
/* The steps that a case has passed. */
struct case_milestones {
    bool        is_received, is_supplement_due, is_accepted, is_fee_open;
    bool        is_served;  /* every defendant was served */
    struct date hearing_on; /* the day of the newest hearing; year 0: none was set */
    bool        is_withdrawn, is_rejected, is_concluded;
    /* Whether the case was decided on the merits, and whether by a court-approved settlement. */
    bool        is_decided, is_settlement;
    bool        is_on_appeal, is_in_force;
    enum case_enforcement_state enforcement;
};

enum case_debt_state {
    CASE_DEBT_UNKNOWN, /* the amounts that the judgment awards are not entered yet */
    CASE_DEBT_OPEN,
    CASE_DEBT_PAID,
    CASE_DEBT_DENIED /* the judgment awards nothing */
};
/* What the bank knows about a case. Its milestones replace the docket's, as they add events that
 * staff entered from court documents, and the bank's enforcement application. */
struct case_status_known_to_bank {
    /* The state of the bank's draft, which decides the stage until a court has received the
     * suit. */
    enum suit_draft_state  draft_state;
    struct case_milestones milestones;
    enum case_debt_state   debt;
    bool        is_court_fee_in_transit; /* the bank has paid, and the court has not confirmed it */
    bool        omits_delay;             /* the debt leaves out delay interest that is unknown */
    bool        is_claim_sold;           /* the bank has sold the whole adjudicated claim */
    bool        lacks_pay_by;            /* nothing shows whether the time to pay has ended */
    struct date pay_by; /* due date of the first unpaid instalment; year 0: unknown */
};

struct case_status_input {
    /* The court's record of the case. It may be NULL only when the status is computed for the bank
     * and `defendant` is NULL. */
    const struct court_case_progress *court_record;
    const struct case_status_known_to_bank
        *bank_view; /* what the bank knows of the case; NULL for the court's view */
    const struct participant_numbers_of_one_defendant
        *defendant; /* NULL unless the view is for a defendant */
};
struct case_status {
    enum suit_stage              stage;
    /* A sub-stage, such as "court fee sent"; only in the bank's view */
    enum suit_substage           detail;
    /* When the decision takes effect; set only if the court's record was given. */
    struct decision_finality     finality;
    /* The defendant's own stage and deadlines. It is set only in a defendant's view, and is the
     * only member that a defendant may be shown. */
    struct defendant_case_status party;
};
/* Computes the case's status on `day`. It can fail only if f->defendant is set. GZ_MISSING: the
 * defendant was not served. GZ_MALFORMED: a service entry has no date. */
enum gz_err case_status_compute_for_day(const struct case_status_input *f, struct date day,
                                        struct case_status *out);

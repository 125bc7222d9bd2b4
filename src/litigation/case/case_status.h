/* Determines which stage a case is in on a given day, as the bank, the court or a defendant sees
 * it. Pure. */
#pragma once
#include "litigation/case/defendant_case_stage.h"
#include "litigation/case/suit_stage_wording.h"
#include "litigation/suit_draft_state.h"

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

/* Derives a filed suit's progress from the status of its court filings alone. Also maps that
 * progress to the field `stage` of API responses. Pure. */
#pragma once
#include "litigation/case/case_status.h"
#include "litigation/filing_state_machine.h"

struct filed_suit_stage_input {
    enum filing_state       filing; /* state of the latest filing: the suit or a supplement */
    bool                    is_supplement; /* the latest filing is a supplement */
    /* The suit's state at the court; 0: not reported yet, or not known to this program. */
    enum court_filing_state court_state;
    bool                    is_fee_unpaid, is_dismissed;
};
/* A rough stage of a suit, derived only from the status of its court filings. Filings say nothing
 * about the trial, so the stage tells only whether the suit has yet to reach the court
 * (STAGE_READY), has reached it, was accepted (STAGE_SERVICE), or was concluded
 * (STAGE_UNRECORDED). */
struct filed_suit_progress {
    enum filing_state filing_state; /* state of the latest filing; 0: the suit was never filed */
    enum suit_stage   stage;
    bool              is_on_hold; /* the filing waits at the bank until a safeguard lets it go */
};
struct filed_suit_progress filed_suit_progress_of(const struct filed_suit_stage_input *f);
/* Whether the suit was concluded, withdrawn or rejected. */
bool                       filed_suit_is_over(struct filed_suit_progress p);
/* Whether the latest filing is waiting to be sent or waiting for the court's response. */
bool                       filed_suit_is_being_sent(struct filed_suit_progress p);
/* Whether the bank must send the court more documents: the court has asked for missing material, or
 * has rejected the latest filing. */
bool                       filed_suit_needs_documents(struct filed_suit_progress p);

/* The values of the field `stage` in JSON responses. Only code that writes JSON uses them. They are
 * in display order: waiting for the bank, waiting for the court, and ended. */
#define CASE_STAGES(X)                                                                             \
    X(UNSENT, "unsent") /* the court did not accept the filing, and staff must act */              \
    X(ON_HOLD, "on_hold")                                                                          \
    X(SUPPLEMENT, "supplement") /* the court asks for more material */                             \
    X(FEE, "fee")               /* the case is registered, but its fee is not fully paid */        \
    X(STOPPED, "stopped")       /* the court returned the suit, or refused it by a ruling */       \
    X(UNKNOWN, "unknown")       /* delivery is uncertain; the bank is querying the court */        \
    X(SENDING, "sending")                                                                          \
    X(REVIEW, "review")                                                                            \
    X(FILED, "filed")                                                                              \
    X(CONCLUDED, "concluded")                                                                      \
    X(WITHDRAWN, "withdrawn")

enum suit_stage_shown_in_api {
#define CASE_STAGE_ENUM(constant, name) CASE_##constant,
    CASE_STAGES(CASE_STAGE_ENUM)
#undef CASE_STAGE_ENUM
        CASE_STAGES_N
};

enum suit_stage_shown_in_api filed_suit_stage_as_shown_in_api(struct filed_suit_progress p);
const char                  *name_of_suit_stage_shown_in_api(enum suit_stage_shown_in_api s);

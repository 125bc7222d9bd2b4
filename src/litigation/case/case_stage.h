/* How far a filed suit is, as far as its filings alone tell it, and the member `stage` of the
 * answers, which is made of that. Pure. */
#pragma once
#include <stdbool.h>

#include "litigation/case/case_standing.h"
#include "litigation/filing_step.h"

struct filed_facts {
    enum filing_state filing;        /* of what was handed in last: the suit, or a supplement */
    bool              is_supplement; /* it is one */
    enum court_state  court_state;   /* of the suit; 0: not told yet, or unknown here */
    bool              is_fee_open, is_dismissed;
};
/* The stage is STAGE_READY while the newest papers have not reached the court. A court's state does
 * not tell the steps of a trial apart, so a registered suit stays at STAGE_SERVICE, and a concluded
 * one is at STAGE_UNRECORDED. suit_stage.h knows better from the loan's history. */
struct case_progress {
    enum filing_state delivery; /* of the newest papers; 0: the suit was never filed */
    enum suit_stage   stage;
};
struct case_progress case_progress_of(const struct filed_facts *f);
/* Whether the suit was concluded, withdrawn or rejected. */
bool                 case_progress_is_over(struct case_progress p);
/* Whether the newest papers wait to be sent, or for the court's answer. */
bool                 case_progress_is_sending(struct case_progress p);
/* Whether the court asks for a supplement, or has not taken the newest papers. */
bool                 case_progress_wants_papers(struct case_progress p);

/* The values of the member `stage`, for encoders only. They are in the order in which they are
 * shown: what waits for the bank, what the court does, what is over. */
#define CASE_STAGES(X)                                                                             \
    X(UNSENT, "unsent")         /* the court has not taken it, and a person is needed */           \
    X(SUPPLEMENT, "supplement") /* the court asks for more */                                      \
    X(FEE, "fee")               /* registered, and not all of the fee is paid */                   \
    X(STOPPED, "stopped")       /* returned, or refused by a ruling */                             \
    X(UNKNOWN, "unknown")       /* no certain answer: the court is asked, nothing is sent again */ \
    X(SENDING, "sending")                                                                          \
    X(REVIEW, "review")                                                                            \
    X(FILED, "filed")                                                                              \
    X(CONCLUDED, "concluded")                                                                      \
    X(WITHDRAWN, "withdrawn")

enum case_stage {
#define CASE_STAGE_ENUM(constant, name) CASE_##constant,
    CASE_STAGES(CASE_STAGE_ENUM)
#undef CASE_STAGE_ENUM
        CASE_STAGES_N
};

enum case_stage case_stage_of(struct case_progress p);
const char     *case_stage_name(enum case_stage s);

/* How far a suit is on its way through its court, in the few words by which staff sort their cases.
 * Pure. */
#pragma once
#include <stdbool.h>

#include "base/bytes.h"
#include "litigation/filing_step.h"

/* In the order in which they are shown: what waits for the bank, what the court does, what is over.
 * Never stored. */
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

struct case_progress {
    enum filing_state filing;        /* of what was handed in last: the suit, or a supplement */
    bool              is_supplement; /* it is one */
    struct bytes      court_state;   /* of the suit, as the court has said it; empty: not yet */
    bool              is_fee_open, is_dismissed;
};
enum case_stage case_stage_of(const struct case_progress *p);
const char     *case_stage_name(enum case_stage s);

/* The states of a filing at the court, and who may change them. Pure. */
#pragma once
#include "base/err.h"

/* The states of a filing at the court. Columns: number, constant, API name, Chinese label. The
 * numbers are stored, so only append rows. */
#define COURT_STATES(X)                                                                            \
    X(1, RECEIVED, "received", "待审核")                                                           \
    X(2, SUPPLEMENT_DUE, "supplement_due", "待补正")                                               \
    X(3, ACCEPTED, "accepted", "已立案")                                                           \
    X(4, CONCLUDED, "concluded", "已结案")                                                         \
    X(5, RETURNED, "returned", "已退回")                                                           \
    X(6, REFUSED, "refused", "裁定不予受理")                                                       \
    X(7, WITHDRAWN, "withdrawn", "已撤回")                                                         \
    X(8, DEEMED_WITHDRAWN, "deemed_withdrawn", "裁定按撤诉处理")

enum court_filing_state {
#define COURT_STATE_ENUM(number, constant, name, label) COURT_##constant = number,
    COURT_STATES(COURT_STATE_ENUM)
#undef COURT_STATE_ENUM
};

/* Who took a step in a case. This is the field `by` of a docket entry. */
enum court_step_actor { BY_PLATFORM, BY_CLERK, BY_JUDGE, BY_CASE_SYSTEM, BY_FILER, COURT_ACTORS };

const char *court_filing_state_name(enum court_filing_state s);
/* Finds the court state with this API name. GZ_MISSING: there is none. */
enum gz_err court_filing_state_from_name(const char *name, enum court_filing_state *out);
const char *court_filing_state_label(enum court_filing_state s);
/* Returns the label of the state with this name, or "" if there is none. */
const char *court_filing_state_label_by_name(const char *state_name);
const char *court_actor_name(enum court_step_actor a);
/* Changes *s to `to`. GZ_DENIED: only another actor may make this change. GZ_CONFLICT: nobody may
 * make it from this state. *s is unchanged on error. */
enum gz_err court_filing_state_transition(enum court_filing_state *s, enum court_step_actor actor,
                                          enum court_filing_state to);
/* Whether a suit in this state bars another suit on the same claim. */
bool        court_filing_state_bars_new_suit(enum court_filing_state s);

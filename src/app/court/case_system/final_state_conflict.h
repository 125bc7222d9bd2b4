/* Finds the case system's events that contradict the way in which a suit has ended here. Such an
 * event goes to the clerk and not into the docket, since only a person can tell which is right. */
#pragma once
#include "litigation/case_docket.h"

struct reported_step {
    struct docket_entry     entry;            /* as the event would be entered */
    enum court_filing_state state;            /* the state that the event gives the suit, or 0 */
    bool                    has_other_number; /* it gives a case number that the suit lacks */
};
/* False for every step of a suit that has not ended. */
bool final_state_conflicts_with(enum court_filing_state state, const struct docket *docket,
                                const struct reported_step *step);

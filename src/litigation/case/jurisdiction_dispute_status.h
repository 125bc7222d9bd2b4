/* Determines how a challenge to the court's jurisdiction, and the rulings on it, affect a case on a
 * given day. Pure. */
#pragma once
#include "litigation/case/court_case_progress.h"
#include "litigation/jurisdiction_ruling.h"

/* Whether the judge has yet to rule on the challenge. */
bool jurisdiction_challenge_awaits_ruling(const struct court_case_progress *c,
                                          struct jurisdiction_challenge     challenge);

enum jurisdiction_dispute_stage {
    /* There is no ruling on jurisdiction, or the court that has the case may try it. */
    JURISDICTION_SETTLED,
    /* The newest ruling on jurisdiction is incomplete: it lacks its outcome, or the name of the
     * court to which the case is transferred. */
    JURISDICTION_UNKNOWN,
    JURISDICTION_UNSERVED,
    JURISDICTION_APPEALABLE,
    JURISDICTION_APPEALED,
    /* A ruling to transfer the case has taken effect, but the case has not moved yet. */
    JURISDICTION_TO_TRANSFER,
    JURISDICTION_MOVED_OFF_PLATFORM,
};
struct jurisdiction_dispute_status {
    enum jurisdiction_dispute_stage stage;
    /* The newest ruling on jurisdiction; may be NULL if jurisdiction is not in dispute. */
    const struct docket_entry      *ruling;
    /* If the ruling has not reached all parties, the number of the first party not served. */
    int                             unserved_party;
    /* While the ruling can be appealed, the latest appeal deadline of any party. */
    struct date                     appeal_deadline;
};
struct jurisdiction_dispute_status jurisdiction_dispute_status_on_day(
    const struct court_case_progress *c, struct date today);
/* Whether the dispute over jurisdiction currently bars the court from going on with the trial. */
bool jurisdiction_dispute_suspends_trial(const struct jurisdiction_dispute_status *s);

/* A set of similar cases that staff handle together, from their registration to the effect of their
 * judgments. The set is not stored: each request names its cases, and their dockets show their
 * progress. */
#pragma once
#include "app/court/filing/decoded_suit.h"

/* The most cases in a set from the hearing on, and before it. */
enum { SITTING_CASES_MAX = 50, PRETRIAL_CASES_MAX = 200 };
enum hearing_stage {
    HEARING_STAGE_SCHEDULED, /* the day of the hearing lies ahead */
    HEARING_STAGE_HEARD,     /* the day of the hearing has come, and there is no judgment yet */
    /* Judgment is given, but its orders are unconfirmed or it is not served yet */
    HEARING_STAGE_JUDGED,
    HEARING_STAGE_EFFECT_DUE, /* the judgment has taken effect, and the judge has yet to confirm it
                               */
    HEARING_STAGE_DONE,
    HEARING_STAGE_NONE, /* no hearing is set, or the case has ended in another way */
};
enum hearing_stage         hearing_stage_of_case(const struct decoded_suit *c);
/* Returns the stage's name in the API, such as "heard". */
const char                *hearing_stage_name(enum hearing_stage stage);
/* Returns the docket entry of the first-instance judgment if it is still the case's current
 * decision, else NULL. */
const struct docket_entry *docket_find_current_judgment(const struct docket *d);
/* Whether the calculated day of effect has come, and no open matter can still move it. */
bool                       case_effect_awaits_confirmation(const struct decoded_suit *c);

struct cases_heard_together {
    struct filing_row suits[PRETRIAL_CASES_MAX];
    /* Each suit's filer; borrowed from the request's JSON. */
    const char       *organisations[PRETRIAL_CASES_MAX];
    size_t            n;
};
/* Loads the suits that `cases`, a JSON array of {"organisation", "reference"}, names. A case that
 * is named twice counts once, and one that this court does not have is refused with a message in
 * *why. *out starts as {0}. */
enum gz_err cases_heard_together_load(const struct court_staff_context *d, const json_t *cases,
                                      size_t cases_max, struct cases_heard_together *out,
                                      struct buf *why);
void        cases_heard_together_fini(
    struct cases_heard_together *s); /* Frees its contents. Use with DEFER. */

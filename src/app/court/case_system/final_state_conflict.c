#include "app/court/case_system/final_state_conflict.h"

#include "litigation/case/court_case_progress.h"

#define ENDINGS                                                                                    \
    (DOCKET_BIT(CONCLUDED) | DOCKET_BIT(RETURNED) | DOCKET_BIT(REFUSED) | DOCKET_BIT(WITHDRAWN) |  \
     DOCKET_BIT(DEEMED_WITHDRAWN))
#define APPEAL_STEPS                                                                               \
    (DOCKET_BIT(APPEAL) | DOCKET_BIT(APPEAL_ACCEPTED) | DOCKET_BIT(APPEAL_DECISION))
/* The steps that a court takes only in a case that it is still trying. */
#define TRIAL_STEPS                                                                                \
    (DOCKET_BIT(ACCEPTED) | DOCKET_BIT(ASSIGNED) | DOCKET_BIT(JOINED) | DOCKET_BIT(SERVED) |       \
     DOCKET_BIT(PROOF_DUE) | DOCKET_BIT(HEARING) | DOCKET_BIT(JURISDICTION_DECIDED))
/* The steps that can follow a ruling which ends a suit. */
#define STEPS_AFTER_RULING                                                                         \
    (APPEAL_STEPS | DOCKET_BIT(DECISION_SERVED) | DOCKET_BIT(RULING_SERVED) |                      \
     DOCKET_BIT(APPEAL_SERVED) | DOCKET_BIT(APPEAL_WITHDRAWN) | DOCKET_BIT(FINAL_SERVED) |         \
     DOCKET_BIT(SERVICE_FAILED) | DOCKET_BIT(CORRECTING_RULING) | DOCKET_BIT(RELEASED))

/* How many days after the suit's end the step happens. News of an earlier step is merely late. */
static int64_t days_after_end(const struct docket *docket, const struct docket_entry *step)
{
    const struct docket_entry *end = docket_find_last_entry(docket, ENDINGS, 0);
    if (end == NULL) return 0;
    return date_to_days(docket_entry_event_date(step)) - date_to_days(docket_entry_event_date(end));
}

static bool decides_suit(const struct docket_entry *step)
{
    return step->code == DOCKET_DISMISSED ||
           (step->code == DOCKET_DECISION && docket_entry_decides_claim(step));
}

/* A concluded case may go on in an appeal or a retrial, and its judgment may be reported late. */
static bool conflicts_with_conclusion(const struct docket *docket, const struct reported_step *step)
{
    if (docket_find_last_entry(docket, APPEAL_STEPS, 0) != NULL) return false;
    if (step->has_other_number) return true;
    if (step->state == COURT_ACCEPTED) return false;
    if (step->state != 0 && step->state != COURT_CONCLUDED) return true;
    const bool tries =
        docket_entry_has_code(&step->entry, TRIAL_STEPS) || decides_suit(&step->entry);
    return tries && days_after_end(docket, &step->entry) > 0;
}

/* LAW 民事诉讼法#148: a withdrawn suit is neither tried nor decided. The case system
 * still closes its file, and the costs can be enforced. */
static bool conflicts_with_withdrawal(enum court_filing_state state, const struct docket *docket,
                                      const struct reported_step *step)
{
    if (step->has_other_number || decides_suit(&step->entry)) return true;
    if (step->state == COURT_ACCEPTED || step->state == COURT_CONCLUDED) return false;
    if (step->state != 0) return true;
    if (step->entry.code == DOCKET_FEE_PAID) return state == COURT_DEEMED_WITHDRAWN;
    return docket_entry_has_code(&step->entry, TRIAL_STEPS | DOCKET_BIT(PRESERVED)) &&
           days_after_end(docket, &step->entry) >= 0;
}

bool final_state_conflicts_with(enum court_filing_state state, const struct docket *docket,
                                const struct reported_step *step)
{
    if (state == COURT_RECEIVED || state == COURT_SUPPLEMENT_DUE || state == COURT_ACCEPTED)
        return false;
    if (state == COURT_CONCLUDED) return conflicts_with_conclusion(docket, step);
    if (step->state == state) return false;
    const bool was_registered = docket_find_last_entry(docket, DOCKET_BIT(ACCEPTED), 0) != NULL;
    if (was_registered) return conflicts_with_withdrawal(state, docket, step);
    /* The case system should not have this suit, except to serve a refusal and its appeal. */
    return state != COURT_REFUSED || !docket_entry_has_code(&step->entry, STEPS_AFTER_RULING);
}

#include "app/court/desk/jurisdiction_challenge_tasks.h"

#include <stdio.h>

#include "litigation/case/jurisdiction_dispute_status.h"

enum { STEP_TEXT_SIZE = 2048 };

bool jurisdiction_challenge_is_pending(const struct court_case_progress *c)
{
    DOCKET_EACH(e, &c->docket)
        if (e->code == DOCKET_JURISDICTION_OBJECTION &&
            jurisdiction_challenge_awaits_ruling(c, jurisdiction_challenge_from_entry(e)))
            return true;
    return false;
}

bool jurisdiction_challenge_add_tasks(const struct decoded_suit *c, struct next_steps *steps)
{
    static const struct next_step of_stage[] = {
        [JURISDICTION_UNKNOWN] = {NEXT_JUDGE, .text = "管辖裁定的结果待登记"},
        [JURISDICTION_UNSERVED] = {NEXT_CLERK, .text = "管辖裁定待送达"},
        [JURISDICTION_APPEALABLE] = {NEXT_WAITING, .text = "管辖裁定上诉期届满"},
        [JURISDICTION_APPEALED] = {NEXT_WAITING, .text = "管辖裁定已被上诉，待二审"},
        [JURISDICTION_TO_TRANSFER] = {NEXT_CLERK, .text = "移送裁定已生效，待移送"},
        [JURISDICTION_MOVED_OFF_PLATFORM] = {0}};
    static const struct next_step pending = {NEXT_JUDGE, .text = "被告提出管辖权异议，待裁定"};
    const struct jurisdiction_dispute_status j =
        jurisdiction_dispute_status_on_day(&c->status.progress, c->today);
    struct next_step step = of_stage[j.stage];
    char             text[STEP_TEXT_SIZE];
    if (jurisdiction_challenge_is_pending(&c->status.progress))
        POOL_APPEND(&steps->pool, *steps, &pending);
    if (step.text == NULL) return jurisdiction_dispute_suspends_trial(&j);
    (void)snprintf(text, sizeof text, "%s%s", step.text,
                   j.stage == JURISDICTION_TO_TRANSFER
                       ? j.ruling->court
                       : decoded_suit_party_name(c, j.unserved_party));
    step.text = pool_copy_string(&steps->pool, bytes_str(text));
    if (j.stage == JURISDICTION_APPEALABLE) step.on = j.appeal_deadline;
    POOL_APPEND(&steps->pool, *steps, &step);
    return jurisdiction_dispute_suspends_trial(&j);
}

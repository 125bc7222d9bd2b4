#include "app/court/desk/appeal_next_steps.h"

#include "litigation/case/appeal_status.h"
#include "litigation/case/ruling_status_for_party.h"

#define NO_DAY ((struct date){0})

/* An appeal must still be served on the other party if it arrives after the case file has gone to
 * the higher court. */
static bool awaits_appeal_service(const struct appeal_status       *s,
                                  const struct party_appeal_status *p)
{
    if (p->responds_to == NULL || p->served_on.year != 0 || p->answered_on.year != 0) return false;
    return s->stage == APPEAL_STAGE_LODGED ||
           (s->sent_up != NULL && docket_entry_precedes(s->sent_up, p->responds_to));
}

/* Whether the case system has reported the decision as final at some point after the docket entry
 * `since`. Struck-out reports count too, because they may mean that the appeal was withdrawn. */
static bool was_decision_reported_final_after(const struct docket       *d,
                                              const struct docket_entry *since)
{
    for (size_t i = since->index + 1; i < d->stored_entries_n; i++)
        if (d->stored_entries[i].code == DOCKET_EFFECTIVE && !d->stored_entries[i].is_entered)
            return true;
    return false;
}

/* Adds a task for the judge if the decision is treated as final or is being enforced despite an
 * appeal. This can happen because the court's case system does not know of appeals submitted
 * through this platform. */
static void add_task_if_final_despite_appeal(const struct decoded_suit  *c,
                                             const struct appeal_status *s,
                                             struct next_steps          *steps)
{
    const struct court_case_progress *progress = &c->status.progress;
    const struct docket_entry        *effective =
        docket_find_last_entry(&progress->docket, DOCKET_BIT(EFFECTIVE), 0);
    const struct docket_entry *newest = NULL;
    for (int place = 1; place <= progress->participants_n; place++) {
        const struct party_appeal_status p = appeal_status_of_party(progress, place);
        if (p.appeal != NULL && p.appeal->received_on.year != 0 && p.withdrawal == NULL &&
            (newest == NULL || p.appeal->index > newest->index))
            newest = p.appeal;
    }
    if (newest == NULL) return;
    if (s->sent_up != NULL && s->sent_up->index > newest->index) newest = s->sent_up;
    if (effective != NULL ? !effective->is_entered
                          : s->stage != APPEAL_STAGE_ACCEPTED &&
                                was_decision_reported_final_after(&progress->docket, newest))
        next_steps_add(steps, NEXT_JUDGE, NO_DAY, "上诉尚未了结，办案系统却已登记生效，待核对");
    const struct docket_entry *enforcement = docket_find_last_entry(
        &progress->docket, DOCKET_BIT(ENFORCEMENT) | DOCKET_BIT(ENFORCEMENT_ENDED), 0);
    if (effective == NULL && enforcement != NULL && docket_entry_starts_enforcement(enforcement))
        next_steps_add(steps, NEXT_JUDGE, NO_DAY, "被告已上诉，判决未生效，已立案的执行待处理");
}

static void add_tasks_after_decision(const struct decoded_suit *c, struct next_steps *steps)
{
    const struct court_case_progress *progress = &c->status.progress;
    const struct docket_entry        *correction =
        case_decisions_read(&progress->docket).orders.correction;
    if (progress->state == COURT_ACCEPTED && case_decisions_ends_suit(progress->appeal_result))
        next_steps_add(steps, NEXT_JUDGE, NO_DAY, "二审已撤销原判，待登记结案");
    if (decoded_suit_is_appeal_contradicted(c))
        next_steps_add(steps, NEXT_JUDGE, NO_DAY, "二审结果与文书不符，待核对");
    for (int place = 1; correction != NULL && place <= progress->participants_n; place++)
        if (court_case_has_party(progress, place) &&
            ruling_status_for_party(progress, correction, place).served_on.year == 0)
            next_steps_add(steps, NEXT_CLERK, NO_DAY, "补正裁定待送达%s",
                           decoded_suit_party_name(c, place));
}

void appeal_add_next_steps(const struct decoded_suit *c, struct next_steps *steps)
{
    const struct court_case_progress *progress = &c->status.progress;
    const struct appeal_status        s = appeal_status_of(progress);
    for (int place = 1; place <= PARTY_PLACE_MAX; place++)
        if ((c->waiting_appeals >> place & 1) != 0)
            next_steps_add(steps, NEXT_JUDGE, NO_DAY, "%s逾期上诉，待决定是否准许",
                           decoded_suit_party_name(c, place));
    add_tasks_after_decision(c, steps);
    if (!appeal_is_pending(&s)) return;
    add_task_if_final_despite_appeal(c, &s, steps);
    if (c->case_status.finality.stage == FINALITY_CONFIRMED || progress->state == COURT_WITHDRAWN ||
        progress->state == COURT_DEEMED_WITHDRAWN)
        return;
    for (int place = 1; place <= progress->participants_n; place++) {
        const struct party_appeal_status p = appeal_status_of_party(progress, place);
        if (awaits_appeal_service(&s, &p))
            next_steps_add(steps, NEXT_CLERK, p.serve_by, "上诉状待送达%s",
                           decoded_suit_party_name(c, place));
    }
    if (s.stage == APPEAL_STAGE_LODGED)
        next_steps_add(steps, NEXT_CLERK, s.send_by.date, "报送二审%s",
                       s.send_by.date.year == 0 ? "（期限待上诉状送达后确定）" : "");
}

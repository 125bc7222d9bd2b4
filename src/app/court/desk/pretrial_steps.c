#include "app/court/desk/pretrial_steps.h"

#include "app/court/desk/cases_heard_together.h"
#include "app/court/desk/jurisdiction_challenge_tasks.h"
#include "litigation/case/defence_deadline_extension.h"
#include "litigation/case/hearing_attendance.h"
#include "litigation/case/jurisdiction_dispute_status.h"
#include "litigation/loan_event.h"
#include "store/court/pending_acceptance_notices.h"

/* A running publication needs no further entry, but one whose day is in doubt does. Returns the
 * service or the publication, or NULL. */
static const struct docket_entry *find_service(const struct docket *d, int party)
{
    const struct docket_entry *served = docket_find_last_entry(d, DOCKET_BIT(SERVED), party);
    const struct docket_entry *published = service_find_publication(d, DOCKET_SERVED, party);
    if (served != NULL) return served;
    return published != NULL && published->published_on.year != 0 ? published : NULL;
}

bool pretrial_awaits_service(const struct docket *d, int party)
{
    return find_service(d, party) == NULL;
}

static bool has_party_to_serve(const struct court_case_progress *c)
{
    for (int party = 1; party <= c->participants_n; party++)
        if (court_case_has_party(c, party) && c->roles[party - 1] != CASE_PLAINTIFF &&
            pretrial_awaits_service(&c->docket, party))
            return true;
    return false;
}

/* Nobody can be judged by default after a hearing within his time to answer, and that time begins
 * only with his service. LAW 民事诉讼法#128 */
struct answer_periods pretrial_answer_periods(const struct decoded_suit *c)
{
    const struct court_case_progress *progress = &c->status.progress;
    const struct docket              *d = &progress->docket;
    const struct docket_entry        *hearing = docket_find_last_dated_hearing(d);
    const int64_t         heard_on = hearing == NULL ? 0 : date_to_days(hearing->occurs_on);
    struct answer_periods all = {0};
    for (int party = 1; party <= progress->participants_n; party++) {
        if (!court_case_has_party(progress, party) ||
            progress->roles[party - 1] != CASE_DEFENDANT ||
            docket_find_last_entry(d, DOCKET_BIT(DEFENCE), party) != NULL)
            continue;
        const struct docket_entry *service = find_service(d, party);
        all.unserved_n += service == NULL;
        if (service == NULL) continue;
        const struct date served_on = service->code == DOCKET_SERVED
                                          ? docket_entry_event_date(service)
                                          : service_end_of_publication(d, service);
        if (served_on.year == 0) continue;
        const struct date own = defence_deadline_of_party(d, party, served_on).date;
        if (date_to_days(own) > days_since_1970_or_zero(all.last_day)) all.last_day = own;
        all.overtakes_hearing |= hearing != NULL && heard_on > date_to_days(c->today) &&
                                 heard_on <= date_to_days(own) && service->index > hearing->index;
    }
    return all;
}

/* A fee whose amount the case system has not reported is open until somebody enters its payment. */
static bool is_fee_open(const struct court_status *s)
{
    return s->fee.is_charged
               ? s->progress.is_fee_unpaid
               : docket_find_last_entry(&s->progress.docket, DOCKET_BIT(FEE_PAID), 0) == NULL;
}

enum gz_err pretrial_steps_find(const struct decoded_suit *c, struct pretrial_steps *out)
{
    const struct court_case_progress        *progress = &c->status.progress;
    const struct jurisdiction_dispute_status jurisdiction =
        jurisdiction_dispute_status_on_day(progress, c->today);
    struct pretrial_steps s = {.is_open = progress->state == COURT_ACCEPTED &&
                                          progress->decision == NULL &&
                                          jurisdiction.stage < JURISDICTION_TO_TRANSFER &&
                                          hearing_stage_of_case(c) != HEARING_STAGE_HEARD};
    if (s.is_open) {
        TRY(acceptance_notice_is_due(c->desk->db, c->suit->id, &s.is_due[PRETRIAL_NOTICE]));
        s.is_due[PRETRIAL_SERVICE] = has_party_to_serve(progress);
        s.is_due[PRETRIAL_ASSIGNMENT] =
            docket_find_last_entry(&progress->docket, DOCKET_BIT(ASSIGNED), 0) == NULL;
        s.is_due[PRETRIAL_FEE] = is_fee_open(&c->status);
        const bool lacks_day = docket_find_last_dated_hearing(&progress->docket) == NULL ||
                               pretrial_answer_periods(c).overtakes_hearing;
        s.is_due[PRETRIAL_HEARING] = lacks_day && !jurisdiction_challenge_is_pending(progress) &&
                                     !jurisdiction_dispute_suspends_trial(&jurisdiction);
    }
    *out = s;
    return GZ_OK;
}

json_t *pretrial_steps_json(const struct pretrial_steps *s)
{
    static const char *const names[PRETRIAL_STEPS] = {"notice", "served", "assigned", "fee_paid",
                                                      "hearing"};
    json_t                  *list = NULL;
    for (enum pretrial_step step = 0; step < PRETRIAL_STEPS; step++) {
        if (!s->is_due[step]) continue;
        if (list == NULL) list = json_array();
        (void)json_array_append_new(list, json_string(names[step]));
    }
    return list;
}

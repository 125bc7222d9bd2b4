/* Encodes a suit's current stage, hearing and deadlines for the defendant's mobile app. */
#include "api/people/customer_app_handlers.h"
#include "app/court_ruling_json.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

/* Returns a hearing's time in Beijing time, whatever zone the court wrote it in. */
static json_t *hearing_time_json(const struct docket_entry *e)
{
    return e->has_occurs_at ? json_of_time(e->occurs_at) : json_null();
}

static json_t *hearing_json(const struct defendant_case_status *status)
{
    const bool is_set = status->stage == PARTY_HEARING || status->stage == PARTY_HEARD;
    if (!is_set || status->entry == NULL) return json_null();
    json_t *before =
        status->replaced_hearing == NULL
            ? NULL
            : json_pack("{s:o, s:o}", "at", hearing_time_json(status->replaced_hearing), "room",
                        json_of_bytes_or_null(bytes_str(status->replaced_hearing->room)));
    return json_pack("{s:o, s:o, s:o, s:o?}", "at", hearing_time_json(status->entry), "room",
                     json_of_bytes_or_null(bytes_str(status->entry->room)), "judge",
                     json_of_bytes_or_null(bytes_str(status->entry->judge)), "before", before);
}

/* Returns the defendant's deadlines. The payment deadline is taken from p->payment_due, so that it
 * agrees with the amount shown as due. */
static json_t *defendant_deadlines_json(const struct customer_loan_with_suit *p)
{
    struct defendant_deadlines days = p->served.deadlines;
    struct working_day_date   *perform = &days.by_deadline_code[LAST_DAY_PERFORM];
    const int32_t              day = days_since_1970_or_zero(p->payment_due.decision_deadline);
    if (p->history != NULL && day != days_since_1970_or_zero(perform->date))
        *perform = (struct working_day_date){.date = day >= days_since_1970_or_zero(p->history->day)
                                                         ? p->payment_due.decision_deadline
                                                         : (struct date){0}};
    return defendant_deadlines_to_json(&days);
}

static json_t *service_date_of_earlier_suit_json(const struct suit_served_on_defendant *s)
{
    if (s->earlier_served_on.year == 0) return json_null();
    return json_pack("{s:o, s:s}", "served_on", json_of_date(s->earlier_served_on), "stage",
                     defendant_case_stage_name(s->earlier_stage));
}

/* Returns the date of service if the court entered it in advance, otherwise JSON null. Such a date
 * is only displayed: deadlines count from the day on which the court made the entry. */
static json_t *postdated_service_date_json(const struct suit_served_on_defendant *s)
{
    DOCKET_EACH(e, &s->on_file.status.progress.docket) {
        const bool may_concern_customer =
            e->party == 0 || docket_entry_names_party_in_mask(e, s->participant_bits);
        if (e->code != DOCKET_SERVED || !may_concern_customer || e->on.year == 0 ||
            e->occurs_on.year == 0)
            continue;
        if (date_to_days(e->on) == date_to_days(s->party_status.served_on) &&
            date_to_days(e->occurs_on) > date_to_days(e->on))
            return json_of_date(e->occurs_on);
    }
    return json_null();
}

static json_t *latest_served_ruling_json(const struct suit_served_on_defendant *s)
{
    const struct party_ruling_status r =
        ruling_find_newest_visible_to_party(&s->on_file.status.progress, s->participant_bits);
    return r.is_visible_to_party ? court_ruling_to_json(&s->on_file.status.progress, &r) : NULL;
}

json_t *customer_app_suit_status_json(const struct customer_loan_with_suit *p)
{
    const struct suit_served_on_defendant *s = &p->served;
    const struct defendant_case_status    *at = &s->party_status;
    const struct docket_entry since = at->entry != NULL ? *at->entry : docket_entry_decode(NULL);
    const struct court_case_progress *progress = &s->on_file.status.progress;
    const struct docket_entry        *seen = defendant_case_seen_decision(progress, at);
    const bool is_counted = since.until.year != 0 && p->payment_due.decision_deadline.year != 0;
    const bool has_remark =
        at->may_see_decision && at->judgment != NULL && !at->judgment->is_contradicted;
    const char               *judgment = has_remark ? at->judgment->text : "";
    DEFER(json_unref) json_t *all = JSON_OBJECT_OF(
        PUT("last_days", defendant_deadlines_json(p)),
        PUT("stage", defendant_case_stage_name(at->stage)),
        PUT("since", json_of_date_or_null(since.on)),
        PUT("served_on", at->is_service_date_certain ? json_of_date(at->served_on) : json_null()),
        PUT("may_answer", at->may_answer), PUT("hearing", hearing_json(at)),
        PUT("appeal_by", json_of_date_or_null(at->appeal_by)),
        PUT("until",
            json_of_date_or_null(is_counted ? p->payment_due.decision_deadline : since.until)),
        PUT("result", json_of_bytes_or_null(bytes_str(
                          since.code == DOCKET_APPEAL_DECISION ? "" : since.result_name))),
        PUT("judgment", json_of_bytes_or_null(bytes_str(judgment))),
        PUT("is_decided", at->is_decided), PUT("has_decision", at->may_see_decision),
        PUT("earlier", service_date_of_earlier_suit_json(s)),
        PUT_IF_ANY("appeal_result", court_ruling_appeal_result(progress, seen)),
        PUT_IF_ANY("papers", court_ruling_further_papers(&progress->docket, seen)),
        PUT_IF_ANY("ruling", latest_served_ruling_json(s)));
    if (json_object_update(all, s->case_updates) != 0 || json_object_update(all, p->debt) != 0)
        return NULL;
    json_object_set_new(all, "served_ahead", postdated_service_date_json(s));
    json_object_set_new(all, "answer_days", json_integer(at->answer_days));
    json_object_set_new(all, "appeal_days", json_integer(at->appeal_days));
    /* The case's step-by-step history is left out of this summary, because only the suit's detail
     * page shows it. */
    json_object_del(all, "steps");
    return json_incref(all);
}

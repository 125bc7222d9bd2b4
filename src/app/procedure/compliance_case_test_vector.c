#include "app/procedure/compliance_case_test_vector.h"

#include <stdlib.h>

#include "app/people/user_rules_test_vectors.h"
#include "app/procedure/compliance_case.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* The state that the bank would keep in its database, held in memory for one input line. */
struct compliance_simulation {
    enum procedure_kind kind;
    struct buf          cases; /* An array of struct procedure. */
    /* Maps each case's name to its byte offset in the array of cases. */
    json_t             *case_offsets;
    /* Two maps from customer to date: when the notice of the service's shutdown was sent, and when
     * it was received. notice_sent_days has an entry for every customer. */
    json_t             *notice_sent_days, *notice_received_days;
    struct time         last_event_at;
    int64_t             fund_fen, open_cases;
};

static void compliance_simulation_fini(struct compliance_simulation *l)
{
    buf_fini(&l->cases);
    json_decref(l->case_offsets);
    json_decref(l->notice_sent_days);
    json_decref(l->notice_received_days);
}

static enum gz_err find_or_create_simulated_case(struct compliance_simulation *l, const char *name,
                                                 struct procedure **out)
{
    const struct procedure fresh = {.kind = l->kind};
    if (l->cases.p == NULL || json_object_get(l->case_offsets, name) == NULL) {
        json_object_set_new(l->case_offsets, name, json_integer((json_int_t)l->cases.n));
        TRY(buf_add(&l->cases, (struct bytes){(const uint8_t *)&fresh, sizeof fresh}));
    }
    *out = (void *)(l->cases.p + json_member_int(l->case_offsets, name));
    return GZ_OK;
}

static void read_customers_affected_by_shutdown(struct event_field_reader *r, json_t *customers)
{
    const json_t *list = event_field_take_json_value(r, "customers");
    JSON_EACH(item, list)
        if (json_string_length(item) > 0)
            json_object_set_new(customers, json_string_value(item), json_null());
    r->has_error |=
        json_array_size(list) == 0 || json_array_size(list) != json_object_size(customers);
}

static struct shutdown_notice_counts count_customers_by_notice_status(
    const struct compliance_simulation *l)
{
    struct shutdown_notice_counts counts = {0};
    for (void *at = json_object_iter(l->notice_sent_days); at;
         at = json_object_iter_next(l->notice_sent_days, at)) {
        const int64_t received_day =
            json_member_int(l->notice_received_days, json_object_iter_key(at));
        counts.customers_n++;
        counts.unsent += json_is_null(json_object_iter_value(at));
        counts.unreceived += received_day == 0;
        if (received_day > counts.last_received_on) counts.last_received_on = received_day;
    }
    return counts;
}

static json_t *day_number_to_json_date(int64_t day)
{
    return day == 0 ? json_null() : json_of_date_or_null(date_of_days(day));
}

static json_t *due_incident_reports_to_json(const struct procedure *p)
{
    struct due_incident_report due[INCIDENT_REPORTS];
    json_t                    *list = json_array();
    char                       at[TIME_TEXT_SIZE];
    for (size_t i = 0, n = incident_list_due_reports(p, due); i < n; i++) {
        format_beijing_rfc3339(due[i].due_s, at);
        if (!due[i].has_hour) at[DATE_TEXT_SIZE - 1] = 0;
        json_array_append_new(list,
                              json_sprintf("%s %s %s", report_rule_choices[due[i].authority].code,
                                           report_kind_choices[due[i].kind].code, at));
    }
    return list;
}

static json_t *case_state_to_json(const struct compliance_simulation *l, const struct procedure *p,
                                  const char *customer)
{
    const char   *state = compliance_case_state_info(p)->code;
    const int64_t due = procedure_next_deadline_day(p),
                  received_day = json_member_int(l->notice_received_days, customer);
    char          fund[MONEY_TEXT_SIZE];
    switch (l->kind) {
    case PROCEDURE_GRIEVANCE:
        return json_pack("{ss so so}", "state", state, "due", day_number_to_json_date(due),
                         "keep_until",
                         p->state == GRIEVANCE_CLOSED
                             ? json_of_date_or_null(grievance_keep_until(p->last_event_at.s))
                             : json_null());
    case PROCEDURE_COMPENSATION:
        return json_pack("{ss? so ss+}", "state", state, "due", day_number_to_json_date(due),
                         "fund", l->fund_fen < 0 ? "-" : "",
                         money_encode(money_of_fen(llabs(l->fund_fen)), fund));
    case PROCEDURE_INCIDENT:
        return json_pack("{ss si ss so}", "state", state, "grade",
                         incident_severity_grade(&p->incident), "new_business",
                         p->suspended_s != 0 ? "stopped" : "open", "reports",
                         due_incident_reports_to_json(p));
    default:
        return json_pack(
            "{ss so so so so}", "state", state, "due", day_number_to_json_date(due), "sent",
            day_number_to_json_date(json_member_int(l->notice_sent_days, customer)), "told",
            day_number_to_json_date(received_day), "ends",
            day_number_to_json_date(shutdown_service_end_day_for_customer(&p->exit, received_day)));
    }
}

static json_t *case_effects_to_json(const struct procedure_side_effects *effects)
{
#define AS_CODE(name, code) (code),
    static const char *const verbs[] = {PROCEDURE_VERBS(AS_CODE)};
#undef AS_CODE
    json_t *list = json_array();
    for (const struct procedure_side_effect *a = effects->of; a < effects->of + effects->n; a++)
        json_array_append_new(list, a->object == NULL
                                        ? json_string(verbs[a->verb])
                                        : json_sprintf("%s %s", verbs[a->verb], a->object));
    return list;
}

static bool belongs_to_safeguard(const struct compliance_event_form *form, const json_t *event)
{
    for (const struct compliance_event_field *m = form->fields; m->field.key != NULL; m++)
        if (m->question != QUESTION_NONE && json_object_get(event, m->field.key) != NULL)
            return true;
    return form->is_safeguard;
}

/* Applies one event and returns its result, or NULL if memory runs out. */
static json_t *simulate_case_event(struct compliance_simulation *l, const json_t *event)
{
    DEFER(json_unref) json_t    *planned = json_object();
    struct event_field_reader    r = {.object = event};
    const struct procedure_event e = compliance_event_decode(l->kind, &r);
    const char                  *customer = json_member_str(event, "customer");
    const bool                   is_notice = is_service_shutdown_notice_event(l->kind, e.kind);
    struct procedure            *p;
    if (l->kind == PROCEDURE_COMPENSATION && e.kind < FUND_FILL)
        (void)event_field_take_text(&r, "case");
    if (l->kind == PROCEDURE_EXIT && e.kind == EXIT_PLAN)
        read_customers_affected_by_shutdown(&r, planned);
    if (!event_fields_all_valid(&r) || (is_notice && customer[0] == 0) ||
        belongs_to_safeguard(&procedure_tables[l->kind].forms[e.kind], event))
        return event_refusal_to_json(STEP_FORM);
    if (find_or_create_simulated_case(l, json_member_str(event, "case"), &p) != GZ_OK) return NULL;
    p->last_event_at = l->last_event_at;
    p->compensation.fund_fen = l->fund_fen;
    p->compensation.open_cases = l->open_cases;
    p->exit.customer_notice_sent_on = json_member_int(l->notice_sent_days, customer);
    const enum event_refusal refusal = procedure_check_event(p, &e);
    if (refusal != STEP_ACCEPTED) return event_refusal_to_json(refusal);

    l->open_cases -= compliance_case_state_info(p)->next_task_label != NULL;
    const struct procedure_side_effects acts = procedure_apply_event(p, &e);
    l->open_cases += compliance_case_state_info(p)->next_task_label != NULL;
    l->last_event_at = p->last_event_at;
    l->fund_fen = p->compensation.fund_fen;
    json_object_update(l->notice_sent_days, planned);
    json_t *days = e.kind == EXIT_NOTIFY ? l->notice_sent_days : l->notice_received_days;
    if (is_notice && json_member_int(days, customer) == 0)
        json_object_set_new(days, customer, json_integer(event_beijing_day_number(&e.by)));
    p->exit.customers = count_customers_by_notice_status(l);
    json_t *answer = case_state_to_json(l, p, customer);
    json_object_set_new(answer, "acts", case_effects_to_json(&acts));
    return answer;
}

enum gz_err compliance_test_vector_run(struct bytes json_line, struct buf *out)
{
    if (json_line.n > PEOPLE_LINE_MAX)
        return append_json_error_line("length", "一行至多 1 MiB。", out);
    DEFER(compliance_simulation_fini) struct compliance_simulation l = {
        .case_offsets = json_object(),
        .notice_sent_days = json_object(),
        .notice_received_days = json_object()};
    DEFER(json_unref) json_t *answer = json_pack("{s[]}", "steps");
    DEFER(json_unref) json_t *line =
        json_loadb((const char *)json_line.p, json_line.n, JSON_REJECT_DUPLICATES, NULL);
    const json_t *events = json_object_get(line, "events");
    if (!json_is_object(line))
        return append_json_error_line("json", "每行须为一个 JSON 对象。", out);
    if (json_object_get(line, "machine") == NULL && events == NULL &&
        json_object_get(line, "about") != NULL)
        return GZ_OK;
    while (l.kind < PROCEDURE_KINDS &&
           !json_member_is(line, "machine", procedure_tables[l.kind].name))
        l.kind++;
    if (l.kind == PROCEDURE_KINDS)
        return append_json_error_line(
            "enum", "machine 须为 grievance、compensation、incident 或 exit。", out);
    if (!json_is_array(events)) return append_json_error_line("type", "events 须为数组。", out);
    JSON_EACH(event, events)
        TRY(json_append(json_object_get(answer, "steps"), simulate_case_event(&l, event)));
    return append_json_line(answer, out);
}

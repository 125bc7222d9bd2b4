#include "api/litigation/progress/bulk_progress_page.h"

#include <string.h>

#include "api/litigation/progress/deadline_actions.h"
#include "api/litigation/suit_commands.h"
#include "app/audit_note.h"
#include "app/litigation/history/suit_progress.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/error_text.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

#define ON_DECISIONS                                                                               \
    (ON(DECIDED) | ON(DECISION_SERVED) | ON(SETTLEMENT_SERVED) | ON(APPEAL_DECIDED) |              \
     ON(FINAL_SERVED))

/* The steps that a court takes for many suits at once. Their forms are in `entered_forms`. */
static const struct bulk_step {
    enum loan_event_kind event;
    enum { ONE_ROW, ROW_OF_BANK, ROW_PER_DEFENDANT } rows;
    const char    *key, *name; /* NULL: those of the event's form */
    /* A suit that has none of the events `after` is not ticked at first, and `if_early` says why.
     */
    loan_event_set after;
    const char    *if_early;
} bulk_steps[] = {
    {.event = EVENT_ACCEPTED},
    {.event = EVENT_FEE_DUE},
    {EVENT_SERVED, .rows = ROW_PER_DEFENDANT},
    {.event = EVENT_PROOF_DUE},
    {.event = EVENT_HEARING},
    {.event = EVENT_DECIDED},
    {EVENT_DECISION_SERVED, .rows = ROW_OF_BANK},
    {EVENT_DECISION_SERVED, ROW_PER_DEFENDANT, .key = "decision_served_on_defendants",
     .name = "判决书送达被告"},
    {EVENT_EFFECTIVE, .after = ON_DECISIONS, .if_early = "尚未登记判决或调解书"},
    {.event = EVENT_ENFORCEMENT},
    {EVENT_ENFORCEMENT_NUMBERED, .after = ON(ENFORCEMENT), .if_early = "尚未申请执行"},
};

static const char *event_of_step(const struct bulk_step *step)
{
    return event_shapes[step->event].name;
}

static const char *key_of_step(const struct bulk_step *step)
{
    return step->key != NULL ? step->key : event_of_step(step);
}

static enum gz_err get_steps(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(json_unref) json_t *steps = json_array();
    (void)ctx;
    (void)call;
    for (const struct bulk_step *s = bulk_steps; s < bulk_steps + COUNT_OF(bulk_steps); s++) {
        const char *title = manual_entry_form_of_event(event_of_step(s))->title;
        TRY(json_append(steps,
                        JSON_OBJECT_OF(PUT("key", key_of_step(s)), PUT("event", event_of_step(s)),
                                       PUT("name", s->name != NULL ? s->name : title))));
    }
    return json_assign_or_fail_if_null(
        answer, json_pack("{s:O, s:i}", "steps", steps, "suits_max", BULK_PROGRESS_SUITS_MAX));
}

/* --- one suit's rows -------------------------------------------------------------------------- */

struct suit_at_step {
    const struct bulk_step      *step;
    const struct account        *who;
    const char                  *reference;
    const struct loan_deadlines *loan;
};

static bool is_event_of_row(const struct suit_at_step *x, const char *party,
                            const struct loan_event *e)
{
    return e->kind == x->step->event && bytes_equal_c_string(e->suit, x->reference) &&
           bytes_equal_c_string(e->party, party);
}

static json_t *describe_known_event(const struct loan_event *e, bool is_entered)
{
    const bool is_hearing = e->kind == EVENT_HEARING;
    return json_sprintf("%s：%s%s", is_entered ? "已登记" : "法院已告知",
                        e->on.year == 0 && !is_hearing
                            ? "日期不详"
                            : iso_date_text_of(is_hearing ? e->until : e->on).text,
                        is_hearing ? " 开庭" : "");
}

/* Says what the court has reported of the row's step, or else what staff have entered. Returns NULL
 * if nothing is known. The entries are read because the history omits a running publication. */
static json_t *describe_known_step(const struct suit_at_step *x, const char *party)
{
    const struct loan_history    *h = x->loan->history;
    const struct loan_event_list *events =
        x->step->event == EVENT_ENFORCEMENT_NUMBERED ? &h->enforcement_steps : &h->events;
    const struct loan_event *last = NULL;
    POOL_EACH(e, *events)
        if (is_event_of_row(x, party, e)) last = e;
    if (last != NULL)
        return describe_known_event(last, last->record != NULL ||
                                              suit_was_filed_at_counter(h, x->reference));
    DEFER(pool_fini) struct memory_pool texts = {0};
    POOL_EACH(entry, x->loan->manual_entries) {
        if (entry->state != ENTERED_IN_FORCE || entry->kind != x->step->event) continue;
        struct loan_event e = manual_entry_to_event(entry->field_values, &texts);
        e.on = entry->on;
        if (is_event_of_row(x, party, &e)) return describe_known_event(&e, true);
    }
    return NULL;
}

/* Returns why the step is probably not meant for this row, or NULL. Staff may still enter it. */
static json_t *remark_on_row(const struct suit_at_step *x, const char *party)
{
    const struct loan_history *h = x->loan->history;
    json_t                    *known = describe_known_step(x, party);
    if (known != NULL) return known;
    const struct loan_event *end = suit_event_ending_without_judgment(h, x->reference);
    if (end != NULL) return json_sprintf("案件已结束：%s", suit_end_title(end));
    return x->step->after != 0 && suit_last_event_of_kinds(h, x->reference, x->step->after) == NULL
               ? json_string(x->step->if_early)
               : NULL;
}

static json_t *form_of_row(const struct suit_at_step *x, const char *party)
{
    DEFER(json_unref)
    json_t *given =
        JSON_OBJECT_OF(PUT("suit", x->reference), PUT_IF(party[0] != 0, "party", party));
    DEFER(json_unref)
    json_t *forms = buttons_to_enter_named_events_json(
        &(struct deadline_action_context){x->loan, x->who, NULL}, event_of_step(x->step), given);
    return json_incref(json_array_get(forms, 0));
}

/* `defendant` is NULL unless the step has a row for each. If `obstacle` is set, the row has no
 * form. */
static json_t *row_json(const struct suit_at_step *x, const struct party_in_history *defendant,
                        const char *obstacle)
{
    const struct loan_history    *h = x->loan->history;
    const struct suit_in_history *suit = loan_history_suit_by_reference(h, x->reference);
    const char                   *party = x->step->rows == ROW_OF_BANK ? EVENT_BANK : "";
    json_t                       *names = json_array();
    if (defendant != NULL) party = defendant->key;
    POOL_EACH(p, h->parties)
        if (suit_has_current_defendant(h, x->reference, p->key))
            json_array_append_new(names, json_string(p->name));
    return JSON_OBJECT_OF(PUT("reference", x->reference), PUT("borrower", h->borrower),
                          PUT("contract_no", h->contract_no), PUT("defendants", names),
                          PUT_IF(suit->case_number[0] != 0, "case_no", suit->case_number),
                          PUT_IF(suit->court[0] != 0, "court", suit->court),
                          PUT_IF(defendant != NULL, "party", defendant->label),
                          PUT_IF(defendant != NULL, "party_name", defendant->name),
                          PUT_IF_ANY("not", obstacle),
                          PUT_IF(obstacle == NULL, "act", form_of_row(x, party)),
                          PUT_IF(obstacle == NULL, "remark", remark_on_row(x, party)));
}

static enum gz_err add_rows_of_suit(const struct suit_at_step *x, json_t *rows)
{
    const struct loan_history *h = x->loan->history;
    const size_t               before = json_array_size(rows);
    if (suit_last_event_of_kinds(h, x->reference, ON(FILED)) == NULL)
        return json_append(rows, row_json(x, NULL, "尚未提交法院"));
    if (x->step->rows != ROW_PER_DEFENDANT) return json_append(rows, row_json(x, NULL, NULL));
    POOL_EACH(p, h->parties)
        if (suit_has_current_defendant(h, x->reference, p->key))
            TRY(json_append(rows, row_json(x, p, NULL)));
    if (json_array_size(rows) > before) return GZ_OK;
    return json_append(rows, row_json(x, NULL, "被告不详：请在案件页登记"));
}

/* A suit that cannot be read gets a row that says so, and holds up no other. */
static enum gz_err read_suit_into_rows(const struct litigation_context *l,
                                       const struct page_call *call, struct suit_at_step x,
                                       json_t *rows)
{
    DEFER(suit_fini) struct suit                     s = {0};
    DEFER(loaded_suit_fini) struct loaded_suit       loaded = loaded_suit_init(l->bank, l->db, &s);
    DEFER(loan_deadlines_fini) struct loan_deadlines loan = {0};
    enum gz_err e = suit_get(l->db, bytes_str(x.reference), &s);
    audit_note_set_suit_for_next_loan(bytes_str(x.reference));
    if (e == GZ_OK)
        e = loan_deadlines_read_using_loaded_suit(l, &call->permit, s.matter_id, &loaded,
                                                  date_in_beijing(call->now), &loan);
    x.loan = &loan;
    if (e == GZ_OK) return add_rows_of_suit(&x, rows);
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    const char *why = e == GZ_MISSING ? "案件不存在，或属于其他支行" : error_text(e);
    return json_append(rows, JSON_OBJECT_OF(PUT("reference", x.reference),
                                            PUT("defendants", json_array()), PUT("not", why)));
}

static enum gz_err post_rows(void *ctx, struct page_call *call, json_t **answer)
{
    const struct case_site   *site = ctx;
    const json_t             *wanted = json_object_get(call->body, "references");
    const char               *key = json_member_str(call->body, "step");
    struct suit_at_step       x = {.who = &call->who};
    DEFER(json_unref) json_t *rows = json_array();
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    if (json_array_size(wanted) == 0 || json_array_size(wanted) > BULK_PROGRESS_SUITS_MAX)
        return refusef(&call->why, GZ_MALFORMED, "请选择 1 至 %d 件案件后登记",
                       BULK_PROGRESS_SUITS_MAX);
    for (size_t i = 0; i < COUNT_OF(bulk_steps); i++)
        if (strcmp(key_of_step(&bulk_steps[i]), key) == 0) x.step = &bulk_steps[i];
    if (x.step == NULL)
        return refuse(&call->why, GZ_MALFORMED, "该事项不能批量登记：请从“登记进展”中选择");
    TRY(litigation_context_acquire(site->pool, &l, &call->why));
    JSON_EACH(one, wanted) {
        x.reference = json_is_string(one) ? json_string_value(one) : "";
        TRY(read_suit_into_rows(l, call, x, rows));
    }
    return json_assign_or_fail_if_null(answer, json_pack("{s:O}", "rows", rows));
}

const struct page_route bulk_progress_routes[] = {
    {"GET /api/progress-steps", get_steps},
    {"POST /api/progress-rows", post_rows},
};
const size_t bulk_progress_routes_n = COUNT_OF(bulk_progress_routes);

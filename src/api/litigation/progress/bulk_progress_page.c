#include "api/litigation/progress/bulk_progress_page.h"

#include <string.h>

#include "api/litigation/progress/bulk_things.h"
#include "api/litigation/progress/deadline_actions.h"
#include "api/litigation/progress/hearing_view.h"
#include "api/litigation/suit_commands.h"
#include "api/litigation/suit_list_page.h"
#include "app/audit_note.h"
#include "app/litigation/deadline/agreement_events.h"
#include "app/litigation/deadline/earliest_deadlines.h"
#include "app/litigation/deadline/enforcement_progress.h"
#include "app/litigation/deadline/needless_freezes.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/state/case_property.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/error_text.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

#define ON_DECISIONS                                                                               \
    (ON(DECIDED) | ON(DECISION_SERVED) | ON(SETTLEMENT_SERVED) | ON(APPEAL_DECIDED) |              \
     ON(FINAL_SERVED))

#define NOT_ENFORCED "尚未申请执行"

enum row_layout {
    ONE_ROW,
    ROW_OF_BANK,
    ROW_PER_DEFENDANT,
    ROW_PER_ENTRY,  /* The page adds rows, since a suit may have many such entries. */
    ROW_PER_FREEZE, /* one for each standing freeze */
    ROW_OF_HEARING, /* It names who attends, which is no event. */
};

/* The steps that staff enter for many suits at once. Their forms are in `entered_forms`. */
static const struct bulk_step {
    enum loan_event_kind event;
    enum row_layout      rows;
    const char          *key, *name, *says; /* NULL: those of the event's form */
    const char          *how;               /* the result that the step's name implies, or NULL */
    /* A suit that has none of the events `after` is not ticked at first, and `if_early` says why.
     */
    loan_event_set       after;
    const char          *if_early;
    bool                 begins_group, is_resumption;
} bulk_steps[] = {
    {.event = EVENT_ACCEPTED},
    {.event = EVENT_FEE_DUE},
    {EVENT_SERVED, .rows = ROW_PER_DEFENDANT},
    {.event = EVENT_PROOF_DUE},
    {.event = EVENT_HEARING},
    {EVENT_HEARING, ROW_OF_HEARING, .key = "attend", .name = "指定出庭人员"},
    {.event = EVENT_DECIDED},
    {EVENT_DECISION_SERVED, .rows = ROW_OF_BANK},
    {EVENT_DECISION_SERVED, ROW_PER_DEFENDANT, .key = "decision_served_on_defendants",
     .name = "判决书送达被告"},
    {EVENT_EFFECTIVE, .after = ON_DECISIONS, .if_early = "尚未登记判决或调解书"},
    {EVENT_PRESERVED, ROW_PER_ENTRY, .name = "查封、冻结",
     .says = "每项财产一行。到期日请按文书填写。", .begins_group = true},
    {EVENT_PRESERVED, ROW_PER_FREEZE, .key = "renewed", .name = "续行查封、冻结",
     .says = "每项已查封、冻结的财产一行。查封冻结日填续行之日。"},
    {EVENT_RELEASED, .rows = ROW_PER_FREEZE},
    {.event = EVENT_ENFORCEMENT, .begins_group = true},
    {EVENT_ENFORCEMENT_NUMBERED, .after = ON(ENFORCEMENT), .if_early = NOT_ENFORCED},
    {EVENT_MEASURE, ROW_PER_ENTRY, .after = ON(ENFORCEMENT), .if_early = NOT_ENFORCED,
     .says = "每项措施一行。未选被执行人的，默认为借款人。"},
    {EVENT_MEASURE_LIFTED, ROW_PER_ENTRY, .after = ON(ENFORCEMENT), .if_early = NOT_ENFORCED},
    {EVENT_ENFORCEMENT_ENDED, .key = "suspended", .name = "终结本次执行", .how = "没有财产而终结",
     .after = ON(ENFORCEMENT), .if_early = NOT_ENFORCED},
    {EVENT_ENFORCEMENT, .key = "resumed", .name = "已申请恢复执行", .is_resumption = true,
     .says = "法院另给案号的，请随后登记“执行立案”。"},
    {EVENT_ENFORCEMENT_ENDED, .after = ON(ENFORCEMENT), .if_early = NOT_ENFORCED},
};

static const char *event_of_step(const struct bulk_step *step)
{
    return event_shapes[step->event].name;
}

static const char *key_of_step(const struct bulk_step *step)
{
    return step->key != NULL ? step->key : event_of_step(step);
}

static json_t *step_json(const struct bulk_step *s)
{
    const struct manual_entry_form *form = manual_entry_form_of_event(event_of_step(s));
    return JSON_OBJECT_OF(PUT("key", key_of_step(s)), PUT("event", event_of_step(s)),
                          PUT("name", s->name != NULL ? s->name : form->title),
                          PUT_IF_ANY("says", s->says),
                          PUT("route", s->rows == ROW_OF_HEARING ? "hearing" : "days"),
                          PUT_IF(s->rows == ROW_PER_ENTRY, "is_repeatable", json_true()),
                          PUT_IF(s->begins_group, "begins_group", json_true()));
}

static enum gz_err get_steps(void *, struct page_call *, json_t **answer)
{
    DEFER(json_unref) json_t *steps = json_array();
    for (size_t i = 0; i < COUNT_OF(bulk_steps); i++)
        TRY(json_append(steps, step_json(&bulk_steps[i])));
    return json_assign_or_fail_if_null(
        answer, json_pack("{s:O, s:i}", "steps", steps, "suits_max", BULK_PROGRESS_SUITS_MAX));
}

/* --- what is known of a row's step ------------------------------------------------------------ */

struct suit_at_step {
    const struct bulk_step          *step;
    const struct litigation_context *l;
    const struct page_call          *call;
    const struct hearing_list       *hearings; /* empty unless the step has ROW_OF_HEARING */
    const char                      *reference;
    struct loaded_suit              *suit;
    const struct loan_deadlines     *loan;
};

static const struct loan_event *last_start_or_end_of_enforcement(const struct suit_at_step *x)
{
    return suit_last_event_of_kinds(x->loan->history, x->reference,
                                    ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED));
}

/* A resumed enforcement gets its own number and its own end. */
static bool is_of_earlier_enforcement(const struct suit_at_step *x, const struct loan_event *e)
{
    const struct loan_event *end =
        suit_last_event_of_kinds(x->loan->history, x->reference, ON(ENFORCEMENT_ENDED));
    return loan_event_kind_is_in(e, ON(ENFORCEMENT_NUMBERED) | ON(ENFORCEMENT_ENDED)) &&
           end != NULL && end != last_start_or_end_of_enforcement(x) &&
           loan_event_days_since_1970(e) <= loan_event_days_since_1970(end);
}

static bool is_event_of_row(const struct suit_at_step *x, const char *party,
                            const struct loan_event *e)
{
    return e->kind == x->step->event && bytes_equal_c_string(e->suit, x->reference) &&
           bytes_equal_c_string(e->party, party) && !is_of_earlier_enforcement(x, e);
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

static json_t *remark_on_resumption(const struct suit_at_step *x)
{
    const struct loan_event *last = last_start_or_end_of_enforcement(x);
    if (last == NULL) return json_string(NOT_ENFORCED);
    if (agreement_events_has_standing(x->loan->history, x->reference)) return NULL;
    if (last->kind == EVENT_ENFORCEMENT) return json_string("正在执行");
    return loan_event_has_choice_value(last, ENFORCEMENT_END_NO_ASSETS)
               ? NULL
               : json_string("执行已结束，但不是终结本次执行");
}

/* Returns why the step is probably not meant for this row, or NULL. Staff may still enter it. */
static json_t *remark_on_row(const struct suit_at_step *x, const char *party)
{
    const struct loan_history *h = x->loan->history;
    if (x->step->is_resumption) return remark_on_resumption(x);
    json_t *known = x->step->rows == ROW_PER_ENTRY ? NULL : describe_known_step(x, party);
    if (known != NULL) return known;
    const struct loan_event *end = suit_event_ending_without_judgment(h, x->reference);
    if (end != NULL) return json_sprintf("案件已结束：%s", suit_end_title(end));
    return x->step->after != 0 && suit_last_event_of_kinds(h, x->reference, x->step->after) == NULL
               ? json_string(x->step->if_early)
               : NULL;
}

/* A renewal moves the reminder by years, so a freeze that is not about to end is not proposed. */
static const char *remark_on_freeze(const struct suit_at_step *x, const struct deadline *freeze)
{
    const bool is_needless = needless_freezes_include(freeze);
    if (x->step->event == EVENT_RELEASED) return is_needless ? NULL : "系统未提示解除";
    if (is_needless) return "应申请解除，无需续行";
    return freeze->level == DEADLINE_QUIET && freeze->state == DEADLINE_RUNNING ? "尚未临近到期"
                                                                                : NULL;
}

/* --- one suit's rows -------------------------------------------------------------------------- */

/* Returns the step's form without the fields whose values are `given`, which it takes over. */
static json_t *form_of_row(const struct suit_at_step *x, json_t *given)
{
    DEFER(json_unref) json_t *values = given;
    json_member_set(values, "suit", bytes_str(x->reference));
    DEFER(json_unref) json_t *forms = buttons_to_enter_named_events_json(
        &(struct deadline_action_context){x->loan, &x->call->who, NULL}, event_of_step(x->step),
        values);
    return json_incref(json_array_get(forms, 0));
}

/* Adds a row that names the suit and has the members of `own`, which it takes over. */
static enum gz_err add_row(const struct suit_at_step *x, json_t *own, json_t *rows)
{
    const struct loan_history    *h = x->loan->history;
    const struct suit_in_history *suit = loan_history_suit_by_reference(h, x->reference);
    const char                   *enforcement = enforcement_case_number(h, x->reference);
    json_t                       *names = json_array();
    POOL_EACH(p, h->parties)
        if (suit_has_current_defendant(h, x->reference, p->key))
            json_array_append_new(names, json_string(p->name));
    DEFER(json_unref) json_t *row =
        JSON_OBJECT_OF(PUT("reference", x->reference), PUT("borrower", h->borrower),
                       PUT("contract_no", h->contract_no), PUT("defendants", names),
                       PUT_IF(suit->case_number[0] != 0, "case_no", suit->case_number),
                       PUT_IF(enforcement[0] != 0, "enforcement_no", enforcement),
                       PUT_IF(suit->court[0] != 0, "court", suit->court));
    if (json_object_update_new(row, own) != 0) return GZ_MEMORY;
    return json_append(rows, json_incref(row));
}

static enum gz_err add_row_without_form(const struct suit_at_step *x, const char *why, json_t *rows)
{
    return add_row(x, JSON_OBJECT_OF(PUT("not", why)), rows);
}

static json_t *members_of_event_row(const struct suit_at_step *x, const char *party)
{
    json_t *given =
        JSON_OBJECT_OF(PUT_IF(party[0] != 0, "party", party), PUT_IF_ANY("how", x->step->how));
    return JSON_OBJECT_OF(PUT_IF_ANY("act", form_of_row(x, given)),
                          PUT_IF_ANY("remark", remark_on_row(x, party)));
}

/* A row of such a step names its thing in words, so the table needs the case's things. */
static enum gz_err add_row_for_entries(const struct suit_at_step *x, json_t *rows)
{
    DEFER(json_unref) json_t *row = members_of_event_row(x, "");
    TRY(bulk_things_add(x->loan, x->reference, x->step->event, row));
    return add_row(x, json_incref(row), rows);
}

static enum gz_err add_rows_of_defendants(const struct suit_at_step *x, json_t *rows)
{
    const size_t before = json_array_size(rows);
    POOL_EACH(p, x->loan->history->parties) {
        if (!suit_has_current_defendant(x->loan->history, x->reference, p->key)) continue;
        DEFER(json_unref) json_t *row = members_of_event_row(x, p->key);
        TRY(json_put(row, "party", json_string(p->label)));
        TRY(json_put(row, "party_name", json_string(p->name)));
        TRY(add_row(x, json_incref(row), rows));
    }
    if (json_array_size(rows) > before) return GZ_OK;
    return add_row_without_form(x, "被告不详：请在案件页登记", rows);
}

static json_t *describe_end_of_freeze(const struct property_freeze *f)
{
    if (f->is_waiting) return json_string("轮候");
    return f->end == FREEZE_END_STATED ? json_sprintf("保全至 %s", iso_date_text_of(f->until).text)
                                       : json_string("到期日不详");
}

static json_t *members_of_freeze_row(const struct suit_at_step *x, const struct deadline *renewal,
                                     const struct property_freeze *f)
{
    const struct property *thing = property_by_row(case_property_list(x->loan->history), f->row);
    return JSON_OBJECT_OF(
        PUT("thing", f->name), PUT_IF(thing->owners[0] != 0, "owners", thing->owners),
        PUT_IF_ANY("act", form_of_row(x, JSON_OBJECT_OF(PUT("pick", f->id)))),
        PUT("note", describe_end_of_freeze(f)), PUT_IF_ANY("remark", remark_on_freeze(x, renewal)));
}

/* A case's freeze has its row under the loan that has its reminder. */
static enum gz_err add_rows_of_freezes(const struct suit_at_step *x, json_t *rows)
{
    const struct loan_history *h = x->loan->history;
    const size_t               before = json_array_size(rows);
    POOL_EACH(renewal, x->loan->rows) {
        if (!freeze_deadline_concerns_suit(renewal, x->reference)) continue;
        const struct property_freeze *f = case_property_freeze(h, renewal->asset);
        if (f != NULL) TRY(add_row(x, members_of_freeze_row(x, renewal, f), rows));
    }
    if (json_array_size(rows) > before) return GZ_OK;
    POOL_EACH(f, case_property_list(h)->freezes)
        if (f->end != FREEZE_END_RELEASED && !case_property_is_own(h, f->loan))
            return add_row_without_form(x, "查封、冻结列在同案另一笔贷款下", rows);
    return add_row_without_form(x, "没有已登记的查封、冻结", rows);
}

static enum gz_err read_suit_json(const struct suit_at_step *x, json_t **out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(x->l->bank->gate);
    return loaded_suit_get_json(x->suit, out);
}

static enum gz_err add_row_of_hearing(const struct suit_at_step *x, json_t *rows)
{
    DEFER(hearing_fini) struct hearing h = {0};
    DEFER(buf_fini) struct buf         choices = {0};
    json_t                            *suit = NULL;
    const struct deadline *day = deadline_rows_find(&x->loan->rows, LAST_DAY_HEARING, x->reference);
    if (day == NULL) return add_row_without_form(x, "暂无开庭安排", rows);
    TRY(hearing_read(x->l->db, x->loan->facts.matter_id, x->loan->history, day, &h));
    TRY(read_suit_json(x, &suit));
    TRY(hearing_attendee_choices_read(x->l, &x->call->permit, &h, suit, &choices));
    const char *person = h.attendee.person;
    return add_row(
        x,
        JSON_OBJECT_OF(
            PUT("act", hearing_assign_attendee_action(x->hearings, &h, &choices)),
            PUT("note", json_sprintf("%s %s 开庭", iso_date_text_of(h.slot.on).text, h.hour)),
            PUT_IF(person[0] != 0, "remark", json_sprintf("已指定%s", person))),
        rows);
}

static enum gz_err add_rows_of_suit(const struct suit_at_step *x, json_t *rows)
{
    if (suit_last_event_of_kinds(x->loan->history, x->reference, ON(FILED)) == NULL)
        return add_row_without_form(x, "尚未提交法院", rows);
    switch (x->step->rows) {
    case ROW_OF_BANK: return add_row(x, members_of_event_row(x, EVENT_BANK), rows);
    case ROW_PER_DEFENDANT: return add_rows_of_defendants(x, rows);
    case ROW_PER_ENTRY: return add_row_for_entries(x, rows);
    case ROW_PER_FREEZE: return add_rows_of_freezes(x, rows);
    case ROW_OF_HEARING: return add_row_of_hearing(x, rows);
    case ONE_ROW: break;
    }
    return add_row(x, members_of_event_row(x, ""), rows);
}

/* A suit that cannot be read gets a row that says so, and holds up no other. */
static enum gz_err read_suit_into_rows(struct suit_at_step x, json_t *rows)
{
    const struct litigation_context                 *l = x.l;
    DEFER(suit_fini) struct suit                     s = {0};
    DEFER(loaded_suit_fini) struct loaded_suit       loaded = loaded_suit_init(l->bank, l->db, &s);
    DEFER(loan_deadlines_fini) struct loan_deadlines loan = {0};
    enum gz_err e = suit_get(l->db, bytes_str(x.reference), &s);
    audit_note_set_suit_for_next_loan(bytes_str(x.reference));
    if (e == GZ_OK)
        e = loan_deadlines_read_using_loaded_suit(l, &x.call->permit, s.matter_id, &loaded,
                                                  date_in_beijing(x.call->now), &loan);
    x.suit = &loaded;
    x.loan = &loan;
    if (e == GZ_OK) return add_rows_of_suit(&x, rows);
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    const char *why = e == GZ_MISSING ? "案件不存在，或属于其他支行" : error_text(e);
    return json_append(rows, JSON_OBJECT_OF(PUT("reference", x.reference),
                                            PUT("defendants", json_array()), PUT("not", why)));
}

static enum gz_err post_rows(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context       *p = ctx;
    DEFER(hearing_list_fini) struct hearing_list hearings = {.who = &call->permit};
    const json_t                                *wanted = json_object_get(call->body, "references");
    const char                                  *key = json_member_str(call->body, "step");
    struct suit_at_step                          x = {.call = call, .hearings = &hearings};
    DEFER(json_unref) json_t                    *rows = json_array();
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    if (json_array_size(wanted) == 0 || json_array_size(wanted) > BULK_PROGRESS_SUITS_MAX)
        return refusef(&call->why, GZ_MALFORMED, "请选择 1 至 %d 件案件后登记",
                       BULK_PROGRESS_SUITS_MAX);
    for (size_t i = 0; i < COUNT_OF(bulk_steps); i++)
        if (strcmp(key_of_step(&bulk_steps[i]), key) == 0) x.step = &bulk_steps[i];
    if (x.step == NULL)
        return refuse(&call->why, GZ_MALFORMED, "该事项不能批量登记：请从“登记进展”中选择");
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    x.l = l;
    hearings.db = l->db;
    if (x.step->rows == ROW_OF_HEARING) {
        TRY(litigation_pages_require_feature_available(p, call));
        TRY(hearing_list_read(&hearings, p->days, date_in_beijing(call->now)));
    }
    JSON_EACH(one, wanted) {
        x.reference = json_is_string(one) ? json_string_value(one) : "";
        TRY(read_suit_into_rows(x, rows));
    }
    return json_assign_or_fail_if_null(answer, json_pack("{s:O}", "rows", rows));
}

const struct page_route bulk_progress_routes[] = {
    {"GET /api/progress-steps", get_steps},
    {"POST /api/progress-rows", post_rows},
};
const size_t bulk_progress_routes_n = COUNT_OF(bulk_progress_routes);

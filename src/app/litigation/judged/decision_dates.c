#include "app/litigation/judged/decision_dates.h"

#include "app/litigation/deadline/enter_deadline_event.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/received_decision.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/judged/paper_orders.h"

struct dates_form {
    const struct loan_history   *history;
    const char                  *suit;
    enum decision_document_kind  kind;
    struct suit_decision_summary known;
};

static struct dates_form dates_form_of(const struct loan_history *h, const char *suit,
                                       enum decision_document_kind kind)
{
    return (struct dates_form){h, suit, kind, suit_summarise_decision(h, suit)};
}

bool decision_dates_are_awaited(const struct loan_history *h, const char *suit)
{
    return suit_last_event_of_kinds(h, suit, ON(FILED)) != NULL &&
           suit_event_ending_without_judgment(h, suit) == NULL && !suit_has_known_decision(h, suit);
}

/* An imported suit has an undated entry for its decision, which staff correct instead. */
enum decision_document_kind decision_dates_open_kind(const struct loan_history *h, const char *suit)
{
    const struct suit_decision_summary j = suit_summarise_decision(h, suit);
    const struct suit_in_history      *own = loan_history_suit_by_reference(h, suit);
    const struct operative_part       *part = own->part;
    if (!j.is_decided || unknown_days_hide_decision(h, suit)) return DECIDED_BY_UNKNOWN;
    if (date_is_known(j.on) && !date_is_known(decision_date_find_stated(own, j)))
        return DECIDED_BY_UNKNOWN;
    return j.document_kind == DECIDED_BY_UNKNOWN && part != NULL ? part->document_kind
                                                                 : j.document_kind;
}

const char *decision_dates_label(enum decision_document_kind kind)
{
    return kind == DECIDED_BY_SETTLEMENT ? "调解书落款日" : "判决日";
}

/* --- the fields ------------------------------------------------------------------------------- */

static enum loan_event_kind event_of_service(const struct dates_form *f)
{
    if (f->kind == DECIDED_BY_SETTLEMENT) return EVENT_SETTLEMENT_SERVED;
    return f->known.is_decided_on_appeal ? EVENT_FINAL_SERVED : EVENT_DECISION_SERVED;
}

/* Nothing runs from a service once the day of effect is known. */
static bool lacks_service(const struct dates_form *f, const char *party)
{
    if (!f->known.is_decided) return true;
    if (suit_last_event_of_kinds(f->history, f->suit, ON(EFFECTIVE)) != NULL) return false;
    POOL_EACH(e, f->history->events)
        if (e->kind == event_of_service(f) && bytes_equal_c_string(e->suit, f->suit) &&
            bytes_equal_c_string(e->party, party))
            return false;
    return true;
}

/* The bank has the number 0, and each other party its place in the history, from 1. */
static void declare_service(struct form *form, const struct dates_form *f, int number,
                            const char *name)
{
    const struct party_form_field_key on = operative_part_form_key("served_on", number);
    const struct party_form_field_key by = operative_part_form_key("served_by", number);
    const bool                        is_agreed = f->kind == DECIDED_BY_SETTLEMENT;
    const char *const         day = is_agreed ? "签收日" : number == 0 ? "收到日" : "的送达日";
    DEFER(json_unref) json_t *day_label = json_sprintf("%s%s", name, day);
    DEFER(json_unref) json_t *way_label = json_sprintf("%s的送达方式", name);
    DEFER(json_unref) json_t *ways = json_pack("[s, s, s]", "直接", "邮寄", "电子");
    if (day_label == NULL || way_label == NULL ||
        (number > 0 && json_append(ways, json_string("公告")) != GZ_OK)) {
        form->failure = GZ_MEMORY;
        return;
    }
    form_declare_and_read_field(
        form,
        &(struct form_field){on.key, json_string_value(day_label), TYPED_DAY,
                             .is_optional = number > 0 || f->known.is_decided,
                             .hint = number == 0 || is_agreed ? NULL : "公告送达的，填刊登日。"},
        NULL);
    if (is_agreed) return;
    const struct form_field_display_condition if_served = {on.key, {NULL}};
    const bool is_unserved = form->body != NULL && json_object_get(form->values, on.key) == NULL;
    form_declare_and_read_field(form,
                                &(struct form_field){by.key, json_string_value(way_label),
                                                     TYPED_CHOICE, is_unserved, .options = ways,
                                                     .when = &if_served},
                                NULL);
}

static void declare_fields(struct form *form, const struct dates_form *f)
{
    static const struct form_field paper = {"proof", "上传文书", TYPED_FILE, .is_optional = true,
                                            .hint = "多页的请合为一个 PDF。"};
    static const struct form_field sources[] = {
        {"reason", "说明", .is_optional = true, .hint = "没有文书的，请写明信息来源。"},
        RECEIVED_DECISION_REASON_FIELD};
    if (!f->known.is_decided) form_declare_and_read_field(form, &paper, NULL);
    form_declare_and_read_field(form,
                                &(struct form_field){"decided_on", decision_dates_label(f->kind),
                                                     TYPED_DAY,
                                                     .hint = "文书末尾的落款日期，不是收到日。"},
                                NULL);
    if (lacks_service(f, EVENT_BANK)) declare_service(form, f, 0, ENTERED_BANK);
    POOL_EACH(party, f->history->parties)
        if (suit_has_current_defendant(f->history, f->suit, party->key) &&
            lacks_service(f, party->key))
            declare_service(form, f, (int)(party - f->history->parties.all) + 1, party->label);
    for (size_t i = 0; !f->known.is_decided && i < COUNT_OF(sources); i++)
        form_declare_and_read_field(form, &sources[i], NULL);
}

json_t *decision_dates_fields_json(const struct loan_history *h, const char *suit,
                                   enum decision_document_kind kind)
{
    DEFER(form_fini) struct form form = {0};
    const struct dates_form      f = dates_form_of(h, suit, kind);
    declare_fields(&form, &f);
    return form.failure == GZ_OK ? json_incref(form.fields) : NULL;
}

/* --- proposing the date ----------------------------------------------------------------------- */

static struct date date_of_paper(const struct decision_paper *paper, struct memory_pool *pool)
{
    const enum paper_title title = paper->heading.title;
    if (title != TITLE_JUDGMENT && title != TITLE_MEDIATION) return (struct date){0};
    const int32_t day = paper_orders_signed_on(buf_bytes(&paper->text), pool);
    return day == 0 ? (struct date){0} : date_of_days(day);
}

enum gz_err decision_dates_propose(const struct judgment_entry_request *x, struct date *out)
{
    DEFER(pool_fini) struct memory_pool              pool = {0};
    DEFER(decision_paper_fini) struct decision_paper chosen = {0};
    const struct decision_shelf                      shelf = decided_suit_shelf(&x->suit);
    const bool                                       is_of_appeal =
        suit_summarise_decision(shelf.history, shelf.suit).is_decided_on_appeal;
    if (x->scan.n > 0) TRY(decision_paper_read(x->scan, &chosen, x->why));
    *out = date_of_paper(&chosen, &pool);
    if (x->scan.n > 0 || !suit_has_known_decision(shelf.history, shelf.suit))
        return pool_check_for_failed_allocation(&pool);
    const struct received_decisions papers = received_decision_list(
        &shelf, is_of_appeal ? DECIDED_IN_SECOND_INSTANCE : DECIDED_IN_FIRST_INSTANCE, &pool);
    POOL_EACH(stored, papers) {
        DEFER(decision_paper_fini) struct decision_paper paper = {0};
        if (date_is_known(*out)) break;
        const enum gz_err e = received_decision_read(&shelf, stored, SCANS_ARE_RECOGNISED, &paper);
        if (e != GZ_MISSING && e != GZ_BUSY) TRY(e);
        *out = date_of_paper(&paper, &pool);
    }
    return pool_check_for_failed_allocation(&pool);
}

/* --- entering the days ------------------------------------------------------------------------ */

static enum gz_err refuse_date(const struct dates_form *f, const char *fault, struct date other,
                               struct buf *why)
{
    return refuse_all(why, GZ_MALFORMED, "“", decision_dates_label(f->kind), "”", fault,
                      iso_date_text_of(other).text, "：请对照文书核对日期");
}

static enum gz_err check_date(const struct dates_form *f, struct date on, struct buf *why)
{
    const struct date filed =
        loan_event_date(suit_last_event_of_kinds(f->history, f->suit, ON(FILED)));
    const struct date earliest = f->known.is_decided_on_appeal ? f->known.first_on : filed;
    if (date_to_days(on) < days_since_1970_or_zero(earliest))
        return refuse_date(f, f->known.is_decided_on_appeal ? "早于一审判决日 " : "早于法院收件日 ",
                           earliest, why);
    const struct date remanded_on =
        loan_history_suit_by_reference(f->history, f->suit)->course.remanded_on;
    if (date_to_days(on) < days_since_1970_or_zero(remanded_on))
        return refuse_date(f, "早于发回重审日 ", remanded_on, why);
    POOL_EACH(e, f->history->events)
        if ((e->kind == event_of_service(f) || e->kind == EVENT_EFFECTIVE) && f->known.is_decided &&
            bytes_equal_c_string(e->suit, f->suit) &&
            days_since_1970_or_zero(e->on) > days_since_1970_or_zero(remanded_on) &&
            date_to_days(e->on) < date_to_days(on))
            return refuse_date(f, "晚于已登记的送达日或生效日 ", e->on, why);
    return GZ_OK;
}

static json_t *event_input(const struct dates_form *f, enum loan_event_kind kind, struct date on)
{
    return JSON_OBJECT_OF(PUT("event", event_shapes[kind].name), PUT("suit", f->suit),
                          PUT("on", on), PUT("reason", "随裁判文书登记"));
}

static enum gz_err add_services(const struct dates_form *f, const json_t *values,
                                struct date decided_on, json_t *events, struct buf *why)
{
    for (int number = 0; (size_t)number <= f->history->parties.n; number++) {
        const struct date on =
            json_member_date(values, operative_part_form_key("served_on", number).key);
        if (!date_is_known(on)) continue;
        if (date_to_days(on) < date_to_days(decided_on))
            return refuse_date(f, "晚于所填的收到日或送达日 ", on, why);
        json_t *event = event_input(f, event_of_service(f), on);
        TRY(json_append(events, event));
        TRY(json_put(
            event, "party",
            json_string(number == 0 ? ENTERED_BANK : f->history->parties.all[number - 1].label)));
        (void)json_object_set(
            event, "served_by",
            json_object_get(values, operative_part_form_key("served_by", number).key));
    }
    return GZ_OK;
}

/* The first event is the bank's receipt, which has the paper or says why there is none. */
static void give_source_to_receipt(const json_t *values, json_t *events)
{
    static const char *const keys[] = {"reason", PAPER_REASON_KEY};
    json_t                  *receipt = json_array_get(events, 0);
    for (size_t i = 0; i < COUNT_OF(keys); i++) {
        (void)json_object_del(receipt, keys[i]);
        (void)json_object_set(receipt, keys[i], json_object_get(values, keys[i]));
    }
}

static enum gz_err store_events(struct judgment_entry_request *x, const struct loan_deadlines *loan,
                                const json_t *events, const json_t *stated)
{
    DEFER(json_unref) json_t       *fields = judgment_entry_to_record_fields(stated);
    const struct manual_loan_record last = {x->loan_id, JUDGMENT_KIND, .fields = fields};
    DEFER(deadline_action_request_fini) struct deadline_action_request request = {
        x->by, loan, events, x->scan, .why = x->why};
    TRY(enter_manual_loan_events(&request, stated == NULL ? NULL : &last));
    memcpy(x->record, request.record, sizeof x->record);
    return GZ_OK;
}

/* Only a first judgment has an event for its date. */
static enum gz_err store_days(struct judgment_entry_request *x, const struct loan_deadlines *loan,
                              const struct dates_form *f, struct date on, json_t *events)
{
    static const struct judgment_record_and_audit_labels labels = {
        "paper", "登记文书的落款日", .audit_action = "decision_dated"};
    const bool is_of_appeal = f->known.is_decided_on_appeal;
    if (f->kind == DECIDED_BY_JUDGMENT && !is_of_appeal) {
        TRY(json_append(events, event_input(f, EVENT_DECIDED, on)));
        return store_events(x, loan, events, NULL);
    }
    DEFER(json_unref) json_t *stated = JSON_OBJECT_OF(
        PUT("event", labels.event), PUT("title", labels.title), PUT("suit", f->suit),
        PUT("day", on), PUT("paper", decided_by_labels[f->kind]),
        PUT("instance", court_instance_labels[is_of_appeal ? DECIDED_IN_SECOND_INSTANCE
                                                           : DECIDED_IN_FIRST_INSTANCE]));
    if (stated == NULL) return GZ_MEMORY;
    return json_array_size(events) == 0 ? store_judgment_record(x, stated, labels)
                                        : store_events(x, loan, events, stated);
}

enum gz_err decision_dates_enter(struct judgment_entry_request *x,
                                 const struct loan_deadlines   *loan)
{
    const struct dates_form f =
        dates_form_of(x->suit.history, x->suit.reference,
                      index_in_string_list(decided_by_labels, json_member_str(x->form, "paper")));
    DEFER(form_fini) struct form form = {.body = x->form, .today = x->suit.today};
    DEFER(json_unref) json_t    *events = json_array();
    if (f.kind == DECIDED_BY_UNKNOWN)
        return refuse(x->why, GZ_MALFORMED, "请写明 paper：民事判决书、民事调解书");
    if (!decision_dates_are_awaited(f.history, f.suit) &&
        (decision_dates_open_kind(f.history, f.suit) != f.kind || x->scan.n > 0))
        return refuse(x->why, GZ_CONFLICT, "本案未在审理中，或裁判已由他人登记：请刷新页面");
    declare_fields(&form, &f);
    TRY(form_finish_and_report_errors(&form, x->why));
    const struct date on = json_member_date(form.values, "decided_on");
    TRY(check_date(&f, on, x->why));
    TRY(add_services(&f, form.values, on, events, x->why));
    if (!f.known.is_decided) give_source_to_receipt(form.values, events);
    return store_days(x, loan, &f, on, events);
}

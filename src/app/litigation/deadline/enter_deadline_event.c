#include "app/litigation/deadline/enter_deadline_event.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/deadline/property_naming.h"
#include "app/litigation/history/acts/hand_in.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/entered_service.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/course/received_decision.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/views/entered_suit.h"
#include "app/litigation/deadline/entered_appeal_paper.h"
#include "app/litigation/deadline/entered_case_number.h"
#include "app/litigation/deadline/entered_fee.h"
#include "app/litigation/deadline/entered_filing.h"
#include "app/litigation/deadline/repeated_fee.h"
#include "app/litigation/deadline/validate_manual_event.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/form/input_form.h"
#include "app/litigation/history/views/suit_papers.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/loan/party_named_in_record.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/turn.h"
#include "litigation/clause_separator.h"
#include "store/evidence/audit.h"
#include "store/litigation/suit_table.h"
#include "store/litigation/rights_waiver_request.h"

#define DECIDED_MEANWHILE "本项已由他人办理：请刷新页面"

void deadline_action_request_fini(struct deadline_action_request *x)
{
    json_decref(x->entry);
    x->entry = NULL;
}

/* --- recording a staff action on a deadline as evidence --------------------------------------- */

struct deadline_action_to_store {
    const struct deadline_action_request *request;
    const char                           *audit_action; /* NULL for the entry of an event */
    const char                           *title;
    const char           *event, *about; /* from the entry; set when the action is recorded */
    /* The waiver request that the action concerns; its state is 0 for a new request. */
    struct waiver_request waiver;
    /* The state that this action gives to the waiver request; 0 if the action concerns no
     * waiver. */
    enum waiver_state     next_waiver_state;
    const struct manual_loan_record
        *extra_record; /* a further evidence record to store in the same transaction, or NULL */
    /* The court's dates that a reviewer overrules with this action. NULL for any other action. */
    const char         *overruled_court_dates;
    struct entered_suit new_suit;       /* Its reference is NULL unless the action begins a suit. */
    struct hand_in      hand_in;        /* Its suit is NULL unless the action tells of a hand-in. */
    const struct manual_entry *revoked; /* the entry that the action takes back, or NULL */
    struct entered_case_number number;
};

static enum gz_err update_suit_of_entry(const struct deadline_action_to_store *s,
                                        const char                            *record)
{
    const struct manual_record_context *c = &s->request->context;
    struct hand_in                      hand_in = s->hand_in;
    hand_in.record = record;
    if (s->new_suit.reference != NULL) {
        const enum gz_err added = entered_suit_add(c->bank, c->db, &s->new_suit);
        TRY(added == GZ_CONFLICT ? refuse(s->request->why, added, DECIDED_MEANWHILE) : added);
    }
    if (hand_in.suit != NULL) {
        const enum gz_err added = hand_in_add(&hand_in);
        TRY(added == GZ_CONFLICT ? refuse(s->request->why, added, DECIDED_MEANWHILE) : added);
    }
    if (s->revoked == NULL || !hand_in_is_told_by(s->revoked->kind)) return GZ_OK;
    if (s->revoked->kind == EVENT_FILED) TRY(entered_suit_drop(c->db, s->revoked->suit));
    return hand_in_take_back(c->db, s->revoked->suit, s->revoked->first_record, c->who->name);
}

static enum gz_err store_waiver_state_and_audit(void *ctx, const char *record)
{
    const struct deadline_action_to_store *s = ctx;
    const struct deadline_action_request  *x = s->request;
    struct waiver_request made = {"", x->deadlines->facts.matter_id, x->context.who->id,
                                  WAIVER_PENDING};
    char                  detail[2 * ENTRY_ID_SIZE + 64];
    (void)snprintf(made.evidence_number, sizeof made.evidence_number, "%s", record);
    (void)snprintf(detail, sizeof detail, "%s %s%s%s", s->event, record,
                   s->about[0] == 0 ? "" : " about ", s->about);
    TRY(update_suit_of_entry(s, record));
    TRY(entered_case_number_claim(x, &s->number));
    if (s->next_waiver_state == WAIVER_PENDING) TRY(waiver_request_add(x->context.db, &made));
    const enum gz_err e =
        s->next_waiver_state > WAIVER_PENDING
            ? waiver_request_change_state(x->context.db, &s->waiver, s->next_waiver_state)
            : GZ_OK;
    if (e == GZ_CONFLICT) return refuse(x->why, e, DECIDED_MEANWHILE);
    TRY(e);
    return audit_add(x->context.db, &(struct audit){.at_ms = time_to_ms(x->context.now),
                                                    .action = bytes_str(s->audit_action),
                                                    .matter = bytes_str(x->deadlines->facts.matter),
                                                    .who = bytes_str(x->context.who->name),
                                                    .detail = bytes_str(detail)});
}

static const char *reason_of_entry(const struct deadline_action_request *x)
{
    return json_member_str(x->entry, "reason");
}

/* *out_fields is a new reference, which *out borrows. */
static enum gz_err make_record_of_action(const struct deadline_action_request *x,
                                         struct deadline_action_to_store      *action,
                                         json_t **out_fields, struct manual_loan_record *out)
{
    action->event = json_member_str(x->entry, "event");
    action->about = json_member_str(x->entry, "about");
    if (action->audit_action == NULL)
        action->audit_action =
            action->about[0] == 0 ? "suit_event_entered" : "suit_event_corrected";
    json_t *fields = *out_fields =
        manual_entry_record_fields(x->deadlines->history, x->entry, action->title);
    if (fields == NULL) return GZ_MEMORY;
    if (action->overruled_court_dates != NULL)
        json_object_set_new(fields, "court_days", json_string(action->overruled_court_dates));
    /* Readers of the record load its fields but not its files, so a field tells of the scan. */
    if (x->scan.n > 0) json_object_set_new(fields, "proof", json_string("有"));
    action->request = x;
    *out = (struct manual_loan_record){.loan_id = x->deadlines->facts.matter_id,
                                       .kind = ENTERED_KIND,
                                       .fields = fields,
                                       .files = {x->scan},
                                       .on_record = store_waiver_state_and_audit,
                                       .ctx = action,
                                       .next = action->extra_record};
    return GZ_OK;
}

static enum gz_err record_staff_action_on_deadline(struct deadline_action_request *x,
                                                   struct deadline_action_to_store action)
{
    DEFER(json_unref) json_t *fields = NULL;
    struct manual_loan_record record;
    TRY(make_record_of_action(x, &action, &fields, &record));
    return enter_loan_record_by_hand(&x->context, &record, x->record, x->why);
}

enum gz_err record_checked_manual_entry(struct deadline_action_request *x, const char *title)
{
    return record_staff_action_on_deadline(x, (struct deadline_action_to_store){.title = title});
}

enum gz_err require_reason_in_entry(const struct deadline_action_request *x)
{
    return reason_of_entry(x)[0] != 0 ? GZ_OK
                                      : refuse(x->why, GZ_MALFORMED, "“理由”未填写：请写明原因");
}

/* --- entering an event by hand ---------------------------------------------------------------- */

json_t *unfiled_draft_suit_reference(struct db *db, const struct loan_deadlines *loan)
{
    DEFER(suit_fini) struct suit s = {0};
    if (suit_get_newest_of_loan(db, loan->facts.matter_id, &s) != GZ_OK || s.state == SUIT_DRAFTING)
        return NULL;
    return suit_last_event_of_kinds(loan->history, s.reference, ON(FILED)) == NULL
               ? json_string(s.reference)
               : NULL;
}

/* The web UI identifies a suit by its case number. Replaces that number with the suit's
 * reference. */
static void replace_case_number_with_suit_reference(const struct loan_history *history,
                                                    json_t                    *typed)
{
    if (json_member_is(typed, "suit", ENTERED_BEFORE_SUIT)) json_object_del(typed, "suit");
    POOL_EACH(suit, history->suits)
        if (suit->case_number[0] != 0 && json_member_is(typed, "suit", suit->case_number))
            json_object_set_new(typed, "suit", json_string(suit->reference));
}

/* Copies the events of the loan's history, except the one that the manual entry `entry` (may be
 * NULL) has added. */
static enum gz_err copy_events_except_entry(const struct loan_history *history,
                                            const struct manual_entry *entry,
                                            struct loan_event_list    *out)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *read = NULL;
    struct loan_event          own = {.kind = EVENT_UNKNOWN};
    if (entry != NULL &&
        parse_stored_manual_entry(history, entry->field_values, &read, &why) == GZ_OK)
        own = entered_service_add_period(history, read, manual_entry_to_event(read, &out->pool));
    POOL_EACH(e, history->events) {
        if (loan_events_are_equal(e, &own)) own.kind = EVENT_UNKNOWN;
        else loan_event_list_add(out, *e);
    }
    return pool_check_for_failed_allocation(&out->pool);
}

static enum gz_err find_active_manual_entry(const struct deadline_action_request *x,
                                            const char *input_key, const struct manual_entry **out)
{
    *out = loan_deadlines_find_manual_entry(x->deadlines, json_member_str(x->input, input_key));
    if (*out == NULL) return refuse(x->why, GZ_MALFORMED, "该笔贷款未登记过该条记录：请刷新页面");
    return (*out)->state == ENTERED_IN_FORCE || (*out)->state == ENTERED_AWAITS_REVIEW
               ? GZ_OK
               : refuse(x->why, GZ_CONFLICT, "该条记录已更正、撤销或退回：请刷新页面");
}

static enum gz_err require_scan_or_reason(const struct deadline_action_request *x,
                                          const struct manual_entry_form       *form,
                                          const struct manual_entry            *old)
{
    if (old != NULL) TRY(require_reason_in_entry(x));
    if (x->scan.n > 0 || (old != NULL && old->scan_record[0] != 0)) return GZ_OK;
    /* Few courts give a receipt at once, and a named version shows what staff took there. */
    if (form->needs_scan && x->handed_in_version == 0)
        return refuse(x->why, GZ_MALFORMED,
                      "“证明材料”未上传：该事项关系到权利是否存续，请上传扫描件");
    /* A summons names its own source, and entering it only adds a reminder. */
    if (reason_of_entry(x)[0] != 0 || strcmp(form->event, "hearing") == 0) return GZ_OK;
    return refuse(x->why, GZ_MALFORMED, "“证明材料”未上传：无文书的，请在说明中写明信息来源");
}

/* Whether the event repeats a manual entry that the court's docket has overruled. The loan's
 * history omits such entries, so the usual search for duplicates misses them. */
static bool duplicates_entry_overruled_by_court(const struct loan_deadlines *loan,
                                                const struct manual_entry   *old,
                                                const struct loan_event     *event)
{
    DEFER(pool_fini) struct memory_pool texts = {0};
    POOL_EACH(e, loan->manual_entries) {
        if (e == old ||
            discrepancy_find_in_history(loan->history, CHECK_DATE_CONFLICT, e->record) == NULL)
            continue;
        const struct loan_event known = entered_service_add_period(
            loan->history, e->field_values, manual_entry_to_event(e->field_values, &texts));
        if (loan_events_are_equal(&known, event)) return true;
    }
    return false;
}

static enum gz_err check_event_is_not_duplicate(const struct deadline_action_request *x,
                                                const struct loan_history            *history,
                                                const struct manual_entry            *old,
                                                const struct loan_event              *event)
{
    /* The case's list has compared these by their identifiers. */
    if (loan_event_kind_is_in(event, ON(PRESERVED) | ON(RELEASED)) ||
        property_has_measure_kind(event->choice))
        return GZ_OK;
    POOL_EACH(known, history->enforcement_steps)
        if (loan_events_are_equal(known, event) &&
            (old == NULL || known->record == NULL || strcmp(known->record, old->record) != 0))
            return refuse(x->why, GZ_CONFLICT, "该记录已存在，无需重复登记");
    /* The same event may be entered again in order to add the case number. */
    if (json_object_get(x->entry, "case_no") != NULL) return GZ_OK;
    if (event->kind == EVENT_FEE_DUE) TRY(entered_fee_check_notice(x, old, event));
    if (entered_fee_has_sum(x->entry, event->kind)) return entered_fee_check(x, old, event);
    const char                   *suit = loan_event_text_as_c_string(event->suit);
    const struct suit_in_history *known_suit = loan_history_suit_by_reference(history, suit);
    const struct unconfirmed_fee_payment *sent = &known_suit->fee_sent;
    /* The same hearing may be entered again in order to add or change its room. */
    const char                           *room = json_member_str(x->entry, "room");
    if (room[0] != 0 && strcmp(room, known_suit->course.room) != 0) return GZ_OK;
    if (event->kind == EVENT_FEE_PAID &&
        deadline_rows_find(&x->deadlines->rows, LAST_DAY_FEE, suit))
        return sent->is_whole && sent->amount > 0 && old == NULL
                   ? refuse(x->why, GZ_CONFLICT, "该记录已存在：诉讼费已付待到账，以法院确认为准")
                   : GZ_OK;
    bool is_known = duplicates_entry_overruled_by_court(x->deadlines, old, event);
    POOL_EACH(known, history->events) is_known |= loan_events_are_equal(known, event);
    return is_known ? refuse(x->why, GZ_CONFLICT, "该记录已存在，无需重复登记") : GZ_OK;
}

/* Refuses an entry after which the loan's deadlines could no longer be calculated. */
static enum gz_err check_deadlines_calculable(const struct deadline_action_request *x,
                                              const struct loan_history            *history,
                                              const struct loan_event              *event)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    if (loan_event_kind_is_in(event, ON_ENFORCEMENT_STEPS)) return GZ_OK;
    const enum gz_err e = deadline_rows_calculate(history, x->deadlines->today, event, &rows);
    if (e != GZ_MALFORMED && e != GZ_LIMIT) return e;
    return refuse(x->why, e, "登记该条后将无法计算期限：请核对各项内容");
}

/* Adds to a hand-entered payment of the court fee the amount that the court had asked for. If the
 * payment's entry is being corrected, the amount stored earlier is kept. */
static void add_fee_asked_by_court_to_payment(const struct loan_history *history,
                                              const struct manual_entry *old, const char *suit,
                                              json_t *entry)
{
    const struct money asked = loan_history_suit_by_reference(history, suit)->fee.sum;
    const bool         is_kept = old != NULL && strcmp(old->suit, suit) == 0;
    if (money_fen(asked) != 0 && (!is_kept || old->court_fee_charged.is_known))
        json_object_set_new(entry, "fee_asked",
                            json_of_money(is_kept ? old->court_fee_charged.sum : asked));
}

/* A correction of an entry leaves the version that was handed in as it is. */
static struct hand_in hand_in_told_by_event(const struct deadline_action_request *x,
                                            const struct manual_entry            *old,
                                            const struct loan_event              *event)
{
    if (old != NULL || !hand_in_is_told_by(event->kind)) return (struct hand_in){0};
    return (struct hand_in){.bank = x->context.bank,
                            .db = x->context.db,
                            .by = x->context.who,
                            .suit = loan_event_text_as_c_string(event->suit),
                            .is_supplement = event->kind == EVENT_SUPPLEMENTED,
                            .on = event->on,
                            .entered_ms = time_to_ms(x->context.now),
                            .version = x->handed_in_version};
}

bool event_kind_may_be_entered_by_hand(enum loan_event_kind kind)
{
    return kind < EVENT_KINDS ? kind != EVENT_WAIVED : (ON_ENFORCEMENT_STEPS >> kind & 1) != 0;
}

/* The reason for a doubted paper joins the entry's own, which staff and reviewers read. */
static enum gz_err check_attached_decision(const struct deadline_action_request *x,
                                           const struct loan_event              *event)
{
    static const struct form_field fields[] = {RECEIVED_DECISION_REASON_FIELD, {0}};
    DEFER(form_fini) struct form   form = {.body = x->input};
    const struct decision_shelf    shelf = {paper_reader_of_store(x->context.bank, x->context.db),
                                            x->deadlines->history,
                                            loan_event_text_as_c_string(event->suit)};
    if (!received_decision_comes_with(event->kind)) return GZ_OK;
    TRY(form_read(&form, fields, x->why));
    const char *reason = json_member_str(form.values, PAPER_REASON_KEY);
    const char *own = reason_of_entry(x);
    TRY(received_decision_check_proof(&shelf, event->kind, x->scan, reason, x->why));
    if (reason[0] == 0) return GZ_OK;
    return json_put(x->entry, "reason",
                    json_sprintf("%s%s" PAPER_REASON_LABEL "：%s", own,
                                 clause_separator_after(bytes_str(own)), reason));
}

/* Sets x->entry and *out. The event's texts are in `others`, which must be empty. */
static enum gz_err check_event(struct deadline_action_request *x, enum loan_event_kind kind,
                               struct loan_event_list *others, struct deadline_action_to_store *out)
{
    DEFER(json_unref) json_t  *typed = json_deep_copy(x->input);
    const struct manual_entry *old = NULL;
    if (!event_kind_may_be_entered_by_hand(kind)) json_object_del(typed, "event");
    if (json_object_get(typed, "replaces") != NULL)
        TRY(find_active_manual_entry(x, "replaces", &old));
    if (old != NULL && !json_member_is(typed, "event", old->form->event))
        return refuse(x->why, GZ_MALFORMED, "更正不能改变事项类型：请撤销该条后另行登记");
    TRY(copy_events_except_entry(x->deadlines->history, old, others));
    /* The checks use a shallow copy of the history, without the event that is being corrected. */
    struct loan_history without_old = *x->deadlines->history;
    without_old.events = *others;
    const struct loan_history *history = &without_old;
    replace_case_number_with_suit_reference(history, typed);
    if (kind == EVENT_FILED) TRY(entered_filing_fill_defaults(x, old, typed));
    TRY(manual_entry_parse(history, typed, &x->entry, x->why));
    TRY(property_naming_complete(
        &(struct property_naming){history, x->deadlines->today, typed, old, .why = x->why},
        x->entry));
    const struct manual_entry_form *form = manual_entry_form_of_event(event_shapes[kind].name);
    struct loan_event               event = manual_entry_to_event(x->entry, &others->pool);
    TRY(pool_check_for_failed_allocation(&others->pool));
    TRY(entered_event_validate(history, &event, x->deadlines->today, x->why));
    TRY(entered_fee_complete_refund(x, old, &event));
    TRY(entered_service_check(history, x->entry, &event, x->why));
    event = entered_service_add_period(history, x->entry, event);
    TRY(entered_appeal_paper_check(x, old, &event));
    TRY(check_event_is_not_duplicate(x, history, old, &event));
    TRY(repeated_fee_ask(x, old, &event));
    TRY(entered_fee_ask_about_sum(x, old, &event));
    TRY(require_scan_or_reason(x, form, old));
    TRY(check_attached_decision(x, &event));
    TRY(check_deadlines_calculable(x, history, &event));
    struct entered_case_number number = {0};
    TRY(entered_case_number_check(x, old, &event, &number));
    if (old != NULL) json_member_set(x->entry, "about", bytes_str(old->record));
    if (kind == EVENT_FEE_PAID)
        add_fee_asked_by_court_to_payment(history, old, loan_event_text_as_c_string(event.suit),
                                          x->entry);
    *out = (struct deadline_action_to_store){.title = form->title,
                                             .new_suit = entered_filing_new_suit(x, &event),
                                             .hand_in = hand_in_told_by_event(x, old, &event),
                                             .number = number};
    return GZ_OK;
}

static enum gz_err check_and_record_event(struct deadline_action_request *x,
                                          enum loan_event_kind            kind)
{
    DEFER(loan_event_list_fini) struct loan_event_list others = {0};
    struct deadline_action_to_store                    action;
    TRY(check_event(x, kind, &others, &action));
    return record_staff_action_on_deadline(x, action);
}

static enum loan_event_kind kind_of_input(const json_t *input)
{
    return loan_event_kind_from_name(json_member_bytes(input, "event"));
}

enum gz_err enter_manual_loan_event(struct deadline_action_request *x)
{
    /* A colleague may enter the same fee at this moment on another loan of the case. */
    static pthread_mutex_t     entering_fee = PTHREAD_MUTEX_INITIALIZER;
    const enum loan_event_kind kind = kind_of_input(x->input);
    if (!repeated_fee_concerns(kind)) return check_and_record_event(x, kind);
    TURN_TAKE(entering_fee);
    return check_and_record_event(x, kind);
}

struct checked_events {
    struct checked_event {
        struct deadline_action_request  request;
        struct loan_event_list          others;
        struct deadline_action_to_store action;
        json_t                         *fields;
        struct manual_loan_record       record;
    }                 *all;
    size_t             n;
    struct memory_pool pool;
};

static void checked_events_fini(struct checked_events *list)
{
    POOL_EACH(one, *list) {
        deadline_action_request_fini(&one->request);
        loan_event_list_fini(&one->others);
        json_decref(one->fields);
    }
    pool_fini(&list->pool);
}

enum gz_err enter_manual_loan_events(struct deadline_action_request  *x,
                                     const struct manual_loan_record *last)
{
    DEFER(checked_events_fini) struct checked_events list = {0};
    const size_t                                     n = json_array_size(x->input);
    assert(n > 0 && x->entry == NULL);
    list.all = pool_alloc(&list.pool, n * sizeof *list.all);
    if (list.all == NULL) return GZ_MEMORY;
    JSON_EACH(input, x->input) {
        struct checked_event *one = &list.all[list.n++];
        *one = (struct checked_event){.request = *x};
        one->request.input = input;
        if (list.n > 1) one->request.scan = (struct bytes){0};
        TRY(check_event(&one->request, kind_of_input(input), &one->others, &one->action));
        one->action.extra_record = list.n == n ? last : &one[1].record;
        TRY(make_record_of_action(&one->request, &one->action, &one->fields, &one->record));
    }
    return enter_loan_record_by_hand(&x->context, &list.all->record, x->record, x->why);
}

/* --- revoking and reviewing the events that staff have entered -------------------------------- */

static enum gz_err begin_review_or_revocation_of_entry(struct deadline_action_request *x,
                                                       const char                     *event,
                                                       const struct manual_entry     **target_entry)
{
    TRY(find_active_manual_entry(x, "record", target_entry));
    x->entry = json_pack("{s:s, s:s}", "event", event, "about", (*target_entry)->record);
    return x->entry == NULL ? GZ_MEMORY : manual_entry_parse_reason(x->input, x->entry, x->why);
}

static bool has_other_entries_for_filed_suit(const struct loan_deadlines *loan,
                                             const struct manual_entry   *filing_entry)
{
    POOL_EACH(e, loan->manual_entries)
        if (e->kind != EVENT_FILED && e->kind != EVENT_ASKED && e->kind != EVENT_WAIVED &&
            e->state == ENTERED_IN_FORCE && e->suit[0] != 0 &&
            strcmp(e->suit, filing_entry->suit) == 0)
            return true;
    return false;
}

enum gz_err revoke_manual_loan_event(struct deadline_action_request *x)
{
    struct deadline_action_to_store step = {.audit_action = "suit_event_taken_back",
                                            .title = "撤销登记"};
    const struct manual_entry      *old;
    TRY(begin_review_or_revocation_of_entry(x, "taken_back", &old));
    TRY(require_reason_in_entry(x));
    if (old->kind == EVENT_FILED && has_other_entries_for_filed_suit(x->deadlines, old))
        return refuse(x->why, GZ_CONFLICT,
                      "本案仍登记有后续事项：请先撤销后续事项；仅填写有误的，请更正");
    if (old->requested_record != NULL && old->state != ENTERED_AWAITS_REVIEW)
        return refuse(x->why, GZ_CONFLICT,
                      old->form == &typed_balance_form
                          ? "该余额已复核生效：请重新录入"
                          : "该状态已复核生效：请更正“贷款状态”记录，或补录债权转回");
    step.revoked = old;
    if (old->kind != EVENT_WAIVED && old->requested_record == NULL)
        return record_staff_action_on_deadline(x, step);
    TRY(waiver_request_get(x->context.db, bytes_str(old->record), &step.waiver));
    step.next_waiver_state = WAIVER_WITHDRAWN;
    return record_staff_action_on_deadline(x, step);
}

/* Confirms or rejects staff's report that a loan was sold or written off. The loan.status record is
 * created only on confirmation, so code that reads a loan need not know about reviews. */
static enum gz_err review_loan_sale_or_write_off(struct deadline_action_request *x,
                                                 const struct manual_entry      *asked,
                                                 struct deadline_action_to_store step)
{
    const bool                is_confirmed = step.next_waiver_state == WAIVER_CONFIRMED;
    DEFER(json_unref) json_t *fields = json_pack(
        "{s:s, s:o, s:O*, s:O*}", "status", asked->requested_record, "occurred_at",
        json_of_date(asked->on), "party.name", json_object_get(asked->field_values, "buyer"),
        "notified_on", json_object_get(asked->field_values, "until"));
    const struct manual_loan_record status = {
        .loan_id = x->deadlines->facts.matter_id, .kind = "loan.status", .fields = fields};
    if (fields == NULL) return GZ_MEMORY;
    step.audit_action = is_confirmed ? "loan_status_confirmed" : "loan_status_sent_back";
    step.title = is_confirmed ? "复核同意变更贷款状态" : "复核不同意变更贷款状态";
    step.extra_record = is_confirmed ? &status : NULL;
    return record_staff_action_on_deadline(x, step);
}

static enum gz_err review_typed_balance(struct deadline_action_request *x,
                                        const struct manual_entry      *asked,
                                        struct deadline_action_to_store step)
{
    const bool                      is_confirmed = step.next_waiver_state == WAIVER_CONFIRMED;
    DEFER(json_unref) json_t       *fields = json_deep_copy(asked->field_values);
    const struct manual_loan_record balance = {
        .loan_id = x->deadlines->facts.matter_id, .kind = "loan.balance", .fields = fields};
    if (json_object_set_new(fields, "occurred_at", json_of_date(asked->on)) != 0) return GZ_MEMORY;
    json_object_del(fields, "event");
    json_object_del(fields, "on");
    step.audit_action = is_confirmed ? "loan_status_confirmed" : "loan_status_sent_back";
    step.title = is_confirmed ? "复核同意账面余额" : "复核不同意账面余额";
    step.extra_record = is_confirmed ? &balance : NULL;
    return record_staff_action_on_deadline(x, step);
}

static enum gz_err review_waiver_or_loan_status_change(
    struct deadline_action_request *x, const char *event,
    struct deadline_action_to_store action_to_record)
{
    const struct manual_entry *asked;
    TRY(begin_review_or_revocation_of_entry(x, event, &asked));
    if (asked->state != ENTERED_AWAITS_REVIEW)
        return refuse(x->why, GZ_CONFLICT, "该条记录不是待复核状态：请刷新页面");
    TRY(waiver_request_get(x->context.db, bytes_str(asked->record), &action_to_record.waiver));
    if (permission_breaks_separation_of_duties(
            x->context.permit,
            &(struct permission_target){.earlier_actor = action_to_record.waiver.requested_by}))
        return refuse(x->why, GZ_DENIED, "本人提出的申请须由另一人复核");
    if (action_to_record.next_waiver_state == WAIVER_RETURNED) TRY(require_reason_in_entry(x));
    action_to_record.waiver.state = WAIVER_PENDING;
    if (asked->form == &typed_balance_form) return review_typed_balance(x, asked, action_to_record);
    return asked->requested_record != NULL
               ? review_loan_sale_or_write_off(x, asked, action_to_record)
               : record_staff_action_on_deadline(x, action_to_record);
}

enum gz_err approve_waiver_or_loan_status_change(struct deadline_action_request *x)
{
    return review_waiver_or_loan_status_change(
        x, "confirmed",
        (struct deadline_action_to_store){.audit_action = "suit_waiver_confirmed",
                                          .title = "复核同意放弃办理",
                                          .next_waiver_state = WAIVER_CONFIRMED});
}

enum gz_err reject_waiver_or_loan_status_change(struct deadline_action_request *x)
{
    return review_waiver_or_loan_status_change(
        x, "sent_back",
        (struct deadline_action_to_store){.audit_action = "suit_waiver_sent_back",
                                          .title = "复核不同意放弃办理",
                                          .next_waiver_state = WAIVER_RETURNED});
}

enum gz_err request_loan_status_change(struct deadline_action_request *x)
{
    const int32_t today = days_since_1970_or_zero(x->deadlines->today);
    TRY(manual_entry_parse(x->deadlines->history, x->input, &x->entry, x->why));
    const char *status = manual_entry_requested_record(x->entry);
    assert(status != NULL);
    if (days_since_1970_or_zero(json_member_date(x->entry, "on")) > today)
        return refuse(x->why, GZ_MALFORMED, "“发生日”晚于今日：请在实际发生后登记");
    if (days_since_1970_or_zero(json_member_date(x->entry, "until")) > today)
        return refuse(x->why, GZ_MALFORMED, "“转让通知送达日”晚于今日：请在送达后补填");
    POOL_EACH(other, x->deadlines->manual_entries)
        if (other->requested_record == status && other->state == ENTERED_AWAITS_REVIEW &&
            other->form != &typed_balance_form)
            return refuse(x->why, GZ_CONFLICT, "该状态已提交复核：请等待复核，或先撤销");
    return record_staff_action_on_deadline(
        x, (struct deadline_action_to_store){.audit_action = "loan_status_asked",
                                             .title = status,
                                             .next_waiver_state = WAIVER_PENDING});
}

/* --- recording a reviewer's decisions on manual entries --------------------------------------- */

const char *why_user_cannot_review_entry(const struct loan_deadlines        *loan,
                                         const struct discrepancy_to_verify *c,
                                         const struct account               *who)
{
    const struct voucher         *rows = &loan->facts.rows;
    const struct suit_in_history *suit = loan_history_suit_by_reference(loan->history, c->suit);
    const char                   *typed_by = shared_case_author(loan->history, c->suit, c->record);
    struct bytes                  author = bytes_str(typed_by == NULL ? "" : typed_by);
    for (const struct voucher_record *r = rows->records; r < rows->records + rows->records_n; r++)
        if (bytes_eq(r->id, bytes_str(c->record)))
            author = voucher_recorded(r, BYTES_LIT("collected_by"));
    if (bytes_equal_c_string(author, who->name)) return "本人登记的内容须由另一人复核";
    if (c->kind != CHECK_MONEY_AWAITED || c->amount.is_known) return NULL;
    return suit->is_entered && suit_has_known_decision(loan->history, c->suit)
               ? NULL
               : "差额不明：请先登记裁判结果和判项";
}

static enum gz_err begin_entry_for_reviewer_decision(struct deadline_action_request     *x,
                                                     enum discrepancy_resolution_kind    review,
                                                     const struct discrepancy_to_verify *item)
{
    if (item == NULL) return refuse(x->why, GZ_CONFLICT, "本项已无需复核：请刷新页面");
    const char *obstacle = why_user_cannot_review_entry(x->deadlines, item, x->context.who);
    if (obstacle != NULL) return refuse(x->why, GZ_DENIED, obstacle);
    x->entry = JSON_OBJECT_OF(PUT("event", manual_entry_form_to_resolve_discrepancy(review)->event),
                              PUT("on", x->deadlines->today),
                              PUT_IF(item->suit[0] != 0, "suit", item->suit),
                              PUT_IF(review != REVIEW_CONFIRMS_SHORTFALL, "about", item->record),
                              PUT_IF(review == REVIEW_CONFIRMS_SHORTFALL && item->amount.is_known,
                                     "difference", item->amount.sum));
    return x->entry == NULL ? GZ_MEMORY : manual_entry_parse_reason(x->input, x->entry, x->why);
}

static enum gz_err record_reviewer_decision(struct deadline_action_request     *x,
                                            enum discrepancy_resolution_kind    review,
                                            const struct discrepancy_to_verify *item,
                                            const char                         *action)
{
    return record_staff_action_on_deadline(
        x, (struct deadline_action_to_store){
               .audit_action = action,
               .overruled_court_dates = item->court_dates,
               .title = manual_entry_form_to_resolve_discrepancy(review)->title});
}

static const struct discrepancy_to_verify *find_discrepancy_awaiting_review(
    const struct deadline_action_request *x, enum discrepancy_kind kind)
{
    return discrepancy_find_in_history(
        x->deadlines->history, kind,
        json_member_str(x->input, kind == CHECK_MONEY_AWAITED ? "suit" : "record"));
}

enum gz_err let_manual_entry_override_court_docket(struct deadline_action_request *x)
{
    const struct discrepancy_to_verify *c =
        find_discrepancy_awaiting_review(x, CHECK_DATE_CONFLICT);
    TRY(begin_entry_for_reviewer_decision(x, REVIEW_PREFERS_MANUAL_ENTRY, c));
    TRY(require_reason_in_entry(x));
    if (x->scan.n == 0)
        return refuse(x->why, GZ_MALFORMED, "“证明材料”未上传：请上传载明该日期的文书");
    return record_reviewer_decision(x, REVIEW_PREFERS_MANUAL_ENTRY, c, "suit_entry_preferred");
}

enum gz_err confirm_manual_entry(struct deadline_action_request *x)
{
    const struct discrepancy_to_verify *c = find_discrepancy_awaiting_review(x, CHECK_SETTLED);
    if (c == NULL) c = find_discrepancy_awaiting_review(x, CHECK_ENFORCEMENT_ENDED);
    if (c == NULL) c = find_discrepancy_awaiting_review(x, CHECK_OPERATIVE_PART);
    if (c == NULL) c = find_discrepancy_awaiting_review(x, CHECK_CLAIM_FELL);
    if (c == NULL) c = find_discrepancy_awaiting_review(x, CHECK_OLD_PROPERTY);
    if (c == NULL) c = find_discrepancy_awaiting_review(x, CHECK_REVERSAL_SHOWN);
    TRY(begin_entry_for_reviewer_decision(x, REVIEW_VERIFIED, c));
    return record_reviewer_decision(x, REVIEW_VERIFIED, c, "hand_entry_verified");
}

enum gz_err confirm_debt_unrecovered_by_enforcement(struct deadline_action_request *x)
{
    const struct discrepancy_to_verify *c =
        find_discrepancy_awaiting_review(x, CHECK_MONEY_AWAITED);
    TRY(begin_entry_for_reviewer_decision(x, REVIEW_CONFIRMS_SHORTFALL, c));
    TRY(require_reason_in_entry(x));
    const char *seen = json_member_str(x->input, "difference");
    if (strcmp(seen, json_member_str(x->entry, "difference")) != 0)
        return refuse(x->why, GZ_CONFLICT, "差额已有变化：请刷新页面");
    return record_reviewer_decision(x, REVIEW_CONFIRMS_SHORTFALL, c,
                                    "enforcement_difference_confirmed");
}

/* --- recording waivers and court inquiries about a deadline ----------------------------------- */

/* Parses a manual entry about a deadline and finds that deadline. All fields that identify the
 * deadline are copied into the entry, so that the entry can never match a different deadline. */
static enum gz_err parse_entry_and_find_deadline(struct deadline_action_request *x,
                                                 const char *event, const struct deadline **row)
{
    DEFER(json_unref) json_t *typed = json_deep_copy(x->input);
    const struct date again = date_of_days(date_to_days(x->deadlines->today) + ASKED_REST_DAYS);
    size_t            n = 0;
    json_object_update_new(typed, json_pack("{s:s, s:o, s:o}", "event", event, "on",
                                            json_of_date(x->deadlines->today), "until",
                                            json_of_date(again)));
    TRY(manual_entry_parse(x->deadlines->history, typed, &x->entry, x->why));
    DEFER(pool_fini) struct memory_pool texts = {0};
    const struct loan_event             names = manual_entry_to_event(x->entry, &texts);
    TRY(pool_check_for_failed_allocation(&texts));
    POOL_EACH(one, x->deadlines->rows) {
        if (!deadline_matches_event(one, &names)) continue;
        *row = one;
        n++;
    }
    if (n == 0) return refuse(x->why, GZ_CONFLICT, "该笔贷款当前无此期限：请刷新页面");
    if (n > 1) return refuse(x->why, GZ_MALFORMED, "存在多项同类期限：请指定借据、当事人或财产");
    return json_object_update_new(x->entry, deadline_identifying_fields_json(*row)) == 0
               ? GZ_OK
               : GZ_MEMORY;
}

enum gz_err record_deadline_inquiry_to_court(struct deadline_action_request *x)
{
    const struct deadline *row = NULL;
    TRY(parse_entry_and_find_deadline(x, "asked", &row));
    if (row->who != DEADLINE_OF_COURT)
        return refuse(x->why, GZ_CONFLICT, "该期限不是法院的期限，询问不会使其中止：请办理或放弃");
    return record_staff_action_on_deadline(
        x, (struct deadline_action_to_store){.audit_action = "suit_court_asked",
                                             .title = manual_entry_form_of_event("asked")->title});
}

const char *why_right_cannot_be_waived(const struct loan_history *history,
                                       const struct deadline *row, struct date today)
{
    if (row->who == DEADLINE_OF_PARTY || row->code == LAST_DAY_KEEP)
        return "该项不属于本行可放弃的权利";
    if (row->waits_for_review) return "本项已有人申请放弃：请等待复核";
    /* A right can normally be waived only after its period has started. The period for enforcing a
     * settlement starts at the last instalment, but a missed instalment is enforceable earlier. So
     * allow the waiver as soon as enforcement is possible. */
    const struct date due = loan_history_suit_by_reference(history, row->suit)->enforce_from;
    if (row->code == LAST_DAY_ENFORCE && due.year != 0 &&
        days_since_1970_or_zero(due) <= days_since_1970_or_zero(today))
        return NULL;
    return days_since_1970_or_zero(row->from) > days_since_1970_or_zero(today)
               ? "该期限尚未起算，起算后方可放弃"
               : NULL;
}

enum gz_err request_waiver_of_right(struct deadline_action_request *x)
{
    const struct deadline *row = NULL;
    TRY(parse_entry_and_find_deadline(x, "waived", &row));
    const char *obstacle =
        why_right_cannot_be_waived(x->deadlines->history, row, x->deadlines->today);
    if (obstacle != NULL) return refuse(x->why, GZ_CONFLICT, obstacle);
    const bool is_move = manual_entry_fee_sum(x->entry).fen > 0;
    if (is_move) TRY(entered_fee_check_move(x, row));
    TRY(require_reason_in_entry(x));
    return record_staff_action_on_deadline(
        x, (struct deadline_action_to_store){
               .audit_action = "suit_waiver_asked",
               .title = is_move ? FEE_MOVE_TITLE : manual_entry_form_of_event("waived")->title,
               .next_waiver_state = WAIVER_PENDING});
}

/* --- correcting which party a record concerns ------------------------------------------------- */

enum gz_err assign_party_to_ambiguous_record(struct deadline_action_request *x)
{
    const struct loan_history *history = x->deadlines->history;
    struct entered_correction  c = {.record = json_member_bytes(x->input, "record"),
                                    .field = BYTES_LIT(PARTY_NUMBER_FIELD),
                                    .proof = x->scan};
    bool                       is_unclear = false;
    POOL_EACH(one, history->built->ambiguous_party_records)
        is_unclear |= !one->is_transfer && bytes_equal_c_string(c.record, one->record_id);
    if (!is_unclear) return refuse(x->why, GZ_CONFLICT, DECIDED_MEANWHILE);
    TRY(manual_entry_parse_party_and_reason(history, x->input, &x->entry, x->why));
    TRY(require_reason_in_entry(x));
    c.value = json_member_bytes(x->entry, "party");
    c.reason = bytes_str(reason_of_entry(x));
    return enter_correction(&x->context, &c, x->record, x->why);
}

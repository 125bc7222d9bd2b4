#include "api/litigation/progress/case_timeline.h"

#include "api/litigation/progress/deadline_actions.h"
#include "api/litigation/progress/deadline_view.h"
#include "api/litigation/progress/post_judgment_stage_views.h"
#include "api/litigation/suit/memo_page.h"
#include "api/ui_action_button.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/history/settle/booked_payments.h"
#include "app/litigation/history/settle/payment_places.h"
#include "app/litigation/history/settle/suit_totals.h"
#include "app/litigation/history/state/case_property.h"
#include "app/litigation/judged/decision_dates.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"
#include "document/imported_record.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/suit_field_schema.h"

#include <stdlib.h>
#include <string.h>

/* In the order of a suit, which decides between the rows of one day. */
enum part {
    PART_FILING,
    PART_FEE,
    PART_SERVICE,
    PART_PRESERVATION,
    PART_HEARING,
    PART_ENDED,
    PART_JUDGMENT,
    PART_APPEAL,
    PART_ENFORCEMENT,
    PART_AGREEMENT,
    PART_MONEY,
    PART_BALANCE,
    PART_MEMO
};
/* The parts before PART_MONEY are stages, and these are their keys. */
static const char *const part_codes[] = {
    "filing", "fee",         "service",   "preservation", "hearing", "ended", "judgment",
    "appeal", "enforcement", "agreement", "money",        "balance", "memo"};

struct timeline_row {
    enum part   part;
    struct date on;           /* absent if it is unknown */
    int32_t     place;        /* the day by which the row is ordered, in days since 1970 */
    size_t      number;       /* the order in which the rows were found */
    bool        is_milestone; /* Its stage's state belongs here rather than on a newer row. */
    bool        is_routine;   /* Pages fold it away. */
    bool        shows_stage;
    json_t     *shown; /* its words, papers and actions */
};
struct timeline {
    const struct case_timeline_inputs    *in;
    const struct deadline_action_context *offer;
    const struct loan_history            *history;
    const struct suit_in_history         *suit;
    struct {
        struct timeline_row *all;
        size_t               n;
    } rows;
    json_t            *owner; /* holds each row's `shown` */
    struct memory_pool pool;
};

static void timeline_fini(struct timeline *t)
{
    json_decref(t->owner);
    pool_fini(&t->pool);
}

/* Takes ownership of row.shown. */
static void add_row(struct timeline *t, struct timeline_row row)
{
    row.number = t->rows.n;
    if (row.on.year != 0) row.place = days_since_1970_or_zero(row.on);
    if (json_array_append_new(t->owner, row.shown) == 0) POOL_APPEND(&t->pool, t->rows, &row);
    else t->pool.has_failed = true;
}

static enum part part_of_stage(const char *stage)
{
    enum part part = PART_ENFORCEMENT;
    while (part > PART_FILING && strcmp(part_codes[part], stage) != 0) part--;
    return part;
}

/* A hearing may be brought forward, so the one that counts need not have the latest day. */
static bool is_superseded_hearing(const struct timeline *t, struct date on)
{
    const struct loan_event *last =
        suit_last_event_of_kinds(t->history, t->in->progress->reference, ON(HEARING));
    return last != NULL && days_since_1970_or_zero(last->until) != days_since_1970_or_zero(on);
}

static bool is_moved_hearing(const struct timeline *t, const struct manual_entry *entry)
{
    POOL_EACH(e, t->history->events)
        if (e->kind == EVENT_HEARING && e->record != NULL && strcmp(e->record, entry->record) == 0)
            return hearing_order_is_moved(t->history, e, t->offer->loan->today);
    return false;
}

/* --- what the court has reported -------------------------------------------------------------- */

static void add_docket_rows(struct timeline *t)
{
    const struct suit_progress_inputs *s = t->in->progress;
    DOCKET_EACH(e, &s->docket) {
        const bool is_decision =
            docket_entry_decides_claim(e) && suit_has_known_decision(t->history, s->reference);
        const bool is_dated_hearing = e->code == DOCKET_HEARING && e->occurs_on.year != 0;
        const bool is_current_hearing =
            e->code == DOCKET_HEARING && !is_superseded_hearing(t, e->occurs_on);
        json_t *shown = suit_progress_step_json(s, e);
        json_object_set_new(shown, "key", suit_progress_step_key_json(e));
        add_row(
            t, (struct timeline_row){
                   is_decision ? PART_JUDGMENT : part_of_stage(suit_progress_stage_of(s, e)),
                   is_dated_hearing ? e->occurs_on : e->on, days_since_1970_or_zero(e->recorded_on),
                   .is_milestone = is_decision || is_current_hearing || e->code == DOCKET_ACCEPTED,
                   .is_routine = e->code == DOCKET_RECORDS, .shown = shown});
    }
}

/* --- what staff have entered ------------------------------------------------------------------ */

static int32_t place_of_entry(const struct loan_history *h, const struct manual_entry *entry)
{
    const struct loan_event_list *const lists[] = {&h->events, &h->enforcement_steps, &h->remarks};
    for (size_t i = 0; i < COUNT_OF(lists); i++)
        POOL_EACH(e, *lists[i])
            if (e->record != NULL && strcmp(e->record, entry->record) == 0)
                return loan_event_days_since_1970(e);
    return 0;
}

static bool is_listed(const char *list, const char *word)
{
    return spaced_list_contains_word(bytes_str(list), bytes_str(word));
}

static const struct property_entry *find_property_entry(const struct loan_history *h,
                                                        const struct manual_entry *entry)
{
    POOL_EACH(e, case_property_list(h)->entries)
        if (strcmp(e->record, entry->record) == 0) return e;
    return NULL;
}

/* Returns a field's text as a new string, or NULL. A thing has the name by which the list shows it,
 * unless the entry is about that very name. */
static json_t *show_value(const struct loan_history *h, const struct manual_entry *entry,
                          const struct manual_entry_field *field)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct property_entry     *e = find_property_entry(h, entry);
    const struct property *row = e == NULL ? NULL : property_by_id(case_property_list(h), e->thing);
    if (row != NULL && strcmp(field->key, "thing") == 0 && e->act > PROPERTY_RELEASED &&
        e->act < PROPERTY_JOINED)
        return json_string(row->name);
    if (e != NULL && e->fen > 0 && strcmp(field->key, "value") == 0)
        return money_add_grouped(money_of_fen(e->fen), &text) == GZ_OK
                   ? json_of_bytes(buf_bytes(&text))
                   : NULL;
    return manual_entry_value_text(h, entry->field_values, field);
}

/* The row's line leaves out what the page shows elsewhere, and the labels that a value implies. */
static enum gz_err summarise_entry(const struct loan_history *h, const struct manual_entry *entry,
                                   struct buf *out)
{
    struct bytes rest = bytes_str(entry->form->field_list);
    /* An import only presumes that an undated decision has taken effect. */
    if (entry->kind == EVENT_EFFECTIVE && entry->on.year == 0)
        TRY(buf_add_str(out, "如尚未生效，请撤销本条"));
    for (struct manual_form_field_spec at; manual_entry_form_next_field(&rest, &at);) {
        const char *key = at.definition->key;
        if (is_listed("on code suit court parties notes things kind served_by", key)) continue;
        DEFER(json_unref) json_t *value = show_value(h, entry, at.definition);
        if (value == NULL) continue;
        const bool is_plain =
            is_listed("case_no party thing measure how result way fee_kind outcome rank", key);
        TRY(buf_add_all(out, out->n == 0 ? "" : "，", is_plain ? "" : at.label, is_plain ? "" : " ",
                        json_string_value(value)));
    }
    return GZ_OK;
}

/* The terms of an 执行和解 stand on the row of the measure that they belong to. */
static enum part part_of_entry(const struct timeline *t, const struct manual_entry *entry)
{
    const loan_event_set decisions = ON(DECIDED) | ON(APPEAL_DECIDED) | ON(SETTLEMENT_SERVED);
    if (decisions & ON_KIND(entry->kind)) return PART_JUDGMENT;
    if (entry->kind == EVENT_MEASURE && t->suit->part != NULL) {
        const struct loan_event *agreed = enforcement_agreement_of(t->history, t->suit).measure;
        if (agreed != NULL && agreed->record != NULL && strcmp(agreed->record, entry->record) == 0)
            return PART_AGREEMENT;
    }
    return part_of_stage(suit_progress_stage_of_code(
        entry->kind == EVENT_WAIVED ? entry->code : entry->form->event));
}

/* The court's receipt is entered as a payment that states neither a sum nor a voucher. */
static bool is_receipt_for_voucher(const struct timeline *t, const struct manual_entry *entry)
{
    if (entry->kind != EVENT_FEE_PAID || entry->voucher[0] != 0 || entry->sum.fen != 0 ||
        entry->sum.overpaid != 0)
        return false;
    int32_t paid = 0, noticed = 0;
    POOL_EACH(e, t->offer->loan->manual_entries) {
        const int32_t day = days_since_1970_or_zero(e->on);
        if (e->state != ENTERED_IN_FORCE || strcmp(e->suit, entry->suit) != 0 ||
            day > days_since_1970_or_zero(entry->on))
            continue;
        if (e->kind == EVENT_FEE_PAID && e->voucher[0] != 0 && day > paid) paid = day;
        if (e->kind == EVENT_FEE_DUE && day > noticed) noticed = day;
    }
    return paid != 0 && paid >= noticed;
}

/* An undated filing or application tells nothing beside the dated case number that it led to,
 * unless staff are asked for its day. */
static bool is_implied_by_numbering(const struct timeline *t, const struct manual_entry *entry)
{
    if (date_is_known(entry->on) ||
        (entry->kind != EVENT_FILED && entry->kind != EVENT_ENFORCEMENT))
        return false;
    const enum loan_event_kind numbering =
        entry->kind == EVENT_FILED ? EVENT_ACCEPTED : EVENT_ENFORCEMENT_NUMBERED;
    const unsigned day = entry->kind == EVENT_FILED ? UNKNOWN_FILING : UNKNOWN_APPLICATION;
    if (unknown_days_needed(t->history, entry->suit) & day) return false;
    POOL_EACH(other, t->offer->loan->manual_entries)
        if (other->kind == numbering && other->state == ENTERED_IN_FORCE &&
            date_is_known(other->on) && strcmp(other->suit, entry->suit) == 0)
            return true;
    return false;
}

/* The title of a freeze's form lists all that the form is for. Its row says which it was. */
static const char *name_freeze(const struct loan_history *h, const struct manual_entry *entry)
{
    const struct property_entry *e = find_property_entry(h, entry);
    return e == NULL ? entry->form->title : property_freeze_word(e->kind, e->name);
}

static void add_entry_row(struct timeline *t, const struct manual_entry *entry)
{
    DEFER(wiped_buf_fini) struct buf    says = {0};
    DEFER(pool_fini) struct memory_pool texts = {0};
    const bool                          is_hearing = entry->kind == EVENT_HEARING;
    const loan_event_set milestones = ON(ACCEPTED) | ON(DECIDED) | ON(APPEAL_DECIDED) |
                                      ON(SETTLEMENT_SERVED) | ON(ENFORCEMENT) |
                                      ON(ENFORCEMENT_NUMBERED) | ON(ENFORCEMENT_ENDED);
    const bool is_void = entry->state != ENTERED_IN_FORCE && entry->state != ENTERED_AWAITS_REVIEW;
    const struct loan_event hearing =
        is_hearing ? manual_entry_to_event(entry->field_values, &texts) : (struct loan_event){0};
    if (!is_hearing) t->pool.has_failed |= summarise_entry(t->history, entry, &says) != GZ_OK;
    const bool is_moved = is_hearing && is_moved_hearing(t, entry);
    const bool is_milestone = is_hearing ? !is_moved && !is_superseded_hearing(t, hearing.until)
                                         : (milestones & ON_KIND(entry->kind)) != 0;
    json_t    *what = is_hearing ? json_string(is_moved ? "原定开庭（已改期）" : "排定开庭")
                      : is_receipt_for_voucher(t, entry) ? json_string("收到法院收据")
                      : entry->kind == EVENT_PRESERVED ? json_string(name_freeze(t->history, entry))
                                                       : manual_entry_title_json(entry);
    /* A ledger may have no more than that word as the asset's name. */
    if (bytes_eq(buf_bytes(&says), json_string_bytes(what))) says.n = 0;

    add_row(t, (struct timeline_row){
                   part_of_entry(t, entry), is_hearing ? hearing.until : entry->on,
                   place_of_entry(t->history, entry), .is_milestone = is_milestone,
                   .is_routine = is_void || is_implied_by_numbering(t, entry),
                   .shown = JSON_OBJECT_OF(
                       PUT("key", entry->record), PUT("what", what), PUT("says", buf_bytes(&says)),
                       PUT_IF(hearing.time.n > 0, "hour", hearing.time),
                       PUT("entry", deadline_view_entry_json(t->in->db, t->offer, entry)))});
}

static void add_entry_rows(struct timeline *t)
{
    POOL_EACH(entry, t->offer->loan->manual_entries)
        if (entry->suit[0] == 0 || strcmp(entry->suit, t->in->progress->reference) == 0)
            add_entry_row(t, entry);
}

/* A ledger or a court may tell of a decision's effect, and not of the decision. Its row then comes
 * before all that follows from it. */
static void add_row_for_untold_decision(struct timeline *t)
{
    const char *reference = t->suit->reference;
    int32_t     place = days_since_1970_or_zero(t->offer->loan->today);
    if (!suit_has_known_decision(t->history, reference) && t->suit->part == NULL) return;
    if (confirmed_balance_counts_without_decision(t->history, t->suit)) return;
    POOL_EACH(row, t->rows) {
        if (row->part < PART_JUDGMENT || row->is_routine) continue;
        if (row->part == PART_JUDGMENT && row->is_milestone) return;
        if (row->place < place) place = row->place;
    }
    const struct date on = unknown_days_decision_date(t->history, reference);
    const bool        is_agreed =
        suit_summarise_decision(t->history, reference).document_kind == DECIDED_BY_SETTLEMENT;
    /* The decision's stage has a form of its own, unless the suit was imported without the day. */
    const bool is_asked_here =
        on.year == 0 && decision_dates_open_kind(t->history, reference) == DECIDED_BY_UNKNOWN;
    DEFER(json_unref) json_t *known = JSON_OBJECT_OF(PUT("suit", reference));
    add_row(t, (struct timeline_row){
                   PART_JUDGMENT, on, place - 1, .is_milestone = true,
                   .shown = JSON_OBJECT_OF(
                       PUT("key", "decision"), PUT("what", is_agreed ? "调解" : "裁判"),
                       PUT_IF(is_asked_here, "acts",
                              buttons_to_enter_named_events_json(
                                  t->offer, is_agreed ? "settlement_served" : "decided", known)))});
}

/* --- money ------------------------------------------------------------------------------------ */

static enum gz_err describe_split(struct payment_breakdown p, struct buf *out)
{
    const struct {
        const char *name;
        int64_t     fen;
    } parts[] = {
        {"费用", p.costs}, {"利息", p.interest}, {"本金", p.principal}, {"多收", p.excess}};
    for (size_t i = 0; i < COUNT_OF(parts); i++) {
        if (parts[i].fen == 0) continue;
        TRY(buf_add_all(out, out->n == 0 ? "" : "，", parts[i].name, " "));
        TRY(money_add_grouped(money_of_fen(parts[i].fen), out));
    }
    return GZ_OK;
}

/* A repayment is a record of the loan, and is corrected where the loan's records are. */
static json_t *links_to_repayment(const struct timeline *t, const char *record)
{
    POOL_EACH(m, t->suit->received_payments)
        if (strcmp(m->record, record) == 0 &&
            (m->is_staff_entered_transfer || m->other_contract != NULL))
            return json_array();
    DEFER(json_unref) json_t *to =
        json_sprintf("/loans/%s?record=%s&back=/suits/%s", t->offer->loan->facts.matter, record,
                     t->suit->reference);
    return json_pack(
        "[o]", ui_action_button_json(&(struct ui_action_button){
                   "record", .name = "查看或更正还款记录", .link_path = json_string_value(to)}));
}

static void add_receipt_row(struct timeline *t, const struct suit_recovered_payment *m)
{
    DEFER(wiped_buf_fini) struct buf says = {0};
    const int64_t                    counted = payment_breakdown_total(m->parts);
    const struct received_payment   *placed = booked_payments_find(t->suit, m->record);
    if (m->payer[0] != 0) t->pool.has_failed |= buf_add_all(&says, "付款人", m->payer) != GZ_OK;
    /* The contract's split of such a payment might contradict the paper. */
    if (placed == NULL || (placed->place != PAYMENT_IN_PAPER && placed->place != PAYMENT_ASKED))
        t->pool.has_failed |= describe_split(m->parts, &says) != GZ_OK;
    if (counted > 0 && m->in_doubt > 0)
        t->pool.has_failed |= buf_add_str(&says, "；另有可能重复的 ") != GZ_OK ||
                              money_add_grouped(money_of_fen(m->in_doubt), &says) != GZ_OK;
    const bool  is_for_fees = strcmp(m->way, COSTS_FROM_PAYER) == 0;
    const char *what = m->is_in_kind                           ? "以物抵债"
                       : strcmp(m->way, MONEY_FROM_COURT) == 0 ? "收到执行款"
                       : is_for_fees                           ? "收到费用"
                                                               : "收到还款";
    add_row(
        t, (struct timeline_row){
               PART_MONEY, m->on,
               .shown = JSON_OBJECT_OF(
                   PUT("key", m->record), PUT("what", what), PUT("says", buf_bytes(&says)),
                   PUT("amount", money_of_fen(counted > 0 ? counted : m->in_doubt)),
                   PUT_IF_ANY("parts", m->part_names),
                   PUT_IF(counted == 0, "uncounted", "可能重复，暂不计入收回"),
                   PUT_IF_ANY("place", placed == NULL ? "" : payment_places_label(t->suit, placed)),
                   PUT_IF(m->is_in_kind, "uncounted", "不计入现金收回"),
                   PUT("acts", is_for_fees ? json_array() : links_to_repayment(t, m->record)))});
}

static void add_stated_cash_row(struct timeline *t, struct date on, const char *what,
                                int64_t cash_fen)
{
    char        digits[MONEY_TEXT_SIZE];
    json_t     *amount = json_sprintf("%s%s", cash_fen < 0 ? "-" : "",
                                      money_encode(money_of_fen(llabs(cash_fen)), digits));
    const char *says =
        cash_fen > 0 ? "未逐笔列出" : "所列回款合计多于台账的累计收回，请核对是否重复登记";
    add_row(t, (struct timeline_row){
                   PART_MONEY, on,
                   .shown = JSON_OBJECT_OF(PUT("key", json_sprintf("cash-%zu", t->rows.n)),
                                           PUT("what", what), PUT("says", says),
                                           PUT("amount", amount))});
}

static bool is_total_of_suit(const struct timeline *t, const struct voucher_record *r)
{
    const struct loan_facts *f = &t->offer->loan->facts;
    return record_is_current_and_of_kind(f, r, TOTALS_KIND) &&
           bytes_equal_c_string(loan_field_value(f, r, "suit"), t->suit->reference);
}

static bool has_typed_total(const struct timeline *t)
{
    const struct loan_facts *f = &t->offer->loan->facts;
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++)
        if (is_total_of_suit(t, r) && !voucher_is_imported(r)) return true;
    return false;
}

/* What the sheet of that day has stated beyond the receipts until then. */
static int64_t cash_of_sheet(const struct timeline *t, struct date on)
{
    const struct loan_facts *f = &t->offer->loan->facts;
    struct money             total = money_of_fen(0);
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++)
        if (is_total_of_suit(t, r) &&
            bytes_equal_c_string(loan_field_value(f, r, "recovered_until"),
                                 iso_date_text_of(on).text))
            (void)money_decode(loan_field_value(f, r, "recovered"), &total);
    return money_fen(total) - suit_totals_cash_until(t->suit, on);
}

/* The cash that has no row of its own is the first sheet's, which keeps its sum if a later one has
 * less. If staff have corrected a total, or the cash includes repayments from before the import, it
 * had arrived before the first rise. */
static struct dated_sum find_first_cash(const struct timeline *t, struct dated_sum rest)
{
    const struct suit_totals *totals = &t->suit->totals;
    const struct dated_sums   rises = totals->ledger.rises;
    if (rises.n > 1 && rest.day == date_to_days(totals->recovered_until) && !has_typed_total(t)) {
        const int64_t stated = cash_of_sheet(t, date_of_days(rises.all[0].day));
        return (struct dated_sum){rises.all[0].day, stated > rest.amount ? stated : rest.amount};
    }
    for (size_t i = 1; i < rises.n; i++)
        if (rises.all[i].amount != 0) return (struct dated_sum){rises.all[i - 1].day, rest.amount};
    return rest;
}

/* The rows add up to the suit's total, which includes the ledger's rises. Its rest is negative if
 * the newest sheet has less than the rises and the receipts together. */
static void add_money_rows(struct timeline *t)
{
    const struct earlier_cash            earlier = suit_totals_earlier_cash(t->history, t->suit);
    int64_t                              rest = earlier.fen;
    const struct suit_recovered_payments payments =
        whole_payments_join_receipts(t->suit, t->suit->receipts, &t->pool);
    POOL_EACH(m, payments) add_receipt_row(t, m);
    POOL_EACH(rise, t->suit->totals.ledger.rises) {
        if (rise->amount == 0) continue;
        rest -= rise->amount;
        add_stated_cash_row(t, date_of_days(rise->day), "台账收回", rise->amount);
    }
    if (!earlier.is_known) return;
    const struct dated_sum first =
        find_first_cash(t, (struct dated_sum){days_since_1970_or_zero(earlier.until), rest});
    if (first.amount > 0) {
        add_stated_cash_row(t, date_of_days(first.day), "此前累计收回", first.amount);
        rest -= first.amount;
    }
    if (rest < 0) add_stated_cash_row(t, earlier.until, "与台账的差额", rest);
}

/* --- balances and other entries about the judgment -------------------------------------------- */

static bool is_ledger_balance(const struct judgment_entry *e)
{
    return judgment_entry_is_in_force(e, ENTRY_IS_BALANCE) && confirmed_balance_is_from_sheet(e);
}

static bool has_later_ledger_balance(const struct suit_in_history *suit,
                                     const struct judgment_entry  *e)
{
    POOL_EACH(later, suit->entries)
        if (later > e && is_ledger_balance(later)) return true;
    return false;
}

static const char *why_balance_is_passed_over(const struct suit_in_history *suit,
                                              const struct judgment_entry  *e)
{
    const struct judged_balance *b =
        balance_verdict_of_day(&suit->judged.balances, days_since_1970_or_zero(e->on));
    if (b == NULL || balance_verdict_counts(b)) return NULL;
    return b->verdict == BALANCE_LAGS ? LAGGING_BALANCE_WORDS "，未采用" : "已核销或转让，未采用";
}

static void add_balance_row(struct timeline *t, const struct judgment_entry *e)
{
    const struct confirmed_balance b = confirmed_balance_of_entry(t->suit, e);
    const char                    *what = is_ledger_balance(e) ? "台账余额"
                                          : b.approval == NULL ? "待复核的余额"
                                                               : "核定的余额";
    const char                    *passed_over = why_balance_is_passed_over(t->suit, e);
    add_row(t, (struct timeline_row){
                   PART_BALANCE, e->on,
                   .is_routine = is_ledger_balance(e) && has_later_ledger_balance(t->suit, e),
                   .shown = JSON_OBJECT_OF(PUT("key", e->record), PUT("what", what),
                                           PUT("amount", money_of_fen(b.total)),
                                           PUT_IF_ANY("says", passed_over))});
}

static void add_judgment_entry_rows(struct timeline *t)
{
    POOL_EACH(e, t->suit->entries) {
        const struct date entered_on = date_in_beijing(e->entered.at);
        if (judgment_entry_is_in_force(e, ENTRY_IS_BALANCE)) add_balance_row(t, e);
        if (e->is_in_force && (e->kind == ENTRY_IS_NO_CHANGE || e->kind == ENTRY_IS_DEDUCTION))
            add_row(t,
                    (struct timeline_row){PART_BALANCE, entered_on,
                                          .shown = JSON_OBJECT_OF(PUT("key", e->record),
                                                                  PUT("what", e->entered.title))});
        if (judgment_entry_is_in_force(e, ENTRY_IS_ASSET_LEAD))
            add_row(t, (struct timeline_row){
                           PART_ENFORCEMENT, entered_on,
                           .shown = JSON_OBJECT_OF(
                               PUT("key", e->record), PUT("what", "财产线索"),
                               PUT("says", json_sprintf("%s：%s", e->party_name, e->asset_lead)))});
    }
}

/* --- memos ------------------------------------------------------------------------------------ */

/* Returns a new string. An edit names the value that it has replaced. */
static json_t *describe_memo(const struct loan_memos *memos, const struct loan_memo *memo)
{
    const struct loan_memo *old = loan_memos_find_value(memos, memo->label, memo);
    if (!memo->is_edit) return json_string(memo->text);
    const char *text = memo->text[0] != 0 ? memo->text : "已清空";
    return old == NULL || old->text[0] == 0 ? json_string(text)
                                            : json_sprintf("%s（原为：%s）", text, old->text);
}

static void add_memo_rows(struct timeline *t)
{
    const struct loan_memos *memos = t->in->memos;
    for (size_t i = memos->n; i-- > 0;) {
        const struct loan_memo *memo = &memos->all[i];
        struct account          author;
        const bool has_author = account_get_by_id(t->in->db, memo->author_id, &author) == GZ_OK;
        const bool is_imported = memo->label[0] != 0 && !memo->is_edit;
        add_row(t,
                (struct timeline_row){
                    PART_MEMO, date_in_beijing((struct time){.s = memo->at_ms / 1000}),
                    .is_routine = is_imported && (memo->is_superseded || memo_page_is_field(memo)),
                    .shown = JSON_OBJECT_OF(
                        PUT("key", json_sprintf("memo-%lld", (long long)memo->id)),
                        PUT("what", memo->label[0] == 0 ? "备注" : memo->label),
                        PUT("says", describe_memo(memos, memo)),
                        PUT_IF(has_author, "by", is_imported ? "台账" : author.person),
                        PUT_IF(date_is_known(memo->due_on), "due_on", memo->due_on),
                        PUT_IF(memo->is_done, "is_done", json_true()),
                        PUT("acts", memo_page_actions_on(t->offer->who, memo)))});
    }
}

/* --- ordering and encoding -------------------------------------------------------------------- */

static int compare_newest_first(const void *left, const void *right)
{
    const struct timeline_row *a = left, *b = right;
    if (a->place != b->place) return a->place > b->place ? -1 : 1;
    if (a->part != b->part) return a->part > b->part ? -1 : 1;
    return a->number > b->number ? -1 : 1;
}

/* A stage's state stands on its newest milestone, or else on its newest row. */
static void choose_row_for_stage(struct timeline *t, enum part stage)
{
    struct timeline_row *chosen = NULL;
    POOL_EACH(row, t->rows) {
        if (row->part != stage || row->is_routine) continue;
        if (chosen == NULL || (row->is_milestone && !chosen->is_milestone)) chosen = row;
    }
    if (chosen != NULL) chosen->shows_stage = true;
}

static enum gz_err append_row_json(const struct timeline_row *row, json_t *list)
{
    const bool is_stage = row->part < PART_MONEY;
    json_t    *standing = JSON_OBJECT_OF(PUT("kind", is_stage ? "event" : part_codes[row->part]),
                                         PUT_IF(row->on.year != 0, "on", row->on),
                                         PUT_IF(row->is_routine, "is_routine", json_true()),
                                         PUT_IF(row->shows_stage, "stage", part_codes[row->part]));
    if (json_object_update_new(row->shown, standing) != 0) return GZ_MEMORY;
    return json_append(list, json_incref(row->shown));
}

json_t *case_timeline_json(const struct case_timeline_inputs *in)
{
    const struct deadline_action_context *offer = &in->progress->action_context;
    DEFER(json_unref) json_t             *list = json_array();
    DEFER(timeline_fini) struct timeline  t = {
        in, offer, offer->loan->history,
        loan_history_suit_by_reference(offer->loan->history, in->progress->reference),
        .owner = json_array()};
    add_docket_rows(&t);
    add_entry_rows(&t);
    if (t.suit->reference[0] != 0) {
        add_row_for_untold_decision(&t);
        add_money_rows(&t);
        add_judgment_entry_rows(&t);
    }
    add_memo_rows(&t);
    if (pool_check_for_failed_allocation(&t.pool) != GZ_OK) return NULL;

    if (t.rows.n > 0) qsort(t.rows.all, t.rows.n, sizeof *t.rows.all, compare_newest_first);
    for (enum part stage = PART_FILING; stage < PART_MONEY; stage++)
        choose_row_for_stage(&t, stage);
    POOL_EACH(row, t.rows)
        if (append_row_json(row, list) != GZ_OK) return NULL;
    return json_incref(list);
}

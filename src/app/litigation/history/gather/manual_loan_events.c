#include "app/litigation/history/gather/manual_loan_events.h"

#include <string.h>

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/course/entered_service.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/course/presumed_effect.h"
#include "app/litigation/history/course/received_decision.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/suit_transfer.h"
#include "app/litigation/history/gather/docket_to_history_events.h"
#include "app/litigation/history/gather/fee_entries.h"
#include "app/litigation/history/gather/property_entries.h"
#include "app/litigation/history/state/member_json.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "base/beijing.h"
#include "base/time.h"
#include "base/wiped_buf.h"
#include "document/imported_record.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "litigation/deadline/deadline_calculation.h"
#include "litigation/judged/appeal_paper.h"

/* --- adding manual entries to the loan's history ---------------------------------------------- */

#define OF_FEES (ON(FEE_DUE) | ON(FEE_PAID))

/* Returns the index at which the event `e` must be inserted in the list. Staff may enter one day's
 * events in any order, so `e` goes before any event of the same suit and day that logically follows
 * it. */
static size_t event_insertion_index(const struct loan_event_list *events,
                                    const struct loan_event      *e)
{
    const loan_event_set later = e->kind == EVENT_FILED              ? ON_ANY
                                 : loan_event_kind_is_in(e, OF_FEES) ? ON_SUIT_ENDS | ON(EFFECTIVE)
                                 : e->kind == EVENT_DECIDED ? ON(DECISION_SERVED) | ON(APPEALED)
                                 : e->kind == EVENT_DECISION_SERVED ? ON(APPEALED)
                                                                    : 0;
    size_t               at = events->n;
    POOL_EACH(other, *events) {
        if (loan_event_days_since_1970(other) != loan_event_days_since_1970(e) ||
            !bytes_eq(other->suit, e->suit))
            continue;
        if (at == events->n && loan_event_kind_is_in(other, later))
            at = (size_t)(other - events->all);
        if (other->choice == APPEAL_REMANDED && e->kind != EVENT_FILED) at = events->n;
    }
    return at;
}

static void insert_event_if_any(struct loan_event_list *events, struct loan_event e)
{
    if (e.kind != EVENT_UNKNOWN)
        loan_event_list_insert(events, event_insertion_index(events, &e), e);
}

static void set_suit_details_from_entry(const struct manual_entry *entry,
                                        const struct loan_event   *event,
                                        struct loan_history       *history)
{
    const struct bytes      court = bytes_str(suit_transfer_court(entry->field_values)),
                            number = bytes_str(entry->case_no);
    const char             *reference = entry->suit;
    struct suit_in_history *suit =
        reference[0] == 0 ? NULL : loan_history_get_or_add_suit(history, reference);
    if (suit == NULL) return;
    suit->is_entered = suit_reference_is_entered(reference);
    suit->is_at_counter |= event->kind == EVENT_FILED;
    if (event->choice == APPEAL_REMANDED) return;
    const bool is_above = event->kind == EVENT_APPEAL_DECIDED;
    if (court.n > 0)
        *(is_above ? &suit->course.appeal_court : &suit->court) =
            pool_copy_string(&history->pool, court);
    if (number.n > 0)
        *(is_above ? &suit->course.appeal_number : &suit->case_number) =
            pool_copy_string(&history->pool, number);
}

static bool is_court_fee_entry(const struct manual_entry *e)
{
    return e->kind == EVENT_FEE_DUE || e->kind == EVENT_FEE_PAID || e->sum.is_part;
}

/* Returns true if the court's refund of its fees is complete, and so ends its deadline. */
static bool apply_refund_entry(const struct manual_entry *e, struct loan_history *history)
{
    struct suit_in_history *suit = loan_history_get_or_add_suit(history, e->suit);
    const struct fee_refund refund = {days_since_1970_or_zero(e->on), e->sum.fen, e->sum.subject};
    if (suit == NULL) return false;
    POOL_APPEND(&history->pool, suit->fee_entered.refunds, &refund);
    return !e->sum.is_part && e->sum.subject != REFUNDS_OUTLAY;
}

/* A move leaves the rest of the refund due, so it ends no deadline. */
static void apply_fee_move(const struct manual_entry *e, struct loan_history *history)
{
    struct suit_in_history *suit = loan_history_get_or_add_suit(history, e->suit);
    const struct dated_sum  move = {days_since_1970_or_zero(e->on), e->sum.fen};
    if (suit != NULL) POOL_APPEND(&history->pool, suit->fee_entered.moves, &move);
}

static bool is_notice_with_sum(const struct manual_entry *e)
{
    return e->kind == EVENT_FEE_DUE && e->sum.fen > 0;
}

/* Returns true if the notice must be added to the loan's history as an event. A fee that the court
 * has reported since outweighs the entered sum. */
static bool apply_fee_notice(const struct manual_entry *e, const struct loan_event *event,
                             struct loan_history *history, struct suit_in_history *suit)
{
    const char *code = pool_copy_string(&history->pool, bytes_str(e->sum.payment_code));
    if (!is_notice_with_sum(e)) {
        fee_notice_apply_to_suit(suit);
        suit->fee_noticed.other_code = code;
        return true;
    }
    if (e->sum.kind != FEE_KIND_FIRST_INSTANCE || money_fen(suit->fee.sum) == 0)
        noticed_fees_add(history, suit,
                         (struct noticed_fee){e->sum.kind, e->on, event->until, e->sum.fen,
                                              e->sum.fen, code, .record = event->record});
    return false;
}

/* Applies a court fee notice or fee payment that staff have entered to its suit. Returns true if
 * the entry must also be added to the loan's history as an event. */
static bool apply_fee_entry(const struct manual_entry *e, const struct loan_event *event,
                            struct loan_history *history)
{
    struct suit_in_history *suit = loan_history_get_or_add_suit(history, e->suit);
    if (suit == NULL) return false;
    if (e->kind == EVENT_FEE_DUE) return apply_fee_notice(e, event, history, suit);
    if (noticed_fees_have_open(&suit->fee_noticed, e->sum.kind))
        return fee_payment_apply_to_notices(history, e->sum, e->on, suit);
    if (e->sum.fen == 0 && e->sum.overpaid == 0)
        insert_event_if_any(&history->events, noticed_fees_release(history, suit));
    const char *voucher = pool_copy_string(&history->pool, bytes_str(e->voucher));
    struct staff_entered_fee_payments *fee = &suit->fee_entered;
    const int64_t                      before = fee_payment_sum_entered(fee);
    struct optional_amount             charged = e->court_fee_charged;
    if (e->sum.kind == FEE_KIND_FIRST_INSTANCE)
        charged = (struct optional_amount){true, money_of_fen(fee->amount + e->sum.fen)};
    if (e->sum.kind > FEE_KIND_FIRST_INSTANCE) {
        const struct fee_payment other = {e->sum.kind, days_since_1970_or_zero(e->on),
                                          .amount = e->sum.fen};
        POOL_APPEND(&history->pool, fee->other_fees, &other);
        /* Accounting enters a voucher for the very notice that its sheet lists. */
        const bool is_from_sheet = voucher[0] != 0 && !e->court_fee_charged.is_known;
        if (!is_from_sheet && !fee_notice_is_for_other_fee(history, suit, e->on)) return false;
        charged = (struct optional_amount){.is_known = true};
    }

    const bool is_event = fee_payment_apply_to_suit(
        history,
        &(struct entered_court_fee_payment){e->on, voucher, charged, money_of_fen(e->sum.overpaid)},
        suit);
    const struct dated_sum paid = {days_since_1970_or_zero(e->on),
                                   fee_payment_sum_entered(fee) - before};
    if (paid.amount > 0) POOL_APPEND(&history->pool, fee->payments, &paid);
    return is_event;
}

static enum gz_err flag_domicile_differing_from_docket(const struct loan_event *entered,
                                                       struct loan_history     *history)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(buf_add_all(
        &text, "法院登记",
        loan_history_party_by_key(history, loan_event_text_as_c_string(entered->party))->label,
        "在内地有住所，与本行的登记不同。"));
    discrepancy_add_to_history(history,
                               (struct discrepancy_to_verify){
                                   CHECK_DOMICILE, pool_copy_string(&history->pool, entered->suit),
                                   entered->record, .since = entered->on},
                               buf_bytes(&text));
    return GZ_OK;
}

static void add_reviewer_answer_to_history(const struct manual_entry *e,
                                           struct loan_history       *history)
{
    const struct manual_date_override chosen = {
        pool_copy_string(&history->pool, bytes_str(e->related_record)),
        pool_copy_string(&history->pool, bytes_str(e->overruled_court_dates))};
    const struct bytes about = bytes_str(chosen.entry_record);
    if (e->review == REVIEW_PREFERS_MANUAL_ENTRY)
        POOL_APPEND(&history->pool, history->built->date_overrides, &chosen);
    if (e->review == REVIEW_VERIFIED)
        POOL_APPEND(&history->pool, history->built->verified_records, &about);
    POOL_EACH(suit, history->suits)
        if (e->review == REVIEW_CONFIRMS_SHORTFALL && strcmp(suit->reference, e->suit) == 0)
            suit->difference = (struct optional_amount){true, e->shortfall};
}

/* Returns false while the publication's period runs. A judgment's is then a remark, from which the
 * defendant's phone has his last day to appeal. */
static bool apply_publication_entry(const json_t *entry, struct loan_event *event,
                                    struct loan_history *history)
{
    const struct loan_event typed = *event;
    const bool              is_too_early = entered_service_is_too_early(history, entry, event);
    *event = entered_service_add_period(history, entry, typed);
    const bool is_in_doubt = loan_event_kind_is_in(event, ON(DECISION_SERVED) | ON(FINAL_SERVED)) &&
                             (is_too_early || entered_service_doubts_effect(history, event));
    POOL_EACH(suit, history->suits)
        if (is_in_doubt && bytes_equal_c_string(event->suit, suit->reference))
            debt_stop_add(history, suit,
                          (struct debt_stop){
                              STOP_EARLY_SERVICE, typed.on, event->record,
                              is_too_early ? "请更正本行登记的送达：选择送达方式，公告的填刊登日。"
                                           : "按本行登记的公告，生效日过早：请核对这两个日期。"});
    const int32_t day = loan_event_days_since_1970(event);
    if (day <= days_since_1970_or_zero(history->day)) return true;
    if (history->look_again.year == 0 || day < date_to_days(history->look_again))
        history->look_again = event->on;
    if (typed.kind == EVENT_DECISION_SERVED) loan_event_list_add(&history->remarks, typed);
    return false;
}

/* A result that its paper contradicts counts as not stated, unless staff have given a reason. */
static enum gz_err hold_result_against_paper(const struct manual_entry *entry,
                                             struct loan_event *event, struct loan_history *history)
{
    struct suit_in_history *suit = loan_history_get_or_add_suit(history, entry->suit);
    if (suit == NULL) return GZ_MEMORY;
    const enum docket_entry_outcome says =
        reported_appeal_paper_says(suit, event, entry->paper_says);
    if (event->choice == APPEAL_UPHELD) suit->course.appeal_paper_says = says;
    if (entry->has_result_reason) return GZ_OK;
    if (!appeal_paper_contradicts(says, reported_appeal_result_of(event))) return GZ_OK;
    event->choice = CHOICE_NONE;
    suit->course.appeal_paper_says = says;
    suit->course.is_result_asked = true;
    return GZ_OK;
}

static enum gz_err add_manual_entry_to_history(const struct manual_entry *recorded,
                                               struct loan_history       *history)
{
    DEFER(wiped_buf_fini) struct buf    why = {0};
    DEFER(pool_fini) struct memory_pool scratch = {0};
    DEFER(json_unref) json_t           *entry = NULL;
    const enum gz_err e = parse_stored_manual_entry(history, recorded->field_values, &entry, &why);
    if (e != GZ_OK) return e == GZ_MALFORMED ? GZ_OK : e;
    struct loan_event event = manual_entry_to_event(entry, &scratch);
    event.record = pool_copy_string(&history->pool, bytes_str(recorded->record));
    TRY(pool_check_for_failed_allocation(&scratch));
    if (event.kind == EVENT_FILED && event.suit.n == 0) return GZ_OK;
    if (recorded->on.year == 0) unknown_days_mark_event(&event);
    if (event.kind == EVENT_APPEAL_DECIDED)
        TRY(hold_result_against_paper(recorded, &event, history));
    if (loan_event_kind_is_in(&event, ON_ENFORCEMENT_STEPS)) {
        loan_event_list_add(&history->enforcement_steps, event);
        return GZ_OK;
    }
    if (entered_service_is_publication(event.kind, entry) &&
        !apply_publication_entry(entry, &event, history))
        return GZ_OK;
    /* If the court's docket states the party's domicile, that overrides the manual entry. The
     * docket's events are already in the history at this point. */
    const struct loan_event *domicile =
        event.kind == EVENT_ABROAD ? suit_party_domicile_event(history, event.suit, event.party)
                                   : NULL;
    if (domicile != NULL)
        return domicile->kind == EVENT_MAINLAND
                   ? flag_domicile_differing_from_docket(&event, history)
                   : GZ_OK;
    const bool is_remark = unknown_days_is_remark(&event) || event.kind == EVENT_ASKED ||
                           recorded->state == ENTERED_AWAITS_REVIEW;
    struct loan_event_list *list = is_remark ? &history->remarks : &history->events;
    set_suit_details_from_entry(recorded, &event, history);
    received_decision_add_from_entry(recorded, history);
    POOL_EACH(suit, history->suits)
        if (event.kind == EVENT_SETTLEMENT_SERVED && !is_remark &&
            bytes_equal_c_string(event.suit, suit->reference))
            suit->built->settlement_signature_record = event.record;
    if (loan_event_kind_is_in(&event, OF_FEES) && !apply_fee_entry(recorded, &event, history))
        return GZ_OK;
    if (event.kind == EVENT_REFUNDED && !apply_refund_entry(recorded, history)) return GZ_OK;
    insert_event_if_any(list, event);
    return GZ_OK;
}

/* Adds the manual entries about court fees to the loan's history, in date order. The effect of a
 * fee payment depends on the other events. */
static enum gz_err add_fee_entries_to_history(const struct manual_entries *entries,
                                              struct loan_history         *history)
{
    for (int32_t day = 0, next; day != INT32_MAX; day = next) {
        next = INT32_MAX;
        POOL_EACH(e, *entries)
            if (e->state == ENTERED_IN_FORCE && is_notice_with_sum(e) &&
                days_since_1970_or_zero(e->on) == day)
                TRY(add_manual_entry_to_history(e, history));
        POOL_EACH(e, *entries) {
            const int32_t own = days_since_1970_or_zero(e->on);
            if (e->state != ENTERED_IN_FORCE || !is_court_fee_entry(e)) continue;
            if (own == day && !is_notice_with_sum(e)) TRY(add_manual_entry_to_history(e, history));
            if (own > day && own < next) next = own;
        }
    }
    POOL_EACH(suit, history->suits)
        insert_event_if_any(&history->events, noticed_fees_finish(history, suit));
    return GZ_OK;
}

/* A suit has the room of its newest summons, in whichever order staff have entered them. */
static void set_rooms_of_hearings(const struct manual_entries *entries,
                                  struct loan_history         *history)
{
    POOL_EACH(e, *entries) {
        if (e->kind != EVENT_HEARING) continue;
        const struct loan_event *newest = suit_last_event_of_kinds(history, e->suit, ON(HEARING));
        const struct bytes       room = json_member_bytes(e->field_values, "room");
        if (room.n == 0 || newest == NULL || newest->record == NULL ||
            strcmp(newest->record, e->record) != 0)
            continue;
        struct suit_in_history *suit = loan_history_get_or_add_suit(history, e->suit);
        if (suit != NULL) suit->course.room = pool_copy_string(&history->pool, room);
    }
}

static void set_courts_of_transferred_suits(const struct manual_entries *entries,
                                            struct loan_history         *history)
{
    POOL_EACH(suit, history->suits) {
        const struct manual_entry *transfer = suit_transfer_find(entries, suit->reference);
        if (transfer == NULL) continue;
        suit->court = pool_copy_string(&history->pool,
                                       bytes_str(suit_transfer_court(transfer->field_values)));
        suit->case_number =
            pool_copy_string(&history->pool, bytes_str(suit_transfer_number(entries, transfer)));
    }
}

static struct date day_of_entering(const struct loan_facts *f, const struct manual_entry *e)
{
    const struct voucher_record *r = loan_record_by_evidence_number(f, bytes_str(e->record));
    return r == NULL ? e->on : date_in_beijing((struct time){.s = r->received_ms / 1000});
}

enum gz_err manual_entries_add_to_history(const struct loan_sources *s,
                                          struct loan_history       *history)
{
    POOL_EACH(e, s->entries) {
        const bool waits = e->state == ENTERED_AWAITS_REVIEW;
        if ((!waits && e->state != ENTERED_IN_FORCE) || is_court_fee_entry(e)) continue;
        if (entered_service_is_publication(e->kind, e->field_values)) continue;
        /* The case's list gives the events of the freezes. */
        if (manual_entry_form_is_about_property(e->form) ||
            (ON_KIND(e->kind) & (ON(PRESERVED) | ON(RELEASED))) != 0)
            continue;
        if (e->review != REVIEW_NONE) add_reviewer_answer_to_history(e, history);
        else if (manual_entry_moves_fee(e) && !waits) apply_fee_move(e, history);
        else if (e->requested_record == NULL) TRY(add_manual_entry_to_history(e, history));
        else if (waits) history->unreviewed_on = day_of_entering(s->facts, e);
    }
    /* These come later, because their period depends on a domicile that may be entered later. */
    POOL_EACH(e, s->entries)
        if (e->state == ENTERED_IN_FORCE &&
            entered_service_is_publication(e->kind, e->field_values))
            TRY(add_manual_entry_to_history(e, history));
    TRY(property_entries_add_manual(history, &s->entries));
    unknown_days_place_events(history);
    TRY(presumed_effect_judge_all(s->facts, &s->entries, history));
    hearing_order_place_undated(s->facts, history);
    set_rooms_of_hearings(&s->entries, history);
    set_courts_of_transferred_suits(&s->entries, history);
    return add_fee_entries_to_history(&s->entries, history);
}

static void place_after_past_hearings(const struct loan_history *h, struct loan_event *undated,
                                      int32_t imported_on)
{
    POOL_EACH(other, h->events) {
        const int32_t held_on = day_of_hearing(other);
        if (!is_hearing_of_same_suit(other, undated) || other->on.year == 0) continue;
        if (held_on >= imported_on || held_on >= day_of_hearing(undated)) continue;
        if (held_on >= loan_event_days_since_1970(undated))
            undated->place = date_of_days(held_on + 1);
    }
}

void hearing_order_place_undated(const struct loan_facts *f, struct loan_history *h)
{
    POOL_EACH(e, h->events) {
        if (e->kind != EVENT_HEARING || e->on.year != 0 || e->record == NULL) continue;
        const struct voucher_record *r = loan_record_by_evidence_number(f, bytes_str(e->record));
        if (r == NULL) continue;
        const struct date imported_on = date_in_beijing((struct time){.s = r->received_ms / 1000});
        place_after_past_hearings(h, e, days_since_1970_or_zero(imported_on));
    }
}

#define ON_APPEAL   (ON(APPEALED) | ON(APPEAL_SERVED) | ON(APPEAL_ACCEPTED) | ON(FINAL_SERVED))
#define LAST(kinds) suit_last_event_of_kinds(p->h, p->suit, kinds)

/* A judgment can be appealed for 15 days after its service, which may itself take weeks.
 * LAW 民事诉讼法#171 */
enum { RECENT_DAYS = 60 };

struct presumption {
    const struct loan_facts     *f;
    const struct manual_entries *entries;
    struct loan_history         *h;
    const char                  *suit;
    const struct manual_entry   *entry;
    struct loan_event           *remark; /* or NULL */
    int32_t                      old_on; /* when the judgment stops being recent; 0 if undated */
};

/* Returns the first record of the suit's entry if that is in force and of these kinds, or NULL. */
static const struct voucher_record *record_if_of_kinds(const struct presumption  *p,
                                                       const struct manual_entry *e,
                                                       loan_event_set             kinds)
{
    if (e->state != ENTERED_IN_FORCE || strcmp(e->suit, p->suit) != 0) return NULL;
    if ((kinds & ON_KIND(e->kind)) == 0) return NULL;
    return loan_record_by_evidence_number(p->f, bytes_str(e->first_record));
}

/* Neither a 调解书 nor an appeal's decision can be appealed.
 * LAW 民事诉讼法#100, LAW 民事诉讼法#182 */
static bool is_final_by_sheet(const struct presumption *p)
{
    POOL_EACH(e, *p->entries)
        if (voucher_is_imported(
                record_if_of_kinds(p, e, ON(SETTLEMENT_SERVED) | ON(APPEAL_DECIDED))))
            return true;
    return false;
}

/* An entry that staff make only after the presumption has begun to count changes nothing, unless
 * its step is itself so recent that a period for appeal may still run. */
static bool is_followed_by_staff(const struct presumption *p)
{
    const struct voucher_record *presumed = record_if_of_kinds(p, p->entry, ON(EFFECTIVE));
    POOL_EACH(e, *p->entries) {
        const struct voucher_record *r =
            record_if_of_kinds(p, e, ON(DECISION_SERVED) | ON_APPEAL | ON(EFFECTIVE));
        if (r == NULL || voucher_is_imported(r)) continue;
        const int32_t entered_on =
            days_since_1970_or_zero(date_in_beijing((struct time){.s = r->received_ms / 1000}));
        if (r < presumed || entered_on < p->old_on) return true;
        if (e->on.year != 0 &&
            entered_on <= presumed_effect_last_day_for_appeal(e->on, DOMICILE_ABROAD))
            return true;
    }
    return false;
}

static bool has_balance_with_delay_interest(const struct presumption *p)
{
    LOAN_RECORD_EACH(r, p->f) {
        struct money delay;
        if (record_is_current_and_of_kind(p->f, r, JUDGMENT_KIND) &&
            bytes_equal_c_string(loan_field_value(p->f, r, "suit"), p->suit) &&
            money_decode(loan_field_value(p->f, r, "delay_interest"), &delay) == GZ_OK &&
            money_fen(delay) > 0)
            return true;
    }
    return false;
}

/* A ledger may count the time to pay from the judgment's day. Such a last day shows no effect. */
static bool is_within_period_for_appeal(const struct presumption *p, struct date day)
{
    const struct date from = loan_event_date(LAST(ON(DECIDED) | ON(DECISION_SERVED)));
    return from.year != 0 &&
           date_to_days(day) <= presumed_effect_last_day_for_appeal(from, DOMICILE_MAINLAND);
}

/* Only a final judgment can be enforced or be overdue. LAW 民事诉讼法#247 */
static bool is_shown_to_be_overdue(const struct presumption *p)
{
    const struct date pay_by = p->remark->until;
    if (pay_by.year != 0 && date_to_days(pay_by) < date_to_days(p->h->day) &&
        !is_within_period_for_appeal(p, pay_by))
        return true;
    return LAST(ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED)) != NULL ||
           has_balance_with_delay_interest(p);
}

/* Whether the entries of staff give the day of effect, or show that there is none to wait for. */
static enum gz_err is_answered_by_staff(const struct presumption *p, bool *out)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    const struct deadline_query      q = {p->h->day, &p->h->events, NULL, p->suit};
    struct judgment_effective_dates  known = {0};
    const enum gz_err                e = judgment_effective_dates_of(&q, &memory, &known);
    if (e != GZ_MALFORMED) TRY(e);
    *out = known.effective_on.year != 0 || suit_appeal_is_pending(p->h, p->suit) ||
           suit_event_ending_without_judgment(p->h, p->suit) != NULL ||
           !suit_has_known_decision(p->h, p->suit);
    return GZ_OK;
}

static bool lacks_receipt(const struct presumption *p)
{
    POOL_EACH(e, p->h->events)
        if (e->kind == EVENT_DECISION_SERVED && bytes_equal_c_string(e->suit, p->suit) &&
            bytes_equal_c_string(e->party, EVENT_BANK))
            return false;
    return LAST(ON_APPEAL | ON(APPEAL_DECIDED)) == NULL;
}

static void look_again_on(struct loan_history *h, int32_t day)
{
    if (day > date_to_days(h->day) &&
        (h->look_again.year == 0 || day < date_to_days(h->look_again)))
        h->look_again = date_of_days(day);
}

static void await_effect(const struct presumption *p)
{
    const struct date decided_on = loan_event_date(LAST(ON(DECIDED)));
    const char       *code = lacks_receipt(p) ? RECEIPT_AWAITED : EFFECT_AWAITED;
    look_again_on(p->h, p->old_on);
    look_again_on(p->h, days_since_1970_or_zero(p->remark->until) + 1);
    *p->remark = (struct loan_event){EVENT_ASKED, decided_on.year != 0 ? decided_on : p->h->day,
                                     .suit = p->remark->suit, .code = bytes_str(code)};
}

static void drop_remark(struct loan_history *h, struct loan_event *remark)
{
    const size_t later_n = (size_t)(h->remarks.all + --h->remarks.n - remark);
    memmove(remark, remark + 1, later_n * sizeof *remark);
}

static enum gz_err judge_presumption(struct presumption *p)
{
    const struct date decided_on = loan_event_date(LAST(ON(DECIDED)));
    bool              is_answered = false;
    if (p->remark == NULL || is_final_by_sheet(p)) return GZ_OK;
    if (decided_on.year != 0) p->old_on = days_since_1970_or_zero(decided_on) + RECENT_DAYS;
    const bool is_followed = is_followed_by_staff(p);
    if (is_followed) TRY(is_answered_by_staff(p, &is_answered));
    if (is_answered) drop_remark(p->h, p->remark);
    else if ((is_followed || date_to_days(p->h->day) < p->old_on) && !is_shown_to_be_overdue(p))
        await_effect(p);
    return GZ_OK;
}

enum gz_err presumed_effect_judge_all(const struct loan_facts     *f,
                                      const struct manual_entries *entries, struct loan_history *h)
{
    POOL_EACH(e, *entries)
        if (presumed_effect_is_entry(e))
            TRY(judge_presumption(&(struct presumption){
                f, entries, h, e->suit, e, .remark = presumed_effect_find_remark(h, e->suit)}));
    return GZ_OK;
}

void received_decision_add_from_entry(const struct manual_entry *e, struct loan_history *h)
{
    const struct entry_with_paper *row = find_entry_with_paper(e->kind);
    struct received_decision       scan = {e->scan_record, .on = e->on,
                                           .instance = DECIDED_IN_SECOND_INSTANCE};
    if (e->suit[0] == 0 || (row == NULL && e->kind != EVENT_APPEAL_DECIDED)) return;
    if (row != NULL) scan.instance = row->instance;
    if (row != NULL) scan.kind = row->kind;
    received_decision_add(scan, h, loan_history_get_or_add_suit(h, e->suit));
}

bool unknown_days_is_remark(const struct loan_event *event)
{
    if (!is_undated(event)) return false;
    return loan_event_kind_is_in(event, ON_FIRST_DECISION | ON(APPEAL_DECIDED) | ON(EFFECTIVE));
}

/* The import enters the steps in their order, and a correction takes its entry's place. */
static bool must_move_to(const struct loan_event *e, const struct loan_event *other)
{
    const int32_t later = loan_event_days_since_1970(other) - loan_event_days_since_1970(e);
    const bool    is_same = other->kind == e->kind && bytes_eq(other->asset, e->asset);
    if (!bytes_eq(other->suit, e->suit)) return false;
    if (!is_same && other->asset.n + e->asset.n > 0) return false;
    if (other >= e)
        return later < 0 && (is_same || loan_event_kind_is_in(e, ON(FILED) | ON(ACCEPTED)));
    /* An application restarts a period, so it goes back to the day of effect, its earliest day. */
    return later > 0 || (e->kind == EVENT_ENFORCEMENT && other->kind == EVENT_EFFECTIVE);
}

void unknown_days_place_events(struct loan_history *h)
{
    POOL_EACH(e, h->events) {
        if (!is_undated(e)) continue;
        POOL_EACH(other, h->events)
            if (must_move_to(e, other)) e->place = date_of_days(loan_event_days_since_1970(other));
    }
}

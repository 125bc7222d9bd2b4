#include "app/litigation/history/settle/judgments.h"

#include <string.h>

#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/case_balances.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/suit_fees.h"
#include "app/litigation/history/gather/docket_date_conflicts.h"
#include "app/litigation/history/settle/judged_contract.h"
#include "app/litigation/history/settle/judgment_remainder.h"
#include "app/litigation/history/settle/money_doubts.h"
#include "app/litigation/history/settle/open_stops.h"
#include "app/litigation/history/settle/paper_stops.h"
#include "app/litigation/history/settle/payment_places.h"
#include "app/litigation/history/settle/property_money.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "litigation/suit_field_schema.h"

/* Buying a loan back does not turn the zero of its sale into a payment. */
static bool books_out(const struct loan_entry *e)
{
    if (e->kind != LOAN_KIND_STATUS || e->use != LOAN_USE_COUNTS) return false;
    return loan_entry_text_is(e, LOAN_STATUS, "核销") ||
           loan_entry_text_is(e, LOAN_STATUS, "债权转让");
}

void case_balances_note_facts(const struct loan_calc_result *a, struct loan_history *h,
                              struct suit_in_history *suit)
{
    const struct suit_repayment_filter scope =
        suit_repayment_filter_build(NULL, a, h, suit->reference);
    struct ledger_facts *facts = &suit->judged.ledger;
    *facts = (struct ledger_facts){0};
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        const struct dated_sum waiver = {e->day, fen_waived_on_suit_notes(&scope, e)};
        if (waiver.amount > 0) POOL_APPEND(&h->pool, facts->waivers, &waiver);
        if (books_out(e))
            POOL_APPEND(&h->pool, facts->bookings_out, &(struct dated_sum){.day = e->day});
    }
}

/* Returns the day of the first balance from which a suit without orders runs, or 0. */
static int32_t find_first_balance_day(struct loan_history *h, const struct suit_in_history *suit)
{
    const struct suit_decision_summary j = suit_summarise_decision(h, suit->reference);
    const int32_t                      decided =
        days_since_1970_or_zero(j.appeal_result == RESULT_UNKNOWN ? j.latest_on : j.orders_on);
    int32_t first = 0;
    POOL_EACH(e, suit->entries) {
        if (!judgment_entry_is_in_force(e, ENTRY_IS_BALANCE)) continue;
        const struct confirmed_balance b = confirmed_balance_of_entry(suit, e);
        if (b.approval == NULL || b.restart.day < decided) continue;
        if (e->related_record[0] != 0) first = 0; /* It rests on a part that no longer counts. */
        else if (first == 0 || b.restart.day < first) first = b.restart.day;
    }
    if (first == 0) return 0;
    const struct balance_series judged = case_balances_judge(h, suit, first, NULL, &h->pool);
    POOL_EACH(b, judged)
        if (balance_verdict_counts(b)) return b->day;
    return 0;
}

struct operative_part *confirmed_balance_stand_in(struct loan_history          *h,
                                                  const struct suit_in_history *suit)
{
    const struct suit_decision_summary j = suit_summarise_decision(h, suit->reference);
    const int32_t                      first = find_first_balance_day(h, suit);
    struct operative_part             *p = first == 0 ? NULL : pool_alloc(&h->pool, sizeof *p);
    if (p == NULL) return NULL;
    *p = operative_part_make_empty(j.document_kind == DECIDED_BY_UNKNOWN ? DECIDED_BY_JUDGMENT
                                                                         : j.document_kind);
    p->is_stand_in = p->is_not_due_asked = true;
    p->counted_until = first - 1;
    p->deducted_until = first;
    POOL_EACH(party, h->parties) {
        struct liable_party one = {party->key, party->is_owner ? LIABLE_COLLATERAL : LIABLE_DEBTOR,
                                   .limit = party->max_guarantee_fen};
        if (party->is_guarantor)
            one.liability = party->mode == GUARANTEE_MODE_JOINT ? LIABLE_JOINT : LIABLE_GENERAL;
        if (!party->is_mistaken && suit_has_current_defendant(h, suit->reference, party->key))
            POOL_APPEND(&h->pool, p->liable, &one);
    }
    return p;
}

/* Few ledgers have delay interest, and an empty cell erases nothing. A balance of zero still ends
 * the debt. */
static bool keeps_counted_delay_interest(const struct confirmed_balance *b)
{
    return b->restart.delay_sum == RESTART_DELAY_UNKNOWN && b->total > 0 &&
           confirmed_balance_is_from_sheet(b->entry);
}

static bool has_balance_of_staff(const struct loan_history *h, const struct suit_in_history *suit)
{
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_BALANCE) &&
            !confirmed_balance_is_from_sheet(e) &&
            days_since_1970_or_zero(e->on) >= confirmed_balance_first_day(h, suit) &&
            confirmed_balance_of_entry(suit, e).approval != NULL)
            return true;
    return false;
}

/* A balance from before the decision was known follows the contract, whatever its day. Earlier
 * releases stopped the sum instead, and a reviewer may have kept the balance then. */
static bool gives_way_to_orders(const struct loan_history *h, const struct suit_in_history *suit,
                                const struct judgment_entry *balance)
{
    if (confirmed_balance_is_beside_orders(suit, balance))
        return !suit->part->is_stand_in || has_balance_of_staff(h, suit);
    if (suit->part->is_stand_in) return false;
    const struct debt_stop asked = {
        STOP_NEWER_PART, .source = judgment_current_operative_part(h, suit->reference)->record};
    return identifier_list_contains(suit->balances_before_decision, bytes_str(balance->record)) &&
           !debt_stop_is_harmless(suit, &asked);
}

static struct date day_since_which_interest_stands(const struct judged_balance *b)
{
    if (!b->has_stopped_interest) return (struct date){0};
    while (b->has_stopped_interest) b = b->last;
    return date_of_days(b->day);
}

void confirmed_balance_apply_all(struct loan_history *h, struct suit_in_history *suit)
{
    struct debt_restarts *restarts = &suit->judged.terms.restarts;
    suit->judged.balances = case_balances_judge(h, suit, confirmed_balance_first_day(h, suit),
                                                gives_way_to_orders, &h->pool);
    POOL_EACH(judged, suit->judged.balances) {
        if (!balance_verdict_counts(judged)) continue;
        struct confirmed_balance *b = pool_alloc(&h->pool, sizeof *b);
        if (b == NULL) return;
        *b = *(const struct confirmed_balance *)judged->source;
        b->interest_stopped_on = day_since_which_interest_stands(judged);
        if (restarts->n > 0 && keeps_counted_delay_interest(b))
            b->restart.delay_sum = RESTART_DELAY_AS_COUNTED;
        POOL_APPEND(&h->pool, *restarts, &b->restart);
        suit->judged.balance = b;
        suit->judged.is_unreadable |= b->is_unreadable;
    }
}

void note_in_history_add_transfers(struct loan_history *h, const struct suit_in_history *suit)
{
    struct loan_note_in_history *only = NULL;
    POOL_EACH(note, h->notes) {
        if (!note_in_history_is_claimed(h, suit->reference, note->key)) continue;
        if (only != NULL) return;
        only = note;
    }
    if (only == NULL) return;
    POOL_EACH(m, suit->received_payments) {
        const struct dated_sum unbooked = {days_since_1970_or_zero(m->on),
                                           m->amount - fen_of_payment_in_bank_books(m)};
        if (unbooked.amount > 0) POOL_APPEND(&h->pool, only->balances.money, &unbooked);
    }
    balance_verdict_judge_all(&only->balances);
}

void shared_case_set_payments(struct loan_history *h, struct suit_in_history *suit)
{
    const struct shared_case *c = shared_case_of_suit(h, suit->reference);
    if (c == NULL) return;
    const struct case_loan *loan = shared_case_find_loan(c, suit->reference);
    suit->received_payments = (struct received_payment_list){0};
    POOL_EACH(m, loan->payments)
        received_payment_list_insert(&suit->received_payments, *m, &h->pool);
    POOL_EACH(stop, loan->stops) debt_stop_add(h, suit, *stop);
}

/* A stored operative part names each party by the number that he had when it was entered. */
static void follow_corrected_keys(const struct loan_history *history, struct operative_part *part)
{
    POOL_EACH(one, part->liable) {
        const char *key = party_key_by_number_or_name(history, bytes_str(one->key), BYTES_LIT(""));
        if (key != NULL) one->key = key;
    }
}

void suit_fees_settle(struct loan_history *h, struct suit_in_history *suit)
{
    struct fee_debt_changes     changes = {0};
    struct judgment_debt_terms *terms = &suit->judged.terms;
    suit->fees = suit_fees_calculate(h, suit, &h->pool, &changes);
    terms->fee_changes = changes.fee;
    terms->outlay_changes = changes.outlays;
    /* Each balance that counts has a restart. */
    for (size_t i = 0; i < changes.balances.n && i < terms->restarts.n; i++) {
        terms->restarts.all[i].balances[OWED_COURT_FEE] = changes.balances.all[i].fee;
        terms->restarts.all[i].balances[OWED_OUTLAYS] = changes.balances.all[i].outlays;
    }
}

void suit_fees_settle_undecided(struct loan_history *h)
{
    POOL_EACH(suit, h->suits)
        if (suit->part == NULL) suit_fees_settle(h, suit);
}

/* Sets suit->part to the judgment's current operative part, and suit->judged to its terms and
 * balances. */
static void set_current_operative_part(struct loan_history *history, struct suit_in_history *suit)
{
    const struct judgment_entry *entry = judgment_current_operative_part(history, suit->reference);
    struct judged_debt_inputs   *judged = &suit->judged;
    if (entry != NULL) follow_corrected_keys(history, entry->part);
    suit->part = entry != NULL ? entry->part : confirmed_balance_stand_in(history, suit);
    if (suit->part == NULL) return;
    const int32_t day =
        entry != NULL ? days_since_1970_or_zero(entry->on) : suit->part->deducted_until;
    if (entry == NULL)
        judged->contract.judged = judged_sums_find(suit->part, &(struct pleaded_sums){0});
    *judged = (struct judged_debt_inputs){
        operative_part_debt_terms(suit->part, judged->contract.judged, day, &history->pool),
        .contract = judged->contract,
        .is_unreadable = entry != NULL && entry->is_unreadable,
        .stops = judged->stops,
        .ledger = judged->ledger,
        .is_upholding_contradicted = judged->is_upholding_contradicted};
    judged_contract_apply(&judged->contract, suit->part, &judged->terms);
    confirmed_balance_apply_all(history, suit);
    suit_fees_settle(history, suit);
}

void judgment_add_recovery(struct loan_history *history, const struct received_payment *m,
                           struct judged_debt_inputs *judged)
{
    const char            *key = loan_history_find_party_key(history, bytes_str(m->payer));
    const struct bytes     payer = bytes_str(key == NULL ? "" : key);
    const struct dated_sum paid = {judgment_day_of_recovery(m, judged), m->amount};
    struct payment_target  target = m->target;
    if (paid.day == 0) return;
    target.is_for_costs = strcmp(m->channel, COSTS_FROM_PAYER) == 0;
    POOL_APPEND(&history->pool, judged->recoveries, &paid);
    POOL_APPEND(&history->pool, judged->payers, &payer);
    POOL_APPEND(&history->pool, judged->targets, &target);
    if (history->pool.has_failed) return;
    size_t at = judged->recoveries.n - 1;
    for (; at > 0 && judged->recoveries.all[at - 1].day > paid.day; at--) {
        judged->recoveries.all[at] = judged->recoveries.all[at - 1];
        judged->payers.all[at] = judged->payers.all[at - 1];
        judged->targets.all[at] = judged->targets.all[at - 1];
    }
    judged->recoveries.all[at] = paid;
    judged->payers.all[at] = payer;
    judged->targets.all[at] = target;
}

static void add_recoveries(struct loan_history *history, struct suit_in_history *suit)
{
    if (suit->part == NULL) return;
    POOL_EACH(m, suit->received_payments) judgment_add_recovery(history, m, &suit->judged);
}

/* Which payments the sums allow for depends on their day, and the contract's input on the payments.
 */
static enum gz_err derive_current_operative_part(struct contract_sources sources,
                                                 struct loan_history    *history,
                                                 struct suit_in_history *suit)
{
    const struct judgment_entry *entry = judgment_current_operative_part(history, suit->reference);
    TRY(judged_contract_begin(&sources, history, suit, entry == NULL ? NULL : entry->part));
    set_current_operative_part(history, suit);
    TRY(payment_places_derive(&sources, history, suit));
    add_recoveries(history, suit);
    TRY(loan_history_check_out_of_memory(history));
    return judged_contract_continue(&sources, history, suit);
}

void judgments_restore_suit(struct loan_history *history, struct suit_in_history *suit,
                            struct continued_claim *cached_claim)
{
    judged_contract_restore(history, suit, cached_claim);
    set_current_operative_part(history, suit);
    add_recoveries(history, suit);
}

/* Returns the suit's loan notes that are not settled in the bank's books. The list is allocated in
 * the pool. */
static struct identifier_list unsettled_loan_notes(const struct loan_history *history,
                                                   const char *suit, struct memory_pool *pool)
{
    const struct loan_event *filed = suit_last_event_of_kinds(history, suit, ON(FILED));
    struct identifier_list   notes = {0};
    for (size_t i = 0; filed != NULL && i < filed->notes.n; i++)
        POOL_APPEND(pool, notes, &filed->notes.all[i]);
    const bool is_all = notes.n == 0;
    POOL_EACH(e, history->events) {
        if (is_all && e->kind == EVENT_LENT) POOL_APPEND(pool, notes, &e->note);
        if (e->kind != EVENT_SETTLED) continue;
        size_t kept = 0;
        POOL_EACH(note, notes)
            if (!bytes_eq(*note, e->note)) notes.all[kept++] = *note;
        notes.n = kept;
    }
    return notes;
}

static bool is_enforcement_waived(const struct loan_history *history, const char *suit)
{
    POOL_EACH(e, history->events)
        if (e->kind == EVENT_WAIVED && bytes_equal_c_string(e->code, "enforce") &&
            bytes_equal_c_string(e->suit, suit))
            return true;
    return false;
}

static bool are_all_judgments_paid(const struct loan_history *history)
{
    POOL_EACH(suit, history->suits)
        if (suit->is_judged && suit->paid_on.year == 0) return false;
    return true;
}

/* Sets the day on which the judgment was paid, or else the day from which it can be enforced. A
 * paid judgment's loan notes are marked as settled, at the earliest on the judgment's effective
 * date. */
static enum gz_err set_judgment_payment_dates(struct loan_history    *history,
                                              struct suit_in_history *suit)
{
    struct loan_debt  debt;
    const enum gz_err e = loan_debt_on_day(
        history, (struct debt_suit_and_party_filter){.suit = suit->reference}, history->day, &debt);
    if (e != GZ_OK) return e == GZ_CORRUPT ? GZ_OK : e;
    const bool is_paid = debt.sums.paid_on != OWED_NEVER;
    if (is_paid) suit->paid_on = date_of_days(debt.sums.paid_on);
    struct identifier_list notes = unsettled_loan_notes(history, suit->reference, &history->pool);
    /* A loan without recorded notes counts as one note, which its last paid judgment settles. */
    struct bytes           whole = BYTES_LIT("全部借款");
    if (suit->is_entered && history->notes.n == 0 && (!is_paid || are_all_judgments_paid(history)))
        notes = (struct identifier_list){&whole, 1};
    if ((debt.effective_on.year == 0 && !debt.is_in_force) || notes.n == 0) return GZ_OK;
    if (is_paid) {
        const struct date on = debt.sums.paid_on < days_since_1970_or_zero(debt.effective_on)
                                   ? debt.effective_on
                                   : suit->paid_on;
        POOL_EACH(note, notes)
            loan_event_list_add(&history->events,
                                (struct loan_event){EVENT_SETTLED, on, .note = *note});
    } else if ((debt.sums.total > 0 || debt.stop != NULL || debt.sums.lacks_late_penalty_figures) &&
               loan_debt_latest_pay_by(&debt).year != 0 && !debt.is_sold &&
               !debt_stop_has_cause(suit, STOP_PAY_BY_UNKNOWN) &&
               !is_enforcement_waived(history, suit->reference) &&
               suit_last_event_of_kinds(history, suit->reference,
                                        ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED)) == NULL) {
        suit->enforce_from = loan_debt_first_enforceable_day(&debt);
    }
    return GZ_OK;
}

/* Sets suit->effect_due_on if the effective date of a mediated settlement (调解书) is unknown. A
 * settlement takes effect when the last party signs for its receipt, which many courts do not
 * report. Until that day is known, no instalment is overdue and the time limit for enforcement does
 * not run. */
static enum gz_err flag_settlement_lacking_effective_date(const struct loan_history *history,
                                                          struct suit_in_history    *suit)
{
    const struct suit_decision_summary j = suit_summarise_decision(history, suit->reference);
    const enum decision_document_kind  paper =
        suit->part != NULL ? suit->part->document_kind : j.document_kind;
    struct loan_debt debt;
    if (paper != DECIDED_BY_SETTLEMENT || suit->paid_on.year != 0) return GZ_OK;
    if (unknown_days_of(history, suit->reference) & UNKNOWN_EFFECT) return GZ_OK;
    const enum gz_err e = loan_debt_on_day(
        history, (struct debt_suit_and_party_filter){.suit = suit->reference}, history->day, &debt);
    if (e == GZ_OK && debt.effective_on.year == 0 && !debt.is_all_sold &&
        !debt.is_enforced_with_shortfall)
        suit->effect_due_on = j.latest_on;
    return e == GZ_CORRUPT ? GZ_OK : e;
}

/* Sets the day of death or deregistration (gone_on) of each party that a status record reports as
 * dead or deregistered. A status record that names nobody is about the borrower. */
static void mark_dead_or_deregistered_parties(const struct loan_facts       *f,
                                              const struct loan_calc_result *a,
                                              struct loan_history           *history)
{
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        if (e->kind != LOAN_KIND_STATUS || e->use != LOAN_USE_COUNTS ||
            !(loan_entry_text_is(e, LOAN_STATUS, "死亡") ||
              loan_entry_text_is(e, LOAN_STATUS, "注销")))
            continue;
        const char *key =
            key_of_party_named_in_record(history, f, &f->rows.records[e->record_index]);
        if (key != NULL && key[0] == 0) key = loan_history_borrower_key(history);
        POOL_EACH(party, history->parties)
            if (party->key == key) party->gone_on = date_of_days(e->day);
    }
}

/* Nobody is asked to type the orders of a suit that has a balance, or of an entered one that is
 * over. */
static bool can_do_without_operative_part(struct loan_history          *h,
                                          const struct suit_in_history *suit)
{
    if (suit->part != NULL) return suit->part->is_stand_in && suit->built->court_part == NULL;
    if (!suit->is_entered) return false;
    return suit->difference.is_known ||
           (h->notes.n > 0 && unsettled_loan_notes(h, suit->reference, &h->pool).n == 0);
}

enum gz_err judgments_add_to_history(const struct loan_sources *s, struct loan_history *history)
{
    const struct loan_facts       *f = s->facts;
    const struct loan_calc_result *calculation = s->calculation;
    property_money_add_named(history);
    POOL_EACH(suit, history->suits) {
        const char *reference = suit->reference;
        if (!suit->is_judged) continue;
        later_papers_add_entered(history, suit);
        const struct suit_repayment_filter loan =
            suit_repayment_filter_build(f, calculation, history, reference);
        const struct received_money money =
            suit_collect_received_money(&loan, suit, &history->pool);
        suit->received_payments = money.payments;
        suit->waived_fen = money.waived_fen;
        property_money_follow_sources(case_property_list(history), history, suit);
        shared_case_set_payments(history, suit);
    }
    /* One suit's payments depend on the transfers of later suits, so those are collected first. */
    POOL_EACH(suit, history->suits) {
        const char *reference = suit->reference;
        if (!suit->is_judged) continue;
        judgment_remainder_exclude_payments(history, suit);
        mark_dead_or_deregistered_parties(f, calculation, history);
        case_balances_note_facts(calculation, history, suit);
        note_in_history_add_transfers(history, suit);
        TRY(derive_current_operative_part(
            (struct contract_sources){s, f, .calculation = calculation}, history, suit));
        if (suit->part != NULL && !suit->part->is_stand_in) {
            TRY(date_conflicts_resolve_days_to_pay(
                history, suit, judgment_current_operative_part(history, reference)));
            /* The loop of the judgment: a partial one divides its note, and its payments. */
            TRY(judgment_remainder_split(calculation, history, suit));
            if (judgment_remainder_exists(suit)) {
                set_current_operative_part(history, suit);
                add_recoveries(history, suit);
            }
            TRY(paper_doubts_stop_sum(s, history, suit));
        }
        TRY(compare_staff_and_court_operative_parts(history, suit));
        property_money_add_stored(history, suit);
        if (suit->part != NULL) {
            later_papers_stop_sum(history, suit);
            property_money_add_stops(history, suit);
            enforcement_measure_add_stops(f, history, suit);
            unknown_days_stop_sum(history, suit);
            const struct suit_repayment_filter loan =
                suit_repayment_filter_build(f, calculation, history, reference);
            TRY(money_doubts_stop_sum(&loan, history, suit));
            TRY(debt_stop_resolve_all(history, suit));
            TRY(money_doubts_spare_ended_debt(history, suit));
            /* The loop of the judgment again: a paid one settles its notes. */
            TRY(set_judgment_payment_dates(history, suit));
        }
        court_operative_part_heed_warning(history, suit);
        if (can_do_without_operative_part(history, suit)) suit->part_due_on = (struct date){0};
        TRY(flag_settlement_lacking_effective_date(history, suit));
    }
    return GZ_OK;
}

#include "app/litigation/history/suit_judgment_state.h"

#include "app/litigation/history/shared_case.h"
#include "app/litigation/history/decision_date.h"
#include "app/litigation/history/decision_paper_name.h"
#include "app/litigation/history/enforcement_measure.h"
#include "app/litigation/history/judgment_remainder.h"
#include "app/litigation/history/operative_part_from_court.h"
#include "app/litigation/history/payment_places.h"
#include "app/litigation/history/paper_doubts.h"
#include "app/litigation/history/money_doubts.h"
#include "app/litigation/history/money_received_for_suit.h"
#include "app/litigation/history/case_balances.h"
#include "app/litigation/history/loan_debt.h"
#include "app/litigation/history/judged_contract.h"
#include "app/litigation/history/suit_progress.h"
#include "litigation/suit_field_schema.h"
#include "app/litigation/history/unknown_days.h"
#include "app/litigation/settings/suit_settings.h"
#include "host/json_type_conversions.h"
#include "litigation/case_decisions.h"

/* --- determining when and how a suit was decided ---------------------------------------------- */

static void add_decision(struct docket *d, enum docket_entry_code code,
                         enum docket_entry_outcome result, struct date on)
{
    d->entries[d->n] =
        (struct docket_entry){code, result, .on = on, .file_hash = "", .index = d->n};
    d->n++;
}

/* Returns the day that the court has reported, or else that of the first signature. */
static struct date day_of_mediation(const struct loan_history    *h,
                                    const struct suit_in_history *suit)
{
    struct date first = suit->course.mediated_on;
    if (first.year != 0) return first;
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_SETTLEMENT_SERVED && bytes_equal_c_string(e->suit, suit->reference) &&
            (first.year == 0 || loan_event_days_since_1970(e) < date_to_days(first)))
            first = e->on;
    return first;
}

/* Lists the decisions of the current trial, as the court and the bank's staff together know them. A
 * service shows that a decision exists. */
static void list_known_decisions(const struct loan_history *h, const char *suit, struct docket *d)
{
    const struct suit_in_history *own = loan_history_suit_by_reference(h, suit);
    const struct docket_summary  *course = &own->course;
    const struct date             mediated_on = day_of_mediation(h, own);
    const bool                    has_result =
        course->appeal_result != RESULT_ABSENT && course->appeal_result != RESULT_REMANDED;
    struct date first = loan_event_date(suit_last_event_of_kinds(h, suit, ON(DECIDED)));
    if (first.year == 0)
        first = loan_event_date(suit_last_event_of_kinds(h, suit, ON(DECISION_SERVED)));
    if (first.year != 0) {
        const struct date second =
            has_result ? course->appeal_decided_on
                       : loan_event_date(suit_last_event_of_kinds(h, suit, ON(FINAL_SERVED)));
        const int32_t day = days_since_1970_or_zero(second);
        add_decision(d, DOCKET_DECISION, RESULT_JUDGMENT, first);
        if (day >= days_since_1970_or_zero(first) &&
            (has_result || day > days_since_1970_or_zero(course->remanded_on)))
            add_decision(d, DOCKET_APPEAL_DECISION,
                         has_result ? course->appeal_result : RESULT_ABSENT, second);
    }
    if (mediated_on.year == 0 ||
        days_since_1970_or_zero(mediated_on) < days_since_1970_or_zero(first))
        return;
    if (d->n == 0) add_decision(d, DOCKET_DECISION, RESULT_MEDIATION, mediated_on);
    else add_decision(d, DOCKET_APPEAL_DECISION, RESULT_SETTLED, mediated_on);
}

static struct suit_decision_summary summarise_dated_steps(const struct loan_history *history,
                                                          const char                *suit)
{
    struct docket_entry entries[3];
    struct docket       known = {.entries = entries};
    list_known_decisions(history, suit, &known);
    const struct case_decisions list = case_decisions_read(&known);
    if (list.title.newest_entry == NULL) {
        const struct date on =
            loan_event_date(suit_last_event_of_kinds(history, suit, ON(EFFECTIVE)));
        return (struct suit_decision_summary){on, .first_on = on, .orders_on = on,
                                              .has_first_orders = true};
    }
    const bool is_agreed = list.title.result == RESULT_MEDIATION || list.result == RESULT_SETTLED;
    return (struct suit_decision_summary){list.title.newest_entry->on,
                                          is_agreed ? DECIDED_BY_SETTLEMENT : DECIDED_BY_JUDGMENT,
                                          .is_decided_on_appeal = list.result != RESULT_ABSENT,
                                          .appeal_result = list.result,
                                          .first_on = list.first.newest_entry->on,
                                          .orders_on = list.orders.newest_entry->on,
                                          .has_first_orders =
                                              list.orders.newest_entry == list.first.newest_entry};
}

struct suit_decision_summary suit_summarise_decision(const struct loan_history *history,
                                                     const char                *suit)
{
    if (suit_event_ending_without_judgment(history, suit) != NULL)
        return (struct suit_decision_summary){0};
    struct suit_decision_summary j = summarise_dated_steps(history, suit);
    j.latest_on = j.on;
    j.is_decided = j.on.year != 0;
    if (j.is_decided)
        decision_date_keep_own(history, loan_history_suit_by_reference(history, suit), &j);
    if (!unknown_days_hide_decision(history, suit)) return j;
    j.is_decided = true;
    j.first_on = (struct date){0};
    if (!j.is_decided_on_appeal) j.on = (struct date){0};
    if (unknown_days_hide_settlement(history, suit)) j.document_kind = DECIDED_BY_SETTLEMENT;
    return j;
}

bool suit_judgment_notes(const struct suit_in_history *suit, const char *list, const char *word)
{
    return spaced_list_contains_word(json_member_bytes(suit->judgment_json, list), bytes_str(word));
}

bool suit_appeal_is_pending(const struct loan_history *history, const char *suit)
{
    return suit_judgment_is_appealed(history, suit) && !suit_appeals_are_withdrawn(history, suit) &&
           !suit_summarise_decision(history, suit).is_decided_on_appeal;
}

/* Whether the entered orders are those of a trial before the case went back to the first instance.
 * If both trials ended on one day, only the time of the entry tells. */
static bool belongs_to_earlier_trial(const struct loan_history    *h,
                                     const struct suit_in_history *suit,
                                     const struct judgment_entry *entry, struct date first_on)
{
    const int32_t day = days_since_1970_or_zero(entry->on),
                  first = days_since_1970_or_zero(first_on);
    if (day <= days_since_1970_or_zero(suit->course.remanded_on))
        return day < first || entry->entered.at.s < suit->course.remanded_s;
    if (day >= first) return false;
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_FINAL_SERVED && bytes_equal_c_string(e->suit, suit->reference) &&
            loan_event_days_since_1970(e) >= day && loan_event_days_since_1970(e) < first)
            return true;
    return suit->course.appeal_result != RESULT_ABSENT &&
           days_since_1970_or_zero(suit->course.appeal_decided_on) < first;
}

/* Returns true if the orders that staff entered belong to a decision that has been replaced: a
 * mediated settlement (调解书) by a first-instance judgment, or such a judgment by a settlement. */
static bool belongs_to_replaced_decision(const struct judgment_entry *entry,
                                         struct suit_decision_summary decision)
{
    if (decision.document_kind == DECIDED_BY_UNKNOWN ||
        decision.document_kind == entry->part->document_kind ||
        entry->instance == DECIDED_IN_SECOND_INSTANCE ||
        (decision.is_decided_on_appeal && decision.document_kind != DECIDED_BY_JUDGMENT))
        return false;
    return days_since_1970_or_zero(entry->on) < days_since_1970_or_zero(decision.latest_on) ||
           entry->court_file_digest[0] != 0;
}

const struct judgment_entry *judgment_last_entered_operative_part(
    const struct loan_history *history, const char *suit)
{
    const struct suit_in_history *own = loan_history_suit_by_reference(history, suit);
    const struct judgment_entry  *last = NULL;
    if (own->entries.n == 0) return NULL;
    const struct suit_decision_summary j = suit_summarise_decision(history, suit);
    POOL_EACH(entry, own->entries)
        if (judgment_entry_is_in_force(entry, ENTRY_IS_OPERATIVE_PART) &&
            (j.is_decided_on_appeal || entry->instance != DECIDED_IN_SECOND_INSTANCE))
            last = entry;
    if (last == NULL || belongs_to_replaced_decision(last, j)) return NULL;
    const bool is_first_undated =
        j.first_on.year == 0 && !unknown_days_hide_decision(history, suit);
    const struct date first_on =
        is_first_undated ? summarise_dated_steps(history, suit).first_on : j.first_on;
    return belongs_to_earlier_trial(history, own, last, first_on) ? NULL : last;
}

const struct judgment_entry *judgment_current_operative_part(const struct loan_history *history,
                                                             const char                *suit)
{
    const struct judgment_entry *last = judgment_last_entered_operative_part(history, suit);
    if (last == NULL) return NULL;
    const struct suit_decision_summary j = suit_summarise_decision(history, suit);
    if (j.has_first_orders) return last;
    const bool is_overruled =
        j.appeal_result != RESULT_DATA && strcmp(last->entered.reason, JUDGMENT_UPHELD_REASON) == 0;
    return last->instance == DECIDED_IN_FIRST_INSTANCE || is_overruled ? NULL : last;
}

bool suit_lacks_appeal_result(const struct loan_history *history, const char *suit)
{
    const struct judgment_entry *entry = judgment_current_operative_part(history, suit);
    return entry != NULL && entry->instance == DECIDED_IN_FIRST_INSTANCE &&
           suit_summarise_decision(history, suit).appeal_result == RESULT_UNKNOWN;
}

int32_t judgment_day_of_orders(const struct loan_history *history, const char *suit,
                               const struct judgment_entry *entry)
{
    const struct date first_on = suit_summarise_decision(history, suit).first_on;
    const bool        is_upheld = strcmp(entry->entered.reason, JUDGMENT_UPHELD_REASON) == 0;
    return days_since_1970_or_zero(is_upheld && first_on.year != 0 ? first_on : entry->on);
}

/* --- applying the money received to the operative part ---------------------------------------- */

/* Money in a balance has reduced the debt before that balance replaced it. */
int32_t judgment_day_of_recovery(const struct received_payment   *m,
                                 const struct judged_debt_inputs *judged)
{
    const int32_t of_sums = judged->terms.deducted_until;
    const int32_t newest = judged->balance != NULL ? judged->balance->restart.day : of_sums;
    int32_t       day = received_payment_day_after(m, of_sums);
    if (m->place == PAYMENT_AFTER_SUMS || m->place == PAYMENT_DECLINED)
        return day > newest ? day : newest + 1;
    if (m->place != PAYMENT_IN_BALANCE && m->place != PAYMENT_UNPLACED) return 0;
    if (m->place == PAYMENT_IN_BALANCE && day > newest) day = newest;
    return day > of_sums ? day : 0;
}

const struct dated_sum *judgment_recovery_of_payment(const struct suit_in_history  *suit,
                                                     const struct received_payment *m)
{
    const int32_t own = judgment_day_of_recovery(m, &suit->judged);
    size_t        before = 0;
    POOL_EACH(other, suit->received_payments) {
        const int32_t day = judgment_day_of_recovery(other, &suit->judged);
        before += day != 0 && (day < own || (day == own && other < m));
    }
    return own != 0 && before < suit->judged.recoveries.n ? &suit->judged.recoveries.all[before]
                                                          : NULL;
}

void judgment_add_recovery(struct loan_history *history, const struct received_payment *m,
                           struct judged_debt_inputs *judged)
{
    const char            *key = loan_history_find_party_key(history, bytes_str(m->payer));
    const struct bytes     payer = bytes_str(key == NULL ? "" : key);
    const struct dated_sum paid = {judgment_day_of_recovery(m, judged), m->amount};
    if (paid.day == 0) return;
    POOL_APPEND(&history->pool, judged->recoveries, &paid);
    POOL_APPEND(&history->pool, judged->payers, &payer);
    POOL_APPEND(&history->pool, judged->targets, &m->target);
    if (history->pool.has_failed) return;
    size_t at = judged->recoveries.n - 1;
    for (; at > 0 && judged->recoveries.all[at - 1].day > paid.day; at--) {
        judged->recoveries.all[at] = judged->recoveries.all[at - 1];
        judged->payers.all[at] = judged->payers.all[at - 1];
        judged->targets.all[at] = judged->targets.all[at - 1];
    }
    judged->recoveries.all[at] = paid;
    judged->payers.all[at] = payer;
    judged->targets.all[at] = m->target;
}

/* A stored operative part names each party by the number that he had when it was entered. */
static void follow_corrected_keys(const struct loan_history *history, struct operative_part *part)
{
    POOL_EACH(one, part->liable) {
        const char *key = party_key_by_number_or_name(history, bytes_str(one->key), BYTES_LIT(""));
        if (key != NULL) one->key = key;
    }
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
    suit_fees_settle(history, suit);
    confirmed_balance_apply_all(history, suit);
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

static void decode_judgment_entries(struct suit_in_history *suit, struct memory_pool *pool)
{
    JSON_EACH(stored, json_object_get(suit->judgment_json, "entries")) {
        const struct judgment_entry entry = judgment_entry_decode(stored, pool);
        POOL_APPEND(pool, suit->entries, &entry);
    }
}

void restore_judgment_details_from_json(struct loan_history *history, struct suit_in_history *suit)
{
    decode_judgment_entries(suit, &history->pool);
    JSON_EACH(row, json_object_get(suit->judgment_json, "came_in")) {
        const struct received_payment m = received_payment_restore(row);
        POOL_APPEND(&history->pool, suit->received_payments, &m);
    }
    judged_contract_restore(history, suit);
    set_current_operative_part(history, suit);
    add_recoveries(history, suit);
}

/* --- adding each judgment's payment state to the loan's history ------------------------------- */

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
        if (suit->judgment_json != NULL && suit->paid_on.year == 0) return false;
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

/* Returns the first day whose payments count for the suit: the filing date or, if earlier, the day
 * after the date of the judgment's amounts and after the payments that its claim has counted. */
static int32_t first_day_payments_count_for_suit(const struct loan_history *history,
                                                 const char                *suit)
{
    const int32_t filed =
        loan_event_days_since_1970(suit_last_event_of_kinds(history, suit, ON(FILED)));
    const struct judgment_entry *last = judgment_last_entered_operative_part(history, suit);
    if (last == NULL) return filed;
    const struct payment_places *places = loan_history_suit_by_reference(history, suit)->places;
    int32_t                      counted = last->part->counted_until;
    if (places != NULL && places->last_before_suit > counted) counted = places->last_before_suit;
    return counted != 0 && counted < filed ? counted + 1 : filed;
}

struct suit_repayment_filter suit_repayment_filter_build(const struct loan_facts       *f,
                                                         const struct loan_calc_result *a,
                                                         const struct loan_history     *history,
                                                         const char                    *suit)
{
    const struct loan_event *filed = suit_last_event_of_kinds(history, suit, ON(FILED));
    struct identifier_list   notes = loan_history_suit_by_reference(history, suit)->remainder.notes;
    if (notes.n == 0 && filed != NULL) notes = filed->notes;
    return (struct suit_repayment_filter){f, a, notes,
                                          first_day_payments_count_for_suit(history, suit)};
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
    if (suit->part != NULL) return suit->part->is_stand_in && suit->court_part == NULL;
    if (!suit->is_entered) return false;
    return suit->difference.is_known ||
           (h->notes.n > 0 && unsettled_loan_notes(h, suit->reference, &h->pool).n == 0);
}

enum gz_err judgments_add_to_history(const struct litigation_context *l, const struct loan_facts *f,
                                     struct loaded_suit            *already_loaded,
                                     const struct loan_calc_result *calculation,
                                     struct loan_history           *history)
{
    POOL_EACH(suit, history->suits) {
        const char *reference = suit->reference;
        if (suit->judgment_json == NULL) continue;
        decode_judgment_entries(suit, &history->pool);
        TRY(confirmed_balance_note_undecided(f, suit));
        decision_paper_name_note_unstated(f, suit);
        later_papers_add_entered(history, suit);
        const struct suit_repayment_filter loan =
            suit_repayment_filter_build(f, calculation, history, reference);
        suit_collect_received_money(&loan, suit, &history->pool);
        shared_case_set_payments(history, suit);
    }
    /* One suit's payments depend on the transfers of later suits, so those are collected first. */
    POOL_EACH(suit, history->suits) {
        const char *reference = suit->reference;
        if (suit->judgment_json == NULL) continue;
        judgment_remainder_exclude_payments(history, suit);
        if (suit->waived_fen > 0)
            json_object_set_new(suit->judgment_json, "remitted",
                                json_of_money(money_of_fen(suit->waived_fen)));
        mark_dead_or_deregistered_parties(f, calculation, history);
        case_balances_note_facts(calculation, history, suit);
        note_in_history_add_transfers(history, suit);
        TRY(derive_current_operative_part(
            (struct contract_sources){l, f, calculation, .already_loaded = already_loaded}, history,
            suit));
        if (suit->part != NULL && !suit->part->is_stand_in) {
            TRY(date_conflicts_resolve_days_to_pay(
                history, suit, judgment_current_operative_part(history, reference)));
            TRY(judgment_remainder_split(calculation, history, suit));
            if (judgment_remainder_exists(suit)) {
                set_current_operative_part(history, suit);
                add_recoveries(history, suit);
            }
            TRY(paper_doubts_stop_sum(l, history, suit));
        }
        TRY(compare_staff_and_court_operative_parts(history, suit));
        if (suit->part != NULL) {
            later_papers_stop_sum(history, suit);
            enforcement_measure_add_stops(f, history, suit);
            unknown_days_stop_sum(history, suit);
            const struct suit_repayment_filter loan =
                suit_repayment_filter_build(f, calculation, history, reference);
            TRY(money_doubts_stop_sum(&loan, history, suit));
            TRY(debt_stop_resolve_all(history, suit));
            TRY(money_doubts_spare_ended_debt(history, suit));
            TRY(set_judgment_payment_dates(history, suit));
        }
        TRY(json_put(suit->judgment_json, "came_in",
                     received_payment_list_cache(suit->received_payments)));
        court_operative_part_heed_warning(history, suit);
        if (can_do_without_operative_part(history, suit)) suit->part_due_on = (struct date){0};
        TRY(flag_settlement_lacking_effective_date(history, suit));
    }
    return GZ_OK;
}

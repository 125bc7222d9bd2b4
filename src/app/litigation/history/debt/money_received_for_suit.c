#include "app/litigation/history/debt/money_received_for_suit.h"

#include <string.h>

#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/history/state/upgrade_mark.h"
#include "app/loan/party_named_in_record.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/judged/duplicate_payment.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/loan/note_books.h"

/* LAW 法释〔2014〕8号#3
 * Money normally counts from its arrival. Money from a seizure or an auction counts from the
 * court's ruling instead, but not before the day after the sums. */
int32_t received_payment_day_after(const struct received_payment *m, int32_t sums_day)
{
    const int32_t seized = days_since_1970_or_zero(m->seized_on);
    const int32_t arrived = days_since_1970_or_zero(m->booked_on.year != 0 ? m->booked_on : m->on);
    if (seized == 0 || seized > arrived || arrived <= sums_day) return arrived;
    return seized > sums_day ? seized : sums_day + 1;
}

void received_payment_list_insert(struct received_payment_list *list, struct received_payment m,
                                  struct memory_pool *pool)
{
    POOL_APPEND(pool, *list, &m);
    if (pool->has_failed) return;
    size_t at = list->n - 1;
    for (; at > 0 && days_since_1970_or_zero(list->all[at - 1].on) > days_since_1970_or_zero(m.on);
         at--)
        list->all[at] = list->all[at - 1];
    list->all[at] = m;
}

/* --- converting booked repayments and manually entered transfers to received payments --------- */

bool is_entry_for_claimed_loan_note(const struct suit_repayment_filter *scope,
                                    const struct loan_entry            *e)
{
    if (scope->notes.n == 0) return true;
    return e->note != NULL &&
           identifier_list_contains(scope->notes,
                                    bytes_str(note_asset_or_party_key_from_name(e->note->no).text));
}

static int64_t repayment_total_fen(const struct loan_entry *e)
{
    return loan_entry_numeric_value(e, LOAN_PRINCIPAL) +
           loan_entry_numeric_value(e, LOAN_INTEREST) + loan_entry_numeric_value(e, LOAN_PENALTY) +
           loan_entry_numeric_value(e, LOAN_COMPOUND);
}

static bool repayment_matches_suit_filter(const struct suit_repayment_filter *scope,
                                          const struct loan_entry            *e)
{
    return e->kind == LOAN_KIND_REPAYMENT && e->day >= scope->since_day &&
           (e->use == LOAN_USE_COUNTS || e->use == LOAN_USE_AFTER_CALCULATION_DATE) &&
           is_entry_for_claimed_loan_note(scope, e);
}

int64_t fen_repaid_on_suit_notes(const struct suit_repayment_filter *scope,
                                 const struct loan_entry            *e)
{
    return repayment_matches_suit_filter(scope, e) && !loan_entry_text_is(e, LOAN_CHANNEL, "减免")
               ? repayment_total_fen(e)
               : 0;
}

int64_t fen_waived_on_suit_notes(const struct suit_repayment_filter *scope,
                                 const struct loan_entry            *e)
{
    return repayment_matches_suit_filter(scope, e)
               ? repayment_total_fen(e) - fen_repaid_on_suit_notes(scope, e)
               : 0;
}

/* A typed repayment gives way to the record that the core system reports under its number. What
 * staff have said of it is then said of that record. */
static bool stands_for_record(const struct suit_repayment_filter *scope,
                              const struct received_payment *m, const char *record)
{
    const struct loan_calc_result *a = scope->calculation;
    if (strcmp(m->record, record) == 0) return true;
    for (size_t i = 0; m->transaction_no[0] != 0 && i < a->entries_n; i++) {
        const struct loan_entry *e = &a->entries[i];
        if (e->use == LOAN_USE_DUPLICATE &&
            bytes_equal_c_string(scope->facts->rows.records[e->record_index].id, record))
            return id_numbers_match(loan_entry_text(e, LOAN_TRANSACTION_NO),
                                    bytes_str(m->transaction_no));
    }
    return false;
}

static struct payment_target target_of_repayment(const struct loan_entry *e,
                                                 struct memory_pool      *pool)
{
    const struct claim_split_payment stated = note_books_stated_split(e);
    if (e->note == NULL) return (struct payment_target){0};
    return (struct payment_target){pool_copy_string(pool, e->note->no), money_fen(stated.principal),
                                   money_fen(stated.interest), money_fen(stated.penalty),
                                   .compound = money_fen(stated.compound)};
}

struct received_payment received_payment_from_repayment(const struct suit_repayment_filter *scope,
                                                        const struct loan_entry            *e,
                                                        const struct suit_in_history       *suit,
                                                        struct memory_pool                 *pool)
{
    const struct voucher_record *r = &scope->facts->rows.records[e->record_index];
    const struct bytes           channel = loan_entry_text(e, LOAN_CHANNEL);

    struct received_payment m = {
        .on = date_of_days(e->day),
        .amount = repayment_total_fen(e),
        .channel = channel.n == 0 ? "还款" : pool_copy_string(pool, channel),
        .payer = record_party_display_name(scope->facts, r, pool),
        .transaction_no = pool_copy_string(pool, loan_entry_text(e, LOAN_TRANSACTION_NO)),
        .record = pool_copy_string(pool, r->id),
        .principal = loan_entry_numeric_value(e, LOAN_PRINCIPAL),
        .target = target_of_repayment(e, pool),
        .not_duplicate_record = ""};
    POOL_EACH(entry, suit->entries)
        if (judgment_entry_is_in_force(entry, ENTRY_IS_NOT_DUPLICATE) &&
            entry->transfer_record[0] == 0 && stands_for_record(scope, &m, entry->related_record))
            m.not_duplicate_record = entry->record;
    return m;
}

static struct received_payment received_payment_from_transfer(const struct judgment_entry *e)
{
    return (struct received_payment){e->on,
                                     e->amount,
                                     e->payment_channel,
                                     e->party_name,
                                     e->voucher_no,
                                     e->record,
                                     .is_staff_entered_transfer = true,
                                     .has_scan = e->has_scan,
                                     .seized_on = e->seized_on,
                                     .is_in_kind = strcmp(e->payment_channel, PAID_IN_KIND) == 0,
                                     .measure_record = e->related_record,
                                     .source = e->source,
                                     .source_thing = e->source_thing,
                                     .has_one_limit = e->has_one_limit,
                                     .not_duplicate_record = ""};
}

/* --- detecting payments that appear both in the bank's books and in manual entries ------------ */

static struct reported_payment *convert_payments_for_duplicate_check(
    struct received_payment_list list, struct memory_pool *pool)
{
    struct reported_payment *reported =
        list.n == 0 ? NULL : pool_alloc(pool, list.n * sizeof *reported);
    for (size_t i = 0; reported != NULL && i < list.n; i++) {
        const struct received_payment *m = &list.all[i];
        reported[i] = (struct reported_payment){
            days_since_1970_or_zero(m->on),
            m->amount,
            bytes_str(m->transaction_no),
            bytes_str(m->payer),
            .is_sent_by_payer = duplicate_payment_is_direct_channel(m->channel) ||
                                strcmp(m->channel, COSTS_FROM_PAYER) == 0,
            .is_marked_separate = m->not_duplicate_record[0] != 0,
            .is_in_kind = m->is_in_kind};
    }
    return reported;
}

static enum payment_pairing answer_about_pair(const struct suit_in_history *suit,
                                              const char *transfer, const char *repayment)
{
    POOL_EACH(e, suit->entries)
        if (e->is_in_force && strcmp(e->transfer_record, transfer) == 0 &&
            strcmp(e->related_record, repayment) == 0)
            return e->kind == ENTRY_IS_DUPLICATE ? PAIR_SAID_SAME : PAIR_SAID_APART;
    return upgrade_mark_pairs(&suit->upgrade, transfer, repayment) ? PAIR_SAID_SAME : PAIR_UNASKED;
}

/* Gives each transfer its doubtful and its matching repayments, and takes the matched amounts off
 * the repayments. Money that was booked earlier keeps that day, so entering it raises no debt. */
static void pair_received_money(const struct suit_in_history *suit,
                                struct received_payment_list  transfers,
                                struct received_payment_list repayments, struct memory_pool *pool)
{
    const size_t n = repayments.n;
    if (transfers.n == 0 || n == 0) return;
    const struct reported_payments p = {convert_payments_for_duplicate_check(transfers, pool),
                                        convert_payments_for_duplicate_check(repayments, pool),
                                        transfers.n, n,
                                        pool_alloc(pool, transfers.n * n * sizeof *p.pairs)};
    if (pool->has_failed) return;
    for (size_t i = 0; i < transfers.n * n; i++)
        p.pairs[i] =
            answer_about_pair(suit, transfers.all[i / n].record, repayments.all[i % n].record);
    duplicate_payments_find(&p);
    for (size_t i = 0; i < transfers.n * n; i++)
        if (p.pairs[i] == PAIR_DOUBTFUL)
            POOL_APPEND(pool, transfers.all[i / n].doubtful_repayments, &repayments.all[i % n]);
    for (size_t i = 0; i < n; i++) {
        struct received_payment share = repayments.all[i];
        share.amount = p.repayments[i].duplicate_amount;
        repayments.all[i].amount -= share.amount;
        if (share.amount > 0)
            POOL_APPEND(pool, transfers.all[p.repayments[i].transfer_index].matching_repayments,
                        &share);
    }
    POOL_EACH(m, transfers) {
        const int32_t first = p.transfers[m - transfers.all].booked_day;
        if (first != 0) m->booked_on = date_of_days(first);
    }
}

struct received_money suit_collect_received_money(const struct suit_repayment_filter *scope,
                                                  const struct suit_in_history       *suit,
                                                  struct memory_pool                 *pool)
{
    const struct loan_calc_result *a = scope->calculation;
    struct received_payment_list   transfers = {0}, repayments = {0};
    int64_t                        waived = 0;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        if (!repayment_matches_suit_filter(scope, e)) continue;
        if (loan_entry_text_is(e, LOAN_CHANNEL, "减免")) waived += repayment_total_fen(e);
        else
            received_payment_list_insert(
                &repayments, received_payment_from_repayment(scope, e, suit, pool), pool);
    }
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_MONEY_RECEIVED))
            received_payment_list_insert(&transfers, received_payment_from_transfer(e), pool);
    return (struct received_money){received_payment_list_merge(suit, transfers, repayments, pool),
                                   waived};
}

struct received_payment_list received_payment_list_merge(const struct suit_in_history *suit,
                                                         struct received_payment_list  transfers,
                                                         struct received_payment_list  repayments,
                                                         struct memory_pool           *pool)
{
    struct received_payment_list all = {0};
    pair_received_money(suit, transfers, repayments, pool);
    POOL_EACH(m, repayments)
        if (m->amount > 0) received_payment_list_insert(&all, *m, pool);
    POOL_EACH(m, transfers) received_payment_list_insert(&all, *m, pool);
    return all;
}

int64_t fen_of_payment_in_bank_books(const struct received_payment *m)
{
    int64_t sum = m->is_staff_entered_transfer || m->other_contract != NULL ? 0 : m->amount;
    POOL_EACH(share, m->matching_repayments) sum += share->amount;
    return sum;
}

json_t *received_payment_list_encode(struct received_payment_list list)
{
    DEFER(json_unref) json_t *rows = json_array();
    POOL_EACH(m, list) {
        DEFER(json_unref) json_t *booked = json_array();
        POOL_EACH(share, m->matching_repayments)
            json_array_append_new(booked, JSON_OBJECT_OF(PUT("on", share->on),
                                                         PUT("amount", money_of_fen(share->amount)),
                                                         PUT("record", share->record)));
        json_t *row = JSON_OBJECT_OF(
            PUT("on", m->on), PUT("amount", money_of_fen(m->amount)), PUT("way", m->channel),
            PUT_IF(m->payer[0] != 0, "by", m->payer), PUT_IF(m->has_scan, "scan", m->record),
            PUT_IF_ANY("seized_on", json_of_date_unless_unset(m->seized_on)),
            PUT_IF_ANY("booked_on", json_of_date_unless_unset(m->booked_on)),
            PUT("record", m->record),
            PUT_IF(m->is_staff_entered_transfer, "booked", json_incref(booked)),
            PUT_IF(!m->is_staff_entered_transfer, "principal", money_of_fen(m->principal)),
            PUT_IF(m->not_duplicate_record[0] != 0, "apart", m->not_duplicate_record));
        if (json_array_append_new(rows, row) != 0) return NULL;
    }
    return json_incref(rows);
}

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

/* Returns the first day whose payments count for the suit: the filing date or, if earlier, the day
 * after the date of the judgment's amounts and after the payments that its claim has counted. */
static int32_t first_day_payments_count_for_suit(const struct loan_history *history,
                                                 const char                *suit)
{
    const int32_t filed =
        loan_event_days_since_1970(suit_last_event_of_kinds(history, suit, ON(FILED)));
    const struct judgment_entry *last = judgment_last_entered_operative_part(history, suit);
    if (last == NULL) return filed;
    const struct payment_places *places =
        loan_history_suit_by_reference(history, suit)->built->places;
    int32_t counted = last->part->counted_until;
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

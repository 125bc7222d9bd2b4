#include "app/litigation/history/debt/money_received_for_suit.h"

#include <string.h>

#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/whole_payments.h"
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
        .payment = whole_payment_key(scope->facts, scope->calculation, e, pool),
        .note = pool_copy_string(pool, whole_payment_note_of_part(e)),
        .principal = loan_entry_numeric_value(e, LOAN_PRINCIPAL),
        .target = target_of_repayment(e, pool),
        .not_duplicate_record = ""};
    POOL_EACH(entry, suit->entries)
        if (judgment_entry_is_in_force(entry, ENTRY_IS_NOT_DUPLICATE) &&
            entry->transfer_record[0] == 0 &&
            (whole_payment_is_named_by(entry, &m) ||
             stands_for_record(scope, &m, entry->related_record)))
            m.not_duplicate_record = entry->record;
    return m;
}

static struct received_payment received_payment_from_transfer(const struct judgment_entry *e)
{
    const bool is_in_kind = strcmp(e->payment_channel, PAID_IN_KIND) == 0;
    return (struct received_payment){e->on,
                                     e->amount,
                                     e->payment_channel,
                                     e->party_name,
                                     e->voucher_no,
                                     e->record,
                                     .is_staff_entered_transfer = true,
                                     .has_scan = e->has_scan,
                                     .seized_on = e->seized_on,
                                     .is_in_kind = is_in_kind,
                                     .measure_record = e->related_record,
                                     .confirms = is_in_kind ? "" : e->related_record,
                                     .source = e->source,
                                     .source_thing = e->source_thing,
                                     .has_one_limit = e->has_one_limit,
                                     .not_duplicate_record = ""};
}

/* --- detecting payments that appear both in the bank's books and in manual entries ------------ */

/* A core system may name the court itself as the payer of a court's money. */
static struct reported_payment report_payment(const struct received_payment *m)
{
    const bool is_from_court =
        !m->is_staff_entered_transfer && strcmp(m->channel, MONEY_FROM_COURT) == 0;
    return (struct reported_payment){
        days_since_1970_or_zero(m->on),
        m->amount,
        bytes_str(m->transaction_no),
        bytes_str(is_from_court ? "" : m->payer),
        .is_sent_by_payer = duplicate_payment_is_direct_channel(m->channel) ||
                            strcmp(m->channel, COSTS_FROM_PAYER) == 0,
        .is_marked_separate = m->not_duplicate_record[0] != 0,
        .is_in_kind = m->is_in_kind,
        .is_from_court = is_from_court,
        .confirms_booking = m->is_staff_entered_transfer && m->confirms[0] != 0};
}

static enum payment_pairing answer_about_pair(const struct suit_in_history  *suit,
                                              const struct received_payment *transfer,
                                              const struct received_payment *part)
{
    POOL_EACH(e, suit->entries)
        if (e->is_in_force && strcmp(e->transfer_record, transfer->record) == 0 &&
            whole_payment_is_named_by(e, part))
            return e->kind == ENTRY_IS_DUPLICATE ? PAIR_SAID_SAME : PAIR_SAID_APART;
    return strcmp(transfer->confirms, part->payment) == 0 ||
                   upgrade_mark_pairs(&suit->upgrade, transfer->record, part->record)
               ? PAIR_SAID_SAME
               : PAIR_UNASKED;
}

/* Transfers are held against whole payments. What a pair has in common then goes to the parts. */
struct money_pairing {
    const struct suit_in_history *suit;
    struct received_payment_list  transfers, parts;
    struct reported_payments      wholes;
    struct paired_part {
        size_t  whole;    /* its payment's index in wholes.repayments */
        int64_t unpaired; /* in fen, as are the next two */
        int64_t matched, share;
    }                  *paired;
    struct memory_pool *pool;
};

/* Earlier releases took an answer for each part, and those answers may differ. */
static bool are_paired_together(const struct money_pairing *x, const struct received_payment *a,
                                const struct received_payment *b)
{
    if (!date_is_same(a->on, b->on) || !whole_payment_has_both(a, b) ||
        (a->not_duplicate_record[0] == 0) != (b->not_duplicate_record[0] == 0))
        return false;
    POOL_EACH(t, x->transfers)
        if (answer_about_pair(x->suit, t, a) != answer_about_pair(x->suit, t, b)) return false;
    return true;
}

static void report_whole_payments(struct money_pairing *x)
{
    struct reported_payments *p = &x->wholes;
    POOL_EACH(t, x->transfers) p->transfers[p->transfers_n++] = report_payment(t);
    for (size_t i = 0; i < x->parts.n; i++) {
        const struct received_payment *part = &x->parts.all[i];
        size_t                         first = 0;
        while (first < i && !are_paired_together(x, &x->parts.all[first], part)) first++;
        const size_t whole = first < i ? x->paired[first].whole : p->repayments_n++;
        x->paired[i] = (struct paired_part){whole, .unpaired = part->amount};
        if (first < i) p->repayments[whole].amount += part->amount;
        else p->repayments[whole] = report_payment(part);
    }
    for (size_t t = 0; t < p->transfers_n; t++)
        for (size_t i = 0; i < x->parts.n; i++)
            p->pairs[t * p->repayments_n + x->paired[i].whole] =
                answer_about_pair(x->suit, &x->transfers.all[t], &x->parts.all[i]);
}

/* Returns the fen of a part that are unpaired. It may leave out those that a paid case has counted
 * as money of their own. */
static int64_t free_fen_of_part(const struct money_pairing *x, size_t i, bool spares_marked)
{
    const char *record = x->parts.all[i].record;
    return x->paired[i].unpaired -
           (spares_marked ? upgrade_mark_share(&x->suit->upgrade, record) : 0);
}

/* Takes the parts in the order of their notes, so that the order of their arrival does not decide
 * which note keeps a rest. Returns what is left of `common`. */
static int64_t take_from_parts(const struct money_pairing *x, size_t whole, bool spares_marked,
                               int64_t common)
{
    while (common > 0) {
        size_t next = SIZE_MAX;
        for (size_t i = 0; i < x->parts.n; i++)
            if (x->paired[i].whole == whole && free_fen_of_part(x, i, spares_marked) > 0 &&
                (next == SIZE_MAX || strcmp(x->parts.all[i].note, x->parts.all[next].note) < 0))
                next = i;
        if (next == SIZE_MAX) break;
        const int64_t most = free_fen_of_part(x, next, spares_marked);
        const int64_t taken = common < most ? common : most;
        x->paired[next].share += taken;
        x->paired[next].unpaired -= taken;
        common -= taken;
    }
    return common;
}

/* Sets the parts' shares of `common` fen. A paid case keeps each rest on the part that had it. */
static void share_among_parts(const struct money_pairing *x, size_t whole, int64_t common)
{
    for (size_t i = 0; i < x->parts.n; i++) x->paired[i].share = 0;
    (void)take_from_parts(x, whole, false, take_from_parts(x, whole, true, common));
}

static void add_pairs_to_transfers(const struct money_pairing *x, bool of_doubts)
{
    const struct reported_payments *p = &x->wholes;
    for (size_t pair = 0; pair < p->transfers_n * p->repayments_n; pair++) {
        if (p->shares[pair] == 0 || (p->pairs[pair] == PAIR_DOUBTFUL) != of_doubts) continue;
        struct received_payment *transfer = &x->transfers.all[pair / p->repayments_n];
        share_among_parts(x, pair % p->repayments_n, p->shares[pair]);
        for (size_t i = 0; i < x->parts.n; i++) {
            struct received_payment part = x->parts.all[i];
            if (x->paired[i].whole != pair % p->repayments_n) continue;
            if (of_doubts) {
                part.doubted = x->paired[i].share;
                POOL_APPEND(x->pool, transfer->doubtful_repayments, &part);
            } else if (x->paired[i].share > 0) {
                part.amount = x->paired[i].share;
                x->paired[i].matched += part.amount;
                POOL_APPEND(x->pool, transfer->matching_repayments, &part);
            }
        }
    }
}

/* Gives each transfer its doubtful and its matching repayments, and takes the matched amounts off
 * the repayments. Money that was booked earlier keeps that day, so entering it raises no debt.
 * Nobody is asked about a case that was paid before the upgrade. */
static void pair_received_money(const struct suit_in_history *suit,
                                struct received_payment_list  transfers,
                                struct received_payment_list repayments, struct memory_pool *pool)
{
    DEFER(pool_fini) struct memory_pool scratch = {0};
    const size_t                        n = repayments.n, pairs_n = transfers.n * n;
    if (pairs_n == 0) return;
    struct money_pairing x = {suit,
                              transfers,
                              repayments,
                              {pool_alloc(&scratch, transfers.n * sizeof *x.wholes.transfers),
                               pool_alloc(&scratch, n * sizeof *x.wholes.repayments),
                               .pairs = pool_alloc(&scratch, pairs_n * sizeof *x.wholes.pairs),
                               .shares = pool_alloc(&scratch, pairs_n * sizeof *x.wholes.shares)},
                              pool_alloc(&scratch, n * sizeof *x.paired),
                              pool};
    pool->has_failed |= scratch.has_failed;
    if (pool->has_failed) return;
    report_whole_payments(&x);
    duplicate_payments_find(&x.wholes);
    add_pairs_to_transfers(&x, false);
    if (!upgrade_mark_is_paid(&suit->upgrade)) add_pairs_to_transfers(&x, true);
    for (size_t i = 0; i < n; i++) repayments.all[i].amount -= x.paired[i].matched;
    POOL_EACH(m, transfers) {
        const int32_t first = x.wholes.transfers[m - transfers.all].booked_day;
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

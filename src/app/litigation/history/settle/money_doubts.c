#include "app/litigation/history/settle/money_doubts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/debt/case_balances.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/history/settle/payment_places.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "litigation/judged/duplicate_payment.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/loan/repeated_repayment.h"
#include "litigation/namesake_party_labels.h"

struct doubt_search {
    const struct suit_repayment_filter *scope;
    struct loan_history                *history;
    struct suit_in_history             *suit;
};

static const struct voucher_record *record_of_entry(const struct doubt_search *x,
                                                    const struct loan_entry   *e)
{
    return &x->scope->facts->rows.records[e->record_index];
}

static bool entry_counts(const struct loan_entry *e)
{
    return e->use == LOAN_USE_COUNTS || e->use == LOAN_USE_AFTER_CALCULATION_DATE;
}

static int64_t entry_fen(const struct loan_entry *e)
{
    return loan_sums_total(loan_sums_of_repayment(e));
}

static bool is_before_start_of_debt(const struct doubt_search *x, int32_t day)
{
    const struct judged_debt_inputs *judged = &x->suit->judged;
    const int32_t                    counted =
        judged->balance != NULL ? judged->balance->restart.day : payment_places_last_day(x->suit);
    return day <= counted || day < x->scope->since_day;
}

/* --- a transfer and a repayment --------------------------------------------------------------- */

static void stop_for_doubtful_pair(const struct doubt_search     *x,
                                   const struct received_payment *transfer,
                                   const struct received_payment *m)
{
    struct debt_stop_key pair;
    (void)snprintf(pair.text, sizeof pair.text, "%s/%s", transfer->record, m->record);
    const struct date later =
        date_to_days(m->on) > date_to_days(transfer->on) ? m->on : transfer->on;
    debt_stop_add(x->history, x->suit,
                  (struct debt_stop){STOP_SAME_MONEY, later, pair.text, SAME_MONEY_ADVICE "。"});
}

/* --- two transfers ---------------------------------------------------------------------------- */

static int64_t undivided_fen(const struct received_payment *m)
{
    return m->divided_amount > 0 ? m->divided_amount : m->amount;
}

static bool is_wholly_booked(const struct received_payment *transfer)
{
    return fen_of_payment_in_bank_books(transfer) == undivided_fen(transfer);
}

/* The form refuses a second equal transfer of one day, unless it has another number. */
static bool may_be_typed_twice(const struct received_payment *a, const struct received_payment *b)
{
    if (!a->is_staff_entered_transfer || !b->is_staff_entered_transfer) return false;
    if (a->is_in_kind || b->is_in_kind) return false;
    if (undivided_fen(a) != undivided_fen(b) || date_to_days(a->on) != date_to_days(b->on))
        return false;
    if (party_labels_differ(bytes_str(a->payer), bytes_str(b->payer))) return false;
    return strcmp(a->transaction_no, b->transaction_no) != 0 &&
           !(is_wholly_booked(a) && is_wholly_booked(b));
}

/* The core system may have booked the court's money on the wrong loan. */
static void stop_for_lost_booking(const struct doubt_search *x, const struct received_payment *m)
{
    if (!m->is_staff_entered_transfer || m->other_contract != NULL || m->confirms[0] == 0 ||
        m->matching_repayments.n + m->doubtful_repayments.n > 0)
        return;
    debt_stop_add(x->history, x->suit,
                  (struct debt_stop){STOP_UNMATCHED_MONEY, m->on, m->confirms,
                                     .detail =
                                         "确认执行款所依据的入账已被冲正或更正，该执行款暂仍计入。"
                                         "不属于本案的，请撤销该执行款。"});
}

static void stop_for_transfer(const struct doubt_search *x, const struct received_payment *m)
{
    const struct received_payment_list doubtful =
        whole_payments_join(m->doubtful_repayments, &x->history->pool);
    POOL_EACH(booked, doubtful) stop_for_doubtful_pair(x, m, booked);
    stop_for_lost_booking(x, m);
    const struct debt_stop stop = {
        STOP_UNMATCHED_MONEY, m->on, m->record,
        .detail = "同一日登记了两笔金额相同的款项，暂按两笔计算。重复的，请撤销其中一笔。"};
    for (const struct received_payment *other = x->suit->received_payments.all; other < m; other++)
        if (may_be_typed_twice(other, m)) {
            debt_stop_add(x->history, x->suit, stop);
            return;
        }
}

/* --- repayments ------------------------------------------------------------------------------- */

static struct repayment_search search_in_books(const struct doubt_search *x)
{
    const struct loan_calc_result *a = x->scope->calculation;
    return (struct repayment_search){a->entries, a->entries_n, SAME_DAYS_BEFORE, SAME_DAYS_AFTER};
}

static const struct loan_entry *earlier_record_of_same_money(const struct doubt_search *x,
                                                             const struct loan_entry   *e)
{
    const struct repayment_search books = search_in_books(x);
    if (fen_repaid_on_suit_notes(x->scope, e) == 0) return NULL;
    for (const struct loan_entry *other = books.entries; other < e; other++)
        if (repeated_repayment_is_possible(&books, e, other)) return other;
    return NULL;
}

/* A reversal that comes before its repayment falsifies nothing. Without the drawdown, however, the
 * repayment may lie in the balance and never come. */
static bool fits_nothing(const struct doubt_search *x, const struct loan_entry *e)
{
    const struct repayment_search books = search_in_books(x);
    if (e->use != LOAN_USE_UNMATCHED_REVERSAL) return e->use == LOAN_USE_UNMATCHED;
    return e->note == NULL || (is_entry_for_claimed_loan_note(x->scope, e) &&
                               repeated_repayment_may_be_reversed(&books, e));
}

static void stop_for_repayment(const struct doubt_search *x, const struct loan_entry *e)
{
    const struct voucher_record *r = record_of_entry(x, e);
    if (is_before_start_of_debt(x, e->day)) return;
    const struct loan_entry *twin = earlier_record_of_same_money(x, e);
    if (twin == NULL && !fits_nothing(x, e)) return;
    const struct debt_stop stop = {
        STOP_UNMATCHED_MONEY, date_of_days(e->day), pool_copy_string(&x->history->pool, r->id),
        .detail = twin == NULL
                      ? "找不到该记录的借据或所冲正的还款，请对照账务核对回款。"
                      : "另有金额或流水号相同的还款，暂均计入。重复的，请在贷款详情页将其中一笔的"
                        "金额更正为 0。"};
    debt_stop_add(x->history, x->suit, stop);
}

/* --- waivers ---------------------------------------------------------------------------------- */

/* An old suit's earlier books may be loaded at any time, and its judgment has allowed for them. */
static bool is_waiver_for_suit(const struct doubt_search *x, const struct loan_entry *e)
{
    return loan_entry_text_is(e, LOAN_CHANNEL, "减免") && !loan_entry_has_field(e, LOAN_REVERSES) &&
           is_entry_for_claimed_loan_note(x->scope, e) &&
           (!x->suit->is_entered || e->day >= x->scope->since_day);
}

static bool changes_waiver(const struct doubt_search *x, const struct loan_entry *e,
                           const struct loan_entry *waiver)
{
    const struct voucher_record *r = record_of_entry(x, e);
    if (e->use == LOAN_USE_REVERSAL)
        return waiver->use == LOAN_USE_REVERSED &&
               id_numbers_match(loan_entry_text(e, LOAN_REVERSES),
                                loan_entry_text(waiver, LOAN_TRANSACTION_NO));
    return bytes_eq(r->corrects, record_of_entry(x, waiver)->id);
}

/* Returns the waiver's newest correction or its reversal, or else its own record. */
static const struct voucher_record *newest_record_about(const struct doubt_search *x,
                                                        const struct loan_entry   *waiver)
{
    const struct loan_calc_result *a = x->scope->calculation;
    const struct loan_entry       *newest = waiver;
    for (const struct loan_entry *e = waiver; e < a->entries + a->entries_n; e++)
        if (changes_waiver(x, e, waiver)) newest = e;
    return record_of_entry(x, newest);
}

/* Evidence numbers ascend with time. */
static bool was_recorded_before(const struct voucher_record *r, const struct judgment_entry *entry)
{
    return bytes_cmp(r->id, bytes_str(entry->record)) < 0;
}

/* A sheet's balance counts only if it has taken the money since the last one. */
static bool was_judged_with(const struct doubt_search *x, int32_t day)
{
    POOL_EACH(b, x->suit->judged.balances)
        if (balance_verdict_counts(b) && b->day >= day)
            return b->last != NULL && b->verdict != BALANCE_IS_CONFIRMED;
    return false;
}

/* Whether the figures from which the debt runs allow for what `r` says about a waiver of `day`. A
 * court cannot have deducted what the bank recorded only after the decision. */
static bool is_in_starting_figures(const struct doubt_search *x, int32_t day,
                                   const struct voucher_record *r)
{
    const struct judged_debt_inputs *judged = &x->suit->judged;
    if (judged->balance != NULL && day <= judged->balance->restart.day)
        return was_recorded_before(r, judged->balance->entry) || was_judged_with(x, day);
    if (day > payment_places_last_day(x->suit) && day >= x->scope->since_day) return false;
    const struct date decided_on =
        suit_summarise_decision(x->history, x->suit->reference).latest_on;
    const struct date recorded_on = date_in_beijing((struct time){.s = r->received_ms / 1000});
    return date_to_days(recorded_on) <= days_since_1970_or_zero(decided_on);
}

/* What a judgment leaves to the contract takes a waiver as the contract's debt always does. */
static bool is_taken_by_remainder(const struct doubt_search *x, const struct loan_entry *e)
{
    const struct suit_in_history *suit = x->suit;
    return judgment_remainder_exists(suit) && e->day > payment_places_last_day(suit) &&
           suit->waived_fen <= suit->part->not_due;
}

static enum gz_err stop_for_waiver(const struct doubt_search *x, const struct loan_entry *e)
{
    DEFER(wiped_buf_fini) struct buf detail = {0};
    const struct voucher_record     *news = newest_record_about(x, e);
    if (is_taken_by_remainder(x, e) || is_in_starting_figures(x, e->day, news)) return GZ_OK;
    const bool was_deducted = is_in_starting_figures(x, e->day, record_of_entry(x, e));
    if (!was_deducted && !entry_counts(e)) return GZ_OK;
    if (was_deducted) TRY(buf_add_str(&detail, "金额有变化的，请核定余额。"));
    else {
        TRY(money_add_grouped(money_of_fen(entry_fen(e)), &detail));
        TRY(buf_add_str(&detail, " 元未从暂计金额中扣除。确已免除的，请核定余额；仅调整账面或"
                                 "已经扣除的，请复核人确认不影响欠款。"));
    }
    TRY(buf_add_byte(&detail, 0));
    const struct debt_stop stop = {
        was_deducted ? STOP_WAIVER_CHANGED : STOP_WAIVER, date_of_days(e->day),
        pool_copy_string(&x->history->pool, news->id), .detail = (const char *)detail.p};
    debt_stop_add(x->history, x->suit, stop);
    return GZ_OK;
}

/* --- newer balances --------------------------------------------------------------------------- */

static bool is_note_of_suit(const struct doubt_search *x, const struct loan_note_in_history *note)
{
    return x->scope->notes.n == 0 ||
           identifier_list_contains(x->scope->notes, bytes_str(note->key));
}

/* Returns the principal that the books give the suit's notes on a day. */
static int64_t booked_principal(const struct doubt_search *x, int32_t day)
{
    int64_t sum = 0;
    POOL_EACH(note, x->history->notes) {
        int64_t own = 0;
        POOL_EACH(b, note->balances)
            if (b->day <= day && balance_verdict_counts(b)) own = b->principal;
        if (is_note_of_suit(x, note)) sum += own;
    }
    return sum;
}

/* A balance of a note, or of an imported case's ledger. */
struct booked_balance {
    const struct judged_balance *judged;
    const char                  *record;
    int64_t                      principal; /* of the whole suit */
    int64_t                      repaid;    /* the known money since the last one, less transfers */
    bool                         is_of_case;
};

/* A bank corrects its books if the court or its own staff find less principal than they have. */
static bool has_followed_judgment(const struct doubt_search *x, struct booked_balance booked)
{
    const struct judged_balance    *b = booked.judged;
    const struct operative_part    *part = x->suit->part;
    const struct confirmed_balance *start = x->suit->judged.balance;
    int64_t                         found = x->suit->judged.terms.awarded[OWED_PRINCIPAL];
    if (booked.is_of_case && start != NULL) found = start->restart.balances[OWED_PRINCIPAL];
    else if (part->is_stand_in) return false;
    return b->last->principal - b->principal > LOAN_LITTLE_FEN &&
           llabs(booked.principal - found - part->not_due) <= LOAN_LITTLE_FEN;
}

/* Returns the transfers that the books may have taken between two days, without a repayment. */
static int64_t unbooked_transfers(const struct doubt_search *x, int32_t after, int32_t until)
{
    int64_t sum = 0;
    POOL_EACH(m, x->suit->received_payments)
        if (date_to_days(m->on) + SAME_DAYS_AFTER > after &&
            date_to_days(m->on) - SAME_DAYS_BEFORE <= until)
            sum += m->amount - fen_of_payment_in_bank_books(m);
    return sum;
}

static enum gz_err stop_for_balance(const struct doubt_search *x, struct booked_balance b,
                                    int64_t unexplained)
{
    DEFER(wiped_buf_fini) struct buf detail = {0};
    if (unexplained > LOAN_LITTLE_FEN) {
        TRY(money_add_grouped(money_of_fen(unexplained), &detail));
        TRY(buf_add_str(&detail, " 元没有对应的回款。"));
    } else TRY(buf_add_str(&detail, "账面余额为零，但判项尚未付清。"));
    if (x->history->notes.n > 1)
        TRY(buf_add_str(&detail, "已登记的回款与账面记在不同借据的，请按账面更正该笔回款。"));
    TRY(buf_add_str(&detail, "请登记回款或核定余额；仅调整账面的，请复核人确认不影响欠款。"));
    TRY(buf_add_byte(&detail, 0));
    const struct debt_stop stop = {STOP_BOOKS, date_of_days(b.judged->day), b.record,
                                   .detail = (const char *)detail.p};
    debt_stop_add(x->history, x->suit, stop);
    return GZ_OK;
}

/* The transfers that may still explain a fall, over all of the suit's notes. */
struct spare_transfers {
    int32_t first_day, last_day;
    int64_t used;
};

/* Returns what is left of a fall after the repayments and the transfers, of which each explains
 * only one fall. The books may take a transfer some days before or after its own day. */
static int64_t explain_fall(const struct doubt_search *x, struct booked_balance booked,
                            struct spare_transfers *spare)
{
    const struct judged_balance *b = booked.judged;
    if (b->last == NULL) return 0;
    if (b->last->day < spare->first_day) spare->first_day = b->last->day;
    if (b->day > spare->last_day) spare->last_day = b->day;
    const int64_t fall = b->fall - booked.repaid;
    if (fall <= 0 || has_followed_judgment(x, booked)) return 0;
    const int64_t left = unbooked_transfers(x, spare->first_day, spare->last_day) - spare->used;
    spare->used += fall < left ? fall : left;
    return balance_verdict_unexplained(b) > 0 && fall > left ? fall - left : 0;
}

/* money_doubts_spare_ended_debt lifts the stop if known money has paid the judgment. */
static bool has_cleared_books(struct booked_balance booked)
{
    const struct judged_balance *b = booked.judged;
    const bool                   was_zero = b->last != NULL && b->last->verdict == BALANCE_IS_ZERO;
    return b->verdict == BALANCE_IS_ZERO && !was_zero && booked.principal == 0;
}

static int64_t repaid_in_ledger(const struct doubt_search *x, const struct balance_series *ledger,
                                const struct judged_balance *b)
{
    int64_t sum = b->known_money;
    POOL_EACH(m, x->suit->received_payments) {
        const int32_t day = received_payment_day_after(m, ledger->all->day);
        if (b->last->day < day && day <= b->day && !m->is_booked_elsewhere)
            sum -= m->amount - fen_of_payment_in_bank_books(m);
    }
    return sum > 0 ? sum : 0;
}

/* A ledger's first balance has none before it, so only its principal can be compared. */
static enum gz_err stop_for_first_of_ledger(const struct doubt_search   *x,
                                            const struct judged_balance *b)
{
    const struct confirmed_balance *start = x->suit->judged.balance, *source = b->source;
    if (start == NULL) return GZ_OK; /* debt_stop.c compares it with the orders. */
    const struct booked_balance booked = {b, source->entry->record, .principal = b->principal};
    const int64_t               paid = confirmed_balance_money_until(x->suit, b->day) -
                                       confirmed_balance_money_until(x->suit, start->restart.day);
    const int64_t unexplained = start->restart.balances[OWED_PRINCIPAL] - paid - b->principal;
    return unexplained > LOAN_LITTLE_FEN || has_cleared_books(booked)
               ? stop_for_balance(x, booked, unexplained)
               : GZ_OK;
}

/* The orders or staff fix an imported case's debt, but its ledger may show money that nobody
 * entered. */
static enum gz_err stop_for_ledger(const struct doubt_search *x)
{
    struct spare_transfers      spare = {INT32_MAX, INT32_MIN, 0};
    const struct balance_series ledger =
        case_balances_of_ledger(x->history, x->suit, &x->history->pool);
    POOL_EACH(b, ledger) {
        if (!balance_verdict_counts(b) || is_before_start_of_debt(x, b->day)) continue;
        if (b->last == NULL) {
            TRY(stop_for_first_of_ledger(x, b));
            continue;
        }
        const struct confirmed_balance *source = b->source;
        const int64_t                   repaid = repaid_in_ledger(x, &ledger, b);
        const struct booked_balance booked = {b, source->entry->record, b->principal, repaid, true};
        const int64_t               unexplained = explain_fall(x, booked, &spare);
        if (case_balances_continues_ledger(x->suit, b) &&
            (unexplained > LOAN_LITTLE_FEN || has_cleared_books(booked)))
            TRY(stop_for_balance(x, booked, unexplained));
    }
    return GZ_OK;
}

static enum gz_err stop_for_balances(const struct doubt_search *x)
{
    const struct loan_calc_result *a = x->scope->calculation;
    struct spare_transfers         spare = {INT32_MAX, INT32_MIN, 0};
    for (size_t i = 0; i < a->notes_n; i++) {
        const struct loan_note_in_history *note = &x->history->notes.all[i];
        if (!is_note_of_suit(x, note)) continue;
        POOL_EACH(b, note->balances) {
            if (!balance_verdict_counts(b) || is_before_start_of_debt(x, b->day)) continue;
            const int32_t               after = b->last == NULL ? b->day : b->last->day;
            const struct booked_balance booked = {
                b, b->source, booked_principal(x, b->day),
                .repaid = balance_verdict_money_between(&a->notes[i].balances, after, b->day)};
            const int64_t unexplained = explain_fall(x, booked, &spare);
            if (unexplained > LOAN_LITTLE_FEN || has_cleared_books(booked))
                TRY(stop_for_balance(x, booked, unexplained));
        }
    }
    return stop_for_ledger(x);
}

/* --- all doubts ------------------------------------------------------------------------------- */

static bool may_only_clear_books(const struct debt_stop *stop)
{
    return stop->cause == STOP_WAIVER || stop->cause == STOP_BOOKS;
}

/* Whoever has paid in full after a waiver may have paid too much, so that stop stays. */
enum gz_err money_doubts_spare_ended_debt(const struct loan_history *h,
                                          struct suit_in_history    *suit)
{
    struct debt_stops *stops = &suit->judged.stops;
    struct loan_debt   debt;
    size_t             kept = 0;
    if (!debt_stop_has_cause(suit, STOP_WAIVER) && !debt_stop_has_cause(suit, STOP_BOOKS))
        return GZ_OK;
    const enum gz_err e = stopped_debt_ignoring_stops(h, suit->reference, h->day, &debt);
    if (e != GZ_OK) return e == GZ_CORRUPT ? GZ_OK : e;
    POOL_EACH(stop, *stops) {
        const bool has_ended =
            debt.is_plan_fulfilled || debt.sums.paid_on <= date_to_days(stop->since);
        if (!may_only_clear_books(stop) || !has_ended) stops->all[kept++] = *stop;
    }
    stops->n = kept;
    return GZ_OK;
}

enum gz_err money_doubts_stop_sum(const struct suit_repayment_filter *scope, struct loan_history *h,
                                  struct suit_in_history *suit)
{
    const struct doubt_search x = {scope, h, suit};
    POOL_EACH(transfer, suit->received_payments) stop_for_transfer(&x, transfer);
    for (size_t i = 0; i < scope->calculation->entries_n; i++) {
        const struct loan_entry *e = &scope->calculation->entries[i];
        if (e->kind != LOAN_KIND_REPAYMENT) continue;
        stop_for_repayment(&x, e);
        if (is_waiver_for_suit(&x, e)) TRY(stop_for_waiver(&x, e));
    }
    return stop_for_balances(&x);
}

#include "app/litigation/history/unclaimed_payments.h"

#include <stdlib.h>

#include "app/litigation/history/confirmed_balance.h"
#include "app/litigation/history/filed_claim.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "base/beijing.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"
#include "litigation/lenient_text_compare.h"

struct search {
    const struct suit_repayment_filter *scope;
    struct loan_history                *history;
    struct suit_in_history             *suit;
    struct filed_claim                  claim;
    int32_t                             claimed_until;
    uint64_t                            known_seq; /* the newest record that the claim has */
};

static const struct voucher_record *record_of(const struct search *s, const struct loan_entry *e)
{
    return &s->scope->facts->rows.records[e->record_index];
}

static int64_t repaid_fen(const struct search *s, const struct loan_entry *e)
{
    struct suit_repayment_filter any_day = *s->scope;
    any_day.since_day = 0;
    return fen_repaid_on_suit_notes(&any_day, e);
}

/* --- repayments that are newer than the claim ------------------------------------------------- */

/* Returns the record that told of the repayment as it now stands: the newest correction of its day
 * or amounts, or else its first report. */
static const struct voucher_record *find_news(const struct search *s, const struct loan_entry *e)
{
    static const char *const     fields[] = {"principal", "interest",    "penalty",
                                             "compound",  "occurred_at", "occurred_on"};
    const struct voucher_record *own = record_of(s, e), *news = own;
    if (own->twin != NULL && own->twin->seq < own->seq) news = own->twin;
    for (size_t i = 0; own->corrected_by.n > 0 && i < COUNT_OF(fields); i++) {
        const struct voucher_record *by =
            loan_field_value_and_its_correction(s->scope->facts, own, fields[i]).by;
        if (by != NULL && by->seq > own->seq && by->seq > news->seq) news = by;
    }
    return news;
}

static bool is_deducted_from_judgment(const struct search *s, const struct loan_entry *e)
{
    const struct judged_debt_inputs *judged = &s->suit->judged;
    POOL_EACH(m, s->suit->received_payments)
        if (bytes_equal_c_string(record_of(s, e)->id, m->record))
            return judgment_day_of_recovery(m, judged) > judged->terms.deducted_until;
    return e->day >= s->scope->since_day && e->day > judged->terms.deducted_until;
}

/* Whoever confirms a balance has seen the records before it. Evidence numbers ascend with time. */
static bool is_in_confirmed_balance(const struct search *s, const struct voucher_record *news)
{
    const struct confirmed_balance *balance = s->suit->judged.balance;
    return balance != NULL && bytes_cmp(news->id, bytes_str(balance->entry->record)) < 0;
}

static bool is_late(const struct search *s, const struct loan_entry *e)
{
    if (e->day > s->claimed_until || repaid_fen(s, e) <= LOAN_LITTLE_FEN) return false;
    const struct voucher_record *news = find_news(s, e);
    return news->seq > s->known_seq && !is_deducted_from_judgment(s, e) &&
           !is_in_confirmed_balance(s, news);
}

static bool has_late_repayment(const struct search *s)
{
    const struct loan_calc_result *a = s->scope->calculation;
    for (size_t i = 0; i < a->entries_n; i++)
        if (is_late(s, &a->entries[i])) return true;
    return false;
}

/* --- those that the claim has all the same ---------------------------------------------------- */

static bool may_be_same_money(const struct loan_entry *a, const struct loan_entry *b)
{
    const struct bytes number = loan_entry_text(a, LOAN_TRANSACTION_NO);
    return a->day == b->day ||
           (number.n > 0 && id_numbers_match(number, loan_entry_text(b, LOAN_TRANSACTION_NO)));
}

/* A booking can take the place of a typed or reversed repayment that the claim has counted. */
static bool only_replaces_counted_money(const struct search *s, const struct loan_entry *e)
{
    const struct loan_calc_result *a = s->scope->calculation;
    int64_t                        more = 0;
    for (const struct loan_entry *other = a->entries; other < a->entries + a->entries_n; other++) {
        if (other->kind != LOAN_KIND_REPAYMENT || !may_be_same_money(e, other)) continue;
        const bool is_gone = other->use == LOAN_USE_DUPLICATE || other->use == LOAN_USE_REVERSED;
        if (find_news(s, other)->seq > s->known_seq) more += repaid_fen(s, other);
        else if (is_gone) more -= loan_sums_total(loan_sums_of_repayment(other));
    }
    return more <= LOAN_LITTLE_FEN;
}

/* A claim on the books starts from a balance, which allows for the repayments up to its day. */
static bool is_in_claimed_balance(const struct search *s, const struct loan_entry *e)
{
    if (!s->claim.is_on_books || e->note == NULL) return false;
    POOL_EACH(b, s->history->notes.all[e->note - s->scope->calculation->notes].balances) {
        if (!balance_verdict_counts(b) || b->day < e->day) continue;
        const struct voucher_record *r =
            loan_record_by_evidence_number(s->scope->facts, bytes_str(b->source));
        if (r != NULL && r->seq <= s->known_seq) return true;
    }
    return false;
}

/* An amendment that the bank has only as a paper may have counted all that came before the
 * decision. */
static bool may_be_in_unread_amendment(const struct search *s, const struct loan_entry *e)
{
    const bool is_amended = s->claim.total != s->claim.original_total;
    if (!s->claim.has_unread_amendment && (!is_amended || s->claim.amended_seq != 0)) return false;
    const struct date decided_on =
        suit_summarise_decision(s->history, s->suit->reference).latest_on;
    const struct time received = {.s = find_news(s, e)->received_ms / 1000};
    return date_to_days(date_in_beijing(received)) <= days_since_1970_or_zero(decided_on);
}

static bool is_unclaimed(const struct search *s, const struct loan_entry *e)
{
    return is_late(s, e) && !only_replaces_counted_money(s, e) && !is_in_claimed_balance(s, e) &&
           !may_be_in_unread_amendment(s, e);
}

/* --- the stop --------------------------------------------------------------------------------- */

/* Returns what the sums have deducted of the payments after the claim's day. */
static int64_t later_deductions(const struct search *s)
{
    const struct judged_debt_inputs *judged = &s->suit->judged;
    int64_t                          sum = 0;
    POOL_EACH(m, s->suit->received_payments)
        if (date_to_days(m->on) > s->claimed_until &&
            judgment_day_of_recovery(m, judged) <= judged->terms.deducted_until)
            sum += m->amount;
    return sum;
}

/* The borrower may have proved the repayments. The principal then lacks just their total, or all
 * sums do, with the interest that they saved: at most 0.05 % a day. The parties to a settlement may
 * yield more. A confirmed balance has replaced the sums, so they show nothing. */
static bool are_repayments_in_sums(const struct search *s)
{
    const struct loan_calc_result *a = s->scope->calculation;
    const struct operative_part   *p = s->suit->part;
    int64_t                        paid = later_deductions(s), saved = 0;
    if (s->suit->judged.balance != NULL) return false;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        if (!is_unclaimed(s, e)) continue;
        paid += repaid_fen(s, e);
        saved += repaid_fen(s, e) * (s->claimed_until + 1 - e->day) / 2000;
    }
    const int64_t beyond = filed_claim_shortfall(&s->claim, p) - paid;
    if (llabs(s->claim.sums.principal - p->sums.principal - paid) <= LOAN_LITTLE_FEN) return true;
    if (beyond < -LOAN_LITTLE_FEN) return false;
    return p->document_kind == DECIDED_BY_SETTLEMENT || beyond <= saved + LOAN_LITTLE_FEN;
}

static enum gz_err stop_for_repayment(const struct search *s, const struct loan_entry *e)
{
    DEFER(wiped_buf_fini) struct buf detail = {0};
    const struct voucher_record     *news = find_news(s, e);
    TRY(buf_add_all(&detail, date_in_chinese(date_of_days(e->day)).text, "还款 "));
    TRY(money_add_grouped(money_of_fen(repaid_fen(s, e)), &detail));
    TRY(buf_add_str(&detail, " 元在起草后才记录或更正，未从暂计金额中扣除。文书未扣除的，请核定"
                             "余额；已经扣除的，请复核人确认不影响欠款。"));
    TRY(buf_add_byte(&detail, 0));
    debt_stop_add(s->history, s->suit,
                  (struct debt_stop){STOP_UNCLAIMED_MONEY, date_of_days(e->day),
                                     pool_copy_string(&s->history->pool, news->id),
                                     (const char *)detail.p,
                                     .is_from_old_data = news->seq <= s->scope->last_old_seq});
    return GZ_OK;
}

static enum gz_err read_claim(const struct litigation_context *l, struct search *s,
                              struct memory_pool *pool)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DEFER(suit_fini) struct suit           row = {0};
    TRY(suit_get(l->db, bytes_str(s->suit->reference), &row));
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &row);
    TRY(filed_claim_read(l, &loaded, s->history, pool, &s->claim));
    TRY(loaded_suit_get_last_record_seq(&loaded, &s->known_seq));
    if (s->claim.amended_seq > s->known_seq) s->known_seq = s->claim.amended_seq;
    s->claimed_until = days_since_1970_or_zero(s->claim.interest_until);
    return GZ_OK;
}

enum gz_err unclaimed_payments_stop_sum(const struct litigation_context    *l,
                                        const struct suit_repayment_filter *scope,
                                        struct loan_history *h, struct suit_in_history *suit)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct loan_calc_result      *a = scope->calculation;
    struct search s = {scope, h, suit, .claimed_until = LOAN_NEVER, .known_seq = suit->drafted_seq};
    /* Reading the claim is slow, and an entered suit has none. */
    if (suit->is_entered || suit->part->is_stand_in || !has_late_repayment(&s)) return GZ_OK;
    TRY(read_claim(l, &s, &pool));
    if (!filed_claim_is_known(&s.claim) || are_repayments_in_sums(&s)) return GZ_OK;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++)
        if (is_unclaimed(&s, e)) TRY(stop_for_repayment(&s, e));
    return GZ_OK;
}

#include "app/litigation/history/unclaimed_payments.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/history/filed_claim.h"
#include "app/litigation/history/operative_part_from_court.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "base/beijing.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"
#include "litigation/judged/duplicate_payment.h"

struct comparison {
    const struct litigation_context *l;
    struct suit_repayment_filter     any_day; /* the suit's notes */
    int32_t                          first_listed_day;
    struct loan_history             *history;
    struct suit_in_history          *suit;
    struct memory_pool              *pool;
    struct filed_claim               claim;
    int32_t                          claimed_until;
    uint64_t                         claim_seq; /* the newest record that the claim has */
    struct dated_sums                proved;    /* what the judge has adopted beyond the claim */
};

/* The repayments up to the claim's day, as the books had them at one time. Sums are fen. */
struct earlier_money {
    int64_t           proved, other; /* the bookings of proved repayments, and all others */
    struct dated_sums unbooked;      /* the proved repayments that the books lack */
    int32_t           first_changed_day;
    uint64_t          digest; /* of the days and amounts */
};

static int64_t total_of(struct dated_sums list)
{
    int64_t sum = 0;
    POOL_EACH(one, list) sum += one->amount;
    return sum;
}

static bool is_deducted_by_bank(const struct comparison *c, const struct received_payment *m)
{
    return judgment_day_of_recovery(m, &c->suit->judged) > c->suit->judged.terms.deducted_until;
}

/* `day` is the record's day at the time of comparison, which may since have been corrected. */
static bool is_record_deducted_by_bank(const struct comparison *c, const struct voucher_record *r,
                                       int32_t day)
{
    POOL_EACH(m, c->suit->received_payments)
        if (bytes_equal_c_string(r->id, m->record) && date_to_days(m->on) == day)
            return is_deducted_by_bank(c, m);
    return day >= c->first_listed_day && day > c->suit->judged.terms.deducted_until;
}

/* Whether a newer record may have added, changed or removed a repayment that the sums cover. */
static bool may_have_changed(const struct comparison *c)
{
    const struct loan_calc_result *a = c->any_day.calculation;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        const struct voucher_record *r = &c->any_day.facts->rows.records[e->record_index];
        if (e->kind != LOAN_KIND_REPAYMENT) continue;
        const bool is_gone = e->use == LOAN_USE_DUPLICATE || e->use == LOAN_USE_REVERSED;
        if (is_gone || r->corrected_by.n > 0 || r->twin != NULL) return true;
        if (r->seq > c->claim_seq && !is_record_deducted_by_bank(c, r, e->day)) return true;
    }
    return false;
}

/* --- what the claim and the court knew -------------------------------------------------------- */

static uint64_t newest_seq_at_decision(const struct comparison *c)
{
    const struct voucher *rows = &c->any_day.facts->rows;
    const int32_t         decided =
        days_since_1970_or_zero(suit_summarise_decision(c->history, c->suit->reference).latest_on);
    uint64_t seq = c->claim_seq;
    for (const struct voucher_record *r = rows->records; r < rows->records + rows->records_n; r++) {
        const struct date received_on = date_in_beijing((struct time){.s = r->received_ms / 1000});
        if (date_to_days(received_on) <= decided && r->seq > seq) seq = r->seq;
    }
    return seq;
}

/* An amendment that the bank has only as a paper may have counted all that came before the
 * decision. */
static bool has_amendment_of_unknown_records(const struct filed_claim *claim)
{
    return claim->has_unread_amendment ||
           (claim->total != claim->original_total && claim->amended_seq == 0);
}

static enum gz_err read_claim(struct comparison *c)
{
    const struct litigation_context       *l = c->l;
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DEFER(suit_fini) struct suit           row = {0};
    TRY(suit_get(l->db, bytes_str(c->suit->reference), &row));
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &row);
    TRY(filed_claim_read(l, &loaded, c->history, c->pool, &c->claim));
    c->claim = filed_claim_behind_sums(&c->claim, c->suit->part);
    TRY(loaded_suit_get_last_record_seq(&loaded, &c->claim_seq));
    if (c->claim.amended_seq > c->claim_seq) c->claim_seq = c->claim.amended_seq;
    if (has_amendment_of_unknown_records(&c->claim)) c->claim_seq = newest_seq_at_decision(c);
    c->claimed_until = days_since_1970_or_zero(c->claim.interest_until);
    c->proved = court_operative_part_repayments(c->suit);
    while (c->proved.n > 0 && c->proved.all[c->proved.n - 1].day > c->claimed_until) c->proved.n--;
    return GZ_OK;
}

/* --- adding up the books ---------------------------------------------------------------------- */

/* A claim on the books starts from a balance, which allows for the repayments up to its day. */
static bool is_in_claimed_balance(const struct comparison *c, const struct loan_entry *e)
{
    if (!c->claim.is_on_books || e->note == NULL) return false;
    const struct note_asset_or_party_key key = note_asset_or_party_key_from_name(e->note->no);
    POOL_EACH(note, c->history->notes)
        POOL_EACH(b, note->balances) {
            if (strcmp(note->key, key.text) != 0 || !balance_verdict_counts(b) || b->day < e->day)
                continue;
            const struct voucher_record *r =
                loan_record_by_evidence_number(c->any_day.facts, bytes_str(b->source));
            if (r != NULL && r->seq <= c->claim_seq) return true;
        }
    return false;
}

/* Books may take a payment some days late, and divide it among notes or into its parts. */
static bool has_booking_of(struct dated_sums bookings, struct dated_sum proved)
{
    POOL_EACH(one, bookings) {
        int64_t of_day = 0;
        if (one->day < proved.day - SAME_DAYS_BEFORE || one->day > proved.day + SAME_DAYS_AFTER)
            continue;
        POOL_EACH(part, bookings) of_day += part->day == one->day ? part->amount : 0;
        if (one->amount == proved.amount || of_day == proved.amount) return true;
    }
    return false;
}

/* It leaves out the new repayments that overlooked_payments.h has deducted. */
static struct earlier_money add_up(const struct comparison *c, const struct loan_facts *f,
                                   const struct loan_calc_result *a)
{
    struct earlier_money out = {.first_changed_day = c->claimed_until};
    struct dated_sums    in_balance = {0}, further = {0};
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        const struct voucher_record *r = &f->rows.records[e->record_index];
        const struct dated_sum       paid = {e->day, fen_repaid_on_suit_notes(&c->any_day, e)};
        const bool                   is_new = r->seq > c->claim_seq;
        if (paid.amount == 0 || paid.day > c->claimed_until) continue;
        if (is_new && is_record_deducted_by_bank(c, r, paid.day)) continue;
        if (is_new && is_in_claimed_balance(c, e)) {
            POOL_APPEND(c->pool, in_balance, &paid);
            continue;
        }
        if (is_new) POOL_APPEND(c->pool, further, &paid);
        if ((is_new || r->corrected_by.n > 0) && paid.day < out.first_changed_day)
            out.first_changed_day = paid.day;
        out.other += paid.amount;
        out.digest += (uint64_t)paid.day * (uint64_t)paid.amount;
    }
    POOL_EACH(one, c->proved) {
        if (one->day < out.first_changed_day) out.first_changed_day = one->day;
        if (has_booking_of(further, *one) && out.proved + one->amount <= total_of(further))
            out.proved += one->amount;
        else if (!has_booking_of(in_balance, *one)) POOL_APPEND(c->pool, out.unbooked, one);
    }
    out.other -= out.proved;
    return out;
}

/* GZ_LIMIT: the loan is too large for a claim. */
static enum gz_err add_up_as_of_record(const struct comparison *c, uint64_t seq,
                                       struct earlier_money *out)
{
    DEFER(loan_facts_fini) struct loan_facts facts = {0};
    DEFER(loan_claim_fini) struct loan_claim then = {0};
    const struct litigation_context         *l = c->l;
    if (seq > 0) {
        TRY(loan_facts_read_up_to_record(l->bank, l->db, bytes_str(c->history->id), seq, &facts));
        TRY(loan_claim_calculate(&facts, suit_settings_interest_rules(l->settings, &facts),
                                 c->history->day, &then));
    }
    *out = add_up(c, &facts, &then.calculation);
    return GZ_OK;
}

/* --- what the sums allow for ------------------------------------------------------------------ */

static int64_t adopted_after_claim(const struct comparison *c)
{
    return total_of(court_operative_part_repayments(c->suit)) - total_of(c->proved);
}

/* Returns what the sums have deducted for the days after the claim's, booked or only proved. */
static int64_t later_deductions(const struct comparison *c)
{
    int64_t booked = 0;
    POOL_EACH(m, c->suit->received_payments)
        if (date_to_days(m->on) > c->claimed_until && !is_deducted_by_bank(c, m))
            booked += m->amount;
    return booked > adopted_after_claim(c) ? booked : adopted_after_claim(c);
}

/* Returns by how much the sums are further below the claim than all deducted payments explain. It
 * is 0 if the principal lacks just their total, or all sums do, with the interest that `amount` has
 * saved since `first_day`: at most 0.05 % a day. */
static int64_t unexplained_cut(const struct comparison *c, int64_t amount, int32_t first_day)
{
    const struct operative_part *p = c->suit->part;
    const int64_t                saved = amount * (c->claimed_until + 1 - first_day) / 2000;
    amount += later_deductions(c);
    const int64_t beyond = filed_claim_shortfall(&c->claim, p) - amount;
    if (llabs(c->claim.sums.principal - p->sums.principal - amount) <= LOAN_LITTLE_FEN) return 0;
    return beyond >= -LOAN_LITTLE_FEN && beyond <= saved + LOAN_LITTLE_FEN ? 0 : beyond;
}

struct allowance {
    int64_t other;      /* the fen that the sums allow for, without proved repayments */
    bool    has_proved; /* they allow for those too */
};

/* The sums may allow for what was recorded by the decision, or for what the borrower has proved.
 * The parties to a settlement knew the former, and may have yielded more. */
static struct allowance find_allowance(const struct comparison *c, int64_t counted,
                                       const struct earlier_money *decided,
                                       const struct earlier_money *now)
{
    const bool    is_settlement = c->suit->part->document_kind == DECIDED_BY_SETTLEMENT;
    const int64_t proved = total_of(c->proved), known = decided->other - counted;
    if (known > LOAN_LITTLE_FEN) {
        const int64_t cut = unexplained_cut(c, known + proved, decided->first_changed_day);
        if (cut == 0 || (cut > 0 && is_settlement)) return (struct allowance){decided->other, true};
    }
    if (proved > 0 && unexplained_cut(c, proved, decided->first_changed_day) == 0)
        return (struct allowance){counted, true};
    const int64_t further = now->other - counted;
    if (further > 0 && unexplained_cut(c, further + proved, now->first_changed_day) == 0)
        return (struct allowance){now->other, true};
    return (struct allowance){counted, false};
}

/* --- the stops -------------------------------------------------------------------------------- */

/* An answer lapses when `digest` changes. */
static enum gz_err add_stop(const struct comparison *c, int32_t day, uint64_t digest,
                            struct buf *detail)
{
    struct debt_stop_key source;
    (void)snprintf(source.text, sizeof source.text, "%" PRId32 "/%" PRIx64, day, digest);
    TRY(buf_add_byte(detail, 0));
    debt_stop_add(c->history, c->suit,
                  (struct debt_stop){STOP_UNCLAIMED_MONEY, date_of_days(day), source.text,
                                     (const char *)detail->p});
    return GZ_OK;
}

static enum gz_err stop_for_further_money(const struct comparison *c, int64_t further,
                                          uint64_t digest)
{
    DEFER(wiped_buf_fini) struct buf detail = {0};
    if (further <= LOAN_LITTLE_FEN) return GZ_OK;
    TRY(buf_add_all(&detail, date_in_chinese(c->claim.interest_until).text,
                    "及此前的还款，起草后增加了 "));
    TRY(money_add_grouped(money_of_fen(further), &detail));
    TRY(buf_add_str(&detail, " 元，暂计金额未作增减。文书未全部扣除的，请核定余额；已经扣除或属于"
                             "重复记录的，请复核人确认不影响欠款。"));
    return add_stop(c, c->claimed_until, digest, &detail);
}

/* Whether a booking of this amount may be one of the missing repayments, or all of them. One
 * booking may also hold all that the judge has adopted, before and after the claim's day. */
static bool is_amount_missing(const struct comparison *c, struct dated_sums missing, int64_t amount)
{
    POOL_EACH(one, missing)
        if (one->amount == amount) return true;
    return amount == total_of(missing) || amount == total_of(missing) + adopted_after_claim(c);
}

static enum gz_err stop_for_booking(const struct comparison *c, struct dated_sum booked,
                                    int64_t missing)
{
    DEFER(wiped_buf_fini) struct buf detail = {0};
    TRY(buf_add_all(&detail, date_in_chinese(c->claim.interest_until).text,
                    "及此前的还款，本行的记录比判项所依据的少 "));
    TRY(money_add_grouped(money_of_fen(missing), &detail));
    TRY(buf_add_all(&detail, " 元。该款记在", date_in_chinese(date_of_days(booked.day)).text,
                    "或此后的，可能已被再次扣除，请更正还款日期或核定余额；否则请复核人确认不影响"
                    "欠款。"));
    return add_stop(c, booked.day, (uint64_t)booked.amount, &detail);
}

/* A proved repayment is suspected only in a day's bookings of its amount, or every such case would
 * be stopped. Money that has left the books, `gone`, is also suspected in the first later one. */
static enum gz_err stop_for_missing_money(const struct comparison *c, struct dated_sums missing,
                                          int64_t gone)
{
    struct dated_sums bookings = {0};
    if (gone > LOAN_LITTLE_FEN) POOL_APPEND(c->pool, missing, &(struct dated_sum){.amount = gone});
    POOL_EACH(m, c->suit->received_payments) {
        const struct dated_sum paid = {days_since_1970_or_zero(m->on), m->amount};
        if (!m->is_staff_entered_transfer && m->amount > LOAN_LITTLE_FEN &&
            is_deducted_by_bank(c, m))
            POOL_APPEND(c->pool, bookings, &paid);
    }
    bool             is_suspect = gone > LOAN_LITTLE_FEN;
    struct dated_sum of_day = {0};
    for (size_t i = 0; missing.n > 0 && i < bookings.n; i++) {
        of_day = (struct dated_sum){bookings.all[i].day, of_day.amount + bookings.all[i].amount};
        is_suspect |= is_amount_missing(c, missing, bookings.all[i].amount);
        if (i + 1 < bookings.n && bookings.all[i + 1].day == of_day.day) continue;
        if (is_suspect || is_amount_missing(c, missing, of_day.amount))
            TRY(stop_for_booking(c, of_day, total_of(missing)));
        is_suspect = false;
        of_day.amount = 0;
    }
    return GZ_OK;
}

static enum gz_err compare_with_books(const struct comparison *c)
{
    const struct earlier_money now = add_up(c, c->any_day.facts, c->any_day.calculation);
    const uint64_t             decided_seq = newest_seq_at_decision(c);
    struct earlier_money       claimed, decided;
    TRY(add_up_as_of_record(c, c->claim_seq, &claimed));
    if (decided_seq == c->claim_seq) decided = claimed;
    else TRY(add_up_as_of_record(c, decided_seq, &decided));
    const struct allowance allowed = find_allowance(c, claimed.other, &decided, &now);
    const int64_t          further = now.other - allowed.other;
    TRY(stop_for_further_money(c, allowed.has_proved ? further : further + now.proved, now.digest));
    return stop_for_missing_money(c, now.unbooked, -further);
}

enum gz_err unclaimed_payments_stop_sum(const struct litigation_context    *l,
                                        const struct suit_repayment_filter *scope,
                                        struct loan_history *h, struct suit_in_history *suit)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct comparison                   c = {l, *scope, scope->since_day, h, suit, .pool = &pool};
    c.any_day.since_day = 0;
    c.claim_seq = suit->drafted_seq;
    /* Reading the claim is slow, and an entered suit has none. */
    if (suit->is_entered || suit->part->is_stand_in) return GZ_OK;
    if (court_operative_part_repayments(suit).n == 0 && !may_have_changed(&c)) return GZ_OK;
    TRY(read_claim(&c));
    if (!filed_claim_is_known(&c.claim)) return GZ_OK;
    const enum gz_err e = compare_with_books(&c);
    if (e != GZ_OK && e != GZ_LIMIT) return e;
    return pool_check_for_failed_allocation(&pool);
}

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

struct comparison {
    struct suit_repayment_filter any_day; /* the suit's notes */
    int32_t                      first_listed_day;
    struct loan_history         *history;
    struct suit_in_history      *suit;
    struct filed_claim           claim;
    int32_t                      claimed_until;
    uint64_t                     known_seq; /* the newest record that the claim has */
    /* The fen of the repayments up to the claim's day: those that it has counted, those that the
     * books now have, and of the latter the new ones that its balance already allows for. */
    int64_t                      counted, booked, in_balance;
    int64_t                      proved; /* what the judge has adopted beyond the claim */
    int32_t                      first_new_day;
};

static const struct voucher_record *record_of(const struct comparison *c,
                                              const struct loan_entry *e)
{
    return &c->any_day.facts->rows.records[e->record_index];
}

static bool is_deducted_by_bank(const struct comparison *c, const struct received_payment *m)
{
    return judgment_day_of_recovery(m, &c->suit->judged) > c->suit->judged.terms.deducted_until;
}

static bool is_entry_deducted_by_bank(const struct comparison *c, const struct loan_entry *e)
{
    POOL_EACH(m, c->suit->received_payments)
        if (bytes_equal_c_string(record_of(c, e)->id, m->record)) return is_deducted_by_bank(c, m);
    return e->day >= c->first_listed_day && e->day > c->suit->judged.terms.deducted_until;
}

/* Whether a newer record may have added, changed or removed a repayment that the sums cover. */
static bool may_have_changed(const struct comparison *c)
{
    const struct loan_calc_result *a = c->any_day.calculation;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        const struct voucher_record *r = record_of(c, e);
        if (e->kind != LOAN_KIND_REPAYMENT) continue;
        const bool is_gone = e->use == LOAN_USE_DUPLICATE || e->use == LOAN_USE_REVERSED;
        if (is_gone || r->corrected_by.n > 0 || r->twin != NULL) return true;
        if (r->seq > c->known_seq && !is_entry_deducted_by_bank(c, e)) return true;
    }
    return false;
}

/* --- the totals then and now ------------------------------------------------------------------ */

/* An amendment that the bank has only as a paper may have counted all that came before the
 * decision. */
static void allow_for_amendments(struct comparison *c)
{
    const bool is_amended = c->claim.total != c->claim.original_total;
    if (c->claim.amended_seq > c->known_seq) c->known_seq = c->claim.amended_seq;
    if (!c->claim.has_unread_amendment && (!is_amended || c->claim.amended_seq != 0)) return;
    const struct voucher *rows = &c->any_day.facts->rows;
    const int32_t         decided =
        days_since_1970_or_zero(suit_summarise_decision(c->history, c->suit->reference).latest_on);
    for (const struct voucher_record *r = rows->records; r < rows->records + rows->records_n; r++) {
        const struct date received_on = date_in_beijing((struct time){.s = r->received_ms / 1000});
        if (date_to_days(received_on) <= decided && r->seq > c->known_seq) c->known_seq = r->seq;
    }
}

static enum gz_err read_claim(const struct litigation_context *l, struct comparison *c,
                              struct memory_pool *pool)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DEFER(suit_fini) struct suit           row = {0};
    TRY(suit_get(l->db, bytes_str(c->suit->reference), &row));
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &row);
    TRY(filed_claim_read(l, &loaded, c->history, pool, &c->claim));
    TRY(loaded_suit_get_last_record_seq(&loaded, &c->known_seq));
    allow_for_amendments(c);
    c->claimed_until = days_since_1970_or_zero(c->claim.interest_until);
    return GZ_OK;
}

/* Reads the loan as the claim knew it. GZ_LIMIT: it is too large for a claim. */
static enum gz_err sum_counted_repayments(const struct litigation_context *l, struct comparison *c)
{
    DEFER(loan_facts_fini) struct loan_facts facts = {0};
    DEFER(loan_claim_fini) struct loan_claim then = {0};
    if (c->known_seq == 0) return GZ_OK;
    TRY(loan_facts_read_up_to_record(l->bank, l->db, bytes_str(c->history->id), c->known_seq,
                                     &facts));
    TRY(loan_claim_calculate(&facts, suit_settings_interest_rules(l->settings, &facts),
                             c->history->day, &then));
    for (size_t i = 0; i < then.calculation.entries_n; i++) {
        const struct loan_entry *e = &then.calculation.entries[i];
        if (e->day <= c->claimed_until) c->counted += fen_repaid_on_suit_notes(&c->any_day, e);
    }
    return GZ_OK;
}

/* A claim on the books starts from a balance, which allows for the repayments up to its day. */
static bool is_in_claimed_balance(const struct comparison *c, const struct loan_entry *e)
{
    if (!c->claim.is_on_books || e->note == NULL) return false;
    POOL_EACH(b, c->history->notes.all[e->note - c->any_day.calculation->notes].balances) {
        if (!balance_verdict_counts(b) || b->day < e->day) continue;
        const struct voucher_record *r =
            loan_record_by_evidence_number(c->any_day.facts, bytes_str(b->source));
        if (r != NULL && r->seq <= c->known_seq) return true;
    }
    return false;
}

/* It leaves out the new repayments that overlooked_payments.h has deducted. */
static void sum_booked_repayments(struct comparison *c)
{
    const struct loan_calc_result *a = c->any_day.calculation;
    c->first_new_day = c->claimed_until;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        const int64_t amount = fen_repaid_on_suit_notes(&c->any_day, e);
        if (amount == 0 || e->day > c->claimed_until) continue;
        const bool is_new = record_of(c, e)->seq > c->known_seq;
        if (is_new && is_entry_deducted_by_bank(c, e)) continue;
        c->booked += amount;
        if (is_new && is_in_claimed_balance(c, e)) c->in_balance += amount;
        const bool is_changed = is_new || record_of(c, e)->corrected_by.n > 0;
        if (is_changed && e->day < c->first_new_day) c->first_new_day = e->day;
    }
}

/* A judge who writes his own order may have adopted a repayment without deducting it. */
static int64_t sum_proved_repayments(const struct comparison *c)
{
    const struct dated_sums adopted = court_operative_part_repayments(c->suit);
    int64_t                 sum = 0;
    POOL_EACH(one, adopted)
        if (one->day <= c->claimed_until) sum += one->amount;
    return filed_claim_shortfall(&c->claim, c->suit->part) + LOAN_LITTLE_FEN < sum ? 0 : sum;
}

/* --- the stops -------------------------------------------------------------------------------- */

/* The source has the difference, so that an answer lapses when that changes. */
static enum gz_err add_stop(const struct comparison *c, int32_t day, int64_t difference,
                            struct buf *detail)
{
    const struct judgment_entry *entry =
        judgment_current_operative_part(c->history, c->suit->reference);
    struct debt_stop_key source;
    (void)snprintf(source.text, sizeof source.text, "%" PRId64, difference);
    TRY(buf_add_byte(detail, 0));
    /* The day of the upgrade is not stored, so a paid debt under an old entry is always spared. */
    debt_stop_add(c->history, c->suit,
                  (struct debt_stop){STOP_UNCLAIMED_MONEY, date_of_days(day), source.text,
                                     (const char *)detail->p,
                                     .is_from_old_data = entry->effect_asked[0] == 0,
                                     .upgraded_on = c->history->day});
    return GZ_OK;
}

/* The borrower may have proved the further repayments. The principal then lacks just their total,
 * or all sums do, with the interest that they saved: at most 0.05 % a day. The parties to a
 * settlement may yield more. */
static bool do_sums_allow_for(const struct comparison *c, int64_t further)
{
    const struct operative_part *p = c->suit->part;
    const int64_t                saved = further * (c->claimed_until + 1 - c->first_new_day) / 2000;
    int64_t                      paid = further;
    POOL_EACH(m, c->suit->received_payments)
        if (date_to_days(m->on) > c->claimed_until && !is_deducted_by_bank(c, m)) paid += m->amount;
    const int64_t beyond = filed_claim_shortfall(&c->claim, p) - paid;
    if (llabs(c->claim.sums.principal - p->sums.principal - paid) <= LOAN_LITTLE_FEN) return true;
    if (beyond < -LOAN_LITTLE_FEN) return false;
    if (llabs(c->proved - further) <= LOAN_LITTLE_FEN) return true;
    return p->document_kind == DECIDED_BY_SETTLEMENT || beyond <= saved + LOAN_LITTLE_FEN;
}

static enum gz_err stop_for_further_money(const struct comparison *c)
{
    DEFER(wiped_buf_fini) struct buf detail = {0};
    const int64_t                    further = c->booked - c->in_balance - c->counted;
    if (further <= LOAN_LITTLE_FEN || do_sums_allow_for(c, further)) return GZ_OK;
    TRY(buf_add_all(&detail, date_in_chinese(c->claim.interest_until).text,
                    "及此前的还款比起草时多 "));
    TRY(money_add_grouped(money_of_fen(further), &detail));
    TRY(buf_add_str(&detail, " 元，暂计金额未作增减。文书未全部扣除的，请核定余额；已经扣除或属于"
                             "重复记录的，请复核人确认不影响欠款。"));
    return add_stop(c, c->claimed_until, further, &detail);
}

/* Any later booking may replace a repayment that the claim has counted. One that only the borrower
 * has proved is suspected in a booking of its amount, or else every such case would be stopped. */
static bool may_replace_missing_money(const struct comparison *c, const struct received_payment *m,
                                      int64_t missing)
{
    if (m->is_staff_entered_transfer || m->amount <= LOAN_LITTLE_FEN || !is_deducted_by_bank(c, m))
        return false;
    if (c->counted - c->booked > LOAN_LITTLE_FEN || m->amount == missing) return true;
    const struct dated_sums adopted = court_operative_part_repayments(c->suit);
    POOL_EACH(one, adopted)
        if (one->day <= c->claimed_until && one->amount == m->amount) return true;
    return false;
}

static enum gz_err stop_for_missing_money(const struct comparison *c)
{
    DEFER(wiped_buf_fini) struct buf detail = {0};
    const int64_t                    missing = c->counted + c->proved - c->booked;
    if (missing <= LOAN_LITTLE_FEN) return GZ_OK;
    POOL_EACH(m, c->suit->received_payments) {
        if (!may_replace_missing_money(c, m, missing)) continue;
        TRY(buf_add_all(&detail, date_in_chinese(c->claim.interest_until).text,
                        "及此前的还款，本行的记录比判项已扣除的少 "));
        TRY(money_add_grouped(money_of_fen(missing), &detail));
        TRY(buf_add_str(&detail, " 元。该款记在此后日期的，已被再次扣除，请核定余额；否则请复核人"
                                 "确认不影响欠款。"));
        return add_stop(c, days_since_1970_or_zero(m->on), -missing, &detail);
    }
    return GZ_OK;
}

enum gz_err unclaimed_payments_stop_sum(const struct litigation_context    *l,
                                        const struct suit_repayment_filter *scope,
                                        struct loan_history *h, struct suit_in_history *suit)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct comparison c = {*scope, scope->since_day, h, suit, .known_seq = suit->drafted_seq};
    c.any_day.since_day = 0;
    /* Reading the claim is slow, and an entered suit has none. */
    if (suit->is_entered || suit->part->is_stand_in) return GZ_OK;
    if (court_operative_part_repayments(suit).n == 0 && !may_have_changed(&c)) return GZ_OK;
    TRY(read_claim(l, &c, &pool));
    if (!filed_claim_is_known(&c.claim)) return GZ_OK;
    const enum gz_err e = sum_counted_repayments(l, &c);
    if (e != GZ_OK) return e == GZ_LIMIT ? GZ_OK : e;
    sum_booked_repayments(&c);
    c.proved = sum_proved_repayments(&c);
    TRY(stop_for_further_money(&c));
    return stop_for_missing_money(&c);
}

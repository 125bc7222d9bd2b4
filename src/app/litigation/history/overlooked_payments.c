#include "app/litigation/history/overlooked_payments.h"

#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/loan/loan_claim_calculation.h"
#include "host/json_path.h"
#include "host/json_type_conversions.h"

struct search {
    struct suit_repayment_filter any_day; /* the suit's notes */
    int32_t                      end_day; /* later repayments reach the debt in the usual way */
    const struct operative_part *part;
    uint64_t                     drafted_seq;
    /* How the judgment compares with the draft, whose day must be that of the judgment's sums. */
    bool                         has_day, has_principal, has_interest;
    struct dated_sums            counted; /* the days of the payments that the draft has counted */
};

/* Returns the fen of an entry that is a repayment recorded after the draft; else 0. */
static int64_t newly_repaid_fen(const struct search *s, const struct loan_entry *e)
{
    const int64_t amount = fen_repaid_on_suit_notes(&s->any_day, e);
    const bool    is_new = s->any_day.facts->rows.records[e->record_index].seq > s->drafted_seq;
    return is_new && e->day < s->end_day ? amount : 0;
}

/* Whether only the rule that the claim's payments are not deducted again covers the entry's day. */
static bool is_after_day_of_paper(const struct search *s, const struct loan_entry *e)
{
    return s->part->counted_until != 0 && e->day > s->part->counted_until;
}

static int64_t sum_small_repayments(const struct search *s)
{
    const struct loan_calc_result *a = s->any_day.calculation;
    int64_t                        sum = 0;
    for (size_t i = 0; i < a->entries_n; i++) {
        const int64_t amount = newly_repaid_fen(s, &a->entries[i]);
        if (amount <= LOAN_LITTLE_FEN) sum += amount;
    }
    return sum;
}

static bool has_candidate(const struct search *s)
{
    const struct loan_calc_result *a = s->any_day.calculation;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++)
        if (newly_repaid_fen(s, e) > 0 && is_after_day_of_paper(s, e)) return true;
    return sum_small_repayments(s) > 0;
}

/* Sums without a day may leave the penalty interest, or all interest, to the periods. */
static bool awards_interest_of_draft(const struct operative_part *p, struct loan_sums claimed)
{
    const int64_t awarded = p->sums.interest + p->sums.penalty + p->sums.compound;
    if (p->counted_until == 0 && (awarded == 0 || awarded == claimed.interest)) return true;
    return awarded == loan_sums_total(claimed) - claimed.principal;
}

static enum gz_err compare_with_draft(const struct litigation_context *l, const char *reference,
                                      struct memory_pool *pool, struct search *s)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DEFER(suit_fini) struct suit           row = {0};
    json_t                                *drafted;
    struct date                            day;
    struct loan_sums                       claimed;
    const enum gz_err                      e = suit_get(l->db, bytes_str(reference), &row);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &row);
    TRY(loaded_suit_get_last_record_seq(&loaded, &s->drafted_seq));
    if (!has_candidate(s)) return GZ_OK;
    TRY(loaded_suit_get_json(&loaded, &drafted));
    if (!loan_claim_decode_sums(drafted, &day, &claimed)) return GZ_OK;
    s->has_day = operative_part_day_of_sums(s->part) + 1 == date_to_days(day);
    s->has_principal = s->part->sums.principal == claimed.principal;
    s->has_interest = awards_interest_of_draft(s->part, claimed);
    JSON_EACH(step, json_path_get(drafted, "result/steps")) {
        const struct dated_sum paid = {.day =
                                           days_since_1970_or_zero(json_member_date(step, "date"))};
        if (paid.day != 0) POOL_APPEND(pool, s->counted, &paid);
    }
    return GZ_OK;
}

/* A later record of such a day may only replace the one that the draft has counted. */
static bool draft_counts_payment_on(const struct search *s, int32_t day)
{
    POOL_EACH(paid, s->counted)
        if (paid->day == day) return true;
    return false;
}

static bool is_overlooked(const struct search *s, const struct loan_entry *e)
{
    const int64_t amount = newly_repaid_fen(s, e);
    const bool    is_small = amount <= LOAN_LITTLE_FEN;
    if (amount == 0) return false;
    if (is_after_day_of_paper(s, e))
        return is_small || (s->has_principal && !draft_counts_payment_on(s, e->day));
    return is_small && s->has_principal && s->has_interest &&
           sum_small_repayments(s) <= LOAN_LITTLE_FEN;
}

enum gz_err overlooked_payments_add(const struct litigation_context    *l,
                                    const struct suit_repayment_filter *scope,
                                    struct loan_history *history, struct suit_in_history *suit)
{
    const struct judgment_entry *entry = judgment_current_operative_part(history, suit->reference);
    struct search                s = {*scope, .end_day = scope->since_day};
    if (entry == NULL || suit->is_entered) return GZ_OK;
    const struct operative_part *p = entry->part;
    s.part = p;
    s.any_day.since_day = 0;
    if (p->deducted_until > p->counted_until || !has_candidate(&s)) return GZ_OK;
    TRY(compare_with_draft(l, suit->reference, &history->pool, &s));
    if (!s.has_day) return GZ_OK;
    for (size_t i = 0; i < scope->calculation->entries_n; i++) {
        const struct loan_entry *e = &scope->calculation->entries[i];
        if (!is_overlooked(&s, e)) continue;
        struct received_payment m = received_payment_from_repayment(scope, e, suit, &history->pool);
        m.booked_on = date_of_days(operative_part_day_of_sums(p) + 1);
        POOL_APPEND(&history->pool, suit->received_payments, &m);
    }
    return GZ_OK;
}

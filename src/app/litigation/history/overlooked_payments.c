#include "app/litigation/history/overlooked_payments.h"

#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/loan/loan_claim_calculation.h"

struct search {
    struct suit_repayment_filter any_day; /* the suit's notes */
    int32_t                      end_day; /* later repayments reach the debt in the usual way */
    uint64_t                     drafted_seq;
};

/* Returns the fen of an entry that is a small repayment, recorded after the draft; else 0. */
static int64_t overlooked_fen(const struct search *s, const struct loan_entry *e)
{
    const int64_t amount = fen_repaid_on_suit_notes(&s->any_day, e);
    const bool    is_new = s->any_day.facts->rows.records[e->record_index].seq > s->drafted_seq;
    return is_new && e->day < s->end_day && amount <= LOAN_LITTLE_FEN ? amount : 0;
}

static int64_t sum_overlooked(const struct search *s)
{
    const struct loan_calc_result *a = s->any_day.calculation;
    int64_t                        sum = 0;
    for (size_t i = 0; i < a->entries_n; i++) sum += overlooked_fen(s, &a->entries[i]);
    return sum;
}

static bool awards_figures_of_draft(const struct operative_part *p, struct date day,
                                    struct loan_sums claimed)
{
    return p->counted_until + 1 == date_to_days(day) && p->sums.principal == claimed.principal &&
           p->sums.interest + p->sums.penalty + p->sums.compound ==
               loan_sums_total(claimed) - claimed.principal;
}

/* Sets s->drafted_seq, and *out to whether the judgment follows the draft. */
static enum gz_err compare_with_draft(const struct litigation_context *l, const char *reference,
                                      const struct operative_part *p, struct search *s, bool *out)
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
    if (sum_overlooked(s) == 0) return GZ_OK;
    TRY(loaded_suit_get_json(&loaded, &drafted));
    *out =
        loan_claim_decode_sums(drafted, &day, &claimed) && awards_figures_of_draft(p, day, claimed);
    return GZ_OK;
}

enum gz_err overlooked_payments_add(const struct litigation_context    *l,
                                    const struct suit_repayment_filter *scope,
                                    struct loan_history *history, struct suit_in_history *suit)
{
    const struct judgment_entry *entry = judgment_current_operative_part(history, suit->reference);
    struct search                s = {*scope, .end_day = scope->since_day};
    bool                         follows_draft = false;
    if (entry == NULL || suit->is_entered) return GZ_OK;
    const struct operative_part *p = entry->part;
    s.any_day.since_day = 0;
    if (p->deducted_until > p->counted_until || sum_overlooked(&s) == 0) return GZ_OK;
    TRY(compare_with_draft(l, suit->reference, p, &s, &follows_draft));
    if (!follows_draft || sum_overlooked(&s) > LOAN_LITTLE_FEN) return GZ_OK;
    for (size_t i = 0; i < scope->calculation->entries_n; i++) {
        const struct loan_entry *e = &scope->calculation->entries[i];
        if (overlooked_fen(&s, e) == 0) continue;
        struct received_payment m = received_payment_from_repayment(scope, e, suit, &history->pool);
        m.booked_on = date_of_days(p->counted_until + 1);
        POOL_APPEND(&history->pool, suit->received_payments, &m);
    }
    return GZ_OK;
}

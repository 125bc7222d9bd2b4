#include "app/litigation/history/overlooked_payments.h"

#include "app/litigation/history/filed_claim.h"
#include "app/litigation/history/suit_at_court.h"
#include "app/litigation/history/suit_progress.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/loan/loan_claim_calculation.h"
#include "base/beijing.h"
#include "host/json_path.h"
#include "host/json_type_conversions.h"
#include "store/litigation/motion_row.h"
#include "store/litigation/website_filing.h"

struct search {
    struct suit_repayment_filter any_day;          /* the suit's notes */
    int32_t                      first_listed_day; /* from then on, repayments are in the list */
    int32_t                      decided_on;
    const struct operative_part *part;
    uint64_t                     drafted_seq;
    int32_t                      first_unclaimed_day; /* after the day of the draft's sums */
    /* How the judgment's sums compare with those of the draft. */
    bool                         has_day, has_principal, has_interest;
    int64_t                      shortfall; /* the fen by which they are lower, without costs */
    struct dated_sums            counted; /* the days of the payments that the draft has counted */
    /* Who may have calculated anew from the loan's records. */
    bool                         is_at_platform, is_counted_through_service;
    int64_t  amended_ms; /* the last change of an amendment that the court has; 0: none */
    /* If the judgment awards that amendment's figures, the newest record that it has counted. */
    uint64_t awarded_amendment_seq;
};

static const struct voucher_record *record_of(const struct search *s, const struct loan_entry *e)
{
    return &s->any_day.facts->rows.records[e->record_index];
}

/* Returns the fen of a repayment that was recorded after the draft, and on a day that the
 * judgment's sums cover; else 0. */
static int64_t newly_repaid_fen(const struct search *s, const struct loan_entry *e)
{
    const int64_t amount = fen_repaid_on_suit_notes(&s->any_day, e);
    const bool    is_covered =
        e->day < s->first_listed_day || e->day <= operative_part_day_of_sums(s->part);
    return is_covered && record_of(s, e)->seq > s->drafted_seq ? amount : 0;
}

/* Whether only the rule that the claim's payments are not deducted again covers the entry's day. */
static bool is_after_day_of_paper(const struct search *s, const struct loan_entry *e)
{
    return s->part->counted_until != 0 && e->day > s->part->counted_until;
}

/* Only an amendment can have counted a payment from after the filing. */
static bool is_after_filing(const struct search *s, const struct loan_entry *e)
{
    return e->day >= s->first_listed_day;
}

/* No claim has such a payment, so sums of a later day may lack it like one after the filing. */
static bool is_unclaimed_before_filing(const struct search *s, const struct loan_entry *e)
{
    return e->day >= s->first_unclaimed_day && !is_after_filing(s, e) &&
           fen_repaid_on_suit_notes(&s->any_day, e) > LOAN_LITTLE_FEN &&
           record_of(s, e)->seq > s->drafted_seq;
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

/* A judgment that names a further day has said which payments it allows for. */
static bool can_overlook(const struct operative_part *p)
{
    return p->deducted_until <= p->counted_until && operative_part_day_of_sums(p) != 0;
}

static bool has_candidate(const struct search *s)
{
    const struct loan_calc_result *a = s->any_day.calculation;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++)
        if (is_unclaimed_before_filing(s, e)) return true;
    if (!can_overlook(s->part)) return false;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++)
        if (newly_repaid_fen(s, e) > 0 && (is_after_day_of_paper(s, e) || is_after_filing(s, e)))
            return true;
    return sum_small_repayments(s) > 0;
}

/* Sums without a day may leave the penalty interest, or all interest, to the periods. */
static bool awards_interest_of_draft(const struct operative_part *p, struct loan_sums claimed)
{
    const int64_t awarded = p->sums.interest + p->sums.penalty + p->sums.compound;
    if (p->counted_until == 0 && (awarded == 0 || awarded == claimed.interest)) return true;
    return awarded == loan_sums_total(claimed) - claimed.principal;
}

static enum gz_err find_recalculations(struct db *db, struct loaded_suit *loaded, struct search *s)
{
    DEFER(buf_fini) struct buf list = {0};
    const struct motion_head  *heads;
    const struct suit_filings *filings;
    struct website_filing_row  website;
    TRY(motion_heads_of_suit(db, loaded->row->id, &list));
    for (size_t i = 0; i < motion_summaries_as_array(&list, &heads); i++)
        if (strcmp(heads[i].kind, "amendment") == 0 && motion_state_is_at_court(heads[i].state) &&
            heads[i].changed_ms > s->amended_ms)
            s->amended_ms = heads[i].changed_ms;
    TRY(loaded_suit_get_filings(loaded, &filings));
    if (suit_at_court_route(loaded->row->state, filings) != SUIT_ROUTE_ONLINE) return GZ_OK;
    const enum gz_err e = website_filing_get(db, filings->first_instance->row.id, &website);
    s->is_at_platform = e == GZ_MISSING;
    return s->is_at_platform ? GZ_OK : e;
}

static enum gz_err compare_with_amendment(const struct litigation_context *l,
                                          struct loaded_suit *loaded, const struct loan_history *h,
                                          struct search *s)
{
    DEFER(pool_fini) struct memory_pool scratch = {0};
    const struct operative_part        *p = s->part;
    struct filed_claim                  claim;
    TRY(filed_claim_read(l, loaded, h, &scratch, &claim));
    const struct loan_sums claimed = {.principal = claim.sums.principal,
                                      .interest = claim.sums.interest,
                                      .penalty = claim.sums.penalty,
                                      .compound = claim.sums.compound};
    const int32_t          day = days_since_1970_or_zero(claim.interest_until);
    /* Interest up to an earlier day says nothing about the later payments. */
    const bool has_interest = awards_interest_of_draft(p, claimed) || p->claim_counted_until == day;
    if (operative_part_day_of_sums(p) == day && p->sums.principal == claimed.principal &&
        has_interest)
        s->awarded_amendment_seq = claim.amended_seq;
    return GZ_OK;
}

/* Returns GZ_MISSING if there is nothing to compare. */
static enum gz_err compare_with_draft(const struct litigation_context *l, const char *reference,
                                      struct loan_history *h, struct search *s)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DEFER(suit_fini) struct suit           row = {0};
    json_t                                *drafted;
    struct date                            day;
    struct loan_sums                       claimed;
    TRY(suit_get(l->db, bytes_str(reference), &row));
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &row);
    TRY(loaded_suit_get_last_record_seq(&loaded, &s->drafted_seq));
    if (!has_candidate(s)) return GZ_MISSING;
    TRY(loaded_suit_get_json(&loaded, &drafted));
    if (!loan_claim_decode_sums(drafted, &day, &claimed)) return GZ_MISSING;
    s->first_unclaimed_day = days_since_1970_or_zero(day);
    s->has_day = operative_part_day_of_sums(s->part) + 1 == s->first_unclaimed_day;
    s->has_principal = s->part->sums.principal == claimed.principal;
    s->has_interest = awards_interest_of_draft(s->part, claimed);
    s->shortfall = loan_sums_total(claimed) - awarded_sums_total(s->part->sums) +
                   s->part->sums.costs + s->part->sums.damages;
    JSON_EACH(step, json_path_get(drafted, "result/steps")) {
        const struct dated_sum paid = {.day =
                                           days_since_1970_or_zero(json_member_date(step, "date"))};
        if (paid.day != 0) POOL_APPEND(&h->pool, s->counted, &paid);
    }
    if (!s->has_day) TRY(compare_with_amendment(l, &loaded, h, s));
    return find_recalculations(l->db, &loaded, s);
}

/* A later record of such a day may only replace the one that the draft has counted. */
static bool draft_counts_payment_on(const struct search *s, int32_t day)
{
    POOL_EACH(paid, s->counted)
        if (paid->day == day) return true;
    return false;
}

/* A later record of a day with a counted payment may only replace that one. */
static bool is_missed_by_amendment(const struct search *s, const struct loan_entry *e)
{
    const struct loan_calc_result *a = s->any_day.calculation;
    if (s->awarded_amendment_seq == 0 || !is_after_filing(s, e)) return false;
    for (const struct loan_entry *other = a->entries; other < a->entries + a->entries_n; other++)
        if (other->kind == LOAN_KIND_REPAYMENT && other->day == e->day &&
            record_of(s, other)->seq <= s->awarded_amendment_seq)
            return false;
    return true;
}

/* The platform calculates from all records that it has. Another court knows only the bank's
 * figures, which an amendment or the count through the day of service has renewed. */
static bool may_be_in_court_figures(const struct search *s, const struct loan_entry *e)
{
    const int64_t     received_ms = record_of(s, e)->received_ms;
    const struct date received_on = date_in_beijing((struct time){.s = received_ms / 1000});
    if (!s->has_day && s->is_counted_through_service) return true;
    if (date_to_days(received_on) > s->decided_on) return false;
    return s->is_at_platform || received_ms <= s->amended_ms;
}

/* A judgment that is a few fen below the draft has deducted that much, however it learnt of it. */
static bool take_from_shortfall(struct search *s, int64_t amount)
{
    if (!s->has_day || s->shortfall > LOAN_LITTLE_FEN || s->shortfall < amount) return false;
    s->shortfall -= amount;
    return true;
}

static bool is_overlooked(struct search *s, const struct loan_entry *e)
{
    const int64_t amount = newly_repaid_fen(s, e);
    const bool    is_small = amount <= LOAN_LITTLE_FEN;
    if (amount == 0 || !can_overlook(s->part)) return false;
    if (is_missed_by_amendment(s, e)) return true;
    if (s->has_day && is_after_day_of_paper(s, e))
        return is_small || (s->has_principal && !draft_counts_payment_on(s, e->day));
    if (!is_small || sum_small_repayments(s) > LOAN_LITTLE_FEN) return false;
    if (s->has_day && s->has_principal && s->has_interest) return true;
    /* The parties have agreed on a settlement's sums, whatever they were calculated from. */
    if (s->part->document_kind == DECIDED_BY_SETTLEMENT) return false;
    return !take_from_shortfall(s, amount) && !may_be_in_court_figures(s, e);
}

static void list_payment(const struct search *s, const struct loan_entry *e,
                         struct suit_in_history *suit, struct memory_pool *pool)
{
    received_payment_list_insert(&suit->received_payments,
                                 received_payment_from_repayment(&s->any_day, e, suit, pool), pool);
}

static void book_after_sums(const struct search *s, const struct loan_entry *e,
                            struct suit_in_history *suit, struct memory_pool *pool)
{
    const struct date day = date_of_days(operative_part_day_of_sums(s->part) + 1);
    if (!is_after_filing(s, e)) list_payment(s, e, suit, pool);
    POOL_EACH(m, suit->received_payments)
        if (bytes_equal_c_string(record_of(s, e)->id, m->record)) m->booked_on = day;
}

enum gz_err overlooked_payments_add(const struct litigation_context    *l,
                                    const struct suit_repayment_filter *scope,
                                    struct loan_history *history, struct suit_in_history *suit)
{
    const struct judgment_entry *entry = judgment_current_operative_part(history, suit->reference);
    if (entry == NULL || suit->is_entered) return GZ_OK;
    const struct operative_part *p = entry->part;
    const struct date decided_on = suit_summarise_decision(history, suit->reference).latest_on;
    struct search s = {*scope, scope->since_day, days_since_1970_or_zero(decided_on), .part = p};
    s.is_counted_through_service = suit->declaration.notes.n > 0;
    s.any_day.since_day = 0;
    if (!has_candidate(&s)) return GZ_OK;
    const enum gz_err compared = compare_with_draft(l, suit->reference, history, &s);
    suit->drafted_seq = s.drafted_seq;
    if (compared != GZ_OK) return compared == GZ_MISSING ? GZ_OK : compared;
    for (size_t i = 0; i < scope->calculation->entries_n; i++) {
        const struct loan_entry *e = &scope->calculation->entries[i];
        if (is_overlooked(&s, e)) book_after_sums(&s, e, suit, &history->pool);
        else if (is_unclaimed_before_filing(&s, e)) list_payment(&s, e, suit, &history->pool);
    }
    return GZ_OK;
}

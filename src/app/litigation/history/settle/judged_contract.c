#include "app/litigation/history/settle/judged_contract.h"

#include <stdlib.h>

#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/settle/deducted_parts.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/loan/loan_calculation_input.h"
#include "app/operative_part_json.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"

/* --- the order of payment --------------------------------------------------------------------- */

/* Without a complaint, the contract's record tells, or else the sub-branch's settings. */
static enum claim_payment_allocation_rule find_allocation(const struct contract_sources *s)
{
    const struct loan_entry *contract = s->calculation->contract;
    if (s->claim.notes.n > 0) return s->claim.notes.all->terms.allocation;
    if (contract != NULL)
        return claim_allocation_of_words(loan_entry_text(contract, LOAN_ALLOCATION));
    const struct interest_rules rules = suit_settings_interest_rules(s->loan->settings, s->facts);
    return claim_allocation_of_words(json_member_bytes(rules.of_branch, "allocation"));
}

/* --- the calculator's input ------------------------------------------------------------------- */

static const struct loan_note *find_recorded_note(const struct loan_calc_result *a,
                                                  const struct sued_note        *sued)
{
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++)
        if (bytes_equal_c_string(n->no, sued->number)) return n;
    return NULL;
}

static struct sued_notes with_later_terms(const struct contract_sources *s, struct sued_notes notes,
                                          struct memory_pool *pool)
{
    notes = sued_notes_copy(notes, pool);
    POOL_EACH(note, notes) {
        const struct loan_note *recorded = find_recorded_note(s->calculation, note);
        if (recorded != NULL) sued_note_append_later_terms(note, recorded, notes.cutoff, pool);
    }
    sued_notes_fall_due(notes, s->claim.due_on);
    return notes;
}

/* Lists the payments that the part's sums allow for, and that the complaint lacks. */
static struct targeted_payments list_deducted_payments(const struct suit_in_history *suit,
                                                       struct memory_pool           *pool)
{
    struct dated_sums            lines = {0};
    struct received_payment_list in_sums = {0};
    POOL_EACH(line, suit->built->places->beyond_complaint)
        POOL_APPEND(pool, lines, (&(struct dated_sum){line->day, line->fen}));
    POOL_EACH(m, suit->received_payments)
        if (m->place == PAYMENT_IN_PAPER || m->place == PAYMENT_IN_CLAIM)
            POOL_APPEND(pool, in_sums, m);
    return deducted_parts_list(lines, in_sums, pool);
}

/* --- an award of the books -------------------------------------------------------------------- */

/* Appends the notes' balances of the sums' day as a basis (loan_basis.h), if they add up to the
 * awarded principal and to the awarded interest. */
static enum gz_err name_awarded_balances(const struct contract_sources *s,
                                         struct judged_sums judged, struct buf *basis)
{
    int64_t principal = 0, interest = 0;
    char    day[DATE_TEXT_SIZE];
    POOL_EACH(sued, s->claim.notes) {
        const struct loan_note      *n = find_recorded_note(s->calculation, sued);
        const struct judged_balance *stated =
            n == NULL ? NULL : balance_verdict_of_day(&n->balances, judged.day);
        if (stated == NULL || balance_verdict_is_void(stated)) continue;
        const struct book_balance b = book_balance_decode(stated->source);
        principal += b.principal;
        interest += book_balance_interest(&b);
        TRY(buf_add_all(basis, basis->n == 0 ? "" : " ", date_encode(date_of_days(b.day), day),
                        "#"));
        TRY(buf_add(basis, n->normalised_no));
    }
    if (llabs(principal - judged.sums.principal) > LOAN_LITTLE_FEN ||
        llabs(interest - awarded_sums_interest(judged.sums)) > LOAN_LITTLE_FEN)
        basis->n = 0;
    return GZ_OK;
}

/* *out has no notes if no claim can be made on the balances. */
static enum gz_err claim_on_balances(const struct contract_sources *s, struct loan_history *h,
                                     struct loan_basis basis, struct sued_notes *out)
{
    DEFER(buf_fini) struct buf       given = {0};
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct loan_calc_input           q = {.day = date_of_days(basis.cutoff)};
    struct loan_calc_result          a = {0};
    const char                      *why;
    TRY(loan_calc_input_from_records(
        s->facts, suit_settings_interest_rules(s->loan->settings, s->facts), &given, &q));
    q.basis = basis;
    q.remainder = NULL;
    q.served_complaints = h->built->served_complaints;
    if (loan_calculate_claim(&q, &memory, &a, &why) == GZ_MEMORY) return GZ_MEMORY;
    *out = (struct sued_notes){.cutoff = basis.cutoff};
    POOL_EACH(sued, s->claim.notes) {
        const struct loan_note *n = find_recorded_note(&a, sued);
        if (n == NULL || !n->is_sued || n->books == NULL ||
            n->books->balance.day + 1 != basis.cutoff)
            continue;
        const struct sued_note note = sued_note_of_terms(sued->number, n->claim_input, &h->pool);
        POOL_APPEND(&h->pool, *out, &note);
    }
    return GZ_OK;
}

/* If the calculation misses the award and the books match it, the court has awarded the books. */
static enum gz_err start_from_awarded_books(const struct contract_sources *s,
                                            struct loan_history *h, struct continuation *c)
{
    DEFER(buf_fini) struct buf basis = {0};
    struct sued_notes          books;
    TRY(name_awarded_balances(s, c->judged, &basis));
    if (basis.n == 0 || !continued_claim_misses_award(c, &h->pool)) return GZ_OK;
    TRY(claim_on_balances(
        s, h, (struct loan_basis){LOAN_BASIS_OF_EXHIBIT, buf_bytes(&basis), c->judged.day + 1},
        &books));
    if (books.n == 0) return GZ_OK;
    c->complaint = with_later_terms(s, books, &h->pool);
    c->deducted = (struct targeted_payments){0};
    return GZ_OK;
}

/* --- rates that nobody has given -------------------------------------------------------------- */

/* Older releases filled in the average of the notes' rates, which stands in no contract. */
static bool has_period_without_rate(const struct filed_claim *claim, const struct operative_part *p)
{
    POOL_EACH(row, p->periods) {
        if (row->source == RATE_IS_NAMED || row->source == RATE_OF_CONTRACT_LOAN) continue;
        const bool    is_compound = row->base_kind == ACCRUES_ON_INTEREST;
        const int64_t rate = is_compound ? claim->compound_rate : claim->penalty_rate;
        if (is_compound && p->sums.interest == 0) continue;
        if (rate < 0 || (rate > 0 && row->rate.fixed_rate == 0)) return true;
    }
    return false;
}

bool judged_contract_lacks_one_rate(const struct judged_contract *contract, int32_t day)
{
    if (contract->claim == NULL) return false;
    const struct rate_range rates = continued_claim_penalty_rates(contract->claim, day);
    return rates.lowest != rates.highest;
}

static void stop_for_missing_rate(const struct filed_claim *claim, struct loan_history *h,
                                  struct suit_in_history *suit)
{
    const struct judged_contract   *contract = &suit->judged.contract;
    const struct confirmed_balance *b = suit->judged.balance;
    if (!claim->has_rates || (b != NULL && b->restart.interest != RESTART_AS_JUDGED)) return;
    const struct judgment_entry *entry = judgment_current_operative_part(h, suit->reference);
    if (contract->claim == NULL && has_period_without_rate(claim, suit->part))
        debt_stop_add(
            h, suit,
            (struct debt_stop){STOP_RATE_UNSTATED, entry->on, entry->record,
                               .detail = "请更正判项，在“计息分段”中写明各段的基数和利率。"});
    if (b != NULL && b->restart.base > 0 &&
        judged_contract_lacks_one_rate(contract, b->restart.day))
        debt_stop_add(h, suit,
                      (struct debt_stop){STOP_RATE_UNSTATED, b->entry->on, b->entry->record,
                                         .detail = "请重新核定余额，写明计息本金的利率。"});
}

/* --- the cache -------------------------------------------------------------------------------- */

/* An older release's cache has no sums' day, and serves only until the loan is screened again. */
void judged_contract_restore(const struct loan_history *h, struct suit_in_history *suit,
                             struct continued_claim *cached_claim)
{
    const struct judgment_entry *entry = judgment_current_operative_part(h, suit->reference);
    struct judged_contract      *c = &suit->judged.contract;
    if (entry == NULL) return;
    if (c->judged.day == 0) c->judged = judged_sums_find(entry->part, &(struct pleaded_sums){0});
    if (cached_claim == NULL) return;
    cached_claim->sums_day = c->judged.day;
    cached_claim->sums = c->judged.sums;
    c->claim = cached_claim;
}

/* --- deriving --------------------------------------------------------------------------------- */

enum gz_err judged_contract_begin(struct contract_sources *s, struct loan_history *h,
                                  struct suit_in_history *suit, const struct operative_part *part)
{
    s->claim = (struct filed_claim){.lacks_complaint = true};
    if (!suit->is_entered)
        TRY(filed_claim_of_sources(s->loan, h, suit->reference, &h->pool, &s->claim));
    suit->judged.contract = (struct judged_contract){.allocation = find_allocation(s)};
    if (s->claim.notes.n > 0)
        suit->judged.contract.complaint = with_later_terms(s, s->claim.notes, &h->pool);
    if (part != NULL) suit->judged.contract.judged = filed_claim_judged_sums(&s->claim, part);
    return GZ_OK;
}

void judged_contract_apply(const struct judged_contract *contract, struct operative_part *part,
                           struct judgment_debt_terms *terms)
{
    if (!terms->is_allocation_stated) terms->allocation = contract->allocation;
    terms->contract = contract->claim;
    POOL_EACH(row, part->periods)
        if (contract->claim != NULL && row->source != RATE_IS_NAMED) row->rate.fixed_rate = 0;
}

enum gz_err judged_contract_continue(const struct contract_sources *s, struct loan_history *h,
                                     struct suit_in_history *suit)
{
    struct judged_contract *contract = &suit->judged.contract;
    if (suit->part == NULL) return GZ_OK;
    if (s->claim.notes.n > 0) {
        struct continuation c = {suit->part, contract->judged, contract->complaint,
                                 list_deducted_payments(suit, &h->pool)};
        TRY(start_from_awarded_books(s, h, &c));
        contract->awards_books = c.complaint.all != contract->complaint.all;
        contract->claim = continued_claim_make(&c, &h->pool);
        judged_contract_apply(contract, suit->part, &suit->judged.terms);
    }
    stop_for_missing_rate(&s->claim, h, suit);
    return loan_history_check_out_of_memory(h);
}

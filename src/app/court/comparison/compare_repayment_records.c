/* Checks whether the complaint has counted all repayments that the bank's loan records show, and
 * lists those that it has left out. */
#include <stdlib.h>

#include "app/court/comparison/complaint_evidence_comparison.h"
#include "app/court/comparison/uncounted_repayments.h"
#include "app/court/filing_json_helpers.h"
#include "app/loan/loan_claim_calculation.h"
#include "host/json_type_conversions.h"
#include "litigation/json_value_parsers.h"
#include "litigation/loan/note_books.h"

/* --- listing the repayments that reduce the debt ---------------------------------------------- */

struct credited_repayment {
    const struct voucher_record *record;
    const struct loan_entry     *entry;
    struct claim_payment         paid;
    /* True once this repayment has been found both in the filed evidence and in the bank's full
     * loan records */
    bool                         is_matched;
    struct money                 cited_amount; /* what the evidence gives for a matched one */
};
struct credited_repayments {
    struct credited_repayment *all;
    size_t                     n;
    bool                       has_unreadable;
};

static int compare_repayments_for_sorting(const void *a, const void *b)
{
    const struct credited_repayment *x = a, *y = b;
    const int64_t                    days = date_to_days(x->paid.date) - date_to_days(y->paid.date);
    if (days != 0) return days < 0 ? -1 : 1;
    return (x->record > y->record) - (x->record < y->record);
}

/* Classifies the records, and lists the repayments that reduce the debt, sorted by day. *sorted
 * stays empty if the calculator rejects the loan, for example as too large. */
static enum gz_err list_repayments_that_reduce_debt(const struct voucher       *rows,
                                                    struct memory_pool         *pool,
                                                    struct loan_claim          *sorted,
                                                    struct credited_repayments *out)
{
    if (rows->records_n == 0) return GZ_OK;
    const enum gz_err e =
        loan_claim_classify_records_by_loan_note(&(struct loan_facts){.rows = *rows}, sorted);
    if (e == GZ_MEMORY) return e;
    out->has_unreadable = e != GZ_OK;
    for (size_t i = 0; i < sorted->calculation.entries_n; i++) {
        const struct loan_entry *entry = &sorted->calculation.entries[i];
        if (entry->kind != LOAN_KIND_REPAYMENT) continue;
        out->has_unreadable |= entry->use == LOAN_USE_UNREADABLE;
        if (entry->use != LOAN_USE_COUNTS) continue;
        const struct credited_repayment one = {
            loan_claim_source_record_of_entry(sorted, entry), entry,
            .paid = {date_of_days(entry->day),
                     money_of_fen(loan_sums_total(loan_sums_of_repayment(entry)))}};
        POOL_APPEND(pool, *out, &one);
    }
    TRY(pool_check_for_failed_allocation(pool));
    if (out->n > 0) qsort(out->all, out->n, sizeof *out->all, compare_repayments_for_sorting);
    return GZ_OK;
}

static bool is_same_repayment_record(const struct credited_repayment *recorded,
                                     const struct credited_repayment *cited)
{
    return bytes_eq(recorded->record->id, cited->record->id) ||
           bytes_eq(recorded->record->corrects, cited->record->id);
}

static bool has_same_date_and_amount(const struct credited_repayment *recorded,
                                     const struct credited_repayment *cited)
{
    return date_to_days(recorded->paid.date) == date_to_days(cited->paid.date) &&
           money_cmp(recorded->paid.amount, cited->paid.amount) == 0;
}

/* Pairs each repayment that the plaintiff's calculation counted with at most one repayment in the
 * court's full records. */
static void pair_cited_with_recorded_repayments(
    struct credited_repayments *recorded, struct credited_repayments *cited, int64_t cutoff_day,
    bool (*is_same)(const struct credited_repayment *held, const struct credited_repayment *cited))
{
    POOL_EACH(cited_payment, *cited) {
        if (date_to_days(cited_payment->paid.date) > cutoff_day) break;
        for (size_t i = 0; i < recorded->n && !cited_payment->is_matched; i++)
            if (!recorded->all[i].is_matched && is_same(&recorded->all[i], cited_payment)) {
                recorded->all[i].is_matched = cited_payment->is_matched = true;
                recorded->all[i].cited_amount = cited_payment->paid.amount;
            }
    }
}

/* --- reviewing the recorded repayments -------------------------------------------------------- */

static int64_t claimed_amount_in_fen(const struct complaint_comparison_context *c,
                                     const char                                *element)
{
    const int64_t sum =
        sum_numbered_fields_in_fen(json_object_get(c->filing_json, "elements"), element);
    return sum < 0 ? 0 : sum;
}

static void set_claimed_and_recalculated_sums(const struct complaint_comparison_context *c,
                                              struct repayment_review                   *out)
{
    const int64_t itemised = claimed_amount_in_fen(c, "term_interest") +
                             claimed_amount_in_fen(c, "penalty_interest") +
                             claimed_amount_in_fen(c, "compound_interest");
    if (c->recalculated_claim == NULL ||
        !verdict_says_loan_records_have_no_gap(out->completeness.verdict))
        return;
    out->is_recalculated = true;
    out->claimed = money_of_fen(claimed_amount_in_fen(c, "principal") +
                                (itemised > 0 ? itemised : claimed_amount_in_fen(c, "interest")));
    out->recalculated = money_of_fen(money_fen(json_member_money(c->recalculated_claim, "total")) -
                                     money_fen(json_member_money(c->recalculated_claim, "costs")));
}

/* Checks for gaps in the repayment records from the day after principal first fell due, whatever
 * date of default the complaint states. Otherwise a plaintiff could hide a gap by pleading a later
 * date. */
static void extend_unrecorded_periods_to_first_due_date(
    const json_t *claim, struct loan_records_completeness *completeness)
{
    struct date first = {0};
    JSON_EACH(note, json_object_get(json_object_get(claim, "question"), "notes")) {
        const struct date dues[] = {
            json_member_date(note, "maturity"), json_member_date(note, "accelerated_on"),
            json_member_date(json_array_get(json_object_get(note, "schedule"), 0), "due")};
        for (size_t i = 0; i < COUNT_OF(dues); i++)
            if (dues[i].year != 0 &&
                (first.year == 0 || date_to_days(dues[i]) < date_to_days(first)))
                first = dues[i];
    }
    if (first.year != 0)
        extend_unverified_period_to_default_date(completeness,
                                                 date_of_days(date_to_days(first) + 1));
}

/* Returns the day of the balance from which the repayment's note starts, or 0. */
static int32_t balance_day_of_note(const struct complaint_comparison_context *c,
                                   const struct credited_repayment           *payment)
{
    const struct loan_note *note = payment->entry->note;
    return note == NULL ? 0 : loan_basis_balance_day(c->books.balances, note->normalised_no);
}

/* Classifies a repayment as deducted in the complaint, omitted from it, or made after the
 * complaint's cutoff date. To avoid a false accusation, it counts as omitted only if:
 * - the court's own recalculation does not confirm the claimed sum (an amendment may bring new
 * figures without a new calculation), and
 * - every record behind the plaintiff's calculation was filed as evidence. */
static enum repayment_relation_to_claim classify_repayment_against_claim(
    const struct complaint_comparison_context *c, const struct credited_repayment *payment,
    int64_t cutoff_day, struct repayment_review *review)
{
    const bool is_continuous = verdict_says_loan_records_have_no_gap(review->completeness.verdict);
    const bool is_in_balance = payment->entry->day <= balance_day_of_note(c, payment);
    if (is_in_balance) return REPAYMENT_IN_COMPLAINT;
    if (date_to_days(payment->paid.date) > cutoff_day && (is_continuous || !payment->is_matched))
        return REPAYMENT_LATER;
    if (payment->is_matched ||
        (review->is_recalculated && money_cmp(review->claimed, review->recalculated) == 0))
        return REPAYMENT_IN_COMPLAINT;
    if (exhibits_include_all_records_cited_in_claim(c)) return REPAYMENT_OMITTED;
    review->has_unexplained = true;
    return review->is_recalculated ? REPAYMENT_IN_COMPLAINT : REPAYMENT_UNCOUNTED;
}

/* Returns all verified records of the loan, whoever has handed them in. */
static const struct bank_records_proved_by_evidence *known_records(
    const struct complaint_comparison_context *c)
{
    return c->loan_records->counted.rows.records_n > 0 ? &c->loan_records->counted : c->evidence;
}

static void add_booked_repayment(const struct complaint_comparison_context *c,
                                 const struct credited_repayment *p, struct repayment_review *out)
{
    struct booked_repayment one = {p->paid, .stated = note_books_stated_split(p->entry)};
    if (balance_day_of_note(c, p) != 0 &&
        claim_from_disclosed_find_note(c->recalculated_claim, p->entry->note->normalised_no,
                                       &one.note) == GZ_OK)
        POOL_APPEND(&out->pool, out->booked, &one);
}

/* The bank has entered it after the statement of the debt, and may have overlooked it there. */
static bool is_admitted_after_complaint(const struct complaint_comparison_context *c,
                                        const struct credited_repayment           *p)
{
    const struct voucher        *filed = &c->evidence->rows;
    const struct voucher_record *exhibit = claim_from_disclosed_exhibit(filed);
    if (exhibit == NULL || p->entry->note == NULL || p->is_matched) return false;
    const int32_t balance_day = loan_basis_balance_day(voucher_value(filed, exhibit, "basis").text,
                                                       p->entry->note->normalised_no);
    return p->entry->day <= balance_day && p->record->seq > exhibit->seq;
}

static void add_repayment_to_review(const struct complaint_comparison_context *c,
                                    const struct credited_repayment *p, int64_t cutoff_day,
                                    struct repayment_review *out)
{
    struct recorded_repayment one =
        repayment_review_read(out, &known_records(c)->rows, p->record, p->paid);
    one.relation = classify_repayment_against_claim(c, p, cutoff_day, out);
    one.is_admitted_late =
        one.relation == REPAYMENT_IN_COMPLAINT && is_admitted_after_complaint(c, p);
    one.needs_ruling = one.relation == REPAYMENT_UNCOUNTED;
    if (one.needs_ruling) one.cause = REPAYMENT_UNCITED;
    if (one.relation == REPAYMENT_IN_COMPLAINT ||
        (one.relation == REPAYMENT_OMITTED && out->is_recalculated))
        one.ruling = REPAYMENT_COUNTED;
    else add_booked_repayment(c, p, out);
    /* A recalculation from the evidence alone lacks what a correction has added. */
    const int64_t rest = money_fen(p->paid.amount) - money_fen(p->cited_amount);
    if (p->is_matched && rest > 0 && p->entry->day > balance_day_of_note(c, p) &&
        !verdict_says_loan_records_have_no_gap(out->completeness.verdict)) {
        one.paid.amount = p->cited_amount;
        POOL_APPEND(&out->pool, out->repayments, &one);
        one = repayment_review_read(out, &known_records(c)->rows, p->record,
                                    (struct claim_payment){p->paid.date, money_of_fen(rest)});
        one.relation = REPAYMENT_OMITTED;
    }
    POOL_APPEND(&out->pool, out->repayments, &one);
}

/* Compares the repayments in the loan's records with those that the complaint has deducted. The
 * comparison runs even if the records are incomplete, so that a plaintiff gains nothing by
 * withholding some. With incomplete records, the judge decides whether to deduct each omitted
 * repayment. */
static enum gz_err review_repayment_records(const struct complaint_comparison_context *c,
                                            const struct suit_loan_records            *rows,
                                            struct repayment_review                   *out)
{
    DEFER(pool_fini) struct memory_pool      pool = {0};
    struct credited_repayments               held = {0}, cited = {0};
    DEFER(loan_claim_fini) struct loan_claim held_claim = {0}, cited_claim = {0};
    struct date                              last;
    out->completeness = c->loan_records->completeness;
    const bool is_continuous = verdict_says_loan_records_have_no_gap(out->completeness.verdict);
    const struct voucher *own =
        known_records(c) == c->evidence ? &rows->in_evidence : &rows->delivered_by_bank;
    const int64_t last_day =
        input_date_decode(json_member_bytes(c->elements, "interest_until"), &last)
            ? date_to_days(last)
            : INT64_MAX;
    extend_unrecorded_periods_to_first_due_date(c->recalculated_claim, &out->completeness);
    if (last_day != INT64_MAX) loan_chain_uncover_until(&out->completeness, last);
    set_claimed_and_recalculated_sums(c, out);
    TRY(list_repayments_that_reduce_debt(own, &pool, &held_claim, &held));
    TRY(list_repayments_that_reduce_debt(&rows->in_evidence, &pool, &cited_claim, &cited));
    pair_cited_with_recorded_repayments(&held, &cited, last_day, is_same_repayment_record);
    pair_cited_with_recorded_repayments(&held, &cited, last_day, has_same_date_and_amount);
    POOL_EACH(p, held) add_repayment_to_review(c, p, last_day, out);
    TRY(uncounted_repayments_find(
        &(struct uncounted_repayments_input){known_records(c), &held_claim,
                                             is_continuous ? &held_claim : &cited_claim},
        out));
    recorded_repayments_find_payments(&out->repayments, &pool);
    TRY(pool_check_for_failed_allocation(&pool));
    /* Report unreadable records only if no record of the loan is missing. Otherwise a record that
     * the bank withheld would be reported twice: as missing and as unreadable. */
    out->has_unreadable = held.has_unreadable && is_continuous;
    return pool_check_for_failed_allocation(&out->pool);
}

/* --- reporting the outcome of the repayment check --------------------------------------------- */

static enum gz_err write_repayment_check_message(const struct repayment_review *r, struct buf *out)
{
    TRY(repayment_review_describe_summary(r, out));
    if (r->completeness.verdict == CHAIN_NONE)
        TRY(buf_add_str(out, "；仅依据起诉时的证据核对，无法获知是否另有还款"));
    if (r->completeness.verdict == CHAIN_CONTRADICTED)
        TRY(buf_add_str(out, "；原告从备份恢复时丢失过记录的，也会造成矛盾"));
    if (r->has_unexplained) TRY(buf_add_str(out, "；无法核对起诉状计入了哪些还款"));
    /* Lists show this message, so it leaves the periods' days to the review of the records. */
    if (r->completeness.periods_n > 0)
        TRY(buf_addf(out, "；有%zu个期间无法排除遗漏", r->completeness.periods_n));
    return buf_add_byte(out, 0);
}

enum gz_err comparison_check_repayments(const struct complaint_comparison_context *c,
                                        const struct suit_loan_records            *rows)
{
    DEFER(buf_fini) struct buf        message = {0};
    struct complaint_field_comparison row = {.label = RECORDS_TITLE,
                                             .json_pointer = "/elements/principal_paid"};
    TRY(review_repayment_records(c, rows, c->review));
    TRY(write_repayment_check_message(c->review, &message));
    row.message = (const char *)message.p;
    if (recorded_repayments_total(&c->review->repayments, REPAYMENT_OMITTED).n > 0)
        row.reason = "claims_unclear";
    if (repayment_review_contradicts_complaint(c->review)) {
        row.result = COMPARISON_DIFFERS;
    } else if (repayment_review_has_uncounted(c->review) ||
               repayment_review_has_late_admission(c->review)) {
        row.result = COMPARISON_DOUBTFUL;
    } else if (repayment_review_is_complete(c->review) && !c->review->has_unexplained) {
        row.result = COMPARISON_MATCHES;
        row.source_label = "法院自有的链上副本";
    }
    return comparison_append_check(c, &row);
}

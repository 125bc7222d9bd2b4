/* Checks whether the complaint accounts for all repayments in the loan's full records. The
 * resulting texts name no person, because the bank, court staff and defendants all read them. */
#pragma once
#include <jansson.h>

#include "document/voucher_rows.h"
#include "litigation/loan_chain.h"
#include "litigation/memory_pool.h"
#include "litigation/recorded_repayment_merge.h"

#define RECORDS_TITLE "还款记录完整性"
enum { RECORDS_LISTED_MAX = 400 }; /* the most repayments that the JSON and the reports list */

/* The result of comparing a loan's recorded repayments with the complaint. All zero means that the
 * plaintiff has not submitted the loan's full records. */
struct repayment_review {
    struct loan_records_completeness completeness;
    /* The recorded repayments on the loan notes being sued on, including those that the complaint
     * has counted. */
    struct recorded_repayments       repayments;
    /* The court is still taking this loan's records, and they are missing or stale. Only the
     * judge's award sets it. */
    bool                             is_overdue;
    bool                     has_unreadable; /* true if a repayment's values cannot be read */
    /* True if, for some repayment, the evidence does not show whether the complaint has counted
     * it. */
    bool                     has_unexplained;
    /* Whether the two sums below are set. Each is principal plus interest up to the complaint's
     * cutoff date: `claimed` as the complaint states it, `recalculated` from all the loan's
     * records. */
    bool                     is_recalculated;
    struct money             claimed, recalculated;
    /* The newest balance from which the claim starts; year 0: there is none. */
    struct date              books_on;
    struct booked_repayments booked; /* those after a balance that the recalculation lacks */
    bool                     has_newer_balance; /* one shows money that no repayment explains */
    struct memory_pool       pool;
};
void repayment_review_fini(struct repayment_review *r); /* Frees its contents. Use with DEFER. */

/* Returns a repayment with the key, channel and payer of `record`. Its texts are in r->pool. */
struct recorded_repayment repayment_review_read(struct repayment_review     *r,
                                                const struct voucher        *rows,
                                                const struct voucher_record *record,
                                                struct claim_payment         paid);
/* Whether there was no delivery, and no repayment is listed either. */
bool                      repayment_review_is_empty(const struct repayment_review *r);
/* Whether an uncounted repayment needs a ruling, or has needed one. */
bool                      repayment_review_has_uncounted(const struct repayment_review *r);
bool                      repayment_review_has_late_admission(const struct repayment_review *r);

/* Whether the loan's records contradict the complaint. They do if:
 * - the records that the plaintiff submitted fail the completeness check,
 * - a repayment is unreadable, or is omitted from the complaint, or
 * - the claim exceeds the court's recalculation, and it is unclear which repayments were
 * deducted. */
bool repayment_review_contradicts_complaint(const struct repayment_review *r);
/* Whether the records rule out an omitted repayment. Those of a claim on the books never do. */
bool repayment_review_is_complete(const struct repayment_review *r);

/* Appends a sentence with the review's result, the total of the repayments that the complaint
 * omits, and the total of those made after its cutoff date. */
enum gz_err repayment_review_describe_summary(const struct repayment_review *r, struct buf *out);
/* Appends the periods for which omitted repayments cannot be ruled out, such as
 * 2026年8月7日至2026年10月1日（55天）. */
enum gz_err repayment_review_describe_record_gaps(const struct repayment_review *r,
                                                  struct buf                    *out);
/* Appends the report's lines: the summary, each period in which repayments may be missing, and each
 * repayment that the complaint does not count. */
enum gz_err repayment_review_describe_in_full(const struct repayment_review *r, struct buf *out);
/* Says why a repayment is uncounted, as in 原告于2026年10月1日登记冲正. Empty for any other. */
struct repayment_words {
    char text[128];
};
struct repayment_words repayment_review_describe_cause(const struct recorded_repayment *r);
/* Appends one line for each question that the loan's records cannot settle. */
enum gz_err repayment_review_describe_doubts(const struct repayment_review *r, struct buf *out);

/* Encodes the review as JSON (schema Records in data/api/court.openapi.json);
 * recorded_repayment_json encodes a single repayment. Both return a new reference, or NULL if out
 * of memory. */
json_t *repayment_review_json(const struct repayment_review *r);
json_t *recorded_repayment_json(const struct recorded_repayment *r);

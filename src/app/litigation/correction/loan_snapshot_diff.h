/* Compares a loan at two points in time and lists the differences for staff. Each row has a label,
 * such as a defendant's phone number, with the old and new value. Rows that repeat the same two
 * values are omitted. */
#pragma once
#include "app/loan/loan_claim_calculation.h"

/* A loan's records, claim and suit as they were at one moment. All members stay empty if the loan
 * has too many records to load. */
struct loan_snapshot {
    struct loan_facts facts;
    struct loan_claim claim_today; /* the claim calculated as of today */
    /* The claim as of the suit's cutoff date, or as of the day after the last repayment if that is
     * later. */
    struct loan_claim claim;
    json_t           *suit; /* the suit drafted from `claim` (compose_suit.h), or NULL */
    /* The amounts owed, taken from the claim or from the drafted documents; may be NULL. */
    json_t           *claim_sums;
    /* Why the claim could not be calculated or the suit not be composed. */
    struct buf        failure_reason;
};
void loan_snapshot_fini(struct loan_snapshot *s); /* Frees the state. Use with DEFER. */

/* Appends to `rows` the differences between the sums owed in two states of the loan. A missing sum
 * counts as zero. */
enum gz_err loan_snapshot_diff_sums_owed(const struct loan_snapshot *then,
                                         const struct loan_snapshot *now, json_t *rows);
/* Appends to `rows` the differences that show in the court documents: first in the parties and the
 * contract, then in other corrected fields of records. */
enum gz_err loan_snapshot_diff_court_documents(const struct loan_snapshot *then,
                                               const struct loan_snapshot *now, json_t *rows);
/* Appends to `rows` the differences in the loan's recorded parties, including those who are not
 * defendants. */
enum gz_err loan_snapshot_diff_parties(const struct loan_snapshot *then,
                                       const struct loan_snapshot *now, json_t *rows);
/* Appends a row with two texts, of which an empty one reads （无）. */
enum gz_err loan_diff_add_text_row(const char *label, struct bytes before, struct bytes after,
                                   json_t *rows);
/* Appends to the list of differences a row that reports a new problem which blocks the suit. */
enum gz_err loan_diff_add_blocking_finding_row(const char *title, struct bytes message,
                                               json_t *rows);

/* Describes the first few differences in one Chinese sentence of the form "X changed from A to B;
 * …". */
enum gz_err loan_diff_describe_rows(const json_t *rows, struct buf *out);

/* The claim (债权) of a loan, made of its records by litigation/loan/loan.h, and as suits write it.
 * List, draft, approval, filing, phone and court all come through here. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts.h"
#include "litigation/loan/loan_since.h"

#define CALCULATION_TITLE "利息计算表" /* of the exhibit that shows a claim */

struct loan_claim {
    struct loan_answer counted;           /* its entries are the facts' rows, in their order */
    json_t            *question, *answer; /* of `guzheng calc claim`; owned. NULL: no claim */
    size_t             notes_n;           /* that are sued upon */

    const struct voucher_record *rows;
    struct loan_question         asked;
    struct buf                   given, memory; /* of asked, of counted */
};
void loan_claim_fini(struct loan_claim *c); /* for DEFER: wipes */

/* Fills all but question and answer, which is cheap; *out points into the rows of f, and into
 * terms: the lender's settings, an object or NULL. day: the first that is not counted. GZ_LIMIT:
 * the loan is too large for one claim. */
enum gz_err loan_claim_count(const struct loan_facts *f, const json_t *terms, struct date day,
                             struct loan_claim *out);
/* The same with question and answer, where there is a claim; GZ_OK also where there is none. costs:
 * a list as in the question, or NULL; GZ_MALFORMED: they are refused. *why says what to do. */
enum gz_err loan_claim_make(const struct loan_facts *f, const json_t *terms, struct date day,
                            json_t *costs, struct loan_claim *out, struct buf *why);
/* Question and answer for a claim that was counted, over these notes alone (a list of numbers): the
 * others are not sued upon. costs and errors as above. */
enum gz_err loan_claim_narrow(struct loan_claim *c, const json_t *numbers, json_t *costs,
                              struct buf *why);
/* For who only asks which records count, and for which note: as of the last day that there is. */
enum gz_err loan_claim_sort(const struct loan_facts *f, struct loan_claim *out);
const struct voucher_record *loan_claim_record(const struct loan_claim *c,
                                               const struct loan_entry *e);
/* Append those of the lender's settings that count, since the contract's record is silent:
 * "rest_days=不顺延 grace_days=3". */
enum gz_err                  loan_claim_add_terms(const struct loan_claim *c, struct buf *out);

/* What a suit keeps of it: the answer of `guzheng calc loan` with its "day". A new reference; NULL:
 * no memory. */
json_t     *loan_claim_kept(const struct loan_claim *c);
/* What has changed since. is_new, unless NULL, gets a truth for each of now's findings: is it a
 * stop that the suit did not have? GZ_CORRUPT: kept is no such answer; GZ_LIMIT as above. */
enum gz_err loan_claim_since(const struct loan_claim *now, const json_t *kept,
                             struct loan_since *out, bool *is_new);

/* Is the number of this note in the list? */
bool note_is_among(const json_t *numbers, struct bytes no);
/* Does the suit (its JSON) rest on the note of this number? */
bool suit_has_note(const json_t *suit, struct bytes no);

/* The penalty interest that each further day adds to the claim of a suit (its JSON). GZ_MALFORMED:
 * it has none. */
enum gz_err claim_daily(const json_t *suit, struct money *out);
/* The same with compound interest: all that a day adds. GZ_MALFORMED: the suit does not say it, as
 * one that was taken over from the court. */
enum gz_err claim_daily_all(const json_t *suit, struct money *out);

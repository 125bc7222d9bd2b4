/* Calculates the amount that the bank can claim on a loan from the loan's records, and converts it
 * to the JSON that suits store. The arithmetic is in litigation/loan/loan_claim.h. The staff pages,
 * the customer app and the court all use this module. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_calculation_input.h"
#include "litigation/loan/loan_changes_since_suit_draft.h"

#define CALCULATION_TITLE "利息计算表" /* "Interest calculation": an exhibit's title. */

struct loan_claim {
    /* The calculation's result, with one entry for each of the loan's records, in order. */
    struct loan_calc_result calculation;
    /* The claim calculation's input and result as owned JSON. NULL if nothing can be claimed. */
    json_t                 *input_json, *result_json;
    size_t                  notes_n; /* The number of loan notes sued on. */

    const struct voucher_record *rows;
    struct loan_calc_input       input;
    /* The buffers into which the members `input` and `calculation` point. */
    struct buf                   input_memory, result_memory;
};
void loan_claim_fini(struct loan_claim *c); /* Wipes and frees. Use with DEFER. */

/* Calculates the claim cheaply, without encoding its input and result as JSON. `interest_rules` has
 * the lender's interest settings, or is NULL. `day` is the first day that is not counted. *out
 * points into the records of `f` and into `interest_rules`. GZ_LIMIT: the loan is too large for one
 * claim. */
enum gz_err loan_claim_calculate(const struct loan_facts *f, struct interest_rules interest_rules,
                                 struct date day, struct loan_claim *out);
/* Like loan_claim_calculate, but also fills out->input_json and out->result_json if anything can be
 * claimed. Having no claim is not an error. `costs` is a JSON array of the costs claimed, or NULL.
 * GZ_MALFORMED: the costs are invalid. On refusal, *why says what to do. */
enum gz_err loan_claim_calculate_and_encode_json(const struct loan_facts *f,
                                                 struct interest_rules    interest_rules,
                                                 struct date day, json_t *costs,
                                                 struct loan_claim *out, struct buf *why);
/* Returns the fen claimed as of the calculation's day, with the costs; 0 if `c` has no JSON. */
int64_t     loan_claim_total(const struct loan_claim *c);
/* Gives new references to the input and result that a complaint states. On the books they end with
 * the balance's day (loan_basis_complaint_cutoff). Both are NULL if `c` has none. */
enum gz_err loan_claim_encode_for_complaint(const struct loan_claim *c, json_t **input,
                                            json_t **result);
/* Restricts a claim from loan_claim_calculate to the loan notes in the array `numbers`, and encodes
 * its input and result as JSON. `costs` is a JSON array of the costs claimed, or NULL.
 * GZ_MALFORMED: the costs are invalid, as *why explains. */
enum gz_err loan_claim_restrict_to_notes(struct loan_claim *c, const json_t *numbers, json_t *costs,
                                         struct buf *why);
/* For a suit over a remainder, removes the costs that are not dated after the earlier judgment. */
void        loan_claim_drop_judged_costs(const struct loan_facts *f, json_t *costs);
/* Determines which of the loan's records count for the claim, and to which loan note each belongs,
 * whatever the records' dates. The amounts in *out are as of the latest supported date, not
 * today. */
enum gz_err loan_claim_classify_records_by_loan_note(const struct loan_facts *f,
                                                     struct loan_claim       *out);
const struct voucher_record *loan_claim_source_record_of_entry(const struct loan_claim *c,
                                                               const struct loan_entry *e);

/* Appends the lender's interest settings that were used because the contract's record has no value
 * for them, as space-separated pairs such as "grace_days=3". */
enum gz_err loan_claim_list_fallback_interest_terms(const struct loan_claim *c, struct buf *out);

/* Returns a JSON snapshot of the calculated claim and its date ("day"), to be stored with a draft
 * suit. The result is a new reference, or NULL if memory runs out. */
json_t     *loan_claim_encode_snapshot(const struct loan_claim *c);
/* Reads the cutoff and the claimed sums from a suit's JSON. Returns false if it has no claim. */
bool        loan_claim_decode_sums(const json_t *suit, struct date *day, struct loan_sums *out);
/* Compares the current claim with the `snapshot` saved with a draft suit. `is_new`, if not NULL,
 * receives one flag per current problem of the loan: true if the problem is new and blocks the
 * suit. GZ_CORRUPT: the snapshot is invalid. GZ_LIMIT: the loan is too large. */
enum gz_err loan_claim_changes_since_snapshot(const struct loan_claim              *current,
                                              const json_t                         *snapshot,
                                              struct loan_changes_since_suit_draft *out,
                                              bool                                 *is_new);

/* Returns whether the array `numbers` contains this loan note number. */
bool loan_note_is_in_list(const json_t *numbers, struct bytes no);
/* Returns whether the suit, given as JSON, claims on the loan note with this number. */
bool suit_claims_loan_note(const json_t *suit, struct bytes no);

/* Calculates the penalty interest that each further day adds to the claim in a suit's JSON.
 * GZ_MALFORMED: the suit lacks the figures. */
enum gz_err claim_calculate_daily_penalty(const json_t *suit, struct money *out);
/* Calculates the penalty and compound interest that each further day adds to the suit's claim.
 * GZ_MALFORMED: the suit lacks the figures, as one rebuilt from the court's data does. */
enum gz_err claim_calculate_daily_interest(const json_t *suit, struct money *out);

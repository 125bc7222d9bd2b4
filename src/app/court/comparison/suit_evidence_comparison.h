/* Compares a suit with its evidence and with other suits. The comparison is too slow to run
 * whenever suits are listed, so its warnings are stored and only recomputed when the suit
 * changes. */
#pragma once
#include "app/court/comparison/complaint_evidence_comparison.h"
#include "app/court/filing/decoded_suit.h"

struct suit_evidence_comparison_result {
    /* The verification result and disclosed values of each item of evidence
     * (verify_filed_evidence.h). */
    json_t *evidence;
    struct buf
        loan_number_hashes; /* keyed hashes of the contract and loan note numbers in the evidence */
    struct complaint_comparison_outcome outcome;
    bool has_unverified_evidence; /* some evidence is not verified yet */
};
/* Frees its contents. Use with DEFER. */
void        suit_comparison_fini(struct suit_evidence_comparison_result *s);
/* Verifies the suit's evidence again and compares the complaint with it. Stores nothing. *out
 * starts as {0}. */
enum gz_err suit_comparison_compute(const struct decoded_suit              *c,
                                    struct suit_evidence_comparison_result *out);
/* Compares the complaint with the evidence, stores the checks that need attention, and adds a check
 * for duplicate suits. */
enum gz_err suit_comparison_compute_and_store(const struct decoded_suit              *c,
                                              struct suit_evidence_comparison_result *out);
/* Stores the comparisons between the complaint and its evidence that need a clerk's attention. The
 * number of relevant docket entries in `status` is stored too, to detect later that the results are
 * outdated. Call inside a transaction. */
enum gz_err suit_comparison_store(struct db *db, int64_t suit_id, const json_t *status,
                                  const struct suit_evidence_comparison_result *s);
/* Checks whether the complaint has counted all repayments in the loan's full records. Returns
 * quickly if the plaintiff has not submitted those records. *out starts as {0}.
 * suit_repayment_review_json gives the same result as JSON. */
enum gz_err suit_compute_repayment_review(const struct decoded_suit *c,
                                          struct repayment_review   *out);
enum gz_err suit_repayment_review_json(const struct decoded_suit *c, json_t **out);

/* Whether this docket entry may change the result of comparing the suit with its evidence.
 * count_entries_affecting_comparison counts such entries in a status. */
bool    docket_entry_affects_evidence_comparison(const json_t *entry);
int64_t count_entries_affecting_comparison(const json_t *status);

struct suit_to_compare {
    const struct filing_row *row;
    const json_t            *status;
    const json_t            *filing_json; /* the filing's JSON, with its supplements */
};
/* Sets *out to the stored results of comparing the complaint with its evidence: only the checks
 * that need attention, without the compared values. *out is NULL if the suit has changed since. */
enum gz_err suit_comparison_read_cached(const struct court_staff_context *d,
                                        const struct suit_to_compare *s, json_t **out);
/* Takes the next suit that changed after *change_position, compares it with its evidence if
 * necessary, and advances *change_position. GZ_MISSING: no suit is left. */
enum gz_err compare_next_changed_suit_to_evidence(const struct court *c, struct db *db,
                                                  uint64_t *change_position);

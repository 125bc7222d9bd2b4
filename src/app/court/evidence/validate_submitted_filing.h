/* Validates a submitted filing (one line of JSON) and collects all errors at once: format,
 * acceptance rules, files, the suit that it refers to, and evidence that does not
 * verify. Writes nothing. */
#pragma once
#include <jansson.h>

#include "app/court/evidence/evidence_verifier.h"
#include "store/court/filing_row.h"
#include "store/court/duplicate_suit_hashes.h"

enum { FILING_MARKS_MAX = FILING_PARTIES_MAX + FILING_SUBJECTS_MAX };

struct filing_with_validation_results {
    struct buf                      memory; /* storage for `filing` and `defects` */
    struct arena                    arena;
    /* The submitted filing's JSON, without the final newline; borrowed */
    struct bytes                    json;
    struct hash                     sm3;
    struct filing                   filing;
    struct filing_validation_errors defects;
    struct filing_row          related_suit; /* the suit that this filing refers to; id 0: none */
    /* How many uploaded files the filing names, counting repeats. */
    size_t                     uploads_n;
    int64_t                   *uploads;
    /* The number of hashes of the parties' identity numbers and of the disputed subjects, by which
     * duplicate suits are found. */
    size_t                     identity_hashes_n;
    struct duplicate_suit_hash identity_hashes[FILING_MARKS_MAX];
    /* Each evidence item's verification result, in the API's format */
    json_t                    *evidence;
    struct buf                 report; /* the verification report's text on each evidence item */
};
void filing_validation_results_fini(
    struct filing_with_validation_results *f); /* Frees its contents. Use with DEFER. */

/* The context for checking the filings of one request. */
struct filing_check_context {
    const struct court       *court;
    struct db                *db;
    struct evidence_verifier *verifier;
    struct bytes              organisation; /* the filer's name */
    const struct court_filer *filer;
    struct time               now;
    /* In a dry run: the references of the valid filings that came earlier in the same request,
     * separated by newlines. A later filing in the request may refer to them. */
    struct buf                valid_references;
};

bool                       filing_is_suit(struct bytes kind);
/* Parses a submitted filing's JSON, and checks only its format. */
enum gz_err                filing_parse_submitted_json(struct bytes                           json,
                                                       struct filing_with_validation_results *out);
/* Checks a parsed filing against the acceptance rules, its files, its evidence and its own suit.
 * Runs even if the format check has already found errors. */
enum gz_err                filing_validate_submission(const struct filing_check_context     *b,
                                                      struct filing_with_validation_results *f);
/* Checks again the suit that the filing refers to, which a concurrent request may have changed.
 * Adds any errors, and reloads f->related_suit. */
enum gz_err                filing_recheck_parent_suit(const struct filing_check_context     *b,
                                                      struct filing_with_validation_results *f);
/* Returns the keyed hash by which duplicate suits are found. `text` is a party's identity number or
 * a subject of the dispute, and must be within the length limits of a filing. */
struct duplicate_suit_hash hash_for_detecting_duplicate_suits(const struct court           *c,
                                                              enum duplicate_suit_hash_role role,
                                                              struct bytes                  text);

/* Builds a case's row for the page of filings, with the court's own labels where the court defines
 * any. data/api/pages/bank/filings.json describes the fields. */
#pragma once
#include "app/litigation/lists/suit_court_status.h"

/* Reads the stored copy of the courts' filing rules, or an empty object if none was fetched yet.
 * *out must be NULL on entry, and receives a new reference. */
enum gz_err court_filing_rules_read(struct db *db, json_t **out);
/* Returns the label that the filing rules give to `code`, or "" if code is NULL. The text is
 * borrowed from the rules, or static. */
const char *court_reason_label(const json_t *rules, const char *code);

struct inputs_for_filed_case_list_row {
    const char               *reference;
    const struct suit_status *status;
    /* The suit's list summary, with the fields "borrower", "contract_no" and "court". */
    const json_t             *overview;
    struct money              total;
    /* True if newer records of the loan have made the suit's unsubmitted documents outdated. */
    bool                      is_changed;
};
/* Whether the bank has to act next in the case. The web UI shows the number of such cases in its
 * menu and in the heading of the page of filings. */
bool    case_needs_bank_action(const struct suit_status *s);
/* Builds the case's row for the page of filings. Returns a new reference, or NULL if memory runs
 * out. */
json_t *case_row_json(const json_t *rules, const struct inputs_for_filed_case_list_row *c);

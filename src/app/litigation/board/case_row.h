/* A case as the page of batches has it in a row, in the court's words where it has some.
 * data/api/pages/bank/filings.json has the members. */
#pragma once
#include "app/litigation/board/suit_standing.h"

/* The courts' rules of receiving as they were read last; an empty object where they were not. *out
 * is NULL before, and a new reference then. */
enum gz_err case_rules_read(struct db *db, json_t **out);
/* What the rules call this code, which may be NULL. Borrowed from them, or static. */
const char *case_label_of(const json_t *rules, const char *code);

struct case_row {
    const char                 *reference;
    const struct suit_standing *standing;
    const json_t               *brief; /* with "borrower", "contract_no" and "court" */
    struct money                total;
    bool is_changed; /* records have overtaken papers that are still in hand */
};
/* A new reference; NULL: no memory. */
json_t *case_row_json(const json_t *rules, const struct case_row *c);

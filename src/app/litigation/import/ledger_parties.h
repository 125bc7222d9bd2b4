/* The parties of an imported case, which its record case.ledger keeps as JSON in one field. */
#pragma once
#include "app/litigation/import/import_records.h"
#include "app/litigation/import/stored_case.h"

/* Sets s->parties to the loan's present parties. */
enum gz_err ledger_parties_read(struct stored_case *s, const struct litigation_context *l);
/* Returns the field's text for a new case, in the case's pool. */
const char *ledger_parties_encode(const struct imported_case *c);

/* A party as the ledger is to have him. */
struct ledger_party_change {
    struct imported_party      party;
    const struct stored_party *stored; /* NULL: he is new */
};
struct ledger_party_changes {
    struct ledger_party_change *all;
    size_t                      n;
};
/* Adds the corrections of the loan's ledger records. A party keeps his key, so the entries that
 * name him stay his. */
enum gz_err ledger_parties_correct(const struct stored_case *s, struct ledger_party_changes changes,
                                   const char *reason, struct import_records *out);

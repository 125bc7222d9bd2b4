/* Compares a row with the case that is already there, and decides what an import may write. It
 * reports only the faults that the changes bring. The values of one group, such as a balance, are
 * written together or not at all. A change that fits only together with a conflict is withheld. */
#pragma once
#include "app/litigation/import/ledger_parties.h"

/* What is to be written. A new case is a revision of nothing. */
struct case_revision {
    struct stored_case  *stored; /* NULL for a new case */
    /* The values that will be in force. Of a stored case it has only the freezes to write, and the
     * parties who become defendants. */
    struct imported_case revised;
    case_value_set       changed;
    case_value_set       restated; /* the totals that a later sheet states unchanged */
    const char          *recovered_until;
    bool                 is_row_outdated; /* a newer sheet has been imported: it only fills gaps */

    struct ledger_party_changes party_changes;
    const char *securities; /* the ledger's new list of them (ledger_securities.h), or NULL */
};

struct case_revision case_revision_of_new(const struct imported_case *given);
/* Appends the differences to the item. A change that contradicts the case is a fault of `given`,
 * whose officer must be the one in force unless he is another person. */
struct case_revision case_revision_of_stored(struct imported_case *given, struct stored_case *s,
                                             struct import_item *item);

/* The part of a revision (case_revision.h) that compares the securities. A row adds things and
 * owners, and corrects terms. It takes nothing away, since a sheet may list only some. */
#pragma once
#include "app/litigation/import/case_revision.h"
#include "app/litigation/import/imported_memos.h"

struct security_revision {
    const struct imported_case *given;
    const struct stored_case   *loan; /* It has no history if the loan is new. */
    struct case_revision       *revision;
    struct imported_memos      *memos;
};
/* Sets revision->securities, after the parties have been compared. What cannot be used becomes a
 * memo, and the item's notices say so. Call it outside a transaction. */
enum gz_err case_security_revision_compare(const struct litigation_context *l,
                                           struct security_revision c, struct import_item *item);

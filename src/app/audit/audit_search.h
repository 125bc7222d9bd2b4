/* Turns what an auditor types into a query of the audit log. */
#pragma once
#include "app/audit_entry.h"
#include "app/bank.h"

/* The query borrows the texts beside it, so do not copy this. */
struct audit_search {
    struct audit_query query;
    char               actor[AUDIT_NAME_SIZE], action[AUDIT_NAME_SIZE], subject[AUDIT_NAME_SIZE];
    bool               is_loan; /* the subject is a loan's handle, and not merely what was typed */
};
/* Reads the optional members account (a login or a person's name), action, thing (a contract number
 * or any number of the log), from, to and before. The caller sets the limit. GZ_MALFORMED: *why. */
enum gz_err audit_search_read(const struct bank *bank, struct db *db, const json_t *body,
                              struct audit_search *out, struct buf *why);

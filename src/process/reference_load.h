/* Replaces the stored reference data, and writes to the audit log who changed what, and why. */
#pragma once
#include "process/reference_file.h"

struct reference_load {
    struct bytes text;
    const char  *by, *reason;
    bool         is_preview; /* Only checks the text and lists its changes. */
};
/* Appends to *changes a line for each change (litigation/reference_changes.h), or one that says
 * that there is none. Refuses a text that is wrong, or lacks a year or month that the stored one
 * has. After an error nothing has changed. */
enum gz_err reference_load_run(const struct config *c, const struct reference_load *load,
                               struct buf *changes, struct buf *why);

/* Writes an audit line if the stored text is not the one that the audit log names last. */
enum gz_err reference_load_audit_file_without_load(const struct config *c, struct db *db);

/* What imports keep in the database, encrypted: an upload while it waits or runs, the rows that it
 * refused, and the choices of earlier uploads. Call these outside a transaction and the key gate.
 */
#pragma once
#include "app/litigation/import/import_preview.h"
#include "store/litigation/case_import_row.h"

enum { IMPORT_REST_DAYS = 7 };

struct stored_import {
    struct import_bundle bundle;
    json_t              *choices;      /* SheetChoices */
    struct buf           fingerprints; /* as approved; empty before */
};
void stored_import_fini(struct stored_import *s);

/* Adds a waiting import, and sets row->id. */
enum gz_err import_storage_add(const struct litigation_context *l, struct case_import_row *row,
                               const struct import_bundle *bundle, const struct import_preview *p);
enum gz_err import_storage_open(const struct litigation_context *l,
                                const struct case_import_row *row, struct stored_import *out);
/* Starts a waiting import as the reviewer saw it. GZ_MISSING: it no longer waits. */
enum gz_err import_storage_approve(const struct litigation_context *l, struct case_import_row *row,
                                   const struct import_preview *seen);
/* GZ_MISSING: no row was refused, or the file has been deleted. */
enum gz_err import_storage_open_rest(const struct litigation_context *l, int64_t id,
                                     struct buf *xlsx);
/* Deletes one file of refused rows that is older than IMPORT_REST_DAYS, if there is any. */
enum gz_err import_storage_drop_old_rest(struct db *db, struct time now);

/* Choices are remembered for a sub-branch, whose own come first in *out. */
enum gz_err import_storage_remember(const struct litigation_context *l, struct bytes sub_branch,
                                    const struct sheet_choices *choices);
enum gz_err import_storage_recall(const struct litigation_context *l, struct bytes sub_branch,
                                  struct sheet_choices *out);

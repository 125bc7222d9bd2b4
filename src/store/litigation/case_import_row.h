/* The imports of existing cases. An import's encrypted file is kept only while it waits or runs.
 * Functions that write require a transaction. */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

enum case_import_state {
    CASE_IMPORT_WAITING = 0,
    CASE_IMPORT_RUNNING = 1,
    CASE_IMPORT_DONE = 2,
    CASE_IMPORT_RETURNED = 3,
    CASE_IMPORT_LAPSED = 4
};
enum { CASE_IMPORT_REASON_MAX = 300, CASE_IMPORT_NAME_MAX = 96 };

struct case_import_row {
    int64_t                id;
    enum case_import_state state;
    int64_t                asked_by, asked_ms, decided_by;
    uint64_t               total, imported, existing, refused; /* rows of the file */
    char                   lender[CASE_IMPORT_NAME_MAX + 1];
    char                   sub_branch[CASE_IMPORT_NAME_MAX + 1]; /* empty if the file has several */
    char                   reason[CASE_IMPORT_REASON_MAX + 1];
};
/* Adds a waiting import, and sets row->id. */
enum gz_err case_import_row_add(struct db *db, struct case_import_row *row,
                                struct bytes wrapped_key, struct bytes sealed);
/* Reads the newest import whose ID is at most `id`. GZ_MISSING: there is none. */
enum gz_err case_import_row_get_up_to(struct db *db, int64_t id, struct case_import_row *out);
enum gz_err case_import_row_get_file(struct db *db, int64_t id, struct buf *wrapped_key,
                                     struct buf *sealed);
enum gz_err case_import_row_find_running(struct db *db, int64_t *id);
/* Stores the decision and the counts. GZ_MISSING: the import is no longer in row->state. */
enum gz_err case_import_row_update(struct db *db, struct case_import_row *row,
                                   enum case_import_state next);
/* Deletes every file, and so ends the unfinished imports. */
enum gz_err case_import_row_forget_files(struct db *db);

/* The imports of existing loans and cases. An import's encrypted file and its parts are kept only
 * while it waits or runs. Functions that write require a transaction. */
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
enum { CASE_IMPORT_REASON_MAX = 300, CASE_IMPORT_NAME_MAX = 96, CASE_IMPORT_KIND_MAX = 15 };

struct case_import_row {
    int64_t                id;
    enum case_import_state state;
    int64_t                asked_by, asked_ms, decided_by;
    uint64_t               total, imported, existing, refused; /* items of the upload */
    uint64_t               changed;   /* those imported that were corrected, and not new */
    uint64_t               overtaken; /* those refused that have changed since the approval */
    char                   kind[CASE_IMPORT_KIND_MAX + 1]; /* empty if it came without choices */
    bool                   has_rest;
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
/* Finds a running import that has loans of this sub-branch, or of several. */
enum gz_err case_import_row_find_running_for(struct db *db, const char *sub_branch, int64_t *id);
/* Stores the decision and the counts. GZ_MISSING: the import is no longer in row->state. */
enum gz_err case_import_row_update(struct db *db, struct case_import_row *row,
                                   enum case_import_state next);
/* Deletes everything that is encrypted, and so ends the unfinished imports. */
enum gz_err case_import_row_forget_files(struct db *db);

enum gz_err case_import_row_add_part(struct db *db, int64_t id, struct bytes sealed);
/* Appends the part that follows *part_id, at first 0, and moves *part_id. GZ_MISSING: the end. */
enum gz_err case_import_row_next_part(struct db *db, int64_t id, int64_t *part_id,
                                      struct buf *sealed);

/* The file of refused rows outlives its import. An empty `sealed` deletes it. */
enum gz_err case_import_row_put_rest(struct db *db, int64_t id, int64_t now_ms,
                                     struct bytes sealed);
enum gz_err case_import_row_get_rest(struct db *db, int64_t id, struct buf *sealed);
/* Finds an import whose refused rows were kept before that time. GZ_MISSING: there is none. */
enum gz_err case_import_row_find_old_rest(struct db *db, int64_t before_ms, int64_t *id);

enum { IMPORT_CHOICES_KEPT = 50 };
/* Replaces the choices for these headings, and forgets the oldest beyond IMPORT_CHOICES_KEPT. */
enum gz_err case_import_row_put_choices(struct db *db, struct bytes headings_hash,
                                        struct bytes sealed);
/* Appends the newest choices before *choice_id, and moves it. GZ_MISSING: there are none. */
enum gz_err case_import_row_earlier_choices(struct db *db, int64_t *choice_id, struct buf *sealed);

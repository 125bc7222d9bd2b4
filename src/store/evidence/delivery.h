/* Tracks each submitted batch file (a "delivery") and the outcome of importing it, for the bank's
 * web UI. The row counts grow while the file is read. Errors in rows go into a report, which is
 * encrypted and kept for only a few days, because rows contain personal data. */
#pragma once
#include "core/crypto/hash.h"
#include "host/path_text.h"
#include "store/evidence/batch.h"

enum {
    DELIVERY_PAGE = 50, /* The most submitted batch files that one call lists. */
    DELIVERY_FOLDER_MAX = 64,
    DELIVERY_REASON_MAX = 1024,
    DELIVERY_KEY_MAX = 128,
    /* The uploader's name may be as long as the name of an account's owner. */
    DELIVERY_PERSON_MAX = 96,
};

/* How a batch file was submitted: by command, through the watched folder, or in the web UI. This
 * enum and the next are stored as numbers, so never change the values. */
enum delivery_door { DOOR_UNKNOWN = 0, DOOR_COMMAND = 1, DOOR_INBOX = 2, DOOR_PAGE = 3 };
enum delivery_state {
    DELIVERY_WAITING = 1, /* The uploaded file waits to be read. */
    DELIVERY_RUNNING = 2,
    DELIVERY_READ = 3,       /* Every row has been processed. */
    DELIVERY_READ_AGAIN = 4, /* Every row has been processed, and the same file was read before. */
    DELIVERY_UNREADABLE = 5, /* No row was read. `reason` says why. */
    DELIVERY_BROKEN_OFF = 6, /* Interrupted after some of the rows. */
};
/* Returns the name of the channel through which a batch file arrived: "command", "inbox", "page"
 * (the web UI) or "unknown". */
const char *batch_file_delivery_channel_name(enum delivery_door d);
/* Returns the name of a batch file's processing state, such as "waiting". */
const char *batch_file_delivery_state_name(enum delivery_state s);

struct delivery {
    int64_t             id;
    char                name[PATH_TEXT_NAME_SIZE]; /* The file's name, as UTF-8. */
    enum delivery_door  door;
    /* Who uploaded the file in the web UI, or empty. */
    char                person[DELIVERY_PERSON_MAX + 1];
    enum delivery_state state;
    int64_t             given_ms, ended_ms;
    /* The ID of the submitted file whose rejected rows this file corrects, or 0. */
    int64_t             mends;
    /* The name of the upload folder, for a file that was uploaded in the web UI. */
    char                folder[DELIVERY_FOLDER_MAX + 1];
    uint64_t            file;  /* The file's number in its upload folder. */
    uint64_t            lines; /* The file's line count, an estimate of its rows. */
    char                reason[DELIVERY_REASON_MAX + 1];
    /* The batch that was imported from the file. Its ID and counts are 0 if the import has not
     * begun. */
    struct batch        batch;
};

/* Stores a newly submitted batch file's row and sets d->id. Requires a transaction. */
enum gz_err delivery_add(struct db *db, struct delivery *d);
/* Updates a submitted batch file's progress: its state, end time, upload folder, file number, line
 * count, failure reason and batch ID. Requires a transaction. */
enum gz_err delivery_set(struct db *db, const struct delivery *d);
/* Reads the submitted batch file's row with this ID. GZ_MISSING: there is none. */
enum gz_err batch_file_delivery_get(struct db *db, int64_t id, struct delivery *out);
/* Finds the original batch file whose rejected rows `d` corrects, directly or through earlier
 * correction files. The original's name determines what kind of rows all these files hold. */
enum gz_err delivery_origin(struct db *db, const struct delivery *d, struct delivery *out);
/* Returns the oldest batch file that waits to be read. GZ_MISSING: there is none. */
enum gz_err batch_file_delivery_oldest_waiting(struct db *db, struct delivery *out);
/* Returns the next batch file to import with an ID above after_id. Each upload folder's files are
 * imported one at a time, oldest first. GZ_MISSING: there is none. */
enum gz_err batch_file_next_ready_to_import(struct db *db, int64_t after_id, struct delivery *out);
typedef enum gz_err (*delivery_visitor)(void *ctx, const struct delivery *d);
/* Visits up to DELIVERY_PAGE submitted batch files, newest first, whose upload folder's name begins
 * with folder_prefix and whose ID is below before_id. A before_id of 0 starts at the newest. */
enum gz_err batch_file_delivery_list(struct db *db, struct bytes folder_prefix, int64_t before_id,
                                     delivery_visitor visit, void *ctx);
/* Reports whether any batch file submitted before before_ms is still waiting or being read. */
enum gz_err any_older_batch_file_is_unfinished(struct db *db, int64_t before_ms, bool *out);
/* Reports whether a batch file in this upload folder is still waiting or being read. */
enum gz_err upload_folder_has_unfinished_batch_file(struct db *db, struct bytes folder, bool *out);
/* Reports whether the database knows any batch file from this upload folder. */
enum gz_err upload_folder_has_any_batch_file(struct db *db, struct bytes folder, bool *out);
/* At start-up, resets the batch files that the previous process was reading. Files uploaded in the
 * web UI are queued again. The others become DELIVERY_BROKEN_OFF, because no copy of them was kept.
 * Requires a transaction. */
enum gz_err batch_file_delivery_reset_interrupted(struct db *db);
/* Counts the batch's records that the courts have not cosigned yet. */
enum gz_err batch_count_records_not_cosigned(struct db *db, int64_t batch_id, uint64_t *n);

struct batch_file_error_report {
    int64_t      delivery_id, expires_ms;
    /* The report's text and the file of bad rows are encrypted. */
    struct bytes wrapped_key, text, bad_rows_file;
};
/* Stores the report of errors in a submitted file, replacing any earlier one. Requires a
 * transaction. */
enum gz_err batch_file_delivery_add_error_report(struct db                            *db,
                                                 const struct batch_file_error_report *r);
/* Reads a batch file's error report. Its text and the file of rejected rows are appended to the
 * given buffers, unless these are NULL. GZ_MISSING: there is no report, or it has expired. */
enum gz_err batch_file_delivery_get_error_report(struct db *db, int64_t id,
                                                 struct batch_file_error_report *out,
                                                 uint8_t     wrapped_key[DELIVERY_KEY_MAX],
                                                 struct buf *text, struct buf *bad_rows_file);
/* Deletes the batch files' error reports that have expired by now_ms, or all with INT64_MAX.
 * Requires a transaction. */
enum gz_err delivery_forget_reports(struct db *db, int64_t now_ms);

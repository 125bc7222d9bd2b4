/* A batch file that was handed in, whatever the door, and what became of it: for those who look on
 * the bank's pages. Its counts are those of its batch, which grow while it is read. What was wrong
 * with its rows is told in a report: sealed, and kept for some days only, since rows name people.
 */
#pragma once
#include "core/crypto/hash.h"
#include "host/path_text.h"
#include "store/evidence/batch.h"

enum {
    DELIVERY_PAGE = 50, /* of a list */
    DELIVERY_FOLDER_MAX = 64,
    DELIVERY_REASON_MAX = 1024,
    DELIVERY_KEY_MAX = 128,
    DELIVERY_PERSON_MAX = 96, /* as of an account */
};

/* Both are stored by number: only add. */
enum delivery_door { DOOR_UNKNOWN = 0, DOOR_COMMAND = 1, DOOR_INBOX = 2, DOOR_PAGE = 3 };
enum delivery_state {
    DELIVERY_WAITING = 1, /* its file lies in folder */
    DELIVERY_RUNNING = 2,
    DELIVERY_READ = 3,       /* every row has its result */
    DELIVERY_READ_AGAIN = 4, /* likewise, and this very file was read before */
    DELIVERY_UNREADABLE = 5, /* no row was read; reason says why */
    DELIVERY_BROKEN_OFF = 6, /* rows up to some place have their result */
};
const char *delivery_door_name(enum delivery_door d);   /* "page" */
const char *delivery_state_name(enum delivery_state s); /* "read_again" */

struct delivery {
    int64_t             id;
    char                name[PATH_TEXT_NAME_SIZE]; /* of the file, as text */
    enum delivery_door  door;
    char                person[DELIVERY_PERSON_MAX + 1]; /* who sent it by a page; else empty */
    enum delivery_state state;
    int64_t             given_ms, ended_ms;
    int64_t             mends; /* whose refused rows these are, mended; 0: nobody's */
    char                folder[DELIVERY_FOLDER_MAX + 1]; /* of DOOR_PAGE: its name */
    uint64_t            file;                            /* and which of the files there */
    uint64_t            lines; /* of the file: about how many rows will come */
    char                reason[DELIVERY_REASON_MAX + 1];
    struct batch        batch; /* id 0: none was begun; then only its counts are zero */
};

/* In a transaction; id is filled. */
enum gz_err delivery_add(struct db *db, struct delivery *d);
/* In a transaction: all but id, name, door, person, given_ms and mends. */
enum gz_err delivery_set(struct db *db, const struct delivery *d);
enum gz_err delivery_get(struct db *db, int64_t id, struct delivery *out); /* GZ_MISSING */
/* The one whose name says what the rows of this are: the first of those that mend one another. */
enum gz_err delivery_origin(struct db *db, const struct delivery *d, struct delivery *out);
/* The first that waits. GZ_MISSING: none. */
enum gz_err delivery_next(struct db *db, struct delivery *out);
/* The first behind the id `after` that waits, and is the next of its folder while none of that
 * folder is being read. GZ_MISSING: none. */
enum gz_err delivery_next_of_folder(struct db *db, int64_t after, struct delivery *out);
typedef enum gz_err (*delivery_visitor)(void *ctx, const struct delivery *d);
/* The newest first, DELIVERY_PAGE at most, behind the one with this id; 0: from the newest. Of
 * those alone whose folder begins so. */
enum gz_err delivery_list(struct db *db, struct bytes folder, int64_t before,
                          delivery_visitor visit, void *ctx);
/* Does any that was handed in before then still wait, or is it being read? */
enum gz_err delivery_is_open(struct db *db, int64_t before_ms, bool *out);
/* Does any that waits need this folder? */
enum gz_err delivery_needs(struct db *db, struct bytes folder, bool *out);
/* Was anything of it ever handed in, as this database knows? */
enum gz_err delivery_knows(struct db *db, struct bytes folder, bool *out);
/* In a transaction, at the start of a bank: what a process that ended was reading. Files of a page
 * wait again; of the others nobody has them here. */
enum gz_err delivery_recover(struct db *db);
/* Records of this batch that no published checkpoint covers yet. */
enum gz_err delivery_count_unpublished(struct db *db, int64_t batch_id, uint64_t *n);

struct delivery_report {
    int64_t      delivery_id, until_ms;
    struct bytes wrapped_key, text,
        file; /* text and file are sealed; file: the rows to be mended */
};
/* In a transaction. */
enum gz_err delivery_add_report(struct db *db, const struct delivery_report *r);
/* *text and *file are appended to, where they are not NULL. GZ_MISSING: there was none, or it is
 * gone. */
enum gz_err delivery_get_report(struct db *db, int64_t id, struct delivery_report *out,
                                uint8_t wrapped_key[DELIVERY_KEY_MAX], struct buf *text,
                                struct buf *file);
/* In a transaction: those whose time is over at now_ms; INT64_MAX: all. */
enum gz_err delivery_forget_reports(struct db *db, int64_t now_ms);

/* Batch files that people hand in by a page, with the originals that these name. They are written
 * to a folder of the bank as they come, and nothing is taken in before all is there and said to be.
 * No name becomes a path: a batch file has a number, an original the hash of its name. */
#pragma once
#include <limits.h>

#include "app/evidence/submit_batch.h"

enum {
    HAND_IN_BATCHES_MAX = 1000,   /* of a folder */
    HAND_IN_IDLE_S = 6 * 60 * 60, /* what was sent and not handed in goes after it */
    HAND_IN_KEPT_DAYS = 30,       /* what was handed in to a database that is not this one */
};

/* How the names of this account's folders begin: "12-". */
enum { HAND_IN_OWN_SIZE = 24 };
struct bytes hand_in_own(int64_t account, char out[HAND_IN_OWN_SIZE]);
/* The account of such a folder; 0: the file came another way. */
int64_t      hand_in_owner(const char *folder);
/* A folder of its own for this account; its name is what later calls say. */
enum gz_err  hand_in_open(const char *root, int64_t account, char folder[DELIVERY_FOLDER_MAX + 1]);

enum hand_in_part { HAND_IN_ROWS, HAND_IN_CONTROL, HAND_IN_ORIGINAL };
/* A file that is coming. */
struct hand_in_file {
    int      fd;
    uint64_t size, max;
    char     path[PATH_MAX], beside[PATH_MAX]; /* until it is whole it has the second name */
};
/* number: of the batch file, or whose control file it is; name: of an original. GZ_MISSING: no such
 * folder, or another account's; GZ_MALFORMED: no such number. */
enum gz_err hand_in_file_open(const char *root, int64_t account, const char *folder,
                              enum hand_in_part part, uint64_t number, struct bytes name,
                              struct hand_in_file *out);
/* GZ_LIMIT: over what a file of its part may have; GZ_IO: the disk is full. */
enum gz_err hand_in_file_add(struct hand_in_file *f, struct bytes piece);
enum gz_err hand_in_file_end(struct hand_in_file *f);
void        hand_in_file_close(struct hand_in_file *f); /* for DEFER; removes what is not whole */

/* What the folder's batch file of this number would be taken to mean (look_batch.h). JSON null also
 * where no mapping has its name. GZ_MISSING, GZ_MALFORMED: as above. */
enum gz_err hand_in_look(const struct bank *bank, const char *root, int64_t account,
                         const char *folder, uint64_t number, const char *name, json_t **out);

/* All that the folder's batch files need is there: from now on they wait to be read, also over a
 * new start of the bank. d: name, person, mends and file are set, folder is that of all; their ids
 * are filled. GZ_MISSING: a file, the folder, or what they mend is not there. */
enum gz_err hand_in(struct db *db, const char *root, int64_t account, const char *folder,
                    struct delivery *d, size_t n);

/* Read the first that waits; then its folder goes, unless another needs it. GZ_MISSING: none waits.
 * Errors as submit_batch: it goes on waiting. Behind each group of its rows the next file of
 * another folder is read, where that may pass (file_turns.h). */
enum gz_err hand_in_take(const struct bank *bank, struct db *db, const char *root);
/* Folders that nobody needs. */
enum gz_err hand_in_sweep(struct db *db, const char *root, struct time now);

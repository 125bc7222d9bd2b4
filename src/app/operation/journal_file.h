/* A file of the journal, <folder>/<number of 12 digits>.journal: an envelope of kind "journal",
 * whose label names the owner and whose pieces are entries. Numbers are big-endian:
 *
 *   'H' its number (8) ‖ its id ‖ number and id of the file before ‖ so many bytes of that (8)
 *   'P' database (1) ‖ offset (8) ‖ a page
 *   'S' database (1) ‖ its size (8)
 *   'F' root (1) ‖ offset (8) ‖ mode (2) ‖ name ‖ 00 ‖ bytes of a file; 'D' a folder, 'R' removed
 *   'E' 00 ‖ time in ms (8)
 *
 * 'H' comes first and once. Entries count only with the 'E' behind them, which ends a delivery; and
 * of a file only what the next one goes on from. One process writes it, and only until an error. */
#pragma once
#include "app/operation/journal_state.h"
#include "vault/envelope.h"

#define JOURNAL_KIND "journal"

enum journal_entry_type {
    JOURNAL_PAGE = 'P',
    JOURNAL_SIZE = 'S',
    JOURNAL_FILE = 'F',
    JOURNAL_FOLDER = 'D',
    JOURNAL_REMOVED = 'R',
    JOURNAL_END = 'E',
};
enum { JOURNAL_CONTENT_MAX = 512 * 1024 };

struct journal_entry {
    enum journal_entry_type type;
    unsigned                where;  /* database, or root */
    uint64_t                number; /* offset, size, or time */
    unsigned                mode;
    const char             *name; /* below the root, and never leading out of it */
    struct bytes            content;
};
struct journal_head {
    struct journal_link own, before;
    uint64_t            before_length;
};

enum gz_err journal_file_path(const char *folder, uint64_t number, char out[PATH_MAX]);
/* In the order of their numbers. As folder_list_read. */
enum gz_err journal_file_list(const char *folder, struct folder_list *out);
uint64_t    journal_file_number(const struct dirent *e);

/* One that is written or read. {.fd = -1}: none. */
struct journal_file {
    int                 fd;
    struct envelope    *envelope;
    struct journal_head head;
    uint64_t            written, synced; /* bytes */
    struct buf          plain, sealed;
};
void journal_file_close(struct journal_file *f); /* for DEFER */

/* f->head is set. GZ_CONFLICT: there is one. */
enum gz_err journal_file_create(struct journal_file *f, const char *folder, const char *owner,
                                const struct envelope_readers *readers);
/* Writes and syncs now and then, so that no single step is long. */
enum gz_err journal_file_add(struct journal_file *f, const struct journal_entry *e);
enum gz_err journal_file_sync(struct journal_file *f);

/* Fills f->head. GZ_DENIED: not for this key; GZ_MISSING: it ends before that; GZ_MISMATCH,
 * GZ_MALFORMED: altered; GZ_IO. */
enum gz_err journal_file_open(struct journal_file *f, const char *path,
                              const struct unwrap_key *key);
/* Lives until the next call. GZ_MISSING: the file ends before or inside of it; else as above. */
enum gz_err journal_file_next(struct journal_file *f, struct journal_entry *out);

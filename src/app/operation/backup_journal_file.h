/* A journal file is named <folder>/<12-digit number>.journal. It is an encrypted envelope of kind
 * "journal", labelled with its owner, with one piece per entry. Numbers are big-endian, sizes in
 * bytes:
 *
 *   'H' header: number (8) ‖ id ‖ the previous file's number and id ‖ that file's length (8)
 *   'P' page: database (1) ‖ offset (8) ‖ the page
 *   'S' size: database (1) ‖ its size (8)
 *   'F' file: root (1) ‖ offset (8) ‖ mode (2) ‖ name ‖ 00 ‖ content
 *   'D' folder and 'R' removal: like 'F'
 *   'E' end of one atomic write: 00 ‖ time in ms (8)
 *
 * 'H' occurs once, at the start. Entries are valid only if an 'E' follows them. A file is valid
 * only up to the length in the next file's header. One process writes a file, until its first
 * error. */
#pragma once
#include "app/operation/backup_journal_state.h"
#include "vault/encrypted_envelope.h"

#define JOURNAL_KIND "journal"

enum backup_journal_entry_type {
    JOURNAL_PAGE = 'P',
    JOURNAL_SIZE = 'S',
    JOURNAL_FILE = 'F',
    JOURNAL_FOLDER = 'D',
    JOURNAL_REMOVED = 'R',
    JOURNAL_END = 'E',
};
enum { JOURNAL_CONTENT_MAX = 512 * 1024 };

struct backup_journal_entry {
    enum backup_journal_entry_type type;
    /* The index of the database file or data folder that the entry changes */
    unsigned                       source_index;
    uint64_t     offset_size_or_time; /* an offset, size or time, depending on `type` */
    unsigned     mode;
    const char  *name; /* a relative path that cannot lead out of its data folder */
    struct bytes content;
};
struct backup_journal_file_header {
    struct incremental_backup_file_identity identity, previous;
    uint64_t                                previous_length;
};

enum gz_err backup_journal_file_path(const char *folder, uint64_t number, char out[PATH_MAX]);
/* Lists the journal files in the order of their numbers. GZ_MISSING: there is no such folder.
 * GZ_IO: the folder cannot be read. */
enum gz_err backup_journal_list_files(const char *folder, struct folder_list *out);
uint64_t    backup_journal_file_parse_number(const struct dirent *e);

/* A journal file that is open for writing or reading. {.fd = -1} means none. */
struct backup_journal_file {
    int                               fd;
    struct envelope                  *envelope;
    struct backup_journal_file_header head;
    uint64_t   written, synced; /* the bytes written to the file, and synced to disk */
    struct buf plain, sealed;
};
void backup_journal_file_close(struct backup_journal_file *f); /* Use with DEFER. */

/* Creates a journal file with the number and header that the caller has set in f->head.
 * GZ_CONFLICT: the file exists. */
enum gz_err backup_journal_file_create(struct backup_journal_file *f, const char *folder,
                                       const char                       *owner,
                                       const struct envelope_recipients *readers);
/* Appends an entry. Writes and syncs in small steps, so that no single call blocks for long. */
enum gz_err backup_journal_file_append_entry(struct backup_journal_file        *f,
                                             const struct backup_journal_entry *e);
enum gz_err backup_journal_file_sync(struct backup_journal_file *f);

/* Opens a journal file and reads its header into f->head. GZ_DENIED: it is not encrypted for this
 * key. GZ_MISSING: it is cut off. GZ_MISMATCH or GZ_MALFORMED: it was altered. GZ_IO: a read
 * failed. */
enum gz_err backup_journal_file_open(struct backup_journal_file *f, const char *path,
                                     const struct unwrap_key *key);
/* Reads the next entry, which is valid until the next call. GZ_MISSING: the file ends before or
 * inside the entry. GZ_MISMATCH or GZ_MALFORMED: the file was altered. GZ_IO: a read failed. */
enum gz_err backup_journal_file_read_next_entry(struct backup_journal_file  *f,
                                                struct backup_journal_entry *out);

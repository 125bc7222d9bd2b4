/* Writes and reads the files of a backup as one stream inside an encrypted envelope
 * (docs/dev/architecture.md, "Backup and journal"). Uses constant memory. */
#pragma once
#include "app/operation/backup_labels_and_file_names.h"
#include "host/signer.h"
#include "vault/encrypted_envelope.h"

enum {
    BACKUP_PLACE_MAX = 2048,           /* longest path inside a backup, in bytes */
    BACKUP_RESERVE = 64 * 1024 * 1024, /* bytes to leave free for other users of the disk */
};

/* Whether the path is relative and has no empty, "." or ".." component. */
bool        backup_path_is_safe_relative(struct bytes path);
/* Checks the free space on the disk of the open file or folder `fd`. GZ_LIMIT: less than `bytes`
 * plus BACKUP_RESERVE is free. */
enum gz_err backup_check_free_space(int fd, uint64_t bytes);

struct backup_content_summary {
    uint64_t    files, bytes;       /* the number and total size of the files in the backup */
    struct hash checksum_list_hash; /* SM3 of the list of all files' checksums */
    struct key  signer;             /* the key that signed the list of checksums */
    bool needs_object_store; /* some evidence files are in an object store, not in the backup */
    bool has_master_keys;    /* it carries their escrow file, as the backup of a bank alone does */
    bool needs_escrow_file;  /* it should carry that file, but an older release left it beside it */
    bool needs_other_key;    /* one of today's recovery keys does not open both it and that file */
};

struct backup_writer;
/* Starts writing a backup to `fd`, encrypted for the keys in `to`. Borrows `fd` and the shutdown
 * flag. If a master key is among those keys, the caller must hold the lock against encryption key
 * changes (key_gate.h). Every function that writes may fail with GZ_IO, with GZ_LIMIT if the disk
 * is nearly full, or with GZ_BUSY once *is_stopping is true. */
enum gz_err backup_writer_open(int fd, const struct envelope_recipients *to,
                               const struct backup_label *label, const _Atomic bool *is_stopping,
                               struct backup_writer **out);
void        backup_writer_close(struct backup_writer **w); /* Use with DEFER. */
/* Adds a folder with the path `archive_path` to the backup. GZ_MALFORMED: the path is absolute or
 * has an empty, "." or ".." component. */
enum gz_err backup_add_folder(struct backup_writer *w, const char *archive_path);
enum gz_err backup_add_bytes(struct backup_writer *w, const char *archive_path,
                             struct bytes content);
/* Adds the file at its current length; data appended meanwhile is left out. GZ_CORRUPT: it cannot
 * be read. */
enum gz_err backup_add_file(struct backup_writer *w, const char *archive_path, int fd);
/* Adds a file of `size` bytes. Each call of `read_chunk` supplies exactly the next n bytes, or
 * returns an error that is passed on. */
enum gz_err backup_add_stream(struct backup_writer *w, const char *archive_path, uint64_t size,
                              enum gz_err (*read_chunk)(void *ctx, uint8_t *out, size_t n),
                              void *ctx);
/* Signs the list of checksums and syncs the backup file. */
enum gz_err backup_writer_end(struct backup_writer *w, struct signer *signer,
                              struct backup_content_summary *out);

/* The list of the unpacked files' checksums, in the format of `cksum -a sm3 --untagged`. */
#define BACKUP_LIST_FILE "backup.sums"
/* Unpacks the opened backup `from` into `folder`, which must be empty and have no other writer.
 * Creates files with mode 0600, folders with 0700, and BACKUP_LIST_FILE. Nothing is synced, and
 * after an error the folder is unusable. GZ_MISSING: the backup is truncated. GZ_MISMATCH: it was
 * altered, or its format, checksums or signature are wrong. GZ_LIMIT: the disk is nearly full.
 * GZ_BUSY: *is_stopping became true. GZ_IO: a read or write failed. */
enum gz_err backup_unpack(struct envelope *from, const struct backup_label *label,
                          const char *folder, const _Atomic bool *is_stopping,
                          struct backup_content_summary *out);

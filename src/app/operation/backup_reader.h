/* Opens and unpacks a backup, for both a restore and a test. Every failure puts a message in
 * *why. */
#pragma once
#include <jansson.h>

#include "app/operation/backup_archive.h"

struct backup_reader {
    const char         *path;
    int                 fd;
    struct backup_label label;
    struct envelope    *envelope;
    struct backup_content_summary
            content;  /* file count, size and signer; set by backup_reader_unpack */
    json_t *manifest; /* the backup's table of contents; set by backup_reader_unpack */
};
#define BACKUP_READER_NONE ((struct backup_reader){.fd = -1})
void backup_reader_fini(struct backup_reader *o); /* Use with DEFER. */

/* Opens the file and reads its label. Borrows `path`. Fails with GZ_MISSING, GZ_IO, or GZ_MALFORMED
 * if the file is not a backup. */
enum gz_err backup_reader_read_label(struct backup_reader *o, const char *path, struct buf *why);
/* Unlocks the backup with a private key or a master key. GZ_DENIED: the backup is not encrypted for
 * that key. GZ_MISMATCH: the backup was altered. */
enum gz_err backup_reader_unlock(struct backup_reader *o, const struct envelope_decryption_key *by,
                                 struct buf *why);
/* Unpacks the backup into the empty `folder` and reads its manifest. GZ_MISSING: the backup is
 * truncated. GZ_MISMATCH: it was altered. GZ_LIMIT: the disk is too full. GZ_BUSY: *is_stopping
 * became true. GZ_IO: a read or write failed. */
enum gz_err backup_reader_unpack(struct backup_reader *o, const char *folder,
                                 const _Atomic bool *is_stopping, struct buf *why);

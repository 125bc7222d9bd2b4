/* A backup on its way back, for a restore and for its trial alike. Every refusal leaves a sentence
 * in *why. */
#pragma once
#include <jansson.h>

#include "app/operation/backup_archive.h"

struct backup_opening {
    const char         *path;
    int                 fd;
    struct backup_label label;
    struct envelope    *envelope;
    struct backup_sums  sums;     /* once it is unpacked */
    json_t             *manifest; /* likewise; backup_plan.h */
};
#define BACKUP_OPENING_NONE ((struct backup_opening){.fd = -1})
void backup_opening_fini(struct backup_opening *o); /* for DEFER */

/* Reads its label; borrows path. GZ_MISSING; GZ_MALFORMED: it is no backup; GZ_IO. */
enum gz_err backup_opening_look(struct backup_opening *o, const char *path, struct buf *why);
/* GZ_DENIED: it is not for this key or master key; GZ_MISMATCH: altered. */
enum gz_err backup_opening_unlock(struct backup_opening *o, const struct envelope_opener *by,
                                  struct buf *why);
/* As backup_unpack. */
enum gz_err backup_opening_unpack(struct backup_opening *o, const char *folder,
                                  const _Atomic bool *is_over, struct buf *why);

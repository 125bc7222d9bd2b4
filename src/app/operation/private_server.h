/* A PostgreSQL server on the data folder of an unpacked backup, for a check or a restore. It has no
 * port, only a socket inside of that folder, and reads none of the settings that came with the
 * backup: they would make it archive to, or wait for, the machines of the true server. */
#pragma once
#include "app/operation/backup_cluster.h"
#include "app/operation/backup_opening.h"
#include "app/operation/postgres_program.h"

struct private_server {
    const struct backup_opening *backup;
    int                          folder;
    struct postgres_program      program;
};
#define PRIVATE_SERVER_NONE ((struct private_server){.folder = -1, .program = {.complaints = -1}})
void private_server_close(struct private_server *s); /* for DEFER; ends it at once */

/* Returns when it has replayed all in its pg_wal and begun a new timeline. Borrows the backup,
 * which lies in `unpacked`. Root hands the data folder to the user postgres, since no server runs
 * as root. GZ_IO, mostly with a sentence in *why; GZ_BUSY: *is_over came true. */
enum gz_err private_server_open(struct private_server *s, const struct backup_opening *backup,
                                const char *unpacked, const _Atomic bool *is_over, struct buf *why);
/* As db_server_open, by the role that has made the backup. */
enum gz_err private_server_connect(const struct private_server *s, enum db_access access,
                                   struct db **out, struct buf *why);
/* Shuts it down cleanly, and gives the folder its own settings back. GZ_IO. */
enum gz_err private_server_finish(struct private_server *s, struct buf *why);

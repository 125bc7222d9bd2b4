/* A temporary PostgreSQL server on the data folder of an unpacked backup, for a test or a restore.
 * It has no TCP port, only a socket inside that folder. It ignores the backup's own settings, which
 * would make it archive to, or wait for, the production machines. */
#pragma once
#include "app/operation/backup_postgres_cluster.h"
#include "app/operation/backup_reader.h"
#include "app/operation/run_postgres_program.h"

struct temporary_postgres {
    const struct backup_reader *backup;
    int                         folder;
    struct postgres_program     program;
};
#define TEMPORARY_POSTGRES_NONE                                                                    \
    ((struct temporary_postgres){.folder = -1, .program = {.complaints = -1}})
void temporary_postgres_close(
    struct temporary_postgres *s); /* Stops the server at once. Use with DEFER. */

/* Starts the server on `backup`, which is unpacked in `unpacked_folder` and stays borrowed. Returns
 * once the WAL is replayed and a new timeline has begun. PostgreSQL refuses to run as root, so root
 * first gives the data folder to the user postgres. GZ_IO usually comes with a message in *why.
 * GZ_BUSY: *is_cancelled became true. */
enum gz_err temporary_postgres_start(struct temporary_postgres  *s,
                                     const struct backup_reader *backup,
                                     const char *unpacked_folder, const _Atomic bool *is_cancelled,
                                     struct buf *why);
/* Connects to the temporary server, as the database role that made the backup. */
enum gz_err temporary_postgres_connect(const struct temporary_postgres *s, enum db_access access,
                                       struct db **out, struct buf *why);
/* Shuts the server down cleanly, and restores the folder's original settings. May return GZ_IO. */
enum gz_err temporary_postgres_shut_down(struct temporary_postgres *s, struct buf *why);

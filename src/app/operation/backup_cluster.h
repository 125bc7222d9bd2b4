/* The rows of a backup on PostgreSQL: the cluster's data folder as pg_basebackup sends it, with the
 * WAL that makes it consistent. It is sealed as it comes and rests on no disk before. */
#pragma once
#include <jansson.h>

#include "app/operation/backup_archive.h"
#include "app/operation/wal_folder.h"
#include "store/db/db_server.h"

#define BACKUP_CLUSTER_FOLDER "postgres-data"

enum { BACKUP_CLUSTER_SILENCE_MS = 10 * 60 * 1000 }; /* It begins with a checkpoint. */

/* All is borrowed. */
struct backup_cluster {
    struct db_server      server;
    enum backup_role      role;
    struct backup_writer *writer;
    json_t               *manifest; /* gets "cluster": {"version", "role", "database"} */
    const _Atomic bool   *is_over;
};
/* last: the newest segment of WAL in it. With a sentence in *why: GZ_DENIED, the role may not copy
 * the cluster, or that has another's database; GZ_IO, pg_basebackup has failed. Else as
 * db_server_open and the writer. */
enum gz_err backup_cluster_add(const struct backup_cluster *b, char last[WAL_NAME_SIZE],
                               struct buf *why);

/* NULL: it is no backup of PostgreSQL. */
static inline const json_t *backup_cluster_of(const json_t *manifest)
{
    return json_object_get(manifest, "cluster");
}
static inline enum db_kind backup_cluster_kind(enum backup_role role)
{
    return role == BACKUP_COURT ? DB_OF_COURT : DB_OF_BANK;
}

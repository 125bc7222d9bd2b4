/* The database part of a backup on PostgreSQL: the cluster's data folder as pg_basebackup streams
 * it, with the WAL that makes it consistent. It is encrypted as it arrives, and never touches a
 * disk unencrypted. */
#pragma once
#include <jansson.h>

#include "app/operation/backup_archive.h"
#include "app/operation/wal_folder.h"
#include "store/db/db_server.h"

#define BACKUP_CLUSTER_FOLDER "postgres-data"

/* The timeout for output from pg_basebackup. It is long because the backup begins with a
 * checkpoint. */
enum { BACKUP_CLUSTER_SILENCE_MS = 10 * 60 * 1000 };

/* The inputs for backing up a PostgreSQL cluster. All pointers are borrowed. */
struct postgres_backup_options {
    struct db_server            server;
    enum backed_up_process_type role;
    struct backup_writer       *writer;
    json_t                     *manifest; /* the backup's manifest, to which "cluster" is added */
    const _Atomic bool         *is_stopping;
};
/* Adds the cluster to the backup, and sets `last_wal_segment` to its newest WAL segment. GZ_DENIED:
 * the role may not copy the cluster, or the cluster also holds another database. GZ_IO:
 * pg_basebackup failed. Both add a sentence to *why. Other errors come from db_server_open or the
 * writer. */
enum gz_err backup_add_postgres_cluster(const struct postgres_backup_options *b,
                                        char last_wal_segment[WAL_NAME_SIZE], struct buf *why);

/* Returns the manifest's "cluster" object, or NULL if this is not a PostgreSQL backup. */
static inline const json_t *backup_manifest_postgres_info(const json_t *manifest)
{
    return json_object_get(manifest, "cluster");
}
static inline enum db_kind backup_db_kind_of_role(enum backed_up_process_type role)
{
    return role == BACKUP_COURT ? DB_OF_COURT : DB_OF_BANK;
}

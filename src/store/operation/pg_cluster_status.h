/* Queries about the PostgreSQL cluster, for backups and restores. They do not work on SQLite. A
 * position in the write-ahead log (WAL) is its offset in bytes. */
#pragma once
#include "store/db/db.h"

/* The PostgreSQL application_name of the client that streams the write-ahead log (WAL) for
 * backups. */
#define CLUSTER_RECEIVER "guzheng_journal"

enum { CLUSTER_NAME_SIZE = 64 };

struct pg_cluster_info {
    int  version; /* PostgreSQL's major version. */
    char role[CLUSTER_NAME_SIZE], database[CLUSTER_NAME_SIZE];
    char
        other_database[CLUSTER_NAME_SIZE]; /* Another non-default database in the cluster, or "". */
    bool may_replicate;
};
enum gz_err pg_cluster_get_info(struct db *db, struct pg_cluster_info *out);
/* Makes the server keep all WAL from now until db, a dedicated connection, is closed. */
enum gz_err pg_cluster_retain_wal(struct db *db);

/* The clients that currently stream the WAL from the primary. */
struct pg_replication_status {
    /* The database role may read replication statistics. If false, ignore the other fields. */
    bool     can_read_statistics;
    /* Whether every commit waits for the client that streams the WAL for backups, and whether it
     * waits for a standby server. */
    bool     waits_for_backup_receiver, waits_for_standby;
    /* The WAL position up to which the client that streams the WAL for backups has synced to disk.
     * 0 if that client is not connected. */
    uint64_t receiver_wal_position;
    uint64_t segment_size;
};
enum gz_err pg_cluster_get_replication(struct db *db, struct pg_replication_status *out);

/* The result of the WAL recovery that a server has run since its start. */
struct pg_recovery_result {
    uint64_t wal_end_position; /* The end position of the last replayed WAL record. */
    int64_t  last_commit_s;    /* The Unix time of the last replayed commit, or 0. */
    uint64_t timeline;         /* The new timeline on which the server continues. */
};
enum gz_err pg_cluster_get_wal_recovery_result(struct db *db, struct pg_recovery_result *out);

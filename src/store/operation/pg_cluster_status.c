#include "store/operation/pg_cluster_status.h"

#include "store/db/sql_query_helpers.h"

enum gz_err pg_cluster_get_info(struct db *db, struct pg_cluster_info *out)
{
    static const char sql[] =
        "SELECT current_setting('server_version_num')::int8 / 10000, rolname::text,"
        " current_database()::text, coalesce((SELECT datname::text FROM pg_catalog.pg_database"
        " WHERE datname NOT IN (current_database(), 'postgres', 'template0', 'template1')"
        " ORDER BY 1 LIMIT 1), ''), rolreplication OR rolsuper"
        " FROM pg_catalog.pg_roles WHERE rolname = session_user";
    DB_FIRST_ROW(q, db, sql);
    out->version = (int)column_i64(&q, 0);
    out->may_replicate = column_i64(&q, 4) != 0;
    TRY(column_text(&q, 1, out->role, sizeof out->role));
    TRY(column_text(&q, 2, out->database, sizeof out->database));
    return column_text(&q, 3, out->other_database, sizeof out->other_database);
}

enum gz_err pg_cluster_retain_wal(struct db *db)
{
    static const char sql[] = "SELECT 1 FROM pg_catalog.pg_create_physical_replication_slot("
                              "'guzheng_backup_' || pg_backend_pid(), true, true)";
    DB_QUERY(q, db, sql);
    return statement_row(&q);
}

/* Finds out whether commits wait for a standby server, and whether they wait for the backup client
 * that streams the WAL. With quorum commit, any one member can confirm a commit, so a kind of
 * client counts only if all quorum members are of that kind. */
enum gz_err pg_cluster_get_replication(struct db *db, struct pg_replication_status *out)
{
    static const char sql[] =
        "SELECT pg_has_role('pg_read_all_stats', 'USAGE'),"
        " (bool_or(receives AND is_named) OR bool_and(receives) FILTER (WHERE in_quorum)) IS TRUE,"
        " (bool_or(replays AND is_named) OR bool_and(replays) FILTER (WHERE in_quorum)) IS TRUE,"
        " coalesce(min(synced) FILTER (WHERE receives), 0),"
        " pg_size_bytes(current_setting('wal_segment_size'))"
        " FROM (SELECT application_name = '" CLUSTER_RECEIVER "' AS receives,"
        " replay_lsn IS NOT NULL AS replays, sync_state = 'sync' AS is_named,"
        " sync_state = 'quorum' AS in_quorum, (flush_lsn - '0/0'::pg_lsn)::int8 AS synced"
        " FROM pg_catalog.pg_stat_replication WHERE state = 'streaming') AS streams";
    DB_FIRST_ROW(q, db, sql);
    *out = (struct pg_replication_status){.can_read_statistics = column_i64(&q, 0) != 0,
                                          .waits_for_backup_receiver = column_i64(&q, 1) != 0,
                                          .waits_for_standby = column_i64(&q, 2) != 0,
                                          .receiver_wal_position = column_u64(&q, 3),
                                          .segment_size = column_u64(&q, 4)};
    return GZ_OK;
}

enum gz_err pg_cluster_get_wal_recovery_result(struct db *db, struct pg_recovery_result *out)
{
    static const char sql[] =
        "SELECT (pg_catalog.pg_last_wal_replay_lsn() - '0/0'::pg_lsn)::int8,"
        " coalesce(floor(date_part('epoch', pg_last_xact_replay_timestamp()))::int8, 0),"
        " ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int8";
    DB_FIRST_ROW(q, db, sql);
    *out = (struct pg_recovery_result){column_u64(&q, 0), column_i64(&q, 1), column_u64(&q, 2)};
    return GZ_OK;
}

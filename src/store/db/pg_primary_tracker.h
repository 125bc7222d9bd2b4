/* Tracks which PostgreSQL host is the primary, for all connections of a pool. Thread-safe.
 * When one connection is lost, all count as lost, and one thread at a time searches for the
 * primary. A host is accepted only after its standby has caught up, because a restarted server may
 * show commits that are not replicated yet. */
#pragma once
#include "store/db/pg_connection.h"

struct pg_primary_tracker;
/* Finds the primary server and returns the first connection to it. GZ_BUSY: no primary is
 * reachable. GZ_DENIED: the login failed. GZ_MALFORMED: the URL or the server's version is
 * unusable. */
enum gz_err pg_primary_tracker_open(const struct db_server *server, struct pg_primary_tracker **out,
                                    PGconn **first_connection, struct buf *why);
struct pg_primary_tracker *pg_primary_tracker_add_reference(struct pg_primary_tracker *p);
/* Drops one reference. Call it once for each pg_primary_tracker_open and each
 * pg_primary_tracker_add_reference. */
void                       pg_primary_tracker_release(struct pg_primary_tracker **p);

/* Returns how often the primary server was lost. A connection that was opened before the latest
 * loss must not be used. */
uint64_t    pg_primary_times_lost(const struct pg_primary_tracker *p);
void        pg_primary_mark_lost(struct pg_primary_tracker *p, uint64_t loss_count_at_connect);
/* Searches the configured hosts for the primary server if the connection to it was lost. GZ_BUSY:
 * no primary is available yet. */
enum gz_err pg_primary_search_if_lost(struct pg_primary_tracker *p);
/* Opens a connection to the current primary. GZ_BUSY: that failed. */
enum gz_err pg_primary_connect(struct pg_primary_tracker *p, PGconn **out);
/* Appends the libpq connection string of the last known primary, without the password. */
enum gz_err pg_primary_connection_string(struct pg_primary_tracker *p, struct buf *out);

/* Numbers this process's commits. Each commit also stores its number in the table
 * guzheng.last_commit, which shows after a lost connection whether the commit took effect.
 * pg_xact_status cannot show this, because a new primary reuses transaction IDs. */
struct pg_commit_counters {
    int64_t         process_id;
    /* The number of the last commit that was sent. Changed only under the write lock. */
    _Atomic int64_t last_sent;
    _Atomic int64_t last_confirmed;   /* The number of the last commit that the server confirmed. */
    _Atomic int64_t pending_since_ms; /* When the pending commit was sent, or 0. */
    _Atomic int64_t disk_full_ms;     /* When the server last had no room for a write. */
};
/* Small writes still succeed on a full disk, so only a commit this much later ends its alarm. */
enum { PG_DISK_FULL_LASTS_MS = 60 * 1000 };
struct pg_commit_counters *pg_primary_commit_counters(struct pg_primary_tracker *p);
/* SQL that returns the number of this process's last commit; %lld is the process's random ID. The
 * dummy log message forces the query to wait until the standby server has received all earlier
 * commits. */
#define PG_CONFIRM_COMMITS                                                                         \
    "SELECT pg_logical_emit_message(true, 'guzheng', '');"                                         \
    "SELECT n FROM guzheng.last_commit WHERE who = %lld"

/* A timeout is remembered until the holder of the lock is set to NULL, which means nobody. */
void pg_primary_note_lock_timeout(struct pg_primary_tracker *p);
bool pg_primary_has_lock_timed_out(const struct pg_primary_tracker *p);
void pg_primary_set_lock_holder(struct pg_primary_tracker *p, const char *holder);

struct db_server_health pg_primary_health(struct pg_primary_tracker *p);

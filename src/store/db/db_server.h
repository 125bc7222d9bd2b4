/* Opens the database on PostgreSQL 15 or newer. The schemas `business` and `identity` share one
 * connection and one transaction. db.h and db_pool.h apply, with these differences:
 * - Every commit is durable when it returns, also on a synchronous standby.
 * - While no server accepts writes, calls fail at once with GZ_BUSY. The next call reconnects.
 * - If the connection is lost during db_commit, the next primary is asked whether the commit took
 *   effect (GZ_OK) or not (GZ_BUSY). After DB_SERVER_PATIENCE_MS without an answer, the result is
 *   GZ_IO and the outcome is unknown.
 * - There are no files, so db_snapshot.h and sqlite_wal_reader.h do not apply, and wal.h does
 * nothing. */
#pragma once
#include "store/db/db.h"

enum {
    DB_SERVER_PATIENCE_MS = 60 * 1000,
    DB_SERVER_SLOW_MS = 5 * 1000,
    DB_SERVER_TEXT_SIZE = 320,
};

struct db_server {
    const char *url;           /* A libpq URL that lists every host that may become the primary. */
    const char *password_file; /* A one-line file with mode 0600. "" if no password is needed. */
    /* An ID that distinguishes this installation of the program from copies of it, so that only one
     * of them is connected to the database at a time. "" disables the check. */
    char        home[48];
    /* In an active/standby pair of machines, the generation number of the lease that made this
     * process the active one (pg_lease.h). 0 on a single machine. */
    int64_t     lease_epoch;
};

enum db_access {
    DB_MAKE,    /* Atomically creates the tables if missing, then runs migrations. */
    DB_MIGRATE, /* Migrates existing tables. GZ_MISSING if there are none. */
    /* Opens the database without creating or migrating tables. GZ_MISSING if there are none. */
    DB_LOOK,
};
/* Opens a bank's or court's database together with its identity store. Every error except
 * GZ_MISSING adds a line for the operator to *why.
 * GZ_MALFORMED: the URL is invalid or contains a password, or a server setting is unusable.
 * GZ_DENIED: the password file is unusable, or the role lacks rights.
 * GZ_BUSY: no primary accepts the connection, or its standby is unreachable.
 * GZ_CONFLICT: the database needs a newer program, or another installation is using it.
 * GZ_CORRUPT: the tables belong to another kind of process. */
enum gz_err db_server_open(const struct db_server *server, enum db_kind kind, enum db_access access,
                           struct db **out, struct buf *why);
bool        db_is_on_server(const struct db *db);
/* Exits the process if the other machine of an active/standby pair has taken over. Call this
 * outside a transaction, just before an action on another system that must not happen twice. */
enum gz_err db_exit_if_standby_has_taken_over(struct db *db);

enum db_server_state {
    DB_SERVER_HEALTHY,
    DB_SERVER_UNREACHABLE,    /* The last attempt to connect found no primary server. */
    DB_SERVER_COMMIT_STALLED, /* A commit has waited over DB_SERVER_SLOW_MS, probably for a standby.
                               */
    /* The server has lost a commit that it confirmed to this process. db_begin returns GZ_IO until
     * the process is restarted. */
    DB_SERVER_LOST_COMMITS,
    DB_SERVER_LOCKED, /* A write has timed out on a lock, and another session still holds one. */
};
struct db_server_health {
    enum db_server_state state;
    int64_t              unhealthy_for_ms;             /* How long the server has been unhealthy. */
    char                 primary[DB_SERVER_TEXT_SIZE]; /* The host:port that answered last. */
    /* libpq's error message while no primary server is reachable, or the holder of the lock. */
    char                 cause[DB_SERVER_TEXT_SIZE];
};
/* After a write has timed out on a lock, asks the server who holds it. Only this call begins and
 * ends DB_SERVER_LOCKED, so repeat it. Call it outside a transaction. */
void                    db_server_look_for_lock_holder(struct db *db);
/* Returns the server's health as this pool's connections last observed it, so it changes only while
 * the database is used. Thread-safe and non-blocking. SQLite always gives DB_SERVER_HEALTHY. */
struct db_server_health db_server_health(const struct db *db);

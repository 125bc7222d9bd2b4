/* The same database on a PostgreSQL server, 15 or newer: schema `business`, and `identity` for the
 * identity store, on one connection and in one transaction. All of db.h and db_pool.h holds, but:
 * - Every commit is durable when it returns, with a synchronous standby there too.
 * - While no server takes writes, whatever needs one ends with GZ_BUSY at once. Whoever comes next
 *   connects again.
 * - Where the connection is lost during db_commit, it asks the next primary whether the commit
 *   counted: GZ_OK or GZ_BUSY. Without an answer in DB_SERVER_PATIENCE_MS: GZ_IO, and it may have.
 * - It has no files: db_moment.h and wal_tail.h are not for it, and wal.h does nothing. */
#pragma once
#include "store/db/db.h"

enum {
    DB_SERVER_PATIENCE_MS = 60 * 1000,
    DB_SERVER_SLOW_MS = 5 * 1000,
    DB_SERVER_TEXT_SIZE = 320,
};

struct db_server {
    const char *url;           /* of libpq, with every host that may become the primary */
    const char *password_file; /* one line, mode 0600; "": none is needed */
    /* Tells an installation from its copies, of which one at a time may be connected; "": any. */
    char        home[48];
    int64_t     lease_epoch; /* of the active process of a pair (pg_lease.h), else 0 */
};

enum db_access {
    DB_MAKE,    /* tables are made where there are none, whole or not at all, and migrated */
    DB_MIGRATE, /* GZ_MISSING where there are none */
    DB_LOOK,    /* GZ_MISSING likewise; changes nothing, as db_look */
};
/* Of a bank or a court, with its identity store joined. GZ_MALFORMED: the address, a password in
 * it, or a setting of the server that cannot be used; GZ_DENIED: the password's file, or the role's
 * rights; GZ_BUSY: no primary takes the connection, or its standby is away; GZ_CONFLICT: needs a
 * newer program, or another home has it; GZ_CORRUPT: tables of another kind. All but GZ_MISSING
 * with a line in *why for the operator. */
enum gz_err db_server_open(const struct db_server *server, enum db_kind kind, enum db_access access,
                           struct db **out, struct buf *why);
bool        db_is_on_server(const struct db *db);
/* Call outside a transaction, just before an action on another system that must not happen twice.
 * As in db_begin, a process that has lost its lease exits. */
enum gz_err db_check_lease(struct db *db);

enum db_server_state {
    DB_SERVER_WELL,
    DB_SERVER_AWAY,     /* the last attempt found no primary */
    DB_SERVER_WAITS,    /* a commit has waited over DB_SERVER_SLOW_MS: for a standby, most likely */
    DB_SERVER_SET_BACK, /* it lacks a commit that this process was told of: until a new start,
                           db_begin gives GZ_IO */
};
struct db_server_health {
    enum db_server_state state;
    int64_t              for_ms;                       /* so long in a state other than well */
    char                 primary[DB_SERVER_TEXT_SIZE]; /* host:port that answered last */
    char                 cause[DB_SERVER_TEXT_SIZE];   /* while away: libpq's words */
};
/* What all connections of this pool have met. From any thread, and never waits; it changes only
 * when somebody uses the database. Of SQLite: well. */
struct db_server_health db_server_health(const struct db *db);

/* The limited set of PostgreSQL connections on which a pool's sessions read. Thread-safe.
 * A reader's link has no connection of its own. It is lent one for a single round trip, and keeps
 * the rows in its own memory. Whoever has a connection therefore waits only for the server, never
 * for a lock or a second connection, so the limit cannot cause a deadlock. */
#pragma once
#include "store/db/pg_reconnecting_link.h"

/* docs/ops/postgres.md derives the number of connections that operators must allow from this. */
enum { PG_READ_CONNECTIONS_MAX = 10, PG_ANY_CONNECTION = -1 };

/* Opens first_n connections to the server of `writer`, which must outlive the result. The others
 * are opened when they are needed. GZ_BUSY: the server has refused one. */
enum gz_err pg_read_connections_open(const struct pg_link *writer, int first_n,
                                     struct pg_read_connections **out);
void        pg_read_connections_close(struct pg_read_connections **all);

/* Lends the link a connection, in order of arrival, and sets link->place to its number. `place` is
 * PG_ANY_CONNECTION, or the number of the connection that has the link's cursor. *lent is for
 * pg_read_connections_take_back. It stays NULL if the link has a connection already.
 * GZ_BUSY: none became free within DB_BUSY_MS, or the cursor's within DB_SERVER_PATIENCE_MS. */
enum gz_err pg_read_connections_lend(struct pg_link *link, int place, struct pg_link **lent);
void        pg_read_connections_take_back(struct pg_link **lent);
/* Gives the link a connection to the end of the block. On failure it returns the error. */
#define PG_CONNECTION_FOR_BLOCK(link, place)                                                       \
    DEFER(pg_read_connections_take_back) struct pg_link *lent_ = NULL;                             \
    TRY(pg_read_connections_lend(link, place, &lent_))

/* As db_open_beside, but the new handle reads on the connections of `all`, unless that is NULL. */
enum gz_err db_server_open_reader(const struct db *db, struct pg_read_connections *all,
                                  struct db **out);

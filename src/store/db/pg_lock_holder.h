/* Finds the sessions that hold locks on PostgreSQL: this process's abandoned ones, which it ends,
 * and others', which it reports. A connection pooler or load balancer may keep a session, and its
 * write lock, for hours after the client's side of the connection has broken. */
#pragma once
#include "store/db/pg_reconnecting_link.h"

/* The key of the write lock. Advisory locks are per database, so every installation can use the
 * same key, "GZDB". */
#define PG_WRITE_LOCK_KEY "1197098050"

/* Call this after each connect. It ends the session of the link's previous connection if the server
 * still has it, and marks the new session as the link's. GZ_BUSY: the server did not answer. */
enum gz_err pg_lock_holder_replace_own_session(struct pg_link *link);
/* Asks on `reader` for a session that keeps `writer` from writing, and tells the tracker of the
 * primary. */
void        pg_lock_holder_look_for_blocker(struct pg_link *reader, const struct pg_link *writer);

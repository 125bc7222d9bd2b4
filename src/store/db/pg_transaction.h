/* Transactions on PostgreSQL, for db.c. As on SQLite, there is one writer at a time. Code that
 * computes a new number from existing rows, or that finds new rows by their increasing IDs, depends
 * on that. */
#pragma once
#include "base/err.h"

struct pg_link;

/* At start-up, waits until the standby server has every commit that is visible on the primary. The
 * previous process's last commit may not have reached the standby, and start-up takes irreversible
 * steps based on what it reads, such as retiring an old master key. GZ_BUSY: the standby did not
 * confirm. */
enum gz_err pg_await_standby_caught_up(struct pg_link *link);
/* Call this from any thread before waiting for the write lock. GZ_BUSY: the server cannot commit
 * now, so waiting is pointless. */
enum gz_err pg_transaction_admit(const struct pg_link *link);
/* The caller must hold the process's write lock to begin, commit or roll back a transaction. */
enum gz_err pg_transaction_begin(struct pg_link *link);
/* The same for db_begin_pipelined: BEGIN travels with the first exchange. */
void        pg_transaction_begin_pipelined(struct pg_link *link);
/* Call this before queueing a write, which must not be sent before the lease has been checked. */
enum gz_err pg_transaction_ensure_begun(struct pg_link *link);
/* Makes one round trip with the statements that `queue` adds, inside a transaction or outside. A
 * connection that broke while idle is detected only on use, so unless a transaction was already
 * running on it, `queue` is called once more on a new one. */
enum gz_err pg_transaction_exchange(struct pg_link *link, enum gz_err (*queue)(void *), void *ctx);
/* Commits durably. If the connection breaks, the next primary is asked whether the commit took
 * effect (GZ_OK) or not (GZ_BUSY). Without an answer the result is GZ_IO. After an error, the
 * caller rolls back. */
enum gz_err pg_transaction_commit(struct pg_link *link);
void        pg_transaction_roll_back(struct pg_link *link);
/* Deletes the row in which the server keeps the number of this process's last commit, if the server
 * is reachable. Call this after the last transaction. */
void        pg_transaction_sign_off(struct pg_link *link);

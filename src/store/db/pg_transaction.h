/* Transactions on PostgreSQL, for db.c. There is one writer at a time, as on SQLite: numbers that
 * are counted from rows and feeds that follow ids rest on it. */
#pragma once
#include "base/err.h"

struct pg_link;

/* At a start: waits until the standby has all that the server shows. A commit of the process before
 * may still lack it, and a start acts on what it reads: it ends an old master key. GZ_BUSY. */
enum gz_err pg_transaction_confirm_earlier(struct pg_link *link);
/* Before the turn is waited for, from any thread. GZ_BUSY: it would be waited for in vain. */
enum gz_err pg_transaction_admit(const struct pg_link *link);
/* The others with the turn. */
enum gz_err pg_transaction_begin(struct pg_link *link);
/* As db_server.h says. After an error the caller rolls back. */
enum gz_err pg_transaction_commit(struct pg_link *link);
void        pg_transaction_roll_back(struct pg_link *link);
/* After the last one: this process's row of guzheng.last_commit goes, if a server is at hand. */
void        pg_transaction_sign_off(struct pg_link *link);

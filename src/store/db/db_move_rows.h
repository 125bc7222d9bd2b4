/* The rows of one table in the order of its key, read from or added to either engine: by a
 * statement of SQLite, or by PostgreSQL's COPY in binary form. For db_move.c. After an error the
 * connection is only good for closing. */
#pragma once
#include <libpq-fe.h>
#include <sqlite3.h>

#include "base/buf.h"

enum { MOVE_COLUMNS_MAX = 64, MOVE_NAME_SIZE = 64 };

/* The business or the identity store on one engine, inside of a transaction. */
struct move_store {
    const char *schema;
    sqlite3    *file; /* NULL: it is on the server */
    PGconn     *server;
    struct buf *why;
};
/* Runs any number of statements. answer, unless NULL, gets the first column of the rows of the last
 * one, one behind the other. */
enum gz_err move_store_run(const struct move_store *s, const char *sql, struct buf *answer);

struct move_table {
    char   name[MOVE_NAME_SIZE];
    size_t columns_n;
    struct move_column {
        char name[MOVE_NAME_SIZE];
        int  type;      /* SQLITE_INTEGER, SQLITE_TEXT or SQLITE_BLOB */
        int  key_place; /* in the primary key, from 1; 0: no part of it */
    } columns[MOVE_COLUMNS_MAX];
};
/* The table whose name follows t's in a store of SQLite; {0} asks for the first. GZ_MISSING. */
enum gz_err move_table_next(const struct move_store *s, struct move_table *t);
enum gz_err move_table_count(const struct move_store *s, const struct move_table *t, uint64_t *out);

struct move_value {
    int          type; /* as of a column, or SQLITE_NULL */
    int64_t      number;
    struct bytes bytes;
};
/* The caller sets store and table, and either reads or writes. */
struct move_rows {
    const struct move_store *store;
    const struct move_table *table;
    struct move_value        values[MOVE_COLUMNS_MAX]; /* of the row read last */
    uint64_t                 n;                        /* rows read so far */
    bool                     is_over;
    sqlite3_stmt            *statement;
    char                    *received; /* by libpq */
    struct buf               wire;     /* a row to be sent, or the decoded texts of one */
};
void move_rows_fini(struct move_rows *r); /* for DEFER */

enum gz_err move_rows_begin_reading(struct move_rows *r);
/* Fills values, or sets is_over; from then on it does nothing. */
enum gz_err move_rows_read(struct move_rows *r);

/* Removes the rows that the table has. */
enum gz_err move_rows_begin_writing(struct move_rows *r);
enum gz_err move_rows_add(struct move_rows *r, const struct move_value *values);
enum gz_err move_rows_end_writing(struct move_rows *r);

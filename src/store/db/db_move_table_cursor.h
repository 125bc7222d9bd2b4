/* Reads one table's rows in primary key order, or writes them, for db_move.c. It uses a prepared
 * statement on SQLite and binary COPY on PostgreSQL. After an error, the connection can only be
 * closed. */
#pragma once
#include <libpq-fe.h>
#include <sqlite3.h>

#include "base/buf.h"

enum { MOVE_COLUMNS_MAX = 64, MOVE_NAME_SIZE = 64 };

/* A connection to one of the two schemas (business data or identity data), on either SQLite or
 * PostgreSQL. It has an open transaction. */
struct db_move_schema_connection {
    const char *schema;
    sqlite3    *sqlite; /* The SQLite connection; NULL if the data is on PostgreSQL. */
    PGconn     *postgres;
    struct buf *why;
};
/* Runs one or more statements. Unless `out` is NULL, it receives the first column of the last
 * statement's rows, concatenated. */
enum gz_err db_move_run_sql(const struct db_move_schema_connection *s, const char *sql,
                            struct buf *out);

struct db_move_table {
    char   name[MOVE_NAME_SIZE];
    size_t columns_n;
    struct db_move_column {
        char name[MOVE_NAME_SIZE];
        int  type;                 /* SQLITE_INTEGER, SQLITE_TEXT or SQLITE_BLOB */
        int  primary_key_position; /* The position in the primary key, from 1. 0: not a key column.
                                    */
    } columns[MOVE_COLUMNS_MAX];
};
/* Advances t to the next table of an SQLite database, in the order of their names. Begin with {0}.
 * GZ_MISSING: none is left. */
enum gz_err db_move_next_table(const struct db_move_schema_connection *s, struct db_move_table *t);
enum gz_err db_move_count_table_rows(const struct db_move_schema_connection *s,
                                     const struct db_move_table *t, uint64_t *out);

struct db_move_value {
    int          type; /* The column's SQLite type code, or SQLITE_NULL for a NULL value. */
    int64_t      number;
    struct bytes bytes;
};
/* A cursor that either reads or writes a table. The caller sets the members `store` (the database
 * connection) and `table`. */
struct db_move_cursor {
    const struct db_move_schema_connection *store;
    const struct db_move_table             *table;
    struct db_move_value values[MOVE_COLUMNS_MAX]; /* The row that was read last. */
    uint64_t             rows_read;                /* The number of rows read so far. */
    bool                 is_at_end;
    sqlite3_stmt        *statement;
    char                *received;   /* The last COPY message, allocated by libpq. */
    struct buf           row_buffer; /* A row to send, or the decoded strings of a received row. */
};
/* Destructor, for scope-exit cleanup with DEFER. */
void db_move_cursor_fini(struct db_move_cursor *r);

enum gz_err db_move_cursor_begin_reading(struct db_move_cursor *r);
/* Reads the next row into r->values, or sets r->is_at_end if none is left. Later calls do
 * nothing. */
enum gz_err db_move_cursor_read_row(struct db_move_cursor *r);

/* Deletes the table's existing rows and prepares for db_move_cursor_write_row. */
enum gz_err db_move_cursor_begin_writing(struct db_move_cursor *r);
enum gz_err db_move_cursor_write_row(struct db_move_cursor *r, const struct db_move_value *values);
enum gz_err db_move_cursor_end_writing(struct db_move_cursor *r);

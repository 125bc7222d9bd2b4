/* Caches the PostgreSQL translation of an SQL statement for one connection, and encodes its
 * parameter values. Parameter types are stated explicitly, because the server would otherwise infer
 * a 32-bit integer for `? = 0`. */
#pragma once
#include "store/db/pg_reconnecting_link.h"

enum { PG_PARAMETERS_MAX = 24, PG_NAME_SIZE = 24, PG_BINARY = 1 };

/* PostgreSQL's type OIDs. */
enum pg_type { PG_NULL = 0, PG_BYTEA = 17, PG_INT8 = 20, PG_TEXT = 25 };

enum pg_statement_kind {
    PG_SELECT,
    PG_SIMPLE_INSERT, /* INSERT … VALUES without a conflict clause. */
    PG_SIMPLE_UPDATE, /* UPDATE … WHERE without a subquery. */
    PG_OTHER_WRITE,
};

/* The server-side name of a prepared statement or cursor. */
struct pg_prepared_or_cursor_name {
    /* The sequence number of the connection that created the prepared statement or cursor, or 0.
     * After a reconnect, the server no longer has the statement or cursor. */
    uint64_t connection_number;
    char     text[PG_NAME_SIZE];
};
/* Generates a new name for a prepared statement or cursor. Once the server has created the object,
 * the caller sets name->connection_number. */
void pg_statement_name_generate(struct pg_prepared_or_cursor_name *name, struct pg_link *link);

struct pg_plan {
    struct buf             text; /* The SQL in PostgreSQL's dialect. */
    enum pg_statement_kind verb;
    const char            *schema;
    struct bytes           table; /* The first table in the SQL. For a write, the target. */
    bool                   wants_id;
    Oid                    types[PG_PARAMETERS_MAX];
    struct pg_prepared_or_cursor_name for_one, for_many;
};
/* Translates an SQL text for PostgreSQL. `sql` and `schema` must outlive the resulting plan. */
enum gz_err pg_plan_new(const char *sql, const char *schema, struct pg_plan **out);
void        pg_plan_free(struct pg_plan **plan);

/* Parameter values, encoded like array elements: a 32-bit length (-1 for NULL), then the bytes. */
struct pg_parameter_values {
    int        n;
    struct buf encoded_values;
};
/* Appends the value of the statement's next parameter to *v, and records its type in the plan. A
 * number must be eight big-endian bytes. */
enum gz_err  pg_values_add(struct pg_parameter_values *v, struct pg_plan *plan, enum pg_type type,
                           struct bytes value);
/* Removes the first value from *encoded_values and returns it, including its length prefix. */
struct bytes pg_values_take_first(struct bytes *encoded_values);

/* A range of rows in a query result, from index `first` up to but not including index `end`. */
struct pg_result_row_range {
    const PGresult *result;
    int             first, end;
};
/* Waits for the binary-format rows of a PQsend… call that returned `send_result`, and unescapes
 * their text columns (pg_text_escape.h). */
enum gz_err pg_await_rows_and_unescape(struct pg_link *link, int send_result, PGresult **out);

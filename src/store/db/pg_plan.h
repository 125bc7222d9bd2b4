/* Caches the PostgreSQL translation of an SQL statement for one link, and encodes its
 * parameter values. Parameter types are stated explicitly, because the server would otherwise infer
 * a 32-bit integer for `? = 0`. */
#pragma once
#include "core/crypto/hash.h"
#include "store/db/pg_reconnecting_link.h"

enum { PG_PARAMETERS_MAX = 24, PG_NAME_SIZE = 24, PG_BINARY = 1 };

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
    bool                   is_keyed; /* See db_mark_keyed. */
    Oid                    types[PG_PARAMETERS_MAX];
    struct hash            text_hash;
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

/* Finds the name under which the link's present connection prepares the plan, for one set of values
 * or for many (pg_statement_batch.h). The connection keeps the names, since links may share it. */
enum pg_plan_form { PG_FOR_ONE, PG_FOR_MANY };
enum gz_err pg_plan_find_name(const struct pg_plan *plan, enum pg_plan_form form,
                              struct pg_link *link, struct pg_prepared_or_cursor_name **out);
void        pg_prepared_names_free(struct pg_prepared_names **names);
/* Queues the preparation of `text` under a new name. `types` has n items. */
enum gz_err pg_plan_prepare(struct pg_link *link, struct pg_prepared_or_cursor_name *name,
                            const struct buf *text, int n, const Oid *types);
/* Queues one execution of the statement, or of `cursor_sql` with its parameters if that is not
 * NULL. `values` are encoded as above. out may be NULL. */
enum gz_err pg_plan_queue(struct pg_plan *plan, struct pg_link *link, struct bytes values,
                          const char *cursor_sql, PGresult **out);

/* A statement on PostgreSQL while it is in use, for statement.c. Values travel in binary. */
#pragma once
#include "base/buf.h"

enum { PG_PARAMETERS_MAX = 24, PG_FETCH_ROWS = 500 };

/* The numbers of PostgreSQL's types. */
enum pg_type { PG_NULL = 0, PG_BYTEA = 17, PG_INT8 = 20, PG_TEXT = 25 };

/* What a connection keeps of a text. It is prepared with the types of what was bound, since the
 * server would take `? = 0` for a number of 32 bits. */
struct pg_plan;
void pg_plan_free(struct pg_plan **plan);

struct pg_link;
struct pg_statement;
/* schema: as pg_dialect.h. *plan is made where it is NULL, and outlives the statement. */
enum gz_err pg_statement_open(struct pg_link *link, const char *sql, const char *schema,
                              struct pg_plan **plan, struct pg_statement **out);
void        pg_statement_close(struct pg_statement **s);
/* Its rows come PG_FETCH_ROWS at a time, from a cursor. */
void        pg_statement_set_long(struct pg_statement *s);
/* The next parameter, which is copied. A number is eight bytes, big-endian. */
enum gz_err pg_statement_bind(struct pg_statement *s, enum pg_type type, struct bytes value);

/* As statement_row, statement_run and statement_insert. */
enum gz_err pg_statement_row(struct pg_statement *s);
enum gz_err pg_statement_run(struct pg_statement *s, uint64_t *changed);
enum gz_err pg_statement_insert(struct pg_statement *s, int64_t *id);

bool         pg_statement_is_null(const struct pg_statement *s, int at);
int64_t      pg_statement_number(const struct pg_statement *s, int at);
struct bytes pg_statement_bytes(const struct pg_statement *s, int at);

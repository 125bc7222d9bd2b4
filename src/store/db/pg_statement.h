/* A running statement on PostgreSQL, for statement.c. Values are sent and received in binary
 * format. */
#pragma once
#include "store/db/pg_plan.h"

enum { PG_FETCH_ROWS = 200 };

struct pg_statement {
    struct pg_link                   *link;
    struct pg_plan                   *plan;
    struct pg_parameter_values        values;
    /* True if the rows are fetched through a cursor, PG_FETCH_ROWS at a time. */
    bool                              is_long;
    struct pg_prepared_or_cursor_name cursor;
    int                        cursor_place; /* The link's `place` when the cursor was made. */
    /* The query result. NULL before execution, or if the rows were prefetched. */
    PGresult                  *answer;
    struct pg_result_row_range rows;
};
enum gz_err pg_statement_new(struct pg_link *link, struct pg_plan *plan, struct pg_statement **out);
void        pg_statement_free(struct pg_statement **s);

/* Steps to the statement's next row, and runs the statement first if necessary. GZ_MISSING: no row
 * is left. */
enum gz_err pg_statement_row(struct pg_statement *s);
enum gz_err pg_statement_run(struct pg_statement *s, uint64_t *changed);
enum gz_err pg_statement_insert(struct pg_statement *s, int64_t *id);

bool         pg_statement_is_null(const struct pg_statement *s, int at);
int64_t      pg_statement_number(const struct pg_statement *s, int at);
struct bytes pg_statement_bytes(const struct pg_statement *s, int at);

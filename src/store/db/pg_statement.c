#include "store/db/pg_statement.h"

#include <stdio.h>
#include <stdlib.h>

#include "host/host.h"
#include "store/db/pg_bulk_write_and_prefetch.h"
#include "store/db/pg_read_connections.h"
#include "store/db/pg_transaction.h"

enum { SQL_SIZE = 64, TYPE_BOOL = 16, TYPE_INT2 = 21, TYPE_INT4 = 23 };

enum gz_err pg_statement_new(struct pg_link *link, struct pg_plan *plan, struct pg_statement **out)
{
    struct pg_statement *s = malloc(sizeof *s);
    if (s == NULL) return GZ_MEMORY;
    *s = (struct pg_statement){.link = link, .plan = plan};
    *out = s;
    return GZ_OK;
}

static bool has_cursor(const struct pg_statement *s)
{
    return s->link->c != NULL && s->cursor.connection_number == s->link->connections;
}

static enum gz_err close_cursor(const struct pg_statement *s)
{
    char sql[SQL_SIZE];
    PG_CONNECTION_FOR_BLOCK(s->link, s->cursor_place);
    if (!has_cursor(s)) return GZ_OK;
    s->link->cursors_n--;
    if (PQtransactionStatus(s->link->c) == PQTRANS_INERROR) return GZ_OK;
    (void)snprintf(sql, sizeof sql, "CLOSE %s", s->cursor.text);
    TRY(pg_link_queue_sql(s->link, sql, NULL));
    return pg_link_flush(s->link);
}

void pg_statement_free(struct pg_statement **statement)
{
    struct pg_statement *s = *statement;
    if (s->cursor.connection_number != 0) (void)!close_cursor(s);
    pg_result_free(&s->answer);
    buf_fini(&s->values.encoded_values);
    free(s);
    *statement = NULL;
}

/* --- executing a statement on the PostgreSQL server ------------------------------------------- */

static enum gz_err queue_cursor_fetch(struct pg_statement *s)
{
    char sql[SQL_SIZE];
    (void)snprintf(sql, sizeof sql, "FETCH %d FROM %s", PG_FETCH_ROWS, s->cursor.text);
    return pg_link_queue_sql(s->link, sql, &s->answer);
}

static enum gz_err fetch_next_rows_from_cursor(struct pg_statement *s)
{
    PG_CONNECTION_FOR_BLOCK(s->link, s->cursor_place);
    if (!has_cursor(s)) return GZ_BUSY;
    TRY(queue_cursor_fetch(s));
    TRY(pg_link_flush(s->link));
    s->rows = (struct pg_result_row_range){.result = s->answer, .end = PQntuples(s->answer)};
    return GZ_OK;
}

/* A cursor is WITH HOLD, because the connection runs other statements and transactions between
 * fetches. */
static enum gz_err queue_statement(void *ctx)
{
    DEFER(buf_fini) struct buf text = {0};
    struct pg_statement       *s = ctx;
    const struct bytes         values = buf_bytes(&s->values.encoded_values);
    if (!s->is_long) return pg_plan_queue(s->plan, s->link, values, NULL, &s->answer);
    pg_statement_name_generate(&s->cursor, s->link);
    TRY(buf_add_all(&text, "DECLARE ", s->cursor.text, " BINARY NO SCROLL CURSOR WITH HOLD FOR "));
    TRY(buf_add(&text, buf_bytes(&s->plan->text)));
    TRY(buf_add_byte(&text, 0));
    TRY(pg_plan_queue(s->plan, s->link, values, (char *)text.p, NULL));
    return queue_cursor_fetch(s);
}

static enum gz_err execute_on_server(struct pg_statement *s)
{
    PG_CONNECTION_FOR_BLOCK(s->link, PG_ANY_CONNECTION);
    TRY(pg_transaction_exchange(s->link, queue_statement, s));
    if (s->is_long) {
        s->cursor.connection_number = s->link->connections;
        s->cursor_place = s->link->place;
        s->link->cursors_n++;
    }
    s->rows = (struct pg_result_row_range){.result = s->answer, .end = PQntuples(s->answer)};
    return GZ_OK;
}

static enum gz_err execute_read_statement(struct pg_statement *s)
{
    enum gz_err e = pg_bulk_read_prefetched(s);
    if (e == GZ_MISSING) e = execute_on_server(s);
    if (e != GZ_CONFLICT && e != GZ_MALFORMED) return e;
    /* The caller must not take the error of a deferred write for a fault of the row that it reads.
     */
    log_line(LOG_ERROR, "store", "database: a deferred write failed code=%s", err_name(e));
    return GZ_IO;
}

/* `changed` is NULL if the caller needs no result. */
static enum gz_err execute_write_statement(struct pg_statement *s, uint64_t *changed, int64_t *id)
{
    TRY(pg_transaction_ensure_begun(s->link));
    const enum gz_err e = pg_bulk_buffer_write(s, id);
    if (e == GZ_OK && changed != NULL) *changed = 1;
    if (e != GZ_MISSING) return e;
    if (changed == NULL && s->link->is_pipelined) {
        s->link->has_written = true;
        return pg_plan_queue(s->plan, s->link, buf_bytes(&s->values.encoded_values), NULL, NULL);
    }
    TRY(execute_on_server(s));
    const uint64_t n = strtoull(PQcmdTuples(s->answer), NULL, 10);
    if (changed != NULL) *changed = n;
    if (n == 0 && s->plan->verb == PG_SIMPLE_INSERT) return GZ_CONFLICT;
    s->link->has_written |= n > 0;
    *id = s->plan->wants_id && n > 0 ? pg_statement_number(s, 0) : 0;
    return GZ_OK;
}

enum gz_err pg_statement_row(struct pg_statement *s)
{
    if (s->rows.result == NULL)
        TRY(s->plan->verb == PG_SELECT ? execute_read_statement(s)
                                       : pg_statement_run(s, &(uint64_t){0}));
    else if (++s->rows.first == PG_FETCH_ROWS && s->is_long) TRY(fetch_next_rows_from_cursor(s));
    return s->rows.first < s->rows.end ? GZ_OK : GZ_MISSING;
}

enum gz_err pg_statement_run(struct pg_statement *s, uint64_t *changed)
{
    return execute_write_statement(s, changed, &(int64_t){0});
}

enum gz_err pg_statement_insert(struct pg_statement *s, int64_t *id)
{
    s->plan->wants_id = true;
    return execute_write_statement(s, &(uint64_t){0}, id);
}

/* --- reading the columns of the current row --------------------------------------------------- */

bool pg_statement_is_null(const struct pg_statement *s, int at)
{
    return PQgetisnull(s->rows.result, s->rows.first, at);
}

int64_t pg_statement_number(const struct pg_statement *s, int at)
{
    if (pg_statement_is_null(s, at)) return 0;
    const uint8_t *p = pg_statement_bytes(s, at).p;
    const Oid      type = PQftype(s->rows.result, at);
    if (type == TYPE_BOOL) return p[0];
    if (type == TYPE_INT2) return (int16_t)read_be16(p);
    if (type == TYPE_INT4) return (int32_t)read_be32(p);
    assert(type == PG_INT8);
    return (int64_t)read_be64(p);
}

struct bytes pg_statement_bytes(const struct pg_statement *s, int at)
{
    return (struct bytes){(const uint8_t *)PQgetvalue(s->rows.result, s->rows.first, at),
                          (size_t)PQgetlength(s->rows.result, s->rows.first, at)};
}

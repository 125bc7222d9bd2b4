#include "store/db/pg_statement.h"

#include <stdio.h>
#include <stdlib.h>

#include "store/db/pg_bulk_write_and_prefetch.h"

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

void pg_statement_free(struct pg_statement **statement)
{
    struct pg_statement *s = *statement;
    if (has_cursor(s) && PQtransactionStatus(s->link->c) != PQTRANS_INERROR) {
        char sql[SQL_SIZE];
        (void)snprintf(sql, sizeof sql, "CLOSE %s", s->cursor.text);
        (void)!pg_link_await_result(s->link, PQsendQuery(s->link->c, sql), NULL);
    }
    pg_result_free(&s->answer);
    buf_fini(&s->values.encoded_values);
    free(s);
    *statement = NULL;
}

/* --- executing a statement on the PostgreSQL server ------------------------------------------- */

struct libpq_parameters {
    const char *values[PG_PARAMETERS_MAX];
    int         lengths[PG_PARAMETERS_MAX], formats[PG_PARAMETERS_MAX];
};

static struct libpq_parameters build_libpq_parameters(const struct pg_statement *s)
{
    struct libpq_parameters p = {0};
    struct bytes            wire = buf_bytes(&s->values.encoded_values);
    for (int i = 0; i < s->values.n; i++) {
        const struct bytes value = pg_values_take_first(&wire);
        p.lengths[i] = (int32_t)read_be32(value.p);
        p.values[i] = p.lengths[i] < 0 ? NULL : (const char *)value.p + sizeof(int32_t);
        p.formats[i] = PG_BINARY;
    }
    return p;
}

/* Prepares the statement on the server. A plain INSERT gets ON CONFLICT DO NOTHING, because a
 * conflict would abort PostgreSQL's transaction, whereas SQLite continues. */
static enum gz_err prepare_statement_on_server(const struct pg_statement *s)
{
    DEFER(buf_fini) struct buf text = {0};
    struct pg_plan            *plan = s->plan;
    TRY(buf_add(&text, buf_bytes(&plan->text)));
    TRY(buf_addf(&text, "%s%s%c", plan->verb == PG_SIMPLE_INSERT ? " ON CONFLICT DO NOTHING" : "",
                 plan->wants_id ? " RETURNING id" : "", 0));
    pg_statement_name_generate(&plan->for_one, s->link);
    const int sent =
        PQsendPrepare(s->link->c, plan->for_one.text, (char *)text.p, s->values.n, plan->types);
    TRY(pg_link_await_result(s->link, sent, NULL));
    plan->for_one.connection_number = s->link->connections;
    return GZ_OK;
}

static enum gz_err receive_result_rows(struct pg_statement *s, int send_result)
{
    pg_result_free(&s->answer);
    const enum gz_err e = pg_await_rows_and_unescape(s->link, send_result, &s->answer);
    s->rows = (struct pg_result_row_range){.result = s->answer, .end = PQntuples(s->answer)};
    return e;
}

static enum gz_err fetch_next_rows_from_cursor(struct pg_statement *s)
{
    char sql[SQL_SIZE];
    if (!has_cursor(s)) return GZ_BUSY;
    (void)snprintf(sql, sizeof sql, "FETCH %d FROM %s", PG_FETCH_ROWS, s->cursor.text);
    return receive_result_rows(s, PQsendQuery(s->link->c, sql));
}

/* The cursor is WITH HOLD, because the connection runs other statements and transactions between
 * fetches. */
static enum gz_err open_cursor(struct pg_statement *s, const struct libpq_parameters *p)
{
    DEFER(buf_fini) struct buf text = {0};
    pg_statement_name_generate(&s->cursor, s->link);
    TRY(buf_add_all(&text, "DECLARE ", s->cursor.text, " BINARY NO SCROLL CURSOR WITH HOLD FOR "));
    TRY(buf_add(&text, buf_bytes(&s->plan->text)));
    TRY(buf_add_byte(&text, 0));
    const int sent = PQsendQueryParams(s->link->c, (char *)text.p, s->values.n, s->plan->types,
                                       p->values, p->lengths, p->formats, PG_BINARY);
    TRY(pg_link_await_result(s->link, sent, NULL));
    s->cursor.connection_number = s->link->connections;
    return fetch_next_rows_from_cursor(s);
}

static enum gz_err execute_on_server(struct pg_statement *s)
{
    const struct libpq_parameters p = build_libpq_parameters(s);
    TRY(pg_link_ensure_connected(s->link));
    if (s->is_long) return open_cursor(s, &p);
    if (s->plan->for_one.connection_number != s->link->connections)
        TRY(prepare_statement_on_server(s));
    return receive_result_rows(s,
                               PQsendQueryPrepared(s->link->c, s->plan->for_one.text, s->values.n,
                                                   p.values, p.lengths, p.formats, PG_BINARY));
}

/* A connection that broke while idle is detected only on use, so a read outside a transaction is
 * retried once. */
static enum gz_err execute_read_statement(struct pg_statement *s)
{
    struct pg_bulk_state *bulk = s->link->bulk;
    enum gz_err           e =
        bulk == NULL ? GZ_MISSING : pg_bulk_read_prefetched(bulk, s->plan, &s->values, &s->rows);
    if (e != GZ_MISSING) return e;
    e = execute_on_server(s);
    return e != GZ_OK && s->link->was_cut && !s->link->in_transaction ? execute_on_server(s) : e;
}

static enum gz_err execute_write_statement(struct pg_statement *s, uint64_t *changed, int64_t *id)
{
    struct pg_bulk_state *bulk = s->link->bulk;
    const enum gz_err     e =
        bulk == NULL ? GZ_MISSING : pg_bulk_buffer_write(bulk, s->plan, &s->values, id);
    if (e == GZ_OK) *changed = 1;
    if (e != GZ_MISSING) return e;
    TRY(execute_on_server(s));
    *changed = strtoull(PQcmdTuples(s->answer), NULL, 10);
    if (*changed == 0 && s->plan->verb == PG_SIMPLE_INSERT) return GZ_CONFLICT;
    s->link->has_written |= *changed > 0;
    *id = s->plan->wants_id && *changed > 0 ? pg_statement_number(s, 0) : 0;
    return GZ_OK;
}

enum gz_err pg_statement_row(struct pg_statement *s)
{
    if (s->rows.result == NULL)
        TRY(s->plan->verb == PG_SELECT ? execute_read_statement(s) : pg_statement_run(s, NULL));
    else if (++s->rows.first == PG_FETCH_ROWS && s->is_long) TRY(fetch_next_rows_from_cursor(s));
    return s->rows.first < s->rows.end ? GZ_OK : GZ_MISSING;
}

enum gz_err pg_statement_run(struct pg_statement *s, uint64_t *changed)
{
    return execute_write_statement(s, changed == NULL ? &(uint64_t){0} : changed, &(int64_t){0});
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

#include "store/db/pg_statement.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/text.h"
#include "store/db/pg_dialect.h"
#include "store/db/pg_link.h"
#include "store/db/pg_text.h"

enum { NAME_SIZE = 1 + TEXT_U64_SIZE, SQL_SIZE = 64, BINARY = 1 };
enum { TYPE_BOOL = 16, TYPE_INT2 = 21, TYPE_INT4 = 23 };

struct pg_plan {
    struct buf text; /* translated */
    bool       is_plain_insert;
    uint64_t   connection; /* of the link, that has it prepared; 0: none */
    char       name[NAME_SIZE];
    Oid        types[PG_PARAMETERS_MAX];
};

struct pg_statement {
    struct pg_link *link;
    struct pg_plan *plan;
    bool            is_long, wants_id;
    int             n;
    int             lengths[PG_PARAMETERS_MAX]; /* -1: NULL */
    struct buf      values;                     /* one behind the other */
    PGresult       *rows;
    int             row;
    char            cursor[NAME_SIZE];
    uint64_t        cursor_connection; /* of the link, that has it open; 0: none */
};

/* --- opening ---------------------------------------------------------------------------------- */

void pg_plan_free(struct pg_plan **plan)
{
    if (*plan != NULL) buf_fini(&(*plan)->text);
    free(*plan);
    *plan = NULL;
}

/* A refused INSERT would end the transaction, where SQLite goes on after a conflict. */
static enum gz_err make_plan(struct bytes sql, const char *schema, struct pg_plan **out)
{
    DEFER(pg_plan_free) struct pg_plan *plan = calloc(1, sizeof *plan);
    if (plan == NULL) return GZ_MEMORY;
    plan->is_plain_insert = pg_dialect_is_plain_insert(sql);
    TRY(pg_dialect_statement(sql, schema, &plan->text));
    if (plan->is_plain_insert) TRY(buf_add_str(&plan->text, " ON CONFLICT DO NOTHING"));
    *out = plan;
    plan = NULL;
    return GZ_OK;
}

enum gz_err pg_statement_open(struct pg_link *link, const char *sql, const char *schema,
                              struct pg_plan **plan, struct pg_statement **out)
{
    if (*plan == NULL) TRY(make_plan(bytes_str(sql), schema, plan));
    struct pg_statement *s = malloc(sizeof *s);
    if (s == NULL) return GZ_MEMORY;
    *s = (struct pg_statement){.link = link, .plan = *plan};
    *out = s;
    return GZ_OK;
}

static bool has_cursor(const struct pg_statement *s)
{
    return s->link->c != NULL && s->cursor_connection == s->link->connections;
}

void pg_statement_close(struct pg_statement **statement)
{
    struct pg_statement *s = *statement;
    if (has_cursor(s) && PQtransactionStatus(s->link->c) != PQTRANS_INERROR) {
        char sql[SQL_SIZE];
        (void)snprintf(sql, sizeof sql, "CLOSE %s", s->cursor);
        (void)!pg_link_answer(s->link, PQsendQuery(s->link->c, sql), NULL);
    }
    pg_result_free(&s->rows);
    buf_fini(&s->values);
    free(s);
    *statement = NULL;
}

void pg_statement_set_long(struct pg_statement *s)
{
    s->is_long = true;
}

enum gz_err pg_statement_bind(struct pg_statement *s, enum pg_type type, struct bytes value)
{
    const size_t before = s->values.n;
    assert(s->n < PG_PARAMETERS_MAX);
    TRY(buf_reserve(&s->values, value.n)); /* an empty value has an address too */
    TRY(type == PG_TEXT ? pg_text_encode(value, &s->values) : buf_add(&s->values, value));
    if (s->values.n > INT32_MAX / 2) return GZ_LIMIT;
    if (type != PG_NULL && s->plan->types[s->n] != type) {
        s->plan->types[s->n] = type;
        s->plan->connection = 0;
    }
    s->lengths[s->n++] = type == PG_NULL ? -1 : (int)(s->values.n - before);
    return GZ_OK;
}

/* --- asking ----------------------------------------------------------------------------------- */

struct parameters {
    const char *values[PG_PARAMETERS_MAX];
    int         formats[PG_PARAMETERS_MAX];
};

static struct parameters parameters_of(const struct pg_statement *s)
{
    struct parameters p = {0};
    for (int i = 0, at = 0; i < s->n; i++) {
        p.formats[i] = BINARY;
        if (s->lengths[i] < 0) continue;
        p.values[i] = (const char *)s->values.p + at;
        at += s->lengths[i];
    }
    return p;
}

static void take_new_name(struct pg_link *link, char out[NAME_SIZE])
{
    (void)snprintf(out, NAME_SIZE, "s%llu", (unsigned long long)++link->names);
}

static enum gz_err prepare_plan(const struct pg_statement *s)
{
    DEFER(buf_fini) struct buf text = {0};
    struct pg_plan            *plan = s->plan;
    TRY(buf_add(&text, buf_bytes(&plan->text)));
    TRY(buf_addf(&text, "%s%c", s->wants_id ? " RETURNING id" : "", 0));
    take_new_name(s->link, plan->name);
    const int sent = PQsendPrepare(s->link->c, plan->name, (const char *)text.p, s->n, plan->types);
    TRY(pg_link_answer(s->link, sent, NULL));
    plan->connection = s->link->connections;
    return GZ_OK;
}

static enum gz_err fetch_rows(struct pg_statement *s)
{
    char sql[SQL_SIZE];
    if (!has_cursor(s)) return GZ_BUSY;
    (void)snprintf(sql, sizeof sql, "FETCH %d FROM %s", PG_FETCH_ROWS, s->cursor);
    pg_result_free(&s->rows);
    s->row = 0;
    return pg_link_answer(s->link, PQsendQuery(s->link->c, sql), &s->rows);
}

/* WITH HOLD, since the connection runs other statements and transactions between the rows. */
static enum gz_err open_cursor(struct pg_statement *s, const struct parameters *p)
{
    DEFER(buf_fini) struct buf text = {0};
    take_new_name(s->link, s->cursor);
    TRY(buf_add_all(&text, "DECLARE ", s->cursor, " BINARY NO SCROLL CURSOR WITH HOLD FOR "));
    TRY(buf_add(&text, buf_bytes(&s->plan->text)));
    TRY(buf_add_byte(&text, 0));
    const int sent = PQsendQueryParams(s->link->c, (const char *)text.p, s->n, s->plan->types,
                                       p->values, s->lengths, p->formats, BINARY);
    TRY(pg_link_answer(s->link, sent, NULL));
    s->cursor_connection = s->link->connections;
    return fetch_rows(s);
}

static enum gz_err ask_once(struct pg_statement *s)
{
    const struct parameters p = parameters_of(s);
    TRY(pg_link_ready(s->link));
    if (s->is_long) return open_cursor(s, &p);
    if (s->plan->connection != s->link->connections) TRY(prepare_plan(s));
    const int sent = PQsendQueryPrepared(s->link->c, s->plan->name, s->n, p.values, s->lengths,
                                         p.formats, BINARY);
    TRY(pg_link_answer(s->link, sent, &s->rows));
    if (strncmp(PQcmdStatus(s->rows), "SELECT", 6) != 0 && strcmp(PQcmdTuples(s->rows), "0") != 0)
        s->link->has_written = true;
    return GZ_OK;
}

/* A connection that broke while it was idle tells so only now. Outside of a transaction all
 * statements only read, so they can be asked again. */
static enum gz_err ask_server(struct pg_statement *s)
{
    const enum gz_err e = ask_once(s);
    return e != GZ_OK && s->link->was_cut && !s->link->in_transaction ? ask_once(s) : e;
}

static enum gz_err decode_texts(const struct pg_statement *s)
{
    for (int at = 0; at < PQnfields(s->rows); at++) {
        if (PQftype(s->rows, at) != PG_TEXT || pg_text_is_plain(pg_statement_bytes(s, at)))
            continue;
        DEFER(buf_fini) struct buf text = {0};
        TRY(pg_text_decode(pg_statement_bytes(s, at), &text));
        if (!PQsetvalue(s->rows, s->row, at, (char *)text.p, (int)text.n)) return GZ_MEMORY;
    }
    return GZ_OK;
}

enum gz_err pg_statement_row(struct pg_statement *s)
{
    if (s->rows == NULL) TRY(ask_server(s));
    else if (++s->row == PG_FETCH_ROWS && s->is_long) TRY(fetch_rows(s));
    return s->row < PQntuples(s->rows) ? decode_texts(s) : GZ_MISSING;
}

enum gz_err pg_statement_run(struct pg_statement *s, uint64_t *changed)
{
    TRY(ask_server(s));
    const uint64_t n = strtoull(PQcmdTuples(s->rows), NULL, 10);
    if (n == 0 && s->plan->is_plain_insert) return GZ_CONFLICT;
    if (changed != NULL) *changed = n;
    return GZ_OK;
}

enum gz_err pg_statement_insert(struct pg_statement *s, int64_t *id)
{
    uint64_t added = 0;
    s->wants_id = true;
    TRY(pg_statement_run(s, &added));
    *id = added == 0 ? 0 : pg_statement_number(s, 0);
    return GZ_OK;
}

/* --- columns ---------------------------------------------------------------------------------- */

bool pg_statement_is_null(const struct pg_statement *s, int at)
{
    return PQgetisnull(s->rows, s->row, at);
}

int64_t pg_statement_number(const struct pg_statement *s, int at)
{
    if (pg_statement_is_null(s, at)) return 0;
    const uint8_t *p = pg_statement_bytes(s, at).p;
    const Oid      type = PQftype(s->rows, at);
    if (type == TYPE_BOOL) return p[0];
    if (type == TYPE_INT2) return (int16_t)read_be16(p);
    if (type == TYPE_INT4) return (int32_t)read_be32(p);
    assert(type == PG_INT8);
    return (int64_t)read_be64(p);
}

struct bytes pg_statement_bytes(const struct pg_statement *s, int at)
{
    return (struct bytes){(const uint8_t *)PQgetvalue(s->rows, s->row, at),
                          (size_t)PQgetlength(s->rows, s->row, at)};
}

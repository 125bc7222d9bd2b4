#include "store/db/pg_sql_translation.h"

#include "store/db/sql_tokenizer.h"

/* The SQLite phrases and their PostgreSQL equivalents. The first match wins. */
static const struct {
    const char *sqlite, *postgres;
} phrases[] = {
    {"IS NOT NULL", "IS NOT NULL"},
    {"IS NOT", "IS DISTINCT FROM"},
    {"NOT IN", "NOT IN"},
    {"INSERT OR REPLACE", "INSERT"},
    {"INSERT OR IGNORE", "INSERT"},
    /* Maps DO UPDATE to itself, so that the word after it is not mistaken for a table name. */
    {"DO UPDATE", "DO UPDATE"},
    {"length ( CAST", "byte_length("},
    {"AS BLOB ) )", "))"},
    {"INTEGER", "bigint"},
    {"TEXT", "text"},
    {"BLOB", "bytea"},
};

struct sql_translation {
    struct bytes rest;
    const char  *schema;
    unsigned     parameter_count; /* The highest parameter number so far. */
    struct buf  *out;
};

static enum gz_err translate_parameter_placeholder(struct sql_translation *t, struct bytes token)
{
    unsigned n = token.n == 1 ? t->parameter_count + 1 : 0;
    for (size_t i = 1; i < token.n; i++) n = n * 10 + (token.p[i] - '0');
    if (n > t->parameter_count) t->parameter_count = n;
    return buf_addf(t->out, "$%u", n);
}

/* Detects CROSS JOIN … ON, which fixes the join order in SQLite but is invalid in PostgreSQL. */
static bool is_cross_join_on(struct bytes s)
{
    if (!sql_take_phrase(&s, "CROSS JOIN")) return false;
    (void)sql_next_token(&s);
    if (!sql_begins_with(s, "ON") && !sql_begins_with(s, "INDEXED")) (void)sql_next_token(&s);
    if (sql_take_phrase(&s, "INDEXED BY")) (void)sql_next_token(&s);
    return sql_begins_with(s, "ON");
}

/* Detects a WHERE clause that consists of just an integer column. SQLite accepts that as a boolean
 * condition, but PostgreSQL does not. One partial index is defined that way. */
static bool is_where_with_bare_boolean_column(struct bytes s)
{
    return sql_take_phrase(&s, "WHERE") && !bytes_eq(sql_next_token(&s), BYTES_LIT("true")) &&
           (s.n == 0 || sql_begins_with(s, "GROUP"));
}

static bool starts_with_union_inside_in_clause(struct bytes s)
{
    return sql_take_phrase(&s, "IN (") && sql_has_phrase(sql_take_until_phrase(&s, ")"), "UNION");
}

static enum gz_err translate_remaining_tokens(struct sql_translation *t);

/* Rewrites IN (… UNION …) as = ANY (ARRAY(…)), so that the list is built first and its values are
 * looked up, as on SQLite. Otherwise the planner would use a join and might scan the table
 * first. */
static enum gz_err rewrite_in_clause_as_any_array(struct sql_translation *t)
{
    struct bytes behind = t->rest;
    (void)sql_take_phrase(&behind, "IN (");
    t->rest = sql_take_until_phrase(&behind, ")");
    TRY(buf_add_str(t->out, "= ANY (ARRAY("));
    TRY(translate_remaining_tokens(t));
    t->rest = behind;
    return buf_add_str(t->out, "))");
}

static enum gz_err translate_next_token(struct sql_translation *t)
{
    for (size_t i = 0; i < COUNT_OF(phrases); i++)
        if (sql_take_phrase(&t->rest, phrases[i].sqlite))
            return buf_add_str(t->out, phrases[i].postgres);
    if (starts_with_union_inside_in_clause(t->rest)) return rewrite_in_clause_as_any_array(t);
    if (is_where_with_bare_boolean_column(t->rest) && sql_take_phrase(&t->rest, "WHERE"))
        return buf_add_str(t->out, "WHERE 0 <>");
    const bool is_left_out = sql_take_phrase(&t->rest, "INDEXED BY") || is_cross_join_on(t->rest);
    const bool needs_schema = t->schema != NULL && sql_starts_with_table_reference(t->rest);
    const struct bytes token = sql_next_token(&t->rest);
    if (is_left_out || token.n == 0) return GZ_OK;
    if (token.p[0] == '?') return translate_parameter_placeholder(t, token);
    if (bytes_starts(token, BYTES_LIT("x'")))
        return buf_addf(t->out, "'\\x%.*s::bytea", (int)token.n - 2, (const char *)token.p + 2);
    TRY(buf_add(t->out, token));
    if (!needs_schema) return GZ_OK;
    TRY(buf_add_all(t->out, " ", t->schema, "."));
    return buf_add(t->out, sql_next_token(&t->rest));
}

static enum gz_err translate_remaining_tokens(struct sql_translation *t)
{
    while (t->rest.n > 0) {
        if (t->rest.p[0] <= ' ') TRY(buf_add_byte(t->out, ' '));
        TRY(translate_next_token(t));
    }
    return GZ_OK;
}

enum gz_err pg_translate_sql_fragment(struct bytes sql, const char *schema, struct buf *out)
{
    return translate_remaining_tokens(
        &(struct sql_translation){.rest = sql, .schema = schema, .out = out});
}

/* Appends the upsert clause for INSERT OR REPLACE. rest starts with the table and its column
 * list. */
static enum gz_err append_upsert_clause(struct bytes rest, struct buf *out)
{
    TRY(buf_add_str(out, " ON CONFLICT ON CONSTRAINT "));
    TRY(buf_add(out, sql_next_token(&rest)));
    TRY(buf_add_str(out, "_pkey DO UPDATE SET"));
    if (!sql_take_phrase(&rest, "(")) return GZ_MALFORMED;
    for (bool goes_on = true; goes_on;) {
        const struct bytes c = sql_next_token(&rest);
        goes_on = sql_take_phrase(&rest, ",");
        TRY(buf_addf(out, " %.*s = excluded.%.*s%s", (int)c.n, (const char *)c.p, (int)c.n,
                     (const char *)c.p, goes_on ? "," : ""));
    }
    return GZ_OK;
}

enum gz_err pg_translate_sql_statement(struct bytes sql, const char *schema, struct buf *out)
{
    TRY(pg_translate_sql_fragment(sql, schema, out));
    if (sql_take_phrase(&sql, "INSERT OR REPLACE INTO")) return append_upsert_clause(sql, out);
    return buf_add_str(out,
                       sql_begins_with(sql, "INSERT OR IGNORE") ? " ON CONFLICT DO NOTHING" : "");
}

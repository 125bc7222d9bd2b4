#include "store/db/pg_statement_batch.h"

#include "base/text.h"
#include "store/db/sql_tokenizer.h"

enum { ARRAY_HEAD_SIZE = 20 };

void pg_batch_fini(struct pg_batch *b)
{
    for (int i = 0; i <= b->parameter_count; i++) buf_fini(&b->arrays[i]);
}

enum gz_err pg_batch_add(struct pg_batch *b, const struct pg_parameter_values *values)
{
    static const uint8_t head[ARRAY_HEAD_SIZE];
    uint8_t              number[12] = {0, 0, 0, 8};
    struct bytes         wire = buf_bytes(&values->encoded_values);
    write_be64(number + 4, (uint64_t)b->first_number + b->n);
    b->parameter_count = values->n;
    for (int i = 0; i <= b->parameter_count; i++) {
        if (b->n == 0) TRY(buf_add(&b->arrays[i], BYTES_OF(head)));
        TRY(buf_add(&b->arrays[i], i == 0 ? BYTES_OF(number) : pg_values_take_first(&wire)));
    }
    b->n++;
    return GZ_OK;
}

static Oid parameter_array_element_type(const struct pg_batch *b, int index)
{
    return index == 0 || b->plan->types[index - 1] == PG_NULL ? PG_INT8 : b->plan->types[index - 1];
}

/* Writes the header of a binary array: dimensions, has-NULL flag, element type, length and lower
 * bound. */
static void write_binary_array_header(struct pg_batch *b, int i)
{
    const uint32_t head[] = {1, 1, parameter_array_element_type(b, i), (uint32_t)b->n, 1};
    for (size_t k = 0; k < COUNT_OF(head); k++) write_be32(b->arrays[i].p + 4 * k, head[k]);
}

static enum gz_err append_unnest_from_clause(const struct pg_batch *b, struct buf *out)
{
    TRY(buf_add_str(out, " FROM (SELECT"));
    for (int i = 0; i <= b->parameter_count; i++) {
        const Oid   type = parameter_array_element_type(b, i);
        const char *name = type == PG_TEXT ? "text" : "bytea";
        TRY(buf_addf(out, "%s unnest($%d::%s[]) AS p%d", i == 0 ? "" : ",", i + 1,
                     type == PG_INT8 ? "bigint" : name, i));
    }
    return buf_add_str(out, ") many");
}

/* Copies the SQL, replacing each parameter with a reference to the batch's array of values for it
 * ($1 becomes many.p1). A parameter whose values are all NULL has no known type, so it becomes a
 * literal NULL. */
static enum gz_err append_sql_with_array_columns(const struct pg_batch *b, struct bytes sql,
                                                 struct buf *out)
{
    while (sql.n > 0) {
        uint64_t i = 0;
        if (sql.p[0] == ' ') TRY(buf_add_byte(out, ' '));
        if (sql_take_phrase(&sql, "$"))
            TRY(text_to_u64(sql_next_token(&sql), PG_PARAMETERS_MAX, &i));
        if (i == 0) TRY(buf_add(out, sql_next_token(&sql)));
        else if (b->plan->types[i - 1] == PG_NULL) TRY(buf_add_str(out, "NULL"));
        else TRY(buf_addf(out, "many.p%d", (int)i));
    }
    return GZ_OK;
}

static enum gz_err write_batch_insert_sql(const struct pg_batch *b, struct bytes sql,
                                          struct buf *out)
{
    TRY(buf_add(out, sql_take_until_phrase(&sql, "(")));
    TRY(buf_add_str(out, b->plan->wants_id ? " (id, " : " ("));
    TRY(buf_add(out, sql_take_until_phrase(&sql, ") VALUES (")));
    TRY(buf_add_str(out, b->plan->wants_id ? ") SELECT many.p0, " : ") SELECT "));
    TRY(append_sql_with_array_columns(b, sql_take_until_phrase(&sql, ")"), out));
    return append_unnest_from_clause(b, out);
}

static enum gz_err write_batch_update_sql(const struct pg_batch *b, struct bytes sql,
                                          struct buf *out)
{
    TRY(append_sql_with_array_columns(b, sql_take_until_phrase(&sql, "WHERE"), out));
    TRY(append_unnest_from_clause(b, out));
    TRY(buf_add_str(out, " WHERE"));
    return append_sql_with_array_columns(b, sql, out);
}

/* Wraps a SELECT so that it runs once for each set of parameter values in the batch, in order.
 * OFFSET 0 stops PostgreSQL's planner from flattening the subquery. */
static enum gz_err write_batch_select_sql(const struct pg_batch *b, struct bytes sql,
                                          struct buf *out)
{
    TRY(buf_add_str(out, "SELECT answer.*, many.p0"));
    TRY(append_unnest_from_clause(b, out));
    TRY(buf_add_str(out, ", LATERAL (SELECT * FROM ("));
    TRY(append_sql_with_array_columns(b, sql, out));
    return buf_add_str(out, ") asked OFFSET 0) answer");
}

static enum gz_err prepare_batched_statement(const struct pg_batch *b, struct pg_link *link,
                                             struct pg_prepared_or_cursor_name *name)
{
    DEFER(buf_fini) struct buf text = {0};
    const struct bytes         sql = buf_bytes(&b->plan->text);
    if (b->plan->verb == PG_SELECT) TRY(write_batch_select_sql(b, sql, &text));
    if (b->plan->verb == PG_SIMPLE_INSERT) TRY(write_batch_insert_sql(b, sql, &text));
    if (b->plan->verb == PG_SIMPLE_UPDATE) TRY(write_batch_update_sql(b, sql, &text));
    TRY(buf_add_byte(&text, 0));
    return pg_plan_prepare(link, name, &text, 0, NULL);
}

enum gz_err pg_batch_queue(struct pg_batch *b, struct pg_link *link, PGresult **out)
{
    const char                        *values[COUNT_OF(b->arrays)];
    int                                lengths[COUNT_OF(b->arrays)], formats[COUNT_OF(b->arrays)];
    struct pg_prepared_or_cursor_name *name = NULL;
    TRY(pg_plan_find_name(b->plan, PG_FOR_MANY, link, &name));
    if (name->connection_number != link->connections) TRY(prepare_batched_statement(b, link, name));
    for (int i = 0; i <= b->parameter_count; i++) {
        if (b->arrays[i].n > INT32_MAX) return GZ_LIMIT;
        write_binary_array_header(b, i);
        values[i] = (const char *)b->arrays[i].p;
        lengths[i] = (int)b->arrays[i].n;
        formats[i] = PG_BINARY;
    }
    const size_t changes = b->plan->verb == PG_SIMPLE_UPDATE ? b->n : 0;
    TRY(pg_link_queue(link, (struct pg_queued){.result = out, .changes = changes}));
    const int sent = PQsendQueryPrepared(link->c, name->text, 1 + b->parameter_count, values,
                                         lengths, formats, PG_BINARY);
    return pg_link_check_sent(link, sent);
}

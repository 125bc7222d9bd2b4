#include "store/db/pg_plan.h"

#include <stdio.h>
#include <stdlib.h>

#include "store/db/pg_sql_translation.h"
#include "store/db/pg_text_escape.h"
#include "store/db/sql_tokenizer.h"

enum { LENGTH_SIZE = 4, VALUES_MAX = 1000 * 1000 * 1000, NAME_BUCKETS = 1024 };

/* --- translating a statement's SQL for PostgreSQL --------------------------------------------- */

void pg_statement_name_generate(struct pg_prepared_or_cursor_name *name, struct pg_link *link)
{
    (void)snprintf(name->text, sizeof name->text, "s%llu", (unsigned long long)++link->names);
}

static enum pg_statement_kind classify_sql_statement(struct bytes sql)
{
    if (!sql_has_phrase(sql, "INSERT") && !sql_has_phrase(sql, "UPDATE") &&
        !sql_has_phrase(sql, "DELETE"))
        return PG_SELECT;
    if (sql_has_phrase(sql, "SELECT") || sql_has_phrase(sql, "ON CONFLICT") ||
        sql_has_phrase(sql, "RETURNING"))
        return PG_OTHER_WRITE;
    if (sql_begins_with(sql, "INSERT INTO")) return PG_SIMPLE_INSERT;
    return sql_begins_with(sql, "UPDATE") && sql_has_phrase(sql, "WHERE") ? PG_SIMPLE_UPDATE
                                                                          : PG_OTHER_WRITE;
}

static struct bytes first_table_name_in_sql(struct bytes sql)
{
    while (sql.n > 0 && !sql_starts_with_table_reference(sql)) (void)sql_next_token(&sql);
    (void)sql_next_token(&sql);
    return sql_next_token(&sql);
}

enum gz_err pg_plan_new(const char *sql, const char *schema, struct pg_plan **out)
{
    DEFER(pg_plan_free) struct pg_plan *plan = calloc(1, sizeof *plan);
    if (plan == NULL) return GZ_MEMORY;
    plan->verb = classify_sql_statement(bytes_str(sql));
    plan->schema = schema == NULL ? "business" : schema;
    plan->table = first_table_name_in_sql(bytes_str(sql));
    TRY(pg_translate_sql_statement(bytes_str(sql), schema, &plan->text));
    plan->text_hash = hash_of(SUITE_INTL, buf_bytes(&plan->text));
    *out = plan;
    plan = NULL;
    return GZ_OK;
}

void pg_plan_free(struct pg_plan **plan)
{
    if (*plan != NULL) buf_fini(&(*plan)->text);
    free(*plan);
    *plan = NULL;
}

/* --- encoding a statement's parameter values -------------------------------------------------- */

enum gz_err pg_values_add(struct pg_parameter_values *v, struct pg_plan *plan, enum pg_type type,
                          struct bytes value)
{
    const size_t at = v->encoded_values.n;
    assert(v->n < PG_PARAMETERS_MAX);
    TRY(buf_add(&v->encoded_values, BYTES_LIT("\xff\xff\xff\xff")));
    TRY(type == PG_TEXT ? pg_text_encode(value, &v->encoded_values)
                        : buf_add(&v->encoded_values, value));
    if (v->encoded_values.n > VALUES_MAX) return GZ_LIMIT;
    Oid *known = &plan->types[v->n++];
    if (type == PG_NULL) return GZ_OK;
    write_be32(v->encoded_values.p + at, (uint32_t)(v->encoded_values.n - at - LENGTH_SIZE));
    *known = type;
    return GZ_OK;
}

struct bytes pg_values_take_first(struct bytes *encoded_values)
{
    const uint32_t     n = read_be32(encoded_values->p);
    const struct bytes value =
        bytes_slice(*encoded_values, 0, LENGTH_SIZE + (n == UINT32_MAX ? 0 : n));
    *encoded_values = bytes_slice(*encoded_values, value.n, encoded_values->n);
    return value;
}

/* --- the names of a connection's prepared statements ------------------------------------------ */

/* Everything that decides what is prepared. It has no padding, so it is compared as bytes. */
struct prepared_key {
    uint8_t  text_hash[HASH_SIZE];
    Oid      types[PG_PARAMETERS_MAX];
    uint32_t form, wants_id;
};
struct prepared_name {
    struct prepared_key               key;
    struct pg_prepared_or_cursor_name name;
    struct prepared_name             *next;
};
struct pg_prepared_names {
    struct prepared_name *buckets[NAME_BUCKETS];
};

enum gz_err pg_plan_find_name(const struct pg_plan *plan, enum pg_plan_form form,
                              struct pg_link *link, struct pg_prepared_or_cursor_name **out)
{
    struct prepared_key key = {.form = form, .wants_id = plan->wants_id};
    memcpy(key.text_hash, plan->text_hash.b, sizeof key.text_hash);
    memcpy(key.types, plan->types, sizeof key.types);
    if (link->prepared == NULL) link->prepared = calloc(1, sizeof *link->prepared);
    if (link->prepared == NULL) return GZ_MEMORY;
    struct prepared_name **at = &link->prepared->buckets[read_be32(key.text_hash) % NAME_BUCKETS];
    while (*at != NULL && memcmp(&(*at)->key, &key, sizeof key) != 0) at = &(*at)->next;
    if (*at == NULL) {
        *at = malloc(sizeof **at);
        if (*at == NULL) return GZ_MEMORY;
        **at = (struct prepared_name){.key = key};
    }
    *out = &(*at)->name;
    return GZ_OK;
}

void pg_prepared_names_free(struct pg_prepared_names **names)
{
    for (size_t i = 0; *names != NULL && i < NAME_BUCKETS; i++)
        for (struct prepared_name *n; (n = (*names)->buckets[i]) != NULL; free(n))
            (*names)->buckets[i] = n->next;
    free(*names);
    *names = NULL;
}

/* --- sending a statement ---------------------------------------------------------------------- */

enum gz_err pg_plan_prepare(struct pg_link *link, struct pg_prepared_or_cursor_name *name,
                            const struct buf *text, int n, const Oid *types)
{
    TRY(pg_link_queue(link, (struct pg_queued){.prepared = &name->connection_number}));
    pg_statement_name_generate(name, link);
    name->connection_number = link->connections;
    return pg_link_check_sent(link, PQsendPrepare(link->c, name->text, (char *)text->p, n, types));
}

/* A plain INSERT gets ON CONFLICT DO NOTHING, because a conflict would abort PostgreSQL's
 * transaction, whereas SQLite continues. */
static enum gz_err prepare_for_one(struct pg_plan *plan, struct pg_link *link, int n,
                                   struct pg_prepared_or_cursor_name **name)
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(pg_plan_find_name(plan, PG_FOR_ONE, link, name));
    if ((*name)->connection_number == link->connections) return GZ_OK;
    TRY(buf_add(&text, buf_bytes(&plan->text)));
    TRY(buf_addf(&text, "%s%s%c", plan->verb == PG_SIMPLE_INSERT ? " ON CONFLICT DO NOTHING" : "",
                 plan->wants_id ? " RETURNING id" : "", 0));
    return pg_plan_prepare(link, *name, &text, n, plan->types);
}

enum gz_err pg_plan_queue(struct pg_plan *plan, struct pg_link *link, struct bytes values,
                          const char *cursor_sql, PGresult **out)
{
    const char *starts[PG_PARAMETERS_MAX] = {0};
    int         lengths[PG_PARAMETERS_MAX] = {0}, formats[PG_PARAMETERS_MAX] = {0}, n = 0;
    for (; values.n > 0; n++) {
        const struct bytes value = pg_values_take_first(&values);
        lengths[n] = (int32_t)read_be32(value.p);
        starts[n] = lengths[n] < 0 ? NULL : (const char *)value.p + LENGTH_SIZE;
        formats[n] = PG_BINARY;
    }
    struct pg_prepared_or_cursor_name *name = NULL;
    if (cursor_sql == NULL) TRY(prepare_for_one(plan, link, n, &name));
    TRY(pg_link_queue(link, (struct pg_queued){.result = out}));
    const int sent = name != NULL ? PQsendQueryPrepared(link->c, name->text, n, starts, lengths,
                                                        formats, PG_BINARY)
                                  : PQsendQueryParams(link->c, cursor_sql, n, plan->types, starts,
                                                      lengths, formats, PG_BINARY);
    return pg_link_check_sent(link, sent);
}

#include "store/db/schema_step.h"

#include <stdio.h>

#include "store/db/sql_tokenizer.h"

enum { PHRASE_SIZE = 192 };
#define PRINTED(b) (int)(b).n, (const char *)(b).p

static bool migration_creates_table(struct bytes migration_sql, struct bytes table)
{
    char phrase[PHRASE_SIZE];
    (void)snprintf(phrase, sizeof phrase, "CREATE TABLE %.*s", PRINTED(table));
    return sql_has_phrase(migration_sql, phrase);
}

/* Returns whether an UPDATE sets only columns that this migration step adds. update_sql is the SQL
 * after the word UPDATE. */
static bool updates_only_new_columns(struct bytes migration_sql, struct bytes update_sql)
{
    const struct bytes table = sql_next_token(&update_sql);
    char               phrase[PHRASE_SIZE];
    if (migration_creates_table(migration_sql, table)) return true;
    if (!sql_take_phrase(&update_sql, "SET")) return false;
    for (; update_sql.n > 0; (void)sql_take_until_phrase(&update_sql, ",")) {
        const struct bytes column = sql_next_token(&update_sql);
        (void)snprintf(phrase, sizeof phrase, "ALTER TABLE %.*s ADD COLUMN %.*s", PRINTED(table),
                       PRINTED(column));
        if (!sql_has_phrase(migration_sql, phrase)) return false;
    }
    return true;
}

static bool is_additive_statement(struct bytes migration_sql, struct bytes sql)
{
    if (sql_take_phrase(&sql, "CREATE TABLE") || sql_take_phrase(&sql, "CREATE INDEX")) return true;
    if (sql_take_phrase(&sql, "INSERT INTO"))
        return migration_creates_table(migration_sql, sql_next_token(&sql));
    if (sql_take_phrase(&sql, "UPDATE")) return updates_only_new_columns(migration_sql, sql);
    if (sql_take_phrase(&sql, "ALTER TABLE"))
        return sql_has_phrase(sql, "ADD COLUMN") &&
               (!sql_has_phrase(sql, "NOT NULL") || sql_has_phrase(sql, "DEFAULT"));
    const bool is_trigger = sql_take_phrase(&sql, "CREATE TRIGGER");
    if (!is_trigger && !sql_take_phrase(&sql, "CREATE UNIQUE INDEX")) return false;
    (void)sql_take_until_phrase(&sql, "ON");
    return migration_creates_table(migration_sql, sql_next_token(&sql)) ||
           (is_trigger && !sql_has_phrase(sql, "RAISE"));
}

/* Returns the number of the earlier migration step that declared obsolete (`-- outdates NAME`) the
 * table, column, index or trigger that sql drops. Returns 0 if there is none. */
static uint64_t find_migration_that_deprecated_object(const struct schema *schema, uint64_t version,
                                                      struct bytes drop_sql)
{
    char       line[PHRASE_SIZE];
    const bool is_whole = sql_take_phrase(&drop_sql, "DROP") && sql_next_token(&drop_sql).n > 0;
    if (!is_whole && !sql_take_phrase(&drop_sql, "ALTER TABLE")) return 0;
    const struct bytes name = sql_next_token(&drop_sql);
    if (!is_whole && !sql_take_phrase(&drop_sql, "DROP COLUMN")) return 0;
    const struct bytes column = sql_next_token(&drop_sql);
    (void)snprintf(line, sizeof line, "-- outdates %.*s%s%.*s\n", PRINTED(name),
                   is_whole ? "" : ".", PRINTED(column));
    while (--version > schema->early_n)
        if (strstr(schema->steps[version - 1], line) != NULL) return version;
    return 0;
}

enum gz_err schema_step_check(const struct schema *schema, uint64_t version, uint64_t *oldest)
{
    assert(version > schema->early_n && version <= schema->steps_n);
    const struct bytes step = bytes_str(schema->steps[version - 1]);
    uint64_t           needed = schema->early_n;
    for (struct bytes rest = step, sql; sql_take_statement(&rest, &sql);) {
        if (is_additive_statement(step, sql)) continue;
        const uint64_t outdating = find_migration_that_deprecated_object(schema, version, sql);
        if (outdating == 0) return GZ_MALFORMED;
        if (outdating > needed) needed = outdating;
    }
    *oldest = needed;
    return GZ_OK;
}

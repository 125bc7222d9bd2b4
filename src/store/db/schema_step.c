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

enum gz_err schema_step_check(const char *step)
{
    for (struct bytes rest = bytes_str(step), sql; sql_take_statement(&rest, &sql);)
        if (!is_additive_statement(bytes_str(step), sql)) return GZ_MALFORMED;
    return GZ_OK;
}

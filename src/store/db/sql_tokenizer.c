#include "store/db/sql_tokenizer.h"

static bool is_sql_word_char(uint8_t c)
{
    return c == '_' || (c >= '0' && c <= '9') || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z');
}

static struct bytes skip_whitespace_and_comments(struct bytes s)
{
    for (;;) {
        if (bytes_starts(s, BYTES_LIT("--"))) s = bytes_slice(s, bytes_find(s, '\n'), s.n);
        if (s.n == 0 || s.p[0] > ' ') return s;
        s = bytes_slice(s, 1, s.n);
    }
}

/* Returns the length of the SQL token at the start of s. A string with a doubled quote counts as
 * two adjacent tokens, which is harmless because both are copied unchanged. */
static size_t token_length(struct bytes s)
{
    if (s.n == 0) return 0;
    size_t        n = bytes_starts(s, BYTES_LIT("x'")) ? 2 : 1;
    const uint8_t first = s.p[n - 1];
    if (first == '\'' || first == '"') {
        n += bytes_find(bytes_slice(s, n, s.n), first);
        return n < s.n ? n + 1 : n;
    }
    while ((first == '?' || is_sql_word_char(first)) && n < s.n && is_sql_word_char(s.p[n])) n++;
    return n;
}

struct bytes sql_next_token(struct bytes *rest)
{
    const struct bytes s = skip_whitespace_and_comments(*rest);
    const size_t       n = token_length(s);
    *rest = bytes_slice(s, n, s.n);
    return bytes_slice(s, 0, n);
}

struct bytes sql_take_identifier(struct bytes *rest)
{
    const struct bytes name = sql_next_token(rest);
    return name.n > 2 && name.p[0] == '"' ? bytes_slice(name, 1, name.n - 1) : name;
}

bool sql_take_phrase(struct bytes *rest, const char *phrase)
{
    struct bytes s = *rest, wanted = bytes_str(phrase);
    while (wanted.n > 0)
        if (!bytes_eq(sql_next_token(&s), sql_next_token(&wanted))) return false;
    *rest = s;
    return true;
}

bool sql_begins_with(struct bytes sql, const char *phrase)
{
    return sql_take_phrase(&sql, phrase);
}

bool sql_has_phrase(struct bytes sql, const char *phrase)
{
    for (; sql.n > 0; (void)sql_next_token(&sql))
        if (sql_begins_with(sql, phrase)) return true;
    return false;
}

bool sql_has_word(struct bytes sql, struct bytes word)
{
    const uint8_t *end = sql.p + sql.n;
    for (const uint8_t *p = sql.p; p < end && (p = memmem(p, end - p, word.p, word.n)) != NULL; p++)
        if ((p == sql.p || !is_sql_word_char(p[-1])) &&
            (p + word.n == end || !is_sql_word_char(p[word.n])))
            return true;
    return false;
}

bool sql_starts_with_table_reference(struct bytes s)
{
    return (sql_take_phrase(&s, "FROM") || sql_take_phrase(&s, "JOIN") ||
            sql_take_phrase(&s, "INTO") || sql_take_phrase(&s, "UPDATE")) &&
           !sql_begins_with(s, "(");
}

struct bytes sql_take_until_phrase(struct bytes *rest, const char *phrase)
{
    const struct bytes all = *rest;
    for (int depth = 0; rest->n > 0;) {
        const size_t before = all.n - rest->n;
        if (depth == 0 && sql_take_phrase(rest, phrase)) return bytes_slice(all, 0, before);
        const struct bytes token = sql_next_token(rest);
        depth += bytes_eq(token, BYTES_LIT("(")) - bytes_eq(token, BYTES_LIT(")"));
    }
    return all;
}

bool sql_take_statement(struct bytes *script, struct bytes *statement)
{
    const struct bytes all = skip_whitespace_and_comments(*script);
    *script = all;
    if (sql_begins_with(all, "CREATE TRIGGER")) (void)sql_take_until_phrase(script, "; END");
    const size_t body = all.n - script->n;
    *statement = bytes_slice(all, 0, body + sql_take_until_phrase(script, ";").n);
    return all.n > 0;
}

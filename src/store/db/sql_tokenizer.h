/* A tokeniser for the program's own SQL. Keywords must be upper case and names lower case, which
 * distinguishes a column `text` from the type TEXT. No I/O. */
#pragma once
#include "base/bytes.h"

/* Consumes and returns the next token of *rest, skipping spaces and comments. A token is a word, a
 * number, a quoted text or name, x'…', a parameter, or any other single character. The result is
 * empty at the end. */
struct bytes sql_next_token(struct bytes *rest);
/* Consumes and returns the next token of *rest, without the quotes if it is a quoted name. */
struct bytes sql_take_identifier(struct bytes *rest);
/* Consumes the tokens of phrase if *rest begins with them, and returns whether it did. */
bool         sql_take_phrase(struct bytes *rest, const char *phrase);
bool         sql_begins_with(struct bytes sql, const char *phrase);
bool         sql_has_phrase(struct bytes sql, const char *phrase);
/* Returns whether the SQL contains this single word. The search is fast, but also matches inside
 * quoted texts. */
bool         sql_has_word(struct bytes sql, struct bytes word);
/* Returns whether sql begins with FROM, JOIN, INTO or UPDATE and a table name. */
bool         sql_starts_with_table_reference(struct bytes sql);
/* Returns the SQL before the first occurrence of phrase outside parentheses, and consumes the
 * phrase too. Without a match, it consumes and returns everything. */
struct bytes sql_take_until_phrase(struct bytes *rest, const char *phrase);
/* Consumes the next statement of a script, and returns it without its semicolon. A trigger includes
 * its body. Returns false at the end. */
bool         sql_take_statement(struct bytes *script, struct bytes *statement);

/* Escapes texts for PostgreSQL. SQLite stores any bytes as text, such as a GBK file name, a
 * truncated character or a NUL. PostgreSQL rejects those bytes, but the row checksum needs them
 * back unchanged. Each such byte is therefore stored as the private-use character U+10FF00 + byte.
 * Characters in that range are themselves escaped byte by byte. */
#pragma once
#include "base/buf.h"

/* pg_text_encode appends the escaped text to out, and pg_text_decode appends the original text. */
enum gz_err pg_text_encode(struct bytes text, struct buf *out);
enum gz_err pg_text_decode(struct bytes stored, struct buf *out);
/* Returns whether the stored text contains no escapes. */
bool        pg_text_has_no_escapes(struct bytes stored);

/* SQLite keeps any bytes as text: a file's name in GBK, a sentence cut within a character, a NUL.
 * PostgreSQL refuses them, and a row's sum needs them back as they were. So each such byte rests
 * there as the private character U+10FF00 + byte, and so do the bytes of these characters. */
#pragma once
#include "base/buf.h"

/* Both append. */
enum gz_err pg_text_encode(struct bytes text, struct buf *out);
enum gz_err pg_text_decode(struct bytes stored, struct buf *out);
/* Would decoding leave it as it is? */
bool        pg_text_is_plain(struct bytes stored);

/* Detects a batch file's charset. Text in the wrong charset often decodes without error: 王芳 in
 * UTF-8 reads as 鐜嬭姵 in GB 18030, and 陆 in GB 18030 reads as ½ in UTF-8. */
#pragma once
#include "intake/catalog.h"

enum charset_sign { SIGN_NONE, SIGN_GB18030, SIGN_UTF8, SIGN_UTF16 };

/* Returns the charset that the text's byte order mark indicates, and sets *n to the mark's
 * length. */
enum charset_sign charset_from_byte_order_mark(struct bytes text, size_t *n);
/* Sets *out to the text's charset if it is evidently not `declared`, else to SIGN_NONE. The
 * evidence is a byte order mark, bytes that are invalid in `declared`, or text that is ordinary
 * Chinese only in the other charset. Returns GZ_IO if iconv lacks a charset. */
enum gz_err charset_contradicts(enum charset declared, struct bytes text, enum charset_sign *out);
/* Converts UTF-16 with a byte order mark to UTF-8. Returns GZ_MALFORMED if it is invalid. */
enum gz_err charset_from_utf16(struct bytes text, struct buf *out);

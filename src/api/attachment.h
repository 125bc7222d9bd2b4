/* The header field Content-Disposition, which makes a browser save an answer under a name
 * (RFC 6266, RFC 8187). Pure. */
#pragma once
#include "base/buf.h"

enum { ATTACHMENT_STEM_MAX = 180 }; /* bytes; a phone's file system takes 255 for the whole name */

/* Appends a safe file name that is made from a title, which may be anybody's text. A PDF or a
 * photograph gets the ending of its media type. Any other file keeps the title's ending if it is
 * one that this program writes, and gets ".bin" otherwise. GZ_MALFORMED: the title is not UTF-8. */
enum gz_err attachment_name(struct bytes title, const char *media_type, struct buf *name);
/* Appends the field with its CR LF. Every byte of the name may be anybody's. */
enum gz_err attachment_add_field(struct bytes name, struct buf *fields);
/* The same for a name from attachment_name, after a plain name with the same ending. Android's
 * URLUtil.guessFileName reads only the plain one. */
enum gz_err attachment_add_field_with_fallback(struct bytes name, struct buf *fields);

/* Builds the Content-Disposition header, which makes a browser save a response under a given file
 * name (RFC 6266, RFC 8187). The functions do no I/O. */
#pragma once
#include "base/buf.h"

/* Limits a file name's stem, in bytes. A phone's file system allows 255 for the whole name. */
enum { ATTACHMENT_STEM_MAX = 180 };

/* Appends a safe file name made from an untrusted title. A PDF or an image gets the extension of
 * its media type. Any other file keeps the title's extension if it is one that this program
 * generates, and gets ".bin" otherwise. GZ_MALFORMED: the title is not UTF-8. */
enum gz_err download_make_safe_file_name(struct bytes title, const char *media_type,
                                         struct buf *name);
/* Appends the Content-Disposition header line, with its CR LF, to `headers`. The file name is
 * percent-encoded, so it may be untrusted. */
enum gz_err content_disposition_add_header(struct bytes name, struct buf *headers);
/* Appends a Content-Disposition header that has both the encoded file name and an ASCII fallback
 * name with the same extension. Android's URLUtil.guessFileName reads only the fallback. `name`
 * must come from download_make_safe_file_name. */
enum gz_err content_disposition_add_with_ascii_name(struct bytes name, struct buf *headers);

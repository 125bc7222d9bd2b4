#include "host/saved_text.h"

#include <iconv.h>

#include "base/text.h"

static void close_iconv(iconv_t *handle)
{
    if (*handle != (iconv_t)-1) (void)iconv_close(*handle);
}

/* Converts UTF-16 or GB 18030 to UTF-8, which takes at most twice as many bytes. */
static enum gz_err convert_charset_to_utf8(const char *charset, struct bytes text, struct buf *out)
{
    DEFER(close_iconv) iconv_t handle = iconv_open("UTF-8", charset);
    /* iconv does not modify its input. */
    char                      *from = (char *)(uintptr_t)text.p;
    size_t                     left = text.n, room = 2 * text.n;
    if (handle == (iconv_t)-1) return GZ_IO;
    TRY(buf_reserve(out, room));
    char *to = (char *)out->p;
    /* Any non-zero result of iconv is an error: a positive one means that it replaced
     * characters. */
    if (left > 0 && iconv(handle, &from, &left, &to, &room) != 0) return GZ_MALFORMED;
    out->n = 2 * text.n - room;
    return text_is_utf8(buf_bytes(out)) ? GZ_OK : GZ_MALFORMED;
}

enum gz_err saved_text(struct bytes text, struct buf *held, struct bytes *out)
{
    const struct bytes mark = BYTES_LIT("\xef\xbb\xbf");
    const bool         is_little = bytes_starts(text, BYTES_LIT("\xff\xfe")),
                       is_big = bytes_starts(text, BYTES_LIT("\xfe\xff"));
    held->n = 0;
    *out = text;
    if (bytes_starts(text, mark)) *out = bytes_slice(text, mark.n, text.n);
    if (text_is_utf8(*out)) return GZ_OK;
    if (is_little || is_big)
        TRY(convert_charset_to_utf8(is_little ? "UTF-16LE" : "UTF-16BE",
                                    bytes_slice(text, 2, text.n), held));
    else TRY(convert_charset_to_utf8("GB18030", *out, held));
    *out = buf_bytes(held);
    return GZ_OK;
}

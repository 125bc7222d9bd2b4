#include "host/path_text.h"

#include <iconv.h>
#include <limits.h>
#include <string.h>

#include "base/text.h"

/* Converts between charsets without replacing or dropping any character. Returns the length written
 * to out, or 0 on failure. */
static size_t convert_name_charset(const char *to, const char *from, struct bytes name, char *out,
                                   size_t size)
{
    const iconv_t c = iconv_open(to, from);
    char         *in = (char *)(uintptr_t)name.p, *at = out; /* iconv does not modify its input. */
    size_t        in_left = name.n, left = size;
    if (c == (iconv_t)-1) return 0;
    const bool is_whole = iconv(c, &in, &in_left, &at, &left) == 0;
    (void)iconv_close(c);
    return is_whole ? size - left : 0;
}

static size_t escape_invalid_utf8(struct bytes name, char *out)
{
    size_t n = 0;
    while (name.n > 0) {
        const size_t good = text_utf8_front(name);
        memcpy(out + n, name.p, good);
        n += good;
        name = bytes_slice(name, good, name.n);
        if (name.n == 0) break;
        memcpy(out + n, "\\x", 2);
        text_to_hex(bytes_slice(name, 0, 1), out + n + 2);
        n += 4;
        name = bytes_slice(name, 1, name.n);
    }
    return n;
}

/* Converts one path component that is not UTF-8. Input beyond NAME_MAX bytes is ignored. */
static size_t file_name_to_utf8(struct bytes name, char out[PATH_TEXT_NAME_SIZE])
{
    name = bytes_slice(name, 0, name.n < NAME_MAX ? name.n : NAME_MAX);
    const size_t n = convert_name_charset("UTF-8", "GB18030", name, out, PATH_TEXT_NAME_SIZE);
    const bool   is_read = n > 0 && text_is_utf8((struct bytes){(const uint8_t *)out, n});
    return is_read ? n : escape_invalid_utf8(name, out);
}

/* Copies at most `max_bytes` bytes without splitting a UTF-8 character. Returns the number copied.
 */
static size_t copy_truncated_utf8(struct bytes text, char *out, size_t max_bytes)
{
    size_t n = text.n < max_bytes ? text.n : max_bytes;
    while (n < text.n && n > 0 && (text.p[n] & 0xc0) == 0x80) n--;
    if (n > 0) memcpy(out, text.p, n);
    return n;
}

const char *path_text(const char *path, char *out, size_t size)
{
    size_t n = 0;
    for (struct bytes rest = bytes_str(path); rest.n > 0;) {
        char               read[PATH_TEXT_NAME_SIZE];
        const size_t       slash = bytes_find(rest, '/');
        const struct bytes name = bytes_slice(rest, 0, slash);
        const struct bytes text =
            text_is_utf8(name)
                ? name
                : (struct bytes){(const uint8_t *)read, file_name_to_utf8(name, read)};
        const size_t added = copy_truncated_utf8(text, out + n, size - 1 - n);
        n += added;
        if (added < text.n || slash == rest.n || n == size - 1) break;
        out[n++] = '/';
        rest = bytes_slice(rest, slash + 1, rest.n);
    }
    out[n] = 0;
    return out;
}

bool path_text_to_gbk(const char *name, char *out, size_t size)
{
    const size_t n = convert_name_charset("GB18030", "UTF-8", bytes_str(name), out, size - 1);
    out[n] = 0;
    return n > 0 && !text_is_utf8((struct bytes){(const uint8_t *)out, n});
}

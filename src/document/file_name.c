#include "document/file_name.h"

#include "base/text.h"

size_t file_name_clean(struct bytes title, size_t bytes_max, uint8_t *out)
{
    size_t n = 0;
    title.n = text_utf8_front(title);
    for (size_t at = 0; at < title.n;) {
        uint8_t  encoded[4];
        uint32_t rune = text_next_rune(title, &at);
        if (text_is_hidden_rune(rune) || (rune < 0x80 && strchr("<>:\"/\\|?*", (int)rune) != NULL))
            rune = '_';
        const size_t size = text_put_rune(rune, encoded);
        if (n + size > bytes_max) break;
        memcpy(out + n, encoded, size);
        n += size;
    }
    return n;
}

enum gz_err file_name_append(struct bytes title, size_t bytes_max, struct buf *out)
{
    TRY(buf_reserve(out, bytes_max));
    out->n += file_name_clean(title, bytes_max, out->p + out->n);
    return GZ_OK;
}

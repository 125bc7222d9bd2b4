#include "cli/shown_text.h"

#include <stdio.h>

#include "base/text.h"

static enum gz_err escape_control_characters(struct bytes text, struct buf *out)
{
    for (size_t at = 0, valid = 0; at < text.n;) {
        const size_t from = at;
        if (at >= valid) valid = at + text_utf8_front(bytes_slice(text, at, text.n));
        if (at == valid) {
            TRY(buf_addf(out, "\\x%02x", text.p[at++]));
            continue;
        }
        const uint32_t rune = text_next_rune(text, &at);
        TRY(text_is_hidden_rune(rune) ? buf_addf(out, "\\u{%x}", (unsigned)rune)
                                      : buf_add(out, bytes_slice(text, from, at)));
    }
    return GZ_OK;
}

bool is_terminal_safe_text(const char *text)
{
    DEFER(buf_fini) struct buf shown = {0};
    return escape_control_characters(bytes_str(text), &shown) == GZ_OK && shown.n == strlen(text);
}

void print_terminal_safe_text(const char *text)
{
    DEFER(buf_fini) struct buf shown = {0};
    if (escape_control_characters(bytes_str(text), &shown) == GZ_OK && shown.n > 0)
        (void)fwrite(shown.p, 1, shown.n, stdout);
}

enum gz_err shown_text_escape_all(json_t *value)
{
    DEFER(buf_fini) struct buf shown = {0};
    const char                *name;
    json_t                    *inner;
    size_t                     i;
    json_object_foreach(value, name, inner) TRY(shown_text_escape_all(inner));
    json_array_foreach(value, i, inner) TRY(shown_text_escape_all(inner));
    if (json_string_length(value) == 0) return GZ_OK;
    TRY(escape_control_characters(bytes_str(json_string_value(value)), &shown));
    if (shown.n == json_string_length(value)) return GZ_OK;
    return json_string_setn(value, (const char *)shown.p, shown.n) == 0 ? GZ_OK : GZ_MEMORY;
}

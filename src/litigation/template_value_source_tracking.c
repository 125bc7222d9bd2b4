#include "litigation/template_value_source_tracking.h"

/* These marker bytes enclose a value and its sources in rendered text. No value contains them. */
enum { MARK_OPEN = 0x02, MARK_FACT = 0x03, MARK_CLOSE = 0x04 };

enum gz_err append_marker_naming_value_source_fields(struct bytes pointers, struct buf *out)
{
    TRY(buf_add_byte(out, MARK_OPEN));
    for (size_t i = 0; i < pointers.n; i++) {
        const bool is_end = pointers.p[i] == '\n';
        if (is_end && i + 1 == pointers.n) break;
        TRY(buf_add_byte(out, is_end ? ' ' : pointers.p[i]));
    }
    return buf_add_byte(out, MARK_FACT);
}

enum gz_err append_marker_ending_template_value(struct buf *out)
{
    return buf_add_byte(out, MARK_CLOSE);
}

/* Rendered text contains markers that say, as JSON pointers, which fields a value came from. Copies
 * the pointers of the marker at the start of `text` into the arena. *end_offset receives the offset
 * at which they end. */
static enum gz_err copy_json_pointers_from_marker(struct bytes text, struct arena *arena,
                                                  size_t *end_offset, struct bytes *out)
{
    const struct bytes pointers = bytes_slice(text, 1, bytes_find(text, MARK_FACT));
    uint8_t           *p = arena_alloc(arena, pointers.n);
    if (p == NULL) return GZ_MEMORY;
    if (pointers.n > 0) memcpy(p, pointers.p, pointers.n);
    *out = (struct bytes){p, pointers.n};
    *end_offset = pointers.n + 1;
    return GZ_OK;
}

enum gz_err extract_value_source_markers_from_cell(size_t cell_index, struct arena *arena,
                                                   struct buf *text, struct buf *spans)
{
    struct suit_value_location_in_cell mark = {.cell_index = cell_index};
    size_t                             n = 0, characters = 0, skip = 0;
    for (size_t i = 0; i < text->n; i++) {
        const uint8_t c = text->p[i];
        if (c == MARK_OPEN) {
            const struct bytes rest = {text->p + i, text->n - i};
            TRY(copy_json_pointers_from_marker(rest, arena, &skip, &mark.json_pointers));
            mark.from = characters;
            i += skip;
        } else if (c == MARK_CLOSE) {
            mark.to = characters;
            const struct bytes row = {(const uint8_t *)&mark, sizeof mark};
            if (mark.json_pointers.n > 0) TRY(buf_add(spans, row));
        } else {
            characters += (c & 0xC0) != 0x80;
            text->p[n++] = c;
        }
    }
    text->n = n;
    return GZ_OK;
}

/* Consumes and returns the next byte that is not part of a marker, or -1 at the end. */
static int next_byte_skipping_source_markers(struct bytes *text)
{
    while (text->n > 0) {
        const uint8_t c = text->p[0];
        const size_t  skip = c == MARK_OPEN ? bytes_find(*text, MARK_FACT) + 1 : 1;
        *text = bytes_slice(*text, skip, text->n);
        if (c != MARK_OPEN && c != MARK_CLOSE) return c;
    }
    return -1;
}

bool texts_equal_ignoring_marker_bytes(struct bytes a, struct bytes b)
{
    int one;
    do {
        one = next_byte_skipping_source_markers(&a);
        if (one != next_byte_skipping_source_markers(&b)) return false;
    } while (one >= 0);
    return true;
}

#include "litigation/template_line_joining.h"

#include "litigation/document_template.h"
#include "litigation/template_value_source_tracking.h"

enum { DATE_SIZE = 9 }; /* a line's hidden date: one marker byte and eight digits */

static bool line_starts_with_byte(struct bytes line, uint8_t marker)
{
    return line.n > 0 && line.p[0] == marker;
}

/* Collects the non-empty lines, sorting each run of adjacent dated lines. Returns their number. */
static size_t split_and_sort_lines(struct bytes text, struct bytes *lines)
{
    size_t n = 0;
    for (bool more = true; more;) {
        struct bytes line = text;
        more = bytes_take_line(&text, &line);
        if (line.n <= (line_starts_with_byte(line, FORM_DATED) ? DATE_SIZE : 0)) continue;
        size_t at = n++;
        for (; at > 0 && line_starts_with_byte(line, FORM_DATED) &&
               line_starts_with_byte(lines[at - 1], FORM_DATED) &&
               memcmp(lines[at - 1].p, line.p, DATE_SIZE) > 0;
             at--)
            lines[at] = lines[at - 1];
        lines[at] = line;
    }
    return n;
}

/* Removes the lines that repeat an earlier line, and returns the new count. */
static size_t drop_duplicate_lines(struct bytes *lines, size_t n)
{
    size_t kept = 0;
    for (size_t i = 0; i < n; i++) {
        size_t k = 0;
        while (k < kept && !texts_equal_ignoring_marker_bytes(lines[k], lines[i])) k++;
        if (k == kept) lines[kept++] = lines[i];
    }
    return kept;
}

static enum gz_err append_joined_lines(const struct bytes *lines, size_t n,
                                       const struct line_join_options *options, struct buf *out)
{
    for (size_t i = 0; i < n; i++) {
        const struct bytes line = lines[i];
        if (i > 0) TRY(buf_add(out, options->is_joined ? options->separator : BYTES_LIT("\n")));
        if (options->is_numbered && n > 1) TRY(buf_addf(out, "%zu. ", i + 1));
        TRY(buf_add(out, bytes_slice(line, line_starts_with_byte(line, FORM_DATED) ? DATE_SIZE : 0,
                                     line.n)));
    }
    return GZ_OK;
}

enum gz_err rendered_lines_sort_and_join(struct buf *out, size_t offset,
                                         const struct line_join_options *options,
                                         struct arena                   *arena)
{
    const size_t n = out->n - offset, used = arena->n;
    size_t       most = 1;
    if (n == 0) return GZ_OK;
    uint8_t *copy = arena_alloc(arena, n);
    if (copy == NULL) return GZ_MEMORY;
    memcpy(copy, out->p + offset, n);
    for (size_t i = 0; i < n; i++) most += copy[i] == '\n';
    struct bytes *lines = arena_array(arena, most, sizeof *lines);
    if (lines == NULL) return GZ_MEMORY;
    size_t lines_n = split_and_sort_lines((struct bytes){copy, n}, lines);
    if (options->is_joined) lines_n = drop_duplicate_lines(lines, lines_n);
    out->n = offset;
    TRY(append_joined_lines(lines, lines_n, options, out));
    arena->n = used;
    return GZ_OK;
}

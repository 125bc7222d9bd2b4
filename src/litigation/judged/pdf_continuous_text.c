#include "litigation/judged/pdf_continuous_text.h"

#include <string.h>

#include "base/text.h"
#include "base/wiped_buf.h"

enum {
    /* The most bytes of a neighbouring page that are searched for a repeated line. */
    PAGE_SEARCH_MAX = 32 * 1024,
    /* The most watermark lines that are skipped where they interrupt a number. A watermark may have
     * one line for each character. */
    WATERMARK_LINES_MAX = 200
};

static bool is_digit(uint8_t c)
{
    return c >= '0' && c <= '9';
}

/* Removes and returns the part of *rest before the separator, which is dropped too. */
static struct bytes take_until(struct bytes *rest, uint8_t separator)
{
    const size_t       end = bytes_find(*rest, separator);
    const struct bytes front = bytes_slice(*rest, 0, end);
    *rest = bytes_slice(*rest, end + (end < rest->n), rest->n);
    return front;
}

static bool contains_any_character(struct bytes line, const char *characters)
{
    const struct bytes all = bytes_str(characters);
    for (size_t at = 0, from = 0; at < all.n; from = at) {
        (void)text_next_rune(all, &at);
        if (line.n > 0 && memmem(line.p, line.n, all.p + from, at - from) != NULL) return true;
    }
    return false;
}

static bool is_character_at_offset_in_set(struct bytes text, size_t at, const char *characters)
{
    size_t end = at;
    (void)text_next_rune(text, &end);
    return contains_any_character(bytes_slice(text, at, end), characters);
}

/* --- classifying and normalising characters --------------------------------------------------- */

static bool is_blank_character(uint32_t r)
{
    uint8_t one[4];
    return !text_says_something((struct bytes){one, text_put_rune(r, one)});
}

/* Converts the text to half-width characters, and drops blanks except between digits. Every line of
 * the result, even a page's first, has a line feed on both sides. */
static enum gz_err normalise_width_and_blanks(struct bytes pages, struct buf *out)
{
    bool has_gap = false;
    pages.n = text_utf8_front(pages);
    TRY(buf_add_byte(out, '\n'));
    for (size_t at = 0; at < pages.n;) {
        uint32_t r = text_next_rune(pages, &at);
        uint8_t  one[4];
        if (r >= 0xff01 && r <= 0xff5e) r -= 0xfee0;
        if (r == '\n' || r == '\f') {
            TRY(buf_add_str(out, r == '\n' ? "\n" : "\n\f\n"));
        } else if (is_blank_character(r)) {
            has_gap = true;
        } else {
            if (has_gap && r >= '0' && r <= '9' && is_digit(out->p[out->n - 1]))
                TRY(buf_add_byte(out, ' '));
            TRY(buf_add(out, (struct bytes){one, text_put_rune(r, one)}));
            has_gap = false;
        }
    }
    return buf_add_byte(out, '\n');
}

/* --- removing page numbers, headers and watermarks -------------------------------------------- */

/* Whether the line is a decorated page number, such as "-3-", "第3页,共5页" or "3/5". */
static bool is_decorated_page_number(struct bytes line)
{
    static const char dashes[] = "-—–―─·";
    for (size_t at = 0; at < line.n; (void)text_next_rune(line, &at))
        if (!is_digit(line.p[at]) && !is_character_at_offset_in_set(line, at, dashes) &&
            !is_character_at_offset_in_set(line, at, "第页共/,() "))
            return false;
    return is_character_at_offset_in_set(line, 0, dashes) || contains_any_character(line, "页") ||
           (line.n <= strlen("100/100") && contains_any_character(line, "/"));
}

/* Whether the line consists only of the page's number. The printed number may be one less than the
 * page's position, because a cover page may be unnumbered. */
static bool is_bare_page_number(struct bytes line, size_t page)
{
    uint64_t n = 0;
    return text_to_u64(line, page, &n) == GZ_OK && n > 0 && n + 1 >= page;
}

static bool line_looks_like_body_text(struct bytes line)
{
    return contains_any_character(line, "元%。;");
}

struct page_with_neighbours {
    struct bytes text, previous_page, next_page;
    size_t       number; /* the page number, from 1 */
};

static bool page_has_line(struct bytes page, struct bytes line)
{
    const size_t n = page.n < PAGE_SEARCH_MAX ? page.n : PAGE_SEARCH_MAX;
    return n > 0 && memmem(page.p, n, line.p - 1, line.n + 2) != NULL;
}

/* Whether the line is not body text. A header or watermark is recognised by its repetition on a
 * neighbouring page. */
static bool is_header_or_watermark(const struct page_with_neighbours *p, struct bytes line)
{
    return line.n == 0 || is_decorated_page_number(line) ||
           (!line_looks_like_body_text(line) && !contains_any_character(line, "如") &&
            (page_has_line(p->previous_page, line) || page_has_line(p->next_page, line)));
}

/* Appends a page's text without headers, watermarks and page number. A bare number counts as the
 * page number only in the first or last line. */
static enum gz_err add_page_body(const struct page_with_neighbours *p, struct buf *out)
{
    struct bytes first = {0}, last = {0};
    const size_t start = out->n;
    for (struct bytes rest = p->text; rest.n > 0;) {
        const struct bytes line = take_until(&rest, '\n');
        if (is_header_or_watermark(p, line)) continue;
        if (first.n == 0) first = line;
        last = line;
        TRY(buf_add(out, line));
        TRY(buf_add_byte(out, '\n'));
    }
    if (is_bare_page_number(last, p->number)) out->n -= last.n + 1;
    else if (is_bare_page_number(first, p->number)) memset(out->p + start, '\n', first.n);
    return GZ_OK;
}

static enum gz_err add_body_text_of_pages(struct bytes normalised, struct buf *out)
{
    struct page_with_neighbours p = {.next_page = take_until(&normalised, '\f')};
    while (p.next_page.n > 0) {
        p = (struct page_with_neighbours){p.next_page, p.text, take_until(&normalised, '\f'),
                                          p.number + 1};
        TRY(add_page_body(&p, out));
    }
    return GZ_OK;
}

/* --- joining lines into continuous text ------------------------------------------------------- */

/* Whether the line may end in the middle of an amount or date. An amount with two decimals is
 * complete, as in a table row. */
static bool line_may_end_inside_number(struct bytes line)
{
    const uint8_t *end = line.p + line.n;
    const size_t   unit = strlen("年");
    if (line.n >= 3 && end[-3] == '.' && is_digit(end[-2]) && is_digit(end[-1])) return false;
    if (is_digit(end[-1])) return true;
    if (line.n >= 2 && (end[-1] == '.' || end[-1] == ',')) return is_digit(end[-2]);
    return line.n >= unit &&
           contains_any_character(bytes_slice(line, line.n - unit, line.n), "年月万");
}

/* Skips watermark lines that interrupt a number, such as an amount or date, in a PDF's text. */
static struct bytes skip_watermark_lines(struct bytes rest)
{
    struct bytes after = rest;
    for (int i = 0; i < WATERMARK_LINES_MAX && after.n > 0; i++) {
        if (is_digit(after.p[0]) || is_character_at_offset_in_set(after, 0, ".,%元万年月日"))
            return after;
        const struct bytes line = take_until(&after, '\n');
        if (line_looks_like_body_text(line) || contains_any_character(line, "0123456789,、")) break;
    }
    return rest;
}

enum gz_err pdf_pages_to_continuous_text(struct bytes pages, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf folded = {0}, body = {0};
    TRY(normalise_width_and_blanks(pages, &folded));
    TRY(add_body_text_of_pages(buf_bytes(&folded), &body));
    for (struct bytes rest = buf_bytes(&body); rest.n > 0;) {
        const struct bytes line = take_until(&rest, '\n');
        if (line.n == 0) continue;
        if (out->n > 0 && is_digit(out->p[out->n - 1]) && is_digit(line.p[0]))
            TRY(buf_add_byte(out, ' '));
        TRY(buf_add(out, line));
        if (line_may_end_inside_number(line)) rest = skip_watermark_lines(rest);
    }
    return GZ_OK;
}

#include "document/recognition/printed_lines.h"

#include <math.h>
#include <stdlib.h>

#include "base/text.h"
#include "base/twin_character.h"

/* Distances as parts of a word's height. */
static const double line_gap = 0.4, blank_gap = 0.12, overprint_shift = 0.1;

struct printed_word {
    double       left, right, middle, height; /* in points, from the page's top left corner */
    struct bytes text;                        /* still escaped as XML */
    bool         is_diagonal;
};

/* Reads <word xMin="" yMin="" xMax="" yMax="">TEXT. An XML parser would stop at the control
 * characters that Poppler copies from a font with a broken encoding. */
static enum gz_err read_word(const char *at, struct printed_word *out)
{
    double edges[4];
    for (size_t i = 0; i < COUNT_OF(edges); i++) {
        at = strstr(at, "=\"");
        if (at == NULL) return GZ_MALFORMED;
        at += 2;
        edges[i] = strtod(at, NULL);
        if (!isfinite(edges[i])) return GZ_MALFORMED;
    }
    at = strchr(at, '>');
    if (at == NULL) return GZ_MALFORMED;
    *out = (struct printed_word){.left = edges[0],
                                 .right = edges[2],
                                 .middle = (edges[1] + edges[3]) / 2,
                                 .height = fabs(edges[3] - edges[1]),
                                 .text = {(const uint8_t *)at + 1, strcspn(at + 1, "<")}};
    return GZ_OK;
}

/* Returns the character at *at, and moves *at behind it. A byte that is no UTF-8 becomes U+FFFD. */
static uint32_t next_unescaped_rune(struct bytes text, size_t *at)
{
    static const char *const entities[] = {"&amp;", "&lt;", "&gt;", "&quot;", "&apos;"};
    const struct bytes       rest = bytes_slice(text, *at, text.n);
    for (size_t i = 0; i < COUNT_OF(entities); i++) {
        if (!bytes_starts(rest, bytes_str(entities[i]))) continue;
        *at += strlen(entities[i]);
        return U"&<>\"'"[i];
    }
    if (text_utf8_front(bytes_slice(rest, 0, rest.n < 4 ? rest.n : 4)) > 0)
        return text_next_rune(text, at);
    ++*at;
    return 0xfffd;
}

static enum gz_err add_word(struct bytes text, struct buf *out)
{
    for (size_t at = 0; at < text.n;) {
        uint8_t        one[4];
        const uint32_t rune = lookalike_to_usual_character(0, next_unescaped_rune(text, &at), 0);
        if (rune >= ' ') TRY(buf_add(out, (struct bytes){one, text_put_rune(rune, one)}));
    }
    return GZ_OK;
}

/* The way from one character to the next, in units of their size. */
struct character_step {
    double x, y, length;
};

static bool is_one_character(const struct printed_word *w)
{
    size_t at = 0;
    if (w->text.n > 0) (void)next_unescaped_rune(w->text, &at);
    return at == w->text.n;
}

/* The length is infinite unless both words are single characters of one size, and the way slants
 * by ten degrees or more. */
static struct character_step find_slanted_step(const struct printed_word *a,
                                               const struct printed_word *b)
{
    const double size = fmax(a->height, a->right - a->left);
    const double x = (b->left + b->right - a->left - a->right) / 2 / size;
    const double y = (b->middle - a->middle) / size, length = hypot(x, y);
    const bool   is_slanted = length > overprint_shift && fmin(fabs(x), fabs(y)) > 0.17 * length;
    const bool   is_alike = fabs(fmax(b->height, b->right - b->left) - size) < 0.01 * size;
    const bool   is_step = is_slanted && is_alike && is_one_character(a) && is_one_character(b);
    return (struct character_step){x, y, is_step ? length : INFINITY};
}

/* Removes diagonal text from words in drawing order, and returns how many are left. Poppler makes a
 * word of each such character: two touch each other, or three stand in a row. Its option -nodiag is
 * of no use, because in version 22.12 it also drops the upright text that is drawn next. */
static size_t drop_diagonal_words(struct printed_word *words, size_t n)
{
    struct character_step before = {.length = INFINITY};
    size_t                kept = 0;
    for (size_t i = 1; i < n; i++) {
        const struct character_step step = find_slanted_step(&words[i - 1], &words[i]);
        const bool                  is_row =
            i > 1 && step.length < 3 && before.length < 3 &&
            step.x * before.x + step.y * before.y > 0.995 * step.length * before.length;
        if (is_row) words[i - 2].is_diagonal = true;
        if (is_row || step.length < 1.1) words[i - 1].is_diagonal = words[i].is_diagonal = true;
        before = step;
    }
    for (size_t i = 0; i < n; i++)
        if (!words[i].is_diagonal) words[kept++] = words[i];
    return kept;
}

static int compare_words_downwards(const void *a, const void *b)
{
    const struct printed_word *x = a, *y = b;
    return (x->middle > y->middle) - (x->middle < y->middle);
}

static int compare_words_rightwards(const void *a, const void *b)
{
    const struct printed_word *x = a, *y = b;
    return (x->left > y->left) - (x->left < y->left);
}

/* Whether `part` prints some characters of `whole` once more. */
static bool is_overprint(const struct printed_word *part, const struct printed_word *whole)
{
    const double shift = overprint_shift * whole->height;
    return part->left > whole->left - shift && part->right < whole->right + shift &&
           memmem(whole->text.p, whole->text.n, part->text.p, part->text.n) != NULL;
}

/* Counts 1 for an ASCII character and 2 for any other. */
static double estimate_width(struct bytes text)
{
    double width = 0;
    for (size_t i = 0; i < text.n; i++) width += text.p[i] < 0x80 ? 1 : text.p[i] >= 0xc0 ? 2 : 0;
    return width;
}

/* Returns how many bytes at the start of `word` print the end of `before` once more, as happens
 * where only some characters of a line are bold. In a run of zeros, the width decides. */
static size_t overprinted_length(const struct printed_word *before, const struct printed_word *word)
{
    if (is_overprint(word, before)) return word->text.n;
    const double overlap =
        (before->right - word->left) / (word->right - word->left) * estimate_width(word->text);
    double least_error = overlap, width = 0;
    size_t length = 0;
    for (size_t n = 1; n <= word->text.n && width < overlap + 2; n++) {
        width += estimate_width(bytes_slice(word->text, n - 1, n));
        if (fabs(width - overlap) >= least_error) continue;
        if (!bytes_ends(before->text, bytes_slice(word->text, 0, n))) continue;
        least_error = fabs(width - overlap);
        length = n;
    }
    return length;
}

static enum gz_err add_line(const struct printed_word *words, size_t n, struct buf *out)
{
    const struct printed_word *before = NULL;
    for (const struct printed_word *w = words; w < words + n; w++) {
        const size_t repeated = before == NULL ? 0 : overprinted_length(before, w);
        if (repeated == w->text.n) continue;
        if (before != NULL && w->left - before->right > blank_gap * w->height)
            TRY(buf_add_byte(out, ' '));
        TRY(add_word(bytes_slice(w->text, repeated, w->text.n), out));
        before = w;
    }
    return GZ_OK;
}

enum text_layout { AS_LINES, AS_PARAGRAPHS, AS_DRAWN_PARAGRAPHS };

/* Whether the line of `n` words fills the page up to `margin`, and goes on with `next`. A table's
 * row does not, and two figures are never joined. */
static bool is_wrapped(const struct printed_word *line, size_t n, const struct printed_word *next,
                       double margin)
{
    const struct printed_word *last = &line[n - 1];
    const double               size = last->height, indent = line->left - next->left,
                               drop = next->middle - last->middle;
    for (size_t i = 1; i < n; i++)
        if (line[i].left - line[i - 1].right > size) return false;
    if (last->text.n == 0 || bytes_ends(last->text, BYTES_LIT("。")) ||
        (last->text.p[last->text.n - 1] < 0x80 && next->text.p[0] < 0x80))
        return false;
    /* A figure moves to the next line whole, and leaves more room than a character. */
    const double room =
        size * (1 + 0.4 * (double)strspn((const char *)next->text.p, "0123456789,."));
    return last->right > margin - room && indent > -size && indent < 3 * size && drop > 0 &&
           drop < 3 * size;
}

static size_t count_line_words(const struct printed_word *words, size_t n)
{
    size_t end = 1;
    while (end < n && fabs(words[end].middle - words[end - 1].middle) <
                          line_gap * fmin(words[end - 1].height, words[end].height))
        end++;
    return end;
}

static enum gz_err add_page(struct printed_word *words, size_t n, enum text_layout layout,
                            struct buf *out)
{
    double margin = 0;
    n = drop_diagonal_words(words, n);
    if (n > 0 && layout != AS_DRAWN_PARAGRAPHS)
        qsort(words, n, sizeof *words, compare_words_downwards);
    for (size_t i = 0; i < n; i++) margin = fmax(margin, words[i].right);
    for (size_t first = 0, before = 0; first < n; first += before) {
        struct printed_word *line = words + first;
        const size_t         length = count_line_words(line, n - first);
        qsort(line, length, sizeof *line, compare_words_rightwards);
        if (first > 0 && (layout == AS_LINES || !is_wrapped(line - before, before, line, margin)))
            TRY(buf_add_byte(out, '\n'));
        TRY(add_line(line, length, out));
        before = length;
    }
    return buf_add_str(out, n > 0 ? "\n\f" : "\f");
}

static enum gz_err read_pages(const char *xhtml, enum text_layout layout, struct buf *out)
{
    DEFER(buf_fini) struct buf words = {0};
    struct printed_word        word;
    for (const char *at = strchr(xhtml, '<'); at != NULL; at = strchr(at + 1, '<')) {
        if (strncmp(at, "<word ", strlen("<word ")) == 0) {
            TRY(read_word(at, &word));
            TRY(buf_add(&words, (struct bytes){(const uint8_t *)&word, sizeof word}));
        } else if (strncmp(at, "</page>", strlen("</page>")) == 0) {
            TRY(add_page((void *)words.p, words.n / sizeof word, layout, out));
            words.n = 0;
        }
    }
    return GZ_OK;
}

enum gz_err printed_lines_read(const char *xhtml, struct buf *out)
{
    return read_pages(xhtml, AS_LINES, out);
}

enum gz_err printed_lines_read_paragraphs(const char *xhtml, struct buf *out)
{
    /* Cairo draws our PDFs, and the archival ones name no program at all. */
    const bool is_ours = strstr(xhtml, "content=\"cairo ") != NULL ||
                         (strstr(xhtml, "<meta name=\"Producer") == NULL &&
                          strstr(xhtml, "<meta name=\"Creator") == NULL);
    return read_pages(xhtml, is_ours ? AS_DRAWN_PARAGRAPHS : AS_PARAGRAPHS, out);
}

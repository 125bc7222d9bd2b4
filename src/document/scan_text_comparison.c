#include "document/scan_text_comparison.h"

#include <stdlib.h>

#include "base/ascii.h"
#include "base/text.h"
#include "base/wiped_buf.h"

/* Markers in a normalised text. LINE_END stands for a line break, and GAP for a punctuation mark
 * that was removed. */
enum { LINE_END, GAP };
/* The most characters of the differing text that an error message quotes. */
enum { SHOWN_MAX = 24 };
/* A number that is on the scan but was not printed counts as a difference only if it has this many
 * digits. OCR misreads specks and seal edges as shorter numbers. */
enum { ADDED_DIGITS_MIN = 4 };
enum { ID_DIGITS = 17 }; /* The digits of an identity number before its check character. */
enum { WIDE_TO_ASCII = 0xfee0 };

struct code_point_span {
    const uint32_t *p;
    size_t          n;
};

static struct code_point_span buffer_as_code_points(const struct buf *b)
{
    return (struct code_point_span){(const uint32_t *)(const void *)b->p, b->n / sizeof(uint32_t)};
}

static bool is_letter_rune(uint32_t rune)
{
    return rune >= 'a' && rune <= 'z';
}

static bool is_han_rune(uint32_t rune)
{
    return (rune >= 0x3400 && rune <= 0x9fff) || rune >= 0x20000;
}

/* --- Preparing a text for comparison ---------------------------------------------------------- */

void comparable_text_fini(struct normalised_text_for_comparison *t)
{
    wiped_buf_fini(&t->with_markers);
    wiped_buf_fini(&t->without_markers);
    wiped_buf_fini(&t->character_pairs);
    wiped_buf_fini(&t->changed_pairs);
}

/* Normalises a character for comparing OCR text. Look-alikes such as O and 0 become the same
 * character, and all punctuation becomes one placeholder (GAP). */
static uint32_t fold_lookalike_rune(uint32_t rune)
{
    if (rune == '\n') return LINE_END;
    if (rune > 0xff00 && rune < 0xff5f) rune -= WIDE_TO_ASCII;
    if (rune >= 'A' && rune <= 'Z') rune += 'a' - 'A';
    if (rune == 'o') return '0';
    if (rune == 'i' || rune == 'l') return '1';
    return ascii_is_digit(rune) || is_letter_rune(rune) || is_han_rune(rune) ? rune : GAP;
}

static enum gz_err add_rune_to_buffer(struct buf *to, uint32_t rune)
{
    return buf_add(to, (struct bytes){(const uint8_t *)&rune, sizeof rune});
}

static int compare_character_pairs(const void *a, const void *b)
{
    return memcmp(a, b, 2 * sizeof(uint32_t));
}

enum gz_err normalise_text_for_comparison(struct bytes                           lines,
                                          struct normalised_text_for_comparison *out)
{
    DEFER(comparable_text_fini) struct normalised_text_for_comparison t = {0};
    uint32_t                                                          before = LINE_END;
    if (!text_is_utf8(lines)) return GZ_MALFORMED;
    for (size_t at = 0; at < lines.n;) {
        const uint32_t given = text_next_rune(lines, &at), rune = fold_lookalike_rune(given);
        const bool     is_in_figure = (given == ',' || given == '.') && ascii_is_digit(before) &&
                                      at < lines.n && ascii_is_digit(lines.p[at]);
        if (!is_in_figure) TRY(add_rune_to_buffer(&t.with_markers, rune));
        if (rune == GAP) continue;
        if (rune != LINE_END) TRY(add_rune_to_buffer(&t.without_markers, rune));
        if (rune != LINE_END && before != LINE_END) {
            TRY(add_rune_to_buffer(&t.character_pairs, before));
            TRY(add_rune_to_buffer(&t.character_pairs, rune));
        }
        before = rune;
    }
    TRY(add_rune_to_buffer(&t.with_markers, LINE_END));
    const size_t size = 2 * sizeof(uint32_t);
    if (t.character_pairs.n > 0)
        qsort(t.character_pairs.p, t.character_pairs.n / size, size, compare_character_pairs);
    *out = t;
    t = (struct normalised_text_for_comparison){0};
    return GZ_OK;
}

bool comparable_text_is_blank(const struct normalised_text_for_comparison *t)
{
    return buffer_as_code_points(&t->without_markers).n < SHEET_WRITTEN_MIN;
}

/* --- Comparing two texts ---------------------------------------------------------------------- */

unsigned comparable_text_similarity(const struct normalised_text_for_comparison *a,
                                    const struct normalised_text_for_comparison *b)
{
    const struct code_point_span x = buffer_as_code_points(&a->character_pairs),
                                 y = buffer_as_code_points(&b->character_pairs);
    uint64_t                     both = 0;
    for (size_t i = 0, k = 0; i < x.n && k < y.n;) {
        const int order = compare_character_pairs(x.p + i, y.p + k);
        both += order == 0 ? 4 : 0;
        i += order <= 0 ? 2 : 0;
        k += order >= 0 ? 2 : 0;
    }
    return both == 0 ? 0 : (unsigned)(both * SHEET_SAME / (x.n + y.n));
}

static bool contains_rune_sequence(const struct normalised_text_for_comparison *t,
                                   const uint32_t *p, size_t n)
{
    return t->without_markers.n > 0 &&
           memmem(t->without_markers.p, t->without_markers.n, p, n * sizeof *p) != NULL;
}

/* Returns the first number in `t` that has at least `digits_min` digits and is missing from
 * `other`. A short number counts as present only together with its neighbouring character. Codes
 * that mix digits and letters are skipped, except identity numbers. */
static struct code_point_span find_number_missing_from_other_text(
    const struct normalised_text_for_comparison *t,
    const struct normalised_text_for_comparison *other, size_t digits_min)
{
    const struct code_point_span r = buffer_as_code_points(&t->with_markers);
    for (size_t from = 0, to = 0; from < r.n; from = to + 1) {
        bool has_letter = false;
        for (to = from; ascii_is_digit(r.p[to]);) to++;
        if (to - from == ID_DIGITS && r.p[to] == 'x' &&
            !contains_rune_sequence(other, r.p + from, ID_DIGITS))
            return (struct code_point_span){r.p + from, ID_DIGITS};
        for (to = from; ascii_is_digit(r.p[to]) || is_letter_rune(r.p[to]); to++)
            has_letter |= is_letter_rune(r.p[to]) && to > from + 1;
        if (has_letter || to - from < digits_min) continue;
        const size_t n = to - from + (to - from < ADDED_DIGITS_MIN && is_han_rune(r.p[to]));
        if (n == 1 || contains_rune_sequence(other, r.p + from, n)) continue;
        const bool has_han_before = n > to - from && from > 0 && is_han_rune(r.p[from - 1]);
        if (!has_han_before || !contains_rune_sequence(other, r.p + from - 1, n))
            return (struct code_point_span){r.p + from, n};
    }
    return (struct code_point_span){0};
}

/* Returns true for characters that OCR cannot read: a line end, or a rare Chinese character outside
 * Unicode's basic CJK block, as found in some names. */
static bool is_unreadable_by_ocr(uint32_t rune)
{
    return rune == LINE_END || (is_han_rune(rune) && (rune < 0x4e00 || rune > 0x9fff));
}

/* Returns true if the text `other` also has the character r[at], together with its left or right
 * neighbour. If both neighbours are characters that OCR cannot read, the character alone is
 * enough. */
static bool is_character_in_other_text(struct code_point_span r, size_t at,
                                       const struct normalised_text_for_comparison *other)
{
    size_t left = at, right = at + 1;
    while (left > 0 && r.p[left - 1] == GAP) left--;
    while (r.p[right] == GAP) right++;
    const uint32_t three[] = {left == 0 ? LINE_END : r.p[left - 1], r.p[at], r.p[right]};
    if (three[0] == LINE_END && three[2] == LINE_END) return true;
    if (is_unreadable_by_ocr(three[0]) && is_unreadable_by_ocr(three[2]))
        return contains_rune_sequence(other, three + 1, 1);
    return contains_rune_sequence(other, three, 2) || contains_rune_sequence(other, three + 1, 2);
}

/* Returns the first run of at least `length_min` consecutive characters of `t` that `other`
 * lacks. */
static struct code_point_span find_passage_missing_from_other_text(
    const struct normalised_text_for_comparison *t,
    const struct normalised_text_for_comparison *other, size_t length_min)
{
    const struct code_point_span r = buffer_as_code_points(&t->with_markers);
    size_t                       from = 0, lost = 0;
    for (size_t at = 0; at < r.n; at++) {
        if (r.p[at] == GAP) continue;
        const bool is_lost = r.p[at] != LINE_END && !is_character_in_other_text(r, at, other);
        if (!is_lost && lost >= length_min) return (struct code_point_span){r.p + from, at - from};
        if (lost == 0) from = at;
        lost = is_lost ? lost + 1 : 0;
    }
    return (struct code_point_span){0};
}

static uint32_t count_occurrences_of_character_pair(const struct normalised_text_for_comparison *t,
                                                    const uint32_t *pair)
{
    const struct code_point_span r = buffer_as_code_points(&t->without_markers);
    uint32_t                     n = 0;
    for (size_t i = 0; i + 1 < r.n; i++) n += r.p[i] == pair[0] && r.p[i + 1] == pair[1];
    return n;
}

/* Finds the text that is new since the document's previous draft, as the pairs of adjacent
 * characters that now occur more often. Stores each pair and its earlier count in
 * printed->changed_pairs. */
enum gz_err mark_text_changed_since_previous_draft(
    struct normalised_text_for_comparison       *printed,
    const struct normalised_text_for_comparison *previous_version)
{
    const struct code_point_span r = buffer_as_code_points(&printed->character_pairs);
    for (size_t i = 0; i < r.n; i += 2) {
        const uint32_t change[] = {r.p[i], r.p[i + 1],
                                   count_occurrences_of_character_pair(previous_version, r.p + i)};
        if (count_occurrences_of_character_pair(printed, change) <= change[2]) continue;
        TRY(buf_add(&printed->changed_pairs,
                    (struct bytes){(const uint8_t *)change, sizeof change}));
    }
    return GZ_OK;
}

static struct code_point_span find_revised_text_missing_from_scan(
    const struct normalised_text_for_comparison *printed,
    const struct normalised_text_for_comparison *ocr_texts, size_t n)
{
    const struct code_point_span r = buffer_as_code_points(&printed->changed_pairs);
    for (size_t at = 0; at < r.n; at += 3) {
        bool is_read = false;
        for (size_t i = 0; i < n; i++)
            is_read |= count_occurrences_of_character_pair(&ocr_texts[i], r.p + at) > r.p[at + 2];
        if (!is_read) return (struct code_point_span){r.p + at, 2};
    }
    return (struct code_point_span){0};
}

static enum gz_err describe_text_difference(const char *prefix, struct code_point_span r,
                                            struct buf *description)
{
    TRY(buf_add_all(description, prefix, "“"));
    for (size_t i = 0; i < r.n && i < SHOWN_MAX; i++) {
        uint8_t utf8[4];
        if (r.p[i] != GAP)
            TRY(buf_add(description, (struct bytes){utf8, text_put_rune(r.p[i], utf8)}));
    }
    TRY(buf_add_str(description, "”"));
    return GZ_MISMATCH;
}

enum gz_err scan_compare_with_printed_text(const struct normalised_text_for_comparison *printed,
                                           const struct normalised_text_for_comparison *ocr_texts,
                                           size_t n, struct buf *difference)
{
    DEFER(comparable_text_fini) struct normalised_text_for_comparison all = {0};
    for (size_t i = 0; i < n; i++)
        TRY(buf_add(&all.without_markers, buf_bytes(&ocr_texts[i].without_markers)));
    struct code_point_span r = find_number_missing_from_other_text(printed, &all, 1);
    if (r.n == 0) r = find_passage_missing_from_other_text(printed, &all, SHEET_LOST_MIN);
    if (r.n > 0) return describe_text_difference("未识别到", r, difference);
    r = find_revised_text_missing_from_scan(printed, ocr_texts, n);
    if (r.n > 0) return describe_text_difference("可能是上一版，未识别到修改后的", r, difference);
    for (size_t i = 0; i < n; i++) {
        r = find_number_missing_from_other_text(&ocr_texts[i], printed, ADDED_DIGITS_MIN);
        if (r.n == 0)
            r = find_passage_missing_from_other_text(&ocr_texts[i], printed, SHEET_ADDED_MIN);
        if (r.n == 0) return GZ_OK;
    }
    return describe_text_difference("多出", r, difference);
}

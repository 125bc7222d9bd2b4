#include "document/recognition/normalise_printed_labels.h"

#include <math.h>

#include "base/text.h"
#include "document/recognition/substring_search.h"
#include "document/recognition/chinese_variant_characters.h"

enum { WIDE = 3 }; /* The UTF-8 length of a Chinese character, in bytes. */

static bool is_label_line(const struct page_ocr_text *t, size_t line,
                          const struct document_type_rules *kind)
{
    return find_label_equal_to_line(kind, page_text_of_line(t, line)) != NULL;
}

/* --- Matching printed labels that OCR read completely ----------------------------------------- */

/* A printed label found in the OCR lines. It starts at the beginning of one line, and may continue
 * in further lines to the right. */
struct multiline_label_match {
    const struct printed_label *label; /* The matched label; NULL if there is no match. */
    size_t                      lines[LABEL_CHARACTERS_MAX], n;
    size_t                      end; /* The byte offset at which the label ends in the last line. */
};

static struct multiline_label_match match_label_starting_at_line(const struct page_ocr_text *t,
                                                                 size_t                      line,
                                                                 const struct printed_label *label)
{
    /* The widest gap within a label, in line heights. The two characters of a short label such as
     * 名称 may be spread to the width of the longest label in their column. */
    static const float           gap_max = 5;
    struct multiline_label_match run = {.label = label, .lines = {line}, .n = 1};
    for (size_t at = 0; at < label->text.n;) {
        if (at > 0) run.end = skip_ocr_noise_characters(page_text_of_line(t, line), run.end);
        if (run.end == t->lines[line].text.n) {
            const struct deskewed_line_position *p = &t->places[line];
            const bool is_behind_head = run.n == 1 && at + label->bare_label.n == label->text.n;
            line = find_next_line_in_row(t, line);
            if (line == t->n || run.n == COUNT_OF(run.lines) || is_behind_head ||
                t->places[line].left - p->right > gap_max * line_position_height(p))
                return (struct multiline_label_match){0};
            run.lines[run.n++] = line, run.end = 0;
        }
        if (!variant_characters_match(text_next_rune(page_text_of_line(t, line), &run.end),
                                      text_next_rune(label->text, &at)))
            return (struct multiline_label_match){0};
    }
    return run;
}

/* Returns true if the matched text is really a label, judging by the text `following_text` after
 * it. Sentences and values can also start with a label's text: the address 民族路26号 starts with
 * the label 民族 (ethnicity). */
static bool is_really_label_given_following_text(const struct document_type_rules   *kind,
                                                 const struct multiline_label_match *match,
                                                 struct bytes                        following_text)
{
    if (following_text.n == 0 || offset_after_label_colon(following_text, 0) > 0) return true;
    if (match->label->choices != NULL)
        return text_starts_with_allowed_value(match->label->choices, following_text);
    if (match->n > 1 || kind->has_no_colons) return true;
    return kind->party_headings != NULL && !match->label->is_heading &&
           !text_contains_substring(following_text, "，") &&
           !text_contains_substring(following_text, "。");
}

static struct multiline_label_match find_longest_label_match(const struct page_ocr_text       *t,
                                                             size_t                            line,
                                                             const struct document_type_rules *kind)
{
    struct multiline_label_match best = {0};
    for (size_t i = 0; i < kind->labels_n; i++) {
        const struct multiline_label_match run =
            match_label_starting_at_line(t, line, &kind->labels[i]);
        if (run.label == NULL || (best.label != NULL && best.label->text.n >= run.label->text.n))
            continue;
        const struct bytes last = page_text_of_line(t, run.lines[run.n - 1]);
        if (is_really_label_given_following_text(kind, &run, bytes_slice(last, run.end, last.n)))
            best = run;
    }
    return best;
}

/* Returns true if line `line` is a duplicate fragment. A label's box can overlap the first
 * character of its value, which is then read in both boxes. */
static bool is_duplicate_ocr_fragment(const struct page_ocr_text *t, size_t line)
{
    const struct deskewed_line_position *line_place = &t->places[line];
    for (size_t i = 0; i < t->n && t->lines[line].text.n <= WIDE; i++) {
        const struct deskewed_line_position *p = &t->places[i];
        if (i != line && line_positions_share_row(line_place, p) && p->left < line_place->right &&
            p->right > line_place->right &&
            line_place->right - line_place->left < 0.8f * line_position_height(line_place))
            return true;
    }
    return false;
}

/* Merges a label that OCR split over several lines: the first line gets the complete label, and the
 * other lines are emptied. */
static enum gz_err merge_split_label_lines(struct page_ocr_text        *d,
                                           struct multiline_label_match run)
{
    DEFER(buf_fini) struct buf text = {0};
    const size_t               last = run.lines[run.n - 1];
    const size_t colon = offset_after_label_colon(page_text_of_line(d, last), run.end);
    const size_t end = colon > 0 ? colon : run.end;
    TRY(buf_add(&text, run.label->text));
    TRY(buf_add(&text, bytes_slice(page_text_of_line(d, last), run.end, end)));
    if (end < d->lines[last].text.n) {
        TRY(editable_page_split_line(d, last, end));
        for (size_t i = 0; i < run.n; i++) run.lines[i] += run.lines[i] > last;
        const struct bytes rest = page_text_of_line(d, last + 1);
        if (is_duplicate_ocr_fragment(d, last + 1) || skip_ocr_noise_characters(rest, 0) == rest.n)
            d->lines[last + 1].text.n = 0;
    }
    d->places[run.lines[0]].right = d->places[last].right;
    for (size_t i = 1; i < run.n; i++) d->lines[run.lines[i]].text.n = 0;
    return editable_page_set_line_text(d, run.lines[0], buf_bytes(&text));
}

static void drop_empty_lines(struct page_ocr_text *d)
{
    for (size_t i = d->n; i-- > 0;)
        if (d->lines[i].text.n == 0) editable_page_remove_line(d, i);
}

/* --- Finding printed labels in the middle of an OCR line -------------------------------------- */

/* Returns true if `label` starts at offset `at` inside a line. A short label needs more evidence
 * than matching text, since 打印日期 ("print date") is not the label 日期 ("date"). */
static bool does_label_start_inside_line(const struct document_type_rules *kind,
                                         const struct printed_label       *label,
                                         const struct page_ocr_text *t, size_t line, size_t at)
{
    const struct bytes text = page_text_of_line(t, line);
    const size_t       end = match_word_allowing_variants(text, at, label->text);
    if (end == 0) return false;
    const struct bytes rest = bytes_slice(text, end, text.n);
    const bool         is_behind_figure = text.p[at - 1] < 0x80;
    const bool         is_value = line > 0 && t->lines[line - 1].origin == t->lines[line].origin &&
                                  is_label_line(t, line - 1, kind);
    if (label->choices != NULL && kind->has_no_colons)
        return at <= 3 * WIDE && rest.n <= 5 * WIDE &&
               (rest.n == 0 ? at == WIDE : text_starts_with_allowed_value(label->choices, rest));
    if (at == WIDE && label->is_under_heading)
        return is_part_of_payer_or_payee_heading(kind, bytes_slice(text, 0, at));
    if (offset_after_label_colon(rest, 0) > 0 || (rest.n == 0 && kind->party_headings != NULL))
        return is_behind_figure ||
               (rest.n > 0 && (is_value || (at >= 2 * WIDE && label->text.n >= 3 * WIDE)));
    return kind->has_no_colons && label->text.n >= 4 * WIDE && label->field != NULL &&
           (rest.n == 0 || !rune_is_chinese_or_full_width(text_next_rune(rest, &(size_t){0})) ||
            bytes_ends(bytes_slice(text, 0, at), bytes_str("公司")));
}

/* Returns the offset of the first label that starts inside a line, or 0 if there is none. */
static size_t find_mid_line_label(const struct document_type_rules *kind,
                                  const struct page_ocr_text *t, size_t line)
{
    const struct bytes text = page_text_of_line(t, line);
    size_t             at = 0;
    for ((void)text_next_rune(text, &at); at < text.n; (void)text_next_rune(text, &at))
        for (size_t i = 0; i < kind->labels_n; i++)
            if (does_label_start_inside_line(kind, &kind->labels[i], t, line, at)) return at;
    return 0;
}

/* --- Restoring printed labels that OCR read only in part -------------------------------------- */

/* Returns the nearest complete label above or below `line` in the same column, or t->n if there is
 * none. */
static size_t find_nearest_label_in_column(const struct page_ocr_text *t, size_t line,
                                           const struct document_type_rules *kind)
{
    const struct deskewed_line_position *line_place = &t->places[line];
    size_t                               best = t->n;
    float                                nearest = 6 * line_position_height(line_place);
    for (size_t i = 0; i < t->n; i++) {
        const struct deskewed_line_position *p = &t->places[i];
        const float h = line_position_height(p),
                    far = fabsf(line_position_middle_y(p) - line_position_middle_y(line_place));
        if (line_place->left < p->left - 0.7f * h || line_place->left > p->right - 0.5f * h ||
            far >= nearest || !is_label_line(t, i, kind))
            continue;
        if (line_positions_share_row(p, line_place)) return t->n;
        best = i, nearest = far;
    }
    return best;
}

/* Collects the pieces of a printed label that OCR split up. It joins the row's text from the OCR
 * line `line` to the x position `right`, which is the right edge of the label column. */
static enum gz_err collect_printed_label_pieces(const struct page_ocr_text *t, size_t line,
                                                float right, struct multiline_label_match *match,
                                                struct buf *out_text)
{
    for (; line < t->n && match->n < COUNT_OF(match->lines);
         line = find_next_line_in_row(t, line)) {
        const struct deskewed_line_position *p = &t->places[line];
        const struct bytes                   text = page_text_of_line(t, line);
        size_t                               end = 0;
        for (size_t next = 0; next < text.n; end = next) {
            (void)text_next_rune(text, &next);
            const float share = line_relative_x_at_offset(&t->lines[line], end) / 2 +
                                line_relative_x_at_offset(&t->lines[line], next) / 2;
            if (p->left + share * (p->right - p->left) > right) break;
        }
        if (end == 0) break;
        match->lines[match->n++] = line, match->end = end;
        TRY(buf_add(out_text, bytes_slice(text, 0, end)));
    }
    return GZ_OK;
}

/* Returns how many characters of `label` occur in `seen`, in order. */
static size_t count_label_characters_in_text(struct bytes label, struct bytes seen)
{
    size_t n = 0;
    for (size_t at = 0, from = 0; at < label.n;) {
        const uint32_t rune = text_next_rune(label, &at);
        for (size_t next = from; next < seen.n;) {
            if (!variant_characters_match(text_next_rune(seen, &next), rune)) continue;
            n++, from = next;
            break;
        }
    }
    return n;
}

static bool page_has_label_for_same_field(const struct page_ocr_text       *t,
                                          const struct document_type_rules *kind,
                                          const struct printed_label       *label)
{
    for (size_t i = 0; i < t->n; i++) {
        const struct printed_label *its = find_label_equal_to_line(kind, page_text_of_line(t, i));
        if (its == label || (its != NULL && its->field != NULL && its->field == label->field))
            return true;
    }
    return false;
}

/* Guesses which printed label, such as "Name", a garbled OCR text stands for. Returns NULL if no
 * label matches in at least half of its characters, or if labels of two fields match equally
 * well. */
static const struct printed_label *guess_label_from_garbled_text(
    const struct page_ocr_text *t, const struct document_type_rules *kind,
    struct bytes garbled_text)
{
    const struct printed_label *best = NULL;
    size_t                      most = 0;
    bool                        is_tied = false;
    for (size_t i = 0; i < kind->labels_n; i++) {
        const struct printed_label *label = &kind->labels[i];
        const size_t                percent =
            100 * WIDE * count_label_characters_in_text(label->text, garbled_text) / label->text.n;
        if (percent < 50 || percent < most || garbled_text.n > label->text.n) continue;
        if (label->text.n >= 4 * WIDE && percent == 50 && garbled_text.n == label->text.n)
            /* A text of the same length that matches only half of a long label is a different word,
             * not a misreading. An example is 经营期限 (business term) versus 经营场所 (business
             * premises). */
            continue;
        if (kind->has_no_colons ? page_has_label_for_same_field(t, kind, label)
                                : !label->is_under_heading)
            continue;
        is_tied = percent == most && (is_tied || label->field != best->field);
        if (percent > most) best = label, most = percent;
    }
    return is_tied ? NULL : best;
}

static enum gz_err restore_garbled_label(struct page_ocr_text *d, size_t line,
                                         const struct document_type_rules *kind)
{
    DEFER(buf_fini) struct buf   seen = {0};
    struct multiline_label_match run = {0};
    const size_t                 column =
        is_label_line(d, line, kind) ? d->n : find_nearest_label_in_column(d, line, kind);
    if (column == d->n) return GZ_OK;
    if (!kind->has_no_colons &&
        !find_label_equal_to_line(kind, page_text_of_line(d, column))->is_under_heading)
        return GZ_OK;
    const struct deskewed_line_position model = d->places[column];
    TRY(collect_printed_label_pieces(d, line, model.right, &run, &seen));
    run.label = guess_label_from_garbled_text(d, kind, buf_bytes(&seen));
    if (run.label == NULL) return GZ_OK;
    d->places[line].left = model.left;
    TRY(merge_split_label_lines(d, run));
    drop_empty_lines(d);
    return GZ_OK;
}

/* Drops lines that are several times taller than most others. They are noise read from a seal, QR
 * code or logo, and would overlap several rows. */
static void drop_oversized_noise_lines(struct page_ocr_text *d)
{
    for (size_t i = 0; i < d->n; i++) {
        size_t lower = 0;
        for (size_t k = 0; k < d->n; k++)
            lower += 3 * line_position_height(&d->places[k]) < line_position_height(&d->places[i]);
        if (2 * lower > d->n) d->lines[i].text.n = 0;
    }
    drop_empty_lines(d);
}

enum gz_err put_each_label_on_own_line(struct page_ocr_text             *draft,
                                       const struct document_type_rules *kind)
{
    const bool is_form = document_type_is_form(kind);
    if (is_form) drop_oversized_noise_lines(draft);
    for (size_t i = 0; i < draft->n; i++) {
        const struct multiline_label_match run = find_longest_label_match(draft, i, kind);
        if (run.label != NULL && (is_form || run.n > 1)) TRY(merge_split_label_lines(draft, run));
        if (run.label != NULL) drop_empty_lines(draft);
        if (run.label != NULL || !is_form) continue;
        const size_t inner = find_mid_line_label(kind, draft, i);
        if (inner > 0) TRY(editable_page_split_line(draft, i, inner));
    }
    for (size_t i = 0; is_form && i < draft->n; i++) TRY(restore_garbled_label(draft, i, kind));
    return GZ_OK;
}

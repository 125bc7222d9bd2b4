#include "document/recognition/find_value_beside_label.h"

#include <math.h>
#include <stdlib.h>

#include "base/text.h"
#include "document/recognition/edit_ocr_text_lines.h"
#include "document/recognition/substring_search.h"
#include "document/recognition/chinese_variant_characters.h"

void page_label_positions_fini(struct page_label_positions *l)
{
    free(l->label_ends);
    free(l->second_lines);
    free(l->places);
    *l = (struct page_label_positions){0};
}

/* --- Recognising labels in OCR lines --- */

enum label_matching_mode { LABEL_EXACT, LABEL_FUZZY };

/* If `text` begins with `label`, returns the label's end offset, else 0. LABEL_FUZZY tolerates one
 * misread character in a label of four or more. */
static size_t match_label_at_start(struct bytes text, struct bytes label,
                                   enum label_matching_mode match)
{
    size_t a = 0, b = 0, wrong = 0, n = 0;
    while (b < label.n) {
        if (a >= text.n) return 0;
        wrong += !variant_characters_match(text_next_rune(text, &a), text_next_rune(label, &b));
        n++;
    }
    return wrong == 0 || (match == LABEL_FUZZY && wrong == 1 && n >= 4) ? a : 0;
}

/* If the OCR line begins with one of the field's labels, returns the offset of the value after it,
 * else 0. On documents that print colons, the label must be followed by one or end the line, so
 * that ordinary sentences do not match. */
static size_t value_offset_after_label(struct bytes text, const struct ocr_field_rule *field,
                                       bool has_no_colons, enum label_matching_mode match)
{
    size_t best = 0;
    for (const struct yaml_node *n = field->labels == NULL ? NULL : field->labels->first; n != NULL;
         n = n->next) {
        const size_t end = match_label_at_start(text, n->text, match);
        if (end == 0) continue;
        const size_t colon = offset_after_label_colon(text, end);
        const size_t from = colon > 0 ? colon : end;
        /* Without a colon, a label counts only if one of the field's allowed values follows it.
         * Otherwise the street name 民族路 would match the label 民族 (ethnicity). */
        const bool   is_beside =
            has_no_colons &&
            (field->choices == NULL ||
             text_starts_with_allowed_value(field->choices, bytes_slice(text, end, text.n)));
        if ((colon > 0 || end == text.n || is_beside) && from > best) best = from;
    }
    return best;
}

/* If `label` wraps onto a second line, such as 统一社会信用代 above 码, returns that second line.
 * Otherwise returns `line`. */
static size_t find_wrapped_label_second_line(const struct page_ocr_text *t, size_t line,
                                             struct bytes label)
{
    /* A wrapped label's first line has at least this many bytes: three characters. */
    enum { BEGINNING_MIN = 9 };
    const struct deskewed_line_position *p = &t->places[line];
    const struct bytes                   text = buf_bytes(&t->lines[line].text);
    const float                          h = p->bottom - p->top;
    if (text.n < BEGINNING_MIN || text.n >= label.n || !bytes_starts(label, text)) return line;
    const struct bytes rest = bytes_slice(label, text.n, label.n);
    for (size_t i = 0; i < t->n; i++) {
        const float gap = t->places[i].top - p->bottom;
        if (bytes_eq(buf_bytes(&t->lines[i].text), rest) && gap > -0.6f * h && gap < 0.9f * h &&
            fabsf(t->places[i].left - p->left) < 1.5f * h)
            return i;
    }
    return line;
}

static void record_labels_spanning_two_lines(struct page_label_positions *l,
                                             const struct page_ocr_text *t, size_t line,
                                             const struct yaml_node *labels)
{
    for (const struct yaml_node *n = labels == NULL ? NULL : labels->first; n != NULL;
         n = n->next) {
        const size_t rest = find_wrapped_label_second_line(t, line, n->text);
        if (rest == line) continue;
        l->second_lines[line] = rest;
        l->label_ends[line] = t->lines[line].text.n;
        l->label_ends[rest] = t->lines[rest].text.n;
        l->places[line].bottom = t->places[rest].bottom;
    }
}

static enum gz_err page_label_positions_init(struct page_label_positions *l,
                                             const struct page_ocr_text  *t)
{
    l->label_ends = calloc(t->n + 1, sizeof *l->label_ends);
    l->second_lines = calloc(t->n + 1, sizeof *l->second_lines);
    l->places = calloc(t->n + 1, sizeof *l->places);
    if (l->label_ends == NULL || l->second_lines == NULL || l->places == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < t->n; i++) l->second_lines[i] = i, l->places[i] = t->places[i];
    return GZ_OK;
}

/* Returns true if the line starts with something shaped like a label, such as 柜员号：0417, even if
 * the OCR rules do not list it. */
static bool looks_like_label(struct bytes text)
{
    /* The shortest and longest label, in bytes: 2 and 7 Chinese characters. */
    enum { LABEL_MIN = 6, LABEL_MAX = 21 };
    size_t at = 0;
    while (at < text.n && at < LABEL_MAX && text.p[at] >= 0xe4 && text.p[at] <= 0xe9) at += 3;
    return at >= LABEL_MIN && at < text.n && offset_after_label_colon(text, at) > 0;
}

enum gz_err find_label_positions_on_page(const struct ocr_scanned_file *p, unsigned page,
                                         const struct document_type_rules *kind,
                                         struct page_label_positions      *out)
{
    const struct page_ocr_text *t = &p->pages[page];
    out->page = page, out->is_form = document_type_is_form(kind);
    TRY(page_label_positions_init(out, t));
    for (size_t i = 0; i < t->n; i++) {
        const struct bytes text = buf_bytes(&t->lines[i].text);
        if (find_label_equal_to_line(kind, text) != NULL ||
            (kind->party_headings != NULL && looks_like_label(text)))
            out->label_ends[i] = text.n;
        for (const struct yaml_node *n = kind->fields->first; n != NULL; n = n->next) {
            const struct ocr_field_rule f = ocr_field_rule_parse(n);
            const size_t end = value_offset_after_label(text, &f, kind->has_no_colons, LABEL_FUZZY);
            if (end > out->label_ends[i]) out->label_ends[i] = end;
            record_labels_spanning_two_lines(out, t, i, f.labels);
        }
    }
    return GZ_OK;
}

/* If the line has one of the field's labels, returns the offset of the value, else 0. */
static size_t value_offset_after_possibly_wrapped_label(const struct page_label_positions *l,
                                                        const struct page_ocr_text *t, size_t line,
                                                        const struct ocr_field_rule *field,
                                                        bool                         has_no_colons,
                                                        enum label_matching_mode     match)
{
    const struct bytes text = buf_bytes(&t->lines[line].text);
    if (l->second_lines[line] == line)
        return value_offset_after_label(text, field, has_no_colons, match);
    for (const struct yaml_node *n = field->labels->first; n != NULL; n = n->next)
        if (bytes_starts(n->text, text) &&
            n->text.n == text.n + t->lines[l->second_lines[line]].text.n)
            return text.n;
    return 0;
}

/* --- Finding the value that belongs to a label --- */

/* Returns true if the line begins exactly with another field's label. This keeps 收款人名称
 * (payee's name) from matching 付款人名称 (payer's name) as a one-character misreading. */
static bool starts_with_other_field_label(struct bytes line, const struct document_type_rules *kind,
                                          const struct ocr_field_rule *field)
{
    if (find_label_equal_to_line(kind, line) != NULL) return true;
    for (const struct yaml_node *n = kind->fields->first; n != NULL; n = n->next) {
        const struct ocr_field_rule other = ocr_field_rule_parse(n);
        if (!bytes_eq(other.name, field->name) &&
            value_offset_after_label(line, &other, kind->has_no_colons, LABEL_EXACT) > 0)
            return true;
    }
    return false;
}

/* Returns true if the label has a table's ruled lines above and below it. The label's value then
 * lies between the same lines. */
static bool is_between_table_borders(const struct page_ocr_text *t, size_t label)
{
    return t->lines[label].rules.above > 0 && t->lines[label].rules.below > 0;
}

static bool is_outside_table_row_of_label(const struct page_ocr_text *t, size_t label, size_t line)
{
    const struct ruled_lines_around_text *r = &t->lines[label].rules;
    const float                           lower =
        line_position_middle_y(&t->places[line]) - line_position_middle_y(&t->places[label]);
    return is_between_table_borders(t, label) && (lower < -r->above || lower > r->below);
}

/* Returns true if the OCR line `line` is part of another form field than the one labelled `label`.
 * Unrecognised text in the column of labels is assumed to be another field's label. */
static bool belongs_to_other_label(const struct page_ocr_text        *t,
                                   const struct page_label_positions *l, size_t label, size_t line)
{
    const struct deskewed_line_position *label_place = &l->places[label],
                                        *line_place = &l->places[line];
    const float h = line_position_height(label_place);
    if (l->label_ends[line] > 0 || is_outside_table_row_of_label(t, label, line)) return true;
    for (size_t i = 0; i < t->n; i++) {
        const struct deskewed_line_position *p = &l->places[i];
        if (i == label || i == line || i == l->second_lines[label] ||
            !line_positions_share_row(p, line_place))
            continue;
        /* Skip text to the left of the label in its own row, which belongs to the previous
         * field. */
        if (p->left < label_place->left && line_positions_share_row(p, label_place)) continue;
        const bool is_known =
            l->label_ends[i] > 0 && p->left > label_place->left - h && p->left < line_place->left;
        const bool is_in_column =
            fabsf(p->left - label_place->left) < 1.2f * h && p->right < line_place->left + h;
        if (is_known || is_in_column) return true;
    }
    return false;
}

/* Returns true if the OCR line `line` is the continuation of another field's value, further to the
 * right in the table. If OCR missed the label's own value, such a line would otherwise be taken for
 * it. */
static bool continues_value_of_field_to_the_right(const struct page_ocr_text        *t,
                                                  const struct page_label_positions *l,
                                                  size_t label, size_t line)
{
    const struct deskewed_line_position *label_place = &l->places[label],
                                        *line_place = &l->places[line];
    const float h = line_position_height(line_place);
    for (size_t i = 0; i < t->n && line_place->left - label_place->right > 8 * h; i++) {
        const struct deskewed_line_position *p = &l->places[i];
        if (l->label_ends[i] > 0 && p->left > label_place->right + 4 * h &&
            fabsf(line_place->left - p->right) < 2 * h && p->top < line_place->top &&
            line_place->top - p->bottom < 3 * h)
            return true;
    }
    return false;
}

/* Given a form label with no value after it, finds the separate OCR line that holds the value. That
 * line is to the label's right, at about the same height. Returns t->n if there is none. */
static size_t find_value_line_of_label(const struct page_ocr_text        *t,
                                       const struct page_label_positions *l, size_t label)
{
    const struct deskewed_line_position *label_place = &l->places[label];
    size_t                               best = t->n;
    float                                best_worth = 1e9f;
    for (size_t i = 0; i < t->n; i++) {
        const struct deskewed_line_position *p = &l->places[i];
        const float h = fmaxf(line_position_height(label_place), line_position_height(p));
        const float off = fabsf(line_position_middle_y(p) - line_position_middle_y(label_place));
        if (i == label || i == l->second_lines[label] || p->left < label_place->right - 0.6f * h ||
            off > 1.15f * h)
            continue;
        if (belongs_to_other_label(t, l, label, i) ||
            (l->is_form && continues_value_of_field_to_the_right(t, l, label, i)))
            continue;
        const float worth = p->left - label_place->right + (off < 0.5f * h ? 0 : 4 * h);
        if (worth < best_worth) best_worth = worth, best = i;
    }
    return best;
}

enum { CELL_LINES_MAX = 32 };
struct table_cell_lines {
    size_t lines[CELL_LINES_MAX], n; /* The indexes of the cell's lines, from top to bottom. */
};

/* Returns true if the OCR text line `line` belongs to the next field of a scanned form. A value of
 * several lines can start above its label, because the label is vertically centred. */
static bool belongs_to_next_label(const struct page_ocr_text        *t,
                                  const struct page_label_positions *l, size_t label, size_t line,
                                  float tolerance)
{
    const struct deskewed_line_position *label_place = &l->places[label],
                                        *line_place = &l->places[line];
    for (size_t i = 0; i < t->n; i++) {
        const struct deskewed_line_position *p = &l->places[i];
        if (i == label || i == line || i == l->second_lines[label] ||
            p->right > line_place->left + tolerance)
            continue;
        const bool is_label =
            l->label_ends[i] > 0 || fabsf(p->left - label_place->left) < tolerance;
        if (is_label && p->left > label_place->left - tolerance &&
            line_position_middle_y(p) > line_position_middle_y(line_place) &&
            line_position_middle_y(p) - line_position_middle_y(line_place) < 0.8f * tolerance)
            return true;
    }
    return false;
}

/* Returns the next line of the same cell below (`direction` 1) or above (`direction` -1) `line`, or
 * t->n if there is none. */
static size_t find_adjacent_line_in_cell(const struct page_ocr_text        *t,
                                         const struct page_label_positions *l, size_t label,
                                         size_t line, float left, int direction)
{
    const struct deskewed_line_position *line_place = &l->places[line];
    const float                          h = line_position_height(line_place);
    size_t                               best = t->n;
    float                                best_gap = direction > 0 ? 0.85f * h : 0.5f * h;
    for (size_t i = 0; i < t->n; i++) {
        const struct deskewed_line_position *p = &l->places[i];
        const float gap = direction > 0 ? p->top - line_place->bottom : line_place->top - p->bottom;
        if (i == line || i == label || line_positions_share_row(p, line_place) || gap < -0.5f * h ||
            gap > best_gap)
            continue;
        if (fabsf(p->left - left) > 1.2f * h || belongs_to_other_label(t, l, label, i)) continue;
        if (direction > 0 && belongs_to_next_label(t, l, label, i, h)) continue;
        best = i, best_gap = gap;
    }
    return best;
}

/* Returns true if no other form label is vertically closer to the OCR text line `line`. */
static bool is_nearest_label_to_line(const struct page_ocr_text        *t,
                                     const struct page_label_positions *l, size_t label,
                                     size_t line)
{
    const float label_distance =
        fabsf(line_position_middle_y(&l->places[label]) - line_position_middle_y(&l->places[line]));
    for (size_t i = 0; i < t->n; i++) {
        if (l->label_ends[i] == 0 || i == label) continue;
        if (l->places[i].left > l->places[line].left) continue;
        if (l->places[i].left < l->places[label].left - line_position_height(&l->places[label]))
            continue;
        if (fabsf(line_position_middle_y(&l->places[i]) -
                  line_position_middle_y(&l->places[line])) < label_distance)
            return false;
    }
    return true;
}

static void add_adjacent_lines_to_cell(const struct page_ocr_text        *t,
                                       const struct page_label_positions *l, size_t label,
                                       float left, struct table_cell_lines *c)
{
    while (c->n < CELL_LINES_MAX) {
        const size_t i = find_adjacent_line_in_cell(t, l, label, c->lines[0], left, -1);
        if (i == t->n || !is_nearest_label_to_line(t, l, label, i)) break;
        memmove(c->lines + 1, c->lines, c->n++ * sizeof c->lines[0]);
        c->lines[0] = i;
    }
    while (c->n < CELL_LINES_MAX) {
        const size_t i = find_adjacent_line_in_cell(t, l, label, c->lines[c->n - 1], left, 1);
        if (i == t->n) break;
        c->lines[c->n++] = i;
    }
}

/* Returns true if the label is alone in a ruled table cell. */
static bool is_alone_in_bordered_cell(const struct page_ocr_text        *t,
                                      const struct page_label_positions *l, size_t label)
{
    const struct deskewed_line_position *label_place = &l->places[label];
    for (size_t i = 0; i < t->n; i++)
        if (i != label && i != l->second_lines[label] &&
            !is_outside_table_row_of_label(t, label, i) &&
            l->places[i].left < label_place->right - line_position_height(label_place) &&
            l->places[i].right > label_place->left)
            return false;
    return is_between_table_borders(t, label) && t->lines[label].rules.has_rule_at_left;
}

/* Collects a value's text lines: all those between the table's ruled lines above and below its
 * label. In a ruled cell, the text lines may be centred or far apart. */
static void collect_lines_between_borders(const struct page_ocr_text        *t,
                                          const struct page_label_positions *l, size_t label,
                                          struct table_cell_lines *c)
{
    const size_t first = c->lines[0];
    c->n = 0;
    for (size_t i = 0; i < t->n && c->n < CELL_LINES_MAX; i++) {
        const struct deskewed_line_position *p = &l->places[i], *line_place = &l->places[first];
        const bool                           is_new_row =
            c->n == 0 || !line_positions_share_row(p, &l->places[c->lines[c->n - 1]]);
        if (i == first ||
            (p->left < line_place->right && p->right > line_place->left &&
             p->left > l->places[label].left && is_new_row &&
             !line_positions_share_row(p, line_place) && !belongs_to_other_label(t, l, label, i)))
            c->lines[c->n++] = i;
    }
}

static enum incomplete_value_hint find_hint_that_value_is_incomplete(
    const struct page_ocr_text *t, const struct page_label_positions *l, size_t label,
    const struct table_cell_lines *c)
{
    const struct deskewed_line_position *last = &l->places[c->lines[c->n - 1]];
    const float                          h = line_position_height(last);
    enum incomplete_value_hint           end = CELL_ROW_FULL;
    float                                lowest = 1e9f, highest = 0;
    for (size_t i = 0; i < t->n; i++) {
        const struct deskewed_line_position *p = &l->places[i];
        if (line_position_middle_y(p) > last->bottom && p->top < last->bottom + h &&
            line_position_height(p) > 0.6f * h && fabsf(p->left - last->left) < 2.5f * h &&
            !belongs_to_other_label(t, l, label, i) && !belongs_to_next_label(t, l, label, i, h))
            return CELL_ORPHAN_LINE;
    }
    for (size_t i = 0; i < c->n; i++) {
        const struct deskewed_line_position *p = &l->places[c->lines[i]];
        const struct deskewed_line_position *above = &l->places[c->lines[i - (i > 0)]];
        if (line_position_middle_y(p) - line_position_middle_y(above) >
            0.85f * (line_position_height(p) + line_position_height(above)))
            return CELL_ROW_LOST;
        if (p->right > last->right + 0.7f * h) end = CELL_NO_WARNING;
        if (p->right - p->left > 3 * line_position_height(p))
            lowest = fminf(lowest, line_position_height(p)),
            highest = fmaxf(highest, line_position_height(p));
    }
    if (highest > 1.5f * lowest) return CELL_ROW_TOO_TALL;
    const struct ocr_text_line *last_line = &t->lines[c->lines[c->n - 1]];
    if (end != CELL_ROW_FULL || unread_ink_is_ruled_out(last_line)) return CELL_NO_WARNING;
    return unread_ink_is_below(last_line) ? CELL_INK_BELOW : CELL_ROW_FULL;
}

/* For a number that wraps over several lines, drops the continuation lines that are not plain
 * ASCII. */
static void drop_non_ascii_continuation_lines(const struct page_ocr_text *t,
                                              struct table_cell_lines *c, size_t first_line)
{
    size_t n = 0;
    for (size_t i = 0; i < c->n; i++)
        if (c->lines[i] == first_line || text_is_plain(page_text_of_line(t, c->lines[i])))
            c->lines[n++] = c->lines[i];
    c->n = n;
}

/* Appends `line` and the pieces that closely follow it in the same row, such as text that was split
 * at a space. */
static enum gz_err append_rest_of_row(const struct page_ocr_text        *t,
                                      const struct page_label_positions *l, size_t line,
                                      size_t from, struct ocr_excerpt *out)
{
    enum { PIECES_MAX = 8 };
    TRY(ocr_excerpt_append_line_part(out, l->page, line, from, t->lines[line].text.n));
    for (int n = 0; n < PIECES_MAX; n++) {
        const struct deskewed_line_position *line_place = &l->places[line];
        size_t                               next = t->n;
        for (size_t i = 0; i < t->n && next == t->n; i++) {
            const float gap = l->places[i].left - line_place->right;
            if (i != line && l->label_ends[i] == 0 && !t->lines[i].rules.has_rule_at_left &&
                fabsf(line_position_middle_y(line_place) - line_position_middle_y(&l->places[i])) <
                    0.6f * fminf(line_position_height(line_place),
                                 line_position_height(&l->places[i])) &&
                gap > -0.6f * line_position_height(line_place) &&
                gap < 1.3f * line_position_height(line_place) &&
                l->places[i].left > line_place->left)
                next = i;
        }
        if (next == t->n) break;
        line = next;
        TRY(ocr_excerpt_append_line_part(out, l->page, line, 0, t->lines[line].text.n));
    }
    return GZ_OK;
}

/* Returns true if the row of `line` holds only labels or, when `of_labels` is false, no labels. */
static bool row_has_only_labels_or_only_values(const struct page_ocr_text        *t,
                                               const struct page_label_positions *l, size_t line,
                                               bool of_labels)
{
    for (size_t i = 0; i < t->n; i++)
        if (line_positions_share_row(&l->places[i], &l->places[line]) &&
            (l->label_ends[i] > 0) != of_labels)
            return false;
    return true;
}

/* If the label is in a row of labels, treats that row as a table header and appends the lines below
 * the label. */
static enum gz_err append_value_below_header(const struct page_ocr_text        *t,
                                             const struct page_label_positions *l, size_t label,
                                             struct ocr_excerpt *out)
{
    const struct deskewed_line_position *head = &l->places[label];
    size_t                               last = label, in_row = 0;
    for (size_t i = 0; i < t->n; i++) in_row += line_positions_share_row(&l->places[i], head);
    if (in_row < 2 || !row_has_only_labels_or_only_values(t, l, label, true)) return GZ_OK;
    for (size_t i = label + 1; i < t->n; i++) {
        const struct deskewed_line_position *p = &l->places[i];
        const float max_gap = (last == label ? 1.5f : 0.3f) * line_position_height(head);
        if (p->right < head->left || p->left > head->right ||
            line_positions_share_row(p, &l->places[last]))
            continue;
        if (p->top - l->places[last].bottom > max_gap ||
            !row_has_only_labels_or_only_values(t, l, i, false) ||
            (last != label && is_outside_table_row_of_label(t, last, i)))
            break;
        TRY(append_rest_of_row(t, l, i, 0, out));
        last = i;
    }
    return GZ_OK;
}

static enum gz_err append_value_of_label(const struct page_ocr_text        *t,
                                         const struct page_label_positions *l, size_t label,
                                         size_t value_offset, enum value_format form,
                                         struct ocr_excerpt *out)
{
    const bool              goes_on = value_format_may_span_lines(form);
    struct table_cell_lines c = {.n = 1};
    const bool              is_beside =
        value_offset < t->lines[label].text.n; /* The value is in the label's line. */
    c.lines[0] = is_beside ? label : find_value_line_of_label(t, l, label);
    if (c.lines[0] == t->n) return l->is_form ? append_value_below_header(t, l, label, out) : GZ_OK;
    if (is_beside) {
        const struct deskewed_line_position *p = &l->places[label];
        const struct ocr_text_line          *line = &t->lines[label];
        const float                          share = (float)value_offset / (float)line->text.n;
        size_t                               last = label;
        TRY(append_rest_of_row(t, l, label, value_offset, out));
        for (size_t i;
             goes_on && out->pieces.n / sizeof(struct ocr_excerpt_piece) < CELL_LINES_MAX;) {
            i = find_adjacent_line_in_cell(t, l, label, last,
                                           p->left + share * (p->right - p->left), 1);
            if (i == t->n) break;
            TRY(append_rest_of_row(t, l, i, 0, out));
            last = i;
        }
        return GZ_OK;
    }
    const size_t first = c.lines[0];
    if (goes_on && is_alone_in_bordered_cell(t, l, label))
        collect_lines_between_borders(t, l, label, &c);
    else if (goes_on) add_adjacent_lines_to_cell(t, l, label, l->places[first].left, &c);
    if (form == VALUE_NUMBER && l->is_form) drop_non_ascii_continuation_lines(t, &c, first);
    if (goes_on && form != VALUE_NUMBER && form != VALUE_CHOICE && form != VALUE_CAPITALS)
        out->layout_warning = find_hint_that_value_is_incomplete(t, l, label, &c);
    for (size_t i = 0; i < c.n; i++) TRY(append_rest_of_row(t, l, c.lines[i], 0, out));
    return GZ_OK;
}

/* Finds a field's label in the middle of a line and appends its value. OCR reads fields that are
 * close together as one line, such as 性别男民族汉 (sex: male, ethnicity: Han). */
static enum gz_err append_value_after_mid_line_label(const struct page_ocr_text *t, unsigned page,
                                                     const struct ocr_field_rule *field,
                                                     struct ocr_excerpt          *out)
{
    for (size_t i = 0; i < t->n; i++) {
        const struct bytes text = buf_bytes(&t->lines[i].text);
        for (const struct yaml_node *n = field->labels->first; n != NULL; n = n->next) {
            const uint8_t *at = text_find_substring(text, n->text);
            if (at == NULL) continue;
            const size_t from = (size_t)(at - text.p) + n->text.n;
            if (from < text.n) return ocr_excerpt_append_line_part(out, page, i, from, text.n);
        }
    }
    return GZ_OK;
}

static enum gz_err find_labelled_value_on_form(const struct page_label_positions *l,
                                               const struct document_type_rules  *kind,
                                               const struct ocr_field_rule       *field,
                                               struct ocr_excerpt                *out)
{
    const struct page_ocr_text *t = &out->paper->pages[l->page];
    for (const struct yaml_node *n = field->labels->first; n != NULL && out->text.n == 0;
         n = n->next) {
        for (size_t i = 0; i < t->n; i++) {
            DEFER(ocr_excerpt_fini) struct ocr_excerpt other = {.paper = out->paper};
            if (l->label_ends[i] == 0) continue;
            const struct printed_label *label =
                find_label_equal_to_line(kind, page_text_of_line(t, i));
            if (label == NULL || !bytes_eq(label->text, n->text)) continue;
            TRY(append_value_of_label(t, l, i, t->lines[i].text.n, field->form,
                                      out->text.n == 0 ? out : &other));
            if (other.text.n > 0 && !bytes_eq(buf_bytes(&other.text), buf_bytes(&out->text)))
                out->layout_warning = CELL_LABEL_REPEATED;
        }
    }
    return GZ_OK;
}

enum gz_err find_field_text_beside_label(const struct page_label_positions *l,
                                         const struct document_type_rules  *kind,
                                         const struct ocr_field_rule       *field,
                                         struct ocr_excerpt                *out)
{
    const struct page_ocr_text *t = &out->paper->pages[l->page];
    if (field->labels == NULL) return GZ_OK;
    if (l->is_form) TRY(find_labelled_value_on_form(l, kind, field, out));
    for (enum label_matching_mode match = LABEL_EXACT; match <= LABEL_FUZZY; match++) {
        for (size_t i = 0; i < t->n && out->text.n == 0; i++) {
            if (match == LABEL_FUZZY &&
                starts_with_other_field_label(buf_bytes(&t->lines[i].text), kind, field))
                continue;
            const size_t begins = value_offset_after_possibly_wrapped_label(
                l, t, i, field, kind->has_no_colons, match);
            if (begins > 0) TRY(append_value_of_label(t, l, i, begins, field->form, out));
        }
    }
    if (out->text.n == 0 && kind->has_no_colons)
        return append_value_after_mid_line_label(t, l->page, field, out);
    return GZ_OK;
}

#include "document/recognition/id_card_row_layout.h"

#include <math.h>

#include "base/text.h"
#include "document/recognition/typed_value_parser.h"

/* WIDE is the UTF-8 length of a Chinese character. The birth year is the YEAR_SIZE digits at offset
 * YEAR_AT of an identity number. */
enum { WIDE = 3, YEAR_AT = 6, YEAR_SIZE = 4 };

enum id_card_row { CARD_NAME, CARD_SEX, CARD_BIRTH, CARD_ADDRESS, CARD_ROWS_N };
static const char *const row_labels[CARD_ROWS_N] = {"姓名", "性别", "出生", "住址"};

struct id_card_layout {
    /* The x position at which the card's values begin, and the width of the printed identity
     * number. */
    float  value_column_x, id_number_width;
    size_t lines[CARD_ROWS_N]; /* The first line of each row, or t->n if the row is missing. */
};

static float x_position_of_text_offset(const struct page_ocr_text *t, size_t line, size_t at)
{
    const struct deskewed_line_position *p = &t->places[line];
    return p->left + line_relative_x_at_offset(&t->lines[line], at) * (p->right - p->left);
}

static const uint8_t *find_substring(struct bytes text, const void *word, size_t n)
{
    return text.n == 0 ? NULL : memmem(text.p, text.n, word, n);
}

/* Returns the OCR line that holds the identity card's next value above (`direction` -1) or below
 * (`direction` 1) position `y`. Returns t->n if there is none within one row's distance. */
static size_t find_adjacent_id_card_row(const struct page_ocr_text  *t,
                                        const struct id_card_layout *c, float y, float direction)
{
    size_t best = t->n;
    float  nearest = 0.27f * c->id_number_width;
    for (size_t i = 0; i < t->n; i++) {
        const struct deskewed_line_position *p = &t->places[i];
        const float                          far = direction * (line_position_middle_y(p) - y);
        if (far < 0.07f * c->id_number_width || far >= nearest ||
            p->right < c->value_column_x + 0.05f * c->id_number_width ||
            p->left > c->value_column_x + 0.06f * c->id_number_width ||
            line_position_height(p) < 0.04f * c->id_number_width)
            continue;
        best = i, nearest = far;
    }
    return best;
}

static bool is_sex_row(struct bytes text)
{
    return text.n <= 10 * WIDE &&
           (find_substring(text, "男", WIDE) != NULL || find_substring(text, "女", WIDE) != NULL);
}

/* Locates the rows of an identity card from the positions of its birth date and its identity
 * number. Returns false unless `birth_date_line` shows the birth year that the number contains.
 * Distances are in widths of the number, with tolerance for skew and for cards of other years. */
static bool locate_rows_from_birth_date(const struct page_ocr_text *t, size_t id_number_line,
                                        const struct value_found_in_text *number,
                                        size_t birth_date_line, struct id_card_layout *c)
{
    const struct bytes text = page_text_of_line(t, birth_date_line);
    const uint8_t     *year = find_substring(text, number->text.p + YEAR_AT, YEAR_SIZE);
    const float        left = x_position_of_text_offset(t, id_number_line, number->from);
    if (year == NULL || year - text.p > 2 * WIDE + 1) return false;
    c->id_number_width = x_position_of_text_offset(t, id_number_line, number->to) - left;
    c->value_column_x = x_position_of_text_offset(t, birth_date_line, (size_t)(year - text.p));
    const float y = line_position_middle_y(&t->places[birth_date_line]);
    const float above =
        (line_position_middle_y(&t->places[id_number_line]) - y) / c->id_number_width;
    const float before = (left - c->value_column_x) / c->id_number_width;
    if (above < 0.35f || above > 1 || before < 0.1f || before > 0.65f) return false;
    c->lines[CARD_BIRTH] = birth_date_line;
    c->lines[CARD_ADDRESS] = find_adjacent_id_card_row(t, c, y, 1);
    const size_t sex = find_adjacent_id_card_row(t, c, y, -1);
    if (sex < t->n && !is_sex_row(page_text_of_line(t, sex))) return false;
    c->lines[CARD_SEX] = sex;
    c->lines[CARD_NAME] = find_adjacent_id_card_row(
        t, c, sex < t->n ? line_position_middle_y(&t->places[sex]) : y - 0.15f * c->id_number_width,
        -1);
    return (sex < t->n) + (c->lines[CARD_NAME] < t->n) + (c->lines[CARD_ADDRESS] < t->n) >= 2;
}

/* Returns true if the identity number's row has a label that identity cards do not use, such as
 * 证件 ("ID document"). Application forms have the same rows as a card, but label the number
 * differently. */
static bool id_number_has_non_id_card_label(const struct page_ocr_text *t, size_t line)
{
    static const char *const other_labels[] = {"证号", "证件", "身份证"};
    for (size_t i = 0; i < t->n; i++)
        for (size_t k = 0; k < COUNT_OF(other_labels); k++)
            if (line_positions_share_row(&t->places[i], &t->places[line]) &&
                find_substring(page_text_of_line(t, i), other_labels[k], strlen(other_labels[k])) !=
                    NULL)
                return true;
    return false;
}

static bool locate_identity_card_rows(const struct page_ocr_text *t, struct id_card_layout *c)
{
    for (size_t line = 0; line < t->n; line++) {
        DEFER(value_found_in_text_fini) struct value_found_in_text number = {0};
        if (find_value_of_format(VALUE_ID_NUMBER, page_text_of_line(t, line), &number) != GZ_OK ||
            id_number_has_non_id_card_label(t, line))
            continue;
        for (size_t birth = 0; birth < line; birth++)
            if (locate_rows_from_birth_date(t, line, &number, birth, c)) return true;
    }
    return false;
}

bool id_card_rows_have_front_side_layout(const struct page_ocr_text *t)
{
    struct id_card_layout c;
    return locate_identity_card_rows(t, &c);
}

/* Returns how many bytes at the start of an identity card's OCR line belong to the printed label,
 * because they lie left of the column where values begin. */
static size_t length_of_label_at_line_start(const struct page_ocr_text *t, size_t line,
                                            const struct id_card_layout *c, struct bytes label)
{
    const struct bytes text = page_text_of_line(t, line);
    const float        before = (c->value_column_x - t->places[line].left) / c->id_number_width;
    size_t             end = 0;
    const uint8_t     *whole = find_substring(text, label.p, label.n);
    if (whole != NULL && whole - text.p <= WIDE) return (size_t)(whole - text.p) + label.n;
    if (before < 0.05f) return 0;
    (void)text_next_rune(text, &end);
    end = skip_ocr_noise_characters(text, end);
    const struct bytes last = bytes_slice(label, WIDE, label.n);
    if (bytes_starts(bytes_slice(text, end, text.n), last)) return end + last.n;
    if (before >= 0.1f && end < text.n && text.p[end] >= 0x80 && !bytes_starts(text, last))
        (void)text_next_rune(text, &end);
    return end;
}

/* Erases what OCR read of an identity card's printed label, that is, the text in the row of `line`
 * that lies left of the values. */
static void clear_label_fragments_on_left(struct page_ocr_text *d, size_t line,
                                          const struct id_card_layout *c)
{
    for (size_t i = 0; i < d->n; i++)
        if (i != line && line_positions_share_row(&d->places[i], &d->places[line]) &&
            d->places[i].right < c->value_column_x + 0.05f * c->id_number_width)
            d->lines[i].text.n = 0;
}

static enum gz_err restore_id_card_row_label(struct page_ocr_text        *d,
                                             const struct id_card_layout *c, enum id_card_row row)
{
    const struct bytes label = bytes_str(row_labels[row]);
    const size_t       line = c->lines[row], end = length_of_label_at_line_start(d, line, c, label);
    struct deskewed_line_position place = d->places[line];
    clear_label_fragments_on_left(d, line, c);
    if (end == 0 || end == d->lines[line].text.n) {
        place.right = place.left, place.left = c->value_column_x - 0.17f * c->id_number_width;
        return editable_page_insert_line(d, line, label, place);
    }
    const struct bytes left = bytes_slice(page_text_of_line(d, line), 0, end);
    const bool         is_known = find_substring(left, label.p, WIDE) != NULL ||
                                  find_substring(left, label.p + WIDE, WIDE) != NULL;
    TRY(editable_page_split_line(d, line, end));
    /* If it had to be guessed where the label ends and the value starts, lower the value's OCR
     * confidence. */
    if (!is_known) line_mark_as_low_confidence(&d->lines[line + 1]);
    d->places[line].left = c->value_column_x - 0.17f * c->id_number_width;
    return editable_page_set_line_text(d, line, label);
}

/* Restores the label 民族 (ethnicity), which follows the holder's sex in the same row of an
 * identity card. If OCR garbled or missed the label, it is inserted before the value, such as 汉
 * (Han). */
static enum gz_err restore_ethnicity_label(struct page_ocr_text *d, size_t sex)
{
    const struct bytes label = bytes_str("民族");
    size_t             line = sex, from = 0;
    for (size_t i = sex; i < d->n; i = find_next_line_in_row(d, i)) {
        if (find_substring(page_text_of_line(d, i), label.p, label.n) != NULL) return GZ_OK;
        if (d->places[i].left < d->places[sex].left + 9 * line_position_height(&d->places[sex]))
            line = i;
    }
    if (line == sex) {
        const struct bytes text = page_text_of_line(d, sex);
        const uint8_t     *man = find_substring(text, "男", WIDE);
        from = (size_t)((man != NULL ? man : find_substring(text, "女", WIDE)) - text.p) + WIDE;
        if (from == text.n) return GZ_OK;
        TRY(editable_page_split_line(d, line++, from));
    }
    for (size_t i; (i = find_next_line_in_row(d, sex)) < line && d->lines[i].text.n > 0; sex = i)
        d->lines[i].text.n = 0;
    struct deskewed_line_position place = d->places[line];
    place.right = place.left, place.left -= 0.2f * line_position_height(&place);
    return editable_page_insert_line(d, line, label, place);
}

enum gz_err id_card_rows_restore_labels(struct page_ocr_text *draft)
{
    struct id_card_layout c;
    const size_t          none = draft->n;
    if (!locate_identity_card_rows(draft, &c)) return GZ_OK;
    for (enum id_card_row row = CARD_ROWS_N; row-- > 0;) {
        /* Go from the last row to the first, so that inserted lines do not shift the indexes still
         * to be used. */
        if (c.lines[row] == none) continue;
        if (row == CARD_SEX) TRY(restore_ethnicity_label(draft, c.lines[row]));
        TRY(restore_id_card_row_label(draft, &c, row));
    }
    for (size_t i = draft->n; i-- > 0;)
        if (draft->lines[i].text.n == 0) editable_page_remove_line(draft, i);
    return GZ_OK;
}

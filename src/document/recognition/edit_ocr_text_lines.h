/* Splits and joins lines in an editable copy of a page's OCR text. This is needed because OCR may
 * break a label into pieces or join it to its value, and because two documents may share a sheet.
 * The copied lines have no images; each points to its original line. */
#pragma once
#include "document/recognition/page_ocr.h"

/* Returns an editable page without lines, with the size and rotation of `from`. Release it with
 * page_ocr_text_fini. */
struct page_ocr_text editable_page_new_empty(const struct page_ocr_text *from);
/* Appends a copy of one line of `from` to the editable page `d`. `from` is the original OCR page or
 * another editable copy of it. */
enum gz_err          editable_page_append_line(struct page_ocr_text *d, struct page_ocr_text *from,
                                               size_t line);
/* Inserts a new line with the given text and position before line `at`. */
enum gz_err editable_page_insert_line(struct page_ocr_text *d, size_t at, struct bytes text,
                                      struct deskewed_line_position place);
/* Splits a line in two at byte offset `at`. */
enum gz_err editable_page_split_line(struct page_ocr_text *d, size_t line, size_t at);
enum gz_err editable_page_set_line_text(struct page_ocr_text *d, size_t line, struct bytes text);
void        editable_page_remove_line(struct page_ocr_text *d, size_t line);
/* Returns the offset after any specks at `at`. Specks are photocopy noise that OCR reads as dots
 * and boxes. */
size_t      skip_ocr_noise_characters(struct bytes text, size_t at);
/* `d` is an edited copy of a page's OCR lines. For each line that supplied a field's value, marks
 * the original line for rereading by the accurate OCR model. */
void        mark_value_lines_for_accurate_ocr(const struct page_ocr_text *d);

static inline struct bytes page_text_of_line(const struct page_ocr_text *t, size_t line)
{
    return buf_bytes(&t->lines[line].text);
}
/* Returns the horizontal position of byte offset `at` as a fraction of the line's width. */
float line_relative_x_at_offset(const struct ocr_text_line *l, size_t at);
/* Lowers the OCR confidence of the line's characters, so that the line counts as doubtful. */
void  line_mark_as_low_confidence(struct ocr_text_line *l);

static inline float line_position_middle_y(const struct deskewed_line_position *p)
{
    return (p->top + p->bottom) / 2;
}
static inline float line_position_height(const struct deskewed_line_position *p)
{
    return p->bottom - p->top;
}
bool               line_positions_share_row(const struct deskewed_line_position *a,
                                            const struct deskewed_line_position *b);
/* Returns the nearest line to the right in the same row, or t->n if there is none. */
size_t             find_next_line_in_row(const struct page_ocr_text *t, size_t line);
/* Returns the part of a line's box between two fractions (0 to 1) of its width. */
struct slanted_box line_box_between_fractions(const struct ocr_text_line *l, float from, float to);

/* Lays out a completed court form: a complaint (民事起诉状) or a defence (民事答辩状). */
#include "document/court_pdf_layout_helpers.h"

enum { LABEL_WIDTH = MM_10(420), CELL_PAD = MM_10(20), FORM_CELLS_MIN = 3 };

static const struct grid_row_style framed = {.framed = true, .pad = CELL_PAD};

/* Returns the letter of the row's section of the form: T heading, A parties, F closing, X annex. */
static uint8_t form_row_section_code(const struct court_document_row *row)
{
    return row->cells[0].n == 0 ? 0 : row->cells[0].p[0];
}

/* --- Laying out the court form's heading ------------------------------------------------------ */

static enum gz_err write_case_number(struct grid *g, const struct court_document_row *row)
{
    static const struct grid_row_style row_style = {.keep_with_next = true,
                                                    .min_height = 16 * PT + MM_10(20)};
    DEFER(buf_fini) struct buf         text = {0};
    TRY(buf_add(&text, row->cells[1]));
    TRY(buf_add_str(&text, "："));
    TRY(buf_add(&text, row->cells[2]));
    TRY(grid_add_row(g, &row_style));
    grid_add_cell(g, 0, GRID_TOP);
    return court_pdf_write_paragraphs(g, buf_bytes(&text), LINE_TEXT, 0);
}

static enum gz_err write_form_instructions(struct grid *g, struct bytes notes)
{
    TRY(grid_add_row(g, &framed));
    grid_add_cell(g, 0, GRID_TOP);
    for (struct bytes line; court_pdf_take_text_line(&notes, &line);) {
        const bool             is_warning = bytes_starts(line, BYTES_LIT("★"));
        const bool             is_title = is_warning || bytes_eq(line, BYTES_LIT("说明："));
        const struct paragraph p = {.text = line,
                                    .style = is_title ? LINE_NOTE_TITLE : LINE_NOTE,
                                    .align = is_warning ? LINE_CENTER : LINE_JUSTIFIED,
                                    .first_line_indent =
                                        is_warning ? 0 : 2 * text_style_font_size(LINE_NOTE),
                                    .space_above = is_warning ? MM_10(10) : 0};
        TRY(grid_add_text(g, &p));
    }
    return GZ_OK;
}

/* --- Laying out the court form's table rows --------------------------------------------------- */

static enum gz_err write_form_section_title(struct grid *g, struct bytes title)
{
    const struct paragraph p = {.text = title, .style = LINE_SECTION, .align = LINE_CENTER};
    struct grid_row_style  row_style = framed;
    row_style.tinted = row_style.keep_with_next = true;
    TRY(grid_add_row(g, &row_style));
    grid_add_cell(g, 0, GRID_TOP);
    return grid_add_text(g, &p);
}

/* Returns the offset of the bracketed text that ends a label, as in 原告（自然人）, "Plaintiff
 * (natural person)", or label.n if there is none. That text is printed on its own line in small
 * type. */
static size_t trailing_bracket_offset(struct bytes label)
{
    const size_t bracket = court_pdf_find_substring(label, "（");
    return court_pdf_text_ends_with(label, "）") ? bracket : label.n;
}

/* Writes the label cell of a form's row. A numbered label such as "1. 本金" (principal) is printed
 * without the space after the number. */
static enum gz_err write_form_label_cell(struct grid *g, struct bytes label)
{
    DEFER(buf_fini) struct buf text = {0};
    struct paragraph           p = {.style = LINE_TEXT};
    const size_t               dot = bytes_find(label, '.');
    const bool   is_numbered = dot + 1 < label.n && label.p[0] <= '9' && label.p[dot + 1] == ' ';
    const size_t hint = is_numbered ? label.n : trailing_bracket_offset(label);
    TRY(buf_add(&text, bytes_slice(label, 0, is_numbered ? dot + 1 : hint)));
    if (is_numbered) TRY(buf_add(&text, bytes_slice(label, dot + 2, label.n)));
    p.text = buf_bytes(&text);
    grid_add_cell(g, LABEL_WIDTH, GRID_MIDDLE);
    TRY(grid_add_text(g, &p));
    if (hint == label.n) return GZ_OK;
    p = (struct paragraph){.text = bytes_slice(label, hint, label.n), .style = LINE_SMALL};
    return grid_add_text(g, &p);
}

/* On a defendant's answer form, leaves space for handwriting and then quotes the plaintiff's
 * complaint. The quote is labelled, so that its ticked boxes are not mistaken for the defendant's
 * answers. */
static enum gz_err write_quoted_complaint_text(struct grid *g, struct bytes text)
{
    const struct paragraph who = {
        .text = BYTES_LIT("起诉状："), .style = LINE_SMALL, .space_above = PAPER_HAND};
    if (text.n == 0) return GZ_OK;
    TRY(grid_add_text(g, &who));
    return court_pdf_write_paragraphs(g, text, LINE_SMALL, 0);
}

static enum gz_err write_form_row(struct grid *g, const struct court_document_row *row,
                                  bool is_last)
{
    struct grid_row_style row_style = framed;
    const struct bytes    label = row->cells[1], text = row->cells[2];
    row_style.keep_with_next = is_last;
    row_style.avoid_split =
        form_row_section_code(row) == 'A'; /* Keep a party's details on one page. */
    if (text.n == 0 || court_pdf_text_ends_with(text, "：")) row_style.min_height = 3 * PAPER_HAND;
    TRY(grid_add_row(g, &row_style));
    if (bytes_starts(label, BYTES_LIT("（"))) {
        const struct paragraph hint = {.text = label, .style = LINE_SMALL};
        grid_add_cell(g, 0, GRID_TOP);
        TRY(grid_add_text(g, &hint));
        return court_pdf_write_paragraphs(g, text, LINE_TEXT, MM_10(10));
    }
    TRY(write_form_label_cell(g, label));
    grid_add_cell(g, 0, GRID_TOP);
    TRY(court_pdf_write_paragraphs(g, text, LINE_TEXT, 0));
    return row->cells_n > 3 ? write_quoted_complaint_text(g, row->cells[3]) : GZ_OK;
}

/* --- Laying out the complete form ------------------------------------------------------------- */

/* Writes the title, the cause of action and the case number, followed by the form's notes. */
static enum gz_err write_form_heading(struct grid *g, const struct court_document_row *rows,
                                      size_t n, struct bytes notes)
{
    grid_begin_document(g, GRID_PORTRAIT);
    for (size_t i = 0; i < n; i++) {
        const struct bytes text = rows[i].cells[2];
        if (i == 0) TRY(court_pdf_write_title(g, text, LINE_TITLE, 0));
        if (i == 1) TRY(court_pdf_write_title(g, text, LINE_CAUSE, MM_10(50)));
        if (i > 1) TRY(write_case_number(g, &rows[i]));
    }
    return notes.n == 0 ? GZ_OK : write_form_instructions(g, notes);
}

static enum gz_err write_form_closing_lines(struct grid *g, const struct court_document_row *rows,
                                            size_t n)
{
    DEFER(buf_fini) struct buf lines = {0};
    for (size_t i = 0; i < n; i++) {
        if (i > 0) TRY(buf_add_byte(&lines, '\n'));
        TRY(buf_add(&lines, rows[i].cells[rows[i].cells[1].n > 0 ? 1 : 2]));
    }
    return court_pdf_write_closing_lines(g, buf_bytes(&lines), LINE_TEXT);
}

/* Returns how many of the court form's rows, starting at `first_row`, are laid out together. That
 * is all rows of the heading, the closing or the annex, and otherwise a single row. */
static size_t count_form_rows_written_together(const struct paper *p, size_t first_row)
{
    const uint8_t key = form_row_section_code(&p->rows[first_row]);
    size_t        n = 1;
    if (key != 'T' && key != 'F' && key != 'X') return 1;
    while (first_row + n < p->rows_n && form_row_section_code(&p->rows[first_row + n]) == key) n++;
    return n;
}

enum gz_err court_pdf_write_form(struct grid *g, const struct paper *p)
{
    for (size_t i = 0; i < p->rows_n; i++)
        if (p->rows[i].cells_n < FORM_CELLS_MIN) return GZ_MALFORMED;
    for (size_t i = 0, n; i < p->rows_n; i += n) {
        const struct court_document_row *row = &p->rows[i];
        n = count_form_rows_written_together(p, i);
        switch (form_row_section_code(row)) {
        case 'T': TRY(write_form_heading(g, row, n, p->head)); break;
        case 'F': TRY(write_form_closing_lines(g, row, n)); break;
        case 'X': TRY(court_pdf_write_annex_table(g, row, n)); break;
        default:
            if (row->cells[1].n == 0) TRY(write_form_section_title(g, row->cells[2]));
            else
                TRY(write_form_row(g, row,
                                   i + 1 < p->rows_n && form_row_section_code(row + 1) == 'F'));
        }
    }
    return GZ_OK;
}

#include "document/court_document_pdf.h"

#include "document/court_pdf_layout_helpers.h"
#include "document/pdf_archive.h"

/* Writes each row of `p`, a title and a body, as a separate letter (such as a notice) that starts
 * on a new page. */
static enum gz_err write_one_letter_per_row(struct grid *g, const struct paper *p)
{
    for (size_t i = 0; i < p->rows_n; i++) {
        if (p->rows[i].cells_n != 2) return GZ_MALFORMED;
        grid_begin_document(g, GRID_PORTRAIT);
        TRY(court_pdf_write_title(g, p->rows[i].cells[0], LINE_TITLE, MM_10(50)));
        TRY(court_pdf_write_closing_lines(g, p->rows[i].cells[1], LINE_LETTER));
    }
    return GZ_OK;
}

/* Appends the title for the PDF's metadata, such as 民事起诉状（金融借款合同纠纷）. */
static enum gz_err add_pdf_metadata_title(const struct paper *p, struct buf *out)
{
    if (p->title.n > 0) return buf_add(out, p->title);
    if (p->kind == PAPER_LETTER) return buf_add(out, p->rows[0].cells[0]);
    if (p->kind != PAPER_COMPLAINT) return GZ_OK;
    for (size_t i = 0; i < 2 && i < p->rows_n; i++) TRY(buf_add(out, p->rows[i].cells[2]));
    return GZ_OK;
}

enum gz_err court_document_render_pdf(struct fonts *fonts, const struct paper *p, struct buf *out)
{
    DEFER(grid_free) struct grid *grid = NULL;
    DEFER(buf_fini) struct buf    title = {0}, drawn = {0};
    const bool                    is_form = p->kind == PAPER_COMPLAINT;
    if (p->rows_n == 0 && (is_form || p->kind == PAPER_LETTER)) return GZ_MALFORMED;
    TRY(grid_new(fonts, &grid));
    if (is_form) TRY(court_pdf_write_form(grid, p));
    else if (p->kind == PAPER_LETTER) TRY(write_one_letter_per_row(grid, p));
    else TRY(court_pdf_write_table_document(grid, p));
    TRY(add_pdf_metadata_title(p, &title));
    TRY(grid_render_pdf(grid, &drawn));
    return pdf_archive(buf_bytes(&drawn), buf_bytes(&title), NULL, out);
}

/* Lays out tabular documents. The header row repeats on each page, and rows are not split across
 * pages. */
#include "document/court_pdf_layout_helpers.h"

#include "litigation/import_source.h"

enum { COLUMNS_MAX = GRID_CELLS_MAX, LIST_PAD = MM_10(13) };

struct table_column {
    int             width; /* 0 takes the width that the other columns leave. */
    enum line_align align;
    enum text_style style;
};
struct table_layout {
    enum grid_orientation orientation;
    size_t                columns_n;
    struct table_column   columns[COLUMNS_MAX];
    /* The closing notes stand beside the seal, and only the last row must share their page. */
    bool                  has_compact_end;
};
/* The columns of the court's standard table of case facts (要素表): code, fact, value, source,
 * evidence. */
static const struct table_layout elements = {.orientation = GRID_PORTRAIT,
                                             .columns_n = 5,
                                             .columns = {{MM_10(130), LINE_LEFT, LINE_LIST},
                                                         {MM_10(310), LINE_LEFT, LINE_LIST},
                                                         {0, LINE_LEFT, LINE_LIST},
                                                         {MM_10(260), LINE_LEFT, LINE_LIST},
                                                         {MM_10(200), LINE_LEFT, LINE_LIST}}};
/* The evidence list's columns: number, name, source, purpose, page count, page numbers, record,
 * verification result. */
static const struct table_layout evidence = {.orientation = GRID_LANDSCAPE,
                                             .columns_n = 8,
                                             .columns = {{MM_10(110), LINE_CENTER, LINE_LIST},
                                                         {MM_10(450), LINE_LEFT, LINE_LIST},
                                                         {MM_10(270), LINE_LEFT, LINE_LIST},
                                                         {0, LINE_LEFT, LINE_LIST},
                                                         {MM_10(110), LINE_CENTER, LINE_LIST},
                                                         {MM_10(150), LINE_CENTER, LINE_LIST},
                                                         {MM_10(680), LINE_LEFT, LINE_CODE},
                                                         {MM_10(180), LINE_CENTER, LINE_LIST}}};
/* The layout of a lawsuit's evidence list with an extra column, which shows when each event
 * happened and when it was recorded. */
static const struct table_layout timed_evidence = {.orientation = GRID_LANDSCAPE,
                                                   .columns_n = 9,
                                                   .columns = {{MM_10(110), LINE_CENTER, LINE_LIST},
                                                               {MM_10(330), LINE_LEFT, LINE_LIST},
                                                               {MM_10(190), LINE_LEFT, LINE_LIST},
                                                               {0, LINE_LEFT, LINE_LIST},
                                                               {MM_10(110), LINE_CENTER, LINE_LIST},
                                                               {MM_10(140), LINE_CENTER, LINE_LIST},
                                                               {MM_10(680), LINE_LEFT, LINE_CODE},
                                                               {MM_10(120), LINE_CENTER, LINE_LIST},
                                                               {MM_10(390), LINE_LEFT, LINE_LIST}}};
/* The list of an imported loan has longer notes, and its records are late. The other lists keep
 * their layout, because a stamped scan is compared with its paper page by page. */
static const struct table_layout imported_evidence = {
    .orientation = GRID_LANDSCAPE,
    .has_compact_end = true,
    .columns_n = 9,
    .columns = {{MM_10(110), LINE_CENTER, LINE_LIST},
                {MM_10(330), LINE_LEFT, LINE_LIST},
                {MM_10(190), LINE_LEFT, LINE_LIST},
                {0, LINE_LEFT, LINE_LIST},
                {MM_10(110), LINE_CENTER, LINE_LIST},
                {MM_10(140), LINE_CENTER, LINE_LIST},
                {MM_10(670), LINE_LEFT, LINE_CODE},
                {MM_10(120), LINE_CENTER, LINE_LIST},
                {MM_10(400), LINE_LEFT, LINE_LIST}}};
/* The interest table's columns: number, item, period, days, formula, amount. */
static const struct table_layout interest = {.orientation = GRID_LANDSCAPE,
                                             .columns_n = 6,
                                             .columns = {{MM_10(110), LINE_CENTER, LINE_LIST},
                                                         {MM_10(320), LINE_LEFT, LINE_LIST},
                                                         {MM_10(650), LINE_LEFT, LINE_LIST},
                                                         {MM_10(130), LINE_CENTER, LINE_LIST},
                                                         {0, LINE_LEFT, LINE_LIST},
                                                         {MM_10(310), LINE_RIGHT, LINE_LIST}}};
/* The column layout of the table of loans annexed to a complaint: loan note number, drawdown date,
 * due date, amount, rate, and the outstanding principal, interest, penalty interest and compound
 * interest. */
static const struct table_layout annex = {.orientation = GRID_LANDSCAPE,
                                          .columns_n = 9,
                                          .columns = {{0, LINE_LEFT, LINE_LIST},
                                                      {MM_10(300), LINE_LEFT, LINE_LIST},
                                                      {MM_10(300), LINE_LEFT, LINE_LIST},
                                                      {MM_10(300), LINE_RIGHT, LINE_LIST},
                                                      {MM_10(160), LINE_RIGHT, LINE_LIST},
                                                      {MM_10(300), LINE_RIGHT, LINE_LIST},
                                                      {MM_10(250), LINE_RIGHT, LINE_LIST},
                                                      {MM_10(250), LINE_RIGHT, LINE_LIST},
                                                      {MM_10(250), LINE_RIGHT, LINE_LIST}}};

static enum gz_err write_title_and_intro_text(struct grid *g, struct bytes title,
                                              struct bytes intro)
{
    static const struct grid_row_style row_style = {.keep_with_next = true,
                                                    .space_above = MM_10(20)};
    TRY(court_pdf_write_title(g, title, LINE_TITLE, 0));
    if (intro.n == 0) return GZ_OK;
    TRY(grid_add_row(g, &row_style));
    grid_add_cell(g, 0, GRID_TOP);
    return court_pdf_write_paragraphs(g, intro, LINE_LIST, 0);
}

static enum gz_err write_table_cells(struct grid *g, const struct table_layout *l,
                                     const struct bytes *cells, bool is_header)
{
    int left = grid_content_width(g);
    for (size_t i = 0; i < l->columns_n; i++) left -= l->columns[i].width;
    for (size_t i = 0; i < l->columns_n; i++) {
        const int width = l->columns[i].width;
        grid_add_cell(g, width == 0 ? left : width, GRID_MIDDLE);
        struct paragraph p = {.style = l->columns[i].style, .align = l->columns[i].align};
        if (is_header) p = (struct paragraph){.style = LINE_LIST_HEAD, .align = LINE_CENTER};
        for (struct bytes rest = cells[i]; court_pdf_take_text_line(&rest, &p.text);)
            TRY(grid_add_text(g, &p));
    }
    return GZ_OK;
}

static enum gz_err write_table_header(struct grid *g, const struct table_layout *l,
                                      const struct bytes *cells)
{
    static const struct grid_row_style row_style = {.space_above = MM_10(30),
                                                    .pad = LIST_PAD,
                                                    .framed = true,
                                                    .tinted = true,
                                                    .keep_with_next = true,
                                                    .avoid_split = true,
                                                    .is_header = true};
    TRY(grid_add_row(g, &row_style));
    return write_table_cells(g, l, cells, true);
}

/* Writes table rows, omitting the first `skipped_cells` cells of each. The last row, often the
 * total, is never alone on a page. */
static enum gz_err write_table_rows(struct grid *g, const struct table_layout *l,
                                    const struct court_document_row *rows, size_t n,
                                    size_t skipped_cells, bool keep_with_next)
{
    for (size_t i = 0; i < n; i++) {
        const struct grid_row_style row_style = {
            .pad = LIST_PAD,
            .framed = true,
            .keep_with_next = (i + 2 == n && !l->has_compact_end) || (keep_with_next && i + 1 == n),
            .avoid_split = true,
            .has_header_above = true};
        if (rows[i].cells_n != l->columns_n + skipped_cells) return GZ_MALFORMED;
        TRY(grid_add_row(g, &row_style));
        TRY(write_table_cells(g, l, rows[i].cells + skipped_cells, false));
    }
    return GZ_OK;
}

enum gz_err court_pdf_write_annex_table(struct grid *g, const struct court_document_row *rows,
                                        size_t n)
{
    enum { KEY_AND_TITLE = 2 };
    if (rows[0].cells_n != annex.columns_n + KEY_AND_TITLE) return GZ_MALFORMED;
    grid_set_orientation(g, annex.orientation);
    TRY(write_title_and_intro_text(g, rows[0].cells[1], (struct bytes){0}));
    TRY(write_table_header(g, &annex, rows[0].cells + KEY_AND_TITLE));
    return write_table_rows(g, &annex, rows + 1, n - 1, KEY_AND_TITLE, false);
}

static const struct table_layout *choose_evidence_layout(const struct paper *p)
{
    enum { SOURCE_CELL = 2 };
    if (p->columns.cells_n != timed_evidence.columns_n) return &evidence;
    for (size_t i = 0; i < p->rows_n; i++)
        if (bytes_eq(p->rows[i].cells[SOURCE_CELL], BYTES_LIT(IMPORT_SOURCE_SYSTEM)))
            return &imported_evidence;
    return &timed_evidence;
}

enum gz_err court_pdf_write_table_document(struct grid *g, const struct paper *p)
{
    const struct table_layout *l = p->kind == PAPER_ELEMENTS   ? &elements
                                   : p->kind == PAPER_EVIDENCE ? choose_evidence_layout(p)
                                                               : &interest;
    if (p->columns.cells_n != l->columns_n) return GZ_MALFORMED;
    grid_begin_document(g, l->orientation);
    TRY(write_title_and_intro_text(g, p->title, p->head));
    TRY(write_table_header(g, l, p->columns.cells));
    TRY(write_table_rows(g, l, p->rows, p->rows_n, 0, p->foot.n > 0));
    if (l->has_compact_end) return court_pdf_write_notes_beside_seal(g, p->foot);
    return court_pdf_write_closing_lines(g, p->foot, LINE_SMALL);
}

#include "intake/worksheet_csv_writer.h"

#include "base/text.h"
#include "base/wiped_buf.h"
#include "intake/batch_header.h"
#include "intake/header_text.h"

void worksheet_csv_fini(struct worksheet_csv_writer *r)
{
    for (size_t i = 0; i < WORKBOOK_COLUMNS_MAX; i++) wiped_buf_fini(&r->cells[i]);
}

void worksheet_csv_begin_sheet(struct worksheet_csv_writer *r, struct buf *csv)
{
    /* A sheet that broke off has left the cells of its last row. */
    for (size_t i = 0; i < r->cells_n; i++) r->cells[i].n = 0;
    r->csv = csv;
    r->match = SHEET_NO_HEADER;
    r->defect = CELL_NONE;
    r->rows_written = r->filled_rows = r->columns = r->header_line = r->cells_n = 0;
    r->omitted_column = WORKBOOK_COLUMNS_MAX;
    r->has_unit = false;
}

/* Returns the column index of a cell reference (27 for "AB12"), or `next` if it is empty. */
static size_t column_of_cell_reference(const char *reference, size_t next)
{
    size_t n = 0;
    for (; *reference >= 'A' && *reference <= 'Z' && n <= WORKBOOK_COLUMNS_MAX; reference++)
        n = 26 * n + (size_t)(*reference - 'A') + 1;
    return n == 0 ? next : n - 1;
}

enum number_to_text_mode worksheet_csv_get_cell_number_mode(const struct worksheet_csv_writer *r,
                                                            const char *cell_reference)
{
    const size_t at = column_of_cell_reference(cell_reference, r->cells_n);
    const bool   is_below = r->match >= SHEET_HEADER && at < r->columns;
    return is_below ? r->conversions[at] : SHEET_AS_VALUE;
}

/* An empty cell beyond the column limit is no error, since it may only carry formatting. */
enum gz_err worksheet_csv_add_cell(struct worksheet_csv_writer *r, const char *cell_reference,
                                   struct bytes text)
{
    const size_t at = column_of_cell_reference(cell_reference, r->cells_n);
    if (at >= WORKBOOK_COLUMNS_MAX) {
        if (text.n > 0) r->defect = CELL_WORKBOOK_SIZE;
        return GZ_OK;
    }
    r->cells[at].n = 0;
    r->cells_n = at + 1 > r->cells_n ? at + 1 : r->cells_n;
    return buf_add(&r->cells[at], text);
}

/* Appends a cell to the CSV, in quotes. LF is replaced by CR, so that each row stays on one line.
 * Validation treats both characters alike, as a line break. */
static enum gz_err append_quoted_csv_cell(struct buf *csv, struct bytes text)
{
    TRY(buf_add_byte(csv, '"'));
    for (size_t i = 0; i < text.n; i++) {
        if (text.p[i] == '"') TRY(buf_add_byte(csv, '"'));
        TRY(buf_add_byte(csv, text.p[i] == '\n' ? '\r' : text.p[i]));
    }
    return buf_add_byte(csv, '"');
}

static enum sheet_table_match_level match_current_row_to_expected_header(
    const struct worksheet_csv_writer *r)
{
    const struct mapping *m = r->options.mapping;
    struct bytes          cells[WORKBOOK_COLUMNS_MAX];
    for (size_t i = 0; i < r->cells_n; i++) cells[i] = buf_bytes(&r->cells[i]);
    if (m->positions_n > 0 || !batch_header_has_event(m, cells, r->cells_n)) return SHEET_NO_HEADER;
    return batch_header_has_column(m, cells, r->cells_n) ? SHEET_HEADER : SHEET_EVENT_HEADER;
}

/* Chooses how to convert the numbers in the column with this header. Amounts are rounded as
 * displayed, except in a unit such as 万元 (10,000 yuan), where rounding would lose whole yuan. */
static enum number_to_text_mode number_to_text_mode_for_column(const struct worksheet_csv_writer *r,
                                                               struct bytes header)
{
    const struct mapping *m = r->options.mapping;
    const size_t          column = batch_header_find(m, header);
    if (column == m->columns_n) return SHEET_AS_VALUE;
    const enum field_type type = mapping_field(m, column)->type;
    if (type == FIELD_TEXT) return SHEET_AS_TEXT;
    return type == FIELD_MONEY && !r->has_unit && header_text_read(header).unit.power == 0
               ? SHEET_AS_AMOUNT
               : SHEET_AS_VALUE;
}

static void use_current_row_as_header(struct worksheet_csv_writer *r)
{
    r->header_line = r->rows_written + 1;
    r->columns = r->cells_n > r->columns ? r->cells_n : r->columns;
    for (size_t i = 0; i < r->cells_n; i++) {
        const struct bytes header = buf_bytes(&r->cells[i]);
        if (header.n == 0) continue;
        r->conversions[i] = number_to_text_mode_for_column(r, header);
        if (r->options.omitted_column.n > 0 && header_text_is(header, r->options.omitted_column))
            r->omitted_column = i;
    }
}

static bool title_may_state_amount_multiplier(struct bytes title)
{
    const struct sheet_unit unit = sheet_unit_stated(title);
    return unit.says == UNIT_UNCLEAR || unit.power != 0;
}

/* Takes the current row as the header row if it matches the mapping better than any earlier row. If
 * the mapping expects no header row, the first row takes that role. */
static void adopt_row_if_better_header(struct worksheet_csv_writer *r)
{
    const enum sheet_table_match_level row_match = match_current_row_to_expected_header(r);
    const bool                         is_first =
        r->options.mapping->positions_n > 0 && r->header_line == 0 && r->cells_n > 0;
    for (size_t i = 0; i < r->cells_n && row_match < SHEET_HEADER; i++)
        r->has_unit |= title_may_state_amount_multiplier(buf_bytes(&r->cells[i]));
    if (row_match <= r->match && !is_first) return;
    r->match = is_first ? SHEET_ROWS : row_match;
    r->omitted_column = WORKBOOK_COLUMNS_MAX;
    r->columns = 0;
    memset(r->conversions, 0, sizeof r->conversions);
    use_current_row_as_header(r);
}

/* Returns true if the current row is the header's second line, which names the columns under merged
 * group names. */
static bool is_second_header_line(const struct worksheet_csv_writer *r)
{
    size_t n = 0;
    if (r->match != SHEET_HEADER || r->header_line != r->rows_written) return false;
    for (size_t i = 0; i < r->cells_n; i++) {
        const struct bytes cell = buf_bytes(&r->cells[i]);
        if (cell.n > 0 &&
            batch_header_find(r->options.mapping, cell) == r->options.mapping->columns_n)
            return false;
        n += cell.n > 0;
    }
    return n > 0;
}

/* Checks the row below the header for a scaled currency unit such as 万元 (10,000 yuan). If there
 * is one, amounts are no longer rounded to two decimals. */
static void detect_amount_multiplier_below_header(struct worksheet_csv_writer *r)
{
    for (size_t i = 0; i < r->cells_n && !r->has_unit; i++)
        r->has_unit = sheet_unit_parse(buf_bytes(&r->cells[i])).power != 0;
    for (size_t i = 0; i < r->columns && r->has_unit; i++)
        if (r->conversions[i] == SHEET_AS_AMOUNT) r->conversions[i] = SHEET_AS_VALUE;
}

/* An empty row becomes an empty line, which keeps the line numbers. */
enum gz_err worksheet_csv_end_row(struct worksheet_csv_writer *r)
{
    const size_t used = r->cells_n;
    while (r->cells_n > 0 && r->cells[r->cells_n - 1].n == 0) r->cells_n--;
    if (r->match == SHEET_HEADER && r->header_line == r->rows_written)
        detect_amount_multiplier_below_header(r);
    if (is_second_header_line(r)) use_current_row_as_header(r);
    else if (r->match == SHEET_HEADER && r->cells_n > 0) r->match = SHEET_ROWS;
    if (r->match < SHEET_HEADER) adopt_row_if_better_header(r);
    const size_t n = r->cells_n == 0 ? 0 : r->cells_n > r->columns ? r->cells_n : r->columns;
    for (size_t i = 0, written = 0; i < n; i++) {
        if (i == r->omitted_column) continue;
        if (written++ > 0) TRY(buf_add_byte(r->csv, ','));
        TRY(append_quoted_csv_cell(r->csv, buf_bytes(&r->cells[i])));
    }
    for (size_t i = 0; i < used; i++) r->cells[i].n = 0;
    r->cells_n = 0;
    r->rows_written++;
    r->filled_rows += n > 0;
    if (r->csv->n > WORKBOOK_CSV_MAX) return GZ_LIMIT;
    return buf_add_byte(r->csv, '\n');
}

/* Returns the row number of a cell reference such as "A5". */
static uint64_t row_of_cell_reference(struct bytes reference)
{
    uint64_t row = 0;
    size_t   i = 0;
    while (i < reference.n && reference.p[i] >= 'A' && reference.p[i] <= 'Z') i++;
    (void)text_to_u64(bytes_slice(reference, i, reference.n), WORKBOOK_ROWS_MAX, &row);
    return row;
}

struct worksheet_merge worksheet_csv_read_range(const char *range)
{
    const char        *colon = strchr(range, ':'), *last = colon == NULL ? range : colon + 1;
    const struct bytes first = {(const uint8_t *)range, strcspn(range, ":")};
    return (struct worksheet_merge){
        row_of_cell_reference(first), row_of_cell_reference(bytes_str(last)),
        column_of_cell_reference(range, 0), column_of_cell_reference(last, 0)};
}

/* Marks the sheet for rejection if data cells are merged across rows. Users see the value in every
 * row, but only the first row stores it. Merged cells above the data are allowed. A sheet without a
 * header row is rejected for its missing header instead. */
void worksheet_csv_check_merged_cells(struct worksheet_csv_writer *r, struct worksheet_merge range)
{
    const size_t from = range.first_line, to = range.last_line;
    if (from != to && to > r->header_line && r->header_line > 0) r->defect = CELL_WORKBOOK_MERGED;
}

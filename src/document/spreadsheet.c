#include "document/spreadsheet.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/statvfs.h>
#include <unistd.h>
#include <xlsxwriter.h>

#include "base/date.h"
#include "base/wiped_buf.h"
#include "host/file.h"

enum {
    NAMES_ROW = 2,
    EXCEL_DIGITS = 15, /* Excel rounds numbers that have more digits than this. */
    EXCEL_FIRST_YEAR = 1900,
    EXCEL_A4 = 9,
    COLUMN_MARGIN = 5, /* Extra width in digits, for separators and the filter button. */
    COLUMN_WIDTH_MAX = 70,
};

struct spreadsheet {
    int                          file;
    lxw_workbook                *book;
    lxw_worksheet               *sheet;
    lxw_format                  *formats[SPREADSHEET_TYPES];
    lxw_row_t                    row; /* The last row written. */
    bool                         has_total;
    lxw_col_t                    columns_n;
    enum spreadsheet_column_type types[SPREADSHEET_COLUMNS_MAX];
    unsigned                     widths[SPREADSHEET_COLUMNS_MAX];
    struct buf                   cell;
};

static enum gz_err convert_xlsx_error(lxw_error e)
{
    if (e == LXW_ERROR_MAX_STRING_LENGTH_EXCEEDED) return GZ_LIMIT;
    return e == LXW_NO_ERROR ? GZ_OK : GZ_IO;
}

static bool is_exact_as_excel_number(const char *text)
{
    const char  *digits = text + (text[0] == '-');
    const size_t whole = strspn(digits, "0123456789");
    const size_t fraction = digits[whole] == '.' ? strspn(digits + whole + 1, "0123456789") : 0;
    return whole > 0 && whole + fraction <= EXCEL_DIGITS &&
           digits[whole + (fraction > 0) + fraction] == 0;
}

/* Returns true if the text starts with a sequence such as _x0041_, which Excel would decode as an
 * escaped character. */
static bool starts_excel_escape(struct bytes text)
{
    return text.n >= strlen("_x0041_") && bytes_starts(text, BYTES_LIT("_x")) && text.p[6] == '_' &&
           isxdigit(text.p[2]) && isxdigit(text.p[3]) && isxdigit(text.p[4]) && isxdigit(text.p[5]);
}

/* Copies a cell's text into the scratch buffer s->cell as a C string, and widens the column to
 * fit. */
static enum gz_err buffer_cell_text_and_fit_column(struct spreadsheet *s, lxw_col_t column,
                                                   struct bytes text)
{
    unsigned width = COLUMN_MARGIN;
    s->cell.n = 0;
    for (size_t at = 0; at < text.n;) {
        if (starts_excel_escape(bytes_slice(text, at, text.n)))
            TRY(buf_add_str(&s->cell, "_x005F"));
        const uint32_t rune = text_next_rune(text, &at);
        if (width < COLUMN_WIDTH_MAX) width += rune < 0x80 ? 1 : 2;
        TRY(office_xml_append_character(&s->cell, rune));
    }
    if (s->row >= NAMES_ROW && width > s->widths[column]) s->widths[column] = width;
    return buf_add_byte(&s->cell, 0);
}

static enum gz_err write_caption_cell(struct spreadsheet *s, lxw_row_t row, lxw_col_t column,
                                      struct bytes text, lxw_format *format)
{
    s->row = row;
    TRY(buffer_cell_text_and_fit_column(s, column, text));
    return convert_xlsx_error(
        worksheet_write_string(s->sheet, row, column, (char *)s->cell.p, format));
}

static lxw_error write_buffered_cell(const struct spreadsheet *s, lxw_col_t column)
{
    const enum spreadsheet_column_type type = s->types[column];
    const char                        *text = (const char *)s->cell.p;
    lxw_format                        *format = s->formats[type];
    struct date                        d;
    if (type == SPREADSHEET_DATE && date_decode(bytes_str(text), &d) == GZ_OK &&
        d.year >= EXCEL_FIRST_YEAR) {
        lxw_datetime day = {.year = d.year, .month = d.month, .day = d.day};
        return worksheet_write_datetime(s->sheet, s->row, column, &day, format);
    }
    if ((type == SPREADSHEET_NUMBER || type == SPREADSHEET_MONEY) && is_exact_as_excel_number(text))
        return worksheet_write_number(s->sheet, s->row, column, strtod(text, NULL), format);
    return worksheet_write_string(s->sheet, s->row, column, text, s->formats[SPREADSHEET_TEXT]);
}

static enum gz_err add_cell_formats(struct spreadsheet *s)
{
    static const char *const patterns[] = {"@", "General", "#,##0.00", "yyyy-mm-dd"};
    for (size_t i = 0; i < SPREADSHEET_TYPES; i++) {
        s->formats[i] = workbook_add_format(s->book);
        if (s->formats[i] == NULL) return GZ_MEMORY;
        format_set_num_format(s->formats[i], patterns[i]);
        format_set_border(s->formats[i], LXW_BORDER_THIN);
    }
    format_set_text_wrap(s->formats[SPREADSHEET_TEXT]);
    return GZ_OK;
}

static enum gz_err write_title_and_header_rows(struct spreadsheet               *s,
                                               const struct spreadsheet_heading *head)
{
    lxw_format *title = workbook_add_format(s->book), *name = workbook_add_format(s->book);
    if (title == NULL || name == NULL) return GZ_MEMORY;
    format_set_bold(title);
    format_set_bold(name);
    format_set_border(name, LXW_BORDER_THIN);
    format_set_bg_color(name, 0xE8ECEF);
    TRY(write_caption_cell(s, 0, 0, head->title, title));
    TRY(write_caption_cell(s, 1, 0, head->subtitle, NULL));
    for (lxw_col_t i = 0; i < s->columns_n; i++) {
        s->types[i] = head->columns[i].type;
        TRY(write_caption_cell(s, NAMES_ROW, i, head->columns[i].name, name));
    }
    return GZ_OK;
}

enum gz_err spreadsheet_begin(const struct spreadsheet_heading *head, struct spreadsheet **out)
{
    lxw_workbook_options options = {.constant_memory = LXW_TRUE};
    char                 path[32];
    assert(head->columns_n > 0 && head->columns_n <= SPREADSHEET_COLUMNS_MAX);
    struct spreadsheet *s = *out = calloc(1, sizeof *s);
    if (s == NULL) return GZ_MEMORY;
    s->columns_n = (lxw_col_t)head->columns_n;
    s->file = memfd_create("spreadsheet", MFD_CLOEXEC);
    if (s->file < 0) return GZ_IO;
    /* libxlsxwriter writes only to a path, so the open file is named through /proc. */
    (void)snprintf(path, sizeof path, "/proc/self/fd/%d", s->file);
    s->book = workbook_new_opt(path, &options);
    s->sheet = s->book == NULL ? NULL : workbook_add_worksheet(s->book, "清单");
    if (s->sheet == NULL) return GZ_IO;
    TRY(add_cell_formats(s));
    return write_title_and_header_rows(s, head);
}

static enum gz_err write_cells(struct spreadsheet *s, lxw_row_t row, const struct bytes *cells)
{
    s->row = row;
    for (lxw_col_t i = 0; i < s->columns_n; i++) {
        TRY(buffer_cell_text_and_fit_column(s, i, cells[i]));
        TRY(convert_xlsx_error(write_buffered_cell(s, i)));
    }
    return GZ_OK;
}

enum gz_err spreadsheet_add_row(struct spreadsheet *s, const struct bytes *cells)
{
    if (s->row == NAMES_ROW + SPREADSHEET_ROWS_MAX) return GZ_LIMIT;
    return write_cells(s, s->row + 1, cells);
}

/* Adds Excel's filter buttons to the header row. libxlsxwriter requires this before any row below
 * the filtered range is written. */
static enum gz_err add_autofilter(const struct spreadsheet *s)
{
    return convert_xlsx_error(
        worksheet_autofilter(s->sheet, NAMES_ROW, 0, s->row, s->columns_n - 1));
}

/* The totals row follows an empty row, because Excel extends a filter over every adjacent row. */
enum gz_err spreadsheet_add_totals_row(struct spreadsheet *s, const struct bytes *cells)
{
    TRY(add_autofilter(s));
    s->has_total = true;
    return write_cells(s, s->row + 2, cells);
}

static enum gz_err set_sheet_and_print_layout(const struct spreadsheet *s)
{
    for (lxw_col_t i = 0; i < s->columns_n; i++)
        TRY(convert_xlsx_error(worksheet_set_column(s->sheet, i, i, s->widths[i], NULL)));
    worksheet_freeze_panes(s->sheet, NAMES_ROW + 1, 0);
    worksheet_set_paper(s->sheet, EXCEL_A4);
    worksheet_set_landscape(s->sheet);
    worksheet_fit_to_pages(s->sheet, 1, 0);
    TRY(convert_xlsx_error(worksheet_repeat_rows(s->sheet, 0, NAMES_ROW)));
    return convert_xlsx_error(worksheet_set_footer(s->sheet, "&C第 &P 页，共 &N 页"));
}

/* Checks that the temporary folder has space. libxlsxwriter ignores failed writes, and copies the
 * rows once more when it closes the workbook. */
static enum gz_err check_temporary_space(FILE *rows)
{
    enum { OTHER_PARTS_SIZE = 1024 * 1024 };
    struct statvfs disk;
    if (fflush(rows) != 0 || ferror(rows) || fstatvfs(fileno(rows), &disk) != 0) return GZ_IO;
    return disk.f_bavail * disk.f_frsize > (uint64_t)ftell(rows) + OTHER_PARTS_SIZE ? GZ_OK : GZ_IO;
}

enum gz_err spreadsheet_finish_to_buffer(struct spreadsheet *s, struct buf *out)
{
    lxw_workbook *book = s->book;
    if (!s->has_total) TRY(add_autofilter(s));
    TRY(set_sheet_and_print_layout(s));
    TRY(check_temporary_space(s->sheet->optimize_tmpfile));
    s->book = NULL;
    s->sheet = NULL;
    TRY(convert_xlsx_error(workbook_close(book)));
    const off_t size = lseek(s->file, 0, SEEK_END);
    if (size <= 0) return GZ_IO;
    TRY(buf_reserve(out, (size_t)size));
    if (pread(s->file, out->p + out->n, (size_t)size, 0) != size) return GZ_IO;
    out->n += (size_t)size;
    return GZ_OK;
}

void spreadsheet_free(struct spreadsheet **s)
{
    if (*s == NULL) return;
    /* Close libxlsxwriter's temporary file of rows here, because the library closes it only when a
     * workbook is finished. */
    if ((*s)->sheet != NULL) (void)fclose((*s)->sheet->optimize_tmpfile);
    if ((*s)->book != NULL) lxw_workbook_free((*s)->book);
    file_close(&(*s)->file);
    wiped_buf_fini(&(*s)->cell);
    free(*s);
    *s = NULL;
}

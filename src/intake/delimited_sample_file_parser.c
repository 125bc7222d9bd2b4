/* Parses a sample of a bank's export file that is in CSV or other delimited text. */
#include <stdio.h>
#include <string.h>

#include "base/refusal.h"
#include "base/text.h"
#include "intake/batch_head.h"
#include "intake/cell_split.h"
#include "intake/sample_file_reader.h"
#include "intake/row_reader.h"
#include "intake/sheet_currency_unit.h"
#include "intake/table_row.h"

enum {
    HEAD_ROWS = 20,   /* The header row is sought within this many rows. */
    JUDGED_ROWS = 60, /* Rows examined to choose the delimiter. */
    NAMES_MIN = 4,    /* So many names make a header row, however wide the table is. */
    NAME_SIZE = 16,
};

struct sample_line {
    size_t       n, filled_n; /* The counts of all cells and of non-empty cells. */
    struct bytes cells[CATALOG_COLUMNS_MAX];
};

static struct bytes trim_cell(struct bytes cell)
{
    while (cell.n > 0 && cell.p[0] <= ' ') cell = bytes_slice(cell, 1, cell.n);
    while (cell.n > 0 && cell.p[cell.n - 1] <= ' ') cell.n--;
    return cell;
}

/* Reads the next line; returns false at the end. A line that cannot be split has no cells. */
static bool read_next_sample_line(const struct mapping *m, struct bytes *rest, struct arena *arena,
                                  struct sample_line *out)
{
    struct bytes text;
    unsigned     lines;
    if (!cell_take_row(m, ROW_SIZE_MAX, rest, &text, &lines)) return false;
    *out = (struct sample_line){0};
    if (cell_split(m, text, arena, out->cells, CATALOG_COLUMNS_MAX, &out->n) != GZ_OK ||
        out->n > CATALOG_COLUMNS_MAX)
        out->n = 0;
    for (size_t i = 0; i < out->n; i++) out->filled_n += trim_cell(out->cells[i]).n > 0;
    return true;
}

/* --- guessing the delimiter ------------------------------------------------------------------- */

static struct mapping make_mapping_with_delimiter(const char *delimiter, struct bytes text)
{
    const bool has_quotes = bytes_find(text, '"') < text.n;
    const bool is_csv =
        delimiter[0] == ',' || (has_quotes && delimiter[1] == 0 && delimiter[0] != '|');
    const bool is_quoted = delimiter[1] == 0 && text.n > 0 && text.p[0] == '"';
    return (struct mapping){.format = is_csv || is_quoted ? ROWS_CSV : ROWS_DELIMITED,
                            .delimiter = bytes_str(delimiter),
                            .spreadsheet = true};
}

/* Tests a candidate delimiter on the sample's lines. Stores the most common number of cells per
 * line in *cell_count, and returns how many lines have that number. A line does not count if its
 * cells contain part of the delimiter, such as | when testing ||. */
static size_t count_lines_with_most_common_cell_count(const struct mapping *m,
                                                      const struct sample *s, size_t *cell_count)
{
    size_t             lines[CATALOG_COLUMNS_MAX + 1] = {0};
    struct bytes       rest = buf_bytes(&s->text);
    struct arena       scratch = s->arena;
    struct sample_line line;
    for (size_t i = 0; i < JUDGED_ROWS && read_next_sample_line(m, &rest, &scratch, &line); i++) {
        bool has_part = false;
        for (size_t k = 0; k < line.n && m->delimiter.n > 1; k++)
            has_part |= bytes_find(line.cells[k], m->delimiter.p[0]) < line.cells[k].n &&
                        m->delimiter.p[0] == '|';
        lines[line.n] += line.n > 1 && line.filled_n > 0 && !has_part;
    }
    *cell_count = 0;
    for (size_t n = 2; n <= CATALOG_COLUMNS_MAX; n++)
        if (lines[n] > 0 && lines[n] >= lines[*cell_count]) *cell_count = n;
    return lines[*cell_count];
}

/* Picks the delimiter that splits the lines most consistently. A multi-character delimiter is
 * preferred to its single characters, which also split the lines. */
static struct mapping choose_delimiter(const struct sample *s, size_t *width)
{
    static const char *const all[] = {"|+|", "|@|", "@|@", "~|~", "^|^",  "$|$",  "~@~",
                                      "@!@", "||",  "@@",  "!^",  "|",    "\t",   ",",
                                      ";",   "^",   "~",   "!",   "\x01", "\x03", "\x1f"};
    struct mapping           best = {0};
    size_t                   most = 0;
    for (size_t i = 0; i < COUNT_OF(all); i++) {
        const struct mapping m = make_mapping_with_delimiter(all[i], buf_bytes(&s->text));
        size_t               n = 0;
        const size_t         lines = count_lines_with_most_common_cell_count(&m, s, &n);
        if (lines == 0 || (best.delimiter.n > 1 ? lines <= 2 * most : lines * n <= most * *width))
            continue;
        best = m;
        most = lines;
        *width = n;
    }
    return best;
}

/* --- finding the header row ------------------------------------------------------------------- */

static size_t count_numeric_cells(const struct sample_line *line)
{
    size_t n = 0;
    for (size_t i = 0; i < line->n; i++) n += table_cell_is_value(line->cells[i]);
    return n;
}

static enum gz_err name_columns_by_position(struct sample *s)
{
    s->has_header = false;
    for (size_t i = 0; i < s->columns_n; i++) {
        char *name = arena_alloc(&s->arena, NAME_SIZE);
        if (name == NULL) return GZ_MEMORY;
        (void)snprintf(name, NAME_SIZE, "第%u列", (unsigned)(i + 1) % 1000);
        s->headers[i] = bytes_str(name);
    }
    return GZ_OK;
}

/* Blanks those cells of a two-line header's second line that hold only a unit, such as 元 (yuan)
 * below 还本金额 (principal repaid). */
static void clear_currency_unit_cells(struct sample_line *line)
{
    for (size_t i = 0; i < line->n; i++)
        if (sheet_unit_parse(line->cells[i]).says != UNIT_UNSAID) line->cells[i].n = 0;
}

/* Finds the sample file's header row and moves *rest past it. Among the lines above the first data
 * row, it picks the one with the most column names. A two-line header is merged into one. */
static enum gz_err find_sample_header_row(const struct mapping *m, struct sample *s,
                                          struct bytes *rest)
{
    struct sample_line line, head = {0}, above = {0};
    struct bytes       at = *rest, joined[BATCH_CELLS_MAX];
    for (size_t i = 0; i <= HEAD_ROWS && read_next_sample_line(m, &at, &s->arena, &line); i++) {
        const size_t values = count_numeric_cells(&line);
        const bool   is_names = 4 * values < line.filled_n && line.filled_n > 1;
        if (!is_names && line.filled_n > 2 && 4 * line.filled_n > s->columns_n) break;
        const bool is_second =
            is_names && above.filled_n > 1 && (line.filled_n < line.n || above.filled_n < above.n);
        if (is_second) {
            clear_currency_unit_cells(&line);
            line.n = batch_head_merge_two_rows(above.cells, above.n, line.cells, line.n, joined);
            line.filled_n += above.filled_n;
            memcpy(line.cells, joined, line.n * sizeof joined[0]);
        }
        above = is_names ? line : (struct sample_line){0};
        if (!is_names || line.filled_n <= head.filled_n) continue;
        head = line;
        *rest = at;
        s->is_saved |= i > 0;
    }
    if (2 * head.filled_n < s->columns_n && head.filled_n < NAMES_MIN) {
        *rest = buf_bytes(&s->text);
        return name_columns_by_position(s);
    }
    s->columns_n = head.n;
    for (size_t i = 0; i < head.n; i++) s->headers[i] = trim_cell(head.cells[i]);
    return GZ_OK;
}

/* --- reading the data rows -------------------------------------------------------------------- */

/* Returns true for a trailer line: a marker, the number of rows above it, and optionally a
 * total. */
static bool is_batch_trailer_line(const struct sample *s, const struct sample_line *line)
{
    uint64_t rows = 0;
    return line->n >= 2 && line->filled_n <= 3 && line->filled_n < s->columns_n &&
           line->cells[0].n > 0 && text_to_u64(line->cells[1], UINT32_MAX, &rows) == GZ_OK &&
           rows == s->all_rows_n;
}

static void read_sample_data_rows(const struct mapping *m, struct sample *s, struct bytes rest)
{
    struct sample_line line;
    while (read_next_sample_line(m, &rest, &s->arena, &line)) {
        if (trim_cell(rest).n == 0 && is_batch_trailer_line(s, &line)) {
            s->trailer_mark = line.cells[0];
            s->trailer_sum = line.cells[2];
            return;
        }
        const bool is_shifted = line.n > s->columns_n + 1 && !s->is_saved;
        s->all_rows_n += line.filled_n > 0;
        const bool is_total = bytes_starts(line.cells[0], BYTES_LIT("合计")) ||
                              bytes_starts(line.cells[0], BYTES_LIT("总计"));
        if (line.filled_n < 3 || is_total || is_shifted || s->rows_n == SAMPLE_ROWS_MAX) continue;
        memcpy(s->cells[s->rows_n++], line.cells, sizeof line.cells);
    }
}

enum gz_err sample_parse_delimited(struct sample *s, struct buf *why)
{
    const struct mapping m = choose_delimiter(s, &s->columns_n);
    struct bytes         rest = buf_bytes(&s->text);
    if (m.delimiter.n == 0)
        return refuse(why, GZ_MALFORMED,
                      "无法识别分隔符，定长格式和以中文逗号分隔的文件均不能受理："
                      "请导出为以 | 或英文逗号分隔的文本");
    if (m.delimiter.p[0] < ' ' && m.delimiter.p[0] != '\t')
        return refuse(why, GZ_MALFORMED,
                      "各列之间是控制字符，不能受理：请导出为以 | 或逗号分隔的文本");
    s->format = m.format;
    s->delimiter = m.delimiter;
    TRY(find_sample_header_row(&m, s, &rest));
    read_sample_data_rows(&m, s, rest);
    return GZ_OK;
}

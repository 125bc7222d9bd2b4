#include "intake/column_value_validity_test.h"

#include <string.h>
#include <strings.h>

#include "base/wiped_buf.h"
#include "intake/field_value.h"
#include "intake/typed_cell.h"

enum { CELL_MAX = 4096, ROOM = 16 * CELL_MAX };

/* Date formats to try. M and D match one or two digits. The last two formats, day-first and
 * month-first, can be confused with each other. */
static const char *const day_forms[] = {"YYYYMMDD",     "YYYY/M/D", "YYYY.M.D", "YYYY-M-D",
                                        "YYYY年M月D日", "D.M.YYYY", "D/M/YYYY", "M/D/YYYY"};
static const char *const time_forms[] = {
    "YYYYMMDDhhmmss",   "YYYYMMDD hhmmss",  "YYYYMMDD h:mm:ss", "YYYY/M/D h:mm:ss",
    "YYYY.M.D h:mm:ss", "YYYY-M-D h:mm:ss", "YYYY-M-DTh:mm:ss", "YYYY年M月D日 h:mm:ss",
    "YYYY-M-D-h.mm.ss", "YYYY-M-D h:mm",    "YYYY/M/D h:mm",    "D.M.YYYY h:mm:ss",
    "D/M/YYYY h:mm:ss", "M/D/YYYY h:mm:ss"};

struct best_cell_conversion_search {
    const struct sample             *sample;
    size_t                           column;
    struct kind_field                field;
    struct column_value_test_options options;
    struct buf                       scratch;
    struct column_value_test_result  best;
};

static void best_cell_conversion_search_fini(struct best_cell_conversion_search *t)
{
    t->scratch.n = t->scratch.cap;
    wiped_buf_fini(&t->scratch);
}

static bool has_document_or_image_extension(struct bytes text)
{
    static const char *const ends[] = {".pdf", ".ofd", ".jpg", ".jpeg", ".png", ".tif", ".tiff"};
    for (size_t i = 0; i < COUNT_OF(ends); i++) {
        const size_t n = strlen(ends[i]);
        if (text.n > n && strncasecmp((const char *)text.p + text.n - n, ends[i], n) == 0)
            return true;
    }
    return false;
}

static bool is_valid_cell_for_field(const struct best_cell_conversion_search *t,
                                    const struct conversion *c, struct bytes cell)
{
    struct arena       arena = {.p = t->scratch.p, .cap = t->scratch.cap};
    struct field_value value;
    enum cell_defect   defect = CELL_NONE;
    if (cell.n > CELL_MAX || conversion_apply(c, cell, &arena, &cell, &defect) != GZ_OK ||
        defect != CELL_NONE)
        return false;
    if (cell.n == 0) return true;
    if (t->field.type == FIELD_FILE) return has_document_or_image_extension(cell);
    return field_value_make(&t->field, cell, t->options.now, &arena, &value) == GZ_OK &&
           value.defect == CELL_NONE;
}

static struct column_value_test_result count_valid_cells(
    const struct best_cell_conversion_search *t, struct conversion c)
{
    struct column_value_test_result fit = {.conversion = c};
    c.is_rate = t->field.type == FIELD_RATE;
    if (t->options.is_spreadsheet) typed_cell_enable_lenient_parsing(&t->field, &c);
    for (size_t i = 0; i < t->sample->rows_n && fit.filled_cells < FIT_CELLS_MAX; i++) {
        const struct bytes cell = t->sample->cells[i][t->column];
        if (field_is_blank_text(cell)) continue;
        fit.filled_cells++;
        fit.valid_cells += is_valid_cell_for_field(t, &c, cell);
    }
    return fit;
}

/* Makes `c` the best cell conversion so far if it makes more of the column's cells valid. On a tie,
 * the earlier and simpler conversion stays. */
static void keep_conversion_if_more_cells_valid(struct best_cell_conversion_search *t,
                                                struct conversion                   c)
{
    const struct column_value_test_result fit = count_valid_cells(t, c);
    if (fit.valid_cells > t->best.valid_cells) t->best = fit;
}

static bool has_space_padded_cells(const struct best_cell_conversion_search *t)
{
    for (size_t i = 0; i < t->sample->rows_n; i++) {
        const struct bytes cell = t->sample->cells[i][t->column];
        if (cell.n > 0 && (cell.p[0] <= ' ' || cell.p[cell.n - 1] <= ' ')) return true;
    }
    return false;
}

static void choose_date_format(struct best_cell_conversion_search *t, const char *const *forms,
                               size_t n)
{
    const struct column_value_test_result plain = t->best;
    struct conversion                     c = plain.conversion;
    for (size_t i = 0; i < n; i++) {
        c.date = bytes_str(forms[i]);
        keep_conversion_if_more_cells_valid(t, c);
    }
    /* If day-first dates fit the column best, but month-first dates (`c`) fit just as many cells,
     * the order of day and month is ambiguous. */
    if (!bytes_eq(t->best.conversion.date, bytes_str(forms[n - 2])) ||
        count_valid_cells(t, c).valid_cells < t->best.valid_cells)
        return;
    t->best = plain;
    t->best.ambiguity = FIT_DAY_ORDER;
}

static void choose_time_format(struct best_cell_conversion_search *t)
{
    choose_date_format(t, time_forms, COUNT_OF(time_forms));
    if (column_values_mostly_fit_field(&t->best)) return;
    const struct column_value_test_result as_time = t->best;
    t->field.type = FIELD_DATE;
    t->best = count_valid_cells(t, (struct conversion){.trim = true});
    choose_date_format(t, day_forms, COUNT_OF(day_forms));
    const bool is_day = column_values_mostly_fit_field(&t->best);
    t->best = as_time;
    if (is_day) t->best.ambiguity = FIT_DATE_WITHOUT_TIME;
}

static void detect_amount_unit_and_separators(struct best_cell_conversion_search *t)
{
    struct conversion c = t->best.conversion;
    c.fen = t->options.amounts_may_be_fen;
    t->best = count_valid_cells(t, c);
    c.thousands = true;
    keep_conversion_if_more_cells_valid(t, c);
    if (c.fen && t->best.valid_cells > 0) t->best.ambiguity = FIT_FEN_OR_YUAN;
}

/* Treats a column whose rates are all below 1 as fractions, since no bank lends at under 1% a
 * year. */
static void detect_rates_written_as_fractions(struct best_cell_conversion_search *t)
{
    struct conversion c = t->best.conversion;
    size_t            below_one = 0;
    for (size_t i = 0; i < t->sample->rows_n; i++) {
        const struct bytes cell = t->sample->cells[i][t->column];
        if (cell.n > 0 && (cell.p[0] != '0' || bytes_find(cell, '%') < cell.n)) return;
        below_one += cell.n > 0;
    }
    if (below_one == 0) return;
    c.rate = RATE_FRACTION;
    t->best = count_valid_cells(t, c);
    t->best.ambiguity = FIT_FRACTION;
}

enum gz_err column_test_values_against_field(const struct sample *s, size_t column,
                                             const struct kind_field         *f,
                                             struct column_value_test_options o,
                                             struct column_value_test_result *out)
{
    DEFER(best_cell_conversion_search_fini) struct best_cell_conversion_search t = {
        .sample = s, .column = column, .field = *f, .options = o};
    TRY(buf_reserve(&t.scratch, ROOM));
    struct conversion c = {.trim = !o.is_spreadsheet && has_space_padded_cells(&t)};
    t.best = count_valid_cells(&t, c);
    c.half_width = f->type != FIELD_TEXT && f->type != FIELD_FILE;
    keep_conversion_if_more_cells_valid(&t, c);
    if (f->type == FIELD_DATE) choose_date_format(&t, day_forms, COUNT_OF(day_forms));
    if (f->type == FIELD_TIME) choose_time_format(&t);
    if (f->type == FIELD_MONEY) detect_amount_unit_and_separators(&t);
    if (f->type == FIELD_RATE) detect_rates_written_as_fractions(&t);
    if (f->type == FIELD_ENUM && t.best.valid_cells < t.best.filled_cells)
        t.best.ambiguity = FIT_UNKNOWN_CODES;
    *out = t.best;
    return GZ_OK;
}

bool column_values_mostly_fit_field(const struct column_value_test_result *fit)
{
    return 2 * fit->valid_cells >= fit->filled_cells || fit->ambiguity == FIT_DAY_ORDER ||
           fit->ambiguity == FIT_DATE_WITHOUT_TIME;
}

enum gz_err column_holds_only_dates(const struct sample *s, size_t column, struct time now,
                                    bool *out)
{
    static const struct kind_field  day = {.type = FIELD_DATE};
    struct column_value_test_result fit;
    TRY(column_test_values_against_field(
        s, column, &day, (struct column_value_test_options){.now = now, .is_spreadsheet = true},
        &fit));
    *out = fit.filled_cells > 0 && column_values_mostly_fit_field(&fit);
    return GZ_OK;
}

enum gz_err column_test_values_as_times_of_day(const struct sample *s, size_t column,
                                               struct column_value_test_result *out)
{
    DEFER(best_cell_conversion_search_fini) struct best_cell_conversion_search t = {
        .sample = s, .column = column, .field = {.type = FIELD_TEXT, .max = CELL_MAX}};
    size_t longest = 0, colons = 0;
    TRY(buf_reserve(&t.scratch, ROOM));
    for (size_t i = 0; i < s->rows_n; i++) {
        const struct bytes cell = s->cells[i][column];
        longest = cell.n > longest ? cell.n : longest;
        colons += bytes_find(cell, ':') < cell.n;
    }
    const enum clock_form form = colons > 0                 ? CLOCK_COLONS
                                 : longest > strlen("hhmm") ? CLOCK_HHMMSS
                                                            : CLOCK_HHMM;
    *out = count_valid_cells(
        &t, (struct conversion){.trim = has_space_padded_cells(&t), .clock = form});
    if (form == CLOCK_HHMM) out->ambiguity = FIT_TIME_FORMAT;
    return GZ_OK;
}

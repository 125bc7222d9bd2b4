#include "app/evidence/batch_report.h"

#include <stdio.h>
#include <string.h>

#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/raw_batch_rows.h"
#include "intake/header_text.h"
#include "intake/workbook.h"

enum { DAY_MS = 24 * 60 * 60 * 1000, ABOUT_SIZE = 48 };

void batch_report_fini(struct batch_report *r)
{
    json_decref(r->rows);
    json_decref(r->noticed);
    json_decref(r->reading);
    r->rows = r->noticed = r->reading = NULL;
}

/* --- collecting errors and warnings ----------------------------------------------------------- */

/* Returns the report's row for this line of the batch file, and adds it if needed. NULL: the row
 * limit is reached. */
static json_t *find_or_add_report_row(json_t *rows, unsigned line_number)
{
    const size_t n = json_array_size(rows);
    json_t      *last = json_array_get(rows, n - 1);
    if (n > 0 && json_member_int(last, "line") == line_number) return last;
    if (n == REPORT_ROWS_MAX) return NULL;
    last = json_pack("{s:i, s:[]}", "line", (int)line_number, "defects");
    return json_array_append_new(rows, last) == 0 ? last : NULL;
}

static enum gz_err add_error_to_report_row(json_t **rows, const struct intake_defect *d)
{
    if (*rows == NULL) *rows = json_array();
    if (*rows == NULL) return GZ_MEMORY;
    json_t *row = find_or_add_report_row(*rows, d->line);
    if (row == NULL) return GZ_OK;
    json_t *defects = json_object_get(row, "defects");
    return json_append(defects, json_pack("{s:o, s:s, s:s}", "column", json_of_bytes(d->column),
                                          "code", d->code, "says", d->hint));
}

enum gz_err batch_report_defect(struct batch_report *r, const struct intake_defect *d)
{
    return add_error_to_report_row(&r->rows, d);
}

enum gz_err batch_report_notice(struct batch_report *r, const struct intake_defect *n)
{
    return add_error_to_report_row(&r->noticed, n);
}

/* --- copying the cells of faulty rows from the batch file into the report --------------------- */

static enum gz_err add_row_cells_to_json(json_t *object, const char *key,
                                         const struct raw_batch_row *row)
{
    json_t *cells = json_array();
    TRY(json_put(object, key, cells));
    for (size_t i = 0; i < row->n; i++) TRY(json_append(cells, json_of_bytes(row->cells[i])));
    return GZ_OK;
}

/* Whether a header cell of the batch file names this column. The cell may also have a unit or an
 * asterisk, which the configured column name lacks. */
static bool header_matches_column(struct bytes header, const char *column)
{
    const struct bytes name = bytes_str(column);
    return header_text_is(header, name) || header_text_is(header_text_read(header).name, name);
}

/* Sets each error's "cell" to the index of the column that the error names, or to null. */
static enum gz_err set_error_cell_indexes(json_t *row, const struct raw_batch_row *columns)
{
    JSON_EACH(defect, json_object_get(row, "defects")) {
        const char *column = json_string_value(json_object_get(defect, "column"));
        size_t      i = 0;
        while (i < columns->n && (column == NULL || column[0] == 0 ||
                                  !header_matches_column(columns->cells[i], column)))
            i++;
        TRY(json_put(defect, "cell", i < columns->n ? json_integer((json_int_t)i) : json_null()));
    }
    return GZ_OK;
}

/* --- writing the rejected rows to a spreadsheet that can be corrected ------------------------- */

static bool cell_has_error(const json_t *row, size_t cell)
{
    JSON_EACH(defect, json_object_get(row, "defects")) {
        const json_t *place = json_object_get(defect, "cell");
        if (json_is_integer(place) && json_integer_value(place) == (json_int_t)cell) return true;
    }
    return false;
}

static enum gz_err add_error_note_cell(struct buf *sheet, const json_t *row, const char *suffix)
{
    DEFER(buf_fini) struct buf note = {0};
    size_t                     at;
    const json_t              *defect;
    json_array_foreach(json_object_get(row, "defects"), at, defect) {
        const char *column = json_string_value(json_object_get(defect, "column"));
        const char *message = json_string_value(json_object_get(defect, "says"));
        if (at > 0) TRY(buf_add_str(&note, "；"));
        TRY(buf_add_all(&note, column, column[0] == 0 ? "" : "：", message));
    }
    TRY(buf_add_str(&note, suffix));
    return workbook_add_cell(sheet, buf_bytes(&note), WORKBOOK_NOTE);
}

/* Writes a rejected row and its error note to the spreadsheet. If the row has the wrong number of
 * cells, the note is placed beyond the usual note column, so that uploading the row unrepaired
 * fails again. */
static enum gz_err write_rejected_row_to_sheet(struct buf *sheet, const json_t *row,
                                               const struct raw_batch_row *source_row,
                                               size_t                      columns_n)
{
    const bool fits = source_row->n == columns_n;
    size_t     end = source_row->n > columns_n ? source_row->n : columns_n;
    for (size_t i = 0; i < source_row->n; i++)
        TRY(workbook_add_cell(sheet, source_row->cells[i],
                              cell_has_error(row, i) ? WORKBOOK_INVALID : WORKBOOK_PLAIN));
    end += !fits;
    for (size_t i = source_row->n; i < end; i++)
        TRY(workbook_add_cell(sheet, (struct bytes){0}, WORKBOOK_PLAIN));
    TRY(add_error_note_cell(sheet, row, fits ? "" : "。各列对齐后，请删去这一格"));
    return workbook_end_row(sheet);
}

static enum gz_err write_sheet_header_row(struct buf *sheet, const struct raw_batch_row *columns)
{
    TRY(workbook_begin_sheet(sheet, columns->n + 1));
    for (size_t i = 0; i < columns->n; i++)
        TRY(workbook_add_cell(sheet, columns->cells[i], WORKBOOK_HEADER));
    TRY(workbook_add_cell(sheet, BYTES_LIT(REPORT_NOTE), WORKBOOK_NOTE));
    return workbook_end_row(sheet);
}

/* Copies the cells of each rejected or warned row from the batch file into the report. Also writes
 * the row to the spreadsheet `sheet`, unless that is NULL. Rows beyond the size limit are
 * dropped. */
static enum gz_err copy_source_cells_to_report_rows(json_t *rows, struct raw_batch_row_reader *file,
                                                    const struct raw_batch_row *columns,
                                                    struct buf                 *sheet)
{
    size_t  at;
    json_t *row;
    json_array_foreach(rows, at, row) {
        const struct raw_batch_row *found;
        const json_int_t            line = json_member_int(row, "line");
        if (sheet != NULL && sheet->n > REPORT_SIZE_MAX) break;
        const enum gz_err e = raw_batch_rows_find_by_line(file, (unsigned)line, &found);
        if (e == GZ_MISSING) break;
        TRY(e);
        TRY(add_row_cells_to_json(row, "cells", found));
        TRY(set_error_cell_indexes(row, columns));
        if (sheet != NULL) TRY(write_rejected_row_to_sheet(sheet, row, found, columns->n));
    }
    while (json_array_size(rows) > at) (void)json_array_remove(rows, json_array_size(rows) - 1);
    return GZ_OK;
}

static enum gz_err add_control_totals(const struct batch_report *r, json_t *out)
{
    char sum[MONEY_TEXT_SIZE];
    if (!r->has_control) return GZ_OK;
    json_t *control = json_pack("{s:I, s:s?}", "rows", (json_int_t)r->control.rows, "sum",
                                r->control.has_sum ? money_encode(r->control.sum, sum) : NULL);
    return json_put(out, "control", control);
}

static enum gz_err add_rejected_rows_to_report(const struct batch_report *r,
                                               const struct mapping *m, struct bytes content,
                                               json_t *out, struct buf *workbook)
{
    DEFER(wiped_buf_fini) struct buf                         sheet = {0};
    DEFER(raw_batch_rows_close) struct raw_batch_row_reader *file = NULL;
    const struct raw_batch_row                              *columns;
    if (json_array_size(r->rows) == 0) return GZ_OK;
    TRY(raw_batch_rows_open(m, content, &file, &columns));
    TRY(add_row_cells_to_json(out, "columns", columns));
    TRY(write_sheet_header_row(&sheet, columns));
    TRY(copy_source_cells_to_report_rows(r->rows, file, columns, &sheet));
    TRY(workbook_write_xlsx(&sheet, (struct workbook_write_options){.sheet_name = "待改"},
                            workbook));
    return json_object_set(out, "rows", r->rows) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err add_warned_rows_to_report(const struct batch_report *r, const struct mapping *m,
                                             struct bytes content, json_t *out)
{
    DEFER(raw_batch_rows_close) struct raw_batch_row_reader *file = NULL;
    const struct raw_batch_row                              *columns;
    if (json_array_size(r->noticed) == 0) return GZ_OK;
    TRY(raw_batch_rows_open(m, content, &file, &columns));
    TRY(add_row_cells_to_json(out, "columns", columns));
    TRY(copy_source_cells_to_report_rows(r->noticed, file, columns, NULL));
    return json_object_set(out, "noticed", r->noticed) == 0 ? GZ_OK : GZ_MEMORY;
}

/* --- encrypting and storing the report on a batch file ---------------------------------------- */

static struct bytes report_encryption_context(int64_t delivery_id, const char *part_name,
                                              char text[ABOUT_SIZE])
{
    (void)snprintf(text, ABOUT_SIZE, "delivery %lld %s", (long long)delivery_id, part_name);
    return bytes_str(text);
}

static enum gz_err encrypt_batch_report(const struct bank *bank, struct db *db,
                                        const struct delivery *d, struct bytes text,
                                        struct bytes file)
{
    DEFER(vault_key_fini) struct vault_key key;
    DEFER(buf_fini) struct buf             sealed_text = {0}, sealed_file = {0};
    uint8_t                                wrapped[VAULT_WRAPPED_SIZE];
    char                                   name[ABOUT_SIZE];
    TRY(vault_key_make(bank->identity, report_encryption_context(d->id, "key", name), &key,
                       wrapped));
    TRY(vault_seal(&key, report_encryption_context(d->id, "text", name), text, &sealed_text));
    TRY(vault_seal(&key, report_encryption_context(d->id, "file", name), file, &sealed_file));
    const struct batch_file_error_report report = {.delivery_id = d->id,
                                                   .expires_ms =
                                                       d->ended_ms + REPORT_DAYS * (int64_t)DAY_MS,
                                                   .wrapped_key = BYTES_OF(wrapped),
                                                   .text = buf_bytes(&sealed_text),
                                                   .bad_rows_file = buf_bytes(&sealed_file)};
    return batch_file_delivery_add_error_report(db, &report);
}

enum gz_err batch_report_store(const struct batch_report *r, const struct bank *bank, struct db *db,
                               const struct mapping *m, struct bytes content,
                               const struct delivery *d)
{
    DEFER(wiped_buf_fini) struct buf text = {0}, workbook = {0};
    DEFER(json_unref) json_t        *out =
        json_pack("{s:[], s:[], s:[], s:n}", "columns", "rows", "noticed", "control");
    if (out == NULL) return GZ_MEMORY;
    if (r->reading != NULL && json_object_set(out, "read_as", r->reading) != 0) return GZ_MEMORY;
    TRY(add_control_totals(r, out));
    TRY(add_rejected_rows_to_report(r, m, content, out, &workbook));
    TRY(add_warned_rows_to_report(r, m, content, out));
    const size_t n = json_dumpb(out, NULL, 0, JSON_COMPACT);
    TRY(buf_reserve(&text, n));
    text.n = json_dumpb(out, (char *)text.p, n, JSON_COMPACT);
    return encrypt_batch_report(bank, db, d, buf_bytes(&text), buf_bytes(&workbook));
}

/* --- reading a stored report ------------------------------------------------------------------ */

static enum gz_err decrypt_batch_report(const struct bank *bank, struct db *db, int64_t id,
                                        const char *part_name, int64_t *until_ms, struct buf *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    DEFER(vault_key_fini) struct vault_key key;
    DEFER(buf_fini) struct buf             sealed = {0};
    const bool                             is_text = strcmp(part_name, "text") == 0;
    struct batch_file_error_report         report;
    uint8_t                                wrapped[DELIVERY_KEY_MAX];
    char                                   name[ABOUT_SIZE];
    TRY(batch_file_delivery_get_error_report(db, id, &report, wrapped, is_text ? &sealed : NULL,
                                             is_text ? NULL : &sealed));
    const struct time now = clock_now();
    if (report.expires_ms <= now.s * 1000) return GZ_MISSING;
    *until_ms = report.expires_ms;
    TRY(vault_key_unwrap(bank->identity, report_encryption_context(id, "key", name),
                         report.wrapped_key, &key));
    return vault_unseal(&key, report_encryption_context(id, part_name, name), buf_bytes(&sealed),
                        out);
}

enum gz_err batch_report_read(const struct bank *bank, struct db *db, int64_t delivery_id,
                              int64_t *until_ms, json_t **out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(decrypt_batch_report(bank, db, delivery_id, "text", until_ms, &text));
    *out = json_loadb((const char *)text.p, text.n, JSON_ALLOW_NUL, NULL);
    return *out == NULL ? GZ_CORRUPT : GZ_OK;
}

enum gz_err batch_report_rejected_workbook(const struct bank *bank, struct db *db,
                                           int64_t delivery_id, struct buf *out)
{
    int64_t until_ms;
    return decrypt_batch_report(bank, db, delivery_id, "file", &until_ms, out);
}

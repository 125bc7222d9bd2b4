#include "api/table_export.h"

#include <stdlib.h>

#include "app/audit_note.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "document/spreadsheet.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { LIST_NAME_MAX = 60, LIST_LINE_MAX = 256 * 1024, LIST_BODY_MAX = 128 * 1024 * 1024 };
#define LIST_TOO_LARGE "清单超过 100 万行或 128 MB，或单项内容过长：请缩小筛选范围后分次导出"
#define LIST_MALFORMED "清单内容不完整：请刷新页面后重试"

enum gz_err export_append_attribution_text(const struct page_call *call, struct buf *out)
{
    char at[TIME_TEXT_SIZE];
    (void)time_encode(call->now, BEIJING_MINUTES, at);
    return buf_addf(out, "导出人：%s（%s）；导出时间：%.10s %.8s；导出编号：%s", call->who.person,
                    call->who.name, at, strchr(at, 'T') + 1, call->request->id);
}

size_t list_row_limit(const struct page_call *call, size_t default_limit)
{
    const char *rows = http_query(call->request, "rows");
    return rows != NULL && strcmp(rows, "all") == 0 ? INT32_MAX : default_limit;
}

static enum gz_err explain_table_export_error(enum gz_err e, struct buf *why)
{
    if (e == GZ_MALFORMED) TRY(buf_add_str(why, LIST_MALFORMED));
    if (e == GZ_LIMIT) TRY(buf_add_str(why, LIST_TOO_LARGE));
    if (e == GZ_IO) TRY(buf_add_str(why, "服务器的临时目录已满或不可写：请联系运维人员"));
    return e;
}

/* Validates the list's name and row count and notes them for the audit log. The filter is not
 * logged, because it may hold a customer's name. */
static enum gz_err audit_table_export(const json_t *list, size_t *rows_n)
{
    const struct bytes name = json_member_bytes(list, "name");
    const json_t      *count = json_object_get(list, "count");
    if (name.n == 0 || name.n > LIST_NAME_MAX) return GZ_MALFORMED;
    if (!json_is_integer(count) || json_integer_value(count) < 0) return GZ_MALFORMED;
    *rows_n = (size_t)json_integer_value(count);
    if (*rows_n > SPREADSHEET_ROWS_MAX) return GZ_LIMIT;
    audit_note_add_accessed_object(name);
    audit_note_set_number_of_items_listed(*rows_n);
    return GZ_OK;
}

static enum gz_err post_record_printout_in_audit_log(void *, struct page_call *call,
                                                     json_t **answer)
{
    DEFER(buf_fini) struct buf stamp = {0};
    size_t                     rows_n;
    TRY(explain_table_export_error(audit_table_export(call->body, &rows_n), &call->why));
    TRY(export_append_attribution_text(call, &stamp));
    return json_assign_or_fail_if_null(answer, json_pack("{ss%}", "stamp", stamp.p, stamp.n));
}

const struct page_route list_print_route = {"POST /api/lists/print",
                                            post_record_printout_in_audit_log};

/* --- exporting a list as an Excel file -------------------------------------------------------- */

struct table_xlsx_export {
    struct buf          attribution_text, partial_line;
    /* The spreadsheet being written; NULL until the table's header line has arrived. */
    struct spreadsheet *sheet;
    size_t              columns_n, rows_left;
    bool                awaits_total;
};

static enum gz_err read_column_type(const json_t *column, enum spreadsheet_column_type *type)
{
    static const char *const names[SPREADSHEET_TYPES] = {"text", "number", "money", "date"};
    for (*type = 0; *type < SPREADSHEET_TYPES; ++*type)
        if (json_member_is(column, "type", names[*type])) return GZ_OK;
    return GZ_MALFORMED;
}

static enum gz_err parse_table_header(struct table_xlsx_export *f, const json_t *list)
{
    const json_t              *columns = json_object_get(list, "columns");
    struct spreadsheet_heading head = {.title = json_member_bytes(list, "title"),
                                       .subtitle = buf_bytes(&f->attribution_text),
                                       .columns_n = json_array_size(columns)};
    TRY(audit_table_export(list, &f->rows_left));
    if (head.columns_n == 0 || head.columns_n > SPREADSHEET_COLUMNS_MAX) return GZ_MALFORMED;
    for (size_t i = 0; i < head.columns_n; i++) {
        head.columns[i].name = json_member_bytes(json_array_get(columns, i), "name");
        TRY(read_column_type(json_array_get(columns, i), &head.columns[i].type));
    }
    f->columns_n = head.columns_n;
    f->awaits_total = json_member_bool(list, "has_total");
    return spreadsheet_begin(&head, &f->sheet);
}

static enum gz_err parse_table_row(struct table_xlsx_export *f, const json_t *row)
{
    struct bytes cells[SPREADSHEET_COLUMNS_MAX];
    if (f->rows_left == 0 && !f->awaits_total) return GZ_MALFORMED;
    if (json_array_size(row) != f->columns_n) return GZ_MALFORMED;
    for (size_t i = 0; i < f->columns_n; i++) {
        const char *text = json_string_value(json_array_get(row, i));
        if (text == NULL) return GZ_MALFORMED;
        cells[i] = bytes_str(text);
    }
    if (f->rows_left == 0) {
        f->awaits_total = false;
        return spreadsheet_add_totals_row(f->sheet, cells);
    }
    f->rows_left--;
    return spreadsheet_add_row(f->sheet, cells);
}

static enum gz_err parse_ndjson_table_lines(struct table_xlsx_export *f, struct bytes chunk)
{
    for (struct bytes end; bytes_take_line(&chunk, &end); f->partial_line.n = 0) {
        TRY(buf_add(&f->partial_line, end));
        DEFER(json_unref) json_t *line = json_parse(buf_bytes(&f->partial_line));
        TRY(f->sheet == NULL ? parse_table_header(f, line) : parse_table_row(f, line));
    }
    return f->partial_line.n + chunk.n > LIST_LINE_MAX ? GZ_LIMIT
                                                       : buf_add(&f->partial_line, chunk);
}

static enum gz_err begin_table_export(void *, struct page_call *call, void **state)
{
    struct table_xlsx_export *f = *state = calloc(1, sizeof *f);
    return f == NULL ? GZ_MEMORY : export_append_attribution_text(call, &f->attribution_text);
}

static enum gz_err add_table_export_chunk(void *state, struct bytes chunk, struct buf *why)
{
    return explain_table_export_error(parse_ndjson_table_lines(state, chunk), why);
}

static enum gz_err reply_with_table_xlsx(void *state, struct http_reply *reply, struct buf *why)
{
    struct table_xlsx_export *f = state;
    const bool                is_whole =
        f->sheet != NULL && f->rows_left == 0 && !f->awaits_total && f->partial_line.n == 0;
    TRY(explain_table_export_error(
        is_whole ? spreadsheet_finish_to_buffer(f->sheet, &reply->body) : GZ_MALFORMED, why));
    reply->content_type = SPREADSHEET_MEDIA_TYPE;
    reply->status = 200;
    return GZ_OK;
}

static void free_table_export(void *state)
{
    struct table_xlsx_export *f = state;
    spreadsheet_free(&f->sheet);
    buf_fini(&f->attribution_text);
    wiped_buf_fini(&f->partial_line);
    free(f);
}

const struct streamed_upload_endpoint list_file_upload = {.path = "/api/lists/file",
                                                          .body_max = LIST_BODY_MAX,
                                                          .too_large_message = LIST_TOO_LARGE,
                                                          .open = begin_table_export,
                                                          .add_chunk = add_table_export_chunk,
                                                          .reply = reply_with_table_xlsx,
                                                          .close = free_table_export};

#include "api/evidence/batch_upload_page.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/content_disposition.h"
#include "app/evidence/batch_report.h"
#include "app/evidence/detect_batch_type_by_name.h"
#include "base/heap_cleanup.h"
#include "base/text.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/turn.h"

void batch_upload_page_init(struct batch_upload_page_context *p)
{
    pthread_mutex_init(&p->submit_lock, NULL);
}

static enum gz_err refuse_with_message(struct buf *why, enum gz_err e, const char *message)
{
    why->n = 0;
    TRY(buf_add_str(why, message));
    return e;
}

static enum gz_err parse_optional_number(const char *text, uint64_t *out)
{
    *out = 0;
    return text == NULL ? GZ_OK : text_to_u64(bytes_str(text), INT64_MAX, out);
}

/* The evidence store and the database session used by one request. */
struct batch_upload_request_context {
    const struct bank *bank;
    struct db         *db;
};

/* --- listing uploaded batch files ------------------------------------------------------------- */

/* Returns the field mapping for an uploaded file's rows, or NULL if no mapping matches the name of
 * the original file. */
static const struct mapping *field_mapping_of_upload(const struct batch_upload_request_context *p,
                                                     const struct delivery                     *d)
{
    struct delivery first;
    if (delivery_origin(p->db, d, &first) != GZ_OK) return NULL;
    return catalog_mapping(p->bank->catalog, first.name);
}

static json_t *record_kind_label_json(const struct mapping *m)
{
    if (m == NULL) return json_null();
    return json_stringn((const char *)m->kind->label.p, m->kind->label.n);
}

static json_t *uploaded_batch_json(const struct batch_upload_request_context *p,
                                   const struct delivery                     *d)
{
    const struct batch *b = &d->batch;
    return JSON_OBJECT_OF(
        PUT("id", d->id), PUT("name", d->name),
        PUT("kind", record_kind_label_json(field_mapping_of_upload(p, d))),
        PUT("door", batch_file_delivery_channel_name(d->door)), PUT("person", d->person),
        PUT("state", batch_file_delivery_state_name(d->state)),
        PUT("given_at", json_of_epoch_ms_or_null(d->given_ms)),
        PUT("ended_at", json_of_epoch_ms_or_null(d->ended_ms)), PUT("lines", d->lines),
        PUT("rows", b->rows), PUT("accepted", b->accepted), PUT("repeated", b->repeated),
        PUT("conflicts", b->conflicts), PUT("refused", b->refused), PUT("reason", d->reason),
        PUT("mends", d->mends));
}

struct batch_list_builder {
    const struct batch_upload_request_context *context;
    json_t                                    *list;
};

static enum gz_err add_uploaded_batch_to_list(void *ctx, const struct delivery *d)
{
    const struct batch_list_builder *l = ctx;
    return json_append(l->list, uploaded_batch_json(l->context, d));
}

/* Returns the name prefix of the upload folders that the caller may see; empty means all folders.
 * An uploaded file may name customers of any sub-branch. So only staff with access to the whole
 * branch see all uploads, and others see their own. */
static struct bytes upload_folder_prefix_visible_to_user(const struct page_call *call,
                                                         char prefix_buffer[UPLOAD_PREFIX_SIZE])
{
    const bool is_all =
        permission_target_is_in_scope(&call->permit, &(struct permission_target){0});
    return is_all ? (struct bytes){0} : batch_upload_folder_prefix(call->who.id, prefix_buffer);
}

static enum gz_err get_uploaded_batches(void *ctx, struct page_call *call, json_t **answer)
{
    struct batch_upload_page_context *p = ctx;
    uint64_t                          before;
    char                              own[UPLOAD_PREFIX_SIZE];
    if (parse_optional_number(http_query(call->request, "before"), &before) != GZ_OK)
        return refuse_with_message(&call->why, GZ_MALFORMED, "before 须为批次编号");
    DB_SESSION(db, p->bank->pool);
    const struct batch_upload_request_context v = {p->bank, db};
    DEFER(json_unref) json_t                 *list = json_array();
    struct batch_list_builder                 l = {&v, list};
    TRY(batch_file_delivery_list(db, upload_folder_prefix_visible_to_user(call, own),
                                 (int64_t)before, add_uploaded_batch_to_list, &l));
    *answer = json_pack("{s:O, s:b}", "batches", list, "has_more",
                        json_array_size(list) == DELIVERY_PAGE);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

/* Lists the file name prefixes that the bank recognises, to help a user whose file is not
 * recognised. */
static enum gz_err get_known_file_name_prefixes(void *ctx, struct page_call *, json_t **answer)
{
    const struct batch_upload_page_context *p = ctx;
    const struct catalog                   *c = p->bank->catalog;
    json_t                                 *list = json_array();
    for (size_t i = 0; i < catalog_count_mappings(c); i++) {
        const struct mapping *m = catalog_mapping_at(c, i);
        json_array_append_new(list, json_pack("{s:s%, s:s%}", "begins", m->file.p, m->file.n,
                                              "kind", m->kind->label.p, m->kind->label.n));
    }
    return json_assign_or_fail_if_null(answer, json_pack("{s:o}", "names", list));
}

static enum gz_err post_detect_batch_types_by_file_name(void *ctx, struct page_call *call,
                                                        json_t **answer)
{
    const struct batch_upload_page_context *p = ctx;
    const json_t                           *names = json_object_get(call->body, "names");
    json_t                                 *files = NULL;
    char                                    own[UPLOAD_PREFIX_SIZE];
    DB_SESSION(db, p->bank->pool);
    const enum gz_err e =
        json_array_size(names) == 0 || json_array_size(names) > UPLOAD_BATCHES_MAX
            ? GZ_MALFORMED
            : batch_types_detect_by_name(p->bank, db, names,
                                         upload_folder_prefix_visible_to_user(call, own), &files);
    if (e == GZ_MALFORMED)
        return refuse_with_message(&call->why, e, "每次可提交 1 至 1000 个批量文件");
    TRY(e);
    return json_assign_or_fail_if_null(answer, json_pack("{s:o}", "files", files));
}

/* --- the details and rejected rows of one batch file ------------------------------------------ */

static bool is_xlsx_file_name(const char *name)
{
    const char *dot = strrchr(name, '.');
    return dot != NULL && strcasecmp(dot, ".xlsx") == 0;
}

static enum gz_err add_file_format_details(const struct mapping *m, const char *name,
                                           json_t *answer)
{
    if (m == NULL) return GZ_OK;
    const char               *text = m->charset == CHARSET_UTF8 ? "UTF-8" : "GB 18030";
    DEFER(json_unref) json_t *facts =
        json_pack("{s:s%, s:s}", "source", m->source.p, m->source.n, "charset",
                  is_xlsx_file_name(name) ? "Excel 工作簿" : text);
    return facts != NULL && json_object_update(answer, facts) == 0 ? GZ_OK : GZ_MEMORY;
}

/* Adds the summary of the batch's report: how many rejected rows are kept and until when, the
 * file's control totals, and how the file was interpreted ("read_as", absent in older reports). */
static enum gz_err add_batch_report_summary(const struct batch_upload_request_context *p,
                                            int64_t id, json_t *answer)
{
    DEFER(json_unref) json_t *report = NULL;
    int64_t                   until_ms = 0;
    const enum gz_err         e = batch_report_read(p->bank, p->db, id, &until_ms, &report);
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    DEFER(json_unref) json_t *facts = json_pack(
        "{s:o, s:I, s:I, s:O, s:O?}", "kept_until", json_of_epoch_ms_or_null(until_ms), "kept",
        (json_int_t)json_array_size(json_object_get(report, "rows")), "noticed",
        (json_int_t)json_array_size(json_object_get(report, "noticed")), "control",
        json_object_get(report, "control"), "read_as", json_object_get(report, "read_as"));
    return facts != NULL && json_object_update(answer, facts) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err build_batch_details_json(const struct batch_upload_request_context *p,
                                            const struct delivery *d, json_t **answer)
{
    uint64_t                  waiting = 0;
    DEFER(json_unref) json_t *out = uploaded_batch_json(p, d);
    if (d->batch.id != 0) TRY(batch_count_records_not_cosigned(p->db, d->batch.id, &waiting));
    TRY(json_put(out, "unpublished", json_integer((json_int_t)waiting)));
    TRY(add_file_format_details(field_mapping_of_upload(p, d), d->name, out));
    TRY(add_batch_report_summary(p, d->id, out));
    *answer = json_incref(out);
    return GZ_OK;
}

/* Returns one page of rows from an uploaded batch's report. `list_name` is "rows" for the rejected
 * rows, or "noticed" for the rows with warnings, which older reports lack. */
static enum gz_err get_batch_report_rows(const struct batch_upload_request_context *p,
                                         struct page_call *call, int64_t id, const char *list_name,
                                         json_t **answer)
{
    DEFER(json_unref) json_t *report = NULL, *page = json_array();
    int64_t                   until_ms;
    uint64_t                  from;
    if (parse_optional_number(http_query(call->request, "from"), &from) != GZ_OK)
        return refuse_with_message(&call->why, GZ_MALFORMED, "from 须为数字");
    const enum gz_err e = batch_report_read(p->bank, p->db, id, &until_ms, &report);
    if (e == GZ_MISSING) return refuse_with_message(&call->why, e, "本批次未接收的行已删除");
    TRY(e);
    const json_t *rows = json_object_get(report, list_name);
    for (size_t i = from; i < json_array_size(rows) && i < from + INTAKE_PAGE_ROWS; i++)
        if (json_array_append(page, json_array_get(rows, i)) != 0) return GZ_MEMORY;
    *answer = json_pack("{s:O, s:O}", "columns", json_object_get(report, "columns"), "rows", page);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

/* Adds the header that names the download of rejected rows. The name is the uploaded file's with
 * the suffix 待改 (to be corrected), as in repayment_1-待改.xlsx. */
static enum gz_err add_file_name_header_for_rejected_rows(const char *name, struct buf *headers)
{
    const char                *dot = strrchr(name, '.');
    const size_t               stem = dot == NULL ? strlen(name) : (size_t)(dot - name);
    DEFER(buf_fini) struct buf text = {0};
    TRY(buf_addf(&text, "%.*s-待改.xlsx", (int)stem, name));
    return content_disposition_add_header(buf_bytes(&text), headers);
}

static enum gz_err send_rejected_rows_xlsx(const struct batch_upload_request_context *p,
                                           struct page_call *call, const struct delivery *d)
{
    const enum gz_err e = batch_report_rejected_workbook(p->bank, p->db, d->id, &call->reply->body);
    if (e == GZ_MISSING) return refuse_with_message(&call->why, e, "本批次未接收的行已删除");
    TRY(e);
    TRY(add_file_name_header_for_rejected_rows(d->name, &call->reply->fields));
    call->reply->status = 200;
    call->reply->content_type = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
    return GZ_OK;
}

/* Loads the upload that the path names. GZ_MISSING also if it is outside the caller's access
 * scope. */
static enum gz_err find_uploaded_batch(struct db *db, struct page_call *call, struct delivery *out)
{
    uint64_t id;
    if (text_to_u64(call->path_values[0], INT64_MAX, &id) != GZ_OK) return GZ_MISSING;
    enum gz_err e = batch_file_delivery_get(db, (int64_t)id, out);
    if (e == GZ_OK && !permission_target_is_in_scope(
                          &call->permit, &(struct permission_target){
                                             .owner = batch_upload_folder_owner_id(out->folder)}))
        e = GZ_MISSING;
    return e == GZ_MISSING ? refuse_with_message(&call->why, e, "批次不存在") : e;
}

enum batch_report_part {
    BATCH_PART_DETAILS,
    BATCH_PART_REJECTED_ROWS,
    BATCH_PART_WARNING_ROWS,
    BATCH_PART_REJECTED_XLSX
};

static enum gz_err get_batch_details_or_report_rows(const struct batch_upload_page_context *p,
                                                    struct page_call                       *call,
                                                    enum batch_report_part resource,
                                                    json_t               **answer)
{
    struct delivery d;
    DB_SESSION(db, p->bank->pool);
    const struct batch_upload_request_context v = {p->bank, db};
    TRY(find_uploaded_batch(db, call, &d));
    if (resource == BATCH_PART_DETAILS) return build_batch_details_json(&v, &d, answer);
    if (resource == BATCH_PART_REJECTED_XLSX) return send_rejected_rows_xlsx(&v, call, &d);
    return get_batch_report_rows(&v, call, d.id,
                                 resource == BATCH_PART_REJECTED_ROWS ? "rows" : "noticed", answer);
}

static enum gz_err get_batch_details(void *ctx, struct page_call *call, json_t **answer)
{
    return get_batch_details_or_report_rows(ctx, call, BATCH_PART_DETAILS, answer);
}

static enum gz_err get_rejected_rows(void *ctx, struct page_call *call, json_t **answer)
{
    return get_batch_details_or_report_rows(ctx, call, BATCH_PART_REJECTED_ROWS, answer);
}

static enum gz_err get_rows_with_warnings(void *ctx, struct page_call *call, json_t **answer)
{
    return get_batch_details_or_report_rows(ctx, call, BATCH_PART_WARNING_ROWS, answer);
}

static enum gz_err get_rejected_rows_xlsx(void *ctx, struct page_call *call, json_t **answer)
{
    return get_batch_details_or_report_rows(ctx, call, BATCH_PART_REJECTED_XLSX, answer);
}

/* --- receiving uploaded batch files ----------------------------------------------------------- */

static enum gz_err post_create_upload_folder(void *ctx, struct page_call *call, json_t **answer)
{
    const struct batch_upload_page_context *p = ctx;
    char                                    folder[DELIVERY_FOLDER_MAX + 1];
    TRY(batch_upload_create_folder(p->upload_root, call->who.id, folder));
    return json_assign_or_fail_if_null(answer, json_pack("{s:s}", "upload", folder));
}

static const char too_large[] =
    "文件过大：单个批量文件不超过 256 MiB，单个原件不超过 2 GiB。请拆分为多个文件";

static enum gz_err explain_upload_error(struct buf *why, enum gz_err e)
{
    switch (e) {
    case GZ_MISSING: return refuse_with_message(why, e, "本次上传已过期：请重新选择文件");
    case GZ_LIMIT: return refuse_with_message(why, e, too_large);
    case GZ_IO:
        return refuse_with_message(
            why, e, "银行端磁盘无法写入，未接收任何数据：请通知运维人员，稍后重新上传");
    default: return e;
    }
}

static enum gz_err parse_upload_file_type(const char *name, enum batch_upload_file_type *out)
{
    static const char *const names[] = {"rows", "control", "original"};
    for (size_t i = 0; name != NULL && i < COUNT_OF(names); i++)
        if (strcmp(name, names[i]) == 0) {
            *out = (enum batch_upload_file_type)i;
            return GZ_OK;
        }
    return GZ_MALFORMED;
}

/* Begins the upload of one file. The file name in the query need not be UTF-8, because a program
 * may send it in GBK. */
static enum gz_err begin_file_upload(void *ctx, struct page_call *call, void **state)
{
    const struct batch_upload_page_context *p = ctx;
    const struct http_request              *r = call->request;
    const char                 *folder = http_query(r, "upload"), *name = http_query(r, "name");
    char                        text[PATH_TEXT_NAME_SIZE] = "";
    uint64_t                    number;
    enum batch_upload_file_type part = UPLOAD_BATCH_FILE;
    if (folder == NULL || parse_upload_file_type(http_query(r, "part"), &part) != GZ_OK ||
        parse_optional_number(http_query(r, "number"), &number) != GZ_OK ||
        (part == UPLOAD_ORIGINAL_FILE && name == NULL))
        return refuse_with_message(&call->why, GZ_MALFORMED,
                                   "须有 upload、part，以及 number 或 name");
    struct batch_upload_file *f = malloc(sizeof *f);
    if (f == NULL) return GZ_MEMORY;
    f->fd = -1;
    *state = f;
    if (name != NULL) (void)path_text(name, text, sizeof text);
    enum gz_err e = batch_upload_file_open(p->upload_root, call->who.id, folder, part, number,
                                           bytes_str(text), f);
    if (e == GZ_OK && r->declared > f->max_size) e = GZ_LIMIT;
    return e == GZ_OK ? GZ_OK : explain_upload_error(&call->why, e);
}

static enum gz_err add_file_upload_chunk(void *state, struct bytes chunk, struct buf *why)
{
    const enum gz_err e = batch_upload_file_append(state, chunk);
    return e == GZ_OK ? GZ_OK : explain_upload_error(why, e);
}

static enum gz_err end_file_upload(void *state, json_t **answer, struct buf *why)
{
    struct batch_upload_file *f = state;
    const enum gz_err         e = batch_upload_file_finish(f);
    if (e != GZ_OK) return explain_upload_error(why, e);
    return json_assign_or_fail_if_null(answer, json_pack("{s:I}", "size", (json_int_t)f->size));
}

static void free_file_upload(void *state)
{
    batch_upload_file_close(state);
    free(state);
}

const struct streamed_upload_endpoint intake_page_upload = {.path = "/api/intake/files",
                                                            .body_max = INTAKE_ORIGINAL_MAX,
                                                            .too_large_message = too_large,
                                                            .open = begin_file_upload,
                                                            .add_chunk = add_file_upload_chunk,
                                                            .end = end_file_upload,
                                                            .close = free_file_upload};

/* --- submitting uploaded batch files for intake ----------------------------------------------- */

static enum gz_err parse_submitted_batch(const json_t *batch_json, const struct page_call *call,
                                         int64_t corrected_batch_id, struct delivery *out,
                                         struct buf *why)
{
    const char      *name = json_string_value(json_object_get(batch_json, "name"));
    const json_int_t number = json_member_int(batch_json, "number");
    if (name == NULL || name[0] == 0 || number <= 0)
        return refuse_with_message(why, GZ_MALFORMED, "每个批量文件须有 number 和 name");
    if (strlen(name) > BATCH_NAME_MAX)
        return refuse_with_message(why, GZ_MALFORMED, "文件名过长：请缩短后重新上传");
    const enum batch_name name_kind = batch_name_of(name);
    if (name_kind != BATCH_NAME_ROWS)
        return refuse_with_message(why, GZ_MALFORMED, batch_name_hint(name_kind));
    if (corrected_batch_id == 0) corrected_batch_id = json_member_int(batch_json, "mends");
    *out = (struct delivery){.file = (uint64_t)number, .mends = corrected_batch_id};
    (void)snprintf(out->name, sizeof out->name, "%s", name);
    (void)snprintf(out->person, sizeof out->person, "%s", call->who.person);
    return GZ_OK;
}

/* Previews how the uploaded files will be read, before anything is recorded. */
static enum gz_err post_preview_upload(void *ctx, struct page_call *call, json_t **answer)
{
    const struct batch_upload_page_context *p = ctx;
    const char               *folder = json_string_value(json_object_get(call->body, "upload"));
    const json_t             *list = json_object_get(call->body, "batches");
    DEFER(json_unref) json_t *readings = json_array();
    struct delivery           d;
    if (folder == NULL || json_array_size(list) == 0 || json_array_size(list) > UPLOAD_BATCHES_MAX)
        return refuse_with_message(&call->why, GZ_MALFORMED, "每次可提交 1 至 1000 个批量文件");
    JSON_EACH(one, list) {
        json_t *reading = NULL;
        TRY(parse_submitted_batch(one, call, 0, &d, &call->why));
        const enum gz_err e = batch_upload_preview(p->bank, p->upload_root, call->who.id, folder,
                                                   d.file, d.name, &reading);
        if (e != GZ_OK) return explain_upload_error(&call->why, e);
        TRY(json_append(readings, reading));
    }
    return json_assign_or_fail_if_null(answer, json_pack("{s:O}", "readings", readings));
}

static enum gz_err answer_with_batch_ids(const struct delivery *d, size_t n, json_t **answer)
{
    json_t *ids = json_array();
    for (size_t i = 0; i < n; i++) json_array_append_new(ids, json_integer((json_int_t)d[i].id));
    return json_assign_or_fail_if_null(answer, json_pack("{s:o}", "batches", ids));
}

static enum gz_err post_submit_batches(void *ctx, struct page_call *call, json_t **answer)
{
    struct batch_upload_page_context *p = ctx;
    const char   *folder = json_string_value(json_object_get(call->body, "upload"));
    const json_t *list = json_object_get(call->body, "batches");
    const int64_t corrected_batch_id = json_member_int(call->body, "mends");
    const size_t  n = json_array_size(list);
    if (folder == NULL || n == 0 || n > UPLOAD_BATCHES_MAX)
        return refuse_with_message(&call->why, GZ_MALFORMED, "每次可提交 1 至 1000 个批量文件");
    DEFER(free_pointer_at) struct delivery *d = calloc(n, sizeof *d);
    if (d == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++)
        TRY(parse_submitted_batch(json_array_get(list, i), call, corrected_batch_id, &d[i],
                                  &call->why));
    DB_SESSION(db, p->bank->pool);
    TURN_TAKE(p->submit_lock);
    const enum gz_err e =
        batch_upload_queue_for_import(db, p->upload_root, call->who.id, folder, d, n);
    if (e != GZ_OK) return explain_upload_error(&call->why, e);
    p->on_upload_submitted(p->ctx);
    return answer_with_batch_ids(d, n, answer);
}

const struct page_route intake_page_routes[] = {
    {"GET /api/intake/names", get_known_file_name_prefixes},
    {"POST /api/intake/names", post_detect_batch_types_by_file_name},
    {"GET /api/intake/batches", get_uploaded_batches},
    {"GET /api/intake/batches/{id}", get_batch_details},
    {"GET /api/intake/batches/{id}/rows", get_rejected_rows},
    {"GET /api/intake/batches/{id}/noticed", get_rows_with_warnings},
    {"GET /api/intake/batches/{id}/file", get_rejected_rows_xlsx},
    {"POST /api/intake/uploads", post_create_upload_folder},
    {"POST /api/intake/batches", post_submit_batches},
    {"POST /api/intake/readings", post_preview_upload},
};
const size_t intake_page_routes_n = COUNT_OF(intake_page_routes);

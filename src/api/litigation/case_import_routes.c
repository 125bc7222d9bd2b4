#include "api/litigation/case_import_routes.h"

#include <stdio.h>

#include "api/content_disposition.h"
#include "api/file_preview_and_download.h"
#include "api/page_form_upload.h"
#include "api/socket_command_helpers.h"
#include "app/litigation/import/case_import.h"
#include "app/litigation/import/import_bundle.h"
#include "app/litigation/import/routine_list.h"
#include "app/litigation/import/sheet_export.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/base64.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

#define UNKNOWN_ACT "act 有误：请核对请求"

struct import_act {
    const char *name;
    enum gz_err (*run)(const struct case_import_request *r, json_t **answer);
    bool changes_draft;
};
static const struct import_act page_acts[] = {
    {"upload", case_import_upload, true},   {"choose", case_import_choose, true},
    {"try", case_import_try, true},         {"review", case_import_review, true},
    {"discard", case_import_discard, true}, {"routine", case_import_show_routine, false},
    {"submit", case_import_submit, false},  {"approve", case_import_approve, false},
    {"return", case_import_return, false},  {0}};
static const struct import_act command_acts[] = {{"preview", .run = case_import_preview_file},
                                                 {"submit", .run = case_import_submit_file},
                                                 {"show", .run = case_import_show_waiting},
                                                 {"approve", .run = case_import_approve_waiting},
                                                 {"return", .run = case_import_return},
                                                 {"list", .run = case_import_list},
                                                 {0}};

static const struct import_act *find_act(const struct import_act *acts, const json_t *body)
{
    for (const struct import_act *act = acts; act->name != NULL; act++)
        if (bytes_eq(command_request_string_field(body, "act"), bytes_str(act->name))) return act;
    return NULL;
}

static int64_t number_or_zero(struct bytes text)
{
    uint64_t number;
    return text_to_u64(text, INT64_MAX, &number) == GZ_OK ? (int64_t)number : 0;
}

static const char *text_or_empty(const json_t *body, const char *name)
{
    const struct bytes text = command_request_string_field(body, name);
    return text.n == 0 ? "" : (const char *)text.p;
}

static enum gz_err run_import_act(const struct import_act *act, struct case_import_request r,
                                  const json_t *body, json_t **answer)
{
    const struct routine_query query = {
        text_or_empty(body, "text"), text_or_empty(body, "remark"),
        (size_t)number_or_zero(command_request_string_field(body, "skip"))};
    r.query = &query;
    r.removed = text_or_empty(body, "removed");
    r.id = number_or_zero(command_request_string_field(body, "id"));
    r.draft = number_or_zero(command_request_string_field(body, "draft"));
    r.reason = command_request_string_field(body, "reason");
    r.choices = json_object_get(body, "choices");
    return act->run(&r, answer);
}

/* --- the pages -------------------------------------------------------------------------------- */

static enum gz_err begin_page_request(const struct import_site *site, struct page_call *call,
                                      struct litigation_context **l,
                                      struct case_import_request *out)
{
    TRY(litigation_context_acquire(site->pages->site->pool, l, &call->why));
    *out = (struct case_import_request){*l, &call->who, call->now, site->desk, .why = &call->why};
    return GZ_OK;
}

/* The body's "names" gives each file's path by its part, such as "scan/1". Only a scan's folders
 * say something about it. */
static enum gz_err bundle_uploaded_files(struct page_call *call, struct import_bundle *out)
{
    static const char *const fields[] = {[BUNDLED_SHEET] = "sheet", [BUNDLED_SCAN] = "scan"};
    const json_t            *names = json_object_get(call->body, "names");
    for (size_t role = 0; role < COUNT_OF(fields); role++) {
        struct bundled_file file = {.role = (enum bundled_role)role};
        for (size_t n = 1; page_call_get_uploaded_file(call, fields[role], n, &file.content); n++) {
            char part[MULTIPART_NAME_MAX + 1];
            (void)snprintf(part, sizeof part, "%s/%zu", fields[role], n);
            file.upload = text_or_empty(names, part);
            const char *slash = role == BUNDLED_SHEET ? strrchr(file.upload, '/') : NULL;
            file.name = slash == NULL ? file.upload : slash + 1;
            TRY(import_bundle_add(out, file, &call->why));
        }
    }
    return GZ_OK;
}

static enum gz_err post_import_act(void *ctx, struct page_call *call, json_t **answer)
{
    const struct import_site *site = ctx;
    const struct import_act  *act = find_act(page_acts, call->body);
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(import_bundle_fini) struct import_bundle               bundle = {0};
    struct case_import_request                                   r;
    TRY(begin_page_request(site, call, &l, &r));
    if (act == NULL) return refuse(&call->why, GZ_MALFORMED, UNKNOWN_ACT);
    TRY(bundle_uploaded_files(call, &bundle));
    r.bundle = &bundle;
    const enum gz_err e = run_import_act(act, r, call->body, answer);
    if (act->changes_draft) site->on_new_draft(site->ctx);
    return e;
}

static enum gz_err get_draft(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    struct case_import_request                                   r;
    TRY(begin_page_request(ctx, call, &l, &r));
    return case_import_show_draft(&r, answer);
}

static enum gz_err get_imports(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    struct case_import_request                                   r;
    TRY(begin_page_request(ctx, call, &l, &r));
    return case_import_list(&r, answer);
}

static struct bytes query_or_empty(const struct page_call *call, const char *name)
{
    const char *value = http_query(call->request, name);
    return bytes_str(value == NULL ? "" : value);
}

static enum gz_err reply_with_workbook(struct http_reply *reply, const char *stem, const char *end)
{
    DEFER(buf_fini) struct buf name = {0};
    TRY(buf_add_all(&name, stem, end, ".xlsx"));
    reply->status = 200;
    reply->content_type = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
    return content_disposition_add_header(buf_bytes(&name), &reply->fields);
}

static enum gz_err get_template(void *, struct page_call *call, json_t **)
{
    const struct bytes name = query_or_empty(call, "kind");
    for (const struct import_kind *const *kind = import_kinds; *kind != NULL; kind++) {
        if (!bytes_eq(name, bytes_str((*kind)->name))) continue;
        TRY(sheet_export_template((*kind)->sheet_kinds, &call->reply->body));
        return reply_with_workbook(call->reply, (*kind)->label, "台账");
    }
    return refuse(&call->why, GZ_MISSING, "没有这种模板：请在导入页面下载");
}

static enum gz_err get_refused_rows(void *ctx, struct page_call *call, json_t **)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    struct case_import_request                                   r;
    TRY(begin_page_request(ctx, call, &l, &r));
    r.id = number_or_zero(query_or_empty(call, "id"));
    r.draft = number_or_zero(query_or_empty(call, "draft"));
    TRY(case_import_add_rest(&r, &call->reply->body));
    return reply_with_workbook(call->reply, "未导入的行", "");
}

static enum gz_err get_scan(void *ctx, struct page_call *call, json_t **)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    struct case_import_request                                   r;
    uint64_t                                                     index;
    TRY(begin_page_request(ctx, call, &l, &r));
    r.draft = number_or_zero(query_or_empty(call, "draft"));
    if (text_to_u64(query_or_empty(call, "index"), INT32_MAX, &index) != GZ_OK) index = INT32_MAX;
    TRY(case_import_add_scan(&r, index, &call->reply->body));
    call->reply->status = 200;
    call->reply->content_type = content_type_of(buf_bytes(&call->reply->body));
    return file_view_replace_pdf_with_preview(AT_BANK_PAGES, call);
}

const struct page_route case_import_routes[] = {
    {"GET /api/case-imports", get_imports},     {"GET /api/case-imports/template", get_template},
    {"GET /api/case-imports/draft", get_draft}, {"GET /api/case-imports/rest", get_refused_rows},
    {"GET /api/case-imports/scan", get_scan},   {"POST /api/case-imports", post_import_act},
};
const size_t case_import_routes_n = COUNT_OF(case_import_routes);

/* --- the command ------------------------------------------------------------------------------ */

static enum gz_err bundle_encoded_file(struct bytes text, enum bundled_role role,
                                       struct import_bundle *out, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf file = {0};
    if (text.n == 0) return GZ_OK;
    TRY(buf_reserve(&file, base64_decoded_max(text.n)));
    TRY(base64_decode(BASE64_STD_PADDED, text, file.p, file.cap, &file.n));
    return import_bundle_add(out, (struct bundled_file){role, "", .content = buf_bytes(&file)},
                             why);
}

static enum gz_err run_import_command(const struct import_site *site, const struct http_request *r,
                                      json_t **answer, struct buf *why)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(json_unref) json_t                                    *body = json_parse(r->body);
    DEFER(import_bundle_fini) struct import_bundle               bundle = {0};
    const struct import_act                                     *act = find_act(command_acts, body);
    struct routed                                                found;
    struct account                                               who;
    if (route_find(AT_BANK_SOCKET, r, body, &found) != GZ_OK)
        return refuse(why, GZ_MALFORMED, UNKNOWN_ACT);
    TRY(litigation_context_acquire(site->pages->site->pool, &l, why));
    TRY(command_authorise_user(l->db, found.route, body, &who, why));
    if (act == NULL) return refuse(why, GZ_MALFORMED, UNKNOWN_ACT);
    TRY(bundle_encoded_file(command_request_string_field(body, "sheet"), BUNDLED_SHEET, &bundle,
                            why));
    TRY(bundle_encoded_file(command_request_string_field(body, "mapping"), BUNDLED_MAPPING, &bundle,
                            why));
    struct case_import_request request = {l, &who, clock_now(), site->desk, &bundle, .why = why};
    request.skips_wrong_rows = json_is_true(json_object_get(body, "skips_wrong_rows"));
    return run_import_act(act, request, body, answer);
}

enum gz_err case_import_routes_command(const struct import_site *site, const struct http_request *r,
                                       struct http_reply *reply)
{
    DEFER(json_unref) json_t  *answer = NULL;
    DEFER(buf_fini) struct buf why = {0};
    const enum gz_err          e = run_import_command(site, r, &answer, &why);
    return command_write_reply(e, answer, &why, reply);
}

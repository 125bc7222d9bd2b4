#include "api/litigation/case_import_routes.h"

#include "api/content_disposition.h"
#include "api/page_form_upload.h"
#include "api/socket_command_helpers.h"
#include "app/litigation/history/unknown_days.h"
#include "app/litigation/import/case_import.h"
#include "app/litigation/import/sheet_export.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/base64.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

#define UNKNOWN_ACT "act: preview, submit, list, show, approve or return"

static enum gz_err run_import_act(struct case_import_request r, const json_t *body, json_t **answer)
{
    static const struct {
        const char *name;
        enum gz_err (*run)(const struct case_import_request *r, json_t **answer);
    } acts[] = {{"preview", case_import_preview}, {"submit", case_import_submit},
                {"list", case_import_list},       {"show", case_import_show},
                {"approve", case_import_approve}, {"return", case_import_return}};
    uint64_t id;
    if (text_to_u64(command_request_string_field(body, "id"), INT64_MAX, &id) == GZ_OK)
        r.id = (int64_t)id;
    r.reason = command_request_string_field(body, "reason");
    for (size_t i = 0; i < COUNT_OF(acts); i++)
        if (bytes_eq(command_request_string_field(body, "act"), bytes_str(acts[i].name)))
            return acts[i].run(&r, answer);
    return refuse(r.why, GZ_MALFORMED, UNKNOWN_ACT);
}

static enum gz_err post_import_act(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context                       *p = ctx;
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    struct case_import_request r = {l, &call->who, call->now, .why = &call->why};
    if (page_call_get_uploaded_file(call, "sheet", 2, &r.file.content))
        return refuse(&call->why, GZ_MALFORMED, "“台账”每次只能上传一份：请分别导入");
    (void)page_call_get_uploaded_file(call, "sheet", 1, &r.file.content);
    (void)page_call_get_uploaded_file(call, "mapping", 1, &r.file.mapping);
    return run_import_act(r, call->body, answer);
}

static enum gz_err add_undated_suit(void *list, const struct suit_report_figures_with_history *s)
{
    unsigned days = s->figures->needed_days;
    if (days == 0) return GZ_OK;
    json_t *lacks = json_array();
    for (; days != 0; days &= days - 1)
        json_array_append_new(lacks, json_string(unknown_days_label(days)));
    return json_append(list, JSON_OBJECT_OF(PUT("reference", s->suit->reference),
                                            PUT("borrower", s->history->borrower),
                                            PUT("case_number", s->suit->case_number),
                                            PUT("sub_branch", s->lent_by->sub_branch),
                                            PUT("lacks", lacks)));
}

static enum gz_err get_imports(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context                       *p = ctx;
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(json_unref) json_t                                    *undated = json_array();
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    TRY(deadline_cache_each_suit(p->days, &call->permit, date_in_beijing(call->now),
                                 add_undated_suit, undated));
    TRY(case_import_list(&(struct case_import_request){l, .who = &call->who}, answer));
    return json_put(*answer, "undated", json_incref(undated));
}

static enum gz_err get_template(void *ctx, struct page_call *call, json_t **answer)
{
    (void)ctx, (void)answer;
    TRY(sheet_export_template((const struct sheet_kind *[]){&case_sheet_kind, NULL},
                              &call->reply->body));
    call->reply->status = 200;
    call->reply->content_type = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
    return content_disposition_add_header(BYTES_LIT("案件台账.xlsx"), &call->reply->fields);
}

const struct page_route case_import_routes[] = {
    {"GET /api/case-imports", get_imports},
    {"GET /api/case-imports/template", get_template},
    {"POST /api/case-imports", post_import_act},
};
const size_t case_import_routes_n = COUNT_OF(case_import_routes);

static enum gz_err decode_file(const json_t *body, const char *name, struct buf *out)
{
    const struct bytes text = command_request_string_field(body, name);
    TRY(buf_reserve(out, base64_decoded_max(text.n)));
    return base64_decode(BASE64_STD_PADDED, text, out->p, out->cap, &out->n);
}

static enum gz_err run_import_command(struct case_site *site, const struct http_request *r,
                                      json_t **answer, struct buf *why)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(json_unref) json_t                                    *body = json_parse(r->body);
    DEFER(wiped_buf_fini) struct buf                             sheet = {0}, mapping = {0};
    struct routed                                                found;
    struct account                                               who;
    if (route_find(AT_BANK_SOCKET, r, body, &found) != GZ_OK)
        return refuse(why, GZ_MALFORMED, UNKNOWN_ACT);
    TRY(litigation_context_acquire(site->pool, &l, why));
    TRY(command_authorise_user(l->db, found.route, body, &who, why));
    TRY(decode_file(body, "sheet", &sheet));
    TRY(decode_file(body, "mapping", &mapping));
    return run_import_act(
        (struct case_import_request){
            l, &who, clock_now(), {buf_bytes(&sheet), buf_bytes(&mapping)}, .why = why},
        body, answer);
}

enum gz_err case_import_routes_command(struct case_site *site, const struct http_request *r,
                                       struct http_reply *reply)
{
    DEFER(json_unref) json_t  *answer = NULL;
    DEFER(buf_fini) struct buf why = {0};
    const enum gz_err          e = run_import_command(site, r, &answer, &why);
    return command_write_reply(e, answer, &why, reply);
}

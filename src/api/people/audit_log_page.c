#include "api/people/audit_log_page.h"

#include "api/people/audit_log_filter_choices.h"
#include "api/people/audit_log_formatting.h"
#include "api/socket_command_helpers.h"
#include "app/audit/audit_search.h"
#include "app/audit_note.h"
#include "app/evidence/result_file.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { LOG_PAGE_LINES = 100, LOG_EXPORT_LINES = 100000 };

static json_t *time_json_or_null_if_unset(struct time t)
{
    return t.s == 0 ? NULL : json_of_time(t);
}

static json_t *log_hash_on_chain_json(const struct recorded_audit_log_hash *r)
{
    char hash[2 * HASH_SIZE + 1];
    if (r->head.lines_n == 0) return NULL;
    text_to_hex(BYTES_OF(r->head.hash.b), hash);
    return json_pack("{sI ss ss so}", "count", (json_int_t)r->head.lines_n, "hash", hash, "record",
                     r->uuid, "at", time_json_or_null_if_unset(r->at));
}

static enum gz_err encode_audit_log_integrity(const struct audit_log_page_context *page,
                                              json_t                             **answer)
{
    DEFER(buf_fini) struct buf       text = {0};
    const struct audit_log_integrity s = audit_monitor_latest_integrity(page->watch);
    const bool                       is_unknown = s.verdict == AUDIT_INTACT && s.compared_at.s == 0;
    TRY(audit_log_integrity_describe(&s, &text));
    *answer = json_pack("{ss ss% sI so* so* so*}", "verdict",
                        is_unknown ? "unknown" : audit_chain_verdict_name(s.verdict), "says",
                        text.p, text.n, "count", (json_int_t)s.last_verified.lines_n, "verified_at",
                        time_json_or_null_if_unset(s.verified_at), "compared_at",
                        time_json_or_null_if_unset(s.compared_at), "head",
                        log_hash_on_chain_json(&s.published_anchor));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err get_log_integrity_and_filters(void *ctx, struct page_call *, json_t **answer)
{
    const struct audit_log_page_context *page = ctx;
    TRY(encode_audit_log_integrity(page, answer));
    TRY(json_put(*answer, "actions", audit_filter_actions_json()));
    return json_put(*answer, "groups", audit_filter_action_groups_json(page->court != NULL));
}

static enum gz_err verify_log_integrity(void *ctx, struct page_call *, json_t **answer)
{
    const struct audit_log_page_context *page = ctx;
    TRY(audit_monitor_verify_whole_log(page->watch));
    return encode_audit_log_integrity(page, answer);
}

struct audit_search_results {
    struct audit_log_case_number_lookup *objects;
    size_t                               n, max;
    bool                                 has_more;
    /* Receives the matching lines as JSON, unless they are exported as CSV. */
    json_t                              *lines_json;
    struct buf                          *csv;
};

static enum gz_err add_line_to_audit_results(void *ctx, const struct audit_line *line)
{
    struct audit_search_results *found = ctx;
    DEFER(json_unref) json_t    *view = NULL;
    found->has_more = found->n == found->max;
    if (found->has_more) return GZ_OK;
    found->n++;
    if (found->csv != NULL) return audit_csv_add_line(found->objects, line, found->csv);
    TRY(audit_line_display_json(found->objects, line, &view));
    return json_array_append(found->lines_json, view) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err search_audit_log(const struct audit_log_page_context *page,
                                    struct page_call *call, struct audit_search_results *found)
{
    DEFER(audit_search_fini) struct audit_search search = {0};
    DB_SESSION(db, page->watch->bank->pool);
    DEFER(audit_log_case_number_lookup_fini) struct audit_log_case_number_lookup objects = {
        .bank = page->watch->bank,
        .db = db,
        .court = page->court,
        .suit_cache = page->board,
        .deadlines = page->days};
    TRY(audit_search_parse(db, call->body, &search, &call->why));
    TRY(audit_object_resolve_search_term(&objects, &search));
    search.query.limit = (int64_t)found->max + 1;
    found->objects = &objects;
    const enum gz_err e =
        audit_search_run(db, &page->watch->action_cache, &search, add_line_to_audit_results, found);
    found->objects = NULL;
    TRY(e);
    /* The search term is audited only if it matched something. A term that matches nothing may be a
     * customer's name, which must stay out of the log. */
    if (objects.has_search_match || found->n > 0)
        audit_note_add_accessed_object(
            bytes_str(search.subjects.n > 0 ? (const char *)search.subjects.p : search.actor));
    audit_note_set_number_of_items_listed(found->n);
    return GZ_OK;
}

static enum gz_err get_audit_log_search(void *ctx, struct page_call *call, json_t **answer)
{
    const struct audit_log_page_context *page = ctx;
    DEFER(json_unref) json_t            *views = json_array();
    struct audit_search_results          found = {.max = LOG_PAGE_LINES, .lines_json = views};
    /* Errors are ignored, so that the log stays readable on a full disk. */
    (void)!audit_queue_flush_with_refusal_counts(page->queue);
    TRY(search_audit_log(page, call, &found));
    return json_assign_or_fail_if_null(
        answer, json_pack("{sO sb}", "lines", views, "has_more", found.has_more));
}

static enum gz_err add_export_watermark(const struct audit_log_page_context *page,
                                        const struct page_call *call, struct buf *csv)
{
    DEFER(buf_fini) struct buf       mark = {0};
    const struct audit_log_integrity state = audit_monitor_latest_integrity(page->watch);
    char                             at[TIME_TEXT_SIZE];
    TRY(buf_addf(&mark, "导出人：%s（%s）；导出时间：%s；导出编号：%s；", call->who.person,
                 call->who.name, time_encode(call->now, BEIJING_MINUTES, at), call->request->id));
    TRY(audit_log_integrity_describe(&state, &mark));
    TRY(buf_add_str(csv, "\xEF\xBB\xBF"));
    return result_file_add_cell(csv, buf_bytes(&mark), "\r\n");
}

static enum gz_err export_audit_log_as_csv(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(buf_fini) struct buf  csv = {0};
    DEFER(json_unref) json_t   *views = json_array();
    const char                 *form = http_query(call->request, "form");
    const bool                  wants_lines = form != NULL && strcmp(form, "lines") == 0;
    struct audit_search_results found = {
        .max = LOG_EXPORT_LINES, .lines_json = views, .csv = wants_lines ? NULL : &csv};
    TRY(add_export_watermark(ctx, call, &csv));
    TRY(audit_csv_add_header(&csv));
    TRY(search_audit_log(ctx, call, &found));
    if (found.has_more)
        return refusef(&call->why, GZ_LIMIT, "单次至多导出 %d 条：请按日期或操作分次导出",
                       LOG_EXPORT_LINES);
    *answer = wants_lines
                  ? json_pack("{sI sO}", "count", (json_int_t)found.n, "lines", views)
                  : json_pack("{sI ss%}", "count", (json_int_t)found.n, "csv", csv.p, csv.n);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

const struct page_route audit_page_routes[] = {
    {"GET /api/log", get_log_integrity_and_filters},
    {"POST /api/log", get_audit_log_search},
    {"POST /api/log/check", verify_log_integrity},
    {"POST /api/log/file", export_audit_log_as_csv},
};
const size_t audit_page_routes_n = COUNT_OF(audit_page_routes);

enum gz_err audit_handle_control_request(struct audit_log_page_context *page,
                                         enum route_listener listener, const struct http_request *r,
                                         struct http_reply *reply)
{
    static const struct page_route commands[] = {
        {"POST /control/log:find", get_audit_log_search},
        {"POST /control/log:check", verify_log_integrity},
        {"POST /control/log:export", export_audit_log_as_csv}};
    DEFER(json_unref) json_t *body = json_parse(r->body);
    DEFER(json_unref) json_t *answer = NULL;
    struct page_call          call = {.request = r, .now = clock_now(), .body = body};
    struct routed             found;
    TRY(route_find(listener, r, body, &found));
    DB_SESSION(db, page->watch->bank->pool);
    enum gz_err e = command_authorise_user(db, found.route, body, &call.who, &call.why);
    for (size_t i = 0; i < COUNT_OF(commands) && e == GZ_OK; i++)
        if (route_is(found.route, commands[i].route)) e = commands[i].handler(page, &call, &answer);
    DEFER(buf_fini) struct buf why = call.why;
    return command_write_reply(e, answer, &why, reply);
}

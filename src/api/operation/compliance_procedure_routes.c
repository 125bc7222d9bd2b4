#include "api/operation/compliance_procedure_routes.h"

#include "api/business_state.h"
#include "api/operation/compliance_procedure_view.h"
#include "api/page_form_upload.h"
#include "api/socket_command_helpers.h"
#include "app/audit_note.h"
#include "app/litigation/lists/compliance_todos.h"
#include "app/litigation/lists/todo_stake.h"
#include "app/operation/work_blocking_service_shutdown.h"
#include "app/procedure/compliance_case_action.h"
#include "app/record/issue_certificate.h"
#include "base/beijing.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/matter.h"

/* Returns which procedure (complaint, compensation, incident or shutdown) the request is about,
 * from the first segment of its path that names one. */
static enum procedure_kind procedure_kind_from_path(const struct page_call *call)
{
    struct bytes rest = call->request->path;
    for (;;) {
        rest = bytes_slice(rest, bytes_find(rest, '/') + 1, rest.n);
        for (enum procedure_kind kind = 0; kind < PROCEDURE_KINDS; kind++)
            if (bytes_starts(rest, bytes_str(procedure_tables[kind].list_name))) return kind;
    }
}

static struct compliance_page_context procedure_view_for_request(
    const struct procedure_route_context *site, struct db *db, const struct page_call *call)
{
    return (struct compliance_page_context){{site->bank, db, &call->who, call->permit},
                                            call->now,
                                            buf_bytes(&site->incident_call_list),
                                            json_member_bool(call->body, "late"),
                                            site->days};
}

static enum gz_err find_requested_procedure_case(const struct compliance_page_context *v,
                                                 struct page_call *call, struct procedure_row *row)
{
    enum gz_err e = compliance_case_find_by_number(v->user.db, procedure_kind_from_path(call),
                                                   call->path_values[0], row);
    if (e == GZ_OK) e = compliance_case_check_access(&v->user, row);
    if (e == GZ_OK) audit_note_add_accessed_object(bytes_str(row->number));
    return e == GZ_MISSING ? refuse(&call->why, e, "该事项不存在，或无权查看：请核对编号") : e;
}

static enum gz_err list_procedure_cases(void *ctx, struct page_call *call, json_t **answer)
{
    const struct procedure_route_context *site = ctx;
    DB_SESSION(db, site->bank->pool);
    const struct compliance_page_context v = procedure_view_for_request(site, db, call);
    return procedure_list_json(&v, procedure_kind_from_path(call), answer);
}

static enum gz_err get_procedure_case(void *ctx, struct page_call *call, json_t **answer)
{
    const struct procedure_route_context *site = ctx;
    struct procedure_row                  row;
    DB_SESSION(db, site->bank->pool);
    const struct compliance_page_context v = procedure_view_for_request(site, db, call);
    TRY(find_requested_procedure_case(&v, call, &row));
    return procedure_worklist_item_json(&v, &row, answer);
}

static enum gz_err run_procedure_case_action(const struct procedure_route_context *site,
                                             struct page_call *call, bool is_new, json_t **answer)
{
    DEFER(buf_fini) struct buf             undone = {0};
    struct compliance_action_request       r = {.row.kind = procedure_kind_from_path(call),
                                                .body = call->body};
    const struct state_machine_event_rule *rows = procedure_machines[r.row.kind]->event_rules;
    DB_SESSION(db, site->bank->pool);
    const struct compliance_page_context v = procedure_view_for_request(site, db, call);
    if (!permission_target_is_in_scope(&call->permit, NULL))
        return refuse(&call->why, GZ_DENIED, "此操作须由分行的人员办理");
    if (!is_new) TRY(find_requested_procedure_case(&v, call, &r.row));
    while (rows[r.event].name != NULL && !json_member_is(call->body, "act", rows[r.event].name))
        r.event++;
    if (rows[r.event].name == NULL || is_new != (r.event == 0) ||
        procedure_tables[r.row.kind].forms[r.event].permission != call->permit.act)
        return refuse(&call->why, GZ_MALFORMED, "没有这项操作 (act)");
    if (page_call_get_uploaded_file(call, "file", 2, &r.attachment))
        return refuse(&call->why, GZ_MALFORMED, "“附件”每次只能上传一个文件");
    (void)page_call_get_uploaded_file(call, "file", 1, &r.attachment);
    if (call->permit.act == ACT_EXIT_SIGN)
        TRY(count_work_blocking_service_shutdown(
            site->bank, db, form_trim_whitespace(json_member_bytes(call->body, "proof")),
            &r.exit_blocker_count, &undone));
    const enum gz_err e = compliance_case_run_action(&v.user, &r, &call->why);
    if (e == GZ_CONFLICT && undone.n > 0)
        TRY(buf_addf(&call->why, "。未完成：%.*s", (int)undone.n, (const char *)undone.p));
    TRY(e);
    site->on_recorded(site->ctx);
    *answer = json_pack("{ss ss+}", "number", r.row.number, "says",
                        is_new ? "已登记，编号 " : "已办理", is_new ? r.row.number : "");
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err post_new_procedure_case(void *site, struct page_call *call, json_t **answer)
{
    return run_procedure_case_action(site, call, true, answer);
}

static enum gz_err post_procedure_case_action(void *route_context, struct page_call *call,
                                              json_t **answer)
{
    return run_procedure_case_action(route_context, call, false, answer);
}

static enum gz_err read_attachment(const struct bank *bank, struct db *db, int64_t record_id,
                                   struct buf *out)
{
    struct blob_reader *reader = NULL;
    struct record       head;
    struct bytes        piece;
    uint64_t            size;
    enum gz_err         e;
    TRY(record_get_head(db, record_id, &head));
    TRY(issue_original(bank, db, bytes_str(head.uuid), 1, &reader, &size));
    do {
        e = blob_reader_next(reader, &piece);
        if (e == GZ_OK) e = buf_add(out, piece);
    } while (e == GZ_OK);
    blob_reader_close(&reader);
    key_gate_return(bank->gate);
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err get_procedure_case_attachment(void *ctx, struct page_call *call, json_t **)
{
    const struct procedure_route_context              *site = ctx;
    DEFER(compliance_case_fini) struct compliance_case f = {0};
    DEFER(buf_fini) struct buf                         content = {0};
    uint64_t                                           step;
    DB_SESSION(db, site->bank->pool);
    const struct compliance_page_context v = procedure_view_for_request(site, db, call);
    TRY(find_requested_procedure_case(&v, call, &f.row));
    TRY(compliance_case_load(site->bank, db, &f));
    if (!procedure_may_read_case_texts(&v, &f) ||
        text_to_u64(call->path_values[1], json_array_size(f.events), &step) != GZ_OK || step == 0)
        return GZ_MISSING;
    const json_t *event = json_array_get(f.events, step - 1);
    TRY(read_attachment(site->bank, db, json_member_int(event, "record"), &content));
    call->reply->status = 200;
    call->reply->content_type = content_type_of(buf_bytes(&content));
    return buf_add(&call->reply->body, buf_bytes(&content));
}

struct grievance_list_builder {
    const struct compliance_user_context *u;
    json_t                               *list;
};

/* Appends an open customer complaint and its loan's ID to the list, if the user may access that
 * loan. A paused or answered complaint has no deadline for staff, but is still open. */
static enum gz_err add_open_grievance_to_list(void *ctx, const struct procedure_row *row)
{
    const struct grievance_list_builder *l = ctx;
    struct matter                        loan;
    const enum gz_err                    e =
        row->matter_id == 0 ? GZ_MISSING : compliance_case_check_access(l->u, row);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(matter_get_id(l->u->db, row->matter_id, &loan));
    return json_append(l->list, json_pack("{ss ss}", "key", row->number, "loan", loan.handle));
}

static enum gz_err get_operations_overview(void *ctx, struct page_call *call, json_t **answer)
{
    const struct procedure_route_context *site = ctx;
    DEFER(json_unref) json_t             *grievances = json_array();
    DB_SESSION(db, site->bank->pool);
    struct compliance_user_context         u = {site->bank, db, &call->who, call->permit};
    DEFER(todo_list_fini) struct todo_list l = {
        .viewer = &call->who,
        .today = date_in_beijing(call->now),
        .assignees.context = {.bank = site->bank, .db = db}};
    TRY(todo_list_read_compliance_only(&l, &call->permit));
    u.permit.act = ACT_PROCESS_READ;
    if (account_role_allows(&call->who, ACT_PROCESS_READ))
        TRY(compliance_case_rows_visit(db, PROCEDURE_GRIEVANCE, PROCEDURE_NOT_ENDED,
                                       add_open_grievance_to_list,
                                       &(struct grievance_list_builder){&u, grievances}));
    TRY(business_state_json(db, answer));
    json_t *work = json_pack("{sO so sI}", "open_grievances", grievances, "due",
                             compliance_todos_to_json(&l, true, (struct date){0}), "due_now",
                             (json_int_t)todo_stake_count_due(&l, false));
    return json_object_update_new(*answer, work) == 0 ? GZ_OK : GZ_MEMORY;
}

// clang-format off
#define PROCEDURE_ROUTES(path) \
    {"GET " path, list_procedure_cases}, {"GET " path "/{number}", get_procedure_case}, \
    {"POST " path, post_new_procedure_case}, \
    {"POST " path "/{number}/events", post_procedure_case_action}
// clang-format on
const struct page_route procedure_page_routes[] = {
    PROCEDURE_ROUTES("/api/grievances"),
    PROCEDURE_ROUTES("/api/compensations"),
    PROCEDURE_ROUTES("/api/incidents"),
    PROCEDURE_ROUTES("/api/exit"),
    {"GET /api/grievances/{number}/files/{step}", get_procedure_case_attachment},
    {"GET /api/compensations/{number}/files/{step}", get_procedure_case_attachment},
    {"GET /api/business", get_operations_overview},
};
const size_t procedure_page_routes_n = COUNT_OF(procedure_page_routes);

const struct page_route procedure_phone_routes[] = {
    PROCEDURE_ROUTES("/phone/api/grievances"),
    PROCEDURE_ROUTES("/phone/api/compensations"),
    {"GET /phone/api/exit", list_procedure_cases},
    {"POST /phone/api/exit/{number}/events", post_procedure_case_action},
};
const size_t procedure_phone_routes_n = COUNT_OF(procedure_phone_routes);

static enum gz_err run_procedure_command(struct procedure_route_context *site,
                                         struct page_call *call, json_t **answer)
{
    struct routed found;
    TRY(route_find(AT_BANK_SOCKET, call->request, call->body, &found));
    DB_SESSION(db, site->bank->pool);
    TRY(command_authorise_user(db, found.route, call->body, &call->who, &call->why));
    call->permit = account_build_permission_request(&call->who, found.route->act);
    call->permit.head_branch = site->branch_name_lookup.name(
        site->branch_name_lookup.ctx, permission_requester_unit(&call->permit));
    if (json_member_is(call->body, "act", "list")) return list_procedure_cases(site, call, answer);
    if (json_member_is(call->body, "act", "show")) return get_procedure_case(site, call, answer);
    const char *first = procedure_machines[procedure_kind_from_path(call)]->event_rules[0].name;
    return run_procedure_case_action(site, call, json_member_is(call->body, "act", first), answer);
}

enum gz_err procedure_handle_socket_command(struct procedure_route_context *route_context,
                                            const struct http_request *r, struct http_reply *reply)
{
    DEFER(json_unref) json_t *body =
        json_loadb((const char *)r->body.p, r->body.n, JSON_REJECT_DUPLICATES, NULL);
    DEFER(json_unref) json_t *answer = NULL;
    const struct bytes        number = command_request_string_field(body, "number");
    struct page_call          call = {
        .request = r, .now = clock_now(), .path_values = &number, .body = body};
    const enum gz_err          e = run_procedure_command(route_context, &call, &answer);
    DEFER(buf_fini) struct buf why = call.why;
    return command_write_reply(e, answer, &why, reply);
}

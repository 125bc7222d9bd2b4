#include "api/people/staff_accounts_page.h"

#include "api/command_socket_auth.h"
#include "api/page_form_upload.h"
#include "api/people/staff_accounts_view.h"
#include "api/socket_command_helpers.h"
#include "api/action_reason_parser.h"
#include "app/litigation/settings_shelf.h"
#include "app/people/staff_list_import.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "core/base64.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* The context of one request on the page that manages staff accounts. Only staff with access to the
 * whole organisation may use the page, so the caller's unit serves as the organisation's name. */
struct accounts_request {
    struct page_call             *call;
    struct staff_organisation     organisation;
    struct staff_change_context   change_context;
    struct known_branches         units;
    struct staff_suit_assignments suit_assignments;
    struct buf                    reason, message;
    struct settings_shelf        *settings;
};

static struct accounts_request accounts_request_of(const struct page_site *s, struct db *db,
                                                   struct page_call *call)
{
    const struct bytes unit = permission_requester_unit(&call->permit);
    return (struct accounts_request){
        .call = call,
        .organisation = {s->listener == AT_COURT_PAGES, unit, s->house.name, .ctx = s->house.ctx},
        .change_context = {.db = db, .now = call->now, .actor = &call->who, .roster.name = unit}};
}

static void accounts_request_fini(struct accounts_request *x)
{
    staff_change_context_fini(&x->change_context);
    known_branches_fini(&x->units);
    staff_suit_assignments_fini(&x->suit_assignments);
    buf_fini(&x->reason);
    buf_fini(&x->message);
}

/* Loads the names of the bank's branches, and the open suits of its staff. Call this outside a
 * transaction. */
static enum gz_err load_branch_names_and_staff_suits(const struct accounts_page_context *p,
                                                     struct accounts_request            *x)
{
    const struct permission_request *permit = &x->call->permit;
    if (x->organisation.is_court) return GZ_OK;
    TRY(known_branches_init(&x->units, x->organisation.top_unit));
    TRY(known_branches_read(&x->units, x->change_context.db, settings_shelf_now(p->settings)));
    x->settings = p->settings;
    x->organisation.units = &x->units;
    if (p->suit_cache == NULL) return GZ_OK;
    TRY(officer_caseloads_read(p->suit_cache, p->deadlines, permit, date_in_beijing(x->call->now),
                               &x->suit_assignments.load));
    return new_officer_candidates_read(x->change_context.db, permit->head_branch,
                                       &x->suit_assignments.successors);
}

static enum gz_err get_accounts_page(void *ctx, struct page_call *call, json_t **answer)
{
    const struct accounts_page_context *p = ctx;
    DB_SESSION(db, p->site->pool);
    DEFER(accounts_request_fini) struct accounts_request x = accounts_request_of(p->site, db, call);
    TRY(load_branch_names_and_staff_suits(p, &x));
    TRY(staff_change_load_accounts(&x.change_context));
    return accounts_page_json(
        &(struct accounts_view_input){&x.change_context, &x.organisation, &x.suit_assignments},
        answer);
}

static enum gz_err send_staff_template(void *ctx, struct page_call *call, json_t **)
{
    const struct accounts_page_context *p = ctx;
    const struct accounts_request       x = accounts_request_of(p->site, NULL, call);
    TRY(staff_list_write_excel_template(&x.organisation, &call->reply->body));
    call->reply->status = 200;
    call->reply->content_type = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
    return GZ_OK;
}

/* Returns whether the approver's page showed this account's pending request. An approval covers
 * only such requests. */
static bool was_pending_request_shown_to_approver(const struct accounts_request *x,
                                                  const struct staff_member     *s)
{
    return s->request_event_id <= json_member_int(x->call->body, "seen");
}

static enum gz_err apply_bulk_action_to_accounts(struct accounts_request *x,
                                                 enum account_event_kind  kind)
{
    DEFER(wiped_buf_fini) struct buf list = {0};
    size_t                           done = 0;
    TRY(staff_account_list(x->change_context.db, &list));
    struct staff_member *all = (void *)list.p;
    for (size_t i = 0; i < list.n / sizeof *all; i++) {
        if (!was_pending_request_shown_to_approver(x, &all[i]) ||
            !account_bulk_event_is_allowed(&x->change_context, &all[i], kind))
            continue;
        TRY(staff_apply_account_event(&x->change_context, &all[i],
                                      (struct account_event){.kind = kind}, &x->call->why));
        done++;
    }
    return buf_addf(&x->message, "已办理 %zu 人。", done);
}

static enum gz_err import_staff_file(struct accounts_request *x, struct bytes content)
{
    return staff_list_import_file(&x->change_context, &x->organisation, content, &x->message,
                                  &x->call->why);
}

static enum gz_err import_staff_from_request(struct accounts_request *x)
{
    struct bytes content = {0}, second;
    if (!page_call_get_uploaded_file(x->call, "file", 2, &second))
        (void)page_call_get_uploaded_file(x->call, "file", 1, &content);
    return import_staff_file(x, content);
}

static enum gz_err append_submitted_for_approval_message(struct accounts_request            *x,
                                                         const struct account_role_and_unit *post)
{
    TRY(buf_add_str(&x->message, "已提交，待审批。"));
    if (x->organisation.units == NULL || post->unit[0] == 0) return GZ_OK;
    return known_branches_warn_if_unknown(x->organisation.units, bytes_str(post->unit),
                                          &x->message);
}

static enum gz_err invite_staff_member(struct accounts_request *x)
{
    struct staff_form_answers answers;
    TRY(staff_form_read(&x->organisation, ACCOUNT_INVITE, x->call->body, &answers, &x->call->why));
    TRY(staff_invite(&x->change_context, &answers, &x->call->why));
    return append_submitted_for_approval_message(x, &answers.event.post);
}

static enum gz_err refuse_unknown_account_action(struct accounts_request *x)
{
    return refuse(&x->call->why, GZ_MALFORMED, "没有此项操作：请刷新页面");
}

static enum gz_err run_bulk_or_invite_action(struct accounts_request *x)
{
    if (json_member_is(x->call->body, "act", "allow"))
        return apply_bulk_action_to_accounts(x, ACCOUNT_APPROVE);
    if (json_member_is(x->call->body, "act", "deny"))
        return apply_bulk_action_to_accounts(x, ACCOUNT_DENY);
    if (json_member_is(x->call->body, "act", "reset"))
        return apply_bulk_action_to_accounts(x, ACCOUNT_RESET);
    if (json_member_is(x->call->body, "act", "import")) return import_staff_from_request(x);
    return json_member_is(x->call->body, "act", "invite") ? invite_staff_member(x)
                                                          : refuse_unknown_account_action(x);
}

static enum gz_err hand_over_staff_suits(struct accounts_request *x, const struct staff_member *s,
                                         enum suit_handover_cause cause)
{
    struct page_call                  *call = x->call;
    const struct suit_handover_request succession = {
        &x->suit_assignments,
        s,
        cause,
        call->body,
        {.db = x->change_context.db, .by = &call->who, .now = call->now, .settings = x->settings}};
    return suit_handover_to_successor(&succession, &x->message, &call->why);
}

static enum gz_err run_single_account_action(struct accounts_request *x)
{
    struct page_call         *call = x->call;
    struct staff_form_answers answers;
    struct staff_member       s;
    enum account_event_kind   kind = ACCOUNT_INVITE;
    TRY(staff_account_get(x->change_context.db, call->path_values[0], &s));
    if (json_member_is(call->body, "act", "hand_over"))
        return hand_over_staff_suits(x, &s, HANDOVER_ACCESS_LOST);
    while (kind <= ACCOUNT_LEAVE && !json_member_is(call->body, "act", account_rows[kind].name))
        kind++;
    if (kind > ACCOUNT_LEAVE) return refuse_unknown_account_action(x);
    if (kind == ACCOUNT_INVITE) return invite_staff_member(x);
    if (kind == ACCOUNT_APPROVE && !was_pending_request_shown_to_approver(x, &s))
        return refuse(&call->why, GZ_CONFLICT, "申请内容已变更：请刷新页面，核对后再审批");
    TRY(staff_form_read(&x->organisation, kind, call->body, &answers, &call->why));
    const struct staff_member before = s;
    TRY(staff_apply_account_event(&x->change_context, &s, answers.event, &call->why));
    if (kind == ACCOUNT_MOVE || kind == ACCOUNT_RESET)
        return append_submitted_for_approval_message(x, &answers.event.post);
    TRY(buf_add_str(&x->message, "已办理。"));
    if (kind == ACCOUNT_LEAVE) return hand_over_staff_suits(x, &before, HANDOVER_STAFF_LEAVES);
    return kind == ACCOUNT_APPROVE ? hand_over_staff_suits(x, &before, HANDOVER_STAFF_TRANSFERS)
                                   : GZ_OK;
}

static json_t *invitations_json(const struct buf *invitations)
{
    const struct staff_invitation *all = (const void *)invitations->p;
    json_t                        *list = json_array();
    char                           day[DATE_TEXT_SIZE];
    for (size_t i = 0; i < invitations->n / sizeof *all; i++)
        json_array_append_new(list, json_pack("{ss ss ss ss ss}", "user", all[i].account.name,
                                              "person", all[i].account.person, "unit",
                                              all[i].account.branch, "code", all[i].code, "until",
                                              date_encode(date_of_days(all[i].last_day), day)));
    return list;
}

static enum gz_err run_account_change_request(const struct accounts_page_context *p,
                                              struct page_call                   *call,
                                              enum gz_err (*apply)(struct accounts_request *x),
                                              json_t **answer)
{
    DB_SESSION(db, p->site->pool);
    DEFER(accounts_request_fini) struct accounts_request x = accounts_request_of(p->site, db, call);
    TRY(load_branch_names_and_staff_suits(p, &x));
    TRY(request_read_reason_for_action(call->request, call->body, &x.reason));
    x.change_context.reason = buf_bytes(&x.reason);
    DB_BEGIN(db);
    TRY(staff_change_load_accounts(&x.change_context));
    TRY(apply(&x));
    *answer = json_pack("{ss% so}", "says", x.message.p, x.message.n, "invitations",
                        invitations_json(&x.change_context.invitations));
    return *answer == NULL ? GZ_MEMORY : db_commit(db);
}

static enum gz_err post_bulk_or_invite_action(void *ctx, struct page_call *call, json_t **answer)
{
    return run_account_change_request(ctx, call, run_bulk_or_invite_action, answer);
}

static enum gz_err post_single_account_action(void *ctx, struct page_call *call, json_t **answer)
{
    return run_account_change_request(ctx, call, run_single_account_action, answer);
}

static enum gz_err import_base64_staff_list(struct accounts_request *x)
{
    DEFER(buf_fini) struct buf file = {0};
    const struct bytes         text = json_member_bytes(x->call->body, "file");
    TRY(buf_reserve(&file, text.n));
    TRY(base64_decode(BASE64_STD_PADDED, text, file.p, text.n, &file.n));
    return import_staff_file(x, buf_bytes(&file));
}

static enum gz_err import_staff_list_from_command_line(struct settings_shelf *settings,
                                                       struct page_call *call, json_t **answer)
{
    const struct command_auth_middleware *g = command_auth_current_middleware();
    const struct page_site site = {.listener = g->listener == AT_COURT_SOCKET ? AT_COURT_PAGES
                                                                              : AT_BANK_PAGES,
                                   .pool = g->pool,
                                   .house = g->organisation};
    if (command_auth_signed_in_account() == NULL)
        return refuse(&call->why, GZ_CONFLICT, "尚未启用实名管理：请在“人员与权限”页面导入名单");
    call->who = *command_auth_signed_in_account();
    call->permit = account_build_permission_request(&call->who, ACT_ACCOUNT_ASK);
    return run_account_change_request(&(struct accounts_page_context){&site, .settings = settings},
                                      call, import_base64_staff_list, answer);
}

enum gz_err accounts_handle_import_command(struct settings_shelf     *settings,
                                           const struct http_request *r, struct http_reply *reply)
{
    DEFER(json_unref) json_t  *body = json_parse(r->body);
    DEFER(json_unref) json_t  *answer = NULL;
    struct page_call           call = {.request = r, .now = clock_now(), .body = body};
    const enum gz_err          e = import_staff_list_from_command_line(settings, &call, &answer);
    DEFER(buf_fini) struct buf why = call.why;
    return command_write_reply(e, answer, &why, reply);
}

const struct page_route accounts_page_routes[] = {
    {"GET /api/accounts", get_accounts_page},
    {"GET /api/accounts/template", send_staff_template},
    {"POST /api/accounts", post_bulk_or_invite_action},
    {"POST /api/accounts/{name}/events", post_single_account_action},
};
const size_t accounts_page_routes_n = COUNT_OF(accounts_page_routes);

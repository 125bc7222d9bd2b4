#include "api/court/restore_from_chain_routes.h"

#include "api/import_route.h"
#include "api/socket_command_helpers.h"
#include "app/evidence/import_submissions.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_type_conversions.h"
#include "host/turn.h"

/* Refuses to import lost entries from the blockchain unless this server has stopped writing to the
 * chain. Otherwise an entry still being written could be mistaken for a lost entry. */
static enum gz_err require_chain_publishing_stopped(const struct court_staff_api_context *s,
                                                    struct buf                           *why)
{
    if (strcmp(s->publish_state(s->ctx), "stopped") == 0) return GZ_OK;
    return refuse(why, GZ_CONFLICT, "受理平台未暂停上链，无需导入");
}

static enum gz_err run_chain_import_command(struct court_staff_api_context *s, struct bytes body,
                                            struct http_reply *reply, struct buf *why)
{
    bool is_done = false;
    DB_SESSION(db, s->court->records->pool);
    TURN_TAKE(s->action_lock);
    TRY(require_chain_publishing_stopped(s, why));
    TRY(import_route(s->court->records, db, body, reply, &is_done));
    if (is_done) s->on_chain_imported(s->ctx);
    return GZ_OK;
}

enum gz_err chain_import_handle_command(void *ctx, const struct http_request *r,
                                        struct http_reply *reply)
{
    DEFER(buf_fini) struct buf why = {0};
    struct routed              found;
    TRY(route_enter(AT_COURT_SOCKET, r, ROLE_NOBODY, &found));
    const enum gz_err e = run_chain_import_command(ctx, r->body, reply, &why);
    return e == GZ_OK ? GZ_OK : command_write_reply(e, NULL, &why, reply);
}

/* --- web UI handlers for the import from the chain -------------------------------------------- */

/* Returns whether the user may recover from the blockchain the entries that the courts' database
 * has lost. The high court runs the server for all courts, so only its staff decide this. */
static bool may_import_from_chain(const struct court_staff_api_context *s,
                                  const struct page_call               *call)
{
    struct filing_rules_court        head;
    const struct court_filing_rules *rules =
        court_rules_in_force_on(s->court->rules, date_in_beijing(call->now));
    struct permission_request permit =
        account_build_permission_request(&call->who, ACT_DESK_IMPORT);
    if (filing_rules_find_high_court(rules, &head)) permit.head_branch = head.code;
    return permission_check(&permit, NULL) == VERDICT_ALLOWED;
}

static enum gz_err get_chain_sync_status(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    TRY(court_chain_sync_status_json(s, &call->permit, answer));
    return json_put(*answer, "may_import", json_boolean(may_import_from_chain(s, call)));
}

static enum gz_err post_import_from_chain(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    const bool                      is_wanted = json_member_bool(call->body, "confirmed");
    const struct import_order       order = {.by = is_wanted ? bytes_str(call->who.name)
                                                             : (struct bytes){NULL, 0},
                                             .unnoted = json_member_bool(call->body, "unnoted")};
    struct import_result            r;
    DB_SESSION(db, s->court->records->pool);
    TURN_TAKE(s->action_lock);
    if (!may_import_from_chain(s, call))
        return refuse(&call->why, GZ_DENIED, "平台由高级法院管理：请由其工作人员导入");
    TRY(require_chain_publishing_stopped(s, &call->why));
    TRY(import_submissions(s->court->records, db, &order, &r));
    if (r.is_done) s->on_chain_imported(s->ctx);
    *answer = json_pack("{s:I, s:I, s:I, s:I, s:b}", "submissions", (json_int_t)r.submissions,
                        "records", (json_int_t)r.records, "lost", (json_int_t)r.lost, "unnoted",
                        (json_int_t)r.unnoted, "done", r.is_done);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

const struct page_route court_import_pages[] = {
    {"GET /api/chain", get_chain_sync_status},
    {"POST /api/import", post_import_from_chain},
};
const size_t court_import_pages_n = COUNT_OF(court_import_pages);

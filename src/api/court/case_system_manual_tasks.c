#include "api/court/case_system_manual_tasks.h"

#include "api/court/court_staff_commands.h"
#include "api/page_form_upload.h"
#include "api/socket_command_helpers.h"
#include "app/court/case_system/case_dispatch.h"
#include "app/court/case_system/case_feed.h"
#include "app/court/case_system/send_suit_corrections.h"
#include "app/court/case_system/court_document_fetch.h"
#include "app/court/file_list/case_file_list.h"
#include "app/court/filing/missing_case_documents.h"
#include "app/court/filing/unregistered_withdrawal.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/turn.h"
#include "store/court/case_feed_position.h"
#include "store/db/db_kept_reads.h"

static enum gz_err find_requested_suit(const struct court *court, struct db *db,
                                       struct page_call *call, struct court_staff_context *desk,
                                       struct filing_row *suit)
{
    const struct bytes name = {call->path_values[0].p,
                               call->path_values[0].n + 1 + call->path_values[1].n};
    *desk = (struct court_staff_context){
        court, db, call->who, account_build_permission_request(&call->who, call->permit.act),
        .now = call->now};
    TRY(staff_find_accessible_filing(desk, name, suit, &call->why));
    if (suit->parent_filing_id == 0) return GZ_OK;
    return refuse(&call->why, GZ_CONFLICT, "该申请属于另一案件：请打开原案");
}

static enum gz_err list_files_awaiting_access_restriction(const struct court_staff_context *d,
                                                          const struct filing_row          *suit,
                                                          json_t                           *out)
{
    DEFER(court_filer_fini) struct court_filer         filer = {0};
    DEFER(case_file_items_fini) struct case_file_items items = {0};
    TRY(court_filer_load_by_id(d->court, d->db, suit->filer_id, &filer));
    TRY(case_file_items_read(d->db, &filer, suit->id, &items));
    POOL_EACH(item, items)
        if (item->row.is_restriction_pending)
            TRY(json_append(out, JSON_OBJECT_OF(PUT("number", json_integer(item->row.number)),
                                                PUT("name", item->name))));
    return GZ_OK;
}

static enum gz_err build_manual_case_system_tasks_json(const struct court_staff_context *d,
                                                       const struct filing_row *suit, json_t **out)
{
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    DEFER(json_unref) json_t                    *papers = json_array(), *unmarked = json_array();
    DEFER(json_unref) json_t                    *filings = json_array(), *events = json_array();
    struct case_system_sync_state                update;
    struct unfetched_document                    paper = {0};
    enum gz_err                                  e;
    bool                                         is_withdrawing = false;
    TRY(unregistered_withdrawal_is_waiting(d->db, suit, &is_withdrawing));
    TRY(case_system_sync_get_state(d->db, suit->id, &update));
    TRY(list_files_awaiting_access_restriction(d, suit, unmarked));
    TRY(case_dispatch_list(d, suit->id, filings));
    TRY(case_feed_list_skipped(d->db, SKIPPED_OPEN, suit->id, events));
    TRY(decoded_suit_init(&c, d, suit));
    while ((e = next_missing_case_document(&c, &paper)) == GZ_OK)
        TRY(json_append(papers,
                        JSON_OBJECT_OF(PUT("id", paper.id), PUT("name", paper.name),
                                       PUT("number", paper.case_system_id),
                                       PUT_IF(paper.refusal[0] != 0, "refusal", paper.refusal))));
    if (e != GZ_MISSING) return e;
    return json_assign_or_fail_if_null(
        out,
        JSON_OBJECT_OF(PUT("papers", json_incref(papers)), PUT("unmarked", json_incref(unmarked)),
                       PUT("filings", json_incref(filings)), PUT("events", json_incref(events)),
                       PUT_IF(is_withdrawing, "withdrawal_waits", is_withdrawing),
                       PUT_IF(update.needs_manual_update, "changes", update.change_count)));
}

static enum gz_err get_manual_case_system_tasks(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context *s = ctx;
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    DEFER(filing_row_fini) struct filing_row suit = {0};
    struct court_staff_context               desk;
    TRY(find_requested_suit(s->court, db, call, &desk, &suit));
    return build_manual_case_system_tasks_json(&desk, &suit, answer);
}

static enum gz_err decide_skipped_events(struct db *db, int64_t suit_id, const json_t *request,
                                         struct buf *why)
{
    const json_t *names = json_object_get(request, "events");
    const bool    is_retry = json_member_is(request, "act", "retry");
    if (json_array_size(names) == 0) return refuse(why, GZ_MALFORMED, "请指明节点（events）");
    DB_BEGIN(db);
    JSON_EACH(name, names)
        TRY(case_feed_decide_skipped(db, json_is_string(name) ? json_string_value(name) : "",
                                     suit_id, is_retry ? SKIPPED_RETRY : SKIPPED_CLOSED, why));
    return db_commit(db);
}

static enum gz_err complete_manual_case_system_task(const struct court_staff_context *d,
                                                    int64_t suit_id, struct page_call *call)
{
    const char *act = json_member_str(call->body, "act");
    if (strcmp(act, "retry") == 0 || strcmp(act, "close") == 0)
        return decide_skipped_events(d->db, suit_id, call->body, &call->why);
    if (strcmp(act, "resend") == 0 || strcmp(act, "handled") == 0)
        return case_dispatch_decide(
            d,
            (struct case_dispatch_key){json_member_int(call->body, "filing"), .suit_id = suit_id},
            strcmp(act, "resend") == 0 ? DISPATCH_SEND_AGAIN : DISPATCH_DONE_BY_HAND, &call->why);
    if (strcmp(act, "corrected") == 0)
        return suit_correction_confirm_done_by_hand(
            d, suit_id, json_member_int(call->body, "changes"), &call->why);
    if (strcmp(act, "marked") == 0)
        return case_file_record_marked_do_not_serve(d, suit_id, json_member_int(call->body, "item"),
                                                    &call->why);
    if (strcmp(act, "upload") != 0)
        return refuse(&call->why, GZ_MALFORMED,
                      "操作（act）须为 upload、corrected、marked、resend、handled、retry 或 close");
    struct paper_reasons reasons;
    TRY(paper_reasons_decode(call->body, &reasons, &call->why));
    struct clerk_document_upload upload = {suit_id, json_member_int(call->body, "paper"),
                                           .paper_reason = reasons.for_paper};
    (void)page_call_get_uploaded_file(call, "paper", 1, &upload.pdf);
    return missing_court_document_add_from_clerk(d, &upload, &call->why);
}

static enum gz_err post_complete_manual_case_system_task(void *ctx, struct page_call *call,
                                                         json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    DEFER(filing_row_fini) struct filing_row suit = {0};
    struct court_staff_context               desk;
    TURN_TAKE(s->action_lock);
    TRY(find_requested_suit(s->court, db, call, &desk, &suit));
    TRY(complete_manual_case_system_task(&desk, suit.id, call));
    s->on_case_system_work(s->ctx);
    TRY(filing_row_get_by_id(db, suit.id, &suit));
    return build_manual_case_system_tasks_json(&desk, &suit, answer);
}

static enum gz_err change_feed(struct db *db, const json_t *request, struct buf *why)
{
    const char *act = json_member_str(request, "act");
    if (strcmp(act, "retry") == 0 || strcmp(act, "close") == 0)
        return decide_skipped_events(db, 0, request, why);
    if (strcmp(act, "position") != 0)
        return refuse(why, GZ_MALFORMED, "操作（act）须为 retry、close 或 position");
    const json_t *position = json_object_get(request, "position");
    if (!json_is_integer(position) || json_integer_value(position) < 0)
        return refuse(why, GZ_MALFORMED, "读取位置（position）须为 0 或节点的序号");
    DB_BEGIN(db);
    TRY(case_feed_position_request(db, (uint64_t)json_integer_value(position)));
    return db_commit(db);
}

static enum gz_err run_events_command(const struct court_staff_api_context *s,
                                      const struct http_request *r, json_t **answer,
                                      struct buf *why)
{
    DEFER(json_unref) json_t *request = json_parse(r->body);
    DEFER(json_unref) json_t *open = json_array(), *retry = json_array(), *passed = json_array();
    struct routed             found;
    struct case_feed_position feed;
    TRY(route_enter(AT_COURT_SOCKET, r, ROLE_NOBODY, &found));
    DB_SESSION(db, s->court->records->pool);
    if (!route_is(found.route, "GET /control/events")) TRY(change_feed(db, request, why));
    TRY(case_feed_position_get(db, &feed));
    TRY(case_feed_list_skipped(db, SKIPPED_RETRY, 0, retry));
    TRY(case_feed_list_skipped(db, SKIPPED_OPEN, 0, open));
    TRY(case_feed_list_skipped(db, SKIPPED_PASSED, 0, passed));
    s->on_case_system_work(s->ctx);
    return json_assign_or_fail_if_null(
        answer, JSON_OBJECT_OF(PUT("position", feed.is_requested ? feed.requested : feed.after),
                               PUT("position_lost", (bool)(feed.is_lost && !feed.is_requested)),
                               PUT("holds_suits", (bool)(feed.hold != FEED_HOLD_NONE)),
                               PUT("open", json_incref(open)), PUT("retry", json_incref(retry)),
                               PUT("passed", json_incref(passed))));
}

enum gz_err case_system_handle_events_command(void *ctx, const struct http_request *r,
                                              struct http_reply *reply)
{
    DEFER(json_unref) json_t  *answer = NULL;
    DEFER(buf_fini) struct buf why = {0};
    const enum gz_err          e = run_events_command(ctx, r, &answer, &why);
    return command_write_reply(e, answer, &why, reply);
}

const struct page_route case_system_page_routes[] = {
    {"GET /api/cases/{organisation}/{reference}/case-system", get_manual_case_system_tasks},
    {"POST /api/cases/{organisation}/{reference}/case-system",
     post_complete_manual_case_system_task},
};
const size_t case_system_page_routes_n = COUNT_OF(case_system_page_routes);

#include "api/court/court_staff_commands.h"

#include <stdio.h>

#include "api/court/staff_case_list.h"
#include "api/court/case_detail_page.h"
#include "api/court/filing_review_page.h"
#include "api/socket_command_helpers.h"
#include "app/court/desk/staff_filing_actions.h"
#include "app/court/desk/docket_entry_form.h"
#include "app/court/desk/manual_docket_entry.h"
#include "app/court/desk/step_doubts.h"
#include "app/court/filing/docket_recovery_after_restore.h"
#include "app/court/cases_lost_in_restore.h"
#include "app/form/paper_reasons.h"
#include "app/people/sign_in_lock_handling.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "core/base64.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/turn.h"
#include "store/court/case_feed_position.h"
#include "store/court/records_recovered_after_restore.h"
#include "store/evidence/outbox.h"

static enum gz_err parse_court_state(struct bytes name, enum court_filing_state *out)
{
    *out = COURT_RECEIVED;
    if (name.n == 0) return GZ_OK;
    for (; *out <= COURT_DEEMED_WITHDRAWN; (*out)++)
        if (bytes_eq(name, bytes_str(court_filing_state_name(*out)))) return GZ_OK;
    return GZ_MALFORMED;
}

static enum gz_err parse_staff_action_request(const json_t *request, struct staff_action_request *o,
                                              struct buf *pdf)
{
    const json_t *reasons = json_object_get(request, "reasons");
    *o = (struct staff_action_request){
        .action = json_string_value(json_object_get(request, "act")),
        .reference = command_request_string_field(request, "reference"),
        .text = command_request_string_field(request, "text"),
        .target_court = command_request_string_field(request, "court"),
        .case_number = command_request_string_field(request, "case"),
        .changes = json_object_get(request, "changes"),
        .is_for_judge = json_member_bool(request, "judge")};
    o->is_same_person = json_member_bool(request, "same_person");
    o->docket_fields = json_object_get(request, "said");
    const json_int_t days = json_member_int(request, "days");
    if (days < 0 || days > DESK_DAYS_MAX || json_array_size(reasons) > DESK_REASONS_MAX)
        return GZ_MALFORMED;
    o->supplement_days = (int)days;
    o->version = (uint64_t)json_member_int(request, "version");
    o->entry_id = json_member_int(request, "entry");
    JSON_EACH(reason, reasons)
        if (json_is_string(reason))
            o->reasons[o->reasons_n++] = bytes_str(json_string_value(reason));
    const struct bytes text = command_request_string_field(request, "paper");
    TRY(buf_reserve(pdf, text.n + 1));
    if (text.n > 0) TRY(base64_decode(BASE64_STD_PADDED, text, pdf->p, pdf->cap, &pdf->n));
    o->pdf = buf_bytes(pdf);
    return GZ_OK;
}

enum gz_err court_staff_run_filing_action(struct court_staff_api_context    *s,
                                          struct court_staff_context        *d,
                                          const struct staff_action_request *o, json_t **answer,
                                          struct buf *why)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    const bool                               is_about_lost_entry =
        strcmp(o->action, "enter") == 0 || strcmp(o->action, "reject") == 0;
    if (strcmp(o->action, "docket") == 0) TRY(manual_docket_entry_add(d, o, &f, why));
    else
        TRY(is_about_lost_entry ? lost_docket_entry_reenter_or_reject(d, o, &f, why)
                                : staff_action_run_and_commit(d, o, &f, why));
    s->court->changed(s->court->ctx);
    s->on_case_system_work(s->ctx);
    return json_assign_or_fail_if_null(answer, json_parse(buf_bytes(&f.status)));
}

enum gz_err court_staff_run_action_from_json(struct court_staff_api_context *s,
                                             struct court_staff_context *d, const json_t *request,
                                             json_t **answer, struct buf *why)
{
    DEFER(buf_fini) struct buf  paper = {0};
    struct staff_action_request o;
    struct paper_reasons        reasons;
    if (parse_staff_action_request(request, &o, &paper) != GZ_OK)
        return refuse(why, GZ_MALFORMED, "参数错误");
    TRY(paper_reasons_decode(request, &reasons, why));
    o.paper_reason = reasons.for_paper;
    return court_staff_run_filing_action(s, d, &o, answer, why);
}

enum gz_err court_chain_sync_status_json(const struct court_staff_api_context *s,
                                         const struct permission_request *permit, json_t **answer)
{
    DEFER(json_unref) json_t *cases = NULL;
    uint64_t                  lost = 0, regained = 0;
    int64_t                   since_ms = 0;
    char                      since[TIME_TEXT_SIZE];
    struct case_feed_position feed;
    DB_SESSION(db, s->court->records->pool);
    TRY(case_feed_position_get(db, &feed));
    TRY(outbox_lost(db, &lost, &since_ms));
    TRY(get_count_of_records_recovered_after_restore(db, &regained));
    TRY(lost_cases_list(db, permission_requester_unit(permit), &cases));
    lost -= regained < lost ? regained : lost;
    *answer = json_pack(
        "{s:b, s:b, s:b, s:O, s:I, s:s*}", "holds_suits", feed.hold == FEED_HOLD_RESTORED,
        "stopped", strcmp(s->publish_state(s->ctx), "stopped") == 0, "wants_import",
        s->needs_chain_import(s->ctx), "cases", cases, "lost", (json_int_t)lost, "lost_since",
        lost == 0 || since_ms == 0
            ? NULL
            : time_encode((struct time){since_ms / 1000, 0}, BEIJING_MINUTES, since));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err authorise_staff_command(struct court_staff_api_context *s,
                                           const struct route *route, const json_t *request,
                                           struct court_staff_context *d, struct buf *why)
{
    SIGN_IN_LOCK_TAKE(s->sign_in_lock);
    TRY(command_authorise_user(d->db, route, request, &d->user, why));
    d->permit = account_build_permission_request(&d->user, route->act);
    return GZ_OK;
}

/* Runs a court staff member's command. Only commands that change something take the lock, so that a
 * long listing blocks nobody. */
static enum gz_err run_staff_command(struct court_staff_api_context *s, const struct route *route,
                                     const json_t *request, json_t **answer, struct buf *why)
{
    DB_SESSION(db, s->court->records->pool);
    struct court_staff_context d = {.court = s->court, .db = db, .now = clock_now()};
    const struct bytes         act = command_request_string_field(request, "act");
    enum court_filing_state    state;
    TRY(authorise_staff_command(s, route, request, &d, why));
    if (bytes_eq(act, BYTES_LIT("show"))) {
        TRY(staff_filing_details_json(&d, command_request_string_field(request, "reference"),
                                      answer, why));
        return filing_review_add_check_results_to_json(
            &d, command_request_string_field(request, "reference"), *answer, why);
    }
    if (bytes_eq(act, BYTES_LIT("case")))
        return case_page_build_json(&d, command_request_string_field(request, "reference"), answer,
                                    why);
    if (bytes_eq(act, BYTES_LIT("chain")))
        return court_chain_sync_status_json(s, &d.permit, answer);
    if (!bytes_eq(act, BYTES_LIT("list"))) {
        TURN_TAKE(s->action_lock);
        return court_staff_run_action_from_json(s, &d, request, answer, why);
    }
    if (bytes_eq(command_request_string_field(request, "state"), BYTES_LIT("notice")))
        return staff_list_pending_acceptance_notices(&d, answer);
    if (bytes_eq(command_request_string_field(request, "state"), BYTES_LIT("cases")))
        return case_list_by_next_step(&d, CASE_LIST_GROUP_MAX, answer);
    if (bytes_eq(command_request_string_field(request, "state"), BYTES_LIT("told")))
        return filings_with_lost_docket_entries_json(&d, answer);
    if (parse_court_state(command_request_string_field(request, "state"), &state) == GZ_OK)
        return staff_list_filings_in_state(&d, state, answer);
    return refuse(why, GZ_MALFORMED, "不支持该状态");
}

static bool names_field(const struct buf *why, const char *label)
{
    char      quoted[128];
    const int n = snprintf(quoted, sizeof quoted, "“%s”", label);
    return why->n > 0 && memmem(why->p, why->n, quoted, (size_t)n) != NULL;
}

/* A refusal names its fields as the page labels them. */
static enum gz_err add_options_to_refusal(struct buf *why)
{
    static const struct {
        const char *label, *option;
    } own[] = {{"日期", "--on"},
               {PAPER_REASON_LABEL, "--paper-reason"},
               {CONFIRM_HEARING_LABEL, "--confirm"},
               {CONFIRM_ASSIGNMENT_LABEL, "--confirm"},
               {RESULT_REASON_LABEL, "--set " RESULT_REASON_KEY "=…"}};
    const struct form_field *f;
    for (size_t i = 0; i < COUNT_OF(own); i++)
        if (names_field(why, own[i].label)) TRY(buf_addf(why, " (%s)", own[i].option));
    for (size_t i = 0; (f = docket_form_field_at(i)) != NULL; i++) {
        const bool has_own_option = strcmp(f->key, "text") == 0 || strcmp(f->key, "days") == 0;
        if (names_field(why, f->label))
            TRY(buf_addf(why, has_own_option ? " (--%s)" : " (--set %s=…)", f->key));
    }
    return GZ_OK;
}

/* Finds the request's route. A request without an "act" field means "list". */
static enum gz_err find_command_route(const struct http_request *r, json_t *request,
                                      struct routed *out, struct buf *why)
{
    if (command_request_string_field(request, "act").n == 0)
        (void)json_object_set_new(request, "act", json_string("list"));
    if (route_find(AT_COURT_SOCKET, r, request, out) == GZ_OK) return GZ_OK;
    return refuse(why, GZ_MALFORMED, "不支持该操作");
}

enum gz_err court_staff_handle_command(void *ctx, const struct http_request *r,
                                       struct http_reply *reply)
{
    DEFER(json_unref) json_t  *request = json_parse(r->body);
    DEFER(json_unref) json_t  *answer = NULL;
    DEFER(buf_fini) struct buf why = {0};
    struct routed              found;
    enum gz_err                e = find_command_route(r, request, &found, &why);
    if (e == GZ_OK) e = run_staff_command(ctx, found.route, request, &answer, &why);
    if (e != GZ_OK) TRY(add_options_to_refusal(&why));
    return command_write_reply(e, answer, &why, reply);
}

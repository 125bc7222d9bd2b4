#include "api/court/joint_hearing_page.h"

#include "api/court/staff_case_list.h"
#include "api/court/court_staff_commands.h"
#include "api/court/joint_hearing_case_json.h"
#include "api/court/judgment_drafts_zip.h"
#include "api/page_form_upload.h"
#include "app/audit_note.h"
#include "app/court/desk/step_doubts.h"
#include "app/court/desk/uploaded_paper.h"
#include "app/court/filing/court_paper.h"
#include "app/form/input_form.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/turn.h"
#include "store/db/db_kept_reads.h"

static struct court_staff_context staff_context_for_request(const struct court_staff_api_context *s,
                                                            struct db              *db,
                                                            const struct page_call *call)
{
    return (struct court_staff_context){
        s->court, db, call->who, account_build_permission_request(&call->who, call->permit.act),
        .now = call->now};
}

static enum gz_err get_cases_by_hearing_stage(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    return case_list_by_hearing_stage(&d, answer);
}

static enum gz_err find_suit_id(const struct court_staff_context *d, struct page_call *call,
                                int64_t *out)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    struct bytes                             name = call->path_values[0];
    name.n += 1 + call->path_values[1].n;
    TRY(staff_find_accessible_filing(d, name, &suit, &call->why));
    if (suit.parent_filing_id != 0)
        return refuse(&call->why, GZ_CONFLICT, "该申请属于另一案件：请打开原案");
    *out = suit.id;
    return GZ_OK;
}

static enum gz_err get_joint_hearing_case(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context *s = ctx;
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    DEFER(dispute_fini) struct case_dispute c = {0};
    const struct court_staff_context        d = staff_context_for_request(s, db, call);
    int64_t                                 suit_id = 0;
    TRY(find_suit_id(&d, call, &suit_id));
    TRY(dispute_load(&c, &d, suit_id));
    return joint_hearing_remaining_work_json(&c, answer);
}

static enum gz_err load_chosen_cases(const struct court_staff_api_context *s,
                                     struct page_call *call, size_t cases_max,
                                     struct cases_heard_together *out)
{
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    return cases_heard_together_load(&d, json_object_get(call->body, "cases"), cases_max, out,
                                     &call->why);
}

static enum gz_err post_download_judgment_drafts_zip(void *ctx, struct page_call *call, json_t **)
{
    const struct court_staff_api_context                        *s = ctx;
    DEFER(cases_heard_together_fini) struct cases_heard_together sitting = {0};
    DEFER(judgment_signing_fini) struct judgment_signing         signing = {0};
    const json_t *asked = json_object_get(call->body, "signing");
    TRY(load_chosen_cases(s, call, SITTING_CASES_MAX, &sitting));
    if (asked != NULL)
        TRY(judgment_signing_read(asked, date_in_beijing(call->now), &signing, &call->why));
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    TRY(judgment_drafts_write_zip(&d, &sitting, asked == NULL ? NULL : &signing, &call->reply->body,
                                  &call->why));
    call->reply->status = 200;
    call->reply->content_type = "application/zip";
    return GZ_OK;
}

static enum gz_err enter_stamped_judgment_in_docket(struct court_staff_api_context *s,
                                                    struct court_staff_context     *d,
                                                    struct page_call               *call,
                                                    const struct matched_case      *judged,
                                                    json_t                        **answer)
{
    DEFER(json_unref) json_t  *status = NULL;
    DEFER(buf_fini) struct buf name = {0};
    const json_t              *on = json_object_get(call->body, "on");
    DEFER(json_unref) json_t  *docket_fields = JSON_OBJECT_OF(
        PUT("code", "decision"), PUT("result", "judgment"),
        PUT_IF_ANY("on", judged->reported_on.year != 0 ? json_of_date(judged->reported_on)
                                                       : json_deep_copy(on)),
        PUT("reason", judged->is_unusual ? json_member_str(call->body, "reason") : ""));
    TRY(buf_add_all(&name, judged->organisation, "/", judged->suit->reference));
    struct staff_action_request o = {
        .action = "docket", .reference = buf_bytes(&name), .docket_fields = docket_fields};
    (void)page_call_get_uploaded_file(call, "paper", 1, &o.pdf);
    audit_note_add_accessed_filing(judged->suit->reference, judged->suit->id);
    TURN_TAKE(s->action_lock);
    TRY(docket_fields == NULL ? GZ_MEMORY
                              : court_staff_run_filing_action(s, d, &o, &status, &call->why));
    return json_assign_or_fail_if_null(answer,
                                       json_pack("{s:s, s:s}", "organisation", judged->organisation,
                                                 "reference", judged->suit->reference));
}

/* Enters an uploaded judgment, stamped with the court's seal, in its case's docket. It is checked
 * there like any other. Programs know a refused draft by its own code. */
static enum gz_err post_upload_stamped_judgment(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context                              *s = ctx;
    DEFER(cases_heard_together_fini) struct cases_heard_together sitting = {0};
    struct bytes                                                 pdf = {0};
    DEFER(decision_paper_fini) struct decision_paper             paper = {0};
    struct matched_case                                          judged;
    TRY(load_chosen_cases(s, call, SITTING_CASES_MAX, &sitting));
    if (!page_call_get_uploaded_file(call, "paper", 1, &pdf))
        return refuse(&call->why, GZ_MALFORMED, "未收到文件或文件为空：请选择判决书的 PDF");
    TRY(court_paper_read(pdf, &paper, &call->why));
    DB_SESSION(db, s->court->records->pool);
    struct court_staff_context d = staff_context_for_request(s, db, call);
    TRY(uploaded_paper_match_judgment(&d, &sitting, &paper, &judged, &call->why));
    const enum gz_err e = enter_stamped_judgment_in_docket(s, &d, call, &judged, answer);
    if (e != GZ_MALFORMED || !paper.heading.is_draft) return e;
    return page_write_problem(call->reply, 409, "draft", buf_bytes(&call->why), NULL);
}

/* --- the steps before the hearing ------------------------------------------------------------- */

static enum gz_err get_cases_before_hearing(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    return case_list_before_hearing(&d, answer);
}

static enum gz_err get_cases_with_applications(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    return case_list_with_applications(&d, answer);
}

static enum gz_err get_judges(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    DEFER(json_unref) json_t        *judges = json_array();
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    TRY(step_doubts_list_judges(&d, judges));
    return json_assign_or_fail_if_null(answer, JSON_OBJECT_OF(PUT("judges", json_incref(judges))));
}

static enum gz_err add_answer_periods(const struct court_staff_context *d,
                                      const struct filing_row *suit, struct date on, json_t *list)
{
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    DEFER(buf_fini) struct buf                   says = {0};
    TRY(decoded_suit_init(&c, d, suit));
    const struct answer_periods periods = pretrial_answer_periods(&c);
    TRY(step_doubts_describe_periods(on, &periods, &says));
    return json_append(list,
                       JSON_OBJECT_OF(PUT("is_early", step_doubts_is_hearing_early(on, &periods)),
                                      PUT_IF(says.n > 0, "says", buf_bytes(&says))));
}

/* The form asks while the user types, so the step may be incomplete. */
static enum gz_err post_step_doubts(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context                        *s = ctx;
    DEFER(cases_heard_together_fini) struct cases_heard_together chosen = {0};
    DEFER(json_unref) json_t *doubts = json_array(), *periods = json_array();
    struct typed_step step = {docket_code_from_name(json_member_str(call->body, "code")),
                              .hour = json_member_bytes(call->body, "time"),
                              .judge =
                                  form_trim_whitespace(json_member_bytes(call->body, "judge"))};
    if (date_decode(json_member_bytes(call->body, "on"), &step.on) != GZ_OK)
        step.on = (struct date){0};
    if (step.code == DOCKET_HEARING) TRY(load_chosen_cases(s, call, PRETRIAL_CASES_MAX, &chosen));
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    TRY(step_doubts_list(&d, &step, doubts));
    for (size_t i = 0; i < chosen.n; i++)
        TRY(add_answer_periods(&d, &chosen.suits[i], step.on, periods));
    return json_assign_or_fail_if_null(
        answer,
        JSON_OBJECT_OF(PUT("doubts", json_incref(doubts)), PUT("periods", json_incref(periods))));
}

static enum gz_err get_pretrial_case(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context *s = ctx;
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    int64_t                          suit_id = 0;
    TRY(find_suit_id(&d, call, &suit_id));
    TRY(case_with_defendants_load(&c, &d, suit_id));
    return joint_hearing_pretrial_json(&c.decoded, answer);
}

static enum gz_err send_matched_notice(struct court_staff_api_context *s,
                                       struct court_staff_context *d, struct page_call *call,
                                       const struct matched_case *matched, struct bytes pdf)
{
    DEFER(json_unref) json_t  *status = NULL;
    DEFER(buf_fini) struct buf name = {0};
    TRY(buf_add_all(&name, matched->organisation, "/", matched->suit->reference));
    audit_note_add_accessed_filing(matched->suit->reference, matched->suit->id);
    const struct staff_action_request o = {
        .action = "notice", .reference = buf_bytes(&name), .pdf = pdf};
    return court_staff_run_filing_action(s, d, &o, &status, &call->why);
}

static enum gz_err post_upload_notice(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context                              *s = ctx;
    DEFER(cases_heard_together_fini) struct cases_heard_together chosen = {0};
    DEFER(decision_paper_fini) struct decision_paper             paper = {0};
    struct bytes                                                 pdf = {0};
    struct matched_case                                          matched;
    TRY(load_chosen_cases(s, call, PRETRIAL_CASES_MAX, &chosen));
    if (!page_call_get_uploaded_file(call, "paper", 1, &pdf))
        return refuse(&call->why, GZ_MALFORMED, "未收到文件或文件为空：请选择通知书的 PDF");
    TRY(court_paper_read(pdf, &paper, &call->why));
    DB_SESSION(db, s->court->records->pool);
    struct court_staff_context d = staff_context_for_request(s, db, call);
    TURN_TAKE(s->action_lock);
    TRY(uploaded_paper_match_notice(&d, &chosen, &paper, &matched, &call->why));
    TRY(send_matched_notice(s, &d, call, &matched, pdf));
    return json_assign_or_fail_if_null(answer,
                                       JSON_OBJECT_OF(PUT("organisation", matched.organisation),
                                                      PUT("reference", matched.suit->reference)));
}

const struct page_route sitting_page_routes[] = {
    {"GET /api/applications", get_cases_with_applications},
    {"GET /api/pretrial", get_cases_before_hearing},
    {"GET /api/cases/{organisation}/{reference}/pretrial", get_pretrial_case},
    {"GET /api/pretrial/choices", get_judges},
    {"POST /api/pretrial/doubts", post_step_doubts},
    {"POST /api/pretrial/notices", post_upload_notice},
    {"GET /api/judgments", get_cases_by_hearing_stage},
    {"GET /api/cases/{organisation}/{reference}/sitting", get_joint_hearing_case},
    {"POST /api/judgments/drafts", post_download_judgment_drafts_zip},
    {"POST /api/judgments/sealed", post_upload_stamped_judgment},
};
const size_t sitting_page_routes_n = COUNT_OF(sitting_page_routes);

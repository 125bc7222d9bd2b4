#include "api/litigation/suit/motion_page.h"

#include <string.h>

#include "api/litigation/case_prefetch.h"
#include "api/table_export.h"
#include "api/litigation/record_edit_actions.h"
#include "api/litigation/document_seal_status_json.h"
#include "api/litigation/suit/motion_json.h"
#include "api/page_form_upload.h"
#include "app/audit_note.h"
#include "app/loan/loan_access_scope.h"
#include "app/litigation/loan_turn.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { SCANS_MAX = 255 };

/* The context of one request about a suit's motions. */
struct motion_request {
    struct case_site            *site;
    struct page_call            *call;
    struct litigation_context   *l;
    struct suit                  suit;
    struct motion_loan_snapshot  loan_snapshot;
    struct motion_action_context action_context;
};
static void motion_request_fini(struct motion_request *c)
{
    motion_action_context_fini(&c->action_context);
    motion_loan_snapshot_fini(&c->loan_snapshot);
    suit_fini(&c->suit);
    litigation_context_release(&c->l);
}

static enum gz_err begin_motion_request(void *ctx, struct page_call *call, struct motion_request *c)
{
    const struct litigation_pages_context *p = ctx;
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(case_prefetch_acquire(p->site->pool, call, &c->l));
    c->site = p->site;
    c->call = call;
    c->action_context = (struct motion_action_context){c->l, &call->who, &c->suit, &p->site->robots,
                                                       .why = &call->why};
    return GZ_OK;
}

static enum gz_err begin_request_and_load_suit(void *ctx, struct page_call *call,
                                               struct motion_request *c)
{
    TRY(begin_motion_request(ctx, call, c));
    enum gz_err e = suit_get(c->l->db, call->path_values[0], &c->suit);
    if (e == GZ_OK)
        e = loan_check_user_access_and_audit(c->l->bank, c->l->db, &call->permit,
                                             c->suit.matter_id);
    if (e != GZ_MISSING) return e;
    return refuse(c->action_context.why, e, "该编号的案件不存在，或属于其他支行");
}

static enum gz_err load_motion_by_reference(struct motion_request *c, struct bytes reference)
{
    motion_fini(&c->action_context.motion);
    const enum gz_err e = motion_read(c->l, &c->suit, reference, &c->action_context.motion);
    return e == GZ_MISSING ? refuse(c->action_context.why, e, "本案无此申请：请刷新页面") : e;
}

static enum gz_err append_motion_json(struct motion_request *c, const char *reference, json_t *list)
{
    json_t *one = NULL;
    TRY(load_motion_by_reference(c, bytes_str(reference)));
    TRY(motion_json(&c->action_context, &c->loan_snapshot, &one));
    return json_append(list, one);
}

static void clear_cached_suit_data(struct motion_request *c)
{
    motion_loan_snapshot_fini(&c->loan_snapshot);
    c->loan_snapshot = (struct motion_loan_snapshot){0};
}

static json_t *motion_scan_batches_json(const struct motion_request *c, int64_t suit_id)
{
    struct scan_batch_queue *piles = c->l->sealing == NULL ? NULL : c->l->sealing->scan_batches;
    return piles == NULL ? json_array()
                         : scan_batch_queue_progress_json(piles, c->call->who.id, suit_id);
}

static enum gz_err get_suit_motions(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(motion_request_fini) struct motion_request c = {0};
    DEFER(buf_fini) struct buf                       list = {0};
    DEFER(json_unref) json_t                        *motions = json_array(), *offers = NULL;
    const struct motion_head                        *heads;
    TRY(begin_request_and_load_suit(ctx, call, &c));
    TRY(motion_heads_of_suit(c.l->db, c.suit.id, &list));
    for (size_t i = motion_summaries_as_array(&list, &heads); i-- > 0;)
        TRY(append_motion_json(&c, heads[i].reference, motions));
    TRY(motion_available_forms_json(&c.action_context, &c.loan_snapshot, &offers));
    *answer = json_pack("{s:O, s:O, s:o}", "motions", motions, "offers", offers, "piles",
                        motion_scan_batches_json(&c, c.suit.id));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

/* Appends a pending motion. A damaged or destroyed loan is skipped, so that it does not hide the
 * other loans' motions. */
static enum gz_err add_pending_motion_to_list(struct motion_request    *c,
                                              const struct motion_head *head, json_t *list)
{
    clear_cached_suit_data(c);
    enum gz_err e = suit_get_by_id(c->l->db, head->suit_id, &c->suit);
    if (e == GZ_OK)
        e = loan_check_user_access_and_audit(c->l->bank, c->l->db, &c->call->permit,
                                             c->suit.matter_id);
    if (e == GZ_OK) e = append_motion_json(c, head->reference, list);
    return e == GZ_MISSING || e == GZ_ERASED || e == GZ_CORRUPT ? GZ_OK : e;
}

static enum gz_err get_pending_motions(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(motion_request_fini) struct motion_request c = {0};
    DEFER(buf_fini) struct buf                       list = {0};
    DEFER(json_unref) json_t                        *motions = json_array();
    const char                                      *state = http_query(call->request, "state");
    const struct motion_head                        *heads;
    size_t                                           i = 0;
    TRY(begin_motion_request(ctx, call, &c));
    TRY(motion_heads_waiting(c.l->db, &list));
    const size_t n = motion_summaries_as_array(&list, &heads);
    const size_t rows_max = list_row_limit(call, MOTIONS_LISTED_MAX);
    for (; i < n && json_array_size(motions) < rows_max; i++)
        if (state == NULL || strcmp(state, motion_state_name(heads[i].state)) == 0)
            TRY(add_pending_motion_to_list(&c, &heads[i], motions));
    *answer = json_pack("{s:O, s:b, s:o}", "motions", motions, "has_more", i < n, "piles",
                        motion_scan_batches_json(&c, 0));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err get_motion(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(motion_request_fini) struct motion_request c = {0};
    TRY(begin_request_and_load_suit(ctx, call, &c));
    TRY(load_motion_by_reference(&c, call->path_values[1]));
    TRY(motion_json(&c.action_context, &c.loan_snapshot, answer));
    json_t *sheets = json_object_get(c.action_context.motion.text, "papers");
    return json_object_set(*answer, "sheets", sheets) == 0 ? GZ_OK : GZ_CORRUPT;
}

/* Sends one of a motion's documents, sealed if it has a seal. With ?scan it sends the uploaded
 * scans that await confirmation, and with ?plain the unsealed version for printing. */
static enum gz_err get_motion_document_pdf(void *ctx, struct page_call *call, json_t **)
{
    DEFER(motion_request_fini) struct motion_request           c = {0};
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    struct buf                                                *pdf = &call->reply->body;
    uint64_t                                                   number = 0;
    TRY(begin_request_and_load_suit(ctx, call, &c));
    TRY(load_motion_by_reference(&c, call->path_values[1]));
    TRY(motion_render_documents_for_sealing(&c.action_context, &seals));
    if (text_to_u64(call->path_values[2], seals.n, &number) != GZ_OK || number == 0)
        return refuse(c.action_context.why, GZ_MISSING, "本申请无此文书");
    struct document_seal_status *p = &seals.documents[number - 1];
    audit_note_set_item_description(p->title);
    if (p->has_scanned_pages && http_query(call->request, "scan") != NULL)
        TRY(document_scan_to_pdf(c.l, &c.suit, p->text_hash, pdf));
    else if (p->sealed_version.state != SEAL_NONE && http_query(call->request, "plain") == NULL)
        TRY(stamped_pages_decrypt(c.l, &c.suit, &p->sealed_version, pdf));
    else TRY(buf_add(pdf, buf_bytes(&p->pdf)));
    call->reply->content_type = "application/pdf";
    call->reply->status = 200;
    return GZ_OK;
}

static enum gz_err send_motion_package(void *ctx, struct page_call *call, json_t **)
{
    DEFER(motion_request_fini) struct motion_request c = {0};
    TRY(begin_request_and_load_suit(ctx, call, &c));
    TRY(load_motion_by_reference(&c, call->path_values[1]));
    audit_note_set_item_description(motion_kind_title(c.action_context.motion.kind));
    TRY(motion_package_write(&c.action_context, &call->reply->body));
    call->reply->content_type = "application/zip";
    call->reply->status = 200;
    return GZ_OK;
}

static struct bytes reason_in_request(const struct motion_request *c)
{
    return json_member_bytes(c->call->body, "reason");
}

static enum gz_err create_or_update_motion_draft(struct motion_request *c)
{
    return motion_create_or_update_draft(&c->action_context, c->action_context.motion.kind,
                                         c->call->body);
}

static enum gz_err submit_motion_for_review(struct motion_request *c)
{
    return motion_submit_for_review(&c->action_context);
}

static enum gz_err approve_requested_motion(struct motion_request *c)
{
    return motion_approve(&c->action_context, json_member_bool(c->call->body, "confirm")
                                                  ? MOTION_WARNINGS_CONFIRMED
                                                  : MOTION_WARNINGS_UNCONFIRMED);
}

static enum gz_err return_motion_to_drafter(struct motion_request *c)
{
    return motion_return_to_drafter(&c->action_context, reason_in_request(c));
}

static enum gz_err abandon_requested_motion(struct motion_request *c)
{
    return motion_discard(&c->action_context, reason_in_request(c));
}

static enum gz_err stamp_motion_with_official_seal(struct motion_request *c)
{
    return stamp_motion_via_signing_service(&c->action_context,
                                            parse_documents_to_seal(c->call->body));
}

static enum gz_err upload_stamped_scans_of_motion(struct motion_request *c)
{
    const struct documents_to_seal_selection scope = parse_documents_to_seal(c->call->body);
    struct bytes                             files[SCANS_MAX];
    struct scan_batch_upload                 o = {.files = files,
                                                  .document_name = scope.document_name,
                                                  .replaces_seals = scope.replaces_seals};
    while (o.files_n < SCANS_MAX &&
           page_call_get_uploaded_file(c->call, "file", o.files_n + 1, &files[o.files_n]))
        o.files_n++;
    if (o.files_n == 0) return refuse(c->action_context.why, GZ_MALFORMED, "请选择盖章后的扫描件");
    return motion_upload_stamped_scans(&c->action_context, o);
}

static enum gz_err confirm_motion_scans_are_stamped(struct motion_request *c)
{
    const struct staff_confirmation_of_stamped_scan word = {
        .document = json_member_bytes(c->call->body, "paper"),
        .viewed_scan_ms = json_member_int(c->call->body, "seen")};
    return motion_confirm_hand_stamped_scans(&c->action_context, &word);
}

static enum gz_err queue_motion_for_filing(struct motion_request *c)
{
    return motion_queue_filing(&c->action_context);
}

static enum gz_err mark_motion_as_filed_in_person(struct motion_request *c)
{
    struct bytes scan;
    TRY(read_form_field_upload(c->call, "proof", &scan));
    TRY(motion_mark_filed_in_person(&c->action_context, &c->call->permit,
                                    json_member_bytes(c->call->body, "on"), scan));
    c->l->on_new_records(c->l->ctx);
    return GZ_OK;
}

static const struct motion_action_handler {
    const char *action_name, *success_message;
    enum gz_err (*run)(struct motion_request *c);
} motion_steps[] = {
    {"draft", "已起草：请查看文书后提交复核。", create_or_update_motion_draft},
    {"submit", "已提交复核。", submit_motion_for_review},
    {"approve", "已批准。", approve_requested_motion},
    {"return", "已退回。", return_motion_to_drafter},
    {"drop", "已放弃。", abandon_requested_motion},
    {"seal", "已盖章。", stamp_motion_with_official_seal},
    {"scan", "扫描件已上传。", upload_stamped_scans_of_motion},
    {"vouch", "已记录。", confirm_motion_scans_are_stamped},
    {"file", "已发出，以法院收件为准。", queue_motion_for_filing},
    {"counter", "已登记。", mark_motion_as_filed_in_person},
};

static enum gz_err run_motion_action_and_reply(struct motion_request              *c,
                                               const struct motion_action_handler *handler,
                                               json_t                            **answer)
{
    char    reference[FILING_REFERENCE_MAX + 1];
    json_t *shown = NULL;
    audit_note_set_item_description(motion_kind_title(c->action_context.motion.kind));
    TRY(handler->run(c));
    memcpy(reference, c->action_context.motion.row.reference, sizeof reference);
    TRY(load_motion_by_reference(c, bytes_str(reference)));
    if (c->action_context.motion.state == MOTION_SENDING && c->site->court != NULL)
        c->site->filed(c->site->ctx);
    TRY(motion_json(&c->action_context, &c->loan_snapshot, &shown));
    return json_assign_or_fail_if_null(
        answer, json_pack("{s:s, s:o}", "says", handler->success_message, "motion", shown));
}

static enum gz_err post_new_motion(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(motion_request_fini) struct motion_request c = {0};
    TRY(begin_request_and_load_suit(ctx, call, &c));
    if (motion_kind_from_code(json_member_bytes(call->body, "kind"), &c.action_context.motion.kind))
        return run_motion_action_and_reply(&c, &motion_steps[0], answer);
    return refuse(
        c.action_context.why, GZ_MALFORMED,
        "请写明 kind：amendment、evidence、withdrawal、preservation、appeal、enforcement");
}

/* Runs an action on a motion. The request must name the version that the user has seen. */
static enum gz_err post_motion_action(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(motion_request_fini) struct motion_request c = {0};
    const json_int_t                      version = json_member_int(call->body, "version");
    const struct motion_action_handler   *step = motion_steps, *end = step + COUNT_OF(motion_steps);
    DEFER(loan_turn_end) struct loan_turn turn = {0};
    TRY(begin_request_and_load_suit(ctx, call, &c));
    while (step < end &&
           !bytes_eq(json_member_bytes(call->body, "act"), bytes_str(step->action_name)))
        step++;
    /* The receipt is recorded before the motion's state changes. */
    if (step < end && step->run == mark_motion_as_filed_in_person)
        TRY(loan_turn_take(c.l->db, call->path_values[0], &turn));
    TRY(load_motion_by_reference(&c, call->path_values[1]));
    if (step == end || version <= 0)
        return refuse(c.action_context.why, GZ_MALFORMED,
                      "请写明看过的版本 version 和 act：draft、submit、approve、return、"
                      "drop、seal、scan、vouch、file、counter");
    if ((uint64_t)version != c.action_context.motion.row.version)
        return refuse(c.action_context.why, GZ_CONFLICT, "本申请已重新起草：请先查看新版本");
    return run_motion_action_and_reply(&c, step, answer);
}

const struct page_route motion_routes[] = {
    {"GET /api/motions", get_pending_motions},
    {"GET /api/suits/{id}/motions", get_suit_motions},
    {"POST /api/suits/{id}/motions", post_new_motion},
    {"GET /api/suits/{id}/motions/{motion}", get_motion},
    {"POST /api/suits/{id}/motions/{motion}", post_motion_action},
    {"GET /api/suits/{id}/motions/{motion}/papers/{number}", get_motion_document_pdf},
    {"POST /api/suits/{id}/motions/{motion}/package", send_motion_package},
};
const size_t motion_routes_n = COUNT_OF(motion_routes);

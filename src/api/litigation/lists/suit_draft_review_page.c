#include "api/litigation/lists/suit_draft_review_page.h"

#include <string.h>

#include "api/table_export.h"
#include "api/litigation/lists/filed_suits_page.h"
#include "api/litigation/lists/suit_with_status.h"
#include "api/litigation/suit/next_steps_panel.h"
#include "api/litigation/suit/suit_view.h"
#include "api/socket_command_helpers.h"
#include "app/audit_note.h"
#include "app/litigation/draft/suit_omissions.h"
#include "app/litigation/lists/loan_and_suit_list_summaries.h"
#include "app/litigation/draft/render_suit_documents.h"
#include "app/litigation/filing/review_suit_draft.h"
#include "app/litigation/suit/suit_access.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/error_text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static struct reviewer_accessing_queue reviewer_of(const struct litigation_pages_context *p,
                                                   const struct page_call                *call)
{
    return (struct reviewer_accessing_queue){p->review_queue, &call->who, &call->permit};
}

struct review_queue_query {
    struct reviewer_accessing_queue reviewer;
    struct date                     today;
    size_t                          group_max;
};

static enum gz_err compute_review_queue_cache_version(void *ctx, struct hasher *version)
{
    const struct review_queue_query *x = ctx;
    uint64_t                         changes;
    TRY(review_queue_version(x->reviewer.queue, &changes));
    cache_version_add_number(version, changes);
    cache_version_add_number(version, (uint64_t)date_to_days(x->today));
    return GZ_OK;
}

static enum gz_err build_review_queue(void *ctx, struct account_id_filter *, struct buf *out)
{
    const struct review_queue_query *x = ctx;
    return review_queue_write_json(&x->reviewer, x->today, x->group_max, out);
}

static enum gz_err get_review_queue(void *ctx, struct page_call *call, json_t **)
{
    struct litigation_pages_context *p = ctx;
    struct review_queue_query        x = {reviewer_of(p, call), date_in_beijing(call->now),
                                          list_row_limit(call, REVIEW_LISTED_MAX)};
    const char *name = x.group_max == REVIEW_LISTED_MAX ? "reviews" : "reviews?rows=all";
    const struct cached_response_request q = {.route_key = bytes_str(name),
                                              .permit = &call->permit,
                                              .is_poll = page_request_is_polling_for_changes(call),
                                              .ctx = &x,
                                              .read_version = compute_review_queue_cache_version,
                                              .build = build_review_queue};
    struct hash                          digest;
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(response_cache_get(&p->answers, &q, &call->reply->body, &digest));
    return page_reply_if_changed(call, digest);
}

/* --- showing one draft suit with its documents to the reviewer -------------------------------- */

static enum gz_err add_draft_document_json(void *list, const char *name, const struct paper *p)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(court_document_to_json(p, &text));
    json_t *one = json_pack("{s:s, s:o}", "name", name, "paper", json_parse(buf_bytes(&text)));
    return json_append(list, one);
}

/* Adds two JSON fields to `to`: "papers" lists the draft's documents, and "differences" lists the
 * edits that staff made by hand. */
static enum gz_err add_draft_documents_to_json(struct loaded_suit *s, json_t *to)
{
    DEFER(parsed_suit_free) struct parsed_suit                       *opened = NULL;
    DEFER(suit_edits_fini) struct suit_manual_edits_and_court_replies edits = {0};
    DEFER(json_unref) json_t                                         *list = json_array();
    struct bytes                                                      text;
    TRY(loaded_suit_get_json_text(s, &text));
    TRY(suit_parse(text, &opened));
    TRY(suit_for_each_document_content(opened, add_draft_document_json, list));
    TRY(loaded_suit_read_manual_edits(s, &edits));
    TRY(json_put(to, "differences",
                 edits.history == NULL ? json_array() : json_incref(edits.history)));
    return json_object_set(to, "papers", list) == 0 ? GZ_OK : GZ_MEMORY;
}

/* Adds the previous version of the draft, for comparison. If there is none with documents, as for a
 * suit imported from the court's list, the draft is shown as a first version. */
static enum gz_err add_previous_draft_to_json(const struct litigation_context *l,
                                              const struct suit *s, json_t *to)
{
    DEFER(suit_fini) struct suit               former = {0};
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &former);
    enum gz_err                                e = suit_get_last_reviewed_draft(l->db, s, &former);
    DEFER(json_unref) json_t *shown = json_pack("{s:I, s:b}", "version", (json_int_t)former.version,
                                                "was_returned", former.state == SUIT_RETURNED);
    if (e == GZ_OK) e = add_draft_documents_to_json(&loaded, shown);
    if (e == GZ_MISSING || e == GZ_MALFORMED || e == GZ_CORRUPT) return GZ_OK;
    TRY(e);
    return json_object_set(to, "former", shown) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err get_draft_for_review(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context                       *p = ctx;
    const struct reviewer_accessing_queue                        r = reviewer_of(p, call);
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(suit_view_fini) struct suit_view                       v = {0};
    json_t                                                      *page = NULL;
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    TRY(suit_view_open(l, &call->permit, call->path_values[0], call->now, &v, &call->why));
    /* Updates this loan's cached list entry now, because the reviewer may open a new draft before
     * the background thread has added it to the lists. */
    TRY(list_summaries_rebuild_for_loan(l, v.facts.matter_id));
    TRY(review_queue_mark_opened(&r, &v.row, &call->why));
    TRY(suit_view_prepare_page(l, &call->who, &v));
    TRY(suit_view_json(l, &v, &page));
    DEFER(json_unref) json_t *shown = json_pack("{s:o}", "page", page);
    TRY(next_steps_panel_add_to_page(l, call, &v, page));
    TRY(add_draft_documents_to_json(&v.loaded, shown));
    TRY(add_previous_draft_to_json(l, &v.row, shown));
    TRY(suit_omissions_add_to_json(l->settings, &v.facts, &v.loaded, shown));
    *answer = json_incref(shown);
    return GZ_OK;
}

/* --- approving draft suits or returning them to their drafters -------------------------------- */

static uint64_t draft_version_in_request(const json_t *request)
{
    return (uint64_t)json_member_int(request, "version");
}

/* Approves one draft suit or returns it to its drafter. The draft's warnings count as confirmed,
 * because the page showed them to the reviewer. */
static enum gz_err post_review_decision(void *ctx, struct page_call *call, json_t **)
{
    const struct litigation_pages_context *p = ctx;
    const struct reviewer_accessing_queue  r = reviewer_of(p, call);
    const char                            *act = json_member_str(call->body, "act");
    const bool                             is_return = strcmp(act, "return") == 0;
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    const struct suit_review_request review = {
        .action = is_return ? SUIT_RETURN : SUIT_APPROVE,
        .reference = call->path_values[0],
        .version = draft_version_in_request(call->body),
        .are_warnings_confirmed = true,
        .reason =
            is_return ? command_request_string_field(call->body, "reason") : (struct bytes){0}};
    TRY(suit_access_check(l, &call->permit, review.reference, &call->why));
    if (review.version == 0 || (!is_return && strcmp(act, "approve") != 0))
        return refuse(&call->why, GZ_MALFORMED,
                      "请写明 act（approve、return）和看过的版本 version");
    if (!is_return)
        TRY(review_queue_check_may_approve_draft(&r, review.reference, review.version,
                                                 REVIEW_SINGLY, &call->why));
    return suit_apply_review(l, &call->who, &review, call->now, &call->why);
}

/* Approves one draft of a bulk approval, or adds it to `refused`. A refusal does not stop the other
 * drafts. */
static enum gz_err approve_one_draft_of_batch(const struct suit_access_context      *v,
                                              const struct reviewer_accessing_queue *r,
                                              struct suit_review_request review, const json_t *item,
                                              json_t *refused)
{
    DEFER(buf_fini) struct buf why = {0};
    const char                *reference = json_member_str(item, "reference");
    review.reference = bytes_str(reference);
    review.version = draft_version_in_request(item);
    enum gz_err e = suit_access_check(v->l, v->permit, review.reference, &why);
    if (e == GZ_OK)
        e = review_queue_check_may_approve_draft(r, review.reference, review.version,
                                                 REVIEW_TOGETHER, &why);
    if (e == GZ_OK) e = suit_apply_review(v->l, v->who, &review, clock_now(), &why);
    if (e == GZ_OK) return GZ_OK;
    audit_note_mark_last_object_refused(err_name(e));
    if (why.n == 0) (void)buf_add_str(&why, error_text(e));
    json_t *row = json_pack("{s:s, s:s%}", "reference", reference, "why", why.p, why.n);
    return json_append(refused, row);
}

static enum gz_err post_bulk_approval(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context *p = ctx;
    const struct reviewer_accessing_queue  r = reviewer_of(p, call);
    const json_t                          *wanted = json_object_get(call->body, "suits");
    const size_t                           n = json_array_size(wanted);
    DEFER(json_unref) json_t              *refused = json_array();
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(litigation_pages_require_feature_available(p, call));
    if (n == 0 || n > REVIEW_LISTED_MAX)
        return refusef(&call->why, GZ_MALFORMED, "每次可批准 1 至 %d 件", REVIEW_LISTED_MAX);
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    const struct suit_access_context v = {l, p->board, &call->who, &call->permit};
    const struct suit_review_request for_all = {.action = SUIT_APPROVE,
                                                .is_declaration_confirmed =
                                                    json_member_bool(call->body, "confirms_due")};
    for (size_t i = 0; i < n; i++)
        TRY(approve_one_draft_of_batch(&v, &r, for_all, json_array_get(wanted, i), refused));
    return json_assign_or_fail_if_null(answer, json_pack("{s:O}", "refused", refused));
}

const struct page_route review_routes[] = {
    {"GET /api/reviews", get_review_queue},
    {"GET /api/reviews/{reference}", get_draft_for_review},
    {"POST /api/reviews/{reference}", post_review_decision},
    {"POST /api/reviews", post_bulk_approval},
};
const size_t review_routes_n = COUNT_OF(review_routes);

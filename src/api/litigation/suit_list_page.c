#include "api/litigation/suit_list_page.h"

#include "api/litigation/suit_command_json.h"
#include "app/litigation/lists/loan_and_suit_list_summaries.h"
#include "app/litigation/litigation_context_pool.h"
#include "app/loan/loan_access_scope.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/search.h"
#include "store/litigation/suit_table.h"

enum gz_err litigation_pages_require_feature_available(const struct litigation_pages_context *p,
                                                       struct page_call                      *call)
{
    if (p->board != NULL) return GZ_OK;
    return refuse(&call->why, GZ_MISSING,
                  "本机缺少文书所需的字体，无法办理诉讼业务：请通知运维人员，缺少的字体见日志");
}

static enum gz_err list_suits(void *ctx, struct page_call *call, json_t **)
{
    const struct litigation_pages_context *p = ctx;
    DEFER(json_unref) json_t              *debts = NULL;
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(deadline_cache_debts_json(p->days, date_in_beijing(call->now), &debts));
    TRY(suit_list_cache_update_suit_stages(p->board, p->days, date_in_beijing(call->now)));
    TRY(suit_list_cache_write_json(p->board, &call->permit, debts, &call->reply->body));
    call->reply->content_type = "application/json";
    call->reply->status = 200;
    return GZ_OK;
}

static enum gz_err get_loan_list_row(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context *p = ctx;
    TRY(litigation_pages_require_feature_available(p, call));
    const enum gz_err e =
        suit_list_cache_loan_row(p->board, &call->permit, call->path_values[0], answer);
    if (e == GZ_MISSING)
        (void)buf_add_str(&call->why, "该笔贷款已不在列表中：可能刚刚还清，或已起草诉讼");
    return e;
}

/* --- drafting suits for the loans that the user selected -------------------------------------- */

static enum gz_err add_undraftable_loan_row(json_t *rows, const char *loan_id, const char *why)
{
    json_t *row = json_pack("{s:s, s:s, s:s, s:s}", "id", loan_id, "contract_no", "", "outcome",
                            "stopped", "why", why);
    return json_append(rows, row);
}

/* Adds a loan to the list `chosen` for drafting, or the reason for refusing it to `rows`. A loan
 * that already has a suit is refused, because a new draft would undo that suit's approval. */
static enum gz_err validate_and_select_loan_to_draft(const struct litigation_context *l,
                                                     const struct page_call          *call,
                                                     const char *loan_id, json_t *chosen,
                                                     json_t *rows)
{
    DEFER(suit_fini) struct suit s = {0};
    int64_t                      matter_id = 0;
    enum gz_err                  e = search_matter(l->db, bytes_str(loan_id), &matter_id);
    if (e == GZ_OK) e = loan_check_user_access_and_audit(l->bank, l->db, &call->permit, matter_id);
    if (e == GZ_MISSING)
        return add_undraftable_loan_row(rows, loan_id, "贷款不存在，或属于其他支行");
    TRY(e);
    e = suit_get_newest_of_loan(l->db, matter_id, &s);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (e == GZ_OK && s.state != SUIT_DRAFTING)
        return add_undraftable_loan_row(rows, loan_id, "该笔贷款的诉讼已由他人起草");
    return json_append(chosen, json_string(loan_id));
}

static enum gz_err validate_request_to_draft_suits(const json_t *body, struct buf *why)
{
    const json_t *loans = json_object_get(body, "loans"),
                 *decisions = json_object_get(body, "decisions");
    bool is_fine = json_is_array(loans) && json_array_size(loans) > 0 &&
                   json_array_size(loans) <= DRAFTS_MAX &&
                   (decisions == NULL || json_is_object(decisions));
    JSON_EACH(loan, loans) is_fine = is_fine && json_is_string(loan);
    if (!is_fine) (void)buf_addf(why, "每次请选择 1 至 %d 笔贷款", DRAFTS_MAX);
    return is_fine ? GZ_OK : GZ_MALFORMED;
}

static enum gz_err draft_suits_for_loans(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context *p = ctx;
    const json_t                          *loans = json_object_get(call->body, "loans");
    DEFER(json_unref) json_t              *chosen = json_array();
    DEFER(json_unref) json_t              *refused = json_array();
    DEFER(json_unref) json_t              *request = json_pack("{s:O}", "loans", chosen);
    struct list_summary_rebuild_result     r = {0};
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(validate_request_to_draft_suits(call->body, &call->why));
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    JSON_EACH(loan, loans)
        TRY(validate_and_select_loan_to_draft(l, call, json_string_value(loan), chosen, refused));
    json_t *decisions = json_object_get(call->body, "decisions");
    if (decisions != NULL) json_object_set(request, "decisions", decisions);
    TRY(suit_draft_command_json(l, &call->who, &call->permit, request, answer, &call->why));
    json_array_extend(json_object_get(*answer, "drafts"), refused);
    return list_summaries_rebuild_for_stale_suits(l, DRAFTS_MAX, &r);
}

const struct page_route suits_page_routes[] = {
    {"GET /api/suits", list_suits},
    {"GET /api/loans/{id}", get_loan_list_row},
    {"POST /api/drafts", draft_suits_for_loans},
};
const size_t suits_page_routes_n = COUNT_OF(suits_page_routes);

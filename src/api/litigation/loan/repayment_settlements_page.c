#include "api/litigation/loan/repayment_settlements_page.h"

#include "api/litigation/loan/repayment_settlement_view.h"
#include "app/litigation/settlement/settlement_offer_actions.h"
#include "app/loan/loan_access_scope.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_type_conversions.h"
#include "store/evidence/search.h"

/* Refuses callers who are not staff. Borrowers have the same settlement permissions, but must use
 * the phone pages, which check whose loan it is. */
static enum gz_err require_staff_and_get_litigation_context(
    const struct litigation_pages_context *p, struct page_call *call, struct litigation_context **l)
{
    if (!account_role_allows(&call->who, ACT_SUIT_READ))
        return refuse(&call->why, GZ_DENIED, PERMISSION_REFUSAL);
    TRY(litigation_pages_require_feature_available(p, call));
    return litigation_context_acquire(p->site->pool, l, &call->why);
}

static enum gz_err find_loan_with_access_check(const struct litigation_context *l,
                                               struct page_call *call, int64_t *loan_id)
{
    enum gz_err e = search_matter(l->db, call->path_values[0], loan_id);
    if (e == GZ_OK) e = loan_check_user_access_and_audit(l->bank, l->db, &call->permit, *loan_id);
    if (e == GZ_MISSING) TRY(buf_add_str(&call->why, "贷款不存在，或属于其他支行"));
    return e;
}

static enum gz_err list_settlements(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context                       *p = ctx;
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(require_staff_and_get_litigation_context(p, call, &l));
    return settlement_list_json(p->days, &call->who, &call->permit, date_in_beijing(call->now),
                                answer);
}

static enum gz_err get_settlement(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(litigation_context_release) struct litigation_context         *l = NULL;
    DEFER(settlement_being_updated_fini) struct settlement_being_updated c = {0};
    int64_t                                                              loan_id;
    TRY(require_staff_and_get_litigation_context(ctx, call, &l));
    TRY(find_loan_with_access_check(l, call, &loan_id));
    TRY(settlement_load_and_update(l, loan_id, &c));
    return json_assign_or_fail_if_null(answer, settlement_panel_json(&c, &call->who));
}

static enum gz_err post_action_on_settlement(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    struct settlement_request r = {.who = &call->who, .permit = &call->permit, .body = call->body};
    TRY(require_staff_and_get_litigation_context(ctx, call, &l));
    TRY(find_loan_with_access_check(l, call, &r.loan_id));
    return settlement_perform_action(l, &r, answer, &call->why);
}

const struct page_route settlements_page_routes[] = {
    {"GET /api/settlements", list_settlements},
    {"GET /api/settlements/{id}", get_settlement},
    {"POST /api/settlements/{id}/events", post_action_on_settlement},
};
const size_t settlements_page_routes_n = COUNT_OF(settlements_page_routes);

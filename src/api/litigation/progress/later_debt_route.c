#include "api/litigation/progress/later_debt_route.h"

#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/litigation_context_pool.h"
#include "app/loan/loan_access_scope.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_type_conversions.h"
#include "store/evidence/search.h"

enum { DAYS_AHEAD_MAX = 366 };

static enum gz_err read_later_day(struct page_call *call, struct date *out)
{
    const char *text = http_query(call->request, "on");
    if (text == NULL || date_decode(bytes_str(text), out) != GZ_OK)
        return refuse(&call->why, GZ_MALFORMED, "日期格式应为 2026-12-01");
    const int64_t ahead = date_to_days(*out) - date_to_days(date_in_beijing(call->now));
    if (ahead >= 0 && ahead <= DAYS_AHEAD_MAX) return GZ_OK;
    return refuse(&call->why, GZ_MALFORMED, "请选择今天起一年内的日期");
}

/* A debt under the contract holds only for its history's day, so the history is built for `on`. */
static enum gz_err get_later_debt(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context                       *p = ctx;
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(suit_fini) struct suit                                 suit = {0};
    DEFER(loan_history_free) struct loan_history                *history = NULL;
    struct date                                                  on = {0};
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    enum gz_err e = suit_get(l->db, call->path_values[0], &suit);
    int64_t     loan_id = suit.matter_id;
    if (e == GZ_MISSING) e = search_matter(l->db, call->path_values[0], &loan_id);
    if (e == GZ_OK) e = loan_check_user_access_and_audit(l->bank, l->db, &call->permit, loan_id);
    if (e == GZ_MISSING) return refuse(&call->why, e, "贷款或案件不存在，或属于其他支行");
    TRY(e);
    TRY(read_later_day(call, &on));
    TRY(loan_history_read(l, loan_id, on, &history));
    return json_assign_or_fail_if_null(
        answer, debt_full_json(history, suit.id == 0 ? NULL : suit.reference, on));
}

const struct page_route later_debt_route = {"GET /api/suits/{id}/debt", get_later_debt};

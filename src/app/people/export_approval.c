#include "app/people/export_approval.h"

#include <stdio.h>

#include "host/json_type_conversions.h"

const char *export_request_number(const struct export_request *x, char out[EXPORT_NUMBER_SIZE])
{
    (void)snprintf(out, EXPORT_NUMBER_SIZE, "DC%06lld", (long long)x->id);
    return out;
}

struct time export_request_expiry_time(const struct export_request *x)
{
    return (struct time){.s = x->state == EXPORT_REQUESTED ? x->requested_s + EXPORT_DECIDE_S
                                                           : x->decided_s + EXPORT_TAKE_S};
}

enum export_state export_request_state_at(const struct export_request *x, struct time now)
{
    const bool is_open = x->state == EXPORT_REQUESTED || x->state == EXPORT_APPROVED;
    return is_open && now.s > export_request_expiry_time(x).s ? EXPORT_EXPIRED : x->state;
}

enum permission_verdict export_check_may_approve_or_reject(const struct export_request     *x,
                                                           const struct permission_request *p)
{
    struct permission_request deciding = *p;
    deciding.act = ACT_EXPORT_ALLOW;
    return permission_check(&deciding,
                            &(struct permission_target){.unit = bytes_str(x->sub_branch),
                                                        .earlier_actor = x->requested_by});
}

static bool is_approval_or_rejection(enum export_state to)
{
    return to == EXPORT_APPROVED || to == EXPORT_DENIED;
}

enum gz_err export_request_check_state_change(const struct export_request     *x,
                                              const struct permission_request *p,
                                              enum export_state new_state, struct time now,
                                              const char **why)
{
    static const char *const obstacles[] = {
        [EXPORT_REQUESTED] = "导出申请尚未批准：请等待复核人或负责人审批",
        [EXPORT_APPROVED] = "导出申请已批准，无须再次审批",
        [EXPORT_DENIED] = "导出申请已退回：如仍需导出，请重新申请",
        [EXPORT_DOWNLOADED] = "文件只能下载一次：如仍需导出，请重新申请",
        [EXPORT_WITHDRAWN] = "导出申请已撤回：如仍需导出，请重新申请",
        [EXPORT_EXPIRED] = "导出申请已过期：如仍需导出，请重新申请"};
    const bool              is_own = x->requested_by == p->account;
    const enum export_state state = export_request_state_at(x, now);
    if (!is_own && export_check_may_approve_or_reject(x, p) != VERDICT_ALLOWED) return GZ_MISSING;
    if (is_own == is_approval_or_rejection(new_state)) {
        *why = is_own ? "本人的导出申请须由他人审批" : "仅申请人本人可以下载或撤回";
        return GZ_DENIED;
    }
    if (state == (new_state == EXPORT_DOWNLOADED ? EXPORT_APPROVED : EXPORT_REQUESTED))
        return GZ_OK;
    if (state == EXPORT_APPROVED && new_state == EXPORT_WITHDRAWN) return GZ_OK;
    *why = obstacles[state];
    return GZ_CONFLICT;
}

enum gz_err export_request_change_state(struct db *db, int64_t id,
                                        const struct permission_request *p,
                                        enum export_state new_state, struct time now,
                                        const char **why)
{
    struct export_request x;
    DB_BEGIN(db);
    TRY(export_request_get(db, id, &x, NULL));
    TRY(export_request_check_state_change(&x, p, new_state, now, why));
    x.state = new_state;
    if (is_approval_or_rejection(new_state)) {
        x.decided_by = p->account;
        x.decided_s = now.s;
    } else {
        x.ended_s = now.s;
    }
    TRY(export_request_update_decision(db, &x));
    return db_commit(db);
}

enum gz_err export_add_approval_reminder(struct db *db, const struct permission_request *p,
                                         struct time now, json_t *list)
{
    DEFER(buf_fini) struct buf all = {0};
    const char                *why;
    size_t                     n = 0;
    TRY(export_requests_list_since(db, now.s - EXPORT_DECIDE_S, &all));
    for (size_t at = 0; at < all.n; at += sizeof(struct export_request))
        n += export_request_check_state_change((const void *)(all.p + at), p, EXPORT_APPROVED, now,
                                               &why) == GZ_OK;
    if (n == 0) return GZ_OK;
    return json_append(list, json_sprintf("“工单”中有 %zu 项导出申请待审批。", n));
}

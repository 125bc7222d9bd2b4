#include "api/sensitive_action_checks.h"

#include "api/audit_request.h"
#include "api/action_reason_parser.h"
#include "compliance/sensitive_action_prerequisites.h"
#include "host/json_ref.h"

enum gz_err sensitive_action_write_refusal(struct page_call *call, enum permission_verdict verdict,
                                           const char *detail)
{
    const int   status = verdict == VERDICT_REASON ? 422 : verdict == VERDICT_LIMIT ? 429 : 403;
    const char *label = audit_request_action_label();
    DEFER(json_unref) json_t *more =
        json_pack("{ss}", "action", label != NULL ? label : permission_of(call->permit.act)->what);
    if (more == NULL) return GZ_MEMORY;
    return page_write_problem(call->reply, status, permission_verdict_name(verdict),
                              bytes_str(detail), more);
}

static enum gz_err consume_one_time_code(struct db_pool *pool, struct page_call *call,
                                         struct user_security_state *security_state,
                                         const char                 *code)
{
    DEFER(buf_fini) struct buf why = {0};
    DB_SESSION(db, pool);
    const enum gz_err e =
        user_security_use_totp_code(db, security_state, bytes_str(code), call->now, &why);
    if (e != GZ_DENIED) return e;
    TRY(buf_add_byte(&why, 0));
    TRY(sensitive_action_write_refusal(call, VERDICT_CODE, (const char *)why.p));
    return GZ_DENIED;
}

enum gz_err sensitive_action_check_prerequisites(struct db_pool *pool, struct page_call *call,
                                                 struct user_security_state *security_state)
{
    static const char *const   details[] = {[VERDICT_TRAINING] =
                                                "未登记培训或培训已过期：请联系安全管理员登记",
                                            [VERDICT_REASON] = "本操作须填写理由",
                                            [VERDICT_CODE] = "本操作须输入动态口令"};
    DEFER(buf_fini) struct buf reason = {0};
    if (!security_state->has_real_name_account) return GZ_OK;
    TRY(request_read_reason_for_action(call->request, call->body, &reason));
    const struct sensitive_action_facts facts = {
        call->now, security_state->trained_until, security_state->last_totp_at,
        security_state->has_valid_totp, buf_bytes(&reason)};
    const enum permission_verdict verdict = action_check_prerequisites(&call->permit, &facts);
    const char                   *code = http_header(call->request, "X-Code");
    if (verdict == VERDICT_ALLOWED) return GZ_OK;
    /* A one-time code works only once, so it is used up only when all other requirements are
     * met. */
    if (verdict == VERDICT_CODE && code != NULL)
        return consume_one_time_code(pool, call, security_state, code);
    TRY(sensitive_action_write_refusal(call, verdict, details[verdict]));
    return GZ_DENIED;
}

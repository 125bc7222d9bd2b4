#include "api/operation/loan_notices.h"

#include <stdio.h>

#include "app/loan/loan_access_scope.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/people/user_account.h"

static enum gz_err add_notice(json_t *list, const char *key, const char *title, json_t *says)
{
    return json_append(list,
                       JSON_OBJECT_OF(PUT("key", key), PUT("title", title), PUT("says", says)));
}

static enum gz_err add_refused_pushes(struct api_admission_control *callers, json_t *list)
{
    DEFER(buf_fini) struct buf says = {0};
    TRY(api_admission_list_refused_callers(callers, &says));
    if (says.n == 0) return GZ_OK;
    TRY(buf_add_str(&says, "，此后的还款可能未计入欠款。起诉或告知欠款前请核对账面，"
                           "并请安全管理员联系该系统补推。"));
    return add_notice(list, "refused_pushes", "欠款可能不准确", json_of_bytes(buf_bytes(&says)));
}

struct scope_search {
    struct permission_request permit;
    struct loan_branch        example; /* of a loan that the user may not see */
    bool                      has_loans;
};

/* GZ_CONFLICT ends the search at a loan that the user may see. */
static enum gz_err look_at_branch(void *search, struct bytes lender, struct bytes sub_branch)
{
    struct scope_search *s = search;
    struct loan_branch  *b = &s->example;
    (void)snprintf(b->lender, sizeof b->lender, "%.*s", (int)lender.n,
                   lender.n > 0 ? (const char *)lender.p : "");
    (void)snprintf(b->sub_branch, sizeof b->sub_branch, "%.*s", (int)sub_branch.n,
                   sub_branch.n > 0 ? (const char *)sub_branch.p : "");
    s->has_loans = true;
    return loan_branch_is_in_user_scope(&s->permit, b) ? GZ_CONFLICT : GZ_OK;
}

static json_t *quote_name(const char *name)
{
    json_t *quoted = name[0] == 0 ? json_string("未填") : json_sprintf("为“%s”", name);
    return quoted != NULL ? quoted : json_string("过长"); /* It was cut inside a character. */
}

static enum gz_err add_empty_scope(const struct page_call *call, struct db_pool *pool, json_t *list)
{
    struct scope_search s = {.permit = account_build_permission_request(&call->who, ACT_SUIT_LIST)};
    s.permit.head_branch = call->permit.head_branch;
    DB_SESSION(db, pool);
    const enum gz_err e = loan_branches_visit_distinct(db, look_at_branch, &s);
    if (e != GZ_OK || !s.has_loans) return e == GZ_CONFLICT ? GZ_OK : e;
    DEFER(json_unref) json_t *lender = quote_name(s.example.lender),
                             *sub_branch = quote_name(s.example.sub_branch);
    if (lender == NULL || sub_branch == NULL) return GZ_MEMORY;
    return add_notice(
        list, "empty_scope", "本行已有贷款，但都不属于本账号的机构",
        json_sprintf("本账号属于“%s”，只能查看贷款人以该名称结尾，或经办支行与之相同的贷款。"
                     "例如，现有一笔贷款的贷款人%s，经办支行%s。"
                     "名称有误的，请管理员修改账号的机构，或请来源系统更正合同。",
                     s.permit.unit, json_string_value(lender), json_string_value(sub_branch)));
}

enum gz_err loan_notices_list(const struct page_call *call, struct db_pool *pool,
                              struct api_admission_control *callers, json_t *list)
{
    if (!account_role_allows(&call->who, ACT_SUIT_LIST)) return GZ_OK;
    TRY(add_refused_pushes(callers, list));
    return add_empty_scope(call, pool, list);
}

#include "api/litigation/progress/case_loans_view.h"

#include "api/litigation/progress/post_judgment_stage_views.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/build/case_identity.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/loan/loan_access_scope.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

struct case_total {
    int64_t fen;
    size_t  omitted; /* loans whose sum is unknown, stopped or hidden */
};

static json_t *describe_debt_of_loan(const struct loan_history *h, const char *reference,
                                     struct case_total *total)
{
    const struct debt_suit_and_party_filter scope = {.suit = reference};
    struct loan_debt                        debt;
    if (stopped_debt_provisional(h, scope, h->day, &debt) != GZ_OK || debt.basis == DEBT_UNKNOWN) {
        total->omitted++;
        return json_string("欠款不明");
    }
    if (debt.is_all_sold) return json_string("债权已转让");
    if (debt.stop != NULL) {
        total->omitted++;
        return sentence_with_yuan_json("待核定，暂计 ", debt.sums.total, "");
    }
    total->fen += debt.sums.total;
    return sentence_with_yuan_json("尚欠 ", debt.sums.total, debt.is_estimate ? "（估算）" : "");
}

static enum gz_err add_link_to_loan(const struct case_loan *loan, json_t *actions)
{
    DEFER(json_unref) json_t *name = json_sprintf("查看合同 %s", loan->contract_no),
                             *path = json_sprintf("/suits/%s", loan->reference);
    if (name == NULL || path == NULL) return GZ_MEMORY;
    return json_append(actions, ui_action_button_json(&(struct ui_action_button){
                                    loan->reference, .name = json_string_value(name),
                                    .link_path = json_string_value(path)}));
}

static json_t *describe_total(struct case_total total, size_t loans_n)
{
    DEFER(json_unref) json_t *sum = sentence_with_yuan_json("合计尚欠 ", total.fen, "");
    if (sum == NULL) return NULL;
    if (total.omitted == loans_n) return json_sprintf("%zu 笔贷款，欠款未确定", loans_n);
    if (total.omitted == 0) return json_sprintf("%zu 笔贷款，%s", loans_n, json_string_value(sum));
    return json_sprintf("%zu 笔贷款，%s，不含其中 %zu 笔", loans_n, json_string_value(sum),
                        total.omitted);
}

struct case_loans_view {
    const struct litigation_context *l;
    const struct permission_request *who;
    const struct loan_history       *history;
    const struct case_loan          *own;
    json_t                          *facts, *actions;
    struct case_total                total;
};

static enum gz_err add_fact(const struct case_loans_view *v, json_t *name, json_t *says)
{
    return json_append(v->facts, JSON_OBJECT_OF(PUT("name", name), PUT("says", says)));
}

/* Staff see what their own debtors owe in the case, also to a sub-branch whose loan they cannot
 * open. */
static enum gz_err add_other_loan(struct case_loans_view *v, const struct case_loan *loan)
{
    DEFER(loan_facts_fini) struct loan_facts      f = {0};
    DEFER(loan_history_free) struct loan_history *h = NULL;
    const enum gz_err access = loan_check_user_access(v->l->bank, v->l->db, v->who, loan->id);
    if (access != GZ_MISSING) TRY(access);
    if (access != GZ_OK && !shared_case_has_common_party(v->own, loan)) {
        v->total.omitted++;
        return add_fact(v, json_string("其他支行的贷款"), json_string("当事人不同，请核对案号"));
    }
    if (access == GZ_OK) TRY(add_link_to_loan(loan, v->actions));
    TRY(loan_history_read_records(v->l, loan->id, &f));
    TRY(loan_history_build_beside(v->l, NULL, &f, v->history, &h));
    return add_fact(v,
                    json_sprintf("%s%s", loan->contract_no, access == GZ_OK ? "" : "（其他支行）"),
                    describe_debt_of_loan(h, loan->reference, &v->total));
}

static json_t *stage_json(const struct case_loans_view *v, json_t *state, const char *says)
{
    return JSON_OBJECT_OF(PUT("key", "loans"), PUT("name", "本案贷款"), PUT("state", state),
                          PUT("tone", v->total.omitted > 0 ? "warn" : "info"),
                          PUT("says", json_pack("[s]", says)), PUT("facts", json_incref(v->facts)),
                          PUT("items", json_array()), PUT("acts", json_incref(v->actions)));
}

static enum gz_err warn_of_placeholder(struct case_loans_view *v, const char *reference,
                                       json_t *stages)
{
    struct case_identity          id;
    const struct suit_in_history *suit = loan_history_suit_by_reference(v->history, reference);
    if (!suit->is_entered) return GZ_OK;
    TRY(case_identity_of_suit(v->l->bank, v->history, suit, &id));
    bool has_too_many = shared_case_is_too_large(v->history, reference);
    POOL_EACH(number, id.numbers) {
        DEFER(case_number_rows_fini) struct case_number_rows rows = {0};
        TRY(case_number_index_find(v->l->db, *number, &rows));
        has_too_many |= case_number_rows_count_entered(&rows) > CASE_LOANS_MAX;
    }
    if (!has_too_many) return GZ_OK;
    v->total.omitted = CASE_LOANS_MAX;
    return json_append(
        stages,
        stage_json(v, json_sprintf("超过 %d 笔贷款有相同的案号，未并为一案", CASE_LOANS_MAX),
                   "案号有误的，请更正。确为一案的，执行款须自行分配，并逐笔登记和申请执行。"));
}

enum gz_err case_loans_view_append(const struct litigation_context *l,
                                   const struct permission_request *who,
                                   const struct loan_history *h, const char *reference,
                                   json_t *stages)
{
    DEFER(json_unref) json_t *facts = json_array(), *actions = json_array();
    struct case_loans_view    v = {l, who, h, .facts = facts, .actions = actions};
    const struct shared_case *c = shared_case_of_suit(h, reference);
    if (c == NULL) return warn_of_placeholder(&v, reference, stages);
    if (c->loans.n < 2) return GZ_OK;
    v.own = shared_case_find_loan(c, reference);
    POOL_EACH(loan, c->loans)
        TRY(loan != v.own ? add_other_loan(&v, loan)
                          : add_fact(&v, json_sprintf("%s（本页）", loan->contract_no),
                                     describe_debt_of_loan(h, reference, &v.total)));
    return json_append(stages, stage_json(&v, describe_total(v.total, c->loans.n),
                                          "本页金额仅为本笔贷款。执行款和执行申请在任一笔登记，"
                                          "即适用于全案；保证人和担保物只对所担保的贷款负责。"));
}

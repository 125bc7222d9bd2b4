#include "api/litigation/progress/case_loans_view.h"

#include "api/litigation/progress/post_judgment_stage_views.h"
#include "app/litigation/history/shared_case.h"
#include "app/litigation/history/stopped_debt.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

struct case_total {
    int64_t fen;
    size_t  omitted; /* loans whose sum is unknown or stopped */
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
    DEFER(json_unref)
    json_t *name = json_sprintf("查看合同 %s", loan->contract_no),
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
    return json_sprintf("%zu 笔贷款，%s，不含欠款未确定的 %zu 笔", loans_n, json_string_value(sum),
                        total.omitted);
}

enum gz_err case_loans_view_append(const struct litigation_context *l, const struct loan_history *h,
                                   const char *reference, json_t *stages)
{
    const struct shared_case *c = shared_case_of_suit(h, reference);
    if (c == NULL || c->loans.n < 2) return GZ_OK;
    DEFER(json_unref) json_t *facts = json_array(), *actions = json_array();
    struct case_total         total = {0};
    POOL_EACH(loan, c->loans) {
        DEFER(loan_history_free) struct loan_history *other = NULL;
        const bool is_own = strcmp(loan->reference, reference) == 0;
        if (!is_own) TRY(loan_history_read(l, loan->id, h->day, &other));
        if (!is_own) TRY(add_link_to_loan(loan, actions));
        json_t *debt = describe_debt_of_loan(is_own ? h : other, loan->reference, &total);
        TRY(json_append(facts, JSON_OBJECT_OF(PUT("name", json_sprintf("%s%s", loan->contract_no,
                                                                       is_own ? "（本页）" : "")),
                                              PUT("says", debt))));
    }
    json_t *says =
        json_pack("[s]", "本页的其他金额只是本笔贷款的。执行款和执行申请只在其中一笔登记，"
                         "即适用于全案；保证人和担保物只对所担保的贷款负责。");
    return json_append(stages, JSON_OBJECT_OF(PUT("key", "loans"), PUT("name", "本案贷款"),
                                              PUT("state", describe_total(total, c->loans.n)),
                                              PUT("tone", total.omitted > 0 ? "warn" : "info"),
                                              PUT("says", says), PUT("facts", json_incref(facts)),
                                              PUT("items", json_array()),
                                              PUT("acts", json_incref(actions))));
}

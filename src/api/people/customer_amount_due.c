/* Encodes the amount that the customer should pay now, which every phone page shows. */
#include "api/people/customer_app_handlers.h"
#include "app/fee_order_json.h"
#include "app/litigation/history/debt/plan_status.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static json_t *payment_account_json(const struct payee_account *a)
{
    if (a->borrower_account_digits.n > 0)
        return JSON_OBJECT_OF(PUT("tail", a->borrower_account_digits));
    if (a->number.n == 0) return json_null();
    return JSON_OBJECT_OF(PUT("name", a->name), PUT("number", a->number),
                          PUT_IF(a->bank.n > 0, "bank", a->bank),
                          PUT_IF(a->contract_no.n > 0, "contract_no", a->contract_no));
}

static json_t *amount_to_pay_json(const struct payment_instructions *pay)
{
    static const char *const kinds[] = {
        [PAY_SCHEDULED] = "scheduled", [PAY_INSTALMENT] = "instalment", [PAY_OVERDUE] = "overdue",
        [PAY_WHOLE] = "whole",         [PAY_JUDGED] = "judged",         [PAY_UNKNOWN] = "unknown"};
    const struct payment_due *l = &pay->due;
    if (l->kind == PAY_NOTHING) return json_null();
    return JSON_OBJECT_OF(
        PUT("kind", kinds[l->kind]),
        PUT("amount",
            l->kind == PAY_UNKNOWN ? json_null() : json_of_money(money_of_fen(l->amount))),
        PUT("by", json_of_date_or_null(l->by)), PUT("account", payment_account_json(&pay->account)),
        PUT_IF(pay->account.phone.n > 0, "call", pay->account.phone),
        PUT_IF(l->debt_if_plan_broken > 0, "after_breach", money_of_fen(l->debt_if_plan_broken)),
        PUT_IF(l->is_estimate, "is_estimate", json_true()),
        PUT_IF(l->is_stopped, "is_stopped", json_true()),
        PUT_IF(l->is_capped, "is_limited", json_true()),
        PUT_IF(l->has_other_notes_due, "has_more", json_true()));
}

static json_t *instalments_json(const struct loan_history       *h,
                                const struct judged_debt_inputs *judged)
{
    static const char *const states[] = {[INSTALMENT_OPEN] = "open",
                                         [INSTALMENT_PAID] = "paid",
                                         [INSTALMENT_PAID_LATE] = "paid_late",
                                         [INSTALMENT_OVERDUE] = "overdue"};
    struct instalment_status each[OWED_INSTALMENTS_MAX];
    json_t                  *list = json_array();
    (void)judgment_instalment_status(h, judged, each);
    for (size_t i = 0; i < judged->terms.instalments_n; i++) {
        const struct dated_sum due = judged->terms.instalments[i];
        json_array_append_new(list, JSON_OBJECT_OF(PUT("on", date_of_days(due.day)),
                                                   PUT("amount", money_of_fen(due.amount)),
                                                   PUT("left", money_of_fen(each[i].unpaid)),
                                                   PUT("state", states[each[i].state])));
    }
    return list;
}

enum gz_err customer_app_add_amount_due(const struct customer_loan_with_suit *p, json_t *answer)
{
    static const char *const           grounds[] = {[GROUND_CONTRACT] = "contract",
                                                    [GROUND_PLAN] = "plan",
                                                    [GROUND_PLAN_KEPT] = "plan_kept",
                                                    [GROUND_PLAN_BROKEN] = "plan_broken",
                                                    [GROUND_CLAIM] = "claim",
                                                    [GROUND_JUDGMENT] = "judgment",
                                                    [GROUND_APPEALED] = "judgment_appealed",
                                                    [GROUND_MEDIATION] = "mediation",
                                                    [GROUND_MEDIATION_BROKEN] = "mediation_broken",
                                                    [GROUND_ENFORCED] = "enforced",
                                                    [GROUND_SETTLED] = "settled",
                                                    [GROUND_FREED] = "freed",
                                                    [GROUND_SECONDARY] = "secondary",
                                                    [GROUND_ASSET] = "thing",
                                                    [GROUND_SOLD] = "sold",
                                                    [GROUND_COLLATERAL_FIRST] = "collateral_first"};
    const struct payment_instructions *pay = &p->payment_due;

    json_t *members = JSON_OBJECT_OF(
        PUT("pay", amount_to_pay_json(pay)), PUT("pay_ground", grounds[pay->due.ground]),
        PUT_IF_ANY("court_fee", fee_order_json(pay->fee)),
        PUT_IF(pay->mediated_settlement != NULL, "instalments",
               instalments_json(p->history, pay->mediated_settlement)));
    return json_object_update_new(answer, members) == 0 ? GZ_OK : GZ_MEMORY;
}

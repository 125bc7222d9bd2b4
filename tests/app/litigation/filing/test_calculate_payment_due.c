/* What borrowers and guarantors are asked to pay. Days count from 1970, and today is 1000. */
#include "app/litigation/filing/calculate_payment_due.h"

#include "check.h"

#define DAY(n)   date_of_days(n)
#define WHO(...) (&(struct payer_liability){__VA_ARGS__, .today = DAY(1000)})
#define BORROWER WHO(LIABLE_DEBTOR)
#define SURETY   WHO(LIABLE_JOINT)
#define ASSERT_LINE(got, kind_, ground_, amount_, by_)                                             \
    do {                                                                                           \
        const struct payment_due line = (got);                                                     \
        assert_int_equal(line.kind, PAY_##kind_);                                                  \
        assert_int_equal(line.ground, GROUND_##ground_);                                           \
        assert_int_equal(line.amount, amount_);                                                    \
        assert_int_equal(days_since_1970_or_zero(line.by), by_);                                   \
    } while (0)

/* 900 by the contract, and 50 of costs that a suit claims. */
static struct facts_for_payment_due overdue_case(void)
{
    return (struct facts_for_payment_due){.debt = {DEBT_CONTRACT,
                                                   {.total = 950, .paid_on = OWED_NEVER},
                                                   .contract_debt.principal = 900},
                                          .are_records_complete = true};
}

static struct facts_for_payment_due judged_case(enum liability liability, int64_t share)
{
    struct facts_for_payment_due c = {.debt = {DEBT_JUDGMENT,
                                               {.total = 800, .paid_on = OWED_NEVER},
                                               .effective_on = DAY(995),
                                               .pay_by = DAY(1005),
                                               .is_in_force = true},
                                      .is_served = true,
                                      .is_decided = true,
                                      .is_decision_served = true,
                                      .decided_on = DAY(970)};
    c.party_share = c.debt;
    c.party_share.liability = liability;
    c.party_share.sums.total = share;
    return c;
}

static void the_contract_asks_the_guarantor_only_for_arrears(void **)
{
    struct customer_loan_summary loan = {
        .next_due = DAY(1010), .next_sum = money_of_fen(70), .is_up_to_date = true};
    ASSERT_LINE(payment_due_under_contract(BORROWER, &loan, 0), SCHEDULED, CONTRACT, 70, 1010);
    ASSERT_LINE(payment_due_under_contract(SURETY, &loan, 0), NOTHING, CONTRACT, 0, 0);
    loan.overdue_since = DAY(980);
    ASSERT_LINE(payment_due_under_contract(BORROWER, &loan, 90), OVERDUE, CONTRACT, 90, 1000);
    ASSERT_LINE(payment_due_under_contract(WHO(LIABLE_JOINT, 60), &loan, 90), OVERDUE, CONTRACT, 60,
                1000);
    ASSERT_LINE(payment_due_under_contract(WHO(LIABLE_GENERAL), &loan, 90), NOTHING, SECONDARY, 0,
                0);
    loan.is_up_to_date = false;
    ASSERT_LINE(payment_due_under_contract(BORROWER, &loan, 90), UNKNOWN, CONTRACT, 0, 0);
}

static void a_plan_defers_the_debt_until_it_is_broken(void **)
{
    struct facts_for_payment_due c = overdue_case();
    c.plan = (struct instalment_plan_status){INSTALMENT_PLAN_RUNNING, .next_number = 1,
                                             .next_instalment = {1008, 300}};
    ASSERT_LINE(payment_due_under_plan_or_suit(BORROWER, &c), INSTALMENT, PLAN, 300, 1008);
    assert_int_equal(payment_due_under_plan_or_suit(BORROWER, &c).debt_if_plan_broken, 900);
    ASSERT_LINE(payment_due_under_plan_or_suit(SURETY, &c), NOTHING, PLAN, 0, 0);
    c.plan.state = INSTALMENT_PLAN_BREACHED;
    ASSERT_LINE(payment_due_under_plan_or_suit(BORROWER, &c), WHOLE, PLAN_BROKEN, 900, 1000);
    c.is_served = true;
    ASSERT_LINE(payment_due_under_plan_or_suit(BORROWER, &c), WHOLE, PLAN_BROKEN, 950, 1000);
    c.plan.state = INSTALMENT_PLAN_FULFILLED;
    c.debt = (struct loan_debt){DEBT_CONTRACT, .is_plan_fulfilled = true};
    ASSERT_LINE(payment_due_under_plan_or_suit(SURETY, &c), NOTHING, PLAN_KEPT, 0, 0);
}

static void a_judgment_asks_each_for_his_own_share(void **)
{
    struct facts_for_payment_due c = judged_case(LIABLE_JOINT, 500);
    ASSERT_LINE(payment_due_under_plan_or_suit(SURETY, &c), JUDGED, JUDGMENT, 500, 1005);
    c.debt.is_in_force = false;
    ASSERT_LINE(payment_due_under_plan_or_suit(SURETY, &c), JUDGED, JUDGMENT, 500, 0);
    c = judged_case(LIABLE_NONE, 0);
    ASSERT_LINE(payment_due_under_plan_or_suit(SURETY, &c), NOTHING, FREED, 0, 0);
    c = judged_case(LIABLE_COLLATERAL, 800);
    ASSERT_LINE(payment_due_under_plan_or_suit(SURETY, &c), NOTHING, ASSET, 0, 0);
    c = judged_case(LIABLE_JOINT, 800);
    c.party_share.is_behind_collateral = true;
    ASSERT_LINE(payment_due_under_plan_or_suit(SURETY, &c), NOTHING, COLLATERAL_FIRST, 0, 0);
    c = judged_case(LIABLE_GENERAL, 800);
    ASSERT_LINE(payment_due_under_plan_or_suit(SURETY, &c), NOTHING, SECONDARY, 0, 0);
    c.has_no_assets = true;
    ASSERT_LINE(payment_due_under_plan_or_suit(SURETY, &c), JUDGED, JUDGMENT, 800, 1005);
    c.debt.is_enforced_with_shortfall = true;
    ASSERT_LINE(payment_due_under_plan_or_suit(SURETY, &c), NOTHING, ENFORCED, 0, 0);
}

static void nothing_is_told_of_a_decision_that_is_unserved_or_not_entered(void **)
{
    struct facts_for_payment_due c = judged_case(LIABLE_UNNAMED, 0);
    c.party_share = (struct loan_debt){0};
    ASSERT_LINE(payment_due_under_plan_or_suit(BORROWER, &c), UNKNOWN, JUDGMENT, 0, 1005);
    c.debt.pay_by = c.debt.effective_on;
    ASSERT_LINE(payment_due_under_plan_or_suit(BORROWER, &c), UNKNOWN, JUDGMENT, 0, 0);
    c.is_decision_served = false;
    ASSERT_LINE(payment_due_under_plan_or_suit(BORROWER, &c), UNKNOWN, CONTRACT, 0, 0);
    c.debt.is_enforced_with_shortfall = true;
    ASSERT_LINE(payment_due_under_plan_or_suit(BORROWER, &c), NOTHING, SETTLED, 0, 0);
}

static void a_default_under_a_mediation_makes_due_what_its_terms_say(void **)
{
    struct facts_for_payment_due c = judged_case(LIABLE_DEBTOR, 800);
    c.party_share.basis = DEBT_SETTLEMENT;
    c.mediation_terms = (struct instalment_plan_status){INSTALMENT_PLAN_RUNNING, .next_number = 1,
                                                        .next_instalment = {1005, 200}};
    ASSERT_LINE(payment_due_under_plan_or_suit(BORROWER, &c), INSTALMENT, MEDIATION, 200, 1005);
    c.mediation_terms = (struct instalment_plan_status){INSTALMENT_PLAN_BREACHED, .next_number = 1,
                                                        .next_instalment = {997, 200}};
    c.party_share.sums.overdue = 200;
    ASSERT_LINE(payment_due_under_plan_or_suit(BORROWER, &c), OVERDUE, MEDIATION_BROKEN, 200, 1000);
    c.party_share.sums.overdue = 800;
    ASSERT_LINE(payment_due_under_plan_or_suit(BORROWER, &c), WHOLE, MEDIATION_BROKEN, 800, 1000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_contract_asks_the_guarantor_only_for_arrears),
        cmocka_unit_test(a_plan_defers_the_debt_until_it_is_broken),
        cmocka_unit_test(a_judgment_asks_each_for_his_own_share),
        cmocka_unit_test(nothing_is_told_of_a_decision_that_is_unserved_or_not_entered),
        cmocka_unit_test(a_default_under_a_mediation_makes_due_what_its_terms_say)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}

/* Money for a case reaches its loans in the order of 民法典 560, and no fen is lost. */
#include "litigation/judged/payment_division.h"

#include "check.h"

#define DUE(fen, ...)  {.tie = TIE_SAME_DEBTOR, .total = (fen), .overdue = (fen), __VA_ARGS__}
#define TIED(how, fen) {.tie = (how), .total = (fen), .overdue = (fen)}

static void each_rule_decides_in_turn(void **)
{
    const struct division_case {
        const char           *about;
        struct competing_debt debts[2];
        int64_t               paid, shares[2];
    } cases[] = {
        {"in proportion", {DUE(100), DUE(300)}, 200, {50, 150}},
        {"an odd fen", {DUE(100), DUE(100)}, 101, {50, 51}},
        {"an excess", {DUE(100), DUE(300)}, 450, {100, 300}},
        {"due", {{TIE_SAME_DEBTOR, .total = 100}, DUE(300, .securities = 1)}, 320, {20, 300}},
        {"least secured",
         {DUE(100, .securities = 2, .yearly_rate = 9), DUE(300, .securities = 1)},
         320,
         {20, 300}},
        {"most burdensome", {DUE(100), DUE(300, .yearly_rate = 9, .due_day = 5)}, 200, {0, 200}},
        {"due first", {DUE(100, .due_day = 6), DUE(300, .due_day = 5)}, 200, {0, 200}},
        {"delay interest last",
         {DUE(100, .delay_interest = 30), DUE(300, .securities = 1)},
         380,
         {80, 300}},
        {"outlays after all judged sums",
         {DUE(113, .delay_interest = 5, .outlays = 8), DUE(100, .securities = 1)},
         108,
         {100, 8}},
        {"outlays after delay interest",
         {DUE(108, .outlays = 8), DUE(105, .delay_interest = 5, .securities = 1)},
         207,
         {102, 105}},
        {"named", {DUE(100), {TIE_NAMED, .total = 300, .securities = 1}}, 320, {20, 300}},
        {"another debtor's", {TIED(TIE_OTHER_DEBTOR, 100), DUE(300)}, 320, {20, 300}},
        {"not the payer's", {TIED(TIE_NONE, 100), DUE(300)}, 320, {0, 300}}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct division_case c = cases[i];
        const int64_t        left = payment_division_apply(c.debts, 2, c.paid);
        if (c.debts[0].share != c.shares[0] || c.debts[1].share != c.shares[1] ||
            left != c.paid - c.shares[0] - c.shares[1])
            fail_msg("%s: %lld and %lld", c.about, (long long)c.debts[0].share,
                     (long long)c.debts[1].share);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_rule_decides_in_turn),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

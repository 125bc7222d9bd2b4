/* Money that staff enter and the core system reports counts once; other money counts too. */
#include "litigation/judged/duplicate_payment.h"

#include "check.h"

#define SUM(on, fen, ...)                                                                          \
    {                                                                                              \
        .day = (on), .amount = (fen), __VA_ARGS__                                                  \
    }
enum { LISTED = 3 };

static void each_yuan_counts_once(void **state)
{
    const struct same_case {
        const char             *about;
        struct reported_payment transfers[LISTED], repayments[LISTED];
        int64_t                 all;
    } cases[] = {
        {"the same", {SUM(100, 500)}, {SUM(102, 500)}, 500},
        {"booked earlier", {SUM(100, 500)}, {SUM(93, 500)}, 500},
        {"paid long before", {SUM(100, 500)}, {SUM(92, 500)}, 1000},
        {"booked very late", {SUM(100, 500)}, {SUM(300, 500)}, 500},
        {"less the costs", {SUM(100, 500)}, {SUM(145, 450)}, 500},
        {"another, later", {SUM(100, 500)}, {SUM(146, 450)}, 950},
        {"note by note", {SUM(100, 500)}, {SUM(101, 300), SUM(101, 200), SUM(102, 70)}, 570},
        {"two booked as one", {SUM(100, 500), SUM(110, 100)}, {SUM(111, 600)}, 600},
        {"twice, once entered", {SUM(100, 500)}, {SUM(101, 500), SUM(131, 500)}, 1000},
        {"from his own telephone", {SUM(100, 500)}, {SUM(101, 70, .is_sent_by_payer = true)}, 570},
        {"as much from his telephone",
         {SUM(100, 500)},
         {SUM(300, 500, .is_sent_by_payer = true)},
         1000},
        {"costs that he paid", {SUM(100, 70, .is_sent_by_payer = true)}, {SUM(100, 500)}, 570},
        {"said to be other money",
         {SUM(100, 500)},
         {SUM(100, 500, .is_marked_separate = true)},
         1000},
        {"two numbers",
         {SUM(100, 500, .transaction_no = BYTES_LIT("T1"))},
         {SUM(263, 500, .transaction_no = BYTES_LIT("T2"))},
         1000},
        {"one number, typed in small letters",
         {SUM(100, 500, .transaction_no = BYTES_LIT("hx1"))},
         {SUM(20, 500, .transaction_no = BYTES_LIT("HX1"))},
         500},
        {"one payer, with other brackets",
         {SUM(100, 500, .payer = BYTES_LIT("甲（青棠）公司"))},
         {SUM(101, 500, .payer = BYTES_LIT("甲(青棠)公司"))},
         500},
        {"two payers",
         {SUM(100, 500, .payer = BYTES_LIT("A"))},
         {SUM(101, 500, .payer = BYTES_LIT("B"))},
         1000},
        {"one payer is unknown", {SUM(100, 500, .payer = BYTES_LIT("A"))}, {SUM(101, 500)}, 500},
        {"by its number",
         {SUM(100, 500, .transaction_no = BYTES_LIT("T1"))},
         {SUM(20, 450, .transaction_no = BYTES_LIT("T1"))},
         500},
    };
    (void)state;
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct same_case c = cases[i];
        int64_t          all = 0;
        duplicate_payments_find(c.transfers, LISTED, c.repayments, LISTED);
        for (size_t k = 0; k < LISTED; k++)
            all +=
                c.transfers[k].amount + c.repayments[k].amount - c.repayments[k].duplicate_amount;
        if (all != c.all) fail_msg("%s: %lld", c.about, (long long)all);
    }
}

static void the_same_amount_goes_before_a_nearer_day(void **state)
{
    struct reported_payment transfer = SUM(100, 500), repayments[] = {SUM(100, 70), SUM(120, 500)};
    (void)state;
    duplicate_payments_find(&transfer, 1, repayments, 2);
    assert_int_equal(repayments[0].duplicate_amount, 0);
    assert_int_equal(repayments[1].duplicate_amount, 500);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_yuan_counts_once),
        cmocka_unit_test(the_same_amount_goes_before_a_nearer_day),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

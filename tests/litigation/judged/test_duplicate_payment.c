/* Money that staff enter and the core system reports counts once; other money counts too. */
#include "litigation/judged/duplicate_payment.h"

#include "check.h"

#define SUM(on, fen, ...) {.day = (on), .amount = (fen), __VA_ARGS__}
enum { LISTED = 3 };

static void each_yuan_counts_once(void **)
{
    const struct same_case {
        const char             *about;
        struct reported_payment transfers[LISTED], repayments[LISTED];
        int64_t                 all; /* negative if a person is asked */
    } cases[] = {
        {"the same", {SUM(100, 500)}, {SUM(102, 500)}, 500},
        {"booked earlier", {SUM(100, 500)}, {SUM(93, 500)}, 500},
        {"paid long before", {SUM(100, 500)}, {SUM(92, 500)}, 1000},
        {"booked very late", {SUM(100, 500)}, {SUM(146, 500)}, -1000},
        {"booked late", {SUM(100, 500)}, {SUM(145, 500)}, 500},
        {"less the costs", {SUM(100, 500)}, {SUM(145, 450)}, -950},
        {"parts of two days", {SUM(100, 500)}, {SUM(101, 300), SUM(102, 200)}, -1000},
        {"parts among others", {SUM(100, 500)}, {SUM(101, 300), SUM(101, 70), SUM(101, 200)}, 570},
        {"entered in parts", {SUM(100, 500), SUM(100, 100)}, {SUM(111, 600)}, 600},
        {"a car and cash", {SUM(100, 500, .is_in_kind = true)}, {SUM(101, 450)}, 950},
        {"a car and as much", {SUM(100, 500, .is_in_kind = true)}, {SUM(101, 500)}, -1000},
        {"the amount before the day", {SUM(100, 500)}, {SUM(100, 70), SUM(120, 500)}, 570},
        {"another, later", {SUM(100, 500)}, {SUM(146, 450)}, 950},
        {"a court's, later", {SUM(100, 500)}, {SUM(146, 450, .is_from_court = true)}, -950},
        {"a court's next",
         {SUM(100, 500)},
         {SUM(101, 500), SUM(146, 450, .is_from_court = true)},
         950},
        {"note by note", {SUM(100, 500)}, {SUM(101, 300), SUM(101, 200), SUM(102, 70)}, 570},
        {"two booked as one", {SUM(100, 500), SUM(110, 100)}, {SUM(111, 600)}, -1200},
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
         -1000},
        {"a number typed short",
         {SUM(100, 500, .transaction_no = BYTES_LIT("457"))},
         {SUM(100, 500, .transaction_no = BYTES_LIT("20261210000457"))},
         -1000},
        {"the typed number has its own booking",
         {SUM(100, 500, .transaction_no = BYTES_LIT("T2"))},
         {SUM(100, 500, .transaction_no = BYTES_LIT("T1")),
          SUM(101, 500, .transaction_no = BYTES_LIT("T2"))},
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
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct same_case     c = cases[i];
        int64_t              all = 0;
        enum payment_pairing pairs[LISTED * LISTED] = {0};
        duplicate_payments_find(
            &(struct reported_payments){c.transfers, c.repayments, LISTED, LISTED, .pairs = pairs});
        for (size_t k = 0; k < LISTED; k++)
            all +=
                c.transfers[k].amount + c.repayments[k].amount - c.repayments[k].duplicate_amount;
        for (size_t k = 0; k < COUNT_OF(pairs); k++)
            if (pairs[k] == PAIR_DOUBTFUL && all > 0) all = -all;
        if (all != c.all) fail_msg("%s: %lld", c.about, (long long)all);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_yuan_counts_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

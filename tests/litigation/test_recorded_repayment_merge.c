/* A repayment that is both recorded and typed is deducted once. */
#include "litigation/recorded_repayment_merge.h"

#include "check.h"

enum { ROWS_MAX = FOUND_REPAYMENTS_MAX + 1 };

static struct recorded_repayment     rows[ROWS_MAX];
static struct recorded_repayments    recorded;
static struct judge_findings_of_fact facts;

static int clear_case(void **)
{
    recorded = (struct recorded_repayments){rows, 0};
    facts = (struct judge_findings_of_fact){0};
    return 0;
}

static struct claim_payment paid_on(int day, int64_t yuan)
{
    return (struct claim_payment){{2026, 11, day}, money_of_fen(100 * yuan)};
}

static void record_repayment(int day, int64_t yuan, enum repayment_relation_to_claim kind,
                             enum judge_ruling_on_repayment ruling)
{
    rows[recorded.n++] =
        (struct recorded_repayment){.paid = paid_on(day, yuan), .relation = kind, .ruling = ruling};
}

static void type_repayment(int day, int64_t yuan)
{
    facts.repayments[facts.repayments_n++] = paid_on(day, yuan);
}

static int64_t deducted_yuan(void)
{
    int64_t sum = 0;
    repayments_merge_into_judge_findings(&recorded, &facts);
    for (size_t i = 0; i < facts.repayments_n; i++) sum += money_fen(facts.repayments[i].amount);
    return sum / 100;
}

static void only_adopted_records_are_added(void **)
{
    record_repayment(1, 1, REPAYMENT_OMITTED, REPAYMENT_COUNTED);
    record_repayment(2, 20, REPAYMENT_LATER, REPAYMENT_UNDECIDED);
    record_repayment(3, 300, REPAYMENT_LATER, REPAYMENT_DECLINED);
    record_repayment(4, 4000, REPAYMENT_LATER, REPAYMENT_ADOPTED);
    type_repayment(4, 50000);
    type_repayment(5, 4000);
    assert_int_equal(deducted_yuan(), 58000);
    assert_int_equal(facts.adopted_n, 1);
}

static void a_typed_record_counts_once_whatever_its_ruling(void **state)
{
    for (enum judge_ruling_on_repayment ruling = REPAYMENT_UNDECIDED; ruling <= REPAYMENT_DECLINED;
         ruling++) {
        clear_case(state);
        record_repayment(16, 20000, REPAYMENT_LATER, ruling);
        type_repayment(16, 20000);
        assert_int_equal(deducted_yuan(), ruling == REPAYMENT_COUNTED ? 0 : 20000);
        assert_true(rows->is_entered_by_judge && rows->ruling != REPAYMENT_UNDECIDED);
    }
}

static void two_equal_payments_stay_two(void **state)
{
    record_repayment(16, 500, REPAYMENT_IN_COMPLAINT, REPAYMENT_COUNTED);
    type_repayment(16, 500);
    type_repayment(16, 500);
    assert_int_equal(deducted_yuan(), 500);
    clear_case(state);
    record_repayment(16, 500, REPAYMENT_IN_COMPLAINT, REPAYMENT_COUNTED);
    record_repayment(16, 500, REPAYMENT_OMITTED, REPAYMENT_UNDECIDED);
    type_repayment(16, 500);
    assert_int_equal(deducted_yuan(), 500);
}

static void a_payment_in_parts_is_the_same_payment(void **state)
{
    record_repayment(16, 15000, REPAYMENT_LATER, REPAYMENT_ADOPTED);
    record_repayment(16, 5000, REPAYMENT_LATER, REPAYMENT_UNDECIDED);
    type_repayment(16, 20000);
    assert_true(recorded_repayments_contain(&recorded, paid_on(16, 20000)));
    assert_false(recorded_repayments_contain(&recorded, paid_on(17, 5000)));
    assert_int_equal(deducted_yuan(), 20000);
    clear_case(state);
    record_repayment(16, 20000, REPAYMENT_LATER, REPAYMENT_ADOPTED);
    type_repayment(16, 15000);
    type_repayment(17, 1);
    type_repayment(16, 5000);
    assert_int_equal(deducted_yuan(), 20001);
}

static void one_beyond_the_limit_is_open_again(void **)
{
    while (recorded.n < ROWS_MAX) record_repayment(16, 1, REPAYMENT_LATER, REPAYMENT_ADOPTED);
    assert_int_equal(deducted_yuan(), FOUND_REPAYMENTS_MAX);
    assert_int_equal(rows[ROWS_MAX - 1].ruling, REPAYMENT_UNDECIDED);
}

static void record_sweep(int day, int64_t amount_fen)
{
    record_repayment(day, 0, REPAYMENT_LATER, REPAYMENT_UNDECIDED);
    rows[recorded.n - 1].paid.amount = money_of_fen(amount_fen);
}

static size_t count_deducted_unasked(struct date decided_on)
{
    recorded_repayments_mark_small(&recorded, decided_on);
    recorded_repayments_adopt_small(&recorded);
    repayments_merge_into_judge_findings(&recorded, &facts);
    return facts.repayments_n;
}

static void later_payments_up_to_one_yuan_need_no_ruling(void **state)
{
    for (int64_t second = 82; second <= 83; second++) {
        clear_case(state);
        record_sweep(1, 18);
        record_sweep(2, second);
        rows->relation = REPAYMENT_OMITTED; /* It was recorded after the complaint's draft. */
        assert_int_equal(count_deducted_unasked((struct date){0}), second == 82 ? 2 : 0);
        assert_int_equal(recorded_repayment_awaits_ruling(rows), second == 83);
    }
}

static void a_decision_does_not_deduct_what_follows_it(void **)
{
    record_sweep(1, 18);
    record_sweep(5, 18);
    record_sweep(6, 500000);
    assert_int_equal(count_deducted_unasked((struct date){2026, 11, 5}), 1);
}

static void only_unasked_adoptions_are_taken_back(void **)
{
    for (int day = 1; day <= 3; day++) record_sweep(day, 18);
    facts.repayments[facts.repayments_n++] = rows[1].paid;
    rows[2].ruling = REPAYMENT_DECLINED;
    assert_int_equal(count_deducted_unasked((struct date){0}), 2);
    assert_true(recorded_repayments_release_small(&recorded, &facts));
    assert_true(facts.repayments_n == 1 && facts.repayments->date.day == 2);
    assert_true(rows->ruling == REPAYMENT_UNDECIDED && !recorded_repayment_awaits_ruling(rows));
    assert_false(recorded_repayments_release_small(&recorded, &facts));
}

static struct recorded_repayment *record_part(int day, const char *number, const char *note)
{
    record_repayment(day, 100, REPAYMENT_LATER, REPAYMENT_UNDECIDED);
    rows[recorded.n - 1].number = bytes_str(number);
    rows[recorded.n - 1].note = bytes_str(note);
    return &rows[recorded.n - 1];
}

static size_t count_payments(void)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    recorded_repayments_find_payments(&recorded, &pool);
    return recorded_repayments_join(&recorded, &pool).n;
}

static void only_bookings_of_one_transaction_are_one_payment(void **)
{
    record_part(1, "T1", "A");
    record_part(1, "T1", "A");
    record_part(1, "t1", "B");
    record_part(1, "T1", "C")->payer = BYTES_LIT("罗春燕");
    record_part(1, "T1", "D")->channel = BYTES_LIT("减免");
    record_part(1, "T1", "E")->relation = REPAYMENT_UNCOUNTED;
    record_part(1, "T2", "A");
    record_part(1, "T2", "A");
    record_part(1, "", "A");
    record_part(1, "", "B");
    record_part(2, "T1", "F");
    assert_int_equal(count_payments(), recorded.n - 2);
    assert_int_equal(money_fen(rows[1].whole), 30000);
    rows[2].ruling = REPAYMENT_DECLINED;
    assert_int_equal(count_payments(), recorded.n - 1);
}

static void a_typed_payment_takes_its_parts_among_others(void **)
{
    record_part(1, "T1", "A");
    record_part(1, "T2", "A");
    record_part(1, "T1", "B");
    assert_int_equal(count_payments(), 2);
    type_repayment(1, 200);
    assert_int_equal(deducted_yuan(), 200);
    assert_true(rows[0].is_entered_by_judge && rows[2].is_entered_by_judge);
    assert_int_equal(rows[1].ruling, REPAYMENT_UNDECIDED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(only_adopted_records_are_added, clear_case),
        cmocka_unit_test_setup(a_typed_record_counts_once_whatever_its_ruling, clear_case),
        cmocka_unit_test_setup(only_bookings_of_one_transaction_are_one_payment, clear_case),
        cmocka_unit_test_setup(a_typed_payment_takes_its_parts_among_others, clear_case),
        cmocka_unit_test_setup(two_equal_payments_stay_two, clear_case),
        cmocka_unit_test_setup(a_payment_in_parts_is_the_same_payment, clear_case),
        cmocka_unit_test_setup(one_beyond_the_limit_is_open_again, clear_case),
        cmocka_unit_test_setup(later_payments_up_to_one_yuan_need_no_ruling, clear_case),
        cmocka_unit_test_setup(a_decision_does_not_deduct_what_follows_it, clear_case),
        cmocka_unit_test_setup(only_unasked_adoptions_are_taken_back, clear_case),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}

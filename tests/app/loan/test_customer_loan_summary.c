/* Whether a loan's records reach to today, which every all-clear on the phone needs. */
#include "app/loan/customer_loan_summary.h"

#include "app/record/entered_source.h"
#include "check.h"
#include "never_says.h"

#define FIELD(n, t) {.name = BYTES_LIT(n), .label = BYTES_LIT(n), .text = BYTES_LIT(t)}
#define RECORD(k, list)                                                                            \
    {.kind = BYTES_LIT(k), .note = 1, .fields_n = COUNT_OF(list), .fields = (list)}

struct stored_screening_report {
    const char *repaid, *balance; /* of 100.00 */
    bool        has_plan;
    uint64_t    unpublished;
};

/* With `later_n` 1, another 10.00 are repaid later, by a record that states no balance. */
static struct customer_loan_summary read_loan_with(struct stored_screening_report told,
                                                   size_t                         later_n)
{
    struct voucher_field drawn[] = {FIELD("occurred_at", "2026-01-05"),
                                    FIELD("amount", "100.00"),
                                    FIELD("term.end", "2027-01-05"),
                                    FIELD("term.start", "2026-01-05"),
                                    FIELD("rate", "0"),
                                    FIELD("note_no", "J")};
    struct voucher_field plan[] = {FIELD("occurred_at", "2026-01-05"), FIELD("instalment", "1"),
                                   FIELD("due_date", "2027-01-05"),    FIELD("principal", "100.00"),
                                   FIELD("interest", "0.00"),          FIELD("note_no", "J")};
    struct voucher_field paid[] = {
        FIELD("occurred_at", "2026-02-05"), FIELD("principal", ""),   FIELD("balance", ""),
        FIELD("interest", "0.00"),          FIELD("penalty", "0.00"), FIELD("note_no", "J")};
    struct voucher_field later[] = {FIELD("occurred_at", "2026-02-09"), FIELD("principal", "10.00"),
                                    FIELD("interest", "0.00"), FIELD("penalty", "0.00"),
                                    FIELD("note_no", "J")};
    paid[1].text = bytes_str(told.repaid);
    paid[2].text = bytes_str(told.balance);
    const struct voucher_record records[] = {
        RECORD("loan.contract", drawn), RECORD("loan.drawdown", drawn),
        RECORD("loan.repayment", paid), RECORD("loan.repayment_plan", plan),
        RECORD("loan.repayment", later)};
    const struct loan_facts      f = {.rows = {.records = records,
                                               .records_n = 3 + told.has_plan + later_n,
                                               .unpublished = told.unpublished}};
    struct customer_loan_summary loan;
    assert_ok(customer_loan_summary_as_of_today(&f, (struct interest_rules){0},
                                                (struct date){2026, 3, 2}, &loan));
    assert_int_equal(loan.overdue_since.year, 0);
    return loan;
}

static bool reaches_today(struct stored_screening_report told)
{
    return read_loan_with(told, 0).is_up_to_date;
}

/* The core system has booked 10.00 on 5 February, under a number that no other record has. */
static bool is_clear_beside(const char *source, const char *day, const char *principal,
                            const char *interest)
{
    struct voucher_field drawn[] = {FIELD("occurred_at", "2026-01-05"), FIELD("amount", "100.00"),
                                    FIELD("term.end", "2027-01-05"),    FIELD("rate", "0"),
                                    FIELD("term.start", "2026-01-05"),  FIELD("note_no", "J"),
                                    FIELD("due_date", "2027-01-05"),    FIELD("instalment", "1"),
                                    FIELD("principal", "100.00"),       FIELD("interest", "0.00")};
    struct voucher_field booked[] = {
        FIELD("occurred_at", "2026-02-05"), FIELD("principal", "10.00"), FIELD("interest", "0.00"),
        FIELD("transaction_no", "20457"),   FIELD("penalty", "0.00"),    FIELD("note_no", "J")};
    struct voucher_field other[COUNT_OF(booked)];
    const char *const    texts[] = {day, principal, interest, "457"};
    memcpy(other, booked, sizeof other);
    for (size_t i = 0; i < COUNT_OF(texts); i++) other[i].text = bytes_str(texts[i]);
    struct voucher_record records[] = {
        RECORD("loan.contract", drawn), RECORD("loan.drawdown", drawn),
        RECORD("loan.repayment_plan", drawn), RECORD("loan.repayment", other),
        RECORD("loan.repayment", booked)};
    records[3].source = bytes_str(source);
    const struct loan_facts      f = {.rows = {.records = records, .records_n = COUNT_OF(records)}};
    struct customer_loan_summary loan;
    assert_ok(customer_loan_summary_as_of_today(&f, (struct interest_rules){0},
                                                (struct date){2026, 3, 9}, &loan));
    return loan.is_up_to_date;
}

static void a_typed_number_proves_no_second_repayment(void **)
{
    assert_true(is_clear_beside("counter", "2026-02-05", "10.00", "0.00"));
    assert_true(is_clear_beside(ENTERED_SOURCE, "2026-02-05", "11.00", "0.00"));
    assert_true(is_clear_beside(ENTERED_SOURCE, "2026-01-06", "10.00", "0.00"));
    assert_false(is_clear_beside(ENTERED_SOURCE, "2026-02-05", "10.00", "0.00"));
    assert_false(is_clear_beside(ENTERED_SOURCE, "2026-02-03", "9.00", "1.00"));
}

static void an_open_note_needs_its_plan_and_no_word_against_it(void **)
{
    assert_true(reaches_today((struct stored_screening_report){"40.00", "60.00", true, 0}));
    assert_true(reaches_today((struct stored_screening_report){"40.00", "", true, 0}));
    assert_false(reaches_today((struct stored_screening_report){"40.00", "70.00", true, 0}));
    assert_false(reaches_today((struct stored_screening_report){"40.00", "60.00", false, 0}));
    assert_false(reaches_today((struct stored_screening_report){"40.00", "60.00", true, 1}));
}

static void a_repaid_note_needs_a_balance_of_zero(void **)
{
    assert_true(reaches_today((struct stored_screening_report){"100.00", "0.00", false, 0}));
    assert_false(reaches_today((struct stored_screening_report){"100.00", "", true, 0}));
    assert_false(reaches_today((struct stored_screening_report){"100.00", "10.00", true, 0}));
}

static void the_next_instalment_leaves_out_what_was_prepaid(void **)
{
    assert_int_equal(
        money_fen(read_loan_with((struct stored_screening_report){"40.00", "60.00", true, 0}, 0)
                      .next_sum),
        6000);
}

static void a_later_repayment_hides_no_differing_balance(void **)
{
    struct stored_screening_report told = {"40.00", "60.00", true, 0};
    assert_true(read_loan_with(told, 1).is_up_to_date);
    told.balance = "70.00";
    NEVER_SAYS("没有逾期", assert_false(read_loan_with(told, 1).is_up_to_date));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_later_repayment_hides_no_differing_balance),
        cmocka_unit_test(a_typed_number_proves_no_second_repayment),
        cmocka_unit_test(an_open_note_needs_its_plan_and_no_word_against_it),
        cmocka_unit_test(the_next_instalment_leaves_out_what_was_prepaid),
        cmocka_unit_test(a_repaid_note_needs_a_balance_of_zero)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}

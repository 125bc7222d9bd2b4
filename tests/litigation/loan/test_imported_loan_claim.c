/* The claim on records that lack what a bank's sheets lack: a plan, a time, a repayment's split. */
#include "check.h"
#include "litigation/import_source.h"
#include "litigation/loan/loan_claim.h"

enum { RECORDS_MAX = 24, FIELDS_MAX = 10 };
struct sample_loan {
    const char                      *system;
    size_t                           n;
    struct loan_record               records[RECORDS_MAX];
    struct loan_field_name_and_value fields[RECORDS_MAX][FIELDS_MAX];
    struct buf                       memory;
    struct loan_calc_result          result;
};
#define ADD(l, kind, ...) add_record(l, kind, (const char *const[]){__VA_ARGS__, NULL})
#define LOAN(name, from)  DEFER(sample_loan_fini) struct sample_loan name = {.system = (from)}

static void sample_loan_fini(struct sample_loan *l)
{
    buf_fini(&l->memory);
}

static void add_record(struct sample_loan *l, const char *kind, const char *const *texts)
{
    struct loan_field_name_and_value *fields = l->fields[l->n];
    size_t                            n = 0;
    for (; *texts != NULL; texts += 2)
        fields[n++] = (struct loan_field_name_and_value){bytes_str(texts[0]), bytes_str(texts[1])};
    fields[n++] =
        (struct loan_field_name_and_value){BYTES_LIT("source_system"), bytes_str(l->system)};
    l->records[l->n] = (struct loan_record){
        .event_id = bytes_slice(BYTES_LIT("abcdefghijklmnopqrstuvwxyz"), l->n, l->n + 1),
        .kind = bytes_str(kind),
        .fields_n = n,
        .fields = fields};
    l->n++;
}

/* 36,000.00 at 10 %, which is 10.00 a day. */
static void add_contract_and_drawdown(struct sample_loan *l, const char *method,
                                      const char *interest_day)
{
    ADD(l, "loan.contract", "amount", "36000.00", "rate", "10", "term.start", "2025-01-10",
        "term.end", "2025-04-10", "penalty_rate", "15", "rest_days", "不顺延");
    ADD(l, "loan.drawdown", "note_no", "1", "amount", "36000.00", "rate", "10", "occurred_on",
        "2025-01-10", "term.end", "2025-04-10", "repayment_method", method, "interest_day",
        interest_day);
}

static void add_instalment(struct sample_loan *l, const char *due, const char *principal,
                           const char *interest)
{
    ADD(l, "loan.repayment_plan", "note_no", "1", "due_date", due, "principal", principal,
        "interest", interest);
}

static void lend_in_three_parts(struct sample_loan *l)
{
    add_contract_and_drawdown(l, "等额本金", "");
    add_instalment(l, "2025-02-10", "12000.00", "310.00");
    add_instalment(l, "2025-03-10", "12000.00", "186.67");
    add_instalment(l, "2025-04-10", "12000.00", "103.33");
}

static void add_unsplit_repayment(struct sample_loan *l, const char *day, const char *total)
{
    ADD(l, "loan.repayment", "note_no", "1", "occurred_on", day, "unsplit", total);
}

static const struct loan_note *calculate_note(struct sample_loan *l)
{
    const struct loan_calc_input q = {{2025, 6, 1}, .records_n = l->n, .records = l->records};
    const char                  *why;
    assert_ok(loan_calculate_claim(&q, &l->memory, &l->result, &why));
    return l->result.notes;
}

static bool is_found(const struct sample_loan *l, enum screening_finding_code code)
{
    return loan_find_screening_result(&l->result, code) != NULL;
}

static void assert_day(int32_t day, int month, int day_of_month)
{
    assert_int_equal(day, date_to_days((struct date){2025, month, day_of_month}));
}

static void an_interest_day_gives_the_claim_of_the_plan_that_it_replaces(void **)
{
    LOAN(planned, IMPORT_SOURCE_SYSTEM);
    LOAN(unplanned, IMPORT_SOURCE_SYSTEM);
    add_contract_and_drawdown(&planned, "按月付息到期还本", "");
    add_instalment(&planned, "2025-01-31", "0.00", "210.00");
    add_instalment(&planned, "2025-02-28", "0.00", "280.00");
    add_instalment(&planned, "2025-03-31", "0.00", "310.00");
    add_instalment(&planned, "2025-04-10", "36000.00", "100.00");
    add_contract_and_drawdown(&unplanned, "按月付息到期还本", "31");
    add_unsplit_repayment(&planned, "2025-01-31", "210.00");
    add_unsplit_repayment(&unplanned, "2025-01-31", "210.00");
    const struct loan_note *n = calculate_note(&unplanned);
    assert_day(n->overdue_since, 2, 28);
    assert_int_equal(n->claimed.interest, 69000);
    assert_memory_equal(&n->claimed, &calculate_note(&planned)->claimed, sizeof n->claimed);
    assert_false(is_found(&unplanned, SCREENING_LOAN_NO_PLAN));
    assert_false(is_found(&planned, SCREENING_LOAN_RATE));
}

static void only_monthly_and_quarterly_interest_needs_no_plan(void **)
{
    LOAN(quarterly, IMPORT_SOURCE_SYSTEM);
    LOAN(annuity, IMPORT_SOURCE_SYSTEM);
    LOAN(dayless, IMPORT_SOURCE_SYSTEM);
    add_contract_and_drawdown(&quarterly, "按季付息到期还本", "21");
    add_contract_and_drawdown(&annuity, "等额本息", "21");
    add_contract_and_drawdown(&dayless, "按月付息到期还本", "");
    assert_day(calculate_note(&quarterly)->overdue_since, 3, 21);
    (void)calculate_note(&annuity);
    (void)calculate_note(&dayless);
    assert_true(is_found(&annuity, SCREENING_LOAN_NO_PLAN));
    assert_true(is_found(&dayless, SCREENING_LOAN_NO_PLAN));
}

static void a_total_pays_its_instalment_early_on_time_or_late(void **)
{
    static const char *const payments[][2] = {{"2025-02-10", "12310.00"},
                                              {"2025-02-09", "12310.00"},
                                              {"2025-02-20", "12310.00"},
                                              {"2025-02-20", "12361.29"}};
    for (size_t i = 0; i < COUNT_OF(payments); i++) {
        LOAN(l, IMPORT_SOURCE_SYSTEM);
        lend_in_three_parts(&l);
        add_unsplit_repayment(&l, payments[i][0], payments[i][1]);
        const struct loan_note *n = calculate_note(&l);
        assert_day(n->overdue_since, 3, 10);
        assert_int_equal(n->claimed.principal, 2400000);
        assert_int_equal(loan_sums_of_repayment(n->payments[0]).interest, 31000);
    }
}

static void a_part_payment_ends_no_arrears(void **)
{
    LOAN(l, IMPORT_SOURCE_SYSTEM);
    lend_in_three_parts(&l);
    add_unsplit_repayment(&l, "2025-02-10", "5310.00");
    const struct loan_note *n = calculate_note(&l);
    assert_day(n->overdue_since, 2, 10);
    assert_int_equal(n->claimed.principal, 3100000);
}

static void a_reversal_needs_only_the_total_of_an_unsplit_payment(void **)
{
    LOAN(l, IMPORT_SOURCE_SYSTEM);
    lend_in_three_parts(&l);
    ADD(&l, "loan.repayment", "note_no", "1", "occurred_on", "2025-02-10", "unsplit", "12310.00",
        "transaction_no", "T1");
    ADD(&l, "loan.repayment", "note_no", "1", "occurred_on", "2025-02-11", "principal", "12000.00",
        "interest", "310.00", "reverses", "T1");
    assert_int_equal(calculate_note(&l)->claimed.principal, 3600000);
    assert_false(is_found(&l, SCREENING_LOAN_REVERSAL));
}

/* 10 May 2025 is a Saturday, so the interest runs for 122 days, until the Monday. */
static void interest_paid_before_a_moved_maturity_is_not_claimed_again(void **)
{
    static const struct {
        const char *day, *principal;
        int64_t     interest;
    } cases[] = {{"2025-04-20", "0.00", 22000},
                 {"2025-05-10", "0.00", 22000},
                 {"2025-04-20", "18000.00", 11000}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        LOAN(l, IMPORT_SOURCE_SYSTEM);
        ADD(&l, "loan.contract", "amount", "36000.00", "rate", "10", "term.start", "2025-01-10",
            "term.end", "2025-05-10", "penalty_rate", "15");
        ADD(&l, "loan.drawdown", "note_no", "1", "amount", "36000.00", "rate", "10", "occurred_on",
            "2025-01-10", "term.end", "2025-05-10", "repayment_method", "利随本清");
        ADD(&l, "loan.repayment", "note_no", "1", "occurred_on", cases[i].day, "principal",
            cases[i].principal, "interest", "1000.00");
        const struct loan_note *n = calculate_note(&l);
        assert_day(n->overdue_since, 5, 12);
        assert_int_equal(n->claimed.interest, cases[i].interest);
    }
}

static void a_source_system_must_still_send_everything(void **)
{
    LOAN(l, "核心系统");
    lend_in_three_parts(&l);
    add_unsplit_repayment(&l, "2025-02-10", "12310.00");
    (void)calculate_note(&l);
    for (size_t i = 0; i < l.n; i++)
        assert_true((l.result.entries[i].use == LOAN_USE_UNREADABLE) ==
                    (l.result.entries[i].kind != LOAN_KIND_DRAWDOWN));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_interest_day_gives_the_claim_of_the_plan_that_it_replaces),
        cmocka_unit_test(only_monthly_and_quarterly_interest_needs_no_plan),
        cmocka_unit_test(a_total_pays_its_instalment_early_on_time_or_late),
        cmocka_unit_test(a_part_payment_ends_no_arrears),
        cmocka_unit_test(a_reversal_needs_only_the_total_of_an_unsplit_payment),
        cmocka_unit_test(interest_paid_before_a_moved_maturity_is_not_claimed_again),
        cmocka_unit_test(a_source_system_must_still_send_everything),
    };
    RUN_TESTS(tests);
}

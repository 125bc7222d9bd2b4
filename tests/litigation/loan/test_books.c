/* A claim that starts from the bank's books. */
#include <stdio.h>

#include "check.h"
#include "litigation/import_source.h"
#include "litigation/loan/loan_changes_since_suit_draft.h"
#include "litigation/loan/loan_events_from_records.h"
#include "litigation/loan_claim_calculation.h"

#define SHEET IMPORT_SOURCE_SYSTEM
#define CORE  "核心系统"

enum { RECORDS_MAX = 96, FIELDS_MAX = 12, TEXT_SIZE = 40 };
struct sample_loan {
    const char                      *system;
    struct loan_basis                basis;
    struct date                      day;
    struct served_complaint          served; /* none if its day is 0 */
    size_t                           n;
    struct loan_record               records[RECORDS_MAX];
    struct loan_field_name_and_value fields[RECORDS_MAX][FIELDS_MAX];
    char                             texts[RECORDS_MAX][FIELDS_MAX][TEXT_SIZE];
    struct buf                       memory;
    struct loan_calc_result          result;
};
#define ADD(l, kind, ...) add_record(l, kind, (const char *const[]){__VA_ARGS__, NULL})
#define LOAN(name, from)                                                                           \
    DEFER(sample_loan_fini) struct sample_loan name = {.system = (from), .day = {2027, 1, 6}}
#define BALANCE(l, day, principal, ...)                                                            \
    ADD(l, "loan.balance", "note_no", "1", "occurred_on", day, "balance", principal, __VA_ARGS__)
#define REPAY(l, day, ...) ADD(l, "loan.repayment", "note_no", "1", "occurred_on", day, __VA_ARGS__)
#define FOUND(l, code)     (loan_find_screening_result(&(l)->result, SCREENING_LOAN_##code) != NULL)

static void sample_loan_fini(struct sample_loan *l)
{
    buf_fini(&l->memory);
}

static void add_record(struct sample_loan *l, const char *kind, const char *const *texts)
{
    struct loan_field_name_and_value *fields = l->fields[l->n];
    size_t                            n = 0;
    assert_true(l->n < RECORDS_MAX);
    for (; *texts != NULL; texts += 2, n++) {
        (void)snprintf(l->texts[l->n][n], TEXT_SIZE, "%s", texts[1]);
        fields[n] =
            (struct loan_field_name_and_value){bytes_str(texts[0]), bytes_str(l->texts[l->n][n])};
    }
    (void)snprintf(l->texts[l->n][n], TEXT_SIZE, "%zu", l->n);
    const struct bytes id = bytes_str(l->texts[l->n][n]);
    fields[n++] =
        (struct loan_field_name_and_value){BYTES_LIT("source_system"), bytes_str(l->system)};
    l->records[l->n++] = (struct loan_record){.event_id = id,
                                              .kind = bytes_str(kind),
                                              .fields_n = n,
                                              .fields = fields,
                                              .is_typed = strcmp(l->system, CORE) != 0};
}

static void lend(struct sample_loan *l, const char *amount, const char *end, const char *method)
{
    ADD(l, "loan.contract", "occurred_on", "2025-04-15", "amount", amount, "rate", "7.2",
        "term.start", "2025-04-15", "term.end", end, "penalty_rate", "10.8", "day_base", "360",
        "compound_rule", "计收");
    ADD(l, "loan.drawdown", "note_no", "1", "amount", amount, "rate", "7.2", "occurred_on",
        "2025-04-15", "term.end", end, "repayment_method", method, "interest_day", "15");
}

/* It bears 45.00 of penalty interest a day. */
static void lend_matured_loan(struct sample_loan *l)
{
    lend(l, "200000.00", "2026-04-14", "按月付息到期还本");
    BALANCE(l, "2026-12-31", "150000.00", "balance.interest", "0.00", "balance.penalty", "7875.00",
            "interest_complete", "是");
}

static void lend_in_instalments(struct sample_loan *l)
{
    lend(l, "600000.00", "2030-04-15", "等额本息");
}

static struct loan_calc_input input_of(const struct sample_loan *l)
{
    struct served_complaint *served = (struct served_complaint *)(uintptr_t)&l->served;
    return (struct loan_calc_input){l->day, .records_n = l->n, .records = l->records,
                                    .served_complaints = {served, served->day != 0},
                                    .basis = l->basis};
}

/* Returns the fen owed before the loan's day. */
static int64_t calculate(struct sample_loan *l)
{
    const struct loan_calc_input q = input_of(l);
    const char                  *why;
    assert_ok(loan_calculate_claim(&q, &l->memory, &l->result, &why));
    return loan_sums_total(l->result.claimed);
}

static size_t count_stops_and_reminders(const struct sample_loan *l)
{
    size_t n = 0;
    for (size_t i = 0; i < l->result.findings_n; i++)
        n += screening_finding_definition_of(l->result.findings[i].code)->level != SCREENING_FIXED;
    return n;
}

static struct loan_sums claim_of_complaint(const struct sample_loan *l, struct date cutoff)
{
    static uint8_t           memory[1 << 16];
    struct arena             arena = {memory, 0, sizeof memory};
    struct json_input_errors refusals = {.arena = &arena};
    struct claim_input       in = l->result.claim;
    struct claim_result      r;
    in.cutoff = loan_basis_complaint_cutoff(&l->result);
    assert_int_equal(date_to_days(in.cutoff), date_to_days(cutoff));
    assert_ok(claim_calculate(&in, &refusals, &r));
    assert_int_equal(r.overpaid, 0);
    return (struct loan_sums){(int64_t)r.principal, (int64_t)r.interest, (int64_t)r.penalty,
                              (int64_t)r.compound};
}

static int32_t day_of_event(const struct sample_loan *l, enum loan_event_kind kind)
{
    DEFER(buf_fini) struct buf   memory = {0};
    const struct loan_calc_input q = input_of(l);
    struct derived_loan_events   all;
    assert_ok(loan_derive_events_from_records(&q, BYTES_LIT("HT"), &memory, &all));
    for (size_t i = 0; i < all.n; i++)
        if (all.events[i].kind == kind) return all.events[i].on;
    return 0;
}

#define DAY(...) date_to_days((struct date){__VA_ARGS__})

/* --- the claim -------------------------------------------------------------------------------- */

static void the_complaint_claims_the_books_and_the_list_counts_on(void **)
{
    LOAN(l, SHEET);
    lend_matured_loan(&l);
    assert_int_equal(calculate(&l), 15810000);
    assert_int_equal(count_stops_and_reminders(&l), 0);
    assert_int_equal(loan_sums_total(claim_of_complaint(&l, (struct date){2027, 1, 1})), 15787500);
    l.basis.rule = LOAN_BASIS_RECORDS;
    calculate(&l);
    assert_int_equal(l.result.claimed.principal, 20000000);
    assert_true(loan_basis_claims_repaid_principal(
        loan_find_screening_result(&l.result, SCREENING_LOAN_BALANCE)));
}

static void an_unsplit_repayment_follows_the_contracts_order(void **)
{
    LOAN(l, SHEET);
    lend_matured_loan(&l);
    REPAY(&l, "2026-12-31", "unsplit", "3000.00"); /* The balance has it already. */
    REPAY(&l, "2027-01-04", "unsplit", "10000.00");
    calculate(&l);
    const struct loan_sums claimed = claim_of_complaint(&l, (struct date){2027, 1, 5});
    assert_int_equal(claimed.principal, 14801000);
    assert_int_equal(claimed.penalty, 4440);
    assert_int_equal(loan_sums_of_repayment(l.result.notes->payments[1]).penalty, 801000);
}

static void a_split_repayment_keeps_its_split(void **)
{
    LOAN(l, SHEET);
    lend_matured_loan(&l);
    REPAY(&l, "2027-01-02", "principal", "50000.00");
    REPAY(&l, "2027-01-04", "interest", "9000.00"); /* more than the claim knows of */
    calculate(&l);
    const struct loan_sums claimed = claim_of_complaint(&l, (struct date){2027, 1, 5});
    assert_int_equal(claimed.principal, 10000000);
    assert_int_equal(claimed.penalty, 3000);
}

static void a_balance_of_today_includes_todays_repayment(void **)
{
    LOAN(l, SHEET);
    lend_matured_loan(&l);
    REPAY(&l, "2026-12-31", "unsplit", "3000.00");
    l.day = (struct date){2026, 12, 31};
    assert_int_equal(calculate(&l), 15787500);
    assert_int_equal(count_stops_and_reminders(&l), 0);
    assert_int_equal(loan_sums_total(claim_of_complaint(&l, (struct date){2027, 1, 1})), 15787500);
}

static void only_separate_contract_interest_compounds(void **)
{
    LOAN(lump, SHEET);
    LOAN(parts, SHEET);
    lend(&lump, "200000.00", "2026-04-14", "按月付息到期还本");
    lend(&parts, "200000.00", "2026-04-14", "按月付息到期还本");
    BALANCE(&lump, "2026-12-31", "150000.00", "balance.interest", "1000.00");
    BALANCE(&parts, "2026-12-31", "150000.00", "balance.interest", "1000.00", "balance.penalty",
            "0.00");
    assert_int_equal(calculate(&lump), 15122500);
    assert_int_equal(calculate(&parts), 15122650);
}

static void impossible_books_stop_the_suit(void **)
{
    LOAN(l, SHEET);
    lend(&l, "200000.00", "2026-04-14", "按月付息到期还本");
    BALANCE(&l, "2026-12-29", "1500000.00", "balance.interest", "7875.00");
    calculate(&l);
    assert_true(FOUND(&l, BOOKS_OVER));
    assert_int_equal(screening_finding_definition_of(SCREENING_LOAN_BOOKS_OVER)->resolved_by,
                     SCREENING_BY_RECORDS);
    BALANCE(&l, "2026-12-30", "150000.00", "balance.interest", "78750.00");
    calculate(&l);
    assert_true(FOUND(&l, BOOKS_HIGH) && !FOUND(&l, BOOKS_OVER));
    REPAY(&l, "2026-06-01", "principal", "60000.00");
    calculate(&l);
    assert_true(FOUND(&l, BOOKS_OVER) && FOUND(&l, BOOKS_DIFFER));
}

static void a_later_repayment_that_states_less_principal_stops_the_suit(void **)
{
    LOAN(l, SHEET);
    lend_matured_loan(&l);
    REPAY(&l, "2027-01-04", "principal", "10000.00", "balance", "100000.00");
    calculate(&l);
    assert_true(loan_basis_claims_repaid_principal(
        loan_find_screening_result(&l.result, SCREENING_LOAN_BALANCE)));
}

static void a_later_principal_alone_is_only_compared(void **)
{
    static const enum loan_basis_rule rules[] = {LOAN_BASIS_BOOKS, LOAN_BASIS_OF_SUIT};
    for (size_t i = 0; i < 2 * COUNT_OF(rules); i++) {
        LOAN(l, i % 2 == 0 ? SHEET : CORE);
        l.basis =
            (struct loan_basis){rules[i / 2], BYTES_LIT("2026-12-31#1"), (int32_t)DAY(2027, 1, 1)};
        lend_matured_loan(&l);
        BALANCE(&l, "2027-01-02", "150000.00", "balance.penalty", "1.00");
        assert_int_equal(calculate(&l), 15810000);
        assert_int_equal(count_stops_and_reminders(&l), 0);
        BALANCE(&l, "2027-01-03", "100000.00", "overdue_days", "264");
        calculate(&l);
        assert_true(FOUND(&l, BALANCE) && l.result.notes->books->is_above_later_principal);
    }
}

static void a_principal_after_a_write_off_is_not_compared(void **)
{
    LOAN(l, SHEET);
    lend_matured_loan(&l);
    ADD(&l, "loan.status", "occurred_on", "2027-01-02", "status", "核销");
    BALANCE(&l, "2027-01-03", "0.00", "overdue_days", "264");
    assert_int_equal(calculate(&l), 15810000);
    assert_false(FOUND(&l, BALANCE));
}

static bool are_twin_repayments_doubted(const char *day)
{
    LOAN(l, SHEET);
    lend_matured_loan(&l);
    l.system = CORE;
    REPAY(&l, day, "principal", "1000.00", "interest", "0.00", "penalty", "0.00");
    REPAY(&l, day, "principal", "1000.00", "interest", "0.00", "penalty", "0.00");
    calculate(&l);
    assert_non_null(l.result.notes->books);
    return FOUND(&l, TWIN);
}

static void twin_repayments_matter_only_after_the_balance(void **)
{
    assert_false(are_twin_repayments_doubted("2026-12-31"));
    assert_true(are_twin_repayments_doubted("2027-01-04"));
}

static void a_suit_on_the_records_is_stopped_by_a_lower_principal_alone(void **)
{
    LOAN(l, CORE);
    lend(&l, "36000.00", "2025-04-25", "利随本清");
    l.basis = (struct loan_basis){LOAN_BASIS_OF_SUIT, .cutoff = (int32_t)DAY(2027, 1, 1)};
    BALANCE(&l, "2027-01-03", "30000.00", "overdue_days", "618");
    calculate(&l);
    assert_true(FOUND(&l, BALANCE) && l.result.notes->books == NULL);
}

static void a_sheet_without_interest_or_history_claims_none(void **)
{
    LOAN(l, SHEET);
    lend(&l, "200000.00", "2026-04-14", "按月付息到期还本");
    BALANCE(&l, "2026-12-31", "200000.00", "overdue_days", "262");
    calculate(&l);
    assert_true(FOUND(&l, TERMS_MISSING));
}

static void no_part_of_a_split_repayment_vanishes(void **)
{
    LOAN(l, SHEET);
    lend_matured_loan(&l);
    REPAY(&l, "2027-01-04", "interest", "8010.00");
    calculate(&l);
    assert_int_equal(count_stops_and_reminders(&l), 0);
    REPAY(&l, "2027-01-04", "interest", "41990.00");
    calculate(&l);
    assert_true(FOUND(&l, RECORD));
    l.n -= 2;
    REPAY(&l, "2027-01-04", "principal", "160000.00");
    assert_int_equal(calculate(&l), 0);
}

static void impossible_arrears_stop_the_suit(void **)
{
    static const char *const wrong[][2] = {{"balance.overdue", "150000.01"},
                                           {"overdue_days", "2000"}};
    for (size_t i = 0; i < COUNT_OF(wrong); i++) {
        LOAN(l, CORE);
        lend(&l, "200000.00", "2026-04-14", "按月付息到期还本");
        BALANCE(&l, "2026-12-31", "150000.00", "balance.interest", "7875.00", wrong[i][0],
                wrong[i][1]);
        calculate(&l);
        assert_true(FOUND(&l, RECORD));
    }
}

/* --- the basis -------------------------------------------------------------------------------- */

static void a_source_systems_note_keeps_its_stop_until_the_books_are_chosen(void **)
{
    LOAN(l, CORE);
    lend_matured_loan(&l);
    assert_int_equal(calculate(&l), 15810000);
    assert_true(
        loan_basis_is_question(loan_find_screening_result(&l.result, SCREENING_LOAN_BALANCE)));
    assert_false(loan_basis_may_keep_records(&l.result));
    l.basis.rule = LOAN_BASIS_BOOKS;
    assert_int_equal(calculate(&l), 15810000);
    assert_int_equal(count_stops_and_reminders(&l), 0);
}

static void records_that_explain_their_balance_stay_the_basis(void **)
{
    LOAN(l, SHEET);
    lend(&l, "36000.00", "2025-04-25", "利随本清");
    BALANCE(&l, "2025-04-24", "36000.00", "balance.interest", "72.00");
    calculate(&l);
    assert_null(l.result.notes->books);
    BALANCE(&l, "2025-04-25", "36000.00", "balance.interest", "10.00");
    calculate(&l);
    assert_true(loan_basis_may_keep_records(&l.result));
}

static void a_plan_that_fits_no_rate_cannot_be_the_basis(void **)
{
    LOAN(l, CORE);
    lend(&l, "36000.00", "2025-06-15", "等额本金");
    ADD(&l, "loan.repayment_plan", "note_no", "1", "occurred_on", "2025-04-15", "instalment", "1",
        "due_date", "2025-05-15", "principal", "18000.00", "interest", "300.00");
    ADD(&l, "loan.repayment_plan", "note_no", "1", "occurred_on", "2025-04-15", "instalment", "2",
        "due_date", "2025-06-15", "principal", "18000.00", "interest", "50.00");
    BALANCE(&l, "2026-12-31", "36000.00", "balance.interest", "6000.00");
    calculate(&l);
    assert_true(FOUND(&l, RATE));
    assert_non_null(l.result.notes->books);
    assert_false(l.result.notes->books->may_keep_records);
}

static void a_default_that_only_the_books_show_is_claimed_on_them(void **)
{
    LOAN(l, SHEET);
    ADD(&l, "loan.contract", "occurred_on", "2026-04-15", "amount", "200000.00", "rate", "7.2",
        "term.start", "2026-04-15", "term.end", "2027-04-14", "penalty_rate", "10.8", "day_base",
        "360");
    ADD(&l, "loan.drawdown", "note_no", "1", "amount", "200000.00", "rate", "7.2", "occurred_on",
        "2026-04-15", "term.end", "2027-04-14", "repayment_method", "利随本清");
    BALANCE(&l, "2026-12-31", "200000.00", "balance.interest", "10440.00", "balance.overdue",
            "50000.00", "overdue_since", "2026-11-01");
    assert_int_equal(calculate(&l), 21066500);
}

static void a_typed_balance_yields_to_a_source_systems_and_none_counts_after_a_write_off(void **)
{
    LOAN(l, CORE);
    lend_matured_loan(&l);
    l.system = "人工补录";
    BALANCE(&l, "2026-12-31", "140000.00", "balance.interest", "1.00");
    assert_int_equal(calculate(&l), 15810000);
    ADD(&l, "loan.status", "occurred_on", "2027-01-02", "status", "核销");
    BALANCE(&l, "2027-01-02", "0.00", "balance.interest", "0.00");
    assert_int_equal(calculate(&l), 15810000);
}

static void a_note_without_a_rate_is_listed_and_stands_still(void **)
{
    LOAN(l, SHEET);
    ADD(&l, "loan.contract", "borrower.name", "张三");
    ADD(&l, "loan.drawdown", "note_no", "1");
    BALANCE(&l, "2026-12-31", "150000.00", "balance.interest", "7875.00");
    assert_int_equal(calculate(&l), 15787500);
    assert_true(FOUND(&l, TERMS_MISSING) && !FOUND(&l, RECORD));
    assert_int_not_equal(day_of_event(&l, EVENT_MISSED), 0);
}

/* --- the default ------------------------------------------------------------------------------ */

static void a_running_loan_with_unpaid_interest_is_listed_and_can_be_declared_due(void **)
{
    LOAN(l, SHEET);
    lend_in_instalments(&l);
    BALANCE(&l, "2026-12-31", "441806.52", "balance.interest", "7690.11");
    assert_int_equal(calculate(&l), 44949663 + 44181);
    assert_int_equal(count_stops_and_reminders(&l), 1);
    assert_true(FOUND(&l, NOT_DUE) && l.result.notes->books->is_estimate);
    assert_int_equal(loan_sums_total(claim_of_complaint(&l, (struct date){2027, 1, 1})), 44949663);
    assert_int_equal(day_of_event(&l, EVENT_MISSED), DAY(2025, 4, 16));
}

static void one_periods_interest_proves_no_default(void **)
{
    LOAN(l, SHEET);
    lend_in_instalments(&l);
    BALANCE(&l, "2026-12-29", "441806.52", "balance.interest", "1400.00");
    calculate(&l);
    assert_true(FOUND(&l, BOOKS_ACCRUED));
    BALANCE(&l, "2026-12-30", "441806.52", "balance.interest", "1400.00", "overdue_days", "0");
    calculate(&l);
    assert_int_equal(l.result.default_status, LOAN_IN_ORDER);
    assert_int_equal(date_to_days(l.result.recheck_on), DAY(2030, 4, 16));
    BALANCE(&l, "2026-12-31", "441806.52", "balance.interest", "1400.00", "overdue_days", "17",
            "balance.overdue", "36000.00");
    assert_int_equal(calculate(&l), 44320652 + 5400 + 40581);
    assert_false(FOUND(&l, BOOKS_ACCRUED));
    assert_int_equal(day_of_event(&l, EVENT_MISSED), DAY(2026, 12, 15));
    REPAY(&l, "2027-01-04", "principal", "36000.00", "interest", "1400.00");
    calculate(&l);
    assert_int_equal(l.result.default_status, LOAN_IN_ORDER);
}

/* A month's interest on this loan is 930.00. */
static void owe_interest_beside_zero_days(struct sample_loan *l, const char *interest,
                                          const char *field, const char *value)
{
    l->n = 0;
    lend(l, "200000.00", "2028-04-14", "按月付息到期还本");
    BALANCE(l, "2026-12-31", "150000.00", "balance.interest", interest, "overdue_days", "0", field,
            value);
    calculate(l);
}

static void zero_overdue_days_do_not_overrule_more_than_a_periods_interest(void **)
{
    LOAN(l, SHEET);
    owe_interest_beside_zero_days(&l, "930.00", "balance.penalty", "0.00");
    assert_int_equal(l.result.default_status, LOAN_IN_ORDER);
    owe_interest_beside_zero_days(&l, "932.00", "balance.overdue", "0.00");
    assert_int_equal(l.result.default_status, LOAN_IN_DEFAULT);
    assert_true(FOUND(&l, NOT_DUE) && !FOUND(&l, BOOKS_ACCRUED));
    assert_int_not_equal(day_of_event(&l, EVENT_MISSED), 0);
    owe_interest_beside_zero_days(&l, "0.00", "balance.penalty", "15580.00");
    assert_int_equal(l.result.default_status, LOAN_IN_DEFAULT);
    assert_false(FOUND(&l, BOOKS_ACCRUED));
}

static void zero_overdue_days_hold_while_the_rate_is_unknown(void **)
{
    LOAN(l, SHEET);
    ADD(&l, "loan.contract", "borrower.name", "张三");
    ADD(&l, "loan.drawdown", "note_no", "1");
    BALANCE(&l, "2026-12-31", "150000.00", "balance.interest", "900.00", "overdue_days", "0");
    calculate(&l);
    assert_int_equal(l.result.default_status, LOAN_IN_ORDER);
}

static void an_old_first_overdue_day_beside_zero_days_needs_more_interest(void **)
{
    LOAN(l, SHEET);
    owe_interest_beside_zero_days(&l, "900.00", "overdue_since", "2026-12-15");
    assert_true(l.result.default_status == LOAN_IN_DEFAULT && !FOUND(&l, BOOKS_ACCRUED));
    owe_interest_beside_zero_days(&l, "15580.00", "overdue_since", "2026-01-21");
    assert_true(l.result.default_status == LOAN_IN_DEFAULT && !FOUND(&l, BOOKS_ACCRUED));
    owe_interest_beside_zero_days(&l, "900.00", "overdue_since", "2026-01-21");
    assert_true(l.result.default_status == LOAN_IN_DEFAULT && FOUND(&l, BOOKS_ACCRUED));
}

static void a_first_overdue_day_alone_shows_and_dates_the_default(void **)
{
    LOAN(l, SHEET);
    lend_in_instalments(&l);
    BALANCE(&l, "2026-12-31", "441806.52", "balance.interest", "0.00", "overdue_since",
            "2026-12-15");
    calculate(&l);
    assert_int_equal(l.result.default_status, LOAN_IN_DEFAULT);
    assert_true(l.result.notes->books->is_default_day_known);
    assert_int_equal(day_of_event(&l, EVENT_MISSED), DAY(2026, 12, 15));
}

static void the_complaint_counts_through_a_later_acceleration(void **)
{
    LOAN(l, SHEET);
    lend_in_instalments(&l);
    BALANCE(&l, "2026-12-31", "360000.00", "balance.interest", "7690.11");
    ADD(&l, "loan.notice", "occurred_on", "2027-01-03", "notice_kind", "宣布提前到期", "delivery",
        "已送达");
    calculate(&l);
    assert_int_equal(count_stops_and_reminders(&l), 0);
    const struct loan_sums claimed = claim_of_complaint(&l, (struct date){2027, 1, 4});
    assert_int_equal(claimed.interest, 769011 + 2 * 7200);
    assert_int_equal(claimed.penalty, 10800);
}

static void books_cannot_make_a_running_loan_due(void **)
{
    LOAN(l, SHEET);
    lend_in_instalments(&l);
    BALANCE(&l, "2026-12-31", "430000.00", "balance.interest", "100.00", "balance.overdue",
            "430000.00");
    assert_int_equal(calculate(&l), 43010000 + 5 * 8600);
    assert_true(FOUND(&l, NOT_DUE) && !FOUND(&l, BOOKS_ACCRUED) &&
                l.result.notes->books->is_estimate);
}

static bool is_acceleration_doubted(const char *day, const char *field, const char *value,
                                    const char *paid)
{
    LOAN(l, SHEET);
    lend_in_instalments(&l);
    BALANCE(&l, "2026-11-30", "430000.00", "balance.interest", "9000.00", field, value);
    ADD(&l, "loan.notice", "occurred_on", day, "notice_kind", "宣布提前到期", "delivery", "已送达");
    REPAY(&l, "2026-12-05", "unsplit", paid);
    calculate(&l);
    return FOUND(&l, CALLED_WITHOUT_ARREARS);
}

static void an_acceleration_needs_arrears(void **)
{
    assert_false(is_acceleration_doubted("2026-10-01", "overdue_since", "2026-08-15", "9000.00"));
    assert_true(is_acceleration_doubted("2026-10-01", "overdue_since", "2026-11-15", "5.00"));
    assert_false(is_acceleration_doubted("2026-10-01", "overdue_days", "0", "5.00"));
    assert_false(is_acceleration_doubted("2026-12-20", "overdue_days", "90", "5.00"));
    assert_true(is_acceleration_doubted("2026-12-20", "overdue_days", "90", "9000.00"));
    LOAN(l, SHEET);
    lend_in_instalments(&l);
    BALANCE(&l, "2026-11-30", "430000.00", "balance.interest", "1400.00", "overdue_days", "0");
    ADD(&l, "loan.notice", "occurred_on", "2026-10-01", "notice_kind", "宣布提前到期", "delivery",
        "已送达");
    calculate(&l);
    assert_true(FOUND(&l, CALLED_WITHOUT_ARREARS));
}

static void arrears_that_were_paid_since_prove_no_default(void **)
{
    LOAN(l, SHEET);
    lend_in_instalments(&l);
    BALANCE(&l, "2026-11-30", "430000.00", "balance.interest", "2700.00", "overdue_days", "5");
    REPAY(&l, "2026-12-04", "unsplit", "100.00");
    calculate(&l);
    assert_false(FOUND(&l, BOOKS_ACCRUED));
    REPAY(&l, "2026-12-05", "unsplit", "102600.00");
    calculate(&l);
    assert_true(FOUND(&l, BOOKS_ACCRUED) && l.result.default_status == LOAN_IN_DEFAULT);
}

static void only_a_loan_repaid_at_its_end_defaults_at_maturity(void **)
{
    LOAN(at_end, SHEET);
    LOAN(in_parts, SHEET);
    lend_matured_loan(&at_end);
    lend(&in_parts, "200000.00", "2026-04-14", "等额本息");
    BALANCE(&in_parts, "2026-12-31", "190000.00", "balance.interest", "0.00");
    calculate(&at_end);
    calculate(&in_parts);
    assert_true(at_end.result.notes->books->is_default_day_known);
    assert_false(in_parts.result.notes->books->is_default_day_known);
    assert_int_equal(day_of_event(&in_parts, EVENT_MISSED), DAY(2025, 4, 16));
}

/* --- a newer balance -------------------------------------------------------------------------- */

static unsigned changes_after_newer_balance(struct sample_loan *l, const char *principal,
                                            const char *penalty, const char *is_complete)
{
    const struct loan_claim_saved_with_draft_suit suit = {{2027, 1, 6},
                                                          .claimed = {15000000, .penalty = 810000}};
    struct loan_changes_since_suit_draft          since;
    const char                                   *why;
    l->basis = (struct loan_basis){LOAN_BASIS_OF_SUIT, BYTES_LIT("2026-12-31#1"),
                                   (int32_t)DAY(2027, 1, 1)};
    l->day = (struct date){2027, 2, 2};
    BALANCE(l, "2027-01-31", principal, "balance.interest", "0.00", "balance.penalty", penalty,
            "interest_complete", is_complete);
    calculate(l);
    const struct loan_calc_input q = input_of(l);
    assert_ok(loan_find_changes_since_suit_was_drafted(&q, &l->result, &suit, &since, &why));
    l->n--;
    return since.change_kinds;
}

static unsigned changes_of_suit_with_reason(const char *principal, const char *interest,
                                            enum screening_finding_code code)
{
    LOAN(l, CORE);
    lend(&l, "36000.00", "2025-04-25", "利随本清");
    BALANCE(&l, "2026-12-31", principal, "balance.interest", interest);
    l.basis.rule = LOAN_BASIS_RECORDS;
    calculate(&l);
    const struct screening_result_in_draft_suit answered = {
        bytes_str(screening_finding_definition_of(code)->code), BYTES_LIT("1"), 1,
        &l.records[l.n - 1].event_id};
    const struct loan_claim_saved_with_draft_suit suit = {l.day, l.result.records_digest,
                                                          .claimed = l.result.claimed,
                                                          .findings_n = 1, .findings = &answered};
    l.basis = (struct loan_basis){LOAN_BASIS_OF_SUIT, .cutoff = (int32_t)DAY(2027, 1, 6)};
    calculate(&l);
    const struct loan_calc_input         q = input_of(&l);
    struct loan_changes_since_suit_draft since;
    const char                          *why;
    assert_ok(loan_find_changes_since_suit_was_drafted(&q, &l.result, &suit, &since, &why));
    return since.change_kinds;
}

static void an_old_draft_that_claims_repaid_principal_is_outdated(void **)
{
    assert_int_equal(changes_of_suit_with_reason("30000.00", "900.00", SCREENING_LOAN_BALANCE),
                     LOAN_CHANGE_AMOUNTS);
    assert_int_equal(changes_of_suit_with_reason("36000.00", "9.00", SCREENING_LOAN_BOOKS_LESS), 0);
}

static void a_newer_balance_changes_a_suit_only_by_unexplained_money(void **)
{
    LOAN(l, SHEET);
    lend_matured_loan(&l);
    assert_int_equal(changes_after_newer_balance(&l, "150000.00", "9270.00", "是"), 0);
    assert_int_equal(l.result.notes->books->balance.day, DAY(2026, 12, 31));
    assert_int_equal(changes_after_newer_balance(&l, "150000.00", "9900.00", "是"), 0);
    assert_int_equal(changes_after_newer_balance(&l, "150000.00", "7875.00", "否"), 0);
    assert_int_equal(changes_after_newer_balance(&l, "150000.00", "7875.00", "是"), 0);
    assert_int_equal(changes_after_newer_balance(&l, "149999.00", "7875.00", "是"), 0);
    assert_int_equal(changes_after_newer_balance(&l, "150000.00", "7000.00", "否"),
                     LOAN_CHANGE_REPAID);
    assert_int_equal(changes_after_newer_balance(&l, "160000.00", "9270.00", "否"),
                     LOAN_CHANGE_AMOUNTS);
    assert_int_equal(changes_after_newer_balance(&l, "149000.00", "9270.00", "否"),
                     LOAN_CHANGE_REPAID);
    assert_int_equal(changes_after_newer_balance(&l, "140000.00", "0.00", "是"),
                     LOAN_CHANGE_REPAID);
    assert_int_equal(loan_sums_total(claim_of_complaint(&l, (struct date){2027, 2, 1})), 14000000);
}

/* Returns the debt at the end of January, after payments on the 10th and the 20th. */
static int64_t debt_after_january(const char *first, const char *second, const char *principal,
                                  const char *penalty, enum balance_verdict verdict)
{
    LOAN(l, SHEET);
    lend_matured_loan(&l);
    l.day = (struct date){2027, 2, 1};
    BALANCE(&l, "2027-01-31", principal, "balance.interest", "0.00", "balance.penalty", penalty,
            "interest_complete", "是");
    if (first != NULL) REPAY(&l, "2027-01-10", "unsplit", first);
    if (second != NULL) REPAY(&l, "2027-01-20", "unsplit", second);
    const int64_t debt = calculate(&l);
    assert_int_equal(l.result.notes->balances.all[1].verdict, verdict);
    return debt;
}

static void the_debt_runs_on_from_the_last_balance_that_counts(void **)
{
    static const struct {
        const char          *first, *second, *principal, *penalty;
        enum balance_verdict verdict;
        int64_t              debt;
    } examples[] = {
        {NULL, NULL, "150000.00", "7875.00", BALANCE_IS_ROUTINE, 15787500},
        {"10000.00", NULL, "150000.00", "9270.00", BALANCE_LAGS, 14925865},
        {"10000.00", NULL, "148280.00", "978.65", BALANCE_IS_ROUTINE, 14925865},
        {"10000.00", NULL, "140000.00", "9204.00", BALANCE_IS_ROUTINE, 14920400},
        {"10000.00", "2000.00", "150000.00", "7270.00", BALANCE_LAGS, 14725305},
        {"2000.00", NULL, "150000.00", "7875.00", BALANCE_LAGS, 15727000},
        {"1000.00", NULL, "150000.00", "9270.00", BALANCE_LAGS, 15827000},
        {NULL, NULL, "140000.00", "0.00", BALANCE_FELL, 14000000},
        {NULL, NULL, "0.00", "0.00", BALANCE_IS_ZERO, 0},
    };
    for (size_t i = 0; i < COUNT_OF(examples); i++)
        assert_int_equal(debt_after_january(examples[i].first, examples[i].second,
                                            examples[i].principal, examples[i].penalty,
                                            examples[i].verdict),
                         examples[i].debt);
}

static void a_suit_claims_no_more_principal_than_the_newest_balance(void **)
{
    LOAN(l, SHEET);
    lend_matured_loan(&l);
    REPAY(&l, "2027-01-10", "unsplit", "10000.00");
    assert_int_equal(changes_after_newer_balance(&l, "148280.00", "978.65", "是"),
                     LOAN_CHANGE_REPAID);
    assert_int_equal(l.result.notes->books->departure, DEPARTURE_NONE);
    changes_after_newer_balance(&l, "140000.00", "9204.00", "是");
    assert_int_equal(l.result.notes->books->departure, DEPARTURE_LESS_PRINCIPAL);
    assert_int_equal(l.result.claimed.principal, 14000000);
}

static void a_lagging_balance_with_less_principal_stops_a_new_claim(void **)
{
    LOAN(l, SHEET);
    lend_matured_loan(&l);
    l.day = (struct date){2027, 2, 1};
    REPAY(&l, "2027-01-10", "unsplit", "3000.00");
    REPAY(&l, "2027-01-30", "unsplit", "5000.00");
    BALANCE(&l, "2027-01-31", "147000.00", "balance.interest", "9250.00");
    calculate(&l);
    assert_true(FOUND(&l, BOOKS_SPLIT));
    l.n -= 3;
    REPAY(&l, "2027-01-10", "principal", "3000.00");
    REPAY(&l, "2027-01-30", "unsplit", "5000.00");
    BALANCE(&l, "2027-01-31", "147000.00", "balance.interest", "9250.00");
    calculate(&l);
    assert_int_equal(count_stops_and_reminders(&l), 0);
}

/* --- interest that includes its missing parts ------------------------------------------------- */

static void complete_interest_includes_a_missing_penalty(void **)
{
    LOAN(l, SHEET);
    lend_matured_loan(&l);
    l.day = (struct date){2027, 2, 1};
    BALANCE(&l, "2027-01-31", "150000.00", "balance.interest", "4000.00");
    assert_int_equal(calculate(&l), 15927000);
    l.n--;
    BALANCE(&l, "2027-01-31", "150000.00", "balance.interest", "4000.00", "interest_complete",
            "是");
    assert_int_equal(calculate(&l), 15400000);
    assert_int_equal(l.result.notes->balances.all[1].verdict, BALANCE_FELL);
}

/* --- calculating as the books do -------------------------------------------------------------- */

/* It bears 72.00 a day, or 108.00 once it is due. Nothing is paid. */
static void lend_without_compounding(struct sample_loan *l, const char *end, const char *allocation)
{
    ADD(l, "loan.contract", "occurred_on", "2026-08-15", "amount", "360000.00", "rate", "7.2",
        "term.start", "2026-08-15", "term.end", end, "penalty_rate", "10.8", "day_base", "360",
        "compound_rule", "不计收", "rest_days", "不顺延", "allocation", allocation);
    ADD(l, "loan.drawdown", "note_no", "1", "amount", "360000.00", "rate", "7.2", "occurred_on",
        "2026-08-15", "term.end", end, "repayment_method", "按月付息到期还本", "interest_day",
        "15");
}

/* The books have posted 153 days of interest. The claim has 158 days up to the service. */
static void declare_due(struct sample_loan *l, const char *allocation)
{
    lend_without_compounding(l, "2027-08-15", allocation);
    l->served.day = (int32_t)DAY(2027, 1, 20);
    l->day = (struct date){2027, 2, 13};
    BALANCE(l, "2027-01-31", "360000.00", "balance.interest", "11016.00");
}

/* Calculates the loan, and its suit on the records, which must agree. */
static struct loan_sums debt_on_records(struct sample_loan *l)
{
    l->basis = (struct loan_basis){LOAN_BASIS_OF_SUIT, .cutoff = (int32_t)DAY(2027, 1, 6)};
    const int64_t of_suit = calculate(l);
    assert_null(l->result.notes->books);
    assert_int_equal(count_stops_and_reminders(l), 0);
    l->basis = (struct loan_basis){0};
    assert_int_equal(calculate(l), of_suit);
    assert_null(l->result.notes->books);
    assert_false(FOUND(l, BALANCE) || FOUND(l, BOOKS_LESS));
    return l->result.claimed;
}

static void books_that_know_of_no_complaint_leave_a_note_on_its_records(void **)
{
    LOAN(l, CORE);
    declare_due(&l, "逾期90天后先本后息");
    assert_int_equal(loan_sums_total(debt_on_records(&l)), 36000000 + 158 * 7200 + 24 * 10800);
    REPAY(&l, "2027-02-12", "principal", "8984.00", "interest", "11016.00", "penalty", "0",
          "balance", "351016.00");
    assert_int_equal(debt_on_records(&l).principal, 34000000);
}

static void a_repayment_after_the_service_keeps_the_principal_that_it_states(void **)
{
    LOAN(l, CORE);
    declare_due(&l, "费用利息本金");
    REPAY(&l, "2027-02-12", "principal", "10000.00", "interest", "11016.00", "penalty", "0");
    const struct loan_sums owed = debt_on_records(&l);
    assert_int_equal(owed.principal, 35000000);
    assert_int_equal(loan_sums_total(owed), 35000000 + 5 * 7200 + 23 * 10800 + 10500);
    l.day = (struct date){2027, 3, 1};
    BALANCE(&l, "2027-02-28", "350000.00", "balance.interest", "2226.00");
    assert_int_equal(loan_sums_total(debt_on_records(&l)), loan_sums_total(owed) + 16 * 10500);
}

static void a_missing_repayment_still_moves_such_a_note_to_the_books(void **)
{
    LOAN(l, CORE);
    declare_due(&l, "费用利息本金");
    l.day = (struct date){2027, 3, 1};
    BALANCE(&l, "2027-02-28", "360000.00", "balance.interest", "8248.00");
    assert_int_equal(calculate(&l), 36824800);
    assert_true(FOUND(&l, BOOKS_LESS));
}

/* The note matured on 2026-11-15, with 92 days of interest. */
static bool is_on_records_with_penalty(const char *penalty, const char *is_complete)
{
    LOAN(l, CORE);
    lend_without_compounding(&l, "2026-11-15", "费用利息本金");
    BALANCE(&l, "2026-12-31", "360000.00", "balance.interest", "6624.00", "balance.penalty",
            penalty, "interest_complete", is_complete);
    calculate(&l);
    return l.result.notes->books == NULL;
}

static void books_may_post_penalty_interest_only_on_the_interest_day(void **)
{
    assert_true(is_on_records_with_penalty("5076.00", "是")); /* 47 days */
    assert_true(is_on_records_with_penalty("3240.00", "否")); /* 30 days, to 15 December */
    assert_false(is_on_records_with_penalty("3240.00", "是"));
    assert_false(is_on_records_with_penalty("4100.00", "否"));
    assert_false(is_on_records_with_penalty("2000.00", "否"));
}

static void complete_interest_is_compared_with_all_that_the_records_give(void **)
{
    LOAN(l, CORE);
    lend_without_compounding(&l, "2026-11-15", "费用利息本金");
    BALANCE(&l, "2026-12-31", "360000.00", "balance.interest", "6624.00");
    calculate(&l);
    assert_null(l.result.notes->books);
    l.n--;
    BALANCE(&l, "2026-12-31", "360000.00", "balance.interest", "6624.00", "interest_complete",
            "是");
    assert_int_equal(calculate(&l), 36662400 + 5 * 10800);
}

/* The repayment pays 46 days of penalty interest, of which the last balance had posted none. */
static enum balance_verdict verdict_after_unposted_interest(const char *interest)
{
    LOAN(l, CORE);
    lend_without_compounding(&l, "2026-11-15", "费用利息本金");
    BALANCE(&l, "2026-11-30", "360000.00", "balance.interest", "6624.00", "balance.penalty", "0");
    REPAY(&l, "2026-12-31", "principal", "0", "interest", "6624.00", "penalty", "4968.00");
    BALANCE(&l, "2026-12-31", "360000.00", "balance.interest", interest, "balance.penalty", "0");
    calculate(&l);
    return l.result.notes->balances.all[1].verdict;
}

static void a_balance_that_equals_the_records_does_not_lag(void **)
{
    assert_int_equal(verdict_after_unposted_interest("0.00"), BALANCE_IS_ROUTINE);
    assert_int_equal(verdict_after_unposted_interest("6624.00"), BALANCE_LAGS);
}

/* --- a balance in place of its history -------------------------------------------------------- */

static uint64_t seed = 20270106;
static int64_t  random_below(int64_t n)
{
    seed = seed * 6364136223846793005u + 1442695040888963407u;
    return (int64_t)((seed >> 33) % (uint64_t)n);
}

struct text {
    char text[FEN_TEXT_SIZE];
};
static struct text yuan(int64_t amount)
{
    struct text t;
    char        room[FEN_TEXT_SIZE];
    (void)snprintf(t.text, sizeof t.text, "%s", fen_format_as_yuan(amount, room));
    return t;
}

static struct text day_text(int64_t day)
{
    struct text t;
    date_encode(date_of_days(day), t.text);
    return t;
}

/* Adds a plan of equal parts of principal at 7.2 %, of which the first `paid_n` were paid. */
static void add_history(struct sample_loan *l, int64_t drawn, int parts, int paid_n, bool is_at_end)
{
    int64_t left = drawn, from = DAY(2025, 4, 15);
    for (int i = 1; i <= parts; i++) {
        const int64_t due = DAY(2025 + (3 + i) / 12, (3 + i) % 12 + 1, 15);
        const int64_t principal = i == parts ? left : is_at_end ? 0 : drawn / parts;
        const int64_t interest = (left * (due - from) + 2500) / 5000;
        ADD(l, "loan.repayment_plan", "note_no", "1", "due_date", day_text(due).text, "principal",
            yuan(principal).text, "interest", yuan(interest).text);
        if (i <= paid_n)
            REPAY(l, day_text(due).text, "principal", yuan(principal).text, "interest",
                  yuan(interest).text);
        left -= principal;
        from = due;
    }
}

static void add_same_later_event(struct sample_loan *a, struct sample_loan *b, int64_t day,
                                 int64_t paid)
{
    struct sample_loan *const both[] = {a, b};
    for (size_t i = 0; i < COUNT_OF(both); i++)
        if (paid > 0) REPAY(both[i], day_text(day).text, "unsplit", yuan(paid).text);
        else
            ADD(both[i], "loan.notice", "occurred_on", day_text(day).text, "notice_kind",
                "宣布提前到期", "delivery", "已送达");
}

/* Returns whether the loan was wholly due on the balance's day. */
static bool compare_random_loan_with_its_balance(void)
{
    LOAN(history, SHEET);
    LOAN(books, SHEET);
    const int     parts = 3 + (int)random_below(22), paid_n = (int)random_below(parts);
    const bool    is_at_end = random_below(2) == 0;
    const int64_t drawn = 5000000 + random_below(50000000);
    const int64_t end = DAY(2025 + (3 + parts) / 12, (3 + parts) % 12 + 1, 15);
    const int64_t missed = DAY(2025 + (4 + paid_n) / 12, (4 + paid_n) % 12 + 1, 15) + 10;
    const int64_t day = missed + random_below(400);
    lend(&history, yuan(drawn).text, day_text(end).text,
         is_at_end ? "按月付息到期还本" : "等额本金");
    lend(&books, yuan(drawn).text, day_text(end).text, is_at_end ? "按月付息到期还本" : "等额本金");
    add_history(&history, drawn, parts, paid_n, is_at_end);
    if (random_below(3) == 0) add_same_later_event(&history, &books, missed + random_below(300), 0);
    history.day = date_of_days(day + 1);
    calculate(&history);
    const struct loan_note *n = history.result.notes;
    const struct loan_sums  owed = n->claimed;
    const bool              is_all_due = loan_note_all_due_day(n) <= day;
    int64_t                 overdue = 0;
    for (size_t i = 0; i < n->claim_input.schedule_n; i++)
        if (date_to_days(n->claim_input.schedule[i].due) <= day)
            overdue += money_fen(n->claim_input.schedule[i].principal);
    BALANCE(&books, day_text(day).text, yuan(owed.principal).text, "balance.interest",
            yuan(owed.interest).text, "balance.penalty", yuan(owed.penalty).text,
            "balance.compound", yuan(owed.compound).text, "balance.overdue", yuan(overdue).text,
            "overdue_since", day_text(n->overdue_since).text, "interest_complete", "是");
    /* The payment is too small to end the default. */
    if (random_below(2) == 0)
        add_same_later_event(&history, &books, day + 1 + random_below(90),
                             1 + random_below(is_all_due ? owed.principal / 2 : owed.interest / 4));
    for (int64_t later = day + 1; later < day + 500; later += 1 + random_below(60)) {
        enum { ROUNDING_FEN = 15 };
        history.day = books.day = date_of_days(later);
        const int64_t more = calculate(&books) - calculate(&history);
        if (more > ROUNDING_FEN || (is_all_due && more < -ROUNDING_FEN))
            fail_msg("seed %llu: %lld fen more after %lld days", (unsigned long long)seed,
                     (long long)more, (long long)(later - day));
    }
    return is_all_due;
}

static void a_balance_gives_its_historys_debt_or_less(void **)
{
    enum { LOANS = 600 };
    int all_due_n = 0;
    for (int i = 0; i < LOANS; i++) all_due_n += compare_random_loan_with_its_balance();
    assert_in_range(all_due_n, LOANS / 5, LOANS - LOANS / 5);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_complaint_claims_the_books_and_the_list_counts_on),
        cmocka_unit_test(an_unsplit_repayment_follows_the_contracts_order),
        cmocka_unit_test(a_split_repayment_keeps_its_split),
        cmocka_unit_test(a_balance_of_today_includes_todays_repayment),
        cmocka_unit_test(only_separate_contract_interest_compounds),
        cmocka_unit_test(impossible_books_stop_the_suit),
        cmocka_unit_test(a_later_repayment_that_states_less_principal_stops_the_suit),
        cmocka_unit_test(a_source_systems_note_keeps_its_stop_until_the_books_are_chosen),
        cmocka_unit_test(records_that_explain_their_balance_stay_the_basis),
        cmocka_unit_test(
            a_typed_balance_yields_to_a_source_systems_and_none_counts_after_a_write_off),
        cmocka_unit_test(a_note_without_a_rate_is_listed_and_stands_still),
        cmocka_unit_test(a_running_loan_with_unpaid_interest_is_listed_and_can_be_declared_due),
        cmocka_unit_test(one_periods_interest_proves_no_default),
        cmocka_unit_test(the_complaint_counts_through_a_later_acceleration),
        cmocka_unit_test(an_old_draft_that_claims_repaid_principal_is_outdated),
        cmocka_unit_test(a_newer_balance_changes_a_suit_only_by_unexplained_money),
        cmocka_unit_test(the_debt_runs_on_from_the_last_balance_that_counts),
        cmocka_unit_test(a_suit_claims_no_more_principal_than_the_newest_balance),
        cmocka_unit_test(a_lagging_balance_with_less_principal_stops_a_new_claim),
        cmocka_unit_test(a_later_principal_alone_is_only_compared),
        cmocka_unit_test(a_suit_on_the_records_is_stopped_by_a_lower_principal_alone),
        cmocka_unit_test(a_sheet_without_interest_or_history_claims_none),
        cmocka_unit_test(no_part_of_a_split_repayment_vanishes),
        cmocka_unit_test(impossible_arrears_stop_the_suit),
        cmocka_unit_test(a_principal_after_a_write_off_is_not_compared),
        cmocka_unit_test(twin_repayments_matter_only_after_the_balance),
        cmocka_unit_test(a_plan_that_fits_no_rate_cannot_be_the_basis),
        cmocka_unit_test(a_default_that_only_the_books_show_is_claimed_on_them),
        cmocka_unit_test(zero_overdue_days_do_not_overrule_more_than_a_periods_interest),
        cmocka_unit_test(zero_overdue_days_hold_while_the_rate_is_unknown),
        cmocka_unit_test(an_old_first_overdue_day_beside_zero_days_needs_more_interest),
        cmocka_unit_test(a_first_overdue_day_alone_shows_and_dates_the_default),
        cmocka_unit_test(books_cannot_make_a_running_loan_due),
        cmocka_unit_test(an_acceleration_needs_arrears),
        cmocka_unit_test(arrears_that_were_paid_since_prove_no_default),
        cmocka_unit_test(only_a_loan_repaid_at_its_end_defaults_at_maturity),
        cmocka_unit_test(complete_interest_includes_a_missing_penalty),
        cmocka_unit_test(books_that_know_of_no_complaint_leave_a_note_on_its_records),
        cmocka_unit_test(a_repayment_after_the_service_keeps_the_principal_that_it_states),
        cmocka_unit_test(a_missing_repayment_still_moves_such_a_note_to_the_books),
        cmocka_unit_test(books_may_post_penalty_interest_only_on_the_interest_day),
        cmocka_unit_test(complete_interest_is_compared_with_all_that_the_records_give),
        cmocka_unit_test(a_balance_that_equals_the_records_does_not_lag),
        cmocka_unit_test(a_balance_gives_its_historys_debt_or_less),
    };
    RUN_TESTS(tests);
}

/* From repayments and entered money to the receipts of a loan's suits. The note of 100,000.00 bears
 * 10.00 of interest a day, of which 940.00 were due on 3 June 2024. */
#include "app/litigation/history/cache/loan_history_json.h"

#include "app/litigation/judged_fixture.h"
#include "app/loan/repayment_allocation.h"

/* Each receipt is a line "suit day principal interest costs excess unsplit", in fen. The history
 * goes through the cache's form, as it does for the reports. */
static void assert_receipts(struct judged_desk *d, const char *expected)
{
    DEFER(loan_history_free) struct loan_history *h = NULL;
    char                                          text[1024] = "";
    read_debt(d);
    DEFER(json_unref) json_t *kept = loan_history_encode(d->history);
    assert_ok(loan_history_decode(kept, &h));
    POOL_EACH(suit, h->suits)
        POOL_EACH(r, suit->receipts)
            (void)snprintf(
                text + strlen(text), sizeof text - strlen(text), "%s %s %lld %lld %lld %lld %lld\n",
                suit->reference, iso_date_text_of(r->on).text + strlen("2025-"),
                (long long)r->parts.principal, (long long)r->parts.interest,
                (long long)r->parts.costs, (long long)r->parts.excess, (long long)r->parts.unsplit);
    assert_string_equal(text, expected);
}

static void add_second_suit(const struct judged_desk *d, const char *status)
{
    const struct litigation_context l = litigation_of(d);
    DEFER(json_unref) json_t       *text = json_of_quoted(SUIT);
    DEFER(sued_fini) struct sued    x = {d->sued.loan,
                                         {.reference = "T",
                                          .state = SUIT_APPROVED,
                                          .version = 1,
                                          .matter_id = d->sued.suit.matter_id,
                                          .drafted_by = d->sued.suit.drafted_by}};
    assert_ok(
        suit_content_encrypt(l.bank, l.db, &(struct suit_stored_content){.suit = text}, &x.suit));
    assert_ok(db_begin(l.db));
    assert_ok(suit_add(l.db, &x.suit));
    assert_ok(db_commit(l.db));
    add_filing(&x, "T", "{'subject':['JJ-1']," BOTH "}", status);
}

/* The penalty is 15.00 a day, and 38.35 of compound interest have accrued by 2 March. The split
 * stays the same after the last repayment has ended the default. */
static void before_a_judgment_the_contract_splits_whatever_the_books_say(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-04-20", DOCKET(ACCEPTED));
    record_repayment(d.sued.loan, "2025-03-02", "0.00", "940.00", "");
    record_repayment(d.sued.loan, "2025-04-01", "1000.00", "0.00", "");
    record_repayment(d.sued.loan, "2025-04-03", "300.00", "0.00", ",'transaction_no':'T1'");
    record_repayment(d.sued.loan, "2025-04-04", "300.00", "0.00", ",'reverses':'T1'");
    record_repayment(d.sued.loan, "2025-04-20", "50000.00", "0.00", "");
    assert_receipts(&d, "S 04-01 0 100000 0 0 0\nS 04-20 4614665 385335 0 0 0\n");
    d.today = "2025-06-01";
    record_repayment(d.sued.loan, "2025-05-01", "49000.00", "6000.00", "");
    assert_receipts(&d, "S 04-01 0 100000 0 0 0\nS 04-20 4614665 385335 0 0 0\n"
                        "S 05-01 5385335 8886 0 105779 0\n");
}

#define VALUE(name, text) {BYTES_LIT(name), BYTES_LIT(text)}
#define RECORD_OF(name, list)                                                                      \
    {.event_id = BYTES_LIT(name),                                                                  \
     .kind = BYTES_LIT(name),                                                                      \
     .fields_n = COUNT_OF(list),                                                                   \
     .fields = (list)}

/* A complaint has made the note due, with over 12,000 of interest. The books put 12,000 on the
 * principal, and the claim follows them. */
static struct repayment_allocation split_after_service(bool has_balance)
{
    struct loan_field_name_and_value contract[] = {VALUE("occurred_on", "2026-08-15"),
                                                   VALUE("amount", "360000.00"),
                                                   VALUE("rate", "7.2"),
                                                   VALUE("term.start", "2026-08-15"),
                                                   VALUE("term.end", "2027-08-15"),
                                                   VALUE("penalty_rate", "10.8"),
                                                   VALUE("day_base", "360"),
                                                   VALUE("compound_rule", "不计收"),
                                                   VALUE("allocation", "费用利息本金")},
                                     drawdown[] = {VALUE("note_no", "1"),
                                                   VALUE("amount", "360000.00"),
                                                   VALUE("rate", "7.2"),
                                                   VALUE("occurred_on", "2026-08-15"),
                                                   VALUE("term.end", "2027-08-15"),
                                                   VALUE("repayment_method", "按月付息到期还本"),
                                                   VALUE("interest_day", "15")},
                                     repayment[] = {VALUE("note_no", "1"),
                                                    VALUE("occurred_on", "2027-02-12"),
                                                    VALUE("principal", "12000.00"),
                                                    VALUE("interest", "0"), VALUE("penalty", "0")},
                                     balance[] = {VALUE("note_no", "1"),
                                                  VALUE("occurred_on", "2027-01-31"),
                                                  VALUE("balance", "360000.00"),
                                                  VALUE("balance.interest", "11016.00")};
    struct loan_record               records[] = {
        RECORD_OF("loan.contract", contract), RECORD_OF("loan.drawdown", drawdown),
        RECORD_OF("loan.repayment", repayment), RECORD_OF("loan.balance", balance)};
    struct served_complaint served = {.day = (int32_t)date_to_days((struct date){2027, 1, 20})};
    const struct loan_calc_input input = {{2027, 2, 13},
                                          .records_n = COUNT_OF(records) - !has_balance,
                                          .records = records,
                                          .served_complaints = {&served, 1}};
    DEFER(buf_fini) struct buf   memory = {0};
    struct loan_calc_result      result = {0};
    struct repayment_allocation  splits[COUNT_OF(records)] = {0};
    const char                  *why;
    assert_ok(loan_calculate_claim(&input, &memory, &result, &why));
    assert_int_equal(result.claimed.principal, 34800000);
    assert_ok(repayment_split_all_recorded_payments(&input, &result, 0, splits));
    return splits[2];
}

static void after_the_service_the_contract_splits_unless_a_balance_has_come(void **)
{
    assert_int_equal(split_after_service(true).principal, 1200000);
    assert_int_equal(split_after_service(false).interest, 1200000);
}

static void a_waiver_is_no_cash_and_keeps_its_own_share(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-04-20", DOCKET(ACCEPTED));
    record_repayment(d.sued.loan, "2025-04-01", "20000.00", "0.00", "");
    record_repayment(d.sued.loan, "2025-04-01", "0.00", "9000.00", ",'channel':'减免'");
    assert_receipts(&d, "S 04-01 2000000 0 0 0 0\n");
}

/* The judgment gives a fee of 2,460.00, costs of 3,000.00 and interest of 4,980.00. */
static void under_a_judgment_money_counts_once_and_pays_costs_first(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-08-20", DOCKET(JUDGED));
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-07-31','amount':'50000','voucher_no':'T1','way':'法院执行款'}");
    assert_receipts(&d, "S 07-31 0 0 0 0 5000000\n");
    take_step(&d, enter_judgment, "{'runs':'不再计息','days':'1200'}");
    record_repayment(d.sued.loan, "2025-08-04", "44000.00", "540.00", ",'transaction_no':'T1'");
    assert_receipts(&d, "S 07-31 3956000 498000 546000 0 0\n");
    record_repayment(d.sued.loan, "2025-04-01", "1000.00", "0.00", "");
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-08-20','amount':'60000','way':'法院执行款'}");
    assert_receipts(&d, "S 07-31 4056000 498000 446000 0 0\nS 08-20 5944000 0 0 56000 0\n"
                        "S 04-01 0 0 100000 0 0\n");
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'别的案子的'}");
    assert_receipts(&d, "S 07-31 4056000 498000 446000 0 0\nS 04-01 0 0 100000 0 0\n");
}

static void seized_money_is_applied_first_and_dated_when_it_arrives(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-08-20", DOCKET(JUDGED));
    take_step(&d, enter_judgment, "{'runs':'不再计息','days':'1200'}");
    record_repayment(d.sued.loan, "2025-07-01", "1000.00", "0.00", ",'channel':'手机银行'");
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-08-01','seized_on':'2025-06-20','amount':'5460','way':'法院执行款'}");
    assert_receipts(&d, "S 08-01 0 0 546000 0 0\nS 07-01 0 100000 0 0 0\n");
}

static void entered_money_stays_when_the_judgment_is_gone(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-08-20", DOCKET(JUDGED));
    take_step(&d, enter_judgment, "{" AS_STATED "}");
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-07-31','amount':'800','voucher_no':'T1','way':'法院执行款'}");
    record_repayment(d.sued.loan, "2025-08-04", "500.00", "0.00", ",'transaction_no':'T1'");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(ACCEPTED));
    assert_receipts(&d, "S 07-31 0 50000 0 0 30000\n");
}

static void a_repayment_counts_for_one_of_two_suits(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(
        state, "2025-08-20", STATUS("withdrawn", "03-03", ENTRY("withdrawn", "04-10", "")));
    add_second_suit(&d, STATUS("accepted", "06-01", ENTRY("accepted", "06-02", "")));
    record_repayment(d.sued.loan, "2025-05-01", "100.00", "0.00", "");
    record_repayment(d.sued.loan, "2025-06-01", "200.00", "0.00", "");
    assert_receipts(&d, "S 05-01 0 10000 0 0 0\nT 06-01 0 20000 0 0 0\n");
}

static void cash_before_the_suit_and_after_a_write_off_is_told_apart(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-08-20", DOCKET(JUDGED));
    take_step(&d, enter_judgment, "{" AS_STATED "}");
    record_repayment(d.sued.loan, "2024-06-03", "0.00", "40.00", "");
    record_repayment(d.sued.loan, "2025-01-06", "0.00", "900.00", "");
    record_repayment(d.sued.loan, "2025-01-07", "50.00", "0.00", ",'channel':'减免'");
    record_repayment(d.sued.loan, "2025-06-30", "100.00", "0.00", "");
    record_on(d.sued.loan, "2025-07-01", "loan.status", "'status':'核销'");
    record_repayment(d.sued.loan, "2025-07-01", "200.00", "0.00", "");
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-08-15','amount':'800','way':'法院执行款'}");
    read_debt(&d);
    assert_int_equal(d.history->unsued_receipts.n, 1);
    assert_int_equal(d.history->unsued_receipts.all->parts.interest, 90000);
    assert_int_equal(d.history->suits.all->receipts.n, 3);
    POOL_EACH(r, d.history->suits.all->receipts)
        assert_int_equal(r->is_written_off, r->on.month > 6);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(before_a_judgment_the_contract_splits_whatever_the_books_say),
        cmocka_unit_test(after_the_service_the_contract_splits_unless_a_balance_has_come),
        INSTALLED_TEST(a_waiver_is_no_cash_and_keeps_its_own_share),
        INSTALLED_TEST(under_a_judgment_money_counts_once_and_pays_costs_first),
        INSTALLED_TEST(seized_money_is_applied_first_and_dated_when_it_arrives),
        INSTALLED_TEST(cash_before_the_suit_and_after_a_write_off_is_told_apart),
        INSTALLED_TEST(entered_money_stays_when_the_judgment_is_gone),
        INSTALLED_TEST(a_repayment_counts_for_one_of_two_suits)};
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}

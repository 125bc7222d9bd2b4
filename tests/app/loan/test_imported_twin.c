/* A loan that is both imported and pushed is one loan, at the bank and at the court. */
#include "app/court/evidence/bank_records_proved_by_evidence.h"
#include "app/litigation/import/import_fixture.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/loan/claim_from_disclosed_records.h"
#include "app/loan/court_visible_fields.h"
#include "document/imported_record.h"
#include "host/json_object_builder.h"
#include "host/json_type_conversions.h"
#include "litigation/exhibit_source_citation.h"

#define NEW_YEAR "2025-01-01"
enum { OWED = 10352000 };

static struct test_loan loan_for_pushes(struct sued *x)
{
    return (struct test_loan){x->loan.b, "HT-2"};
}

/* It lacks the penalty rate and the other terms that only the sheet has. */
static void push_contract(struct sued *x, const char *day, const char *number, const char *end)
{
    record_on(
        loan_for_pushes(x), day, "loan.contract",
        "'borrower.kind':'小微企业主','borrower.name':'林晓岚','borrower.id_type':'居民身份证',"
        "'borrower.id_number':'%s','borrower.phone':'15400000001','amount':'100000.00',"
        "'rate':'3.6','term.start':'2024-03-01','term.end':'%s','repayment_method':'按月付息'",
        number, end);
}

static void push_instalments(struct sued *x, size_t from, size_t to)
{
    for (size_t i = from; i < to; i++)
        record_on(loan_for_pushes(x), "2024-03-01", "loan.repayment_plan",
                  "'note_no':'" NOTE "','plan_version':'1','instalment':'%s','due_date':'%s',"
                  "'principal':'%s','interest':'%s'",
                  instalments[i][0], instalments[i][1], instalments[i][2], instalments[i][3]);
}

static void push_payment(struct sued *x, const char *day, const char *interest, const char *more)
{
    record_on(loan_for_pushes(x), day, "loan.repayment",
              "'note_no':'" NOTE "','principal':'0.00','interest':'%s','penalty':'0.00'%s",
              interest, more);
}

static void push_loan(struct sued *x)
{
    push_contract(x, "2024-02-28", LIN, "2024-06-01");
    record_on(loan_for_pushes(x), "2024-02-28", "loan.party",
              "'role':'小微企业主','name':'林晓岚','id_type':'居民身份证','id_number':'" LIN
              "','address':'同心路212号'");
    record_drawdown(loan_for_pushes(x), "2024-03-01", NOTE, "2024-06-01");
    push_instalments(x, 0, COUNT_OF(instalments));
    push_payment(x, "2024-04-01", "310.00", ",'transaction_no':'T1'");
    push_payment(x, "2024-05-01", "300.00", "");
}

/* Evidence numbers of one millisecond have no order, and the earlier of two twins is kept. */
static void wait_for_next_millisecond(void)
{
    enum { NS_PER_MS = 1000000 };
    const struct time begun = clock_now();
    struct time       now = begun;
    while (now.s == begun.s && now.ns / NS_PER_MS == begun.ns / NS_PER_MS) now = clock_now();
}

static void import_loan(struct sued *x, const char *note)
{
    wait_for_next_millisecond();
    DEFER(import_records_fini) struct import_records list = start_list(x);
    plan_whole_loan(&list, note);
    write_list(x, &list);
    wait_for_next_millisecond();
}

static json_t *record_as_disclosed(const struct voucher_record *r)
{
    json_t *fields = json_object();
    for (const struct voucher_field *f = r->fields; f < r->fields + r->fields_n; f++)
        if (court_may_see_record_field(r->kind, f->name))
            json_object_setn_new(fields, (const char *)f->name.p, f->name.n,
                                 json_of_bytes(f->text));
    return JSON_OBJECT_OF(PUT("id", r->id), PUT("kind", r->kind), PUT("corrects", r->corrects),
                          PUT("seq", r->seq), PUT("fields", fields));
}

/* The court has the records that the calculation cites, or all once the bank has delivered them. */
static int64_t fen_at_court(const struct screened_loan *s, bool has_all)
{
    DEFER(proved_records_fini) struct bank_records_proved_by_evidence proved = {0};
    DEFER(json_unref) json_t    *records = json_array(), *claim = NULL;
    DEFER(buf_fini) struct buf   citation = {0};
    const struct voucher        *rows = &s->facts.rows;
    const struct voucher_record *current[64];
    size_t                       n = 0, cited_n = 0;
    for (const struct voucher_record *r = rows->records; r < rows->records + rows->records_n; r++)
        if (!voucher_is_replaced(rows, r)) current[n++] = r;
    assert_ok(write_citation_of_records(&s->facts, current, n, &citation, &cited_n));
    for (const struct voucher_record *r = rows->records; r < rows->records + rows->records_n; r++)
        if (has_all || exhibit_citation_includes_record(buf_bytes(&citation),
                                                        (struct cited_record){r->id, r->entry_seq}))
            json_array_append_new(records, record_as_disclosed(r));
    assert_ok(proved_records_from_json_array(records, &proved));
    assert_ok(claim_from_disclosed_records(&proved.rows, day_of_text(NEW_YEAR), (struct date){0},
                                           NULL, &claim));
    return money_fen(json_member_money(claim, "total"));
}

/* `question` is the calculation's only stop, or NULL. */
static void assert_owes(struct sued *x, int64_t amount, const char *question)
{
    DEFER(screened_loan_fini) struct screened_loan s = {0};
    DEFER(buf_fini) struct buf                     stops = {0};
    screen_stored(x, NEW_YEAR, &s);
    const struct loan_calc_result *a = &s.claim.calculation;
    for (const struct loan_screening_result *f = a->findings; f < a->findings + a->findings_n;
         f++) {
        const struct screening_finding_definition *d = screening_finding_definition_of(f->code);
        if (d->level == SCREENING_STOP || f->code == SCREENING_LOAN_SUPPLEMENT)
            assert_ok(buf_add_all(&stops, stops.n > 0 ? " " : "", d->code));
    }
    assert_ok(buf_add_byte(&stops, 0));
    assert_string_equal(stops.p, question == NULL ? "" : question);
    assert_int_equal(loan_sums_total(a->claimed), amount);
    assert_int_equal(fen_at_court(&s, false), amount);
    assert_int_equal(fen_at_court(&s, true), amount);
}

static void assert_is_one_loan(struct sued *x)
{
    DEFER(screened_loan_fini) struct screened_loan s = {0};
    assert_owes(x, OWED, NULL);
    screen_stored(x, NEW_YEAR, &s);
    const json_t *defendants = json_object_get(s.suit, "defendants");
    assert_int_equal(json_array_size(defendants), 1);
    assert_string_equal(json_member_str(json_array_get(defendants, 0), "address"), "同心路212号");
    assert_string_equal(json_member_str(json_array_get(defendants, 0), "people"), "汉族");
    assert_false(voucher_is_imported(loan_first_contract(&s.facts)));
    assert_int_equal(s.claim.calculation.notes_n, 1);
    assert_false(loan_entry_is_imported(s.claim.calculation.notes[0].drawdown));
    assert_int_equal(s.claim.calculation.notes[0].plans_n, 1);
    assert_int_equal(s.claim.calculation.notes[0].payments_n, 2);
}

static void a_later_push_is_the_same_loan(void **state)
{
    import_loan(*state, NOTE);
    assert_owes(*state, OWED, NULL);
    push_loan(*state);
    assert_is_one_loan(*state);
}

static void an_earlier_push_is_the_same_loan(void **state)
{
    push_loan(*state);
    import_loan(*state, NOTE);
    assert_is_one_loan(*state);
}

static void a_note_under_the_contracts_number_is_the_pushed_note(void **state)
{
    import_loan(*state, "HT-2");
    record_drawdown(loan_for_pushes(*state), "2024-03-01", NOTE, "2024-06-01");
    assert_owes(*state, OWED, NULL);
    push_payment(*state, "2024-05-01", "300.00", "");
    assert_owes(*state, OWED, NULL);
    DEFER(screened_loan_fini) struct screened_loan s = {0};
    screen_stored(*state, NEW_YEAR, &s);
    assert_true(bytes_eq(s.claim.calculation.notes[0].no, BYTES_LIT("HT-2")));
}

static void an_import_under_another_number_follows_the_pushed_note(void **state)
{
    push_loan(*state);
    import_loan(*state, "HT-2");
    assert_is_one_loan(*state);
}

static void part_of_a_plan_replaces_nothing(void **state)
{
    import_loan(*state, NOTE);
    push_instalments(*state, 2, 3);
    assert_owes(*state, OWED, NULL);
    push_instalments(*state, 0, 1);
    assert_owes(*state, OWED, NULL);
}

static void a_later_contract_is_an_agreement_and_a_strangers_is_a_conflict(void **state)
{
    import_loan(*state, NOTE);
    push_contract(*state, "2024-05-20", LIN, "2024-05-31");
    assert_owes(*state, OWED, "supplement");
    push_contract(*state, "2024-03-01", ZHOU, "2024-06-01");
    assert_owes(*state, OWED, "borrower supplement");
}

static void import_payment(struct sued *x, const char *day, const char *number)
{
    DEFER(import_records_fini) struct import_records list = start_list(x);
    PLAN_RECORD(&list, "loan.repayment", "note_no", NOTE, "occurred_on", day, "unsplit", "100.00",
                "transaction_no", number);
    write_list(x, &list);
}

/* These payments come after the balance's day, which therefore says nothing about them. */
static void import_loan_as_of_june(struct sued *x)
{
    DEFER(import_records_fini) struct import_records list = start_list(x);
    plan_contract(&list, NULL);
    plan_note(&list, NOTE);
    plan_interest_paid(&list, NOTE);
    plan_balance(&list, NOTE, "2024-06-30", "100000.00", "760.00");
    write_list(x, &list);
}

static void a_payment_that_comes_both_ways_counts_once_or_is_questioned(void **state)
{
    struct sued *x = *state;
    import_loan_as_of_june(x);
    import_payment(x, "2024-07-01", "");
    import_payment(x, "2024-07-01", "");
    assert_owes(x, OWED - 20000, "typed_twin"); /* no later balance vouches for two */
    push_payment(x, "2024-07-01", "100.00", ",'transaction_no':'T1'");
    push_payment(x, "2024-07-01", "100.00", ",'transaction_no':'T2'");
    push_payment(x, "2024-08-01", "100.00", ",'transaction_no':'T3'");
    import_payment(x, "2024-08-01", "t3");
    assert_owes(x, OWED - 30000, NULL);
    import_payment(x, "2024-09-01", "A4");
    push_payment(x, "2024-09-01", "100.00", ",'transaction_no':'T4'");
    assert_owes(x, OWED - 50000, "typed_twin");
}

static void a_booking_of_another_day_is_questioned(void **state)
{
    import_loan_as_of_june(*state);
    push_payment(*state, "2024-07-02", "100.00", "");
    import_payment(*state, "2024-07-01", "");
    assert_owes(*state, OWED - 20000, "typed_twin");
}

static void the_sources_reversal_and_correction_reach_an_imported_payment(void **state)
{
    struct sued *x = *state;
    import_loan_as_of_june(x);
    DEFER(import_records_fini) struct import_records list = start_list(x);
    PLAN_RECORD(&list, "loan.repayment", "note_no", NOTE, "occurred_on", "2024-07-01", "interest",
                "100.00");
    write_list(x, &list);
    push_payment(x, "2024-07-01", "100.00", ",'transaction_no':'T1'");
    push_payment(x, "2024-07-03", "100.00", ",'transaction_no':'T2','reverses':'T1'");
    assert_owes(x, OWED, NULL);
    import_payment(x, "2024-08-01", "");
    push_payment(x, "2024-08-01", "100.00", "");
    record_on(loan_for_pushes(x), "2024-08-05", "evidence.correction",
              "'corrects':'E%u','field':'interest','value':'40.00','reason':'录入有误'",
              life_events_sent);
    assert_owes(x, OWED - 4000, NULL);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        SUED_TEST(a_later_push_is_the_same_loan),
        SUED_TEST(an_earlier_push_is_the_same_loan),
        SUED_TEST(a_note_under_the_contracts_number_is_the_pushed_note),
        SUED_TEST(an_import_under_another_number_follows_the_pushed_note),
        SUED_TEST(part_of_a_plan_replaces_nothing),
        SUED_TEST(a_later_contract_is_an_agreement_and_a_strangers_is_a_conflict),
        SUED_TEST(a_payment_that_comes_both_ways_counts_once_or_is_questioned),
        SUED_TEST(a_booking_of_another_day_is_questioned),
        SUED_TEST(the_sources_reversal_and_correction_reach_an_imported_payment)};
    assert(argc > 1);
    if (!sued_prepare(argv)) return 1;
    DEFER(fonts_close) struct fonts *opened = sued_fonts;
    RUN_TESTS(tests);
}

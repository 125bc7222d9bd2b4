/* What does not find its loan is told after the night and not before, and goes once it is mended.
 */
#include "app/loan/find_unmatched_loan_records.h"

#include "app/evidence/enter_record_by_hand.h"
#include "app/evidence/unmatched_records_csv.h"
#include "app/loan/unmatched_record_details.h"
#include "app/record/loan_number.h"
#include "base/beijing.h"
#include "host/json_ref.h"
#include "sources_fixture.h"

enum { SEVEN = 7 * 60, HOUR_S = 3600 };

#define OF(number, event) ((struct sent){"core", event, number})

static struct permission_request officer_of(const char *unit)
{
    struct permission_request p = {
        .act = ACT_EVIDENCE_FIND, .role = ROLE_OFFICER, .head_branch = BYTES_LIT("分行")};
    (void)snprintf(p.unit, sizeof p.unit, "%s", unit);
    return p;
}

static void look_for_strays(struct installed_bank *b)
{
    for (bool did = true; did;)
        assert_ok(unmatched_records_check_next_batch(&b->f.bank, b->f.db, INT64_MAX, &did));
}

/* wanted: "event:code:likely " of each that an officer of this sub-branch sees. */
static void expect_seen(struct installed_bank *b, const char *unit, const char *wanted)
{
    DEFER(buf_fini) struct buf      text = {0};
    const struct permission_request who = officer_of(unit);
    struct unmatched_record_filter  q = {.until_ms = INT64_MAX};
    look_for_strays(b);
    for (struct unmatched_loan_record s; unmatched_record_next(b->f.db, &q, &s) == GZ_OK;
         q.after_id = s.record_id) {
        DEFER(unmatched_record_details_fini) struct unmatched_record_details n = {0};
        if (unmatched_record_details_read(&b->f.bank, b->f.db, &who, &s, &n) != GZ_OK)
            assert_ok(buf_add(&n.suggested_number, BYTES_LIT("hidden")));
        assert_ok(buf_addf(&text, "%s:%s:", s.origin.number,
                           unmatched_record_message_of(s.reason)->code));
        assert_ok(buf_add(&text, buf_bytes(&n.suggested_number)));
        assert_ok(buf_add_byte(&text, ' '));
    }
    assert_ok(buf_add_byte(&text, 0));
    assert_string_equal((const char *)text.p, wanted);
}

static void expect_strays(struct installed_bank *b, const char *wanted)
{
    expect_seen(b, "青棠支行", wanted);
}

static void a_repayment_waits_for_its_contract_and_drawdown(void **state)
{
    struct installed_bank *b = *state;
    ACCEPTED(send_repayment(b, OF("HT-1", "R1"), "JJ-1"));
    expect_strays(b, "R1:no_contract: ");
    ACCEPTED(send_contract(b, OF("HT-1", "C1"), LIN, "青棠支行"));
    expect_strays(b, "R1:no_drawdown: ");
    ACCEPTED(send_drawdown(b, OF("HT-1", "D1"), "JJ-1"));
    ACCEPTED(send_repayment(b, OF("HT-1", "R2"), "jj 1"));
    ACCEPTED(send_repayment(b, OF("HT-1", "R3"), "JJ01"));
    expect_strays(b, "");
    ACCEPTED(send_correction(b, OF("HT-1", "K1"), "D1", "note_no", "JJ-2"));
    expect_strays(b, "R1:no_drawdown:JJ-2 R2:no_drawdown:JJ-2 R3:no_drawdown:JJ-2 ");
}

static void a_drawdown_counts_only_for_its_own_loan_and_whole_number(void **state)
{
    struct installed_bank *b = *state;
    ACCEPTED(send_contract(b, OF("HT-1", "C1"), LIN, "青棠支行"));
    ACCEPTED(send_contract(b, OF("HT-2", "C2"), LIN, "青棠支行"));
    ACCEPTED(send_contract(b, OF("HT-3", "C3"), LIN, "青棠支行"));
    ACCEPTED(send_drawdown(b, OF("HT-1", "D1"), "JJ-1"));
    ACCEPTED(send_drawdown(b, OF("HT-3", "D3"), "JJ-12"));
    ACCEPTED(send_repayment(b, OF("HT-1", "R1"), "JJ-1"));
    ACCEPTED(send_repayment(b, OF("HT-2", "R2"), "JJ-1"));
    ACCEPTED(send_repayment(b, OF("HT-3", "R3"), "JJ-1"));
    expect_strays(b, "R2:no_drawdown: R3:no_drawdown:JJ-12 ");
}

/* entry: JSON with ' for ". */
static enum gz_err enter_by_hand(struct installed_bank *b, const char *unit, const char *entry,
                                 const char *about)
{
    const struct account               who = {.name = "yu"};
    const struct permission_request    permit = officer_of(unit);
    const struct manual_record_context x = {&b->f.bank, b->f.db, &who, &permit, clock_now()};
    DEFER(buf_fini) struct buf         why = {0};
    DEFER(json_unref) json_t          *answer = NULL;
    char                               text[512];
    (void)snprintf(text, sizeof text, "{%s,'about':'%s'}", entry, about);
    for (char *c = text; *c != 0; c++)
        if (*c == '\'') *c = '"';
    DEFER(json_unref) json_t *body = json_loads(text, 0, NULL);
    for (int i = 0; i < 1000 && !witness_clock_is_trusted(b->f.clock); i++) (void)usleep(10000);
    const enum gz_err e = enter_correction_or_annotation(&x, body, &answer, &why);
    assert_int_equal(why.n > 0, e != GZ_OK);
    return e;
}

static void staff_see_the_likely_number_and_mend_it(void **state)
{
    static const char      mend[] = "'key':'1','kind':'evidence.correction',"
                                    "'fields':{'field':'note_no','value':'JJ-1','reason':'录错'}";
    static const char      note[] = "'key':'2','kind':'evidence.note',"
                                    "'fields':{'note':'已重新登记','reason':'补充说明'}";
    struct installed_bank *b = *state;
    ACCEPTED(send_contract(b, OF("HT-1", "C1"), LIN, "青棠支行"));
    ACCEPTED(send_drawdown(b, OF("HT-1", "D1"), "JJ-1"));
    ACCEPTED(send_repayment(b, OF("HT01", "R1"), "JJ-1"));
    const struct intake_record alike = b->answer.record;
    ACCEPTED(send_repayment(b, OF("HT-1", "R2"), "JJ-7"));
    const struct intake_record mistyped = b->answer.record;
    expect_strays(b, "R1:no_contract:HT-1 R2:no_drawdown:JJ-1 ");
    expect_seen(b, "澜屿支行", "R1:no_contract: R2:no_drawdown:hidden ");
    assert_err(enter_by_hand(b, "澜屿支行", mend, mistyped.uuid), GZ_MISSING);
    assert_ok(enter_by_hand(b, "青棠支行", mend, mistyped.uuid));
    assert_err(enter_by_hand(b, "青棠支行", mend, mistyped.uuid), GZ_CONFLICT);
    expect_strays(b, "R1:no_contract:HT-1 ");
    assert_ok(enter_by_hand(b, "青棠支行", note, alike.uuid));
    expect_strays(b, "");
}

static enum gz_err add_rate(struct installed_bank *b, const char *unit, const char *number,
                            const char *rate)
{
    const struct account               who = {.name = "yu"};
    const struct permission_request    permit = officer_of(unit);
    const struct manual_record_context x = {&b->f.bank, b->f.db, &who, &permit, clock_now()};
    DEFER(buf_fini) struct buf         why = {0};
    DEFER(json_unref) json_t *fields = json_pack("{s:s, s:s}", "rate", rate, "from", "2026/2/1");
    struct manual_loan_record a = {.kind = "loan.rate", .fields = fields};
    char                      id[ENTRY_ID_SIZE + 1];
    assert_ok(loan_number_search(x.bank, x.db, (struct bytes){0}, bytes_str(number), &a.loan_id));
    for (int i = 0; i < 1000 && !witness_clock_is_trusted(b->f.clock); i++) (void)usleep(10000);
    return enter_loan_record_by_hand(&x, &a, id, &why);
}

static void a_rate_is_added_to_a_loan_that_has_its_contract(void **state)
{
    struct installed_bank *b = *state;
    ACCEPTED(send_contract(b, OF("HT-1", "C1"), LIN, "青棠支行"));
    ACCEPTED(send_repayment(b, OF("HT-2", "R1"), "JJ-1"));
    assert_err(add_rate(b, "青棠支行", "HT-2", "3.75"), GZ_MISSING);
    assert_err(add_rate(b, "澜屿支行", "HT-1", "3.75"), GZ_MISSING);
    assert_err(add_rate(b, "青棠支行", "HT-1", "0.0375"), GZ_MALFORMED);
    assert_ok(add_rate(b, "青棠支行", "HT-1", "3.75"));
    expect_strays(b, "R1:no_contract: ");
}

static void a_correction_comes_with_its_proof_or_not_at_all(void **state)
{
    struct installed_bank                   *b = *state;
    const struct account                     who = {.name = "yu"};
    const struct permission_request          permit = officer_of("青棠支行");
    DEFER(buf_fini) struct buf               why = {0};
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    char                                     id[ENTRY_ID_SIZE + 1];
    struct matter                            m;
    ACCEPTED(send_contract(b, OF("HT-1", "C1"), LIN, "青棠支行"));
    const struct intake_record         contract = b->answer.record;
    const struct manual_record_context x = {&b->f.bank, b->f.db, &who, &permit, clock_now()};
    struct entered_correction          c = {bytes_str(contract.uuid), BYTES_LIT("borrower.phone"),
                                            BYTES_LIT("154-0213-8884"), BYTES_LIT("借款人来电"),
                                            BYTES_LIT("no picture")};
    for (int i = 0; i < 1000 && !witness_clock_is_trusted(b->f.clock); i++) (void)usleep(10000);
    assert_err(enter_correction(&x, &c, id, &why), GZ_MALFORMED);
    c.proof = BYTES_LIT("%PDF-1.4\n%%EOF\n");
    assert_ok(enter_correction(&x, &c, id, &why));
    assert_ok(matter_get_id(b->f.db, 1, &m));
    assert_ok(
        loan_facts_read_up_to_record(&b->f.bank, b->f.db, bytes_str(m.handle), UINT64_MAX, &f));
    assert_int_equal(f.rows.records_n, 3);
    assert_true(bytes_eq(loan_field_value(&f, loan_first_contract(&f), "borrower.phone"),
                         BYTES_LIT("15402138884")));
    assert_true(bytes_eq(f.rows.records[2].kind, BYTES_LIT("evidence.note")));
}

static int64_t told_until(struct installed_bank *b, struct time now)
{
    int64_t until_ms = 0;
    assert_ok(cutoff_ms_for_reporting_unmatched_records(b->f.db, SEVEN, now, &until_ms));
    return until_ms;
}

static void nobody_is_told_before_the_night_is_over(void **state)
{
    struct installed_bank *b = *state;
    const struct time seven = time_add_s(beijing_midnight((struct date){2026, 3, 5}), 7 * HOUR_S);
    const int64_t     yesterday_ms = time_to_ms(time_add_s(seven, -24 * HOUR_S));
    struct delivery   late = {.name = "contract_1.txt", .state = DELIVERY_RUNNING, .given_ms = 1};
    assert_int_equal(told_until(b, time_add_s(seven, -1)), yesterday_ms);
    assert_int_equal(told_until(b, time_add_s(seven, HOUR_S)), time_to_ms(seven));
    assert_ok(db_begin(b->f.db));
    assert_ok(delivery_add(b->f.db, &late));
    assert_ok(db_commit(b->f.db));
    assert_int_equal(told_until(b, time_add_s(seven, HOUR_S)), yesterday_ms);
}

static void the_senders_file_comes_and_goes(void **state)
{
    struct installed_bank     *b = *state;
    DEFER(buf_fini) struct buf text = {0};
    struct fixture_result      r;
    fixture_write(&b->f, "batch/rate_1.txt",
                  "\xef\xbb\xbf事件编号|合同编号|年利率|生效日|调整时间\n"
                  "E1|HT-1|3.75|2026-02-01|2026-01-30 10:00:00\n");
    assert_ok(fixture_submit(&b->f, "batch/rate_1.txt", &r));
    look_for_strays(b);
    assert_ok(unmatched_records_csv_write(b->f.db, b->f.folder, 1));
    assert_err(file_read(fixture_path(&b->f, "strays.csv"), 4096, &text), GZ_MISSING);
    assert_ok(unmatched_records_csv_write(b->f.db, b->f.folder, INT64_MAX));
    assert_ok(file_read(fixture_path(&b->f, "strays.csv"), 4096, &text));
    assert_ok(buf_add_byte(&text, 0));
    assert_non_null(strstr((const char *)text.p, "\"demo\",\"rate_1.txt\",\"E1\",\"no_contract\""));
    ACCEPTED(send_contract(b, OF("HT-1", "C1"), LIN, "青棠支行"));
    look_for_strays(b);
    assert_ok(unmatched_records_csv_write(b->f.db, b->f.folder, INT64_MAX));
    assert_err(file_read(fixture_path(&b->f, "strays.csv"), 4096, &text), GZ_MISSING);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_repayment_waits_for_its_contract_and_drawdown),
        INSTALLED_TEST(a_drawdown_counts_only_for_its_own_loan_and_whole_number),
        INSTALLED_TEST(staff_see_the_likely_number_and_mend_it),
        INSTALLED_TEST(a_rate_is_added_to_a_loan_that_has_its_contract),
        INSTALLED_TEST(a_correction_comes_with_its_proof_or_not_at_all),
        INSTALLED_TEST(nobody_is_told_before_the_night_is_over),
        INSTALLED_TEST(the_senders_file_comes_and_goes),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}

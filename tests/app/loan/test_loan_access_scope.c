/* Each loan's sub-branch: right as soon as a contract or a correction is recorded, whether or not
 * its row was made yet; and made for the loans of a database from before there were such rows. */
#include "app/loan/loan_access_scope.h"

#include <sqlite3.h>

#include "app/earlier_fixture.h"
#include "app/relation_fixture.h"

enum { MANY = LOAN_BRANCH_BATCH + 3, STEPS_BEFORE = 24 };

#define FIELD(name)                                                                                \
    "  - {name: " name ", label: " name ", type: text, max: 96, class: C1, mask: none, "           \
    "required: false}\n"
#define LENDER "示范银行云汀分行"

static void write_joined(const struct bank_fixture *f, const char *name, const char *begin,
                         const char *end)
{
    char text[2048];
    (void)snprintf(text, sizeof text, "%s%s", begin, end);
    fixture_write(f, name, text);
}

static void submit_rows(struct bank_fixture *f, const char *name, const char *header,
                        const char *row)
{
    struct fixture_result r;
    relation_submit(f, name, header, row, &r);
    assert_string_equal(r.codes, "");
    assert_true(r.counts.accepted > 0);
}

static void record_contracts(struct bank_fixture *f, const char *rows)
{
    submit_rows(f, "contract", "event|contract|name|amount|file|lender|branch\n", rows);
}

static void record_corrections(struct bank_fixture *f, const char *row)
{
    submit_rows(f, "correction", "event|contract|what|why|field|value\n", row);
}

/* Loan 1 is of a sub-branch, 2 names none, 3 names no lender. */
static int set_up(void **state)
{
    struct bank_fixture *f = malloc(sizeof *f);
    fixture_init(f);
    fixture_close(f);
    write_joined(f, "kinds/loan.contract.yaml", fixture_kind, FIELD("lender") FIELD("sub_branch"));
    write_joined(f, "mappings/contract.yaml", fixture_mapping,
                 "  lender: lender\n  branch: sub_branch\n");
    write_joined(f, "kinds/evidence.correction.yaml", correction_kind,
                 FIELD("field") FIELD("value"));
    write_joined(f, "mappings/correction.yaml", correction_mapping,
                 "  field: field\n  value: value\n");
    write_joined(f, "kinds/loan.party.yaml", "kind: loan.party", strchr(fixture_kind, '\n'));
    write_joined(f, "mappings/party.yaml", "kind: loan.party\nfile: party",
                 strstr(fixture_mapping, "\nsource"));
    char ledger[2048];
    (void)snprintf(ledger, sizeof ledger, "kind: case.ledger%s", strchr(fixture_kind, '\n'));
    write_joined(f, "kinds/case.ledger.yaml", ledger, FIELD("sub_branch"));
    (void)snprintf(ledger, sizeof ledger, "kind: case.ledger\nfile: ledger%s",
                   strstr(fixture_mapping, "\nsource"));
    write_joined(f, "mappings/ledger.yaml", ledger, "  branch: sub_branch\n");
    fixture_open(f);
    record_contracts(f, "E1|L1|甲|1.00||" LENDER "|青棠支行\nE2|L2|乙|2.00||" LENDER "|\n"
                        "E3|L3|丙|3.00|||青棠支行\n");
    *state = f;
    return 0;
}

static bool unit_reaches(struct bank_fixture *f, const char *unit, int64_t matter_id)
{
    struct permission_request p = {
        .act = ACT_SUIT_READ, .role = ROLE_OFFICER, .head_branch = BYTES_LIT(LENDER)};
    (void)snprintf(p.unit, sizeof p.unit, "%s", unit);
    const enum gz_err e = loan_check_user_access_and_audit(&f->bank, f->db, &p, matter_id);
    assert_true(e == GZ_OK || e == GZ_MISSING);
    return e == GZ_OK;
}

static void catch_up(struct bank_fixture *f)
{
    for (bool did = true; did;) assert_ok(loan_branch_cache_update(&f->bank, f->db, &did));
}

static void assert_row(struct bank_fixture *f, int64_t matter_id, const char *sub_branch)
{
    struct loan_branch b;
    assert_ok(loan_branch_get(f->db, matter_id, &b));
    assert_string_equal(b.sub_branch, sub_branch);
}

static void each_reaches_his_own(void **state)
{
    struct bank_fixture *f = *state;
    for (int has_rows = 0; has_rows < 2; has_rows++) {
        assert_true(unit_reaches(f, "青棠支行", 1) && unit_reaches(f, "云汀分行", 1));
        assert_false(unit_reaches(f, "澜屿支行", 1));
        assert_true(unit_reaches(f, "澜屿支行", 2));
        assert_true(unit_reaches(f, "云汀分行", 3) && !unit_reaches(f, "澜屿支行", 3));
        assert_false(unit_reaches(f, "云汀分行", 4));
        catch_up(f);
    }
    assert_row(f, 1, "青棠支行");
}

static void a_correction_counts_at_once(void **state)
{
    struct bank_fixture *f = *state;
    struct loan_branch   b;
    catch_up(f);
    record_corrections(f, "K1|L1|E1|录错|sub_branch|澜屿支行\n");
    assert_err(loan_branch_get(f->db, 1, &b), GZ_MISSING);
    assert_row(f, 3, "青棠支行");
    assert_true(unit_reaches(f, "澜屿支行", 1) && !unit_reaches(f, "青棠支行", 1));
    catch_up(f);
    assert_row(f, 1, "澜屿支行");
    record_corrections(f, "K2|L1|K1|又录错|value|白鹭支行\nK3|L2|E2|漏了|sub_branch|白鹭支行\n");
    catch_up(f);
    assert_row(f, 1, "白鹭支行");
    assert_false(unit_reaches(f, "澜屿支行", 2));
}

/* Without its row, each list would read all of the loan's records while other pages wait. */
static void a_correction_of_a_party_keeps_the_row(void **state)
{
    struct bank_fixture *f = *state;
    submit_rows(f, "party", "event|contract|name|amount|file\n", "P1|L1|丁|1.00|\n");
    catch_up(f);
    record_corrections(f, "K1|L1|P1|录错|borrower.name|戊\n");
    assert_row(f, 1, "青棠支行");
    record_corrections(f, "K2|L1|E1|录错|sub_branch|澜屿支行\n");
    assert_true(unit_reaches(f, "澜屿支行", 1));
    catch_up(f);
    record_corrections(f, "K3|L1|K2|又录错|value|白鹭支行\n");
    assert_true(unit_reaches(f, "白鹭支行", 1));
}

static void an_imported_case_gets_its_row_and_a_later_ledger_counts_at_once(void **state)
{
    static const char    header[] = "event|contract|name|amount|file|branch\n";
    struct bank_fixture *f = *state;
    submit_rows(f, "ledger", header, "T1|L4|丁|4.00||青棠支行\n");
    catch_up(f);
    assert_row(f, 4, "青棠支行");
    submit_rows(f, "ledger", header, "T2|L4|丁|4.00||澜屿支行\n");
    assert_true(unit_reaches(f, "澜屿支行", 4) && !unit_reaches(f, "青棠支行", 4));
    catch_up(f);
    assert_row(f, 4, "澜屿支行");
}

static void a_damaged_row_admits_nobody_else(void **state)
{
    struct bank_fixture *f = *state;
    sqlite3             *c = NULL;
    catch_up(f);
    assert_int_equal(sqlite3_open(fixture_path(f, "bank.sqlite"), &c), SQLITE_OK);
    assert_int_equal(sqlite3_exec(c, "UPDATE loan_branch SET sub_branch = ''", NULL, NULL, NULL),
                     SQLITE_OK);
    assert_int_equal(sqlite3_close(c), SQLITE_OK);
    assert_true(unit_reaches(f, "青棠支行", 1) && !unit_reaches(f, "澜屿支行", 1));
}

static void loans_of_an_earlier_version_get_their_rows(void **state)
{
    struct bank_fixture *f = *state;
    char                 text[256];
    for (int i = 4; i <= MANY; i++) {
        (void)snprintf(text, sizeof text, "E%d|L%d|丁|1.00||" LENDER "|支行%d\n", i, i, i);
        record_contracts(f, text);
    }
    record_corrections(f, "K1|L1|E1|录错|sub_branch|澜屿支行\n");
    fixture_set_back(f, STEPS_BEFORE);
    assert_true(unit_reaches(f, "澜屿支行", 1) && !unit_reaches(f, "青棠支行", 1));
    catch_up(f);
    assert_row(f, 1, "澜屿支行");
    assert_row(f, 2, "");
    (void)snprintf(text, sizeof text, "支行%d", MANY);
    assert_row(f, MANY, text);
}

#define REACH_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, relation_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        REACH_TEST(each_reaches_his_own),
        REACH_TEST(a_correction_counts_at_once),
        REACH_TEST(a_correction_of_a_party_keeps_the_row),
        REACH_TEST(an_imported_case_gets_its_row_and_a_later_ledger_counts_at_once),
        REACH_TEST(a_damaged_row_admits_nobody_else),
        REACH_TEST(loans_of_an_earlier_version_get_their_rows)};
    RUN_TESTS(tests);
}

/* A loan is one loan, whatever its source: new records go into one matter, and the matters that a
 * release has made for each source are read, held and sued upon as one. */
#include "app/loan/join_matters.h"

#include "app/earlier_fixture.h"
#include "app/evidence/check_store.h"
#include "app/loan/issue_voucher.h"
#include "app/loan/loan_access_scope.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/record/find_records.h"
#include "sources_fixture.h"
#include "store/evidence/hold.h"
#include "store/evidence/matter.h"
#include "store/litigation/filing.h"
#include "store/litigation/suit_table.h"
#include "store/people/user_account.h"

enum { STEPS_OF_F311646 = 12, STEPS_OF_48CC470 = 20 };

#define FROM(source, event) ((struct sent){source, event, "HT-1"})

static void run_sql(struct installed_bank *b, const char *sql)
{
    sqlite3 *c = NULL;
    assert_int_equal(sqlite3_open(fixture_path(&b->f, "bank.sqlite"), &c), SQLITE_OK);
    earlier_run(c, sql);
    assert_int_equal(sqlite3_close(c), SQLITE_OK);
}

/* The next source begins a matter of its own, as it did in a release. */
static void forget_names(struct installed_bank *b)
{
    run_sql(b, "DELETE FROM loan_name");
}

static void upgrade_from(struct installed_bank *b, size_t steps)
{
    struct catalog *installed = b->f.catalog;
    b->f.catalog = NULL;
    fixture_set_back(&b->f, steps);
    catalog_close(&b->f.catalog);
    b->f.bank.catalog = b->f.catalog = installed;
}

static void read_loan(struct installed_bank *b, int64_t matter_id, uint64_t seq,
                      struct loan_facts *f)
{
    struct matter m;
    assert_ok(matter_get_id(b->f.db, matter_id, &m));
    assert_ok(loan_facts_read_up_to_record(&b->f.bank, b->f.db, bytes_str(m.handle), seq, f));
}

/* wanted: the loan's id, then "source/event@matter" of each record. */
static void expect_until(struct installed_bank *b, int64_t matter_id, uint64_t seq,
                         const char *wanted)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    DEFER(buf_fini) struct buf               text = {0};
    read_loan(b, matter_id, seq, &f);
    assert_ok(buf_addf(&text, "%d:", (int)f.matter_id));
    for (size_t i = 0; i < f.rows.records_n; i++) {
        const struct voucher_record *r = &f.rows.records[i];
        assert_int_equal(r->seq, i + 1);
        assert_ok(buf_addf(&text, " %.*s/%.*s@%d", (int)r->source.n, (const char *)r->source.p,
                           (int)r->event.n, (const char *)r->event.p, (int)r->matter_id));
    }
    assert_ok(buf_add_byte(&text, 0));
    assert_string_equal((const char *)text.p, wanted);
}

static void expect_loan(struct installed_bank *b, int64_t matter_id, const char *wanted)
{
    expect_until(b, matter_id, UINT64_MAX, wanted);
}

static enum gz_err count_found(void *ctx, const struct found_record *)
{
    ++*(size_t *)ctx;
    return GZ_OK;
}

static size_t find_contract(struct installed_bank *b, const char *number, const char *source)
{
    const struct find_query q = {FIND_CONTRACT, bytes_str(number), .source = bytes_str(source)};
    size_t                  n = 0;
    int64_t                 next;
    assert_ok(find_records(&b->f.bank, b->f.db, &q, count_found, &n, &next));
    return n;
}

static enum gz_err count_row(void *ctx, const struct issued_row *)
{
    return count_found(ctx, NULL);
}

static enum gz_err count_voucher(struct installed_bank *b, const char *source, size_t *n)
{
    const struct voucher_query q = {true, BYTES_LIT("HT-1"), bytes_str(source),
                                    .until_seq = UINT64_MAX};
    struct voucher_summary     summary;
    const char                *why;
    *n = 0;
    return issue_voucher(&b->f.bank, b->f.db, &q, count_row, n, &summary, &why);
}

/* --- new records ------------------------------------------------------------------------------ */

static void all_sources_write_into_one_matter(void **state)
{
    struct installed_bank *b = *state;
    size_t                 n = 0;
    ACCEPTED(send_repayment(b, FROM("counter", "R1"), "J1")); /* before its contract */
    ACCEPTED(send_contract(b, FROM("core", "C1"), LIN, "青棠支行"));
    assert_false(b->answer.doubts.is_other_typing || b->answer.doubts.is_alike);
    ACCEPTED(send_repayment(b, (struct sent){"app", "R1", "ht—1"}, "J1"));
    assert_true(b->answer.doubts.is_other_typing && !b->answer.doubts.is_alike);
    assert_string_equal(send_repayment(b, FROM("app", "R1"), "J1"), "repeated");
    assert_string_equal(send_correction(b, FROM("app", "K1"), "C1", "rate", "3.7"), "corrects");
    ACCEPTED(send_correction(b, FROM("core", "K1"), "C1", "rate", "3.7"));
    expect_loan(b, 1, "1: counter/R1@1 core/C1@1 app/R1@1 core/K1@1");
    assert_true(find_contract(b, "ht 1", "") == 4 && find_contract(b, "HT-1", "core") == 2);
    assert_true(count_voucher(b, "app", &n) == GZ_OK && n == 4);
    assert_err(count_voucher(b, "other", &n), GZ_MISSING);
}

static void a_number_that_is_only_alike_is_told(void **state)
{
    struct installed_bank *b = *state;
    ACCEPTED(send_repayment(b, (struct sent){"app", "R0", "HT01"}, "J1"));
    assert_false(b->answer.doubts.is_alike);
    ACCEPTED(send_contract(b, FROM("core", "C1"), LIN, "青棠支行"));
    assert_false(b->answer.doubts.is_alike);
    ACCEPTED(send_repayment(b, (struct sent){"app", "R1", "HT01"}, "J1"));
    assert_true(b->answer.doubts.is_alike);
    ACCEPTED(send_repayment(b, (struct sent){"app", "R2", "HT-2"}, "J1"));
    assert_false(b->answer.doubts.is_alike);
    expect_loan(b, 2, "2: core/C1@2");
}

static void expect_stranger(struct installed_bank *b, bool wanted)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    struct loan_branch                       lent;
    read_loan(b, 1, UINT64_MAX, &f);
    assert_int_equal(loan_has_conflicting_borrowers(&f), wanted);
    assert_true(bytes_eq(loan_field_value(&f, loan_newest_record_of_kind(&f, "loan.contract", 0),
                                          "borrower.id_number"),
                         BYTES_LIT(LIN)));
    assert_ok(loan_branch_of(&b->f.bank, b->f.db, 1, &lent));
    assert_string_equal(lent.sub_branch, "青棠支行");
}

static void another_borrower_does_not_take_the_loan_over(void **state)
{
    static const char party[] =
        "'role':'%s','name':'周梅','id_type':'居民身份证','id_number':'" ZHOU "'";
    struct installed_bank *b = *state;
    ACCEPTED(send_contract(b, FROM("core", "C1"), LIN, "青棠支行"));
    ACCEPTED(send_contract(b, FROM("app", "C1"), LIN, ""));
    ACCEPTED(send_item(b, FROM("app", "P1"), "loan.party", party, "保证人"));
    expect_stranger(b, false);
    ACCEPTED(send_item(b, FROM("app", "P2"), "loan.party", party, "小微企业主"));
    expect_stranger(b, true);
    ACCEPTED(send_correction(b, FROM("app", "K1"), "P2", "role", "共同借款人"));
    expect_stranger(b, false);
    ACCEPTED(send_contract(b, FROM("other", "C1"), ZHOU, "澜屿支行"));
    expect_stranger(b, true);
}

/* --- matters of a release --------------------------------------------------------------------- */

/* 1 and 4 are parts of the loan of matter 2; 3 is another. */
static void record_parted(struct installed_bank *b)
{
    ACCEPTED(send_repayment(b, FROM("counter", "R1"), "J1"));
    forget_names(b);
    ACCEPTED(send_contract(b, FROM("core", "C1"), LIN, "青棠支行"));
    ACCEPTED(send_contract(b, (struct sent){"core", "C2", "HT-2"}, ZHOU, "澜屿支行"));
    forget_names(b);
    ACCEPTED(send_repayment(b, (struct sent){"core", "R2", "ht 1"}, "J1"));
}

static enum gz_err count_hold(void *ctx, const struct hold *)
{
    return count_found(ctx, NULL);
}

static void never_found(void *, const struct found_in_store *f)
{
    fail_msg("record %d: %s", (int)f->record_id, store_finding_word(f->what));
}

static void check_joined(struct installed_bank *b, size_t steps)
{
    struct hold        hold = {.matter_id = 1, .reason = "保全", .by = "op", .added_ms = 1};
    struct store_check checked = {0};
    struct loan_branch lent;
    size_t             holds = 0;
    record_parted(b);
    upgrade_from(b, steps);
    expect_loan(b, 2, "2: core/C1@2");
    assert_ok(join_matters_all(&b->f.bank, b->f.db));
    expect_loan(b, 4, "2: counter/R1@1 core/C1@2 core/R2@4");
    expect_loan(b, 3, "3: core/C2@3");
    expect_until(b, 2, 1, "2: core/C1@2"); /* as a draft of before saw it */
    assert_string_equal(send_repayment(b, FROM("counter", "R1"), "J1"), "repeated");
    assert_string_equal(send_repayment(b, FROM("counter", "R1"), "J2"), "conflict");
    ACCEPTED(send_repayment(b, FROM("counter", "R3"), "J1"));
    ACCEPTED(send_correction(b, FROM("counter", "K1"), "R1", "principal", "2.00"));
    ACCEPTED(send_correction(b, FROM("counter", "K2"), "R3", "principal", "2.00"));
    ACCEPTED(send_note(b, FROM("core", "N1"), "R2"));
    expect_loan(
        b, 1,
        "2: counter/R1@1 core/C1@2 core/R2@4 counter/R3@2 counter/K1@1 counter/K2@2 core/N1@4");
    expect_until(b, 2, 3, "2: counter/R1@1 core/C1@2 core/R2@4");
    assert_true(find_contract(b, "HT-1", "") == 7 && find_contract(b, "HT-1", "counter") == 4);
    assert_ok(loan_branch_of(&b->f.bank, b->f.db, 1, &lent));
    assert_string_equal(lent.sub_branch, "青棠支行");
    assert_ok(db_begin(b->f.db));
    assert_ok(hold_add(b->f.db, &hold));
    assert_ok(db_commit(b->f.db));
    assert_true(hold_list(b->f.db, 4, count_hold, &holds) == GZ_OK && holds == 1);
    assert_true(hold_list(b->f.db, 3, count_hold, &holds) == GZ_OK && holds == 1);
    assert_ok(
        check_store(&b->f.bank, b->f.db, &(struct store_listener){.found = never_found}, &checked));
}

static void matters_of_the_first_release_become_one_loan(void **state)
{
    check_joined(*state, STEPS_OF_F311646);
}

static void matters_of_the_second_release_become_one_loan(void **state)
{
    check_joined(*state, STEPS_OF_48CC470);
}

/* The job has not come to the old matter yet, or never will, since its number was destroyed. */
static void a_matter_without_a_name_is_found_all_the_same(void **state)
{
    struct installed_bank *b = *state;
    struct matter          erased = {.id = 2, .wrapped_key_n = MATTER_ERASED_SIZE};
    ACCEPTED(send_contract(b, FROM("core", "C1"), LIN, "青棠支行"));
    ACCEPTED(send_contract(b, (struct sent){"core", "C2", "HT-2"}, ZHOU, "澜屿支行"));
    assert_ok(db_begin(b->f.db));
    assert_ok(matter_set_key(b->f.db, &erased));
    assert_ok(db_commit(b->f.db));
    upgrade_from(b, STEPS_OF_48CC470);
    ACCEPTED(send_repayment(b, FROM("counter", "R1"), "J1"));
    assert_ok(join_matters_all(&b->f.bank, b->f.db));
    expect_loan(b, 1, "1: core/C1@1 counter/R1@1");
    assert_string_equal(send_repayment(b, (struct sent){"counter", "R2", "HT-2"}, "J1"), "erased");
}

static void add_suit(struct installed_bank *b, int64_t matter_id, const char *reference,
                     bool is_filed)
{
    struct account               by = {.role = ROLE_OFFICER, .person = "于", .branch = "青棠支行"};
    DEFER(suit_fini) struct suit s = {
        .matter_id = matter_id, .state = SUIT_DRAFTED, .version = 1, .drafted_ms = 1};
    DEFER(filing_fini) struct filing f = {
        .matter_id = matter_id, .kind = "first_instance", .context.state = FILING_FILED};
    (void)snprintf(by.name, sizeof by.name, "user%d", (int)matter_id);
    (void)snprintf(s.reference, sizeof s.reference, "%s", reference);
    (void)snprintf(f.reference, sizeof f.reference, "%s", reference);
    assert_ok(buf_add_byte(&s.encrypted_draft, 1));
    assert_ok(buf_add_byte(&f.sealed, 1));
    assert_ok(db_begin(b->f.db));
    assert_ok(account_add(b->f.db, &by));
    f.filed_by = s.drafted_by = by.id;
    assert_ok(suit_add(b->f.db, &s));
    f.suit_id = s.id;
    if (is_filed) assert_ok(filing_add(b->f.db, &f));
    assert_ok(db_commit(b->f.db));
}

static enum suit_draft_state state_of(struct installed_bank *b, const char *reference)
{
    DEFER(suit_fini) struct suit s = {0};
    assert_ok(suit_get(b->f.db, bytes_str(reference), &s));
    return s.state;
}

static void of_several_suits_those_at_a_court_stay(void **state)
{
    struct installed_bank       *b = *state;
    DEFER(suit_fini) struct suit s = {0};
    record_parted(b);
    add_suit(b, 1, "S1", false);
    add_suit(b, 2, "S2", true);
    add_suit(b, 4, "S4", true);
    upgrade_from(b, STEPS_OF_48CC470);
    assert_ok(join_matters_all(&b->f.bank, b->f.db));
    expect_loan(b, 1, "2: counter/R1@1 core/C1@2 core/R2@4");
    assert_int_equal(state_of(b, "S1"), SUIT_DROPPED);
    assert_true(state_of(b, "S2") != SUIT_DROPPED && state_of(b, "S4") != SUIT_DROPPED);
    assert_ok(suit_get_newest_of_loan(b->f.db, 1, &s));
    assert_string_equal(s.reference, "S2");
}

struct visited_records {
    size_t  n;
    int64_t last_id;
};

static enum gz_err count_in_order(void *ctx, const struct record *r)
{
    struct visited_records *v = ctx;
    assert_true(r->id > v->last_id);
    *v = (struct visited_records){v->n + 1, r->id};
    return GZ_OK;
}

static enum gz_err count_row_in_order(void *ctx, const struct loan_record_row *row)
{
    return count_in_order(ctx, &row->head);
}

static void pages_of_a_joined_loan_have_each_record_once(void **state)
{
    static const char *const drawdowns[] = {"loan.drawdown", "loan.repay", NULL};
    struct installed_bank   *b = *state;
    struct visited_records   all = {0}, drawn = {0}, found = {0};
    char                     event[16];
    ACCEPTED(send_repayment(b, FROM("counter", "R"), "J1"));
    forget_names(b);
    ACCEPTED(send_contract(b, FROM("core", "C1"), LIN, "青棠支行"));
    upgrade_from(b, STEPS_OF_48CC470);
    assert_ok(join_matters_all(&b->f.bank, b->f.db));
    for (int i = 0; i < SEARCH_PAGE; i++) {
        (void)snprintf(event, sizeof event, "R%d", i);
        ACCEPTED(send_repayment(b, FROM("core", event), "J1"));
    }
    ACCEPTED(send_drawdown(b, FROM("core", "D1"), "J1"));

    assert_ok(loan_records_visit(b->f.db, 2, NULL, count_row_in_order, &all));
    assert_int_equal(all.n, SEARCH_PAGE + 3);
    assert_ok(loan_records_visit(b->f.db, 2, drawdowns, count_row_in_order, &drawn));
    assert_int_equal(drawn.n, 1);
    assert_ok(search_by_loan(b->f.db, 2, 0, count_in_order, &found));
    assert_int_equal(found.n, SEARCH_PAGE);
    assert_ok(search_by_loan(b->f.db, 2, found.last_id, count_in_order, &found));
    assert_int_equal(found.n, all.n);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(all_sources_write_into_one_matter),
        INSTALLED_TEST(a_number_that_is_only_alike_is_told),
        INSTALLED_TEST(another_borrower_does_not_take_the_loan_over),
        INSTALLED_TEST(matters_of_the_first_release_become_one_loan),
        INSTALLED_TEST(matters_of_the_second_release_become_one_loan),
        INSTALLED_TEST(a_matter_without_a_name_is_found_all_the_same),
        INSTALLED_TEST(of_several_suits_those_at_a_court_stay),
        INSTALLED_TEST(pages_of_a_joined_loan_have_each_record_once),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}

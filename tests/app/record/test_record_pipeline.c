/* Rows of a batch file that meet one another while they are looked up, sealed and stored in lots:
 * the outcome is that of one behind the other. */

#include "app/evidence/check_store.h"
#include "app/record/find_records.h"
#include "app/record/record_pipeline.h"
#include "app/relation_fixture.h"
#include "store/evidence/matter.h"

enum { ROWS = 3000, LOANS = 6 * RECORD_LOT_ON_SERVER, EVENTS = 2500, AMOUNTS = 2 };

static uint32_t next_random(uint32_t *state)
{
    *state = *state * 1664525 + 1013904223;
    return *state >> 8;
}

/* Each record names the one before it of its loan, and each loan its last one. */
static void check_chains(struct bank_fixture *f)
{
    static struct hash last[LOANS + 3];
    static uint64_t    seq[LOANS + 3];
    static uint8_t     memory[4 * ENTRY_SIZE_MAX];
    int64_t            newest;
    struct matter      m = {0};
    memset(last, 0, sizeof last), memset(seq, 0, sizeof seq);
    assert_ok(record_last_id(f->db, &newest));
    for (int64_t id = 1; id <= newest; id++) {
        DEFER(record_fini) struct record r = {0};
        struct arena                     arena = {memory, 0, sizeof memory};
        struct entry                     e;
        const char                      *why;
        assert_ok(record_get_id(f->db, id, &r));
        assert_ok(entry_decode(buf_bytes(&r.entry), &arena, &e, &why));
        assert_true(r.matter_id < (int64_t)COUNT_OF(last));
        assert_int_equal(e.seq, ++seq[r.matter_id]);
        assert_int_equal(e.has_prev, e.seq > 1);
        if (e.has_prev) assert_true(hash_eq(e.prev, last[r.matter_id]));
        last[r.matter_id] = r.fingerprint;
    }
    while (matter_next(f->db, m.id, &m) == GZ_OK) {
        assert_int_equal(m.last_seq, seq[m.id]);
        assert_true(hash_eq(m.last_fingerprint, last[m.id]));
    }
}

static void no_finding(void *ctx, const struct found_in_store *f)
{
    (void)ctx;
    fail_msg("%s record=%lld", store_finding_word(f->what), (long long)f->record_id);
}

static void check_all(struct bank_fixture *f, uint64_t records)
{
    const struct store_listener l = {.found = no_finding};
    struct store_check          c = {0};
    assert_ok(check_store(&f->bank, f->db, &l, &c));
    assert_int_equal(c.records, records);
    check_chains(f);
}

/* Loans in no order, more of them than are kept, and numbers that come again soon or late. */
static void rows_that_repeat_one_another_are_found(void **state)
{
    struct bank_fixture       *f = *state;
    DEFER(buf_fini) struct buf text = {0};
    static unsigned            amount[EVENTS]; /* 0: not there yet */
    struct fixture_result      r;
    uint32_t                   random = 7;
    uint64_t                   accepted = 0, repeated = 0, conflicts = 0;
    memset(amount, 0, sizeof amount);
    assert_ok(buf_add_str(&text, "event|contract|name|amount|file\n"));
    for (unsigned i = 0; i < ROWS; i++) {
        const unsigned back = next_random(&random) % 4 == 0 ? next_random(&random) % 50 : 0;
        const unsigned event = (i * 5 / 6 + EVENTS - back) % EVENTS;
        const unsigned is = 1 + next_random(&random) % AMOUNTS;
        assert_ok(buf_addf(&text, "N%u|X%u|甲|%u.00|\n", event, event * 7 % LOANS, is));
        accepted += amount[event] == 0;
        repeated += amount[event] == is;
        conflicts += amount[event] != 0 && amount[event] != is;
        if (amount[event] == 0) amount[event] = is;
    }
    assert_ok(buf_add_byte(&text, 0));
    fixture_write(f, "batch/contract_1.txt", (const char *)text.p);
    assert_ok(fixture_submit(f, "batch/contract_1.txt", &r));
    assert_int_equal(r.counts.accepted, accepted);
    assert_int_equal(r.counts.repeated, repeated);
    assert_int_equal(r.counts.conflicts, conflicts);
    assert_true(repeated > 100 && conflicts > 100);
    check_all(f, accepted + 2); /* those of the set-up */
}

/* Each row corrects the one before it. */
static void a_row_corrects_the_one_before_it(void **state)
{
    enum { CORRECTIONS = RECORD_LOT + 2 };
    struct bank_fixture       *f = *state;
    DEFER(buf_fini) struct buf rows = {0};
    struct fixture_result      r;
    assert_ok(buf_add_str(&rows, "K0|L1|E1|错\n"));
    for (unsigned i = 1; i < CORRECTIONS; i++)
        assert_ok(buf_addf(&rows, "K%u|L1|K%u|错\n", i, i - 1));
    assert_ok(buf_add_byte(&rows, 0));
    relation_submit(f, "correction", "event|contract|what|why\n", (const char *)rows.p, &r);
    assert_int_equal(r.counts.accepted, CORRECTIONS);
    check_all(f, CORRECTIONS + 2);
}

static void run_sql(struct bank_fixture *f, const char *sql)
{
    assert_ok(db_begin(f->db));
    assert_ok(tests_on_server() ? pg_schema_run(f->db, bytes_str(sql)) : alter_rows(f->db, sql));
    assert_ok(db_commit(f->db));
}

static enum gz_err count_one(void *ctx, const struct found_record *found)
{
    (void)found;
    ++*(int64_t *)ctx;
    return GZ_OK;
}

/* Records of the loan that has this number. */
static int64_t count_found(struct bank_fixture *f, const char *contract_no)
{
    const struct find_query q = {.by = FIND_CONTRACT, .value = bytes_str(contract_no)};
    int64_t                 n = 0, next;
    assert_ok(find_records(&f->bank, f->db, &q, count_one, &n, &next));
    return n;
}

/* In one transaction and in several, however often the typing changes. */
static void a_number_in_many_typings_is_one_loan(void **state)
{
    static const char *const typed[] = {"ls-1/a", "LS-1-A", "ＬＳ－１－Ａ", "Ls—1—a"};
    struct bank_fixture     *f = *state;
    struct fixture_result    r;
    for (unsigned round = 0; round < 2; round++) {
        DEFER(buf_fini) struct buf text = {0};
        assert_ok(buf_add_str(&text, "event|contract|name|amount|file\n"));
        for (unsigned i = 0; i < 2 * RECORD_LOT; i++)
            assert_ok(buf_addf(&text, "N%u-%u|%s|甲|1.00|\n", round, i, typed[i % 4]));
        assert_ok(buf_addf(&text, "M%u|LS-1A|甲|1.00|\n", round)); /* another one */
        assert_ok(buf_add_byte(&text, 0));
        fixture_write(f, "batch/contract_1.txt", (const char *)text.p);
        assert_ok(fixture_submit(f, "batch/contract_1.txt", &r));
        assert_int_equal(r.counts.accepted, 2 * RECORD_LOT + 1);
        /* Not of the typing that it was begun with. */
        assert_int_equal(strncmp(r.notices, "3:loan_number 4:loan_number 5:loan_number 7:", 44), 0);
        check_all(f, (round + 1) * (2 * RECORD_LOT + 1) + 2);
    }
    for (size_t i = 0; i < COUNT_OF(typed); i++)
        assert_int_equal(count_found(f, typed[i]), 4 * RECORD_LOT);
    assert_int_equal(count_found(f, "ls 1a"), 2);
    assert_int_equal(count_found(f, "l-1"), 0); /* the set-up has L1 */
}

/* Wherever in the lots a row cannot be stored: nothing of the file is left, and it comes in
 * afterwards. */
static void what_fails_midway_leaves_nothing(void **state)
{
    static const unsigned      bad[] = {1, RECORD_LOT, RECORD_LOT + 1, 2 * RECORD_LOT + 1, 100};
    struct bank_fixture       *f = *state;
    DEFER(buf_fini) struct buf text = {0};
    struct fixture_result      r;
    assert_ok(buf_add_str(&text, "event|contract|name|amount|file\n"));
    for (unsigned i = 1; i <= 100; i++) assert_ok(buf_addf(&text, "N%u|X%u|甲|1.00|\n", i, i % 9));
    assert_ok(buf_add_byte(&text, 0));
    fixture_write(f, "batch/contract_1.txt", (const char *)text.p);
    for (size_t i = 0; i < COUNT_OF(bad); i++) {
        char sql[256];
        (void)snprintf(sql, sizeof sql,
                       "CREATE TRIGGER bad BEFORE INSERT ON record WHEN NEW.number = 'N%u'"
                       " BEGIN SELECT RAISE(ABORT, 'on purpose'); END",
                       bad[i]);
        run_sql(f, sql);
        assert_true(fixture_submit(f, "batch/contract_1.txt", &r) != GZ_OK);
        run_sql(f, "DROP TRIGGER bad");
        check_all(f, 2);
    }
    assert_ok(fixture_submit(f, "batch/contract_1.txt", &r));
    assert_int_equal(r.counts.accepted, 100);
    check_all(f, 102);
}

#define LOTS_TEST(name) cmocka_unit_test_setup_teardown(name, correction_set_up, relation_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        LOTS_TEST(rows_that_repeat_one_another_are_found),
        LOTS_TEST(a_row_corrects_the_one_before_it),
        LOTS_TEST(a_number_in_many_typings_is_one_loan),
        LOTS_TEST(what_fails_midway_leaves_nothing),
    };
    log_set_level(LOG_ALARM + 1); /* the failures are on purpose */
    RUN_TESTS(tests);
}

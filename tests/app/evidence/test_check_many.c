/* The check of the whole store fetches its records in groups, and misses none of them. */
#include "app/bank_fixture.h"

#include "app/evidence/check_store.h"

enum { ROWS = 300 };

static int set_up(void **state)
{
    DEFER(buf_fini) struct buf rows = {0};
    struct bank_fixture       *f = malloc(sizeof *f);
    struct fixture_result      r;
    log_set_level(LOG_ALARM + 1); /* the damage is on purpose */
    fixture_init(f);
    assert_ok(buf_add_str(&rows, "event|contract|name|amount|file\n"));
    for (int i = 1; i <= ROWS; i++) assert_ok(buf_addf(&rows, "E%d|L%d|甲|1.00|\n", i, i));
    assert_ok(buf_add_byte(&rows, 0));
    fixture_write(f, "batch/contract_1.txt", (const char *)rows.p);
    assert_ok(fixture_submit(f, "batch", &r));
    assert_int_equal(r.counts.accepted, ROWS);
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    fixture_fini(*state);
    free(*state);
    return 0;
}

static void note_finding(void *ctx, const struct found_in_store *f)
{
    assert_ok(buf_addf(ctx, "%lld:%s ", (long long)f->record_id, store_finding_word(f->what)));
}

static void expect_findings(struct bank_fixture *f, const char *text)
{
    DEFER(buf_fini) struct buf  said = {0};
    struct store_check          counts = {0};
    const struct store_listener listener = {.ctx = &said, .found = note_finding};
    assert_ok(check_store(&f->bank, f->db, &listener, &counts));
    assert_ok(buf_add_byte(&said, 0));
    assert_string_equal(said.p, text);
    assert_int_equal(counts.records, ROWS);
}

static void a_server_gets_fewer_calls_than_there_are_records(void **state)
{
    struct bank_fixture *f = *state;
    const int64_t        before = tests_on_server() ? server_count_calls(f->db) : 0;
    expect_findings(f, "");
    if (tests_on_server()) assert_in_range(server_count_calls(f->db) - before, 1, ROWS);
}

/* As `database move` does it. */
static void the_check_also_runs_within_a_transaction(void **state)
{
    struct bank_fixture *f = *state;
    assert_ok(db_begin(f->db));
    expect_findings(f, "");
    assert_ok(db_commit(f->db));
}

static void damage_at_the_edges_of_a_group_is_named(void **state)
{
    struct bank_fixture *f = *state;
    assert_ok(alter_rows(f->db, "UPDATE record SET seq = 9 WHERE id IN (1, 128, 129, 300)"));
    assert_ok(alter_rows(f->db, "UPDATE matter SET last_seq = 7 WHERE id = 257"));
    expect_findings(f, "1:row 128:row 129:row 257:matter 300:row ");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_server_gets_fewer_calls_than_there_are_records),
        cmocka_unit_test(the_check_also_runs_within_a_transaction),
        cmocka_unit_test(damage_at_the_edges_of_a_group_is_named),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}

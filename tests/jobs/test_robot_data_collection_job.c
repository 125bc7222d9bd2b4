/* Loans in default are collected once, by themselves: not those with a suit, nor again. */
#include "jobs/robot_jobs.h"

#include <time.h>

#include "app/bank_fixture.h"
#include "app/litigation/lists/loan_and_suit_list_summaries.h"
#include "host/json_ref.h"
#include "store/litigation/suit_table.h"
#include "store/robot/robot_collected_loan_data.h"

enum { PATIENCE_MS = 20 * 1000 };

static int64_t add_overdue(struct bank_fixture *f, const struct robot_task_context *office,
                           const char *no)
{
    DEFER(json_unref) json_t *row = json_pack("{s:s}", "contract_no", no);
    DEFER(cached_list_entry_fini) struct cached_list_entry o = {0};
    assert_ok(robot_find_loan_by_contract_no(office, bytes_str(no), &o.matter_id));
    assert_ok(db_begin(f->db));
    assert_ok(list_summary_encrypt(&f->bank, f->db, row, NULL, &o));
    assert_ok(list_cache_put(f->db, &o));
    assert_ok(db_commit(f->db));
    return o.matter_id;
}

/* Robots go by themselves only where somebody was reminded. */
static void add_notices(struct bank_fixture *f)
{
    fixture_close(f);
    fixture_write(f, "kinds/loan.notice.yaml",
                  "kind: loan.notice\nlabel: 通知\nlegal_ground: 合同\nlate_after: 3600\n"
                  "basis: contract\nconsent: none\nretention_days: 3650\nfields:\n"
                  "  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, "
                  "mask: last6, required: true}\n");
    fixture_write(f, "mappings/notice.yaml",
                  "kind: loan.notice\nfile: notice\nsource: test\ncharset: utf-8\n"
                  "event_number: event\nmatter: contract_no\ncolumns:\n  contract: contract_no\n");
    fixture_open(f);
    fixture_write(f, "batch/notice_1.txt", "event|contract\nN1|L1\nN2|L2\nN3|L3\n");
}

static int64_t round_of(struct bank_fixture *f, int64_t matter_id)
{
    DEFER(loan_data_collected_by_robots_fini) struct loan_data_collected_by_robots c = {0};
    const enum gz_err e = loan_data_collected_by_robots_get(f->db, matter_id, &c);
    return e == GZ_MISSING ? 0 : c.task_group_id;
}

static void wait_for_robots(struct bank_fixture *f, int64_t matter_id)
{
    const int64_t until = clock_monotonic_ms() + PATIENCE_MS;
    while (round_of(f, matter_id) == 0 && clock_monotonic_ms() < until)
        (void)nanosleep(&(struct timespec){.tv_nsec = 10 * 1000 * 1000}, NULL);
    assert_true(round_of(f, matter_id) > 0);
}

static void what_comes_into_default_is_collected_once(void **)
{
    struct bank_fixture                            f;
    DEFER(buf_fini) struct buf                     why = {0};
    DEFER(flow_library_close) struct flow_library *flows = NULL;
    struct job                                    *job = NULL;
    struct fixture_result                          r;
    fixture_init(&f);
    add_notices(&f);
    fixture_write(
        &f, "batch/contract_1.txt",
        "event|contract|name|amount|file\nE1|L1|甲|1.00|\nE2|L2|乙|1.00|\nE3|L3|丙|1.00|\n");
    assert_ok(fixture_submit(&f, "batch", &r));
    assert_ok(flow_library_open("/nowhere", &flows, &why)); /* the program's own */
    struct robot_task_context office = {.bank = &f.bank, .db = f.db, .scripts = flows};
    int64_t                   repaid, overdue = add_overdue(&f, &office, "L1");
    assert_ok(robot_find_loan_by_contract_no(&office, BYTES_LIT("L2"), &repaid));
    fixture_open_pool(&f);
    assert_err(JOB_OPEN(robot_collect_job, office.bank, &job, office, BYTES_LIT("8 pm")),
               GZ_MALFORMED);

    assert_ok(JOB_OPEN(robot_collect_job, office.bank, &job, office, BYTES_LIT("20:00")));
    wait_for_robots(&f, overdue);
    job_close(&job);
    const int64_t first = round_of(&f, overdue);
    assert_int_equal(round_of(&f, repaid), 0);

    const int64_t later = add_overdue(&f, &office, "L3");
    assert_ok(JOB_OPEN(robot_collect_job, office.bank, &job, office, BYTES_LIT("20:00")));
    wait_for_robots(&f, later);
    job_close(&job);
    assert_int_equal(round_of(&f, overdue), first);
    fixture_fini(&f);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(what_comes_into_default_is_collected_once)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}

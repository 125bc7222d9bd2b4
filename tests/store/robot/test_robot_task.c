/* What waits for robots is counted for each flow; who idles writes seldom that it is there. */
#include "store/robot/robot_task.h"

#include "store/robot/robot_access.h"
#include "store/store_fixture.h"

enum { NOW_MS = 1000 * 1000 };

static void add_task(int64_t matter_id, const char *flow, enum robot_task_state state,
                     int64_t from_ms)
{
    struct robot_task t = {.matter_id = matter_id, .state = state, .not_before_ms = from_ms};
    (void)snprintf(t.script_name, sizeof t.script_name, "%s", flow);
    assert_ok(buf_add_str(&t.encrypted_data, "sealed"));
    assert_ok(robot_task_add(db, &t));
    robot_task_fini(&t);
}

static void demand_counts_what_may_begin(void **)
{
    struct matter             m;
    struct robot_task_backlog ledger, customer;
    assert_ok(db_begin(db));
    add_matter(1, &m);
    add_task(m.id, "loan-ledger", ROBOT_WAITING, 0);
    add_task(m.id, "loan-ledger", ROBOT_WAITING, NOW_MS);
    add_task(m.id, "loan-ledger", ROBOT_WAITING, NOW_MS + 1); /* later */
    add_task(m.id, "loan-ledger", ROBOT_RUNNING, 0);
    add_task(m.id, "loan-ledger", ROBOT_DONE, 0);
    add_task(m.id, "customer", ROBOT_RUNNING, 0);
    assert_ok(robot_task_count_backlog(db, BYTES_LIT("loan-ledger"), NOW_MS, &ledger));
    assert_ok(robot_task_count_backlog(db, BYTES_LIT("customer"), NOW_MS, &customer));
    assert_ok(db_commit(db));
    assert_int_equal(ledger.waiting, 2);
    assert_int_equal(ledger.running, 1);
    assert_int_equal(customer.waiting, 0);
    assert_int_equal(customer.running, 1);
}

static enum gz_err take_seen(void *ctx, const struct robot_heartbeat *r)
{
    *(int64_t *)ctx = r->seen_ms;
    return GZ_OK;
}

static enum gz_err take_browser(void *ctx, const struct robot_heartbeat *r)
{
    memcpy(ctx, r->browser.p, r->browser.n);
    return GZ_OK;
}

static int64_t see_robot(int64_t at_ms, const char *browser)
{
    const struct robot_heartbeat r = {BYTES_LIT("r1"), bytes_str(browser), at_ms};
    int64_t                      seen_ms = 0;
    assert_ok(db_begin(db));
    assert_ok(robot_heartbeat_put(db, &r));
    assert_ok(db_commit(db));
    assert_ok(robot_heartbeat_list(db, 0, take_seen, &seen_ms));
    return seen_ms;
}

static void idle_robot_writes_seldom(void **)
{
    char browser[16] = "";
    assert_int_equal(see_robot(NOW_MS, ""), NOW_MS);
    assert_int_equal(see_robot(NOW_MS + 2000, ""), NOW_MS);
    assert_int_equal(see_robot(NOW_MS + 3000, "chrome 1"), NOW_MS + 3000); /* news */
    assert_int_equal(see_robot(NOW_MS + 13000, ""), NOW_MS + 13000);
    assert_ok(robot_heartbeat_list(db, 0, take_browser, browser));
    assert_string_equal(browser, "chrome 1"); /* a beat does not name it */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(demand_counts_what_may_begin),
        STORE_TEST(idle_robot_writes_seldom),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}

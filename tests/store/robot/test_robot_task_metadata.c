/* Which tasks are listed and counted without opening them. */
#include "store/robot/robot_task_metadata.h"

#include <stdio.h>

#include "store/store_fixture.h"

static int64_t loan;

static int64_t add_task(const char *flow, enum robot_task_state state, int64_t ended_ms)
{
    struct robot_task t = {
        .matter_id = loan, .state = state, .created_ms = 1, .ended_ms = ended_ms};
    (void)snprintf(t.script_name, sizeof t.script_name, "%s", flow);
    assert_ok(buf_add_str(&t.encrypted_data, "sealed"));
    assert_ok(robot_task_add(db, &t));
    robot_task_fini(&t);
    return t.id;
}

struct seen {
    size_t                     n;
    struct robot_task_metadata heads[8];
};
static enum gz_err note_head(void *ctx, const struct robot_task_metadata *h)
{
    struct seen *s = ctx;
    assert_true(s->n < COUNT_OF(s->heads));
    s->heads[s->n++] = *h;
    return GZ_OK;
}

static void open_ones_and_late_ones_the_newest_first(void **)
{
    struct matter m;
    struct seen   s = {0};
    assert_ok(db_begin(db));
    add_matter(1, &m);
    loan = m.id;
    const int64_t replaced = add_task("ledger", ROBOT_STOPPED, 100);
    const int64_t stopped = add_task("archive", ROBOT_STOPPED, 100);
    (void)add_task("ledger", ROBOT_DONE, 999);
    const int64_t late = add_task("ledger", ROBOT_DONE, 1000);
    const int64_t waits = add_task("ledger", ROBOT_WAITING, 0);
    assert_ok(robot_task_metadata_list(db, 1000, note_head, &s));
    const int64_t expected[] = {waits, late, stopped, replaced};
    assert_int_equal(s.n, COUNT_OF(expected));
    for (size_t i = 0; i < s.n; i++) assert_int_equal(s.heads[i].id, expected[i]);
    assert_int_equal(s.heads[2].state, ROBOT_STOPPED);
    /* The loan was asked for anew: nobody has to mend the old task. */
    assert_int_equal(s.heads[3].state, ROBOT_CANCELLED);
    assert_string_equal(s.heads[3].script_name, "ledger");
}

int main(void)
{
    const struct CMUnitTest tests[] = {STORE_TEST(open_ones_and_late_ones_the_newest_first)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}

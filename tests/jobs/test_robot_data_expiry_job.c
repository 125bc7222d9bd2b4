/* The thread removes old files and older tasks by itself, and leaves what is young. */
#include "jobs/robot_jobs.h"

#include <time.h>

#include "host/host.h"
#include "store/robot/robot_task.h"
#include "store/robot/robot_task_trace.h"
#include "store/store_fixture.h"

enum { FILES_DAYS = 30, PATIENCE_MS = 20 * 1000 };

static int64_t add_task(int64_t loan, int days_ago)
{
    const int64_t     at_ms = time_to_ms(clock_now()) - INT64_C(24) * 3600 * 1000 * days_ago;
    struct robot_task t = {.matter_id = loan,
                           .script_name = "f",
                           .state = ROBOT_DONE,
                           .created_ms = at_ms,
                           .ended_ms = at_ms};
    assert_ok(buf_add_str(&t.encrypted_data, "sealed"));
    assert_ok(robot_task_add(db, &t));
    for (int i = 0; i < 20; i++) { /* more than one turn takes */
        struct robot_task_file f = {.task_id = t.id,
                                    .at_ms = at_ms,
                                    .kind = ROBOT_SCREENSHOT,
                                    .encrypted_name = BYTES_LIT("name"),
                                    .encrypted_content = BYTES_LIT("content")};
        assert_ok(robot_file_add(db, &f));
    }
    robot_task_fini(&t);
    return t.id;
}

static enum gz_err count_file(void *ctx, int64_t)
{
    ++*(int *)ctx;
    return GZ_OK;
}

static int count_files(int64_t task)
{
    int n = 0;
    assert_ok(robot_file_list_ids(db, task, ROBOT_SCREENSHOT, count_file, &n));
    return n;
}

static bool has_task(int64_t id)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    return robot_task_get(db, id, &t) == GZ_OK;
}

static void what_is_old_goes_by_itself(void **)
{
    struct job     *job = NULL;
    struct matter   m;
    struct db      *writer = NULL;
    struct db_pool *pool = NULL;
    assert_ok(db_begin(db));
    add_matter(1, &m);
    const int64_t ancient = add_task(m.id, ROBOT_TASK_DAYS + 1);
    const int64_t old = add_task(m.id, FILES_DAYS + 1), young = add_task(m.id, FILES_DAYS - 1);
    assert_ok(db_commit(db));
    assert_ok(open_code(in_folder("db"), &writer));
    assert_ok(db_pool_open(&writer, &pool));
    const struct bank bank = {.pool = pool};
    assert_ok(JOB_OPEN(robot_expiry_job, &bank, &job, FILES_DAYS));
    const int64_t until = clock_monotonic_ms() + PATIENCE_MS;
    while ((has_task(ancient) || count_files(old) > 0) && clock_monotonic_ms() < until)
        (void)nanosleep(&(struct timespec){.tv_nsec = 10 * 1000 * 1000}, NULL);
    assert_false(has_task(ancient));
    assert_int_equal(count_files(old), 0);
    assert_true(has_task(old));
    job_close(&job); /* it has looked at all */
    db_pool_close(&pool);
    assert_int_equal(count_files(young), 20);
}

int main(void)
{
    const struct CMUnitTest tests[] = {STORE_TEST(what_is_old_goes_by_itself)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}

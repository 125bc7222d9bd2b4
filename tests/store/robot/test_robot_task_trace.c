/* What robots have left behind goes once its time is over, in small pieces, and nothing else. */
#include "store/robot/robot_task_trace.h"

#include "store/robot/robot_task.h"
#include "store/store_fixture.h"

static int64_t loan;

/* One that ended at ended_ms (0: it has not), with a step, a question and two files of at_ms. */
static int64_t add_task(int64_t ended_ms, int64_t at_ms)
{
    struct robot_task t = {.matter_id = loan,
                           .script_name = "loan-ledger",
                           .state = ended_ms == 0 ? ROBOT_RUNNING : ROBOT_DONE,
                           .created_ms = at_ms,
                           .ended_ms = ended_ms};
    assert_ok(buf_add_str(&t.encrypted_data, "sealed"));
    assert_ok(robot_task_add(db, &t));
    struct robot_question_to_staff q = {
        .task_id = t.id, .at_ms = at_ms, .text = BYTES_LIT("?"), .picture = BYTES_LIT("png")};
    assert_ok(robot_trace_add_step(db, t.id, BYTES_LIT("steps")));
    assert_ok(robot_question_add(db, &q));
    for (int kind = ROBOT_SCREENSHOT; kind <= ROBOT_DOWNLOAD; kind++) {
        struct robot_task_file f = {.task_id = t.id,
                                    .at_ms = at_ms,
                                    .kind = (enum robot_file_kind)kind,
                                    .encrypted_name = BYTES_LIT("name"),
                                    .encrypted_content = BYTES_LIT("content")};
        assert_ok(robot_file_add(db, &f));
    }
    robot_task_fini(&t);
    return t.id;
}

static void begin_with_loan(void)
{
    struct matter m;
    assert_ok(db_begin(db));
    add_matter(1, &m);
    loan = m.id;
}

static enum gz_err count_step(void *ctx, struct bytes)
{
    ++*(int *)ctx;
    return GZ_OK;
}

static enum gz_err count_file(void *ctx, int64_t)
{
    ++*(int *)ctx;
    return GZ_OK;
}

static int count_left(int64_t task)
{
    int n = 0;
    assert_ok(robot_trace_visit_steps(db, task, count_step, &n));
    assert_ok(robot_file_list_ids(db, task, ROBOT_SCREENSHOT, count_file, &n));
    assert_ok(robot_file_list_ids(db, task, ROBOT_DOWNLOAD, count_file, &n));
    return n;
}

static void files_of_tasks_that_ended_before_go_in_pieces(void **)
{
    uint64_t removed = 0;
    begin_with_loan();
    const int64_t over = add_task(900, 800), late = add_task(1000, 800), runs = add_task(0, 800);
    assert_ok(robot_file_delete_old(db, 1000, 1, &removed));
    assert_int_equal(removed, 1);
    assert_int_equal(count_left(over), 2);
    assert_ok(robot_file_delete_old(db, 1000, 8, &removed));
    assert_int_equal(removed, 1);
    assert_ok(robot_file_delete_old(db, 1000, 8, &removed));
    assert_int_equal(removed, 0);
    assert_int_equal(count_left(over), 1); /* its steps stay */
    assert_int_equal(count_left(late), 3);
    assert_int_equal(count_left(runs), 3);
    assert_ok(db_commit(db));
    assert_sound();
}

/* Somebody may let it go on after his holidays. */
static void a_stopped_filing_keeps_its_papers(void **)
{
    uint64_t removed = 0;
    begin_with_loan();
    for (int s = ROBOT_DONE; s <= ROBOT_STOPPED; s++) {
        DEFER(robot_task_fini) struct robot_task t = {0};
        struct robot_task_file                   f = {.task_id = add_task(900, 2000),
                                                      .at_ms = 800,
                                                      .kind = ROBOT_UPLOAD,
                                                      .encrypted_name = BYTES_LIT("name"),
                                                      .encrypted_content = BYTES_LIT("content")};
        assert_ok(robot_file_add(db, &f));
        assert_ok(robot_task_get(db, f.task_id, &t));
        t.state = (enum robot_task_state)s;
        assert_ok(robot_task_update(db, &t));
    }
    assert_ok(robot_file_delete_old(db, 1000, 8, &removed));
    assert_int_equal(removed, 1);
    assert_ok(db_commit(db));
}

static void tasks_go_with_all_that_belongs_to_them(void **)
{
    struct robot_task found;
    uint64_t          removed = 0;
    begin_with_loan();
    const int64_t first = add_task(800, 800), second = add_task(900, 800), runs = add_task(0, 1);
    assert_ok(robot_task_delete_old(db, 1000, 1, &removed));
    assert_int_equal(removed, 1);
    assert_err(robot_task_get(db, first, &found), GZ_MISSING);
    assert_int_equal(count_left(first), 0);
    assert_int_equal(count_left(second), 3);
    assert_ok(robot_task_delete_old(db, 1000, 50, &removed));
    assert_int_equal(removed, 1);
    assert_ok(robot_task_delete_old(db, 1000, 50, &removed));
    assert_int_equal(removed, 0);
    assert_int_equal(count_left(runs), 3);
    assert_ok(db_commit(db));
    assert_sound();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(files_of_tasks_that_ended_before_go_in_pieces),
        STORE_TEST(a_stopped_filing_keeps_its_papers),
        STORE_TEST(tasks_go_with_all_that_belongs_to_them),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}

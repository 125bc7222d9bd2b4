/* A small file is read between two groups of rows of another, at every door, and nothing else
 * changes its place. Each test names the order in which the rows were recorded. */
#include "app/bank_fixture.h"

#include <pthread.h>
#include <sched.h>

#include "app/evidence/batch_file_upload.h"
#include "app/evidence/take_inbox.h"
#include "store/db/statement.h"

enum { YU = 7, TWO_GROUPS = 300 /* rows: 250 and 50 */ };
enum file_size { AS_ITS_ROWS, LARGE };

static int set_up(void **state)
{
    struct bank_fixture *f = malloc(sizeof *f);
    fixture_init(f);
    assert_ok(folder_make(fixture_path(f, "in"), 0700));
    assert_ok(folder_make(fixture_path(f, "done"), 0700));
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    fixture_fini(*state);
    free(*state);
    return 0;
}

/* Empty lines at its end make a file large, and cost no time. */
static void write_rows(const char *path, int rows, enum file_size size)
{
    static int                 events;
    DEFER(buf_fini) struct buf text = {0};
    assert_ok(buf_add_str(&text, "event|contract|name|amount|file\n"));
    for (int i = 0; i < rows; i++) assert_ok(buf_addf(&text, "E%d|L1|甲|1.00|\n", ++events));
    while (size == LARGE && text.n <= FILE_SMALL_MAX) assert_ok(buf_add_byte(&text, '\n'));
    assert_ok(file_replace(path, buf_bytes(&text), 0600));
}

/* want: "a250 b1 ", for 250 rows of contract_a.txt and then one of contract_b.txt. */
static void expect_order(struct bank_fixture *f, const char *want)
{
    static const char sql[] =
        "SELECT substr(b.name, 10, 1) FROM record r JOIN batch b ON b.id = batch_id ORDER BY r.id";
    DEFER(statement_end) struct statement q = {0};
    DEFER(buf_fini) struct buf            files = {0}, order = {0};
    assert_ok(statement_read(f->db, sql, &q));
    while (statement_row(&q) == GZ_OK) assert_ok(buf_add(&files, column_bytes(&q, 0)));
    for (size_t from = 0, to = 1; to <= files.n; to++) {
        if (to < files.n && files.p[to] == files.p[from]) continue;
        assert_ok(buf_addf(&order, "%c%zu ", files.p[from], to - from));
        from = to;
    }
    assert_ok(buf_add_byte(&order, 0));
    assert_string_equal((const char *)order.p, want);
}

/* --- by page ---------------------------------------------------------------------------------- */

/* One folder with a file for each of the letters. */
static void hand_in_files(struct bank_fixture *f, const char *letters, int rows,
                          enum file_size size)
{
    struct delivery d[2] = {0};
    char            folder[DELIVERY_FOLDER_MAX + 1], name[FIXTURE_PATH];
    assert_ok(batch_upload_create_folder(fixture_path(f, "in"), YU, folder));
    for (size_t i = 0; letters[i] != 0; i++) {
        d[i].file = i + 1;
        (void)snprintf(d[i].name, sizeof d[i].name, "contract_%c.txt", letters[i]);
        (void)snprintf(name, sizeof name, "in/%s/%zu", folder, i + 1);
        write_rows(fixture_path(f, name), rows, size);
    }
    assert_ok(batch_upload_queue_for_import(f->db, fixture_path(f, "in"), YU, folder, d,
                                            strlen(letters)));
}

static void by_page_small_files_of_other_folders_pass(void **state)
{
    struct bank_fixture *f = *state;
    enum gz_err          e = GZ_OK;
    hand_in_files(f, "ab", TWO_GROUPS, AS_ITS_ROWS);
    hand_in_files(f, "c", 3, LARGE);
    hand_in_files(f, "de", 1, AS_ITS_ROWS);
    while (e == GZ_OK) e = batch_upload_import_next_file(&f->bank, f->db, fixture_path(f, "in"));
    assert_err(e, GZ_MISSING);
    expect_order(f, "a250 d1 a50 e1 b300 c3 ");
}

/* --- by the watched folder -------------------------------------------------------------------- */

struct watching {
    struct bank_fixture *f;
    char                 inbox[FIXTURE_PATH], done[FIXTURE_PATH];
    struct inbox_counts  counts;
    enum gz_err          error;
    _Atomic bool         is_over;
};

static void *watch_once(void *ctx)
{
    struct watching *w = ctx;
    w->error = inbox_take(&w->f->bank, w->f->db, w->inbox, w->done, clock_now(), &w->counts);
    w->is_over = true;
    return NULL;
}

static void drop_file(struct bank_fixture *f, char letter, int rows, enum file_size size)
{
    char name[FIXTURE_PATH];
    (void)snprintf(name, sizeof name, "in/contract_%c.txt", letter);
    write_rows(fixture_path(f, name), rows, size);
    (void)snprintf(name, sizeof name, "in/contract_%c.OK", letter);
    fixture_write(f, name, "");
}

/* The closed gate holds the round in its first file, whose mark it has renamed by then. */
static void in_the_watched_folder_small_files_pass_that_come_meanwhile(void **state)
{
    struct bank_fixture *f = *state;
    struct watching      w = {.f = f};
    struct key_gate      gate;
    pthread_t            thread;
    key_gate_init(&gate);
    f->bank.gate = &gate;
    (void)snprintf(w.inbox, sizeof w.inbox, "%s", fixture_path(f, "in"));
    (void)snprintf(w.done, sizeof w.done, "%s", fixture_path(f, "done"));
    drop_file(f, 'a', TWO_GROUPS, AS_ITS_ROWS);
    drop_file(f, 'b', 2, AS_ITS_ROWS);
    assert_ok(key_gate_be_alone(&gate, 0));
    assert_int_equal(pthread_create(&thread, NULL, watch_once, &w), 0);
    while (!w.is_over && access(fixture_path(f, "in/contract_a.txt.ok"), F_OK) != 0) sched_yield();
    drop_file(f, 'c', 3, LARGE);
    drop_file(f, 'd', 1, AS_ITS_ROWS);
    key_gate_reopen(&f->bank.gate);
    assert_int_equal(pthread_join(thread, NULL), 0);
    assert_ok(w.error);
    assert_int_equal(w.counts.taken, 3);
    assert_int_equal(w.counts.waiting, 0);
    assert_int_equal(access(fixture_path(f, "done/contract_d.txt.result.csv"), F_OK), 0);
    (void)watch_once(&w);
    expect_order(f, "a250 d1 a50 b2 c3 ");
    f->bank.gate = NULL;
    key_gate_fini(&gate);
}

/* --- by command ------------------------------------------------------------------------------- */

struct commands {
    struct bank_fixture *f;
    struct file_turns    turns;
    bool                 has_second;
};

static void submit_second(void *ctx)
{
    struct commands         *c = ctx;
    const struct submit_door door = {.kind = DOOR_COMMAND, .turns = &c->turns};
    if (c->has_second) return;
    c->has_second = true;
    assert_int_equal(c->turns.drawn, c->turns.served);               /* any caller could write, */
    assert_int_not_equal(pthread_mutex_trylock(&c->turns.large), 0); /* but for a large file */
    assert_ok(
        submit_batch(&c->f->bank, c->f->db, fixture_path(c->f, "in/contract_b.txt"), &door, NULL));
}

static void a_command_gives_its_turn_between_groups(void **state)
{
    struct commands          c = {.f = *state};
    const struct submit_door door = {DOOR_COMMAND, &c.turns, submit_second, &c};
    file_turns_init(&c.turns);
    write_rows(fixture_path(c.f, "in/contract_a.txt"), TWO_GROUPS, LARGE);
    write_rows(fixture_path(c.f, "in/contract_b.txt"), 1, AS_ITS_ROWS);
    assert_ok(
        submit_batch(&c.f->bank, c.f->db, fixture_path(c.f, "in/contract_a.txt"), &door, NULL));
    expect_order(c.f, "a250 b1 a50 ");
    assert_int_equal(pthread_mutex_trylock(&c.turns.large), 0);
    pthread_mutex_unlock(&c.turns.large);
    file_turns_fini(&c.turns);
}

static void what_is_judged_by_earlier_rows_keeps_its_place(void **state)
{
    static const struct {
        struct kind kind;
        int         corrects_field;
        bool        passes;
    } rows[] = {
        {{.name = BYTES_LIT("loan.repayment")}, -1, true},
        {{.name = BYTES_LIT("consent.grant")}, -1, false},
        {{.name = BYTES_LIT("consent.withdrawal")}, -1, false},
        {{.name = BYTES_LIT("credit.inquiry"), .consent.agreement = AGREEMENT_NONE + 1}, -1, false},
        {{.name = BYTES_LIT("evidence.note")}, -1, false},
        {{.name = BYTES_LIT("evidence.correction")}, 0, false},
    };
    const char *path = fixture_path(*state, "in/rows.txt");
    write_rows(path, 1, AS_ITS_ROWS);
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        const struct mapping m = {.kind = &rows[i].kind, .corrects_field = rows[i].corrects_field};
        assert_int_equal(file_may_pass(&m, path), rows[i].passes);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(by_page_small_files_of_other_folders_pass, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(in_the_watched_folder_small_files_pass_that_come_meanwhile,
                                        set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_command_gives_its_turn_between_groups, set_up, tear_down),
        cmocka_unit_test_setup_teardown(what_is_judged_by_earlier_rows_keeps_its_place, set_up,
                                        tear_down),
    };
    RUN_TESTS(tests);
}

/* Destroying a matter by order: who may, what is left, and that a crash at any instruction leaves
 * it either untouched or wholly destroyed. */
#include "app/earlier_fixture.h"

#include <errno.h>
#include <fcntl.h>
#include <sqlite3.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include "app/evidence/check_store.h"
#include "app/evidence/destroy_matter.h"
#include "app/litigation/lists/open_case.h"
#include "app/litigation/settings_shelf.h"
#include "app/record/record_parts.h"
#include "host/json_ref.h"
#include "store/db/statement.h"
#include "store/evidence/audit.h"
#include "store/evidence/erasure.h"
#include "store/evidence/hold.h"
#include "store/people/loan_branch.h"
#include "store/people/loan_index.h"
#include "store/people/person_loan.h"

#define HEADER "event|contract|name|amount|file\n"
enum { DAY = 24 * 3600, KILLED = 9, SWEEP_MAX = 2000, STEPS_RELEASED = 20 };

/* Sweeps take each third point, each one with GUZHENG_SOAK. */
static uint64_t sweep_step(void)
{
    return getenv("GUZHENG_SOAK") != NULL ? 1 : 3;
}

/* --- killed at the n-th call that changes the disk ---------------------------------------------
 * These definitions stand before those of the C library, for SQLite and for us. */

static struct {
    bool     is_on;
    uint64_t after, calls;
} killing;
static bool no_rename;
static int  keeper_renames = -1; /* so many more give the keepers' file its name; -1: all */

static void count_call(void)
{
    if (killing.is_on && killing.calls++ == killing.after) _exit(KILLED);
}

int fdatasync(int fd)
{
    count_call();
    return (int)syscall(SYS_fdatasync, fd);
}
int fsync(int fd)
{
    count_call();
    return (int)syscall(SYS_fsync, fd);
}
int ftruncate64(int fd, off_t size)
{
    count_call();
    return (int)syscall(SYS_ftruncate, fd, size);
}
ssize_t pwrite64(int fd, const void *p, size_t n, off_t at)
{
    count_call();
    return syscall(SYS_pwrite64, fd, p, n, at);
}
int rename(const char *from, const char *to)
{
    count_call();
    const bool is_keepers = bytes_ends(bytes_str(to), BYTES_LIT(KEEPER_FILE));
    if (no_rename || (is_keepers && keeper_renames >= 0 && keeper_renames-- == 0)) {
        errno = EIO;
        return -1;
    }
    return renameat(AT_FDCWD, from, AT_FDCWD, to);
}
int unlink(const char *path)
{
    count_call();
    return unlinkat(AT_FDCWD, path, 0);
}

/* --- a bank with two loans -------------------------------------------------------------------- */

static struct signer *operators[3];
static struct key     keys[3];

static void shell(const struct bank_fixture *f, const char *format)
{
    char command[4 * FIXTURE_PATH];
    snprintf(command, sizeof command, format, f->folder);
    assert_int_equal(system(command), 0);
}

static void make_operator(struct bank_fixture *f, size_t i)
{
    static const char *const names[] = {"op.a", "op.b", "op.c"};
    char                     file[8];
    snprintf(file, sizeof file, "op%zu", i);
    assert_ok(signer_create(fixture_path(f, file), SUITE_GM, KEY_OPERATOR, bytes_str(names[i]),
                            &keys[i]));
    assert_ok(signer_open(fixture_path(f, file), SUITE_GM, KEY_OPERATOR, bytes_str(names[i]),
                          &operators[i]));
}

static int set_up(void **state)
{
    struct bank_fixture  *f = malloc(sizeof *f);
    struct fixture_result r;
    log_set_level(LOG_ALARM + 1); /* the losses are on purpose */
    fixture_init(f);
    for (size_t i = 0; i < 3; i++) make_operator(f, i);
    fixture_write(f, "batch/files/c.pdf", "%PDF-1.4\nORIGINAL\n%%EOF\n");
    fixture_write(f, "batch/contract_1.txt",
                  HEADER "E1|L1|甲|1.00|c.pdf\nE2|L2|乙|2.00|c.pdf\nE3|L1|甲|3.00|\n");
    assert_ok(fixture_submit(f, "batch", &r));
    assert_int_equal(r.counts.accepted, 3);
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    fixture_fini(*state);
    for (size_t i = 0; i < 3; i++) signer_free(&operators[i]);
    free(*state);
    return 0;
}

static struct time days_from_now(int64_t days)
{
    return time_add_s(clock_now(), days * DAY);
}

/* What an order says besides its matter. */
struct terms {
    const char *organisation, *until, *hold, *grievance, *reason;
    size_t      signers[3], signers_n;
};
static const struct terms good = {"ccb.sd", "2020-01-31", "true", "true", "期满", {0, 1}, 2};

static void write_order(struct bank_fixture *f, const struct terms *t, struct buf *out)
{
    DEFER(buf_fini) struct buf text = {0};
    struct matter              m;
    assert_ok(matter_get_id(f->db, 1, &m));
    assert_ok(buf_addf(&text,
                       "{\"type\":\"guzheng/destroy-order/v1\",\"organisation\":\"%s\",\n"
                       "\"matter\":\"%s\",\"reason\":\"%s\",\"ground\":\"个人信息保护法第47条\",\n"
                       "\"retention_until\":\"%s\",\"no_legal_hold\":%s,"
                       "\"no_open_grievance\":%s}\n",
                       t->organisation, m.handle, t->reason, t->until, t->hold, t->grievance));
    assert_ok(buf_add(out, buf_bytes(&text)));
    assert_ok(buf_add_byte(out, '\n'));
    for (size_t i = 0; i < t->signers_n; i++)
        assert_ok(signer_sign_note(operators[t->signers[i]], buf_bytes(&text), out));
}

static enum gz_err destroy(struct bank_fixture *f, const struct terms *t, int64_t days)
{
    DEFER(buf_fini) struct buf order = {0}, why = {0};
    write_order(f, t, &order);
    const enum gz_err e = destroy_matter(&f->bank, f->db, keys, 2, buf_bytes(&order),
                                         days_from_now(days), open_case_find_in_loan, &why);
    if (e != GZ_OK) assert_true(why.n > 0);
    return e;
}

/* --- what is there ---------------------------------------------------------------------------- */

static void found(void *ctx, const struct found_in_store *f)
{
    char *text = ctx;
    snprintf(text + strlen(text), 256 - strlen(text), "%lld:%s ", (long long)f->record_id,
             store_finding_word(f->what));
}

static void expect(struct bank_fixture *f, const char *wanted)
{
    char                        text[256] = "";
    struct store_check          c = {0};
    const struct store_listener l = {.ctx = text, .found = found};
    assert_ok(check_store(&f->bank, f->db, &l, &c));
    assert_string_equal(text, wanted);
    assert_int_equal(c.damaged, 0);
}

static void reopen(struct bank_fixture *f)
{
    DEFER(buf_fini) struct buf why = {0};
    fixture_close(f);
    fixture_open(f);
    assert_ok(destroy_finish(f->vaults, f->bank.keepers, f->db, clock_now(), &why));
}

/* Both leave it closed. */
static void keep(struct bank_fixture *f)
{
    fixture_close(f);
    shell(f, "cd %s && mkdir kept && cp -a bank.sqlite identity.sqlite vault identity master"
             " identity-master kept/");
}

static void restore(struct bank_fixture *f)
{
    fixture_close(f);
    shell(f, "cd %s && rm -rf bank.sqlite* identity.sqlite* vault identity master*"
             " identity-master* && cp -a kept/. .");
}

static void what_is_destroyed_is_erased_and_the_rest_is_whole(void **state)
{
    const struct person_loan   whose = {{7}, 1, PERSON_BORROWER};
    struct loan_branch         lent = {"云汀分行", "青棠支行"};
    struct bank_fixture       *f = *state;
    DEFER(buf_fini) struct buf old = {0}, new = {0};
    struct fixture_result      r;
    struct record_file         file;
    char                       path[2 * FIXTURE_PATH];
    assert_ok(file_read(fixture_path(f, "master"), 100, &old));
    assert_ok(record_get_file(f->db, 1, 1, &file));
    expect(f, "");
    assert_ok(db_begin(f->db));
    assert_ok(person_loan_add(f->db, &whose));
    assert_ok(loan_branch_put(f->db, (struct branch_record){INT64_MAX, 1}, &lent));
    assert_ok(db_commit(f->db));
    assert_ok(destroy(f, &good, 4000));
    expect(f, "1:erased 3:erased ");
    assert_err(person_loan_check(f->db, whose.person, whose.matter_id), GZ_MISSING);
    assert_err(loan_branch_get(f->db, 1, &lent), GZ_MISSING);
    assert_ok(file_read(fixture_path(f, "master"), 100, &new));
    assert_false(bytes_eq(buf_bytes(&old), buf_bytes(&new)));
    snprintf(path, sizeof path, "%s/%.2s/%s", fixture_path(f, "identity"), file.blob, file.blob);
    assert_int_not_equal(access(path, F_OK), 0);
    reopen(f);
    expect(f, "1:erased 3:erased ");
    assert_err(destroy(f, &good, 4000), GZ_CONFLICT);
    fixture_write(f, "batch/contract_1.txt",
                  HEADER
                  "E1|L1|甲|1.00|c.pdf\nE2|L2|乙|2.00|c.pdf\nE9|L1|甲|3.00|\nE4|L2|乙|9.00|\n"
                  "E5|L5|丙|5.00|\n");
    assert_ok(fixture_submit(f, "batch", &r)); /* the loan is closed, others go on */
    assert_string_equal(r.codes, "2:erased 4:erased ");
    assert_int_equal(r.counts.repeated, 1);
    assert_int_equal(r.counts.accepted, 2);
    expect(f, "1:erased 3:erased ");
}

static void searches_forget_the_loan_and_settings_still_open(void **state)
{
    struct bank_fixture                               *f = *state;
    const int64_t                                      key = 7;
    DEFER(settings_shelf_close) struct settings_shelf *shelf = NULL;
    DEFER(json_unref)
    json_t *change =
        json_pack("{s:s, s:{}, s:{s:s}}", "list", "branches", "for", "patch", "court", "甲法院");
    const struct audit a = {.action = BYTES_LIT("settings_changed"), .who = BYTES_LIT("feng")};
    int64_t            found[2];
    size_t             n = 0;
    assert_ok(settings_shelf_open(&f->bank, f->db, NULL, &shelf));
    assert_ok(settings_shelf_add(shelf, f->db, settings_shelf_now(shelf), change, &a));
    settings_shelf_close(&shelf);
    assert_ok(db_begin(f->db));
    for (int64_t id = 1; id <= 2; id++)
        assert_ok(loan_index_put(
            f->db, &(struct indexed_loan){.id = id, .as_of = 1, .keys = &key, .keys_n = 1}));
    assert_ok(db_commit(f->db));
    assert_ok(destroy(f, &good, 4000));
    reopen(f);
    assert_ok(loan_index_find(f->db, key, found, COUNT_OF(found), &n));
    assert_true(n == 1 && found[0] == 2);
    assert_ok(settings_shelf_open(&f->bank, f->db, NULL, &shelf));
    assert_true(json_equal(settings_last_change(settings_shelf_now(shelf)), change));
}

/* As a release left it: what came under another typing is a matter of its own, which no job has
 * joined yet. */
static void all_matters_of_a_loan_are_held_and_destroyed_together(void **state)
{
    struct bank_fixture  *f = *state;
    struct fixture_result r;
    struct hold           hold = {.matter_id = 3, .reason = "保全", .by = "op", .added_ms = 1};
    sqlite3              *c = NULL;
    assert_int_equal(sqlite3_open(fixture_path(f, "bank.sqlite"), &c), SQLITE_OK);
    earlier_run(c, "DELETE FROM loan_name");
    assert_int_equal(sqlite3_close(c), SQLITE_OK);
    fixture_write(f, "batch/contract_1.txt", HEADER "E4|l1|甲|1.00|c.pdf\n");
    assert_ok(fixture_submit(f, "batch", &r));
    assert_ok(db_begin(f->db));
    assert_ok(hold_add(f->db, &hold));
    assert_ok(db_commit(f->db));
    fixture_set_back(f, STEPS_RELEASED);
    assert_err(destroy(f, &good, 4000), GZ_CONFLICT);
    assert_ok(db_begin(f->db));
    assert_ok(hold_remove(f->db, hold.id, 2));
    assert_ok(db_commit(f->db));
    assert_ok(destroy(f, &good, 4000));
    expect(f, "1:erased 3:erased 4:erased ");
}

static void a_backup_of_before_opens_nothing_with_the_keys_of_now(void **state)
{
    struct bank_fixture       *f = *state;
    DEFER(buf_fini) struct buf why = {0};
    fixture_close(f);
    shell(f, "cd %s && mkdir backup && cp bank.sqlite identity.sqlite backup/");
    fixture_open(f);
    assert_ok(destroy(f, &good, 4000));
    fixture_close(f);
    shell(f, "cd %s && rm -f *.sqlite-* && cp -f backup/*.sqlite .");
    assert_ok(db_open(fixture_path(f, "bank.sqlite"), &f->db, &why));
    assert_ok(db_join_identity(f->db, fixture_path(f, "identity.sqlite"), &why));
    const struct vault_options options[SIDES] = {
        {.folder = fixture_path(f, "vault"), .master = {.path = fixture_path(f, "master")}},
        {.folder = fixture_path(f, "identity"),
         .master = {.path = fixture_path(f, "identity-master")}}};
    assert_err(vaults_open(options, f->db, f->vaults, &why), GZ_MISMATCH);
    assert_ok(
        catalog_open(fixture_path(f, "kinds"), fixture_path(f, "mappings"), &f->catalog, &why));
}

/* --- who may, and when ------------------------------------------------------------------------ */

static void an_order_needs_two_listed_people_and_every_condition(void **state)
{
    static const struct {
        struct terms t;
        enum gz_err  e;
    } cases[] = {
        {{"ccb.sd", "2020-01-31", "true", "true", "期满", {0}, 1}, GZ_DENIED},
        {{"ccb.sd", "2020-01-31", "true", "true", "期满", {0, 0}, 2}, GZ_DENIED},
        {{"ccb.sd", "2020-01-31", "true", "true", "期满", {0, 2}, 2}, GZ_DENIED}, /* not listed */
        {{"ccb.sd", "2020-01-31", "true", "true", "期满", {0}, 0}, GZ_MALFORMED},
        {{"icbc.sd", "2020-01-31", "true", "true", "期满", {0, 1}, 2}, GZ_DENIED},
        {{"ccb.sd", "2020-01-31", "false", "true", "期满", {0, 1}, 2}, GZ_CONFLICT},
        {{"ccb.sd", "2020-01-31", "true", "false", "期满", {0, 1}, 2}, GZ_CONFLICT},
        {{"ccb.sd", "2020-01-31", "true", "true", "", {0, 1}, 2}, GZ_MALFORMED},
        {{"ccb.sd", "2099-01-31", "true", "true", "期满", {0, 1}, 2}, GZ_CONFLICT},
        {{"ccb.sd", "2020-02-31", "true", "true", "期满", {0, 1}, 2}, GZ_MALFORMED},
        {{"ccb.sd", "2020-01-31", "1", "true", "期满", {0, 1}, 2}, GZ_MALFORMED},
        {{"ccb.sd", "2020-01-31", "true", "true,\"x\":1", "期满", {0, 1}, 2}, GZ_MALFORMED},
    };
    struct bank_fixture *f = *state;
    for (size_t i = 0; i < COUNT_OF(cases); i++)
        assert_err(destroy(f, &cases[i].t, 4000), cases[i].e);
    assert_err(destroy(f, &good, 3649), GZ_CONFLICT); /* the kind's retention is not over */
    expect(f, "");
}

static void an_altered_order_is_nobodys(void **state)
{
    struct bank_fixture       *f = *state;
    DEFER(buf_fini) struct buf order = {0};
    write_order(f, &good, &order);
    for (size_t i = 0; i < order.n; i++) {
        DEFER(buf_fini) struct buf why = {0};
        order.p[i] ^= 1;
        assert_int_not_equal(destroy_matter(&f->bank, f->db, keys, 2, buf_bytes(&order),
                                            days_from_now(4000), open_case_find_in_loan, &why),
                             GZ_OK);
        order.p[i] ^= 1;
    }
    expect(f, "");
}

static void a_hold_stops_it(void **state)
{
    struct bank_fixture *f = *state;
    struct hold          h = {.matter_id = 1, .reason = "保全", .by = "x", .added_ms = 1};
    assert_ok(db_begin(f->db));
    assert_ok(hold_add(f->db, &h));
    assert_ok(db_commit(f->db));
    assert_err(destroy(f, &good, 4000), GZ_CONFLICT);
    expect(f, "");
    assert_ok(db_begin(f->db));
    assert_ok(hold_remove(f->db, h.id, 2));
    assert_ok(db_commit(f->db));
    assert_ok(destroy(f, &good, 4000));
    expect(f, "1:erased 3:erased ");
}

/* Another process that adds a hold just before the n-th statement of the destruction. */
struct holder {
    struct db  *db;
    uint64_t    after, seen;
    enum gz_err answer;
};

static enum gz_err add_hold(struct db *db)
{
    DEFER(db_rollback) struct db *open = NULL;
    struct hold h = {.matter_id = 1, .reason = "保全", .by = "x", .added_ms = 1};
    TRY(db_begin(db));
    open = db;
    TRY(hold_add(db, &h));
    open = NULL;
    return db_commit(db);
}

static int see_statement(unsigned kind, void *ctx, void *statement, void *sql)
{
    struct holder *h = ctx;
    (void)kind, (void)statement, (void)sql;
    if (h->seen++ == h->after) h->answer = add_hold(h->db);
    return 0;
}

/* It has no turn among our connections, and does not wait. */
static enum gz_err destroy_beside(struct bank_fixture *f, struct holder *h)
{
    DEFER(buf_fini) struct buf why = {0};
    assert_ok(db_open(fixture_path(f, "bank.sqlite"), &h->db, &why));
    struct write_turn *turn = h->db->turn;
    h->db->turn = NULL;
    (void)sqlite3_busy_timeout(h->db->c, 0);
    (void)sqlite3_trace_v2(f->db->c, SQLITE_TRACE_STMT, see_statement, h);
    const enum gz_err e = destroy(f, &good, 4000);
    (void)sqlite3_trace_v2(f->db->c, 0, NULL, NULL);
    if (e == GZ_OK) assert_err(add_hold(h->db), GZ_ERASED);
    h->db->turn = turn;
    db_close(&h->db);
    return e;
}

static void a_hold_of_the_same_instant_stops_it_or_is_refused(void **state)
{
    struct bank_fixture *f = *state;
    uint64_t             n = 0, tries = 0, added = 0, waits = 0, refused = 0;
    keep(f);
    for (bool more = true; more; n += sweep_step()) {
        struct holder h = {.after = n};
        fixture_open(f);
        const enum gz_err e = destroy_beside(f, &h);
        more = h.seen > n;
        if (more && h.answer == GZ_OK) assert_err(e, GZ_CONFLICT);
        else assert_ok(e);
        expect(f, e == GZ_OK ? "1:erased 3:erased " : "");
        added += more && h.answer == GZ_OK;
        waits += h.answer == GZ_BUSY;
        refused += h.answer == GZ_ERASED;
        tries += more;
        if (more) restore(f);
    }
    assert_int_equal(added + waits + refused, tries);
    assert_true(added > 0 && waits > 0 && refused > 0);
}

static enum gz_err note_action(void *ctx, int64_t id, const struct audit *a)
{
    char *text = ctx;
    (void)id;
    assert_int_equal(a->matter.n, ENTRY_MATTER_SIZE);
    snprintf(text + strlen(text), 128 - strlen(text), "%.*s/%.*s ", (int)a->action.n,
             (const char *)a->action.p, (int)a->who.n, (const char *)a->who.p);
    return GZ_OK;
}

static void it_is_logged_by_handle(void **state)
{
    struct bank_fixture               *f = *state;
    DEFER(erasure_fini) struct erasure e = {0};
    char                               text[128] = "";
    assert_ok(destroy(f, &good, 4000));
    assert_ok(audit_list(f->db, note_action, text));
    assert_string_equal(text, "destroy_ordered/op.a, op.b destroyed/guzheng ");
    assert_ok(erasure_get(f->db, 1, &e)); /* the order itself is kept */
    assert_true(e.done_ms > 0 && e.order.n > 0);
}

/* What would be lost with the old master key stops it before anything is done. */
static void a_key_that_cannot_be_opened_stops_it(void **state)
{
    struct bank_fixture *f = *state;
    struct matter        m;
    assert_ok(matter_get_id(f->db, 2, &m));
    const struct matter kept = m;
    m.wrapped_key[20] ^= 1;
    assert_ok(db_begin(f->db));
    assert_ok(matter_set_key(f->db, &m));
    assert_ok(db_commit(f->db));
    assert_err(destroy(f, &good, 4000), GZ_CORRUPT);
    assert_ok(db_begin(f->db));
    assert_ok(matter_set_key(f->db, &kept));
    assert_ok(db_commit(f->db));
    expect(f, "");
    reopen(f); /* the order is stored, and is carried through when it can be */
    expect(f, "1:erased 3:erased ");
}

/* --- killed anywhere -------------------------------------------------------------------------- */

/* The exit status of a process that destroys and is killed at its n-th call. */
static int destroy_and_die(struct bank_fixture *f, uint64_t n, const struct keepers *with)
{
    int         status = 0;
    const pid_t child = fork();
    if (child == 0) {
        fixture_open(f);
        f->bank.keepers = with;
        killing.after = n, killing.calls = 0, killing.is_on = true;
        _exit(destroy(f, &good, 4000) == GZ_OK ? 0 : 1);
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFEXITED(status));
    return WEXITSTATUS(status);
}

static bool is_destroyed(struct bank_fixture *f)
{
    DEFER(erasure_fini) struct erasure e = {0};
    const enum gz_err                  got = erasure_get(f->db, 1, &e);
    if (got == GZ_OK) assert_true(e.done_ms > 0);
    return got == GZ_OK;
}

static void killed_at_any_call_it_is_all_or_nothing(void **state)
{
    struct bank_fixture *f = *state;
    uint64_t             n = 0, untouched = 0, finished = 0;
    int                  status = KILLED;
    keep(f);
    for (; status == KILLED && n < SWEEP_MAX; n += sweep_step()) {
        restore(f);
        status = destroy_and_die(f, n, NULL);
        fixture_open(f);
        reopen(f);
        const bool done = is_destroyed(f);
        expect(f, done ? "1:erased 3:erased " : "");
        untouched += !done;
        finished += done;
    }
    assert_int_equal(status, 0);
    assert_true(untouched > 1 && finished > 6 && n < SWEEP_MAX);
    assert_int_not_equal(access(fixture_path(f, "master.next"), F_OK), 0);
}

/* --- the keepers of the master keys ----------------------------------------------------------- */

static struct keepers keepers;

static void name_keepers(struct bank_fixture *f)
{
    static const char *const names[] = {"keeper0", "keeper1", "stranger"};
    keepers = (struct keepers){.readers.keys_n = KEEPERS};
    for (size_t i = 0; i < COUNT_OF(names); i++)
        assert_ok(signer_create(fixture_path(f, names[i]), SUITE_GM, KEY_BACKUP,
                                bytes_str(names[i]), &keepers.readers.keys[i]));
    snprintf(keepers.folder, sizeof keepers.folder, "%s", fixture_path(f, "far"));
    shell(f, "mkdir %s/far");
    f->bank.keepers = &keepers;
}

/* As after a restore: from the databases and the keepers' file alone, into the folder "back". */
static enum gz_err recover_masters(struct bank_fixture *f, const char *where, const char *keeper)
{
    DEFER(buf_fini) struct buf                 why = {0};
    DEFER(db_close) struct db                 *db = NULL;
    DEFER(unwrap_key_close) struct unwrap_key *key = NULL;
    char                                       paths[4][2 * FIXTURE_PATH];
    shell(f, "cd %s && rm -rf back && mkdir back");
    snprintf(paths[0], sizeof paths[0], "%s/back/master", f->folder);
    snprintf(paths[1], sizeof paths[1], "%s/back/identity-master", f->folder);
    snprintf(paths[2], sizeof paths[2], "%s/%s/bank.sqlite", f->folder, where);
    snprintf(paths[3], sizeof paths[3], "%s/%s/identity.sqlite", f->folder, where);
    assert_ok(unwrap_key_open(fixture_path(f, keeper), &key));
    assert_ok(db_open(paths[2], &db, &why));
    assert_ok(db_join_identity(db, paths[3], &why));
    const struct master_source masters[SIDES] = {{.path = paths[0]}, {.path = paths[1]}};
    const enum gz_err          e = keeper_file_recover(keepers.folder, key, db, masters, &why);
    assert_true((e == GZ_OK) == (why.n == 0));
    assert_true((e == GZ_OK) == (access(paths[0], F_OK) == 0));
    return e;
}

static void the_keepers_have_the_new_keys_and_no_longer_the_old(void **state)
{
    struct bank_fixture       *f = *state;
    DEFER(buf_fini) struct buf why = {0};
    keep(f);
    fixture_open(f);
    name_keepers(f);
    assert_err(recover_masters(f, "kept", "keeper0"), GZ_MISSING);
    assert_ok(keeper_file_seal(&keepers, f->vaults, f->db, &why));
    assert_ok(recover_masters(f, "kept", "keeper0"));
    assert_ok(destroy(f, &good, 4000));
    assert_err(recover_masters(f, "kept", "keeper0"), GZ_ERASED);
    assert_err(recover_masters(f, ".", "stranger"), GZ_DENIED);
    assert_ok(recover_masters(f, ".", "keeper0"));
    assert_ok(recover_masters(f, ".", "keeper1"));
    shell(f, "cd %s && cmp master back/master && cmp identity-master back/identity-master"
             " && test \"$(ls far)\" = " KEEPER_FILE);
    restore(f); /* with copies of the old keys that somebody has kept */
    fixture_open(f);
    assert_err(keeper_file_seal(&keepers, f->vaults, f->db, &why), GZ_ERASED);
    assert_true(memmem(why.p, why.n, "backup_void", 11) != NULL);
}

static void nothing_is_destroyed_that_the_keepers_cannot_be_given(void **state)
{
    struct bank_fixture *f = *state;
    name_keepers(f);
    shell(f, "rmdir %s/far");
    assert_err(destroy(f, &good, 4000), GZ_DENIED);
    keepers.folder[0] = 0;
    assert_err(destroy(f, &good, 4000), GZ_DENIED);
    assert_false(is_destroyed(f));
    expect(f, "");
}

static void killed_at_any_call_the_keepers_can_open_what_is_there(void **state)
{
    struct bank_fixture       *f = *state;
    DEFER(buf_fini) struct buf why = {0};
    int                        status = KILLED;
    name_keepers(f);
    assert_ok(keeper_file_seal(&keepers, f->vaults, f->db, &why));
    keep(f);
    shell(f, "cd %s && cp -a far kept/");
    for (uint64_t n = 0; status == KILLED && n < SWEEP_MAX; n += 2 * sweep_step() - 1) {
        shell(f, "rm -r %s/far");
        restore(f);
        status = destroy_and_die(f, n, &keepers);
        assert_ok(recover_masters(f, ".", "keeper1"));
    }
    assert_int_equal(status, 0);
}

/* The business key's folder survives, with whatever the interrupted change has left in it. */
static void killed_at_any_call_the_identity_key_alone_can_be_recovered(void **state)
{
    struct bank_fixture                       *f = *state;
    DEFER(buf_fini) struct buf                 why = {0};
    DEFER(unwrap_key_close) struct unwrap_key *key = NULL;
    char                                       paths[SIDES][2 * FIXTURE_PATH];
    const struct master_source masters[SIDES] = {{.path = paths[0]}, {.path = paths[1]}};
    int                        status = KILLED;
    snprintf(paths[0], sizeof paths[0], "%s/master", f->folder);
    snprintf(paths[1], sizeof paths[1], "%s/identity-master", f->folder);
    name_keepers(f);
    assert_ok(unwrap_key_open(fixture_path(f, "keeper0"), &key));
    assert_ok(keeper_file_seal(&keepers, f->vaults, f->db, &why));
    keep(f);
    shell(f, "cd %s && cp -a far kept/");
    for (uint64_t n = 0; status == KILLED && n < SWEEP_MAX; n += 2 * sweep_step() - 1) {
        struct db *db = NULL;
        shell(f, "rm -r %s/far");
        restore(f);
        status = destroy_and_die(f, n, &keepers);
        shell(f, "rm %s/identity-master*");
        assert_ok(db_open(fixture_path(f, "bank.sqlite"), &db, &why));
        assert_ok(db_join_identity(db, fixture_path(f, "identity.sqlite"), &why));
        assert_ok(keeper_file_recover(keepers.folder, key, db, masters, &why));
        db_close(&db);
        fixture_open(f);
    }
    assert_int_equal(status, 0);
}

/* An unmounted key folder looks like this. The new key would be hidden by the next mount, and the
 * old key would survive. */
static void no_key_is_replaced_while_its_file_is_away(void **state)
{
    struct bank_fixture *f = *state;
    shell(f, "cd %s && cp master before && mv identity-master away");
    assert_int_not_equal(destroy(f, &good, 4000), GZ_OK);
    shell(f, "cd %s && cmp master before && test \"$(echo *master*)\" = master"
             " && mv away identity-master");
    reopen(f);
    expect(f, "1:erased 3:erased ");
}

/* Cut off behind the commit. The next start does not know where --keys-to has led. */
static void it_is_not_done_while_the_keepers_have_the_old_keys(void **state)
{
    struct bank_fixture       *f = *state;
    DEFER(buf_fini) struct buf why = {0};
    int64_t                    pending = 0;
    keep(f);
    fixture_open(f);
    name_keepers(f);
    const struct keepers placeless = {.readers = keepers.readers};
    keeper_renames = 1;
    assert_err(destroy(f, &good, 4000), GZ_IO);
    fixture_close(f);
    fixture_open(f);
    assert_ok(destroy_finish(f->vaults, &placeless, f->db, clock_now(), &why));
    assert_ok(recover_masters(f, "kept", "keeper0"));
    assert_ok(erasure_pending(f->db, &pending));
    f->bank.keepers = &keepers;
    assert_err(destroy(f, &good, 4000), GZ_CONFLICT);
    assert_true(is_destroyed(f));
    assert_err(recover_masters(f, "kept", "keeper0"), GZ_ERASED);
}

#define DESTROY_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

/* --- in a bank that runs ---------------------------------------------------------------------- */

/* Its memory and its disk no longer agree on the master keys: it must not go on. */
static void a_running_bank_ends_where_the_change_is_cut_off(void **state)
{
    struct bank_fixture *f = *state;
    int                  status = 0;
    fixture_close(f);
    const pid_t child = fork();
    if (child == 0) {
        struct key_gate gate;
        key_gate_init(&gate);
        fixture_open(f);
        f->bank.gate = &gate;
        no_rename = true;
        (void)destroy(f, &good, 4000);
        _exit(KILLED); /* it came back */
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFEXITED(status));
    assert_int_equal(WEXITSTATUS(status), EXIT_FAILURE);
    fixture_open(f);
    reopen(f);
    expect(f, "1:erased 3:erased ");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        DESTROY_TEST(what_is_destroyed_is_erased_and_the_rest_is_whole),
        DESTROY_TEST(searches_forget_the_loan_and_settings_still_open),
        DESTROY_TEST(a_backup_of_before_opens_nothing_with_the_keys_of_now),
        DESTROY_TEST(an_order_needs_two_listed_people_and_every_condition),
        DESTROY_TEST(an_altered_order_is_nobodys),
        DESTROY_TEST(a_hold_stops_it),
        DESTROY_TEST(all_matters_of_a_loan_are_held_and_destroyed_together),
        DESTROY_TEST(a_hold_of_the_same_instant_stops_it_or_is_refused),
        DESTROY_TEST(it_is_logged_by_handle),
        DESTROY_TEST(a_key_that_cannot_be_opened_stops_it),
        DESTROY_TEST(killed_at_any_call_it_is_all_or_nothing),
        DESTROY_TEST(the_keepers_have_the_new_keys_and_no_longer_the_old),
        DESTROY_TEST(nothing_is_destroyed_that_the_keepers_cannot_be_given),
        DESTROY_TEST(killed_at_any_call_the_keepers_can_open_what_is_there),
        DESTROY_TEST(killed_at_any_call_the_identity_key_alone_can_be_recovered),
        DESTROY_TEST(no_key_is_replaced_while_its_file_is_away),
        DESTROY_TEST(it_is_not_done_while_the_keepers_have_the_old_keys),
        DESTROY_TEST(a_running_bank_ends_where_the_change_is_cut_off),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}

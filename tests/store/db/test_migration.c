/* A database of the ninth step, when a record was four rows, is carried over whole; what was
 * damaged stays damaged. So is one of the twentieth, with what was filed. */
#include "store/db/migration.h"

#include <sys/stat.h>

#include "store/db/sql_functions.h"
#include "store/evidence/search.h"
#include "store/litigation/filing.h"
#include "store/litigation/hearing_goer.h"
#include "store/litigation/kept_status.h"
#include "store/litigation/motion_row.h"
#include "store/store_fixture.h"

enum { OLD_STEPS = 9, FILED_STEPS = 20 };

static void run_sql(sqlite3 *c, const char *sql)
{
    char *why = NULL;
    if (sqlite3_exec(c, sql, NULL, NULL, &why) != SQLITE_OK) fail_msg("%s: %s", sql, why);
}

/* Five records; their uuids are those of store_fixture.h. */
static const char rows[] =
    "INSERT INTO matter VALUES (1, zeroblob(32), 'handle0000000000000000', zeroblob(45), 5,"
    " zeroblob(32), zeroblob(32));"
    "CREATE TEMP TABLE n (n INTEGER, uuid TEXT, fp BLOB);"
    "INSERT INTO n SELECT value, printf('01a2130e-8d8d-7471-9915-%012d', value),"
    " randomblob(32) FROM json_each('[1,2,3,4,5]');"
    "INSERT INTO record SELECT n, uuid, 1, n, NULL, 'loan.contract', fp, 1000 + n, NULL, NULL, NULL"
    " FROM n;"
    "INSERT INTO record_body SELECT n, CAST('{' || n || '}' AS BLOB), CAST('sealed' AS BLOB),"
    " row_sum('record', 1, 0, uuid, n, fp, 1000 + n, 'loan.contract', CAST('{' || n || '}' AS "
    "BLOB),"
    "  CAST('sealed' AS BLOB)) FROM n;"
    "INSERT INTO event SELECT 'core', 'T' || n, fp, n, row_sum('event', 'core', 'T' || n, fp, n)"
    " FROM n;"
    "INSERT INTO record_identity SELECT n, 70 + n, substr(fp, 1, 16),"
    " row_sum('record_identity', n, 70 + n, substr(fp, 1, 16)) FROM n WHERE n <> 2;"
    /* 1 published, 2 in the log, 3 sent, 4 waits, 5 waits and is damaged */
    "UPDATE record SET log_index = 40 + id, sequenced_ms = 3000 WHERE id < 3;"
    "UPDATE record SET published_ms = 4000 WHERE id = 1;"
    "INSERT INTO submission SELECT seq, c, w, row_sum('submission', seq, c, w) FROM"
    " (SELECT 1 AS seq, 2 AS c, x'01' AS w UNION ALL SELECT 2, 1, x'02');"
    "INSERT INTO submission_answer VALUES (1, 41, 3000);"
    "INSERT INTO outbox VALUES (3, 2, 0), (4, NULL, NULL), (5, NULL, NULL);"
    "UPDATE event SET content = zeroblob(32) WHERE record_id = 5;";

/* Who drafted and approved, the suit, and its filing at the court. */
static const char filed_rows[] =
    "INSERT INTO matter (id, reference, handle, wrapped_key, last_seq, last_fingerprint, row_sum)"
    " VALUES (1, zeroblob(32), 'handle0000000000000000', zeroblob(45), 0, zeroblob(32),"
    " zeroblob(32));"
    "INSERT INTO account VALUES (1, 'yu', 'yu', 'x', 1, 'x', 0, 0, 0, zeroblob(32));"
    "INSERT INTO suit VALUES (1, 1, 'S-1', 2, 1, 1, 5, NULL, NULL, zeroblob(32), '', x'00',"
    " zeroblob(32));"
    "INSERT INTO filing (id, matter_id, suit_id, reference, kind, state, version, fence_s, sent_s,"
    " tries, due_s, filed_by, approved, line, sealed, status, receipt, row_sum) VALUES (1, 1, 1,"
    " 'S-1', 'first_instance', 5, 3, 0, 7, 0, 0, 1, zeroblob(32), zeroblob(32), x'01', '{}', 'r',"
    " row_sum('filing', 1, 1, 'S-1', 'first_instance', 21474836480, 3, 0, 7, 0, 1, zeroblob(32),"
    " zeroblob(32), x'01', CAST('{}' AS BLOB), CAST('r' AS BLOB)));";

static void make_old(const char *path, unsigned steps, const char *content)
{
    char      sql[128];
    struct db old = {0};
    assert_int_equal(sqlite3_open(path, &old.c), SQLITE_OK);
    assert_ok(sql_functions_add(&old));
    run_sql(old.c, schema_bank.set_application_id);
    run_sql(old.c, "CREATE TABLE migration (version INTEGER PRIMARY KEY, applied_ms INTEGER NOT"
                   " NULL) STRICT");
    for (unsigned i = 0; i < steps; i++) {
        run_sql(old.c, schema_bank.steps[i]);
        snprintf(sql, sizeof sql, "INSERT INTO migration VALUES (%u, 1)", i + 1);
        run_sql(old.c, sql);
    }
    run_sql(old.c, content);
    assert_int_equal(sqlite3_close(old.c), SQLITE_OK);
    assert_int_equal(chmod(path, DB_MODE), 0);
}

static struct record get(uint64_t n)
{
    struct record r = {0};
    assert_ok(record_get(db, bytes_str(uuid_n(n)), &r));
    assert_int_equal(r.id, n);
    assert_int_equal(r.has_identity, n != 2);
    assert_int_equal(r.identity.id, n == 2 ? 0 : 70 + n);
    assert_true(bytes_eq(buf_bytes(&r.sealed), BYTES_LIT("sealed")));
    return r;
}

static void expect(uint64_t n, uint64_t index, int64_t sequenced_ms, int64_t published_ms)
{
    DEFER(record_fini) struct record r = get(n);
    char                             number[8];
    struct event                     e = {.source = BYTES_LIT("core")};
    enum event_answer                known;
    int64_t                          id = 0;
    assert_int_equal(r.has_index ? r.index : 0, index);
    assert_int_equal(r.sequenced_ms, sequenced_ms);
    assert_int_equal(r.published_ms, published_ms);
    snprintf(number, sizeof number, "T%u", (unsigned)n);
    e.number = bytes_str(number);
    memcpy(e.content, r.fingerprint.b, HASH_SIZE);
    assert_ok(event_find(db, &e, &known, &id));
    assert_int_equal(known, EVENT_IS_REPEATED);
    assert_int_equal(id, n);
}

static enum gz_err count_it(void *ctx, const struct record *r)
{
    (void)r;
    ++*(unsigned *)ctx;
    return GZ_OK;
}

static void assert_found_by_fingerprint(uint64_t n)
{
    DEFER(record_fini) struct record r = get(n);
    unsigned                         found = 0;
    assert_ok(search_by_fingerprint(db, r.fingerprint, 0, count_it, &found));
    assert_int_equal(found, 1);
}

static void the_log_answers_what_was_sent_before(void)
{
    DEFER(outbox_submission_fini) struct outbox_submission s = {0};
    DEFER(db_rollback) struct db                          *open = db;
    struct outbox_row                                      waiting[8];
    size_t                                                 n = 0;
    assert_ok(outbox_unanswered(db, &s));
    assert_int_equal(s.seq, 2);
    assert_ok(outbox_next(db, waiting, COUNT_OF(waiting), &n));
    assert_int_equal(n, 2);
    assert_int_equal(waiting[0].record_id, 4);
    assert_ok(db_begin(db));
    assert_ok(outbox_answered(db, 2, 43, 1, 5000));
    assert_ok(db_commit(db));
}

static void an_old_database_is_carried_over(void **state)
{
    (void)state;
    struct record damaged = {0};
    db_close(&db);
    make_old(in_folder("old"), OLD_STEPS, rows);
    assert_ok(open_code(in_folder("old"), &db));
    assert_sound();
    expect(1, 41, 3000, 4000);
    expect(2, 42, 3000, 0);
    expect(3, 0, 0, 0);
    expect(4, 0, 0, 0);
    assert_err(record_get(db, bytes_str(uuid_n(5)), &damaged), GZ_CORRUPT);
    for (uint64_t n = 1; n < 5; n++) assert_found_by_fingerprint(n);
    the_log_answers_what_was_sent_before();
    expect(3, 43, 5000, 0);
    assert_sound();
}

static void what_was_filed_stays_filed(void **state)
{
    DEFER(filing_fini) struct filing           f = {0};
    DEFER(kept_status_fini) struct kept_status k = {.filing_id = 1, .kept_ms = 9}, again = {0};
    (void)state;
    db_close(&db);
    make_old(in_folder("filed"), FILED_STEPS, filed_rows);
    assert_ok(open_code(in_folder("filed"), &db));
    assert_ok(filing_get(db, BYTES_LIT("S-1"), &f));
    assert_true(f.context.version == 3 && f.context.state == FILING_FILED && f.receipt.n == 1);
    assert_err(kept_status_get(db, 1, &again), GZ_MISSING);
    assert_ok(buf_add_str(&k.status, "{\"version\":3}"));
    assert_ok(db_begin(db));
    assert_ok(kept_status_put(db, &k));
    assert_ok(db_commit(db));
    assert_ok(kept_status_get(db, 1, &again));
    assert_true(again.kept_ms == 9 && bytes_eq(buf_bytes(&again.status), buf_bytes(&k.status)));
    assert_sound();
}

static void an_old_suit_gets_motions_and_a_goer(void **state)
{
    DEFER(motion_row_fini)
    struct motion_row          m = {.suit_id = 1,
                                    .reference = "S-1-M1",
                                    .kind = "appeal",
                                    .state = MOTION_DRAFT,
                                    .version = 1,
                                    .drafted_by = 1};
    DEFER(buf_fini) struct buf heads = {0};
    struct hearing_goer        goer = {.person = "周律师", .chosen_for = {2026, 3, 2}}, again;
    (void)state;
    db_close(&db);
    make_old(in_folder("sued"), FILED_STEPS, filed_rows);
    assert_ok(open_code(in_folder("sued"), &db));
    assert_ok(hearing_goer_get(db, 1, "S-1", &again));
    assert_ok(motion_heads_of_suit(db, 1, &heads));
    assert_true(again.person[0] == 0 && heads.n == 0);
    assert_ok(buf_add_str(&m.story, "story"));
    assert_ok(buf_add_str(&m.sealed, "text"));
    assert_ok(db_begin(db));
    assert_ok(motion_row_put(db, &m));
    assert_ok(hearing_goer_put(db, 1, "S-1", &goer));
    assert_ok(db_commit(db));
    assert_ok(hearing_goer_get(db, 1, "S-1", &again));
    assert_string_equal(again.person, goer.person);
    assert_ok(motion_heads_waiting(db, &heads));
    assert_int_equal(heads.n, sizeof(struct motion_head));
    assert_sound();
}

int main(void)
{
    const struct CMUnitTest tests[] = {STORE_TEST(an_old_database_is_carried_over),
                                       STORE_TEST(what_was_filed_stays_filed),
                                       STORE_TEST(an_old_suit_gets_motions_and_a_goer)};
    RUN_TESTS(tests);
}

/* Whatever a court reports, the screening job stores exactly what a full screening stores. */
#include "app/litigation/lists/docket_replay.h"

#include "app/litigation/event_fixture.h"
#include "app/litigation/lists/loan_screening_job.h"
#include "app/record/loan_text_encryption.h"
#include "base/beijing.h"
#include "host/json_text.h"
#include "store/db/sql_query_helpers.h"
#include "store/litigation/loan_history_cache.h"
#include "store/litigation/replay_basis.h"

#define ROUTINE "assigned served service_failed defence objection party_evidence proof_due hearing"

#define HEARING(day) ENTRY("hearing", "04-01", ",'when':" AT(day))

struct trial {
    struct judged_desk desk;
    struct db         *db;
    int64_t            loan_id;
    json_t            *status;
    bool               kept_summary; /* at the last report */
};

static void trial_fini(struct trial *t)
{
    judged_desk_fini(&t->desk);
    json_decref(t->status);
    clock_shift_s(0);
}

static void set_clock(const char *day, int hour)
{
    clock_shift_s(0);
    clock_shift_s(beijing_midnight(day_of_text(day)).s + hour * 3600 - clock_now().s);
}

static void run_job(const struct trial *t)
{
    const struct litigation_context  l = litigation_of(&t->desk);
    struct loan_screening_run_result r;
    assert_ok(screen_next_batch_of_loans(&l, screening_settings_hashes_of(l.settings), &r));
}

static struct cached_list_entry read_summary(const struct trial *t)
{
    struct cached_list_entry summary = {0};
    assert_ok(list_cache_get(t->db, t->loan_id, t->desk.sued.suit.id, &summary));
    return summary;
}

static enum gz_err describe_stored(const struct trial *t, struct buf *out)
{
    const struct bank                                     *bank = litigation_of(&t->desk).bank;
    DEFER(cached_list_entry_fini) struct cached_list_entry summary = read_summary(t);
    DEFER(json_unref) json_t                              *row = NULL;
    DB_FIRST_ROW(q, t->db,
                 "SELECT sealed, has_failed, (SELECT max(due_ms) FROM loan_look),"
                 " (SELECT max(default_day) FROM tally_plan), (SELECT sum(code) FROM filing_task)"
                 " FROM kept_life");
    TRY(loan_text_decrypt(bank, t->db, t->loan_id, CACHED_HISTORY_ABOUT, column_bytes(&q, 0), out));
    assert_int_equal(column_i64(&q, 1), 0);
    for (int i = 2; i < 5; i++) TRY(buf_addf(out, " %lld", (long long)column_i64(&q, i)));
    TRY(buf_addf(out, " %lld %lld ", (long long)summary.source_version,
                 (long long)summary.filing_version));
    TRY(list_summary_decrypt(bank, t->db, &summary, &row, NULL));
    TRY(json_add_text(row, out));
    return buf_add_byte(out, 0);
}

static void assert_same_as_full_screening(const struct trial *t)
{
    DEFER(cached_list_entry_fini) struct cached_list_entry summary = read_summary(t);
    DEFER(buf_fini) struct buf                             stored = {0}, full = {0};
    assert_ok(describe_stored(t, &stored));
    summary.source_version = 0;
    assert_ok(db_begin(t->db));
    assert_ok(list_cache_put(t->db, &summary));
    assert_ok(cached_history_put(t->db, &(struct cached_loan_history){.loan_id = t->loan_id}));
    assert_ok(db_commit(t->db));
    run_job(t);
    assert_ok(describe_stored(t, &full));
    if (!bytes_eq(buf_bytes(&stored), buf_bytes(&full)))
        fail_msg("%s\n%s\n%s", json_dumps(t->status, JSON_COMPACT), stored.p, full.p);
}

/* Stores the status and checks what the job makes of it. Returns whether a replay sufficed. */
static bool report_status(struct trial *t)
{
    const struct litigation_context                        l = litigation_of(&t->desk);
    DEFER(cached_list_entry_fini) struct cached_list_entry before = read_summary(t), after = {0};
    DEFER(unstored_list_summaries_fini) struct unstored_list_summaries summaries = {0};
    DEFER(filing_fini) struct filing                                   f = {0};
    struct docket_replay                                               replay = {0};
    assert_ok(db_begin(t->db));
    assert_ok(filing_get(t->db, BYTES_LIT("S"), &f));
    json_object_set_new(t->status, "version", json_integer((json_int_t)++f.context.version));
    f.status.n = 0;
    assert_ok(json_add_text(t->status, &f.status));
    assert_ok(filing_update(t->db, &f));
    assert_ok(db_commit(t->db));
    assert_ok(docket_replay_try(&l, t->loan_id, &summaries, &replay));
    DEFER(loan_history_free) struct loan_history *replayed = replay.history;
    run_job(t);
    after = read_summary(t);
    t->kept_summary =
        bytes_eq(buf_bytes(&before.encrypted_entry), buf_bytes(&after.encrypted_entry));
    assert_same_as_full_screening(t);
    return replayed != NULL;
}

static bool report_entry(struct trial *t, json_t *entry)
{
    json_array_append_new(json_object_get(t->status, "docket"), entry);
    return report_status(t);
}

static bool report_hearing(struct trial *t)
{
    return report_entry(t, json_of_quoted(HEARING("08-01")));
}

static void restart_docket(struct trial *t)
{
    json_decref(t->status);
    t->status = json_of_quoted(DOCKET(ACCEPTED));
    (void)report_status(t);
}

static struct trial open_trial(void **state)
{
    set_clock("2025-07-01", 1);
    struct trial t = {.desk = open_desk(state, "2025-07-01", DOCKET(ACCEPTED))};
    t.db = litigation_of(&t.desk).db;
    t.loan_id = t.desk.sued.suit.matter_id;
    record_repayment(t.desk.sued.loan, "2025-04-15", "1000.00", "0.00", "");
    run_job(&t);
    restart_docket(&t);
    return t;
}

/* Party 0 leaves the party out. */
static json_t *entry_of(const char *code, unsigned month, unsigned party)
{
    json_t *entry = json_pack("{s:s, s:o, s:s, s:o, s:o, s:s}", "code", code, "when",
                              json_sprintf("2025-%02u-10T09:00:00+08:00", month), "at",
                              "2025-06-30T10:00:00+08:00", "judge", json_sprintf("法官%u", month),
                              "room", json_sprintf("第%u法庭", month), "until", "2025-07-20");
    if (party != 0) json_object_set_new(entry, "party", json_integer(party));
    return entry;
}

static json_t *strike_of(const json_t *entry)
{
    json_t *strike = json_deep_copy(entry);
    json_object_set(strike, "result", json_object_get(entry, "code"));
    json_object_set_new(strike, "code", json_string("struck"));
    return strike;
}

static void every_kind_of_entry_twice_late_and_struck(void **state)
{
    DEFER(trial_fini) struct trial t = open_trial(state);
    for (enum docket_entry_code code = 0; code < DOCKET_CODES_N; code++) {
        const char *name = code == DOCKET_OTHER ? "unheard_of" : docket_code_name(code);
        const bool  is_routine = (docket_code_mask_of_names(ROUTINE) >> code & 1) != 0;
        DEFER(json_unref) json_t *entry = entry_of(name, 8, 2);
        restart_docket(&t);
        for (int i = 0; i < 2; i++) {
            assert_int_equal(report_entry(&t, json_incref(entry)), is_routine);
            assert_int_equal(t.kept_summary, is_routine);
        }
        (void)report_hearing(&t);
        assert_int_equal(report_entry(&t, entry_of(name, 2, 3)), is_routine);
        (void)report_entry(&t, entry_of("served", 4, 0));
        assert_false(report_entry(&t, strike_of(entry)));
        (void)report_entry(&t, entry_of("served", 3, 0));
    }
}

static unsigned draw_below(size_t n)
{
    static unsigned seed = 97;
    return (unsigned)((size_t)rand_r(&seed) % n);
}

static json_t *draw_entry(const json_t *docket)
{
    const uint64_t codes = draw_below(3) == 0 ? ~UINT64_C(1) : docket_code_mask_of_names(ROUTINE);
    unsigned       code = 0;
    if (draw_below(10) == 0)
        return strike_of(json_array_get(docket, draw_below(json_array_size(docket))));
    while ((codes >> code & 1) == 0) code = draw_below(DOCKET_CODES_N);
    const unsigned month = 2 + draw_below(8);
    json_t        *entry = entry_of(docket_code_name(code), month, draw_below(4));
    if (draw_below(2) == 0)
        json_object_set_new(entry, "result",
                            json_string(docket_outcome_name(
                                RESULT_ORDINARY + draw_below(DOCKET_RESULTS_N - RESULT_ORDINARY))));
    return entry;
}

static void entries_in_any_order(void **state)
{
    DEFER(trial_fini) struct trial t = open_trial(state);
    const int                      steps = getenv("GUZHENG_SOAK") != NULL ? 8000 : 400;
    int                            replays = 0;
    for (int i = 1; i <= steps; i++) {
        if (i % 16 == 0) restart_docket(&t);
        if (i == steps / 2) {
            restart_docket(&t);
            enter_step(&t.desk, "{'event':'fee_paid','on':'2025-03-08'}");
        }
        replays += report_entry(&t, draw_entry(json_object_get(t.status, "docket")));
    }
    assert_true(replays > steps / 3);
}

static void assert_one_full_screening(struct trial *t)
{
    (void)report_hearing(t);
    assert_false(t->kept_summary);
    assert_true(report_hearing(t));
}

static void change_rows(const struct trial *t, const char *sql)
{
    assert_ok(db_begin(t->db));
    assert_ok(DB_RUN(t->db, sql, t->loan_id));
    assert_ok(db_commit(t->db));
}

static void a_change_that_comes_with_an_entry_is_not_missed(void **state)
{
    DEFER(trial_fini) struct trial  t = open_trial(state);
    const struct litigation_context l = litigation_of(&t.desk);
    record_repayment(t.desk.sued.loan, "2025-06-20", "5000.00", "0.00", "");
    assert_one_full_screening(&t);
    /* A page may rebuild the summary before the job has seen the record. */
    record_repayment(t.desk.sued.loan, "2025-06-21", "6000.00", "0.00", "");
    assert_ok(list_summaries_rebuild_for_loan(&l, t.loan_id));
    assert_one_full_screening(&t);
    enter_step(&t.desk, "{'event':'fee_paid','on':'2025-03-08'}");
    assert_one_full_screening(&t);
    json_object_set_new(t.status, "case_number", json_string("（2025）鲁9902民初1号"));
    assert_one_full_screening(&t);
    json_object_set_new(t.desk.settings, "costs", json_array());
    assert_one_full_screening(&t);
    change_rows(&t, "INSERT INTO court_feed (id, next, whole_ms, policy) VALUES (1, '', ?, '{}')");
    assert_one_full_screening(&t);
    add_filing(&t.desk.sued, "S-1", "{" BOTH "}", STATUS("received", "03-04", ""));
    assert_one_full_screening(&t);
    set_clock("2025-07-02", 1);
    assert_one_full_screening(&t);
    json_object_set_new(t.status, "state", json_string("withdrawn"));
    assert_false(report_hearing(&t));
}

static void the_time_of_day_and_a_past_hearing_count(void **state)
{
    DEFER(trial_fini) struct trial t = open_trial(state);
    t.desk.sued.loan.b->f.bank.files_in_minute = 7 * 60;
    assert_true(report_hearing(&t));
    set_clock("2025-07-01", 9);
    assert_true(report_hearing(&t) && t.kept_summary);
    assert_true(report_entry(&t, json_of_quoted(HEARING("04-10"))) && !t.kept_summary);
    assert_true(report_hearing(&t) && !t.kept_summary);
}

static void assert_no_more_replays(struct trial *t)
{
    assert_false(report_hearing(t));
    assert_false(report_entry(t, entry_of("served", 4, 2)));
}

static void a_hearing_entered_by_staff_ends_replays(void **state)
{
    DEFER(trial_fini) struct trial t = open_trial(state);
    enter_step(&t.desk, "{'event':'hearing','on':'2025-06-08','until':'2025-07-20'}");
    assert_no_more_replays(&t);
}

static void other_defendants_end_replays(void **state)
{
    DEFER(trial_fini) struct trial t = open_trial(state);
    add_filing(&t.desk.sued, "S-1", "{" AGAINST(PERSON("周建", ZHOU) "," PERSON("林晓岚", LIN)) "}",
               STATUS("received", "03-04", ""));
    assert_no_more_replays(&t);
}

static void entries_that_the_court_has_lost_end_replays(void **state)
{
    DEFER(trial_fini) struct trial t = open_trial(state);
    assert_true(report_entry(&t, entry_of("proof_due", 4, 0)));
    change_rows(&t, "INSERT INTO kept_status (filing_id, kept_ms, status)"
                    " SELECT id, 1, status FROM filing WHERE matter_id = ?");
    restart_docket(&t);
    assert_no_more_replays(&t);
}

static void robots_and_settlement_offers_change_the_basis(void **state)
{
    DEFER(trial_fini) struct trial t = open_trial(state);
    struct replay_basis            basis = {0};
    assert_ok(replay_basis_get(t.db, t.loan_id, &basis));
    const struct hash before = basis.digest;
    change_rows(&t, "INSERT INTO robot_collection (matter_id, round, taken_ms, sealed)"
                    " SELECT loan_id, 1, 1, sealed FROM kept_life WHERE loan_id = ?");
    assert_ok(replay_basis_get(t.db, t.loan_id, &basis));
    assert_false(hash_eq(before, basis.digest));
    change_rows(&t, "INSERT INTO settlement"
                    " (matter_id, state, ended_day, checked_day, checked_version, sealed)"
                    " SELECT loan_id, 1, 1, 1, 1, sealed FROM kept_life WHERE loan_id = ?");
    assert_int_equal(replay_basis_get(t.db, t.loan_id, &basis), GZ_MISSING);
    buf_fini(&basis.encrypted_history);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(every_kind_of_entry_twice_late_and_struck),
        INSTALLED_TEST(entries_in_any_order),
        INSTALLED_TEST(a_change_that_comes_with_an_entry_is_not_missed),
        INSTALLED_TEST(the_time_of_day_and_a_past_hearing_count),
        INSTALLED_TEST(a_hearing_entered_by_staff_ends_replays),
        INSTALLED_TEST(other_defendants_end_replays),
        INSTALLED_TEST(entries_that_the_court_has_lost_end_replays),
        INSTALLED_TEST(robots_and_settlement_offers_change_the_basis),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}

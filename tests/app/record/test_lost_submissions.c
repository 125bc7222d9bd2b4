/* The bank's own log comes back from a backup without submissions that it had answered. */
#include "app/log_fixture.h"
#include "app/record/lost_submissions.h"
#include "app/record/publish_outbox.h"
#include "app/relation_fixture.h"
#include "core/submission.h"
#include "store/evidence/outbox.h"

static struct fixture_log fixture_log;
static struct buf         saved_log;

static const struct chain_files *chain(void)
{
    return log_service_chain(fixture_log.log);
}

static void wait_until_log_runs(void)
{
    struct log_status s = {0};
    for (int i = 0; i < 3000 && s.state != LOG_RUNNING; i++) {
        usleep(10000);
        log_service_status(fixture_log.log, &s);
    }
    assert_int_equal(s.state, LOG_RUNNING);
}

/* Returns the outcome that ends the publishing. */
static enum publish_outcome publish_all(struct bank_fixture *f)
{
    enum publish_outcome did = PUBLISH_SENT;
    uint64_t             marked = 0;
    while (did == PUBLISH_SENT) assert_ok(publish_outbox(&f->bank, f->db, &marked, &did));
    return did;
}

static void add_contract(struct bank_fixture *f, const char *row)
{
    struct fixture_result r;
    relation_submit(f, "contract", "event|contract|name|amount|file\n", row, &r);
    assert_int_equal(r.counts.accepted, 1);
}

/* Records 1 and 2 are in the log's backup. Record 3 is in submission 2, and only in the log. */
static int set_up_log(void **state, bool is_self_signed)
{
    (void)correction_set_up(state);
    struct bank_fixture *f = *state;
    fixture_log = (struct fixture_log){.is_self_signed = is_self_signed};
    fixture_log_init(f, &fixture_log);
    wait_until_log_runs();
    assert_int_equal(publish_all(f), PUBLISH_IDLE);
    assert_ok(file_read(fixture_path(f, "log/chain/submissions"), 4096, &saved_log));
    add_contract(f, "E3|L3|丙|3.00|\n");
    assert_int_equal(publish_all(f), PUBLISH_IDLE);
    return 0;
}

static int set_up(void **state)
{
    return set_up_log(state, false);
}

static int set_up_alone(void **state)
{
    return set_up_log(state, true);
}

static int tear_down(void **state)
{
    buf_fini(&saved_log);
    fixture_log_fini(&fixture_log);
    return relation_tear_down(state);
}

static void restore_log(struct bank_fixture *f)
{
    log_service_close(&fixture_log.log);
    assert_int_equal(nftw(fixture_log.folder, fixture_remove, 16, FTW_DEPTH | FTW_PHYS), 0);
    assert_ok(folder_make(fixture_path(f, "log/chain"), 0700));
    assert_ok(file_replace(fixture_path(f, "log/chain/submissions"), buf_bytes(&saved_log), 0600));
    open_log(f, &fixture_log);
    wait_until_log_runs();
}

static void append_one_entry(struct signer *signer, uint64_t seq)
{
    const struct submission_item                           item = {0};
    DEFER(outbox_submission_fini) struct outbox_submission s = {.seq = seq, .count = 1};
    const struct bank sender = {.organisation = bytes_str(signer_key(signer)->name),
                                .origin = BYTES_LIT("guzheng/test"),
                                .submission_signer = signer};
    struct log_answer answer;
    assert_ok(publish_sign(&sender, &s, &item));
    assert_ok(log_service_submit(fixture_log.log, buf_bytes(&s.wire), &answer));
    assert_int_equal(answer.result, LEDGER_EXECUTED);
}

static uint64_t index_in_log(struct bank_fixture *f, int64_t id)
{
    DEFER(record_fini) struct record r = {0};
    struct chain_entry               e;
    assert_ok(record_get_id(f->db, id, &r));
    assert_true(r.has_index);
    assert_ok(chain_entry(chain(), r.index, &e));
    assert_true(hash_eq(e.fingerprint, r.fingerprint));
    return r.index;
}

/* A court that was silent at the restart may hold the lost submissions. */
static void the_same_bytes_are_sent_again_although_nothing_new_waits(void **state)
{
    struct bank_fixture       *f = *state;
    DEFER(buf_fini) struct buf before = {0}, after = {0};
    add_contract(f, "E4|L4|丁|4.00|\n");
    assert_int_equal(publish_all(f), PUBLISH_IDLE);
    assert_ok(chain_submissions_from(chain(), 0, 9, &before));
    restore_log(f);
    assert_int_equal(publish_all(f), PUBLISH_IDLE);
    assert_ok(chain_submissions_from(chain(), 0, 9, &after));
    assert_true(bytes_eq(buf_bytes(&before), buf_bytes(&after)));
    assert_int_equal(index_in_log(f, 4), 3);
}

static void a_record_gets_a_new_index_if_a_court_has_taken_the_old_one(void **state)
{
    struct bank_fixture *f = *state;
    restore_log(f);
    append_one_entry(fixture_log.court_signer, 1);
    add_contract(f, "E4|L4|丁|4.00|\n");
    assert_int_equal(publish_all(f), PUBLISH_IDLE);
    assert_int_equal(index_in_log(f, 2), 1);
    assert_int_equal(index_in_log(f, 3), 3);
    assert_int_equal(index_in_log(f, 4), 4);
}

static void a_correction_follows_its_target_to_the_new_index(void **state)
{
    struct bank_fixture  *f = *state;
    struct fixture_result r;
    bool                  is_corrected = false;
    uint64_t              by = 0;
    relation_submit(f, "correction", "event|contract|what|why\n", "K1|L3|E3|金额录错\n", &r);
    assert_int_equal(publish_all(f), PUBLISH_IDLE);
    restore_log(f);
    append_one_entry(fixture_log.court_signer, 1);
    assert_int_equal(publish_all(f), PUBLISH_IDLE);
    assert_ok(log_service_superseded(fixture_log.log, index_in_log(f, 3), &is_corrected, &by));
    assert_true(is_corrected);
    assert_int_equal(by, index_in_log(f, 4));
}

static void a_log_that_has_lost_published_entries_stops_the_publishing(void **state)
{
    struct bank_fixture *f = *state;
    assert_ok(db_begin(f->db));
    assert_ok(record_mark_published(f->db, 3, 1795600000000));
    assert_ok(db_commit(f->db));
    restore_log(f);
    add_contract(f, "E4|L4|丁|4.00|\n");
    assert_int_equal(publish_all(f), PUBLISH_STOPPED);
    assert_int_equal(chain_size(chain()), 2);
}

static void so_does_a_submission_of_another_copy_of_the_bank(void **state)
{
    struct bank_fixture *f = *state;
    add_contract(f, "E4|L4|丁|4.00|\n");
    assert_int_equal(publish_all(f), PUBLISH_IDLE);
    restore_log(f);
    append_one_entry(f->signer, 2);
    add_contract(f, "E5|L5|戊|5.00|\n");
    assert_int_equal(publish_all(f), PUBLISH_STOPPED);
    assert_int_equal(chain_size(chain()), 3);
}

/* The sender is a court's platform here. Its restored mirror is empty, and records 1 and 2 are
 * published. */
static void a_mirror_that_refills_puts_off_the_resending(void **state)
{
    struct bank_fixture                         *f = *state;
    DEFER(log_service_close) struct log_service *mirror = NULL;
    DEFER(buf_fini) struct buf                   why = {0};
    bool                                         is_requeued = true;
    assert_ok(db_begin(f->db));
    assert_ok(record_mark_published(f->db, 2, 1795600000000));
    assert_ok(db_commit(f->db));
    assert_ok(folder_make(fixture_path(f, "mirror"), 0700));
    const struct log_options o = {.folder = fixture_path(f, "mirror"),
                                  .genesis = buf_bytes(&fixture_log.genesis),
                                  .node_url = "none",
                                  .only_reads = true};
    assert_ok(log_service_open(&o, &mirror, &why));
    f->bank.log = mirror;
    assert_err(lost_submissions_requeue_from(&f->bank, f->db, 2, &is_requeued), GZ_BUSY);
    /* No waiting brings back a published submission that the log lacks. */
    assert_ok(lost_submissions_requeue_from(&f->bank, f->db, 1, &is_requeued));
    assert_false(is_requeued);
    f->bank.log = fixture_log.log;
}

#define CASE(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(the_same_bytes_are_sent_again_although_nothing_new_waits),
        CASE(a_record_gets_a_new_index_if_a_court_has_taken_the_old_one),
        CASE(a_correction_follows_its_target_to_the_new_index),
        CASE(a_log_that_has_lost_published_entries_stops_the_publishing),
        CASE(so_does_a_submission_of_another_copy_of_the_bank),
        CASE(a_mirror_that_refills_puts_off_the_resending),
        cmocka_unit_test_setup_teardown(so_does_a_submission_of_another_copy_of_the_bank,
                                        set_up_alone, tear_down),
    };
    RUN_TESTS(tests);
}

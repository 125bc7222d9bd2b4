/* The outbox into a real log. */
#include <errno.h>

#include "app/evidence/confirm_old_off.h"
#include "app/evidence/import_submissions.h"
#include "app/evidence/reconcile.h"
#include "app/evidence/restore_submitted.h"
#include "app/log_fixture.h"
#include "app/record/publish_outbox.h"
#include "app/record/restored_backup.h"
#include "core/submission.h"
#include "store/evidence/outbox.h"

#define HEADER "event|contract|name|amount|file\n"

struct with_log {
    struct bank_fixture f;
    struct fixture_log  l;
    uint64_t            marked;
    bool                waits; /* for a person, at the last start */
};

static void wait_running(struct with_log *w)
{
    struct log_status s = {0};
    for (int i = 0; i < 1000 && s.state != LOG_RUNNING; i++) {
        log_service_status(w->l.log, &s);
        usleep(10000);
    }
    assert_int_equal(s.state, LOG_RUNNING);
}

static int set_up(void **state)
{
    struct with_log *w = calloc(1, sizeof *w);
    fixture_init(&w->f);
    fixture_log_init(&w->f, &w->l);
    wait_running(w);
    *state = w;
    return 0;
}

static int tear_down(void **state)
{
    struct with_log *w = *state;
    file_fault_set(FILE_FAULT_NONE, 0, 0);
    fixture_log_fini(&w->l);
    fixture_fini(&w->f);
    free(w);
    return 0;
}

/* rows E<from> … */
static void submit_rows(struct with_log *w, unsigned from, unsigned n)
{
    DEFER(buf_fini) struct buf text = {0};
    struct fixture_result      r;
    assert_ok(buf_add_str(&text, HEADER));
    for (unsigned i = from; i < from + n; i++)
        assert_ok(buf_addf(&text, "E%u|L%u|甲|1.00|\n", i, i % 3));
    assert_ok(buf_add_byte(&text, 0));
    fixture_write(&w->f, "batch/contract_1.txt", (const char *)text.p);
    assert_ok(fixture_submit(&w->f, "batch", &r));
    assert_int_equal(r.counts.accepted, n);
}

static enum publish_outcome publish(struct with_log *w)
{
    enum publish_outcome did = PUBLISH_STOPPED;
    assert_ok(publish_outbox(&w->f.bank, w->f.db, &w->marked, &did));
    return did;
}

/* Whole lines; a torn one of a failed write may stand between them. */
static size_t submitted_lines(struct with_log *w)
{
    DEFER(buf_fini) struct buf all = {0};
    struct bytes               rest, line;
    size_t                     n = 0;
    if (file_read(w->f.submitted, 1024 * 1024, &all) != GZ_OK) return 0;
    rest = buf_bytes(&all);
    while (bytes_take_line(&rest, &line)) n += line.n == 2 * HASH_SIZE;
    assert_int_equal(rest.n, 0);
    return n;
}

static void what_waits_goes_out_once_and_gets_its_index(void **state)
{
    struct with_log *w = *state;
    assert_int_equal(publish(w), PUBLISH_IDLE);
    submit_rows(w, 1, 5);
    assert_int_equal(publish(w), PUBLISH_SENT);
    assert_int_equal(publish(w), PUBLISH_IDLE);
    submit_rows(w, 6, 2);
    assert_int_equal(publish(w), PUBLISH_SENT);
    assert_int_equal(chain_size(log_service_chain(w->l.log)), 7);
    for (int64_t id = 1; id <= 7; id++) {
        DEFER(record_fini) struct record r = {0};
        struct chain_entry               e;
        assert_ok(record_get_id(w->f.db, id, &r));
        assert_true(r.has_index && r.sequenced_ms >= r.received_ms);
        assert_ok(chain_entry(log_service_chain(w->l.log), r.index, &e));
        assert_true(hash_eq(e.fingerprint, r.fingerprint));
    }
    assert_int_equal(submitted_lines(w), 2);
}

static void behind_a_full_submission_the_next_is_ready(void **state)
{
    struct with_log *w = *state;
    submit_rows(w, 1, SUBMISSION_ITEMS_MAX + 5);
    assert_int_equal(publish(w), PUBLISH_MORE);
    submit_rows(w, SUBMISSION_ITEMS_MAX + 6, 2); /* too late for it */
    assert_int_equal(publish(w), PUBLISH_SENT);
    assert_int_equal(chain_size(log_service_chain(w->l.log)), SUBMISSION_ITEMS_MAX + 5);
    assert_int_equal(publish(w), PUBLISH_SENT);
    assert_int_equal(publish(w), PUBLISH_IDLE);
    assert_int_equal(chain_size(log_service_chain(w->l.log)), SUBMISSION_ITEMS_MAX + 7);
    assert_int_equal(submitted_lines(w), 3);
}

static void wait_for_peer(struct with_log *w)
{
    static const struct http_route routes[] = {{"GET", "/", fixture_answer, 0}};
    const struct http_options      o = {.address = "127.0.0.1",
                                        .port = (uint16_t)atoi(strrchr(w->f.peer_url, ':') + 1),
                                        .threads = 2,
                                        .routes = routes,
                                        .routes_n = COUNT_OF(routes)};
    assert_ok(http_server_open(&o, &w->f.peer));
    wait_running(w);
}

/* The log asks its witness first; nobody answers there. */
static void a_log_that_does_not_accept_gets_the_same_bytes_later(void **state)
{
    struct with_log                                       *w = *state;
    DEFER(outbox_submission_fini) struct outbox_submission before = {0}, after = {0};
    http_server_close(&w->f.peer);
    log_service_close(&w->l.log);
    open_log(&w->f, &w->l);
    submit_rows(w, 1, 2);
    assert_int_equal(publish(w), PUBLISH_LATER);
    assert_ok(outbox_unanswered(w->f.db, &before));
    submit_rows(w, 3, 2);
    assert_int_equal(publish(w), PUBLISH_LATER);
    assert_ok(outbox_unanswered(w->f.db, &after));
    assert_true(bytes_eq(buf_bytes(&before.wire), buf_bytes(&after.wire)));
    assert_int_equal(submitted_lines(w), 1); /* one line, however often it is tried */
}

/* Taken by the log, but the bank was killed before it noted the answer. */
static void a_repeat_gets_the_index_first_given(void **state)
{
    struct with_log                                       *w = *state;
    DEFER(outbox_submission_fini) struct outbox_submission s = {0};
    struct log_answer                                      a;
    http_server_close(&w->f.peer);
    log_service_close(&w->l.log);
    open_log(&w->f, &w->l);
    submit_rows(w, 1, 3);
    assert_int_equal(publish(w), PUBLISH_LATER);
    assert_ok(outbox_unanswered(w->f.db, &s));
    wait_for_peer(w);
    assert_ok(log_service_submit(w->l.log, buf_bytes(&s.wire), &a));
    assert_int_equal(a.result, LEDGER_EXECUTED);
    assert_int_equal(publish(w), PUBLISH_SENT);
    assert_int_equal(chain_size(log_service_chain(w->l.log)), 3);
}

static void copy_file(const char *from, const char *to)
{
    DEFER(buf_fini) struct buf all = {0};
    assert_ok(file_read(from, 64 * 1024 * 1024, &all));
    assert_ok(file_replace(to, buf_bytes(&all), 0600));
}

static void reopen(struct with_log *w)
{
    fixture_close(&w->f);
    fixture_open(&w->f);
    w->f.bank.log = w->l.log;
}

static void back_up(struct with_log *w)
{
    db_close(&w->f.db); /* closed, it is one file */
    copy_file(fixture_path(&w->f, "bank.sqlite"), fixture_path(&w->f, "backup"));
    reopen(w);
}

static void restore(struct with_log *w)
{
    fixture_close(&w->f);
    copy_file(fixture_path(&w->f, "backup"), fixture_path(&w->f, "bank.sqlite"));
    fixture_open(&w->f);
    w->f.bank.log = w->l.log;
}

static enum publish_outcome start(struct with_log *w)
{
    enum publish_outcome found = PUBLISH_LATER;
    assert_ok(publish_check_start(&w->f.bank, w->f.db, &w->waits, &found));
    return found;
}

static void a_store_restored_from_a_backup_stops(void **state)
{
    struct with_log *w = *state;
    submit_rows(w, 1, 2);
    assert_int_equal(publish(w), PUBLISH_SENT);
    back_up(w);
    assert_int_equal(start(w), PUBLISH_IDLE);
    submit_rows(w, 3, 2);
    assert_int_equal(publish(w), PUBLISH_SENT);
    restore(w);
    assert_int_equal(start(w), PUBLISH_BEHIND);
    submit_rows(w, 5, 1); /* intake goes on: nothing of it is lost */
    assert_int_equal(publish(w), PUBLISH_BEHIND);
    assert_int_equal(chain_size(log_service_chain(w->l.log)), 4);
}

/* A full submission of the court's platform. */
static void court_appends(struct with_log *w, uint64_t seq)
{
    static struct submission_item items[SUBMISSION_ITEMS_MAX];
    DEFER(buf_fini) struct buf    body = {0}, message = {0}, wire = {0};
    uint8_t                       signature[KEY_SIGNATURE_SIZE];
    struct log_answer             a;
    struct submission             s = {.org = BYTES_LIT("court.sd"), .seq = seq};
    s.items = items;
    s.items_n = COUNT_OF(items);
    memcpy(s.key_id, signer_key(w->l.court_signer)->id, KEY_ID_SIZE);
    assert_ok(submission_encode_body(&s, &body));
    assert_ok(submission_message(BYTES_LIT("guzheng/test"), buf_bytes(&body), &message));
    assert_ok(signer_sign(w->l.court_signer, buf_bytes(&message), signature));
    assert_ok(submission_encode(buf_bytes(&body), signature, &wire));
    assert_ok(log_service_submit(w->l.log, buf_bytes(&wire), &a));
    assert_int_equal(a.result, LEDGER_EXECUTED);
}

static bool is_behind(struct with_log *w)
{
    bool is = false;
    assert_ok(store_is_behind(log_service_chain(w->l.log), w->f.bank.organisation, w->f.db, &is));
    return is;
}

static void a_store_is_behind_however_many_others_came_after_its_own(void **state)
{
    struct with_log *w = *state;
    submit_rows(w, 1, 2);
    assert_int_equal(publish(w), PUBLISH_SENT);
    back_up(w);
    court_appends(w, 1);
    assert_false(is_behind(w)); /* nothing of ours */
    submit_rows(w, 3, 1);
    assert_int_equal(publish(w), PUBLISH_SENT);
    assert_false(is_behind(w));
    court_appends(w, 2);
    court_appends(w, 3);
    restore(w);
    assert_true(is_behind(w));
}

static struct import_result import(struct with_log *w, const char *by, bool unnoted)
{
    struct import_result      r;
    const struct import_order o = {.by = bytes_str(by), .unnoted = unnoted};
    assert_ok(import_submissions(&w->f.bank, w->f.db, &o, &r));
    return r;
}

/* Whoever restores the bank is asked, not whoever was killed at the wrong moment. */
static void a_copy_waits_for_a_person_and_a_crash_for_nobody(void **state)
{
    struct with_log *w = *state;
    w->f.bank.folder = w->l.folder;
    submit_rows(w, 1, 2);
    assert_int_equal(publish(w), PUBLISH_SENT);
    back_up(w);
    w->f.bank.folder = w->l.folder;
    submit_rows(w, 3, 2);
    assert_int_equal(publish(w), PUBLISH_SENT);
    assert_int_equal(start(w), PUBLISH_IDLE);
    assert_false(w->waits);
    restore(w);
    w->f.bank.folder = w->l.folder;
    assert_int_equal(start(w), PUBLISH_BEHIND);
    assert_true(w->waits);
    assert_true(import(w, "op.zhang", false).is_done);
    assert_int_equal(start(w), PUBLISH_COPY);
    assert_true(w->waits);
    assert_ok(confirm_old_off(w->l.folder, w->f.db, BYTES_LIT("op.zhang"), clock_now()));
    assert_int_equal(start(w), PUBLISH_IDLE);
    assert_false(w->waits);
}

static uint64_t index_of(struct with_log *w, int64_t id)
{
    DEFER(record_fini) struct record r = {0};
    struct chain_entry               e;
    assert_ok(record_get_id(w->f.db, id, &r));
    assert_true(r.has_index);
    assert_ok(chain_entry(log_service_chain(w->l.log), r.index, &e));
    assert_true(hash_eq(e.fingerprint, r.fingerprint));
    return r.index;
}

/* The backup has a submission that was signed and had no answer (records 1, 2), and one more record
 * that waited (3). Afterwards came others (4, 5). */
static void restore_with_waiting(struct with_log *w)
{
    http_server_close(&w->f.peer);
    log_service_close(&w->l.log);
    open_log(&w->f, &w->l);
    submit_rows(w, 1, 2);
    assert_int_equal(publish(w), PUBLISH_LATER);
    submit_rows(w, 3, 1);
    back_up(w);
    wait_for_peer(w);
    submit_rows(w, 4, 2);
    assert_int_equal(publish(w), PUBLISH_SENT);
    assert_int_equal(publish(w), PUBLISH_SENT);
    assert_int_equal(chain_size(log_service_chain(w->l.log)), 5);
    restore(w);
}

static void a_restored_store_goes_on_behind_what_the_log_has(void **state)
{
    struct with_log *w = *state;
    restore_with_waiting(w);
    assert_int_equal(start(w), PUBLISH_BEHIND);
    submit_rows(w, 6, 1);                         /* record 4 of this store */
    struct import_result r = import(w, "", true); /* only looks */
    assert_false(r.is_done);
    assert_int_equal(start(w), PUBLISH_BEHIND);
    r = import(w, "op.zhang", false);
    assert_true(r.is_done);
    assert_int_equal(r.submissions, 2);
    assert_int_equal(r.records, 3);
    assert_int_equal(r.lost, 2);
    assert_int_equal(r.unnoted, 0);
    for (int64_t id = 1; id <= 3; id++) assert_int_equal(index_of(w, id), id - 1);
    assert_int_equal(start(w), PUBLISH_IDLE);
    assert_int_equal(publish(w), PUBLISH_SENT);
    assert_int_equal(index_of(w, 4), 5);
    assert_int_equal(publish(w), PUBLISH_IDLE);
    r = import(w, "op.zhang", false); /* nothing more */
    assert_false(r.is_done);
    assert_int_equal(r.submissions, 0);
}

/* Unless that file was set back as well, somebody else has signed them. */
static void what_was_not_noted_is_imported_only_when_told(void **state)
{
    struct with_log *w = *state;
    restore_with_waiting(w);
    assert_int_equal(unlink(w->f.submitted), 0);
    struct import_result r = import(w, "op.zhang", false);
    assert_false(r.is_done);
    assert_int_equal(r.unnoted, 2);
    assert_int_equal(start(w), PUBLISH_BEHIND);
    r = import(w, "op.zhang", true);
    assert_true(r.is_done);
    assert_int_equal(submitted_lines(w), 2); /* now the member's node knows them too */
    assert_int_equal(start(w), PUBLISH_IDLE);
}

static void a_lost_submitted_file_is_made_anew_from_the_store(void **state)
{
    struct with_log           *w = *state;
    DEFER(buf_fini) struct buf before = {0}, after = {0};
    size_t                     n = 7;
    assert_ok(restore_submitted(w->f.db, SUITE_GM, w->f.submitted, &n));
    assert_int_equal(n, 0);
    for (unsigned i = 1; i <= 3; i++) {
        submit_rows(w, i, 1);
        assert_int_equal(publish(w), PUBLISH_SENT);
    }
    assert_ok(file_read(w->f.submitted, 1024, &before));
    assert_int_equal(unlink(w->f.submitted), 0);
    assert_ok(restore_submitted(w->f.db, SUITE_GM, w->f.submitted, &n));
    assert_int_equal(n, 3);
    assert_ok(file_read(w->f.submitted, 1024, &after));
    assert_true(bytes_eq(buf_bytes(&before), buf_bytes(&after)));
    assert_ok(restore_submitted(w->f.db, SUITE_GM, w->f.submitted, &n));
    assert_int_equal(n, 0);
}

static void a_torn_line_of_the_submitted_file_is_ended(void **state)
{
    struct with_log           *w = *state;
    DEFER(buf_fini) struct buf all = {0};
    assert_ok(file_replace(w->f.submitted, BYTES_LIT("0123abc"), 0600));
    submit_rows(w, 1, 1);
    assert_int_equal(publish(w), PUBLISH_SENT);
    assert_ok(file_read(w->f.submitted, 1024, &all));
    assert_int_equal(all.n, 8 + 65);
    assert_int_equal(all.p[7], '\n');
}

/* The `submitted` line is durable before anything is sent. */
static void without_its_submitted_line_nothing_is_sent(void **state)
{
    struct with_log     *w = *state;
    enum publish_outcome did;
    submit_rows(w, 1, 1);
    static const uint64_t calls[] = {1, 1, 2}; /* open (after the database's sync), write, sync */
    for (size_t i = 0; i < COUNT_OF(calls); i++) {
        file_fault_set_once(FILE_FAULT_ANY, calls[i], ENOSPC);
        assert_err(publish_outbox(&w->f.bank, w->f.db, &w->marked, &did), GZ_IO);
        assert_int_equal(chain_size(log_service_chain(w->l.log)), 0);
    }
    file_fault_set(FILE_FAULT_NONE, 0, 0);
    assert_int_equal(publish(w), PUBLISH_SENT);
    assert_int_equal(submitted_lines(w), 1);
}

static void count_difference(void *ctx, const struct found_difference *d)
{
    (void)d;
    ++*(size_t *)ctx;
}

/* As at the end of the process: without a result, and nothing of it is taken for a difference. */
static void a_reconciliation_that_is_over_finds_nothing(void **state)
{
    struct with_log                *w = *state;
    size_t                          found = 0;
    _Atomic bool                    is_over = true;
    struct reconcile_result         r = {.at_ms = 7};
    const struct reconcile_listener l = {
        .ctx = &found, .difference = count_difference, .is_over = &is_over};
    submit_rows(w, 1, 3);
    w->f.bank.publish_within_s = -60; /* what waits is overdue */
    assert_err(reconcile(&w->f.bank, w->f.db, RECONCILE_FULL, 1, &l, &r), GZ_BUSY);
    assert_int_equal(r.at_ms, 7);
    assert_int_equal(found, 0);
    is_over = false;
    assert_ok(reconcile(&w->f.bank, w->f.db, RECONCILE_FULL, 1, &l, &r));
    assert_int_equal(found, 1);
    assert_int_equal(r.records, 3);
}

static void no_certificate_before_a_quorum(void **state)
{
    struct with_log                 *w = *state;
    DEFER(record_fini) struct record r = {0};
    struct issued_certificate        c = {0};
    const struct certificate_choice  all = {.all = true};
    const char                      *why;
    submit_rows(w, 1, 1);
    assert_ok(record_get_id(w->f.db, 1, &r));
    const struct bytes id = bytes_str(r.uuid);
    assert_err(issue_certificate(&w->f.bank, w->f.db, id, &all, &c, &why), GZ_BUSY);
    assert_int_equal(publish(w), PUBLISH_SENT);
    assert_err(issue_certificate(&w->f.bank, w->f.db, id, &all, &c, &why), GZ_BUSY);
    assert_err(issue_certificate(&w->f.bank, w->f.db, BYTES_LIT("no-such-number"), &all, &c, &why),
               GZ_MISSING);
}

#define CASE(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(what_waits_goes_out_once_and_gets_its_index),
        CASE(behind_a_full_submission_the_next_is_ready),
        CASE(a_log_that_does_not_accept_gets_the_same_bytes_later),
        CASE(a_repeat_gets_the_index_first_given),
        CASE(a_store_restored_from_a_backup_stops),
        CASE(a_store_is_behind_however_many_others_came_after_its_own),
        CASE(a_copy_waits_for_a_person_and_a_crash_for_nobody),
        CASE(a_restored_store_goes_on_behind_what_the_log_has),
        CASE(what_was_not_noted_is_imported_only_when_told),
        CASE(a_lost_submitted_file_is_made_anew_from_the_store),
        CASE(a_torn_line_of_the_submitted_file_is_ended),
        CASE(without_its_submitted_line_nothing_is_sent),
        CASE(a_reconciliation_that_is_over_finds_nothing),
        CASE(no_certificate_before_a_quorum),
    };
    RUN_TESTS(tests);
}

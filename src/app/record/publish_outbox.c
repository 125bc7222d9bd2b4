#include "app/record/publish_outbox.h"

#include <stdlib.h>
#include <string.h>

#include "app/record/lost_submissions.h"
#include "core/submission.h"
#include "host/alarm.h"
#include "host/host.h"
#include "log/comeback.h"
#include "log/sent_journal.h"
#include "store/db/db_bulk.h"
#include "store/evidence/outbox.h"
#include "store/evidence/record.h"

static void free_pointer(void *p)
{
    void **owned = p;
    free(*owned);
}

/* Whoever records waits for the turn to write, so no sync belongs to it. What is sent is synced
 * before; an answer that a crash takes back is given again. */
static enum gz_err begin(struct db *db, struct db **open)
{
    TRY(db_begin_pipelined(db, DB_SYNCED_LATER));
    *open = db;
    return GZ_OK;
}

static int64_t now_ms(void)
{
    const struct time now = clock_now();
    return now.s * 1000 + now.ns / 1000000;
}

static enum gz_err commit(struct db **open)
{
    struct db *db = *open;
    *open = NULL;
    return db_commit(db);
}

/* --- gather and store ------------------------------------------------------------------------- */

enum gz_err publish_sign(const struct bank *bank, struct outbox_submission *s,
                         const struct submission_item *items)
{
    DEFER(buf_fini) struct buf body = {0}, message = {0};
    uint8_t                    signature[KEY_SIGNATURE_SIZE];
    struct submission          made = {
                 .org = bank->organisation, .seq = s->seq, .items_n = s->count, .items = items};
    memcpy(made.key_id, signer_key(bank->submission_signer)->id, KEY_ID_SIZE);
    TRY(submission_encode_body(&made, &body));
    TRY(submission_message(bank->origin, buf_bytes(&body), &message));
    TRY(signer_sign(bank->submission_signer, buf_bytes(&message), signature));
    return submission_encode(buf_bytes(&body), signature, &s->wire);
}

static enum gz_err foresee_submission(void *db, size_t step)
{
    (void)step;
    (void)!outbox_next(db, NULL, 0, &(size_t){0});
    (void)!outbox_last_seq(db, &(uint64_t){0});
    return GZ_OK;
}

/* The oldest rows become a submission whose bytes are stored. *count may be 0. */
static enum gz_err store_next(const struct bank *bank, struct db *db, size_t *count)
{
    DEFER(outbox_submission_fini) struct outbox_submission s = {0};
    DEFER(free_pointer) struct outbox_row      *rows = calloc(SUBMISSION_ITEMS_MAX, sizeof *rows);
    DEFER(free_pointer) struct submission_item *items = calloc(SUBMISSION_ITEMS_MAX, sizeof *items);
    uint64_t                                    last;
    if (rows == NULL || items == NULL) return GZ_MEMORY;
    TRY(db_read_ahead(db, 1, foresee_submission, db));
    TRY(outbox_next(db, rows, SUBMISSION_ITEMS_MAX, count));
    if (*count == 0) return GZ_OK;
    TRY(outbox_last_seq(db, &last));
    s.seq = last + 1;
    s.count = (uint32_t)*count;
    for (size_t i = 0; i < s.count; i++)
        items[i] = (struct submission_item){rows[i].fingerprint, rows[i].has_supersedes,
                                            rows[i].supersedes_index};
    TRY(publish_sign(bank, &s, items));
    return outbox_store(db, &s, rows);
}

/* As many as can be on their way at once, as long as they are full. *first: entries of the first.
 */
static enum gz_err store_wave(const struct bank *bank, struct db *db, size_t *first)
{
    size_t count = SUBMISSION_ITEMS_MAX;
    for (size_t i = 0; i < log_service_in_flight(bank->log) && count == SUBMISSION_ITEMS_MAX; i++) {
        TRY(store_next(bank, db, &count));
        if (i == 0) *first = count;
    }
    return GZ_OK;
}

/* What a quorum has covered since the last time is noted with it: each transaction is a turn that
 * whoever records has to wait for. */
static enum gz_err gather(const struct bank *bank, struct db *db, uint64_t *marked, size_t *first)
{
    DEFER(db_rollback) struct db *open = NULL;
    struct log_status             log;
    log_service_status(bank->log, &log);
    TRY(begin(db, &open));
    TRY(store_wave(bank, db, first));
    if (*first > 0 && log.published_size > *marked)
        TRY(record_mark_published(db, log.published_size, now_ms()));
    TRY(commit(&open));
    if (*first > 0 && log.published_size > *marked) *marked = log.published_size;
    return GZ_OK;
}

/* What is on its way at once: stored, not answered, in the order of its numbers. */
struct wave {
    size_t                   n;
    struct outbox_submission list[LOG_IN_FLIGHT_MAX];
    struct log_answer        answers[LOG_IN_FLIGHT_MAX];
};
static void wave_fini(struct wave *w)
{
    for (size_t i = 0; i < COUNT_OF(w->list); i++) outbox_submission_fini(&w->list[i]);
}

/* GZ_MISSING: none. */
static enum gz_err load_wave(const struct bank *bank, struct db *db, struct wave *w)
{
    TRY(outbox_unanswered(db, &w->list[0]));
    for (w->n = 1; w->n < log_service_in_flight(bank->log); w->n++) {
        const enum gz_err e = outbox_get(db, w->list[0].seq + w->n, &w->list[w->n]);
        if (e == GZ_MISSING) return GZ_OK;
        TRY(e);
    }
    return GZ_OK;
}

/* --- send ------------------------------------------------------------------------------------- */

/* Our own stored bytes. */
static enum gz_err read_stored(struct bytes wire, struct buf *memory, struct submission *out)
{
    TRY(buf_reserve(memory, SUBMISSION_MEMORY));
    struct arena      arena = {.p = memory->p, .cap = SUBMISSION_MEMORY};
    const enum gz_err e = submission_decode(wire, &arena, out);
    return e == GZ_MALFORMED || e == GZ_LIMIT ? GZ_CORRUPT : e;
}

static enum gz_err note(const struct bank *bank, struct bytes wire)
{
    DEFER(buf_fini) struct buf memory = {0};
    struct submission          s;
    TRY(read_stored(wire, &memory, &s));
    const struct hash body = hash_of(bank->suite, s.body);
    return sent_journal_note(bank->submitted_path, &body);
}

/* The first n of them. Behind a full one more waits, and whoever takes in a large file gives a turn
 * to write only now and then: one for both. */
static enum gz_err taken(const struct bank *bank, struct db *db, const struct wave *w, size_t n,
                         enum publish_outcome *out)
{
    DEFER(db_rollback) struct db *open = NULL;
    const int64_t                 at_ms = now_ms();
    size_t                        next = 0;
    TRY(begin(db, &open));
    for (size_t i = 0; i < n; i++)
        TRY(outbox_answered(db, w->list[i].seq, w->answers[i].index, w->answers[i].count, at_ms));
    if (n == w->n && w->list[n - 1].count == SUBMISSION_ITEMS_MAX) TRY(store_wave(bank, db, &next));
    *out = next > 0 || n < w->n ? PUBLISH_MORE : PUBLISH_SENT;
    return commit(&open);
}

static enum gz_err stop(const char *why, uint64_t seq, enum publish_outcome *out)
{
    alarm_raise(ALARM_PUBLISH_STOPPED, "", "publish", "stopped: %s seq=%llu", why,
                (unsigned long long)seq);
    *out = PUBLISH_STOPPED;
    return GZ_OK;
}

/* Is this the copy of a bank of which another may run? Then a person has to say that none does. */
static enum gz_err note_copy(const struct bank *bank, struct db *db, uint64_t store_next,
                             uint64_t log_next, bool *waits)
{
    struct comeback_store s = {.log_next = log_next, .store_next = store_next};
    struct comeback       c;
    *waits = false;
    if (bank->folder == NULL) return GZ_OK;
    TRY(outbox_is_imported(db, store_next - 1, &s.is_imported));
    TRY(comeback_note_store(bank->folder, &s, &c));
    *waits = comeback_waits(&c);
    if (*waits)
        alarm_raise(ALARM_PUBLISH_STOPPED, "", "publish",
                    "stopped: files of this bank are older than what the courts hold; nothing is "
                    "appended until a person confirms that no other copy of it runs. See guzheng "
                    "restore");
    return GZ_OK;
}

static enum gz_err stop_behind(const struct bank *bank, struct db *db, uint64_t seq,
                               uint64_t log_next, bool *waits, enum publish_outcome *out)
{
    TRY(note_copy(bank, db, seq, log_next, waits));
    TRY(stop("the log is ahead of the store; was the store restored from a backup? "
             "See guzheng import",
             seq, out));
    *out = PUBLISH_BEHIND;
    return GZ_OK;
}

/* While it runs: another copy has used our number. */
static enum gz_err stop_running(const struct bank *bank, struct db *db, uint64_t seq,
                                enum publish_outcome *out)
{
    bool waits = false;
    return stop_behind(bank, db, seq, seq + 1, &waits, out);
}

static enum gz_err replace(const struct bank *bank, struct db *db, uint64_t seq,
                           const struct submission *old)
{
    DEFER(db_rollback) struct db                          *open = NULL;
    DEFER(outbox_submission_fini) struct outbox_submission s = {.seq = seq, .count = old->items_n};
    TRY(publish_sign(bank, &s, old->items));
    TRY(begin(db, &open));
    TRY(outbox_sign_anew(db, &s));
    log_line(LOG_INFO, "publish", "signed anew with the present key seq=%llu",
             (unsigned long long)seq);
    return commit(&open);
}

/* Refused. Where the members have given us another key since this was signed, and it has no place
 * on the chain, its items are signed anew under the same number. */
static enum gz_err refused(const struct bank *bank, struct db *db, struct wave *w,
                           enum publish_outcome *out)
{
    DEFER(buf_fini) struct buf      memory = {0}, theirs = {0};
    const struct outbox_submission *s = &w->list[0];
    struct submission               old;
    bool                            has_ended = false;
    TRY(read_stored(buf_bytes(&s->wire), &memory, &old));
    if (!log_service_is_mirror(bank->log) ||
        memcmp(old.key_id, signer_key(bank->submission_signer)->id, KEY_ID_SIZE) == 0)
        return stop("the log refuses our submission as defective", s->seq, out);
    const enum gz_err e =
        log_service_has_ended(bank->log, bank->organisation, old.key_id, &has_ended);
    if (e == GZ_BUSY || (e == GZ_OK && !has_ended)) return GZ_OK; /* later */
    TRY(e);
    w->answers[0].count = s->count;
    const enum gz_err known = chain_submission(log_service_chain(bank->log), bank->organisation,
                                               s->seq, &w->answers[0].index, &theirs);
    if (known == GZ_MISSING) return replace(bank, db, s->seq, &old);
    TRY(known);
    if (!bytes_eq(buf_bytes(&theirs), buf_bytes(&s->wire)))
        return stop_running(bank, db, s->seq, out);
    return taken(bank, db, w, 1, out);
}

/* The log expects an earlier number. Unless that is explained, publishing stops for this reason. */
static enum gz_err resend_or_stop(const struct bank *bank, struct db *db, const struct wave *w,
                                  const char *why, enum publish_outcome *out)
{
    bool              is_requeued = false;
    const enum gz_err e =
        lost_submissions_requeue_from(bank, db, w->answers[0].expected, &is_requeued);
    if (e == GZ_BUSY) return GZ_OK; /* later */
    TRY(e);
    return is_requeued ? GZ_OK : stop(why, w->list[0].seq, out);
}

static size_t count_taken(const struct wave *w)
{
    size_t n = 0;
    while (n < w->n &&
           (w->answers[n].result == LEDGER_EXECUTED || w->answers[n].result == LEDGER_REPEATED))
        n++;
    return n;
}

/* What is behind one that was not taken is judged when that is: its own answer says little. */
static enum gz_err send(const struct bank *bank, struct db *db, struct wave *w,
                        enum publish_outcome *out)
{
    const struct outbox_submission *s = &w->list[0];
    struct bytes                    wires[LOG_IN_FLIGHT_MAX];
    TRY(db_sync(db));
    for (size_t i = 0; i < w->n; i++) {
        wires[i] = buf_bytes(&w->list[i].wire);
        TRY(note(bank, wires[i]));
    }
    const enum gz_err e = log_service_submit_all(bank->log, wires, w->n, w->answers);
    *out = PUBLISH_LATER;
    if (e == GZ_BUSY) return GZ_OK;
    TRY(e);
    const size_t n = count_taken(w);
    if (n > 0) return taken(bank, db, w, n, out);
    switch (w->answers[0].result) {
    case LEDGER_WAITING:
        return resend_or_stop(bank, db, w,
                              "the log expects an earlier number than the store has answered", out);
    case LEDGER_CONFLICT: return stop_running(bank, db, s->seq, out);
    case LEDGER_DENIED: return refused(bank, db, w, out);
    case LEDGER_BEYOND_WINDOW:
        return resend_or_stop(bank, db, w, "the log is far behind the store", out);
    default: return stop("the log refuses our submission as defective", s->seq, out);
    }
}

enum gz_err publish_outbox(const struct bank *bank, struct db *db, uint64_t *marked,
                           enum publish_outcome *out)
{
    DEFER(wave_fini) struct wave w = {0};
    size_t                       first = 0;
    *out = PUBLISH_IDLE;
    TRY(lost_submissions_recover(bank, db));
    enum gz_err e = load_wave(bank, db, &w);
    if (e == GZ_MISSING) {
        TRY(gather(bank, db, marked, &first));
        if (first == 0) return GZ_OK;
        e = load_wave(bank, db, &w);
    }
    TRY(e);
    return send(bank, db, &w, out);
}

/* *next: this number, where the log has other bytes under it than these of ours. */
static enum gz_err check_number(const struct bank *bank, const struct outbox_submission *ours,
                                uint64_t *next)
{
    DEFER(buf_fini) struct buf theirs = {0};
    uint64_t                   first;
    const enum gz_err e = chain_submission(log_service_chain(bank->log), bank->organisation,
                                           ours->seq, &first, &theirs);
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    if (!bytes_eq(buf_bytes(&ours->wire), buf_bytes(&theirs))) *next = ours->seq;
    return GZ_OK;
}

/* The first number that the store has not given to a submission of its own. */
static enum gz_err find_next(const struct bank *bank, struct db *db, uint64_t *next)
{
    DEFER(wave_fini) struct wave w = {0};
    uint64_t                     last;
    const enum gz_err            e = load_wave(bank, db, &w);
    if (e != GZ_MISSING) TRY(e);
    TRY(outbox_last_seq(db, &last));
    *next = last + 1;
    for (size_t i = w.n; i > 0; i--) TRY(check_number(bank, &w.list[i - 1], next));
    return GZ_OK;
}

enum gz_err publish_check_start(const struct bank *bank, struct db *db, bool *waits,
                                enum publish_outcome *out)
{
    const uint64_t log_next = chain_next_seq(log_service_chain(bank->log), bank->organisation);
    uint64_t       next = 0;
    *out = PUBLISH_IDLE;
    TRY(find_next(bank, db, &next));
    if (next < log_next) return stop_behind(bank, db, next, log_next, waits, out);
    TRY(note_copy(bank, db, next, log_next, waits));
    if (*waits) *out = PUBLISH_COPY;
    return GZ_OK;
}

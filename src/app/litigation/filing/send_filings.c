#include "app/litigation/filing/send_filings.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/deadline/loan_work_during_business_suspension.h"
#include "app/litigation/filing/update_filing_state.h"
#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/filing/resubmit_filings_lost_by_court.h"
#include "app/litigation/filing/upload_filing_files.h"
#include "app/litigation/filing/waiting_filing.h"
#include "base/wiped_buf.h"
#include "host/alarm.h"
#include "host/host.h"
#include "host/json_type_conversions.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/newest_loan_record.h"
#include "store/litigation/website_filing.h"
#include "vault/object_store.h"

enum {
    FAILURES_BORNE = 4, /* consecutive failures tolerated before the sender pauses */
    PAUSE_FIRST_MS = 5 * 1000,
    PAUSE_MAX_MS = 30 * 1000,
    PAUSE_REFUSED_MS = 60 * 1000,
    POSTPONED_S = 30,
    GATHER_MS = 5 * 1000, /* the longest that a filing waits for other filings to fill a batch */
};

/* --- pausing requests while the court's API is failing ---------------------------------------- */

static void pause_sender(struct filing_sender *s, int64_t ms)
{
    const int64_t until = clock_monotonic_ms() + ms;
    if (until > s->paused_until_ms) s->paused_until_ms = until;
}

void filing_sender_update_backoff(struct filing_sender *s, const struct court_answer *a)
{
    if (a->status == 401 && a->outcome == COURT_DENIED) {
        alarm_raise(ALARM_COURT_REFUSES_US, "", "filing", "the court refuses our signature code=%s",
                    a->error_code);
        return pause_sender(s, PAUSE_REFUSED_MS);
    }
    if (a->status / 100 == 2) alarm_clear(ALARM_COURT_REFUSES_US, "");
    if (a->status == 429 || a->status == 503)
        return pause_sender(s, a->retry_after_s == 0 ? PAUSE_FIRST_MS
                                                     : (int64_t)a->retry_after_s * 1000);
    const unsigned lost_n = s->client.unanswered_n;
    int64_t        ms = PAUSE_FIRST_MS;
    if (lost_n <= FAILURES_BORNE) return;
    log_line(LOG_INFO, "filing", "the court does not answer status=%d code=%s times=%u", a->status,
             a->error_code, lost_n);
    for (unsigned i = FAILURES_BORNE + 1; i < lost_n && ms < PAUSE_MAX_MS; i++) ms *= 2;
    pause_sender(s, ms < PAUSE_MAX_MS ? ms : PAUSE_MAX_MS);
}

bool filing_sender_is_paused(const struct filing_sender *s)
{
    return clock_monotonic_ms() < s->paused_until_ms;
}

/* --- handling filings whose request was in flight when the process ended ---------------------- */

struct in_flight_filings {
    size_t   n;
    int64_t *ids;
};

static enum gz_err collect_in_flight_filing(void *ctx, const struct filing *f)
{
    struct in_flight_filings *l = ctx;
    const bool asks = f->context.state != FILING_HELD || f->context.in_flight_until_s != 0;
    if (f->due_s != 0 || !asks) return GZ_OK; /* no request was in flight */
    int64_t *ids = reallocarray(l->ids, l->n + 1, sizeof *ids);
    if (ids == NULL) return GZ_MEMORY;
    l->ids = ids;
    ids[l->n++] = f->id;
    return GZ_OK;
}

enum gz_err filings_mark_in_flight_as_unanswered(struct db *db)
{
    static const enum filing_state waiting[] = {FILING_SENT, FILING_UNKNOWN, FILING_HELD};
    struct in_flight_filings       l = {0};
    enum gz_err                    e = GZ_OK;
    for (size_t i = 0; e == GZ_OK && i < COUNT_OF(waiting); i++)
        e = filing_list_in_state(db, waiting[i], collect_in_flight_filing, &l);
    for (size_t i = 0; e == GZ_OK && i < l.n; i++) {
        /* Skip filings made on a court's website; robots handle those */
        struct website_filing_row on_site;
        e = website_filing_get(db, l.ids[i], &on_site);
        if (e == GZ_MISSING)
            e = filing_apply_event_and_commit(db, l.ids[i],
                                              (struct filing_event){.kind = FILING_LOST}, NULL);
    }
    free(l.ids);
    return e;
}

/* --- sending a batch of filings --------------------------------------------------------------- */

/* A batch of filings that are sent to the court in one request, as one line of JSON each. */
struct outgoing_filing_batch {
    size_t n;
    struct batched_filing {
        int64_t     id;
        struct hash json_hash;
        /* The byte range of this filing's line in `json_lines`, including its line feed. */
        size_t      text_start, text_end;
        bool        are_files_uploaded; /* all of the filing's files were uploaded */
        /* The filing is outdated if its loan has a record after this sequence number; 0: no
         * check. */
        uint64_t    checked_record_seq;
    } filings[SEND_TOGETHER_MAX];
    struct buf json_lines, body;
    bool was_stopped; /* an incident had stopped new business before the filings were cleared */
};

static void outgoing_filing_batch_free(struct outgoing_filing_batch **b)
{
    if (*b == NULL) return;
    wiped_buf_fini(&(*b)->json_lines);
    wiped_buf_fini(&(*b)->body);
    free(*b);
    *b = NULL;
}

/* GZ_BUSY: the filing may not leave the bank now. */
static enum gz_err clear_filing(const struct filing_sender *s, const struct filing *f,
                                uint64_t *checked_record_seq)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(buf_fini) struct buf                                   why = {0};
    struct filing_clearance                                      clearance;
    if (s->litigation_pool == NULL) return GZ_OK;
    TRY(litigation_context_acquire(s->litigation_pool, &l, &why));
    if (!filing_is_suit_or_supplement(f)) return s->hold_motion_if_outdated(l, f);
    TRY(waiting_filing_clear(l, f->id, SUIT_WAY_SENDER, &clearance, &why));
    *checked_record_seq = clearance.seq;
    return clearance.hold == SUIT_HOLD_NONE ? GZ_OK : GZ_BUSY;
}

/* Postpones a filing that the court's side cannot take. The documents are not at fault, so the
 * filing is retried automatically, and staff get the task. */
static enum gz_err postpone_filing(struct db *db, int64_t id, enum filing_staff_task task)
{
    DEFER(filing_fini) struct filing f = {0};
    const struct time                now = clock_now();
    const struct filing_todo todo = {.filing_id = id, .task = task, .raised_ms = now.s * 1000};
    DB_BEGIN(db);
    TRY(filing_get_by_id(db, id, &f));
    if (f.context.state == FILING_FILED || f.context.state == FILING_DROPPED) return GZ_OK;
    if (task == FILING_TASK_GATEWAY)
        log_line(LOG_WARNING, "filing",
                 "a gateway refuses so large a request status=413 reference=%s", f.reference);
    if (f.context.state == FILING_READY) f.due_s = now.s + POSTPONED_S;
    TRY(filing_update(db, &f));
    TRY(filing_todo_put(db, &todo));
    return db_commit(db);
}

/* GZ_BUSY: the platform is outdated. Once it is not, the task ends even if the gate holds the
 * filing. */
static enum gz_err wait_for_platform(const struct filing_sender *s, int64_t id)
{
    bool has_waited;
    if (s->is_court_outdated) {
        TRY(postpone_filing(s->db, id, FILING_TASK_COURT_OUTDATED));
        return GZ_BUSY;
    }
    TRY(any_filing_has_todo_task(s->db, FILING_TASK_COURT_OUTDATED, &has_waited));
    if (!has_waited) return GZ_OK;
    DB_BEGIN(s->db);
    const enum gz_err e = filing_todo_mark_done(s->db, id, FILING_TASK_COURT_OUTDATED);
    return e == GZ_OK || e == GZ_MISSING ? db_commit(s->db) : e;
}

/* Uploads a filing's files and appends its JSON to the batch. GZ_BUSY: the court cannot take the
 * files now and the filing stays queued, or the filing is held. */
static enum gz_err upload_files_and_add_to_batch(struct filing_sender *s, const struct filing *f,
                                                 struct outgoing_filing_batch *b)
{
    DEFER(court_answer_fini) struct court_answer answer = {0};
    struct batched_filing        line = {f->id, f->line, b->json_lines.n, 0, false, 0};
    const struct filing_uploader uploader = {s->bank, s->db, &s->client, s->limits,
                                             &s->upload_pacer};
    TRY(wait_for_platform(s, f->id));
    TRY(clear_filing(s, f, &line.checked_record_seq));
    TRY(upload_filing_files(&uploader, f, &answer, &line.are_files_uploaded));
    if (line.are_files_uploaded)
        TRY(reupload_saved_status_of_lost_filing(&s->client, s->bank, s->db, f, s->limits.piece,
                                                 &answer, &line.are_files_uploaded));
    if (answer.status != 0 || !line.are_files_uploaded) filing_sender_update_backoff(s, &answer);
    if (court_gateway_rejects_size(&answer)) {
        TRY(postpone_filing(s->db, f->id, FILING_TASK_GATEWAY));
        return GZ_BUSY;
    }
    /* If the court refuses a file for good, send the filing anyway: the response then names the
     * file as a validation error. */
    const bool is_refused = answer.status == 400 || answer.status == 403 || answer.status == 413;
    if (!line.are_files_uploaded && !is_refused) return GZ_BUSY;
    TRY(filing_decrypt_data(s->bank, s->db, f, &b->json_lines));
    TRY(buf_add_byte(&b->json_lines, '\n'));
    line.text_end = b->json_lines.n;
    b->filings[b->n++] = line;
    return GZ_OK;
}

/* Marks the batch's filings as sent and builds the request body. A filing is left out if it or its
 * loan has changed since it joined the batch. Call this just before sending, because it starts the
 * period (FILING_FENCE_S) in which the request may still take effect at the court. */
static enum gz_err mark_batch_sent_and_build_body(struct filing_sender         *s,
                                                  struct outgoing_filing_batch *b)
{
    size_t n = 0;
    bool   is_stopped;
    DB_BEGIN(s->db);
    /* Uploads take long. If a stop has begun meanwhile, the next round asks the gate again. */
    TRY(new_business_is_stopped_by_incident(s->db, &is_stopped));
    if (is_stopped && !b->was_stopped) b->n = 0;
    for (size_t i = 0; i < b->n; i++) {
        DEFER(filing_fini) struct filing f = {0};
        const struct batched_filing      line = b->filings[i];
        enum filing_action_kind          act;
        struct newest_loan_record        newest = {0};
        TRY(filing_get_by_id(s->db, line.id, &f));
        if (line.checked_record_seq != 0)
            TRY(newest_record_that_can_affect_suit(s->db, f.matter_id, line.checked_record_seq,
                                                   &newest));
        if (f.context.state != FILING_READY || !hash_eq(f.line, line.json_hash) || newest.seq != 0)
            continue;
        TRY(filing_apply_event(s->db, &f, (struct filing_event){.kind = FILING_WAIT_OVER}, NULL,
                               &act, NULL));
        assert(act == FILING_SEND);
        TRY(buf_add(&b->body,
                    bytes_slice(buf_bytes(&b->json_lines), line.text_start, line.text_end)));
        b->filings[n++] = line;
    }
    b->n = n;
    return db_commit(s->db);
}

/* Returns true if the court rejected a filing only because files are missing, as happens when the
 * court has discarded earlier uploads. Errors that do not block the filing are ignored. */
static bool errors_are_only_missing_files(const json_t *errors)
{
    size_t missing = 0, others = 0;
    JSON_EACH(e, errors) {
        const char *code = json_string_value(json_object_get(e, "code"));
        const char *hinders = json_string_value(json_object_get(e, "hinders"));
        if (code != NULL && strcmp(code, "file_missing") == 0) missing++;
        else others += hinders == NULL || strcmp(hinders, "receipt") == 0;
    }
    return missing > 0 && others == 0;
}

static enum gz_err mark_files_not_uploaded(struct db *db, int64_t id)
{
    DB_BEGIN(db);
    TRY(filing_file_mark_all_not_uploaded(db, id));
    return db_commit(db);
}

static enum gz_err apply_court_result_to_filing(struct filing_sender *s, int64_t id, bool had_files,
                                                const json_t *result, unsigned retry_after_s)
{
    const char         *result_name = json_string_value(json_object_get(result, "result"));
    const json_t       *status = json_object_get(result, "status");
    const json_t       *errors = json_object_get(result, "errors");
    struct filing_event e = {.kind = FILING_LOST};
    if (result_name == NULL) result_name = "";
    if (status != NULL && strcmp(result_name, "conflict") != 0) {
        const enum gz_err taken = filing_apply_status_and_commit(s->client.court, s->db, status);
        if (taken == GZ_OK) TRY(filing_close_task_about_lost_filing(s->db, id));
        if (taken != GZ_MISMATCH && taken != GZ_MISSING) return taken;
    } else if (strcmp(result_name, "conflict") == 0) e.kind = FILING_CONTENT_CONFLICT;
    else if (strcmp(result_name, "busy") == 0)
        e = (struct filing_event){.kind = FILING_REFUSED, .retry_after_s = retry_after_s};
    else if (strcmp(result_name, "defects") == 0) e.kind = FILING_DEFECTS;
    if (e.kind == FILING_DEFECTS && had_files && errors_are_only_missing_files(errors)) {
        TRY(mark_files_not_uploaded(s->db, id));
        e.kind = FILING_REFUSED;
    }
    if (e.kind == FILING_DEFECTS) TRY(suit_gate_note_untaken(s->db, id));
    return filing_apply_event_and_commit(s->db, id, e, errors);
}

/* Returns the court's result for the filing at index i of the batch, or NULL if there is none. */
static const json_t *court_result_for_batch_index(const json_t *results, size_t i)
{
    for (size_t k = 0; k < json_array_size(results); k++) {
        const json_t *r = json_array_get(results, (i + k) % json_array_size(results));
        if (json_member_int(r, "line") == (json_int_t)i + 1) return r;
    }
    return NULL;
}

static enum gz_err apply_court_results_to_batch(struct filing_sender               *s,
                                                const struct outgoing_filing_batch *b,
                                                const struct court_answer          *a)
{
    const json_t *results = json_object_get(a->body, "results");
    for (size_t i = 0; i < b->n; i++) {
        const struct batched_filing *l = &b->filings[i];
        if (a->outcome == COURT_DONE)
            TRY(apply_court_result_to_filing(s, l->id, l->are_files_uploaded,
                                             court_result_for_batch_index(results, i),
                                             a->retry_after_s));
        else
            TRY(filing_apply_event_and_commit(s->db, l->id, filing_event_of_court_answer(a), NULL));
        if (court_gateway_rejects_size(a)) TRY(postpone_filing(s->db, l->id, FILING_TASK_GATEWAY));
    }
    return GZ_OK;
}

static enum gz_err send_filing_batch(struct filing_sender *s, struct outgoing_filing_batch *b)
{
    DEFER(court_answer_fini) struct court_answer a = {0};
    if (b->n == 0) return GZ_OK;
    TRY(mark_batch_sent_and_build_body(s, b));
    if (b->n == 0) return GZ_OK;
    const enum gz_err e = court_api_send_request(&s->client, "/v1/filings", "application/x-ndjson",
                                                 buf_bytes(&b->body), &a);
    if (e != GZ_OK) a.outcome = COURT_DENIED; /* the request was never sent */
    else filing_sender_update_backoff(s, &a);
    TRY(apply_court_results_to_batch(s, b, &a));
    return e;
}

/* --- querying filings whose response was lost ------------------------------------------------- */

static enum gz_err begin_filing_status_query(struct db *db, int64_t id,
                                             enum filing_action_kind *act)
{
    DEFER(filing_fini) struct filing f = {0};
    *act = FILING_WAIT;
    DB_BEGIN(db);
    TRY(filing_get_by_id(db, id, &f));
    /* A queued filing will be sent in a batch, so its status need not be queried. */
    if (f.context.state == FILING_READY) return GZ_OK;
    TRY(filing_apply_event(db, &f, (struct filing_event){.kind = FILING_WAIT_OVER}, NULL, act,
                           NULL));
    return db_commit(db);
}

static enum gz_err query_filing_status(struct filing_sender *s, const struct filing *f)
{
    DEFER(court_answer_fini) struct court_answer a = {0};
    enum filing_action_kind                      act;
    char                                         target[128];
    TRY(begin_filing_status_query(s->db, f->id, &act));
    if (act != FILING_QUERY) return GZ_OK;
    (void)snprintf(target, sizeof target, "/v1/filings/%s", f->reference);
    const enum gz_err sent =
        court_api_send_request(&s->client, target, NULL, (struct bytes){0}, &a);
    if (sent != GZ_OK) a.outcome = COURT_NO_ANSWER;
    else filing_sender_update_backoff(s, &a);
    if (a.outcome == COURT_DONE) {
        const enum gz_err e = filing_apply_status_and_commit(s->client.court, s->db, a.body);
        if (e == GZ_OK) TRY(filing_close_task_about_lost_filing(s->db, f->id));
        if (e != GZ_MISMATCH && e != GZ_MISSING) return e;
        a.outcome = COURT_NO_ANSWER;
    }
    return filing_apply_event_and_commit(s->db, f->id, filing_event_of_court_answer(&a), NULL);
}

/* Postpones a filing that cannot be sent, for example because a document is unreadable, and raises
 * a task and an alarm. Other filings are not blocked. */
static enum gz_err postpone_unsendable_filing(struct db *db, const struct filing *filing,
                                              enum gz_err cause)
{
    DEFER(filing_fini) struct filing f = {0};
    const struct time                now = clock_now();
    const struct filing_todo         stuck = {
        .filing_id = filing->id, .task = FILING_TASK_STUCK, .raised_ms = now.s * 1000};
    alarm_raise(ALARM_FILING_STUCK, "", "filing", "it cannot be sent: %s reference=%s",
                err_name(cause), filing->reference);
    DB_BEGIN(db);
    TRY(filing_get_by_id(db, filing->id, &f));
    f.due_s = now.s + FILING_WAIT_MAX_S;
    TRY(filing_update(db, &f));
    TRY(filing_todo_put(db, &stuck));
    return db_commit(db);
}

/* --- sending all filings that are due --------------------------------------------------------- */

enum gz_err filings_send(struct filing_sender *s)
{
    DEFER(outgoing_filing_batch_free) struct outgoing_filing_batch *b = calloc(1, sizeof *b);
    int64_t                                                         ids[SEND_TOGETHER_MAX];
    size_t                                                          n;
    enum gz_err                                                     e = GZ_OK;
    bool                                                            lacks_originals = false;
    if (b == NULL) return GZ_MEMORY;
    if (s->may_have_lost_responses) TRY(filings_mark_in_flight_as_unanswered(s->db));
    s->may_have_lost_responses = false;
    const int64_t begun_ms = clock_monotonic_ms();
    TRY(filing_list_due_ids(s->db, clock_now().s, ids, s->limits.lines, &n));
    if (n > 0) TRY(new_business_is_stopped_by_incident(s->db, &b->was_stopped));
    for (size_t i = 0; e == GZ_OK && i < n && !filing_sender_is_paused(s); i++) {
        DEFER(filing_fini) struct filing f = {0};
        TRY(filing_get_by_id(s->db, ids[i], &f));
        const bool is_late = b->n > 0 && clock_monotonic_ms() - begun_ms > GATHER_MS;
        /* If the batch is full or has waited long enough, the remaining filings wait for the next
         * call. */
        if (is_late || b->json_lines.n + f.sealed.n > s->limits.batch) break;
        e = f.context.state == FILING_READY ? upload_files_and_add_to_batch(s, &f, b)
                                            : query_filing_status(s, &f);
        s->may_have_lost_responses |= e != GZ_OK && f.context.state != FILING_READY;
        lacks_originals |= e == GZ_BUSY && object_store_trouble() != NULL;
        if (e == GZ_BUSY) e = GZ_OK; /* the other filings may still succeed */
        if (e != GZ_OK && e != GZ_MEMORY && e != GZ_IO)
            e = postpone_unsendable_filing(s->db, &f, e);
    }
    const enum gz_err sent = filing_sender_is_paused(s) ? GZ_OK : send_filing_batch(s, b);
    s->may_have_lost_responses |= sent != GZ_OK;
    /* The storage of evidence files is failing. The affected filings stay queued, so pause before
     * retrying. */
    if (lacks_originals) pause_sender(s, PAUSE_FIRST_MS);
    return e == GZ_OK ? sent : e;
}

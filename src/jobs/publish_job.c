#include "jobs/publish_job.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>

#include "app/record/publish_outbox.h"
#include "host/alarm.h"
#include "host/host.h"
#include "jobs/job.h"
#include "log/comeback.h"
#include "store/db/db_bulk.h"
#include "store/evidence/record.h"

/* How long it sleeps: while records wait for a quorum; when the log does not accept or something
 * failed; when nothing is to be done (a wake ends it at once). A lone record is sent at once; what
 * comes within GATHER_MS behind it goes together: each submission costs a signature, a checkpoint,
 * and a dozen syncs at bank and courts, which intake would wait for. While a large file is read,
 * MANY entries a millisecond, so does what comes within GATHER_MANY_MS. */
enum {
    STEP_MS = 20,
    AGAIN_MS = 500,
    IDLE_MS = 1000,
    GATHER_MS = 100,
    GATHER_MANY_MS = 150,
    MANY = 10,
    MARK_MS = 1000, /* while full submissions follow one another, what a quorum has covered is noted
                       so often */
};

struct publish_job {
    const struct bank *bank;
    struct db         *db;
    pthread_mutex_t    lock;
    struct worker     *worker;
    enum publish_state state;
    bool               waits; /* for a person; under the lock too */
    _Atomic bool       is_resumed;
    uint64_t           marked_size; /* the thread's own, as the next */
    int64_t            marked_ms;
    uint64_t           size;      /* of the log */
    uint64_t           sent_size; /* when something was sent last */
    int64_t            sent_ms;
    int64_t            gather_ms;    /* how long nothing is sent afterwards */
    uint64_t           foreign_size; /* the largest that courts had and our log had not */
};

const char *publish_state_name(enum publish_state s)
{
    static const char *const names[] = {"starting", "running", "waiting",
                                        "stopped",  "stopped", "stopped"};
    return names[s];
}

static void set_state(struct publish_job *j, enum publish_state state)
{
    pthread_mutex_lock(&j->lock);
    j->state = state;
    pthread_mutex_unlock(&j->lock);
}

static void set_waits(struct publish_job *j, bool waits)
{
    pthread_mutex_lock(&j->lock);
    j->waits = waits;
    pthread_mutex_unlock(&j->lock);
}

static bool is_halted(const struct publish_job *j)
{
    return j->state == PUBLISH_HALTED || j->state == PUBLISH_SET_BACK || j->state == PUBLISH_HELD;
}

static enum publish_state state_after(enum publish_outcome did)
{
    if (did == PUBLISH_BEHIND) return PUBLISH_SET_BACK;
    if (did == PUBLISH_STOPPED) return PUBLISH_HALTED;
    if (did == PUBLISH_COPY) return PUBLISH_HELD;
    return did == PUBLISH_LATER ? PUBLISH_WAITING : PUBLISH_RUNNING;
}

static enum gz_err mark(struct publish_job *j, uint64_t size)
{
    DEFER(db_rollback) struct db *open = NULL;
    const struct time             now = clock_now();
    TRY(db_begin_pipelined(j->db, DB_SYNCED_LATER)); /* after a crash it is noted again */
    open = j->db;
    TRY(record_mark_published(j->db, size, now.s * 1000 + now.ns / 1000000));
    open = NULL;
    TRY(db_commit(j->db));
    j->marked_size = size;
    j->marked_ms = clock_monotonic_ms();
    return GZ_OK;
}

/* Note what a quorum has covered since the last time. *waits: more is in the log than that. */
static enum gz_err follow(struct publish_job *j, bool *waits)
{
    struct log_status s;
    log_service_status(j->bank->log, &s);
    j->size = s.size;
    *waits = s.size > s.published_size;
    return s.published_size > j->marked_size ? mark(j, s.published_size) : GZ_OK;
}

/* The log has grown by what was sent. */
static void note_sent(struct publish_job *j)
{
    const int64_t now_ms = clock_monotonic_ms(), took_ms = now_ms - j->sent_ms;
    const bool    many = j->size - j->sent_size > MANY * (uint64_t)took_ms;
    j->gather_ms = many ? GATHER_MANY_MS : GATHER_MS;
    j->sent_size = j->size;
    j->sent_ms = now_ms;
}

static enum gz_err read_waits(const struct publish_job *j, bool *out)
{
    struct comeback c = {0};
    if (j->bank->folder != NULL) TRY(comeback_read(j->bank->folder, &c));
    *out = comeback_waits(&c);
    return GZ_OK;
}

/* A person may confirm at any time, in another process too. The other copy may have appended until
 * then, so the log asks the courts again before it goes on. */
static enum gz_err look_for_person(struct publish_job *j)
{
    bool waits = false;
    TRY(read_waits(j, &waits));
    if (waits) return GZ_OK;
    set_waits(j, false);
    log_line(LOG_INFO, "publish", "no other copy of this bank runs, says a person: going on");
    log_service_ask_again(j->bank->log);
    set_state(j, PUBLISH_STARTING);
    return GZ_OK;
}

/* Courts that have cosigned more than our own log has: another copy of this bank appends, which has
 * started from the same files. The log asks them again and finds out; a court's word alone stops
 * nothing. True: it does so now. */
static bool look_for_copy(struct publish_job *j)
{
    struct members_seen courts = {0};
    struct log_status   log;
    uint64_t            size = 0;
    if (j->bank->folder == NULL || log_service_is_mirror(j->bank->log)) return false;
    member_watch_get(j->bank->members, &courts);
    for (size_t i = 0; i < courts.n; i++)
        if (courts.members[i].size > size) size = courts.members[i].size;
    log_service_status(j->bank->log, &log);
    if (size <= log.size || size <= j->foreign_size) return false;
    alarm_raise(ALARM_PUBLISH_STOPPED, "", "publish",
                "a court has cosigned more than our log has size=%llu", (unsigned long long)size);
    j->foreign_size = size;
    log_service_ask_again(j->bank->log);
    set_state(j, PUBLISH_STARTING);
    return true;
}

/* One round; *ms: how long to sleep. */
static enum gz_err step(struct publish_job *j, int64_t *ms)
{
    enum publish_outcome did = PUBLISH_IDLE;
    bool                 waits = false;
    *ms = 0;
    if (!is_halted(j) && look_for_copy(j)) return GZ_OK;
    *ms = AGAIN_MS;
    if (!is_halted(j)) {
        TRY(publish_outbox(j->bank, j->db, &j->marked_size, &did));
        set_state(j, state_after(did));
    }
    if (did == PUBLISH_BEHIND) {
        TRY(read_waits(j, &waits));
        set_waits(j, waits);
    }
    if (did == PUBLISH_MORE) *ms = j->gather_ms = 0;
    if (did == PUBLISH_MORE && clock_monotonic_ms() - j->marked_ms < MARK_MS) return GZ_OK;
    TRY(follow(j, &waits));
    if (did == PUBLISH_SENT) note_sent(j);
    if (did == PUBLISH_SENT) *ms = j->gather_ms;
    else if (did == PUBLISH_IDLE) *ms = waits ? STEP_MS : IDLE_MS;
    return GZ_OK;
}

/* The log must have asked its witnesses before its content can be compared with ours. */
static enum gz_err start(struct publish_job *j, int64_t *ms)
{
    struct log_status    s;
    enum publish_outcome found;
    bool                 waits = false;
    log_service_status(j->bank->log, &s);
    *ms = STEP_MS;
    if (s.state != LOG_RUNNING && s.state != LOG_HELD) return GZ_OK;
    *ms = AGAIN_MS;
    TRY(publish_check_start(j->bank, j->db, &waits, &found));
    set_waits(j, waits);
    set_state(j, state_after(found));
    if (!waits) log_service_go_on(j->bank->log);
    *ms = 0;
    return GZ_OK;
}

/* It runs only once the store has all that the log has in its name. */
static void tell_alarms(const struct publish_job *j, enum gz_err e)
{
    alarm_set_if(ALARM_PUBLISH_STOPPED, "", is_halted(j) || j->waits);
    if (e == GZ_OK) alarm_clear(ALARM_PUBLISH_FAILS, "outbox");
    if (j->state == PUBLISH_RUNNING) alarm_clear(ALARM_STORE_OLD, "database");
}

static int64_t run_round(void *ctx)
{
    struct publish_job *j = ctx;
    int64_t             ms = j->sent_ms + j->gather_ms - clock_monotonic_ms();
    if (ms > 0) return ms; /* woken too early */
    if (atomic_exchange(&j->is_resumed, false)) set_state(j, PUBLISH_STARTING);
    enum gz_err e = j->waits ? look_for_person(j) : GZ_OK;
    if (e == GZ_OK) e = j->state == PUBLISH_STARTING ? start(j, &ms) : step(j, &ms);
    tell_alarms(j, e);
    if (e == GZ_OK) return ms;
    if (outage_explains(e) || (e == GZ_BUSY && signer_is_down(j->bank->submission_signer)))
        return AGAIN_MS;
    alarm_raise(ALARM_PUBLISH_FAILS, "outbox", "publish", "failed: %s; tried again", err_name(e));
    return AGAIN_MS;
}

enum gz_err publish_job_open(const struct bank *bank, struct publish_job **out)
{
    DEFER(publish_job_close) struct publish_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->bank = bank;
    pthread_mutex_init(&j->lock, NULL);
    TRY(db_session_open(bank->pool, &j->db));
    TRY(job_start(run_round, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void publish_job_close(struct publish_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->db);
    pthread_mutex_destroy(&(*j)->lock);
    free(*j);
    *j = NULL;
}

void publish_job_wake(struct publish_job *j)
{
    worker_wake(j->worker);
}

void publish_job_resume(struct publish_job *j)
{
    j->is_resumed = true;
    worker_wake(j->worker);
}

bool publish_job_waits(struct publish_job *j)
{
    pthread_mutex_lock(&j->lock);
    const bool waits = j->waits;
    pthread_mutex_unlock(&j->lock);
    return waits;
}

enum publish_state publish_job_state(struct publish_job *j)
{
    pthread_mutex_lock(&j->lock);
    const enum publish_state state = j->state;
    pthread_mutex_unlock(&j->lock);
    return state;
}

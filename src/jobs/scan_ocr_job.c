#include "jobs/litigation_jobs.h"

#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "app/litigation/collected/scan_ocr_queue.h"
#include "host/file.h"
#include "host/host.h"

enum {
    POLL_MS = 3000,
    AGAIN_MS = 60 * 1000, /* The delay after an error. */
    IDLE_MS = 5 * 60 * 1000,
    NICE = 15,
    RULES_MAX = 1024 * 1024
};

struct ocr_job_state {
    struct recognition_engine
           *engine; /* The OCR engine; NULL while it is closed for lack of work. */
    int64_t last_used_ms;
    bool    has_lowered_priority, has_logged_failure;
};

static enum gz_err load_custom_ocr_rules(const struct recognition_job_options *o,
                                         struct ocr_job_state *r, struct buf *why)
{
    DEFER(buf_fini) struct buf rules = {0};
    if (*o->rules == 0) return GZ_OK;
    const enum gz_err e = file_read(o->rules, RULES_MAX, &rules);
    if (e != GZ_OK) (void)buf_addf(why, "无法读取识别规则 %s", o->rules);
    TRY(e);
    return recognition_set_rules(r->engine, buf_bytes(&rules), why);
}

static enum gz_err open_ocr_engine_if_closed(const struct recognition_job_options *o,
                                             struct ocr_job_state *r, struct buf *why)
{
    if (r->engine != NULL) return GZ_OK;
    enum gz_err e = recognition_open(o->engine, 1, &r->engine, why);
    if (e == GZ_OK) e = load_custom_ocr_rules(o, r, why);
    if (e == GZ_OK) return GZ_OK;
    recognition_close(&r->engine);
    if (!r->has_logged_failure)
        log_line(LOG_ERROR, "recognition", "scanned papers wait, the engine does not open: %.*s",
                 (int)why->n, why->n == 0 ? "" : (const char *)why->p);
    r->has_logged_failure = true;
    return e;
}

/* Stores why OCR has stalled, for display to staff. No alarm is raised here, because a lasting
 * problem with the clock, disk or memory has its own alarm. */
static void store_ocr_stall_reason_for_staff(struct ocr_stall_reason *stall_reason, enum gz_err e,
                                             struct buf *why)
{
    if (e != GZ_OK && why->n == 0)
        (void)buf_add_str(why, e == GZ_BUSY     ? "本机时间尚未完成核对，或数据库繁忙"
                               : e == GZ_MEMORY ? "内存不足"
                                                : "磁盘或数据库读写失败");
    ocr_stall_reason_set(stall_reason, buf_bytes(why));
}

/* Runs OCR on the next scanned page of the documents that staff have stamped. If the OCR engine
 * cannot be opened, staff must check each page manually. */
static int64_t run_ocr_on_next_page_stamped_by_staff(const struct recognition_job_options *o,
                                                     struct ocr_job_state                 *r)
{
    DEFER(buf_fini) struct buf why = {0};
    (void)!open_ocr_engine_if_closed(o, r, &why);
    scan_batch_queue_process_next_step(o->piles, r->engine);
    r->last_used_ms = clock_monotonic_ms();
    return 0;
}

static void wake_ocr_job(void *job)
{
    job_wake(job);
}

static int64_t run_ocr_on_next_scan(struct job *job)
{
    struct recognition_job_options *o = job->options;
    struct ocr_job_state           *r = job->state;
    DEFER(buf_fini) struct buf      why = {0};
    bool                            waits = false;
    if (!r->has_lowered_priority) /* Lower the priority. On Linux, that affects only the calling
                                     thread. */
        (void)setpriority(PRIO_PROCESS, (id_t)syscall(SYS_gettid), NICE);
    r->has_lowered_priority = true;
    if (scan_batch_queue_has_work(o->piles)) return run_ocr_on_next_page_stamped_by_staff(o, r);
    enum gz_err e = any_scan_awaits_ocr(job->db, &waits);
    if (e == GZ_OK && waits) e = open_ocr_engine_if_closed(o, r, &why);
    if (e == GZ_OK && waits)
        e = scan_run_ocr_on_next_waiting(&o->litigation, r->engine, clock_now(), &waits, &why);
    if (outage_explains(e)) return POLL_MS;
    store_ocr_stall_reason_for_staff(o->halt, e, &why);
    if (e != GZ_OK) return AGAIN_MS;
    if (waits) {
        r->last_used_ms = clock_monotonic_ms();
        return 0;
    }
    if (r->engine != NULL && clock_monotonic_ms() - r->last_used_ms > IDLE_MS)
        recognition_close(&r->engine);
    return POLL_MS;
}

static enum gz_err prepare_ocr_job(struct job *job)
{
    struct recognition_job_options *o = job->options;
    assert(o->litigation.db == NULL);
    o->litigation.db = job->db;
    scan_batch_queue_set_wake_callback(o->piles, wake_ocr_job, job);
    return GZ_OK;
}

static void close_ocr_engine(struct job *job)
{
    struct ocr_job_state *r = job->state;
    recognition_close(&r->engine);
}

const struct background_job_definition recognition_job = {
    .run_once = run_ocr_on_next_scan,
    .options_size = sizeof(struct recognition_job_options),
    .state_size = sizeof(struct ocr_job_state),
    .prepare = prepare_ocr_job,
    .release = close_ocr_engine,
};

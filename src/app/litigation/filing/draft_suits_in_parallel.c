#include "app/litigation/filing/draft_suits_in_parallel.h"

#include <stdatomic.h>

#include "app/audit_note.h"
#include "app/litigation/litigation_context_pool.h"
#include "app/loan/opened_rows.h"
#include "host/error_text.h"
#include "host/host.h"

struct parallel_draft_context {
    const struct account            *by;
    const struct suit_draft_request *request;
    struct parallel_draft_job       *list;
    const struct litigation_context *thread_contexts[PARALLEL_THREADS_MAX];
    _Atomic enum gz_err              fatal_error;
    /* Set once a draft has timed out waiting for the courts' cosignatures, so that the other drafts
     * do not wait. */
    atomic_bool                      has_timed_out;
};

void parallel_draft_job_fini(struct parallel_draft_job *g)
{
    buf_fini(&g->loan_identifier);
    buf_fini(&g->why);
    suit_draft_fini(&g->draft);
    *g = (struct parallel_draft_job){0};
}

static bool can_draft_job_continue(struct parallel_draft_context *x, struct parallel_draft_job *g)
{
    if (g->error == GZ_OK) g->error = x->fatal_error;
    return g->error == GZ_OK;
}

enum draft_step { STEP_PREPARE, STEP_RECORD, STEP_VERIFY, STEP_STORE };
static const struct {
    const char *name, *label;
} draft_steps[] = {[STEP_PREPARE] = {"prepare", "整理贷款记录和证据"},
                   [STEP_RECORD] = {"record", "存证起诉材料"},
                   [STEP_VERIFY] = {"verify", "核验证据"},
                   [STEP_STORE] = {"store", "保存草稿"}};

/* The user mends or waits out such a refusal himself, so the operator need not hear of it. */
static bool is_ordinary_refusal(const struct parallel_draft_job *g)
{
    return g->why.n > 0 && (g->error == GZ_CONFLICT || g->error == GZ_MISSING ||
                            g->error == GZ_DENIED || g->error == GZ_BUSY);
}

static void set_draft_job_outcome(struct parallel_draft_context *x, struct parallel_draft_job *g,
                                  enum draft_step step, enum gz_err e)
{
    const char *trouble = e == GZ_BUSY && g->why.n == 0 ? object_store_trouble() : NULL;
    if (trouble != NULL) (void)buf_add_str(&g->why, trouble);
    g->error = e;
    if (e == GZ_OK || is_ordinary_refusal(g)) return;
    log_line(LOG_WARNING, "suits", "not drafted: %s step=%s matter=%lld", err_name(e),
             draft_steps[step].name, (long long)g->draft.loan.facts.matter_id);
    /* A fatal error fails the whole request, whose answer explains it. */
    if (e == GZ_MEMORY || e == GZ_IO) x->fatal_error = e;
    else if (g->why.n == 0)
        (void)buf_addf(&g->why, "未能%s：%s。仍无法起草的，请运维人员查看日志（%s）",
                       draft_steps[step].label, error_text(e), err_name(e));
}

static void prepare_draft(void *ctx, size_t thread_index, size_t loan_index)
{
    struct parallel_draft_context *x = ctx;
    struct parallel_draft_job     *g = &x->list[loan_index];
    struct suit_draft_request      r = *x->request;
    r.loan = buf_bytes(&g->loan_identifier);
    KEEP_OPENED_ROWS;
    if (can_draft_job_continue(x, g))
        set_draft_job_outcome(x, g, STEP_PREPARE,
                              suit_draft_prepare(x->thread_contexts[thread_index], x->by, &r,
                                                 clock_now(), &g->draft, &g->why));
}

static void record_draft_exhibits(void *ctx, size_t thread_index, size_t loan_index)
{
    struct parallel_draft_context *x = ctx;
    struct parallel_draft_job     *g = &x->list[loan_index];
    if (!can_draft_job_continue(x, g)) return;
    set_draft_job_outcome(x, g, STEP_RECORD,
                          suit_draft_record_exhibits(x->thread_contexts[thread_index], x->by,
                                                     clock_now(), &g->draft, &g->why));
    g->has_recorded_exhibits = g->error == GZ_OK;
}

static void verify_draft_evidence(void *ctx, size_t thread_index, size_t loan_index)
{
    struct parallel_draft_context *x = ctx;
    struct parallel_draft_job     *g = &x->list[loan_index];
    if (!can_draft_job_continue(x, g)) return;
    set_draft_job_outcome(x, g, STEP_VERIFY,
                          suit_draft_verify_evidence(x->thread_contexts[thread_index],
                                                     !x->has_timed_out, &g->draft, &g->why));
    if (g->error == GZ_BUSY) x->has_timed_out = true;
}

static void store_draft(void *ctx, size_t thread_index, size_t loan_index)
{
    struct parallel_draft_context *x = ctx;
    struct parallel_draft_job     *g = &x->list[loan_index];
    if (can_draft_job_continue(x, g))
        set_draft_job_outcome(x, g, STEP_STORE,
                              suit_draft_store(x->thread_contexts[thread_index], x->by, clock_now(),
                                               &g->draft, &g->why));
}

enum gz_err draft_suits_in_parallel(const struct litigation_context *l, const struct account *by,
                                    const struct suit_draft_request *r,
                                    struct parallel_draft_job *list, size_t n)
{
    struct parallel_draft_context x = {.by = by, .request = r, .list = list};
    const struct parallel_work    works[] = {{n, &x, prepare_draft, record_draft_exhibits},
                                             {n, &x, verify_draft_evidence, store_draft}};
    litigation_run_jobs_in_parallel(l, x.thread_contexts, works, COUNT_OF(works));
    for (size_t i = 0; i < n; i++) {
        /* Audit the loans here, because the worker threads have no access to the request's audit
         * context. */
        if (list[i].draft.loan.facts.matter_id == 0) continue;
        audit_note_loan(list[i].draft.loan.facts.matter_id);
        if (list[i].error != GZ_OK) audit_note_mark_last_object_refused(err_name(list[i].error));
    }
    return x.fatal_error;
}

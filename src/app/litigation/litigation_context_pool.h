/* A pool of litigation contexts, so that a slow request, such as a call to the court that takes a
 * minute, blocks no others. A handler writes:
 *
 *     DEFER(litigation_context_release) struct litigation_context *l = NULL;
 *     TRY(litigation_context_acquire(site->pool, &l, &call->why));
 *
 * Until it returns, the handler has its own database session and fonts, and the settings that were
 * in force when it took the context. If all contexts are in use, the pool grows. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "host/parallel_work.h"

/* Creates a pool whose contexts copy every field from `common` except db, fonts, pool, settings and
 * serial_lock. GZ_MISSING, with *why: a font is missing. */
enum gz_err litigation_pool_new(const struct litigation_context *common,
                                struct litigation_pool **out, struct buf *why);
/* Frees the pool. All of its contexts must have been released. */
void        litigation_pool_free(struct litigation_pool **p);

/* Takes an idle context from the pool, or opens a new one. GZ_MISSING: litigation is not configured
 * (p is NULL). *why has a message for the user. */
enum gz_err litigation_context_acquire(struct litigation_pool *p, struct litigation_context **out,
                                       struct buf *why);
/* Returns the context to its pool. Use with DEFER. *l may be NULL. */
void        litigation_context_release(struct litigation_context **l);

/* Runs the jobs on all cores, and gives thread i its own litigation context in worker_contexts[i].
 * The caller's lock, if any (l->serial_lock), is released until all the work is done. */
void litigation_run_jobs_in_parallel(
    const struct litigation_context *l,
    const struct litigation_context *worker_contexts[PARALLEL_THREADS_MAX],
    const struct parallel_work *jobs, size_t jobs_n);
/* Applies db_keep_reads until the context is released. Returns whether reads are kept. */
bool litigation_context_keep_reads(struct litigation_context *l);

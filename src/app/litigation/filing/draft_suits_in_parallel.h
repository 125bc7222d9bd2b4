/* Drafts suits for many loans in parallel, with one shared wait for the courts' cosignatures. The
 * suits get their references in list order. */
#pragma once
#include "app/litigation/filing/draft_suit.h"

/* The most loans that are drafted together. Their records stay in memory until all are drafted. */
enum { DRAFT_GROUP = 100 };

struct parallel_draft_job {
    struct buf        loan_identifier; /* The loan's internal identifier or its contract number. */
    struct suit_draft draft;
    enum gz_err       error; /* what ended this draft; `why` explains all but a fatal one */
    struct buf        why;
    /* True once the exhibits are stored as evidence records */
    bool              has_recorded_exhibits;
};
void parallel_draft_job_fini(
    struct parallel_draft_job *g); /* Frees its contents. Use with DEFER. */

/* Drafts a suit for each of the n loans; r->loan is ignored. An error ends only the draft in which
 * it occurs, except for GZ_MEMORY and GZ_IO, which end all drafts and are returned. The caller's
 * lock (l->serial_lock) may be released meanwhile. */
enum gz_err draft_suits_in_parallel(const struct litigation_context *l, const struct account *by,
                                    const struct suit_draft_request *r,
                                    struct parallel_draft_job *list, size_t n);

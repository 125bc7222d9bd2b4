/* The jobs of imports. One writes approved imports, also after a restart. One for each lane makes
 * the surveys and previews of drafts, and is woken for each. */
#pragma once
#include "app/litigation/import/import_desk.h"
#include "app/litigation/litigation_context_pool.h"
#include "jobs/job.h"

struct case_import_job_options {
    struct litigation_pool *pool;
    struct import_desk     *desk;
};
struct import_draft_job_options {
    struct litigation_pool *pool;
    struct import_desk     *desk;
    enum draft_lane         lane;
};
extern const struct background_job_definition case_import_job, import_draft_job;

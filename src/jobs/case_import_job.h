/* Adds the cases of approved imports, also after a restart. */
#pragma once
#include "app/litigation/litigation_context_pool.h"
#include "jobs/job.h"

struct case_import_job_options {
    struct litigation_pool *pool;
};
extern const struct background_job_definition case_import_job;

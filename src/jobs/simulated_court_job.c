#include "jobs/court_platform_jobs.h"

#include "app/court/filing/scripted_sandbox_outcomes.h"
#include "host/host.h"

enum { ROUND_MS = 100 };

struct sandbox_court_job_state {
    uint64_t last_seen_position;
};

static int64_t run_next_steps_of_simulated_court(struct job *job)
{
    const struct sandbox_job_options *o = job->options;
    struct sandbox_court_job_state   *player = job->state;
    const enum gz_err                 e =
        sandbox_script_run_next_steps(o->court, job->db, &player->last_seen_position);
    if (outage_explains(e)) return ROUND_MS;
    if (e != GZ_OK) log_line(LOG_ERROR, "court", "a sandbox's step was not taken: %s", err_name(e));
    return ROUND_MS;
}

const struct background_job_definition sandbox_job = {
    .run_once = run_next_steps_of_simulated_court,
    .options_size = sizeof(struct sandbox_job_options),
    .state_size = sizeof(struct sandbox_court_job_state),
};

#include "api/court/filing_api_state.h"

#include <stdlib.h>

#include "base/beijing.h"

enum gz_err filing_api_state_new(const struct filing_api_options *o, struct filing_api_state **out)
{
    struct filing_api_state *s = calloc(1, sizeof *s);
    if (s == NULL) return GZ_MEMORY;
    s->options = *o;
    s->request_counts = calloc(o->filers.n + 1, sizeof *s->request_counts);
    (void)pthread_mutex_init(&s->lock, NULL);
    *out = s;
    return s->request_counts == NULL ? GZ_MEMORY : GZ_OK;
}

void filing_api_state_free(struct filing_api_state **state)
{
    struct filing_api_state *s = *state;
    if (s == NULL) return;
    (void)pthread_mutex_destroy(&s->lock);
    free(s->request_counts);
    free(s);
    *state = NULL;
}

/* --- rate and concurrency limits per organisation --------------------------------------------- */

static struct filer_request_counts *request_counts_of_organisation(struct filing_api_state *s,
                                                                   const char *organisation)
{
    size_t i = 0;
    while (i < s->options.filers.n &&
           strcmp(s->options.filers.list[i].key.key.name, organisation) != 0)
        i++;
    return &s->request_counts[i];
}

bool filing_api_admit_request(struct filing_api_state *s, const char *organisation, struct time now)
{
    const struct court_limits *limits =
        &court_rules_in_force_on(s->options.court->rules, date_in_beijing(now))->limits;
    pthread_mutex_lock(&s->lock);
    struct filer_request_counts *load = request_counts_of_organisation(s, organisation);
    if (load->current_second != now.s) load->requests_this_second = 0;
    load->current_second = now.s;
    const bool fits = load->requests_this_second < limits->requests_per_second &&
                      load->running_requests < limits->parallel_requests;
    if (fits) {
        load->requests_this_second++;
        load->running_requests++;
    }
    pthread_mutex_unlock(&s->lock);
    return fits;
}

void filing_api_end_request(struct filing_api_state *s, const char *organisation)
{
    pthread_mutex_lock(&s->lock);
    request_counts_of_organisation(s, organisation)->running_requests--;
    pthread_mutex_unlock(&s->lock);
}

bool filing_api_reserve_body_memory(struct filing_api_state *s, size_t size)
{
    pthread_mutex_lock(&s->lock);
    const bool fits = size <= COURT_BODIES_MAX - s->reserved_body_bytes;
    if (fits) s->reserved_body_bytes += size;
    pthread_mutex_unlock(&s->lock);
    return fits;
}

void filing_api_release_body_memory(struct filing_api_state *s, size_t size)
{
    pthread_mutex_lock(&s->lock);
    s->reserved_body_bytes -= size;
    pthread_mutex_unlock(&s->lock);
}

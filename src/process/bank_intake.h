/* The bank's process takes batch files from its pages, and keeps what became of all of them. */
#pragma once
#include "api/evidence/intake_page.h"
#include "api/evidence/stray_page.h"
#include "jobs/intake_jobs.h"
#include "process/pages.h"
#include "process/process_config.h"

struct bank_intake {
    char               folder[PROCESS_PATH_MAX + 16]; /* where files wait */
    struct job        *job, *settling;
    struct intake_page page;
    struct job        *looking;
    struct stray_page  strays; /* its files_in_minute is set before it is opened */
};

/* Before any other door of intake: it closes what an earlier process has left open. */
enum gz_err bank_intake_open(const struct config *config, const struct bank *bank, void *ctx,
                             void (*recorded)(void *ctx), struct bank_intake *out);
void        bank_intake_add_pages(struct bank_intake *i, struct pages *pages);
void        bank_intake_close(struct bank_intake *i); /* after the pages */

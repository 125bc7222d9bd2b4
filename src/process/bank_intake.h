/* The part of the bank process that accepts batch files in the web UI and tracks the outcome of
 * every submitted file. */
#pragma once
#include "api/evidence/batch_upload_page.h"
#include "api/evidence/unmatched_records_page.h"
#include "jobs/batch_import_jobs.h"
#include "process/pages.h"
#include "process/process_config.h"

struct bank_intake {
    /* Holds uploaded files until they are read. */
    char                                  folder[PROCESS_PATH_MAX + 16];
    struct job                           *job, *settling;
    struct batch_upload_page_context      page;
    struct job                           *looking, *cleaning;
    /* The web page that lists records which match no loan. Set its member files_in_minute before
     * calling bank_intake_open. */
    struct unmatched_records_page_context strays;
};

/* Starts the intake of batch files. Call this before opening any other intake channel, because it
 * cleans up submitted files that an earlier process left unfinished. */
enum gz_err bank_intake_open(const struct config *config, const struct bank *bank, void *ctx,
                             void (*recorded)(void *ctx), struct bank_intake *out);
void        bank_intake_add_pages(struct bank_intake *i, struct pages *pages);
/* Stops the intake of batch files. Call after closing the web UI. */
void        bank_intake_close(struct bank_intake *i);

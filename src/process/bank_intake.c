#include "process/bank_intake.h"

#include "host/file.h"
#include "process/pair_config.h"

static void wake_batch_intake_job(void *ctx)
{
    const struct bank_intake *i = ctx;
    job_wake(i->job);
}

enum gz_err bank_intake_open(const struct config *config, const struct bank *bank, void *ctx,
                             void (*recorded)(void *ctx), struct bank_intake *out)
{
    TRY(path_join(pair_state_folder(config), "handed-in", out->folder, sizeof out->folder));
    TRY(JOB_OPEN(upload_job, bank, &out->job, .root = out->folder, .ctx = ctx,
                 .recorded = recorded));
    TRY(job_open(&cut_deliveries_job, bank, NULL, &out->settling));
    out->page = (struct batch_upload_page_context){.bank = bank,
                                                   .upload_root = out->folder,
                                                   .ctx = out,
                                                   .on_upload_submitted = wake_batch_intake_job};
    batch_upload_page_init(&out->page);
    out->strays =
        (struct unmatched_records_page_context){bank, out->strays.files_in_minute, ctx, recorded};
    const struct batch_cleanup_job_options cleanup = {
        .inbox = config_text(config, "inbox"),
        .done = config_text(config, "inbox_done"),
        .keep_days = config_integer(config, "inbox_keep_days"),
        .state_folder = pair_state_folder(config),
        .backup_folder = config_text(config, "backup_folder")};
    if (cleanup.inbox[0] != 0 && cleanup.keep_days > 0)
        TRY(job_open(&batch_cleanup_job, bank, &cleanup, &out->cleaning));
    return JOB_OPEN(unmatched_records_job, bank, &out->looking,
                    .files_in_minute = out->strays.files_in_minute,
                    .done = config_text(config, "inbox_done"));
}

void bank_intake_add_pages(struct bank_intake *i, struct pages *pages)
{
    pages_add(pages, &i->page, intake_page_routes, intake_page_routes_n);
    pages_add(pages, &i->strays, unmatched_page_routes, unmatched_page_routes_n);
    pages_add_upload_endpoint(pages, &i->page, &intake_page_upload);
}

void bank_intake_close(struct bank_intake *i)
{
    job_close(&i->cleaning);
    job_close(&i->looking);
    job_close(&i->settling);
    job_close(&i->job);
}

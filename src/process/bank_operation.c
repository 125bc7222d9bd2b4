#include "process/bank_operation.h"

#include "process/process.h"
#include "process/process_config.h"

enum gz_err bank_operation_open(const struct config *config, const struct bank_litigation *l,
                                struct pages *pages, struct bank_operation *out)
{
    DEFER(buf_fini) struct buf         why = {0};
    const struct operation_job_options o = {.bank = l->page.bank,
                                            .days = l->page.days,
                                            .ways = &l->ways,
                                            .has_report = process_is_set(config, "daily_report"),
                                            .ctx = out->ctx,
                                            .recorded = out->recorded,
                                            .reconciliations = out->reconciliations};
    TRY(process_say("bank", "到期日不可用 (expires)", expiry_check_config(config, &why), &why));
    TRY(expiry_watch_open(config, &out->expiries));
    out->page.has_messages = reminder_ways_exist(&l->ways);
    pages_add(pages, &out->page, alarms_page_routes, alarms_page_routes_n);
    return operation_job_open(&o, &out->job);
}

void bank_operation_close(struct bank_operation *o)
{
    operation_job_close(&o->job);
    expiry_watch_close(&o->expiries);
}

/* The bank's process watches over its own work: indicators, the page of alarms, messages about
 * them, and the daily report. */
#pragma once
#include "api/operation/about_page.h"
#include "api/operation/alarms_page.h"
#include "api/operation/procedure_routes.h"
#include "jobs/operation_job.h"
#include "process/bank_litigation.h"
#include "process/expiry_watch.h"
#include "process/pages.h"

struct bank_operation {
    struct expiry_watch  *expiries;
    struct job           *measuring, *timing, *telling, *reporting;
    struct alarms_page    page;
    struct procedure_site procedures;
    struct about_page     about; /* its audit is set before it is opened */
    void                 *ctx;   /* these three are set before it is opened */
    void (*recorded)(void *ctx);
    void (*reconciliations)(void *ctx, struct reconcile_memory *out);
};
/* Behind litigation, which has the last days and the ways of messages, and before the pages open.
 * Says what is wrong on standard error. */
enum gz_err bank_operation_open(const struct config *config, struct bank_litigation *l,
                                struct pages *pages, struct bank_operation *out);
void        bank_operation_close(struct bank_operation *o);
void        bank_operation_add_phone(struct bank_operation *o, struct page_site *phone);
/* Closes intake if the service has ended. Call it before any file is read. */
enum gz_err bank_operation_recall_exit(struct db_pool *pool);

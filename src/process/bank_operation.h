/* The monitoring part of the bank process: indicators, the alarms page, alarm messages and the
 * daily report. */
#pragma once
#include "api/operation/about_and_compliance_pages.h"
#include "api/operation/alarms_page.h"
#include "api/operation/compliance_procedure_routes.h"
#include "api/operation/first_steps_page.h"
#include "jobs/monitoring_jobs.h"
#include "process/bank_litigation.h"
#include "process/expiry_watch.h"
#include "process/pages.h"

struct bank_operation {
    struct expiry_watch           *expiries;
    struct job                    *measuring, *timing, *telling, *reporting;
    struct alarms_page_context     page;
    struct procedure_route_context procedures;
    /* The caller sets first_steps.backups and .callers before the web UI opens. */
    struct first_steps_page        first_steps;
    /* The "about" page. The caller sets about.audit before calling bank_operation_open. */
    struct about_page              about;
    /* The context pointer passed to the two callbacks that follow. Set it and both callbacks before
     * bank_operation_open. */
    void                          *ctx;
    void (*recorded)(void *ctx);
    void (*reconciliations)(void *ctx, struct reconcile_memory *out);
};
/* Starts the bank's monitoring. Call this after bank_litigation_open and before opening the web UI.
 * Prints errors to standard error. */
enum gz_err bank_operation_open(const struct config *config, struct bank_litigation *l,
                                struct pages *pages, struct bank_operation *out);
void        bank_operation_close(struct bank_operation *o);
void        bank_operation_add_phone(struct bank_operation *o, struct page_site *phone);
/* Stops accepting new records if the bank has shut down the service for good (`guzheng exit`). Call
 * this before any batch file is read. */
enum gz_err bank_operation_recall_exit(const struct bank *bank);

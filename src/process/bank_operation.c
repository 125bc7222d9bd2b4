#include "process/bank_operation.h"

#include "api/operation/shutdown_evidence_export.h"
#include "app/procedure/complaint_channels.h"
#include "app/procedure/compliance_case.h"
#include "app/record/intake_closed.h"
#include "jobs/alarm_message_job.h"
#include "process/process.h"
#include "process/process_config.h"
#include "store/people/procedure_row.h"

enum gz_err bank_operation_recall_exit(const struct bank *bank)
{
    DEFER(compliance_case_fini) struct compliance_case plan = {0};
    DB_SESSION(db, bank->pool);
    const enum gz_err e = procedure_row_of_exit(db, &plan.row);
    if (e != GZ_OK || plan.row.state < EXIT_SHUT) return e == GZ_MISSING ? GZ_OK : e;
    TRY(compliance_case_load(bank, db, &plan));
    for (size_t i = 0; i < json_array_size(plan.events); i++) {
        const struct procedure_event step = compliance_case_event_at(&plan, i);
        if (step.kind == EXIT_SIGN && EXIT_FROZEN + step.choice == EXIT_SHUT)
            intake_close(date_of_days(event_beijing_day_number(&step.by)));
    }
    return intake_is_closed() ? GZ_OK : GZ_CORRUPT;
}

static enum gz_err register_compliance_procedure_routes(const struct config    *config,
                                                        struct bank_litigation *l,
                                                        struct pages           *pages,
                                                        struct bank_operation  *o)
{
    o->procedures = (struct procedure_route_context){l->page.bank,
                                                     {l, bank_litigation_house},
                                                     .ctx = o->ctx,
                                                     .on_recorded = o->recorded,
                                                     .days = l->page.days};
    for (size_t i = 0; i < config_count(config, "call_list"); i++)
        TRY(buf_add_all(&o->procedures.incident_call_list, i > 0 ? "\n" : "",
                        config_text_at(config, "call_list", i)));
    complaint_address_set(config_text(config, "complaint_address"));
    pages_add(pages, &o->procedures, procedure_page_routes, procedure_page_routes_n);
    return GZ_OK;
}

void bank_operation_add_phone(struct bank_operation *o, struct page_site *phone)
{
    phone->route_lists[phone->route_lists_n++] =
        (struct page_route_list){&o->procedures, procedure_phone_routes_n, procedure_phone_routes};
    phone->route_lists[phone->route_lists_n++] =
        (struct page_route_list){&o->procedures, exit_package_routes_n, exit_package_routes};
}

static enum gz_err start_monitoring_jobs(const struct config          *config,
                                         const struct bank_litigation *l, struct bank_operation *o)
{
    const struct bank *bank = l->page.bank;
    TRY(JOB_OPEN(indicator_job, bank, &o->measuring, .days = l->page.days,
                 .fund_least_yuan = config_integer(config, "fund_least"), .ctx = o->ctx,
                 .reconciliations = o->reconciliations));
    TRY(JOB_OPEN(procedure_timer_job, bank, &o->timing, o->ctx, o->recorded));
    if (reminder_channels_are_configured(&l->channels))
        TRY(JOB_OPEN(alarm_message_job, bank, &o->telling, l->channels, bank->folder));
    if (!process_is_set(config, "daily_report")) return GZ_OK;
    return JOB_OPEN(report_job, bank, &o->reporting, o->ctx, o->recorded);
}

enum gz_err bank_operation_open(const struct config *config, struct bank_litigation *l,
                                struct pages *pages, struct bank_operation *out)
{
    DEFER(buf_fini) struct buf why = {0};
    TRY(process_say("bank", "到期日不可用 (expires)",
                    expiry_validate_configured_items(config, &why), &why));
    out->about.config = config;
    out->about.bank = l->page.bank;
    TRY(process_say("bank", "声明书不可用 (declaration)", about_page_open(&out->about, &why),
                    &why));
    pages_add(pages, &out->about, about_page_routes, about_page_routes_n);
    TRY(expiry_watch_open(config, &out->expiries));
    out->page.has_notifications = reminder_channels_are_configured(&l->channels);
    out->page.pool = l->page.bank->pool;
    pages_add(pages, &out->page, alarms_page_routes, alarms_page_routes_n);
    out->first_steps =
        (struct first_steps_page){.bank = l->page.bank,
                                  .settings = l->shelf,
                                  .backup_folder = config_text(config, "backup_folder"),
                                  .has_stand_ins = config_count(config, "stand_ins") > 0};
    pages_add(pages, &out->first_steps, first_steps_page_routes, first_steps_page_routes_n);
    TRY(register_compliance_procedure_routes(config, l, pages, out));
    return start_monitoring_jobs(config, l, out);
}

void bank_operation_close(struct bank_operation *o)
{
    job_interrupt(o->telling);
    job_interrupt(o->reporting);
    job_close(&o->measuring);
    job_close(&o->telling);
    job_close(&o->timing);
    job_close(&o->reporting);
    expiry_watch_close(&o->expiries);
    buf_fini(&o->procedures.incident_call_list);
    about_page_close(&o->about);
}

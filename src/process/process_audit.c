#include "process/process_audit.h"

#include "api/audit_request.h"
#include "process/pair_config.h"

static void wake_job_to_publish_audit_log_hash(void *publisher)
{
    publish_job_wake(publisher);
}

enum gz_err process_audit_open(struct process_audit *audit, const struct config *config,
                               const struct bank *bank, struct publish_job *publisher,
                               struct pages *pages)
{
    audit->watch = (struct audit_integrity_monitor){
        .bank = bank,
        .anchor_delay_ms = config_integer(config, "audit_head_after"),
        .ctx = publisher,
        .on_record_created = wake_job_to_publish_audit_log_hash};
    audit_monitor_init(&audit->watch);
    TRY(audit_queue_open(bank->pool, &audit->queue));
    audit->page = (struct audit_log_page_context){.queue = audit->queue, .watch = &audit->watch};
    pages_add(pages, &audit->page, audit_page_routes, audit_page_routes_n);
    audit_request_start_logging(bank->pool, audit->queue);
    TRY(JOB_OPEN(audit_write_job, bank, &audit->writing, audit->queue));
    const struct audit_syslog syslog = {.socket_path = config_text(config, "audit_syslog"),
                                        .folder = pair_state_folder(config)};
    if (syslog.socket_path[0] != 0) TRY(JOB_OPEN(audit_syslog_job, bank, &audit->sending, syslog));
    return JOB_OPEN(audit_watch_job, bank, &audit->watching, &audit->watch);
}

void process_audit_close(struct process_audit *audit)
{
    job_close(&audit->sending);
    job_close(&audit->watching);
    job_close(&audit->writing);
    audit_queue_close(&audit->queue);
    audit_monitor_fini(&audit->watch);
}

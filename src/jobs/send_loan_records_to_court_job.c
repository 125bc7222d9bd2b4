#include "jobs/send_loan_records_to_court_job.h"

#include "app/litigation/filing/send_loan_records_to_court.h"
#include "host/alarm.h"

enum { BUSY_MS = 1000, TROUBLE_MS = 10 * 1000, POLL_MAX_MS = 60 * 1000 };

static int64_t send_next_loan_records_to_court(struct job *job)
{
    const struct record_delivery_job_options *o = job->options;
    bool                                      has_more = false;
    const enum gz_err e = loan_records_send_next_batch(job->state, &has_more);
    if (e == GZ_BUSY || outage_explains(e)) return BUSY_MS;
    if (e != GZ_OK) {
        alarm_raise(ALARM_FILING_STUCK, "deliverer", "filing", "deliveries of records wait: %s",
                    err_name(e));
        return TROUBLE_MS;
    }
    alarm_clear(ALARM_FILING_STUCK, "deliverer");
    if (has_more) return 0;
    return o->read_every_ms < POLL_MAX_MS ? o->read_every_ms : POLL_MAX_MS;
}

static enum gz_err open_record_delivery_client(struct job *job)
{
    const struct record_delivery_job_options *o = job->options;
    struct loan_record_sender                *s = job->state;
    *s = (struct loan_record_sender){
        .filing_sender = {.bank = job->bank, .db = job->db, .litigation_pool = o->suits},
        .ctx = o->ctx,
        .request_cosigning = o->recorded};
    return court_client_open(o->court, &s->filing_sender.client);
}

static void interrupt_record_delivery(struct job *job)
{
    struct loan_record_sender *s = job->state;
    s->filing_sender.client.is_stopping = true;
}

static void close_record_delivery_client(struct job *job)
{
    struct loan_record_sender *s = job->state;
    court_client_close(&s->filing_sender.client);
}

const struct background_job_definition record_delivery_job = {
    .run_once = send_next_loan_records_to_court,
    .options_size = sizeof(struct record_delivery_job_options),
    .state_size = sizeof(struct loan_record_sender),
    .prepare = open_record_delivery_client,
    .interrupt = interrupt_record_delivery,
    .release = close_record_delivery_client,
};

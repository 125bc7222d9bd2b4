/* Delivers all records of each sued loan to the court, and sends new ones until the suit is decided
 * (litigation/case/schedule_for_sending_loan_records.h). Staff take no part in this. Use from one
 * thread only. */
#pragma once
#include "app/litigation/filing/send_filings.h"

struct loan_record_sender {
    /* The connection to the court, together with the database handle and the court's request
     * limits. Only its bank, database, litigation pool, client, limits and pause are used. */
    struct filing_sender filing_sender;
    void                *ctx;
    void (*request_cosigning)(
        void *ctx); /* called when new records need the courts' cosignatures */

    /* The sender visits all filed suits in batches. This is the ID of the last filing that it has
     * handled, after which the next batch starts. */
    int64_t last_filing_id;
    /* The time, in Unix seconds, since which deliveries have been waiting for filings to be sent
     * first; 0 if they have not waited during the current run over all suits. */
    int64_t waiting_since_s;
};

/* Returns true if the court wants loan records and the bank still accepts new records. Once the
 * bank stops recording, its records may lack repayments and must not be delivered as complete. */
bool        record_delivery_is_enabled(const struct court_sync_state *sync_state);
/* Delivers loan records to the court for the next batch of suits. The whole batch waits only once
 * for the courts' cosignatures. A failed delivery is retried later, and raises the alarm
 * filing_stuck after a day. *has_more is set if more suits remain.
 * GZ_BUSY: filings are waiting to be sent first, the court has asked for a pause, or the bank's
 * clock is not trusted yet. */
enum gz_err loan_records_send_next_batch(struct loan_record_sender *s, bool *has_more);

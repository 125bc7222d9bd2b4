/* Sends webhook callbacks to filers. A filer with a callback URL gets a signed notification of each
 * change, retried on the schedule of Standard Webhooks. Callbacks are optional, since the list API
 * has the same data. Each filer's callbacks are sent in order, and different filers' in parallel,
 * so an unreachable filer delays nobody else. */
#pragma once
#include "app/court/admitted_filer_keys.h"
#include "app/court/court_platform_context.h"
#include "host/http_multi_client.h"
#include "store/court/status_webhook_queue.h"

enum { CALLBACKS_AT_ONCE = 200 };

struct callback_sender {
    const struct court        *court;
    struct admitted_filer_keys admissions;
    struct signer             *signer; /* signs callbacks with the court's HTTP key */
    struct http_multi_client  *http;
    /* The callbacks in flight. This member and those below are private to filer_callbacks_send, and
     * start as zero. */
    size_t                     in_flight_n;
    struct status_webhook      in_flight[CALLBACKS_AT_ONCE]; /* at most one per filer */
    int64_t                    last_filer_id; /* the filer served last, for round-robin order */
};
/* Processes finished callbacks and starts those that are due. While any is in flight, waits up to a
 * second for responses. Sets *wait_ms to the delay before the next call, or to -1 if nothing is due
 * until a filing changes. */
enum gz_err filer_callbacks_send(struct callback_sender *t, struct db *db, int64_t *wait_ms);

/* The state of the background job that exchanges files, court documents and corrections with the
 * case system. The job has a thread of its own, so a slow transfer delays no registration and no
 * event. */
#pragma once
#include "app/court/case_system/case_system_protocol.h"

enum {
    /* The delay before a retry if the case system did not respond */
    CASE_UNANSWERED_MS = 10 * 1000,
    /* The delay before a retry if the case system refused the request */
    CASE_REFUSED_MS = 3600 * 1000,
};

struct file_exchange_job {
    const struct court              *court;
    const struct case_system_config *system;
    struct db                       *db;
    struct case_system_call_options  call;
    /* Identifies the last addition to a file list that is known to be synced to disk: its suit and
     * its time. Sending further files from that addition needs no new database sync. */
    int64_t                          synced_suit_id, synced_ms;
    /* The last suit whose file numbers were checked and found to be the same here and in the case
     * system. */
    int64_t                          same_numbering_suit_id;
};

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
    /* The suit of the last file sent, and when that file was added to the suit's file list. Files
     * added at the same time are already safe on disk, so the database need not be flushed again to
     * send them. */
    int64_t                          synced_suit_id, synced_ms;
    /* The ID of the last suit for which the case system was found to number the files as this
     * platform does. */
    int64_t                          same_numbering_suit_id;
};

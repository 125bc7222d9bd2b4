/* The bank's jobs that prepare suits. */
#pragma once
#include "app/litigation/lists/deadline_cache.h"
#include "app/litigation/lists/staff_deadline_reminders.h"
#include "app/litigation/lists/suit_list_cache.h"
#include "app/litigation/collected/ocr_stall_reason.h"
#include "app/litigation/filing/stamped_scan_upload_queue.h"
#include "app/litigation/litigation_context.h"
#include "jobs/job.h"

/* The job that checks whether each loan can be sued on, and refreshes the cached lists of loans and
 * suits. If a suit no longer matches its loan's records, the job withholds the suit's documents or
 * notifies staff. */
extern const struct background_job_definition screening_job;
struct screening_job_options {
    /* Leave this struct's `db` and `settings` NULL; the job fills them in. */
    struct litigation_context litigation;
    /* The cached list of suits that the job refreshes; may be NULL. */
    struct suit_list_cache   *suit_list;
    struct deadline_cache    *days;
};

/* The job that maintains the index with which staff search for loans. After an upgrade it starts
 * from the oldest record. */
extern const struct background_job_definition loan_index_job;

/* Runs OCR on scanned documents, one page at a time and at a lower priority than all other work.
 * The engine needs 300 MB, so the job opens it on demand and closes it after some idle minutes. */
extern const struct background_job_definition recognition_job;
struct recognition_job_options {
    struct litigation_context litigation; /* Leave the member `db` NULL; the job sets it. */
    const char               *engine;     /* The folder in which the OCR engine is installed. */
    /* The path of a file of recognition rules that replaces data/recognition/papers.yaml, or "". */
    const char               *rules;
    /* The queue of scanned documents that bear the bank's stamp. OCR reads them first, because a
     * user is waiting. */
    struct scan_batch_queue  *piles;
    struct ocr_stall_reason  *halt; /* Receives the reason why OCR has stalled. */
};

/* Sends reminders of deadlines. Closing the job aborts a message that is being sent. */
extern const struct background_job_definition reminder_job;
struct reminder_job_options {
    struct staff_reminder_context reminding;
};

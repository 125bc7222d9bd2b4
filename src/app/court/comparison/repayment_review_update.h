/* Keeps each suit's repayment review up to date. The review compares the loan's recorded repayments
 * with the complaint. If its result or the listed repayments change, a docket entry with a report
 * is added. A mere change in the number of records adds no entry. */
#pragma once
#include "app/court/court_platform_context.h"

#define RECORDS_REPORT_SLOT "records_report"

/* Reviews the loan's records against the suit now, in its own transaction. Does nothing while the
 * review is empty. GZ_BUSY: the suit kept changing meanwhile. */
enum gz_err repayment_review_update_suit(const struct court *c, struct db *db, int64_t suit_id);

/* The progress of the background job that repeats each suit's repayment review. A review becomes
 * outdated when a defendant submits an evidence certificate, the complaint is amended, a day
 * passes, or a record on the chain is corrected. Initialise with {0}. */
struct repayment_recheck_job_progress {
    /* The review has handled all changes of suits up to this change number */
    uint64_t change_position;
    /* The ID of the last suit handled in the current periodic recheck. The recheck visits only
     * suits for which the bank has sent loan records. */
    int64_t  last_swept_suit_id;
    /* The day on which the background job began its current periodic recheck. corrections_n is the
     * number of correction records that were on the chain then. */
    int64_t  sweep_day;
    size_t   corrections_n;
    bool     is_sweeping;
};
/* Picks the next suit that has changed or is due for its daily recheck, and repeats its repayment
 * review if that may be outdated. GZ_MISSING: no suit is left for now. */
enum gz_err repayment_review_update_next_suit(const struct court *c, struct db *db,
                                              struct repayment_recheck_job_progress *f);

/* Calculates when the bank next delivers a sued loan's records to the court. The time depends only
 * on the docket and the last delivery, so it does no harm if docket entries arrive late or twice,
 * or are cancelled. Pure. */
#pragma once
#include "litigation/case/court_case_progress.h"

#define DELIVERY_NEVER 0

/* Whether the suit is decided or has ended. The bank then delivers no more of the loan's records,
 * and the court accepts none. */
bool court_no_longer_takes_loan_records(const struct court_case_progress *progress);

/* The facts that decide when a loan's records are next delivered to the court. Times are Unix
 * seconds. */
struct record_delivery_timing_input {
    int64_t now_s;
    /* When the suit was last sent to the court. A suit is sent again if the court has lost it. */
    int64_t suit_filed_at_s;
    /* When the last delivery of records to the court was completed; 0 if there was none. */
    int64_t last_delivered_at_s;
    /* The loan has a new record to deliver, or a correction of one, since the last delivery. */
    bool    has_new_records;
    /* The last delivery left out a damaged record, so the delivery is repeated daily. */
    bool    omitted_damaged_record;
};
/* Returns when the loan's records are next due at the court, which may be in the past. Returns
 * DELIVERY_NEVER if the suit is decided or has ended. */
int64_t next_time_to_send_loan_records_to_court(const struct court_case_progress          *c,
                                                const struct record_delivery_timing_input *f);
/* Returns when to retry sending a loan's records to the court. The wait grows with the time since
 * the first failure. */
int64_t time_to_retry_sending_records_to_court(int64_t failing_since_s, int64_t now_s);

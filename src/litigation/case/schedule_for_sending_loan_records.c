#include "litigation/case/schedule_for_sending_loan_records.h"

#include "base/beijing.h"
#include "litigation/loan_chain.h"

enum { DAY_S = 24 * 3600, HEARING_DAY_S = 7 * 3600, RETRY_MIN_S = 2, RETRY_MAX_S = 30 * 60 };

bool court_no_longer_takes_loan_records(const struct court_case_progress *progress)
{
    return progress->decision != NULL || progress->state == COURT_CONCLUDED ||
           !court_filing_state_bars_new_suit(progress->state);
}

/* Returns 07:00 on the hearing's day in Unix seconds, or 0 if the hearing was rescheduled, or was
 * reported only after that day. */
static int64_t hearing_morning_unix_time(const struct docket *d, const struct docket_entry *hearing)
{
    if (!docket_hearing_reschedules_earlier(hearing, hearing)) return 0;
    for (const struct docket_entry *e = hearing + 1; e < d->entries + d->n; e++)
        if (e->code == DOCKET_HEARING && docket_hearing_reschedules_earlier(e, hearing)) return 0;
    return beijing_midnight(hearing->occurs_on).s + HEARING_DAY_S;
}

/* Returns the Unix time at which the court reported that it lacks some of the loan's records, or 0
 * if it has not. That happens after the court restores a backup, or sees evidence that is newer
 * than the records delivered to it. */
static int64_t time_court_reported_records_missing(const struct docket *d)
{
    const struct docket_entry             *e = docket_find_last_entry(d, DOCKET_BIT(RECORDS), 0);
    enum loan_records_completeness_verdict result;
    if (e == NULL || completeness_verdict_decode(bytes_str(e->result_name), &result) != GZ_OK)
        return 0;
    return result == CHAIN_GAP || result == CHAIN_STALE ? e->recorded_at.s : 0;
}

/* Returns the earlier of due_s and earlier_time_s as the time for delivering records to the court.
 * earlier_time_s is ignored unless it is after the last delivery. */
static int64_t move_record_delivery_earlier(int64_t due_s, int64_t earlier_time_s,
                                            const struct record_delivery_timing_input *f)
{
    return earlier_time_s > f->last_delivered_at_s && earlier_time_s < due_s ? earlier_time_s
                                                                             : due_s;
}

int64_t next_time_to_send_loan_records_to_court(const struct court_case_progress          *c,
                                                const struct record_delivery_timing_input *f)
{
    if (court_no_longer_takes_loan_records(c)) return DELIVERY_NEVER;
    if (f->last_delivered_at_s == 0 || f->has_new_records) return f->now_s;
    int64_t due_s = move_record_delivery_earlier(
        f->last_delivered_at_s + (f->omitted_damaged_record ? DAY_S : 7 * DAY_S),
        f->suit_filed_at_s, f);
    DOCKET_EACH(e, &c->docket)
        if (e->code == DOCKET_HEARING)
            due_s =
                move_record_delivery_earlier(due_s, hearing_morning_unix_time(&c->docket, e), f);
    return move_record_delivery_earlier(due_s, time_court_reported_records_missing(&c->docket), f);
}

int64_t time_to_retry_sending_records_to_court(int64_t failing_since_s, int64_t now_s)
{
    const int64_t wait_s = now_s - failing_since_s;
    if (wait_s < RETRY_MIN_S) return now_s + RETRY_MIN_S;
    return now_s + (wait_s < RETRY_MAX_S ? wait_s : RETRY_MAX_S);
}

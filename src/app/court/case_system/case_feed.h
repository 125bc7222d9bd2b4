/* Reads the case system's feed of events. The position only saves work: what lies behind it is read
 * again, and reading stops if the feed no longer shows the event at the position. An event that
 * cannot be entered is skipped and named, and can be read again. */
#pragma once
#include "app/court/case_system/case_system_protocol.h"
#include "store/court/skipped_event.h"

/* Makes one signed query, and checks that its answer is a list of events. Errors are those of
 * case_system_answer.h. */
enum gz_err case_feed_check(const struct case_system_config *s,
                            struct case_system_call_options  call);

/* A repeated pass over the events behind the position, one page at a time. */
struct case_feed_review {
    uint64_t after, until; /* the pass is over when `after` reaches `until` */
    int64_t  next_ms;      /* on the monotonic clock */
};
struct case_feed {
    const struct court              *court;
    const struct case_system_config *system;
    struct db                       *db;
    struct case_system_call_options  call;
    struct case_feed_review          recent, whole;
    size_t                           longest_page;
    /* What the last round found: */
    enum gz_err                      result;
    bool                             has_worked, has_more, is_at_end;
    bool has_slow_papers; /* a paper's download has timed out, so the others are put off */
};
/* Enters the new and late events, those that have waited for their suit, and one that is to be read
 * again. A failure is logged when it begins, and its time is stored for the alarm. call.meanwhile
 * is also called between new events, and never inside a transaction. */
enum gz_err case_feed_run_round(struct case_feed *feed);

/* Older releases entered the case number of a withdrawn suit without telling anybody. This lists
 * each such suit once among the skipped events. */
enum gz_err case_feed_report_cases_of_withdrawn_suits(struct db *db);
/* Appends a row for each skipped event in this state. The suit 0 stands for all events. */
enum gz_err case_feed_list_skipped(struct db *db, enum skipped_event_state state, int64_t suit_id,
                                   json_t *out);
/* Has a skipped event read again, or closes it. GZ_CONFLICT with *why: the suit has no such open
 * event. With the suit 0, any skipped event may be named. Call inside a transaction. */
enum gz_err case_feed_decide_skipped(struct db *db, const char *name, int64_t suit_id,
                                     enum skipped_event_state to, struct buf *why);

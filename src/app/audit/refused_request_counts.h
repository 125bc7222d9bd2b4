/* Keeps callers who are not signed in from flooding the audit log with refused requests
 * (docs/dev/audit-log.md). For each HTTP listener and clock hour, the requests are grouped by the
 * account that was tried, or else by the client's network. A group's first request gets its own log
 * line, and the rest are only counted. The caller zero-initialises the struct and does the
 * locking. */
#pragma once
#include "app/audit_entry.h"

/* The most client networks and customer accounts that get their own counter of refused requests,
 * per HTTP listener and hour. Further accounts are counted under their network, and further
 * networks share one counter. Staff accounts are few, so they have no limit. */
enum { TALLY_NETWORKS_MAX = 50, TALLY_CUSTOMERS_MAX = 50 };

/* Stands for the client's address in an audit log line that counts refusals from several
 * networks. */
#define AUDIT_FROM_MANY "*"

struct refused_request_counts_of_hour {
    int64_t    hour;
    struct buf counters;
};
void refused_request_counts_fini(struct refused_request_counts_of_hour *t);

/* Counts a refused request. Any audit log lines that must be written as a result are appended to
 * *audit_entries, an array of struct audit_entry. */
enum gz_err refused_request_counts_add(struct refused_request_counts_of_hour *t,
                                       const struct audit_entry              *refusal,
                                       struct buf                            *audit_entries);
/* Appends an audit log line for each count of refusals that has not been reported yet. */
enum gz_err refused_request_counts_flush(struct refused_request_counts_of_hour *t,
                                         struct buf                            *audit_entries);
/* If the clock hour being counted has ended, appends audit log entries with that hour's counts of
 * refused requests, and starts counting from zero. */
enum gz_err refused_request_counts_flush_past_hour(struct refused_request_counts_of_hour *t,
                                                   struct time now, struct buf *audit_entries);

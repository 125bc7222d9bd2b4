/* Limits the audit log lines per clock hour that refused requests from callers who are not signed
 * in can cause (docs/dev/audit-log.md). For each HTTP listener, the requests are grouped by the
 * account that was tried, or else by the client's network. A group's first request gets its own
 * line, and the rest are only counted. The caller zero-initialises the tally and does the
 * locking. */
#pragma once
#include "app/audit_entry.h"

/* How many client networks and customer accounts get their own count of refused requests, per
 * listener and hour. Further networks share one audit log line, and attempts on further customer
 * accounts are counted by network. Staff accounts are few, so they have no limit. */
enum { TALLY_NETWORKS_MAX = 50, TALLY_CUSTOMERS_MAX = 50 };

/* Stands for the client's address in an audit log line that counts refusals from several
 * networks. */
#define AUDIT_FROM_MANY "*"

struct refused_request_tally {
    int64_t    hour;
    struct buf counters;
};
void refused_request_tally_fini(struct refused_request_tally *t);

/* Counts a refused request. Like the other refused_request_tally functions, it appends a struct
 * audit_entry to *audit_entries for each audit log line that is due. */
enum gz_err refused_request_tally_add(struct refused_request_tally *t,
                                      const struct audit_entry *refusal, struct buf *audit_entries);
/* Appends an audit log line for each count of refusals that has not been reported yet. */
enum gz_err refused_request_tally_flush(struct refused_request_tally *t, struct buf *audit_entries);
/* If the clock hour being counted has ended, appends audit entries with its counts of refused
 * requests, and resets the tally. */
enum gz_err refused_request_tally_roll_hour(struct refused_request_tally *t, struct time now,
                                            struct buf *audit_entries);

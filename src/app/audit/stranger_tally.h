/* Merges the refusals of people who are not signed in, so that they add a bounded number of lines
 * to the audit log in each hour of the clock (docs/dev/audit-log.md). Within one interface,
 * refusals are merged by the account that was tried, or else by the client's network. The first has
 * its own line, and the rest are counted. The caller locks the tally. It starts as all zero. */
#pragma once
#include "app/audit_entry.h"

/* For each interface and hour. Further networks share one line, and attempts on further customers
 * count for their network. The accounts of staff are few, so each has its line. */
enum { TALLY_NETWORKS_MAX = 50, TALLY_CUSTOMERS_MAX = 50 };

#define AUDIT_REPEATED  "repeated" /* the result of a line that counts further refusals */
#define AUDIT_FROM_MANY "*"        /* its address, if they came from several networks */

struct stranger_tally {
    int64_t    hour;
    struct buf rows;
};
void stranger_tally_fini(struct stranger_tally *t);

/* These append the struct audit_entry of each line that is due to *lines. */
enum gz_err stranger_tally_add(struct stranger_tally *t, const struct audit_entry *refusal,
                               struct buf *lines);
/* Gives the counts that have no line yet. */
enum gz_err stranger_tally_report(struct stranger_tally *t, struct buf *lines);
/* Reports and starts afresh if the tally's hour is over. */
enum gz_err stranger_tally_advance(struct stranger_tally *t, struct time now, struct buf *lines);

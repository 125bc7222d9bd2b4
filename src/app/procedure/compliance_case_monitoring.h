/* Background checks for complaints, compensation, incidents and the service's shutdown. They raise
 * alarms for deadlines, a low compensation fund and a stop of new business. They also close
 * complaints that nobody has appealed, and open an incident after a long outage. */
#pragma once
#include "app/bank.h"

/* Updates the metrics and alarms for deadlines, the compensation fund and stopped new business. It
 * only reads the database. */
enum gz_err compliance_update_alarms(struct db *db, int64_t min_fund_fen, struct time now);

struct compliance_monitor {
    const struct bank *bank;
    int64_t            checked_day;
    /* The start and length of a long system failure for which no incident has been opened yet. */
    int64_t            outage_start_s, outage_minutes;
    /* Set when a background check has stored a new evidence record for a case. The caller then
     * triggers submitting it to the chain, and clears this flag. */
    bool               has_recorded_step;
};
enum gz_err compliance_monitor_run_checks(struct compliance_monitor *t, struct time now);

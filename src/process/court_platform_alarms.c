#include "process/court_platform_alarms.h"

#include "app/court/court_chain_records.h"
#include "host/alarm.h"
#include "host/host.h"

/* Updates the alarm about filing receipts that have not reached the chain. Also clears acknowledged
 * alarms that normally end at the next reconciliation of records, since the court platform never
 * runs a reconciliation. */
static enum gz_err check_court_platform_alarms(void *court, struct db *db)
{
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    TRY(alarm_list_init(&list));
    for (const struct alarm *a = list.alarms; a < list.alarms + list.n; a++)
        if (alarm_row_of(a->code)->ending == ALARM_ENDS_COMPARED && a->noted_at.s != 0)
            alarm_clear(a->code, a->subject);
    return court_receipts_alarm_if_not_on_chain(court, db, clock_now());
}

enum gz_err court_platform_alarms_open(const struct config *config, struct court *court,
                                       struct bank_alarms *out)
{
    out->ctx = court;
    out->probe_store = check_court_platform_alarms;
    return bank_alarms_open(config, court->records, out);
}

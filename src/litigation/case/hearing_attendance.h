/* Finds who attended a hearing. The docket has one attendance entry (`heard`) per party and hearing
 * day. A later entry for the same party and day corrects the earlier one. Pure. */
#pragma once
#include "litigation/case/court_case_progress.h"
#include "litigation/case/service.h"

/* Returns the docket's last hearing that has a date, or NULL if there is none. */
const struct docket_entry *docket_find_last_dated_hearing(const struct docket *d);
/* Returns the latest docket entry that says whether participant number `party_number` attended the
 * hearing on this day, or NULL if there is none. */
const struct docket_entry *hearing_find_attendance_entry(const struct docket *d,
                                                         struct date hearing_on, int party_number);
/* Whether the case's last hearing has begun: its time has come, or a party's attendance at it is
 * recorded. */
bool                       last_hearing_has_begun(const struct docket *d, struct time now);

/* When and how a party received the summons to a hearing. An unknown date has the year 0, and an
 * unknown method is SERVICE_UNSTATED. */
struct summons_service {
    struct date                received_on;
    enum service_method        method;
    const struct docket_entry *entry; /* the absence or service that says so, or NULL */
};
/* Returns how the party was summoned to this hearing. The details come from the docket entry on the
 * party's absence, or else from the service of the complaint, which usually includes the summons to
 * the first hearing. */
struct summons_service hearing_find_summons_service(const struct docket       *d,
                                                    const struct docket_entry *hearing,
                                                    int                        party_number);

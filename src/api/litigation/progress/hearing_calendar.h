/* Writes hearings as a calendar file (RFC 5545). It ends up on private phones, so it has the court
 * and case number but no party's name. */
#pragma once
#include "app/litigation/lists/hearing_list.h"
#include "base/time.h"
#include "store/people/user_account.h"

/* Appends an iCalendar file with the hearings in the user's access scope. If the account `attendee`
 * is not NULL, only the hearings that this person attends are included. A suit's event keeps its
 * UID, so that a later file updates the event. */
enum gz_err hearing_calendar_write(const struct hearing_list *l, const struct account *attendee,
                                   struct time now, struct buf *out);

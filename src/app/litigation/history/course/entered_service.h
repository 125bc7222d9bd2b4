/* A service by publication (公告) that the bank's staff enter by hand. The entry's day is that of
 * the publication, and the period is added as at the court (litigation/case/service.h). */
#pragma once
#include "app/litigation/history/state/history.h"

/* Whether the manual entry with these fields is a service that names publication, as its way or,
 * without one, in its remark. */
bool              entered_service_is_publication(enum loan_event_kind kind, const json_t *entry);
/* Returns the entry's event with the day on which it counts, which may lie in the future. */
struct loan_event entered_service_add_period(const struct loan_history *h, const json_t *entry,
                                             struct loan_event event);
/* Whether only the remark names publication, and its period cannot have ended on the event's day.
 */
bool              entered_service_is_too_early(const struct loan_history *h, const json_t *entry,
                                               const struct loan_event *event);
/* Whether the suit's recorded effect is too early for this service, which has its period. */
bool entered_service_doubts_effect(const struct loan_history *h, const struct loan_event *service);
/* Checks a new entry's event, before its period is added. GZ_MALFORMED, with *why. */
enum gz_err entered_service_check(const struct loan_history *h, const json_t *entry,
                                  const struct loan_event *event, struct buf *why);

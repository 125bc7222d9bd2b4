/* Encodes a hearing for the web UI (Hearing in data/api/pages/bank/course.json). JSON results are
 * new references, or NULL if out of memory. */
#pragma once
#include "app/litigation/lists/choose_hearing_attendee.h"

/* Returns whether the hearing was rescheduled after its attendee was assigned. */
bool    hearing_is_moved(const struct hearing *h);
/* Encodes a hearing as JSON. The field "goer" is the person who attends for the bank, and "clash"
 * describes that person's conflicting hearing, if any. */
json_t *hearing_json(const struct hearing_list *all, const struct hearing *h);
/* Returns the action that assigns a hearing's attendee. Its form shows which candidates are busy at
 * that time. */
json_t *hearing_assign_attendee_action(const struct hearing_list *all, const struct hearing *h,
                                       const struct buf *attendee_choices);
/* Returns the text that lists what the attendee must bring. `suit` is the suit's stored JSON, or
 * NULL. */
json_t *hearing_checklist_json(const struct hearing *h, const json_t *suit);

/* The roll of a case: its list of participants, in which docket entries name a party by place. */
#pragma once
#include <jansson.h>

/* The participant's place, counted from 1 and found by role and identity number. 0: not listed. */
size_t  docket_roll_place(const json_t *roll, const json_t *participant);
/* What pages call a participant of the roll (party_label.h). A new reference. */
json_t *docket_roll_label(const json_t *roll, const json_t *participant);
/* Applies an amendment without changing anybody's place: a participant whom it omits stays, and a
 * new one is appended. Returns a new list, or NULL without memory. */
json_t *docket_roll_amend(const json_t *roll, const json_t *amended);

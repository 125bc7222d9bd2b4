/* The roster of a case is its list of participants. Docket entries name a party by its position in
 * the roster. */
#pragma once
#include <jansson.h>

/* Returns the participant's 1-based position, matched by role and identity number, or 0 if not
 * listed. */
size_t  case_participant_position(const json_t *roster, const json_t *participant);
/* Returns the participant's name as a new JSON string. If another participant in the same role has
 * the same name, a suffix tells them apart. */
json_t *case_participant_display_name(const json_t *roster, const json_t *participant);
/* Applies an amended list of participants to the case's roster, keeping everybody's position: an
 * omitted participant stays, and a new one is appended. Returns a new list, or NULL if out of
 * memory. */
json_t *case_participants_apply_amendment(const json_t *roster, const json_t *amended);

/* The roster of a case is its list of participants. Docket entries name a party by its position in
 * the roster. */
#pragma once
#include <jansson.h>

/* Returns the participant's 1-based position, matched by role and identity number, or 0 if not
 * listed. */
size_t  docket_roster_position(const json_t *roster, const json_t *participant);
/* Returns the participant's display name (namesake_party_labels.h) as a new JSON string. */
json_t *docket_roster_label(const json_t *roster, const json_t *participant);
/* Applies an amended list of participants to the case's roster, keeping everybody's position: an
 * omitted participant stays, and a new one is appended. Returns a new list, or NULL if out of
 * memory. */
json_t *docket_roster_amend(const json_t *roster, const json_t *amended);

/* A defendant's case for his own page (data/api/pages/party/suit.json). */
#pragma once
#include "app/court/party/party_entry.h"

/* A new Suit. */
enum gz_err party_suit_json(const struct party_visit *v, const struct party_seat *seat,
                            json_t **out);
/* A new list with a Court for each court of today's rules. NULL: out of memory. */
json_t     *party_courts_json(const struct court *c, struct date today);
/* OtherDefendants of data/api/pages/party/others.json: what the co-defendants have shared with d.
 */
enum gz_err party_others_json(const struct party_case *c, const struct case_defendant *d,
                              json_t **out);

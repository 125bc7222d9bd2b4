/* What an event of the case system says beside its sort: whom it is about, judge, room, result and
 * days, as members of an entry of the docket. The mapping names them for each sort:
 *
 *   "N030": {"code": "served", "members": {"party": "who"}}
 *
 * and has under "results" the docket's code for each word of the system. No name of a party gets
 * into a status: `party` is his place among the participants, from 1. */
#pragma once
#include <jansson.h>

/* rule: what the mapping says of the event's sort; says: what the event says; participants: as the
 * court holds them. A value without the docket's form is left out, and so is a name that no party
 * or more than one has. A new reference; NULL: no memory. */
json_t *case_members_of(const json_t *mapping, const json_t *rule, const json_t *says,
                        const json_t *participants);

/* A suit as its court holds it: what the court has taken, never what was drafted since or is on its
 * way. The same whether it went over the interface, by a robot to a site, or came back from the
 * court. It is JSON:
 *
 *   reference
 *   court           its code; of a site, its name
 *   received_at     of the first receipt
 *   status          the newest; its docket also has what the court has lost since it told it,
 *                   and lacks what the court has struck
 *   rolls           [{"at", "participants": [{"role", "name", "id_number"}]}]: as they were filed,
 *                   and as each supplement has replaced, or a granted amendment changed them
 *   notes things    the numbers of the notes and the names of the things that it claims
 *   costs?          the costs that it claims, in yuan */
#pragma once
#include "app/litigation/suit/loaded_suit.h"
#include <jansson.h>

/* *out: a new reference. GZ_MISSING: no court has received it. */
enum gz_err   held_suit_read(const struct bank *bank, struct db *db, const struct suit *s,
                             json_t **out);
/* The roll that the court held when it made this entry, whose `party` is a place in it. Borrowed.
 */
const json_t *held_suit_roll(const json_t *held, const json_t *entry);

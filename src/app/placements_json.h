/* The stored form of what staff have said about the payments that a paper or a balance has
 * deducted. Records of the kind case.judgment have it in their field `placements`. */
#pragma once
#include <jansson.h>

#include "litigation/judged/bookings.h"

/* Returns the lines, placements and closed lines of `said` as a new JSON object. */
json_t *placements_encode(const struct debt_start *said);
/* Appends them to `start`. The texts are borrowed from `stored`. */
void    placements_decode(const json_t *stored, enum line_source source, struct memory_pool *pool,
                          struct debt_start *start);

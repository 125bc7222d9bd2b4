/* Fills gaps in a suit from the data that RPA robots have collected
 * (app/record/robot_collected_data.h): employers, job titles, addresses, a firm's type and
 * guarantee terms. Records and staff's own answers take precedence. */
#pragma once
#include <jansson.h>

#include "base/err.h"

/* Fills the suit's empty fields with the data that robots have collected; `collected` may be NULL.
 * `listed_values`, unless NULL, receives every available value, used or not, with its JSON pointer
 * ("at"), person ("who"), "label", "value" and "source". */
enum gz_err fill_suit_from_robot_data(const json_t *collected, json_t *suit, json_t *listed_values);
/* Appends to `listed_values` every value that robots or scans offer for the suit, without changing
 * the suit. Each has the field "is_used", which says whether the suit already contains that
 * value. */
enum gz_err list_robot_and_scan_values_for_suit(const json_t *collected, const json_t *suit,
                                                json_t *listed_values);
/* `sources` maps each field of a suit to where its value came from. This function adds the fields
 * whose values came from a robot or a scan. */
enum gz_err add_provenance_of_robot_and_scan_values(const json_t *collected, const json_t *suit,
                                                    json_t *sources);
/* Returns, as new JSON, where a set of collected values came from: the system, page, time and
 * screenshot and, for a scan, its record. */
json_t     *origin_of_robot_or_scan_values_json(const json_t *value_set);

/* What the indicators and alarms of one day come to, over all processes that ran on it:
 *
 *   {"looks": how often they were looked at,
 *    "indicators": {"NAME[:LABEL]": {"decimals", …}}, "alarms": {CODE: {"raised", "ended"}},
 *    "standing": {CODE: level} at the last look}
 *
 * A gauge or ratio has "last", "least" and "most", a counter its "growth", and a histogram "count",
 * "sum" and "up_to" {bound: count}, over all values of its second label. */
#pragma once
#include <jansson.h>

#include "base/err.h"

/* The state of this process now, as a new object; NULL without memory. */
json_t     *report_look_take(void);
/* Adds to the day what has happened between two looks. before NULL: since the process started. */
enum gz_err report_tally_add(json_t *day, const json_t *before, const json_t *now);

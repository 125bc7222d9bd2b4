/* The input of the deadline rules: a day, and events in which the names of parties, loan notes,
 * suits and assets are replaced by numbers. Private to this folder. Pure. */
#pragma once
#include "litigation/deadline/deadline_calculation.h"
#include "litigation/deadline/legal_period_calendar.h"

struct deadline_input {
    int32_t                       day;
    struct holiday_calendar_years years;
    /* The loan's events, in the order in which they were given */
    struct past_event            *events;
    size_t                        events_n;
    /* The names of the parties, loan notes, suits and assets, indexed by id; entry 0 is empty. */
    struct bytes                 *names;
    size_t                        names_n;
    /* The id by which events refer to the bank as a party; 0 if no event names the bank. */
    uint32_t                      bank;
};
/* Parses a JSON request to calculate a loan's deadlines. GZ_MALFORMED: `refusals` lists every
 * error. GZ_MEMORY: the arena is full. */
enum gz_err deadline_input_read(struct bytes request_json, struct json_input_errors *refusals,
                                struct deadline_input *out);
/* Converts a loan's events to the input of the deadline calculation. GZ_MALFORMED: the day or an
 * event is invalid. GZ_MEMORY: the arena is full. */
enum gz_err deadline_input_make(const struct deadline_query *q, struct arena *arena,
                                struct deadline_input *out);

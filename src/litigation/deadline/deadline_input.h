/* A question for last days, read from JSON. For this folder alone. Pure. */
#pragma once
#include "litigation/deadline/deadline.h"
#include "litigation/deadline/period.h"

struct deadline_input {
    int32_t            day;
    struct used_years  years;
    struct past_event *events; /* as recorded */
    size_t             events_n;
    struct bytes      *names; /* by their numbers; the first is absent */
    size_t             names_n;
    uint32_t           bank; /* the number of that name; 0: no event has it */
};
enum deadline_source { DEADLINE_ASKED, DEADLINE_RECORDED };
/* As deadline_list_asked and deadline_list_recorded. */
enum gz_err deadline_input_read(struct bytes question, enum deadline_source source,
                                struct refusals *refusals, struct deadline_input *out);

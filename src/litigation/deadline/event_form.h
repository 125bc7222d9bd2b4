/* The members that each kind of event has in JSON. For this folder alone. Pure. */
#pragma once
#include "base/date.h"
#include "litigation/deadline/past_event.h"
#include "litigation/json_form.h"

/* An event whose dates, numbers, flags and choices are checked, and whose texts are not yet. */
struct written_event {
    enum event_kind         kind;
    bool                    may_name_bank; /* as its party */
    struct date             on, until;
    int                     choice, number;
    bool                    is_sure, is_each, is_max;
    const struct json_node *event, *note, *party, *suit, *thing, *code, *time;
    const struct json_node *parties, *agreed, *notes, *things;
};
/* Where its kind is refused, nothing else is looked at and all is absent. GZ_MEMORY: the refusals'
 * arena is full. */
enum gz_err event_form_read(const struct json_node *node, const struct place *at,
                            struct refusals *refusals, struct written_event *out);

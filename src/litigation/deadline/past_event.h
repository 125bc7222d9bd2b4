/* What has happened to a loan or in its suits, as it is counted. Days are those of date_to_days.
 * Names are numbers from 1, in the order of their texts; 0: absent. For this folder alone. Pure. */
#pragma once
#include "base/bytes.h"

enum { NO_DAY = INT32_MAX /* absent, or without end: later than every day */, NO_NUMBER = -1 };

// clang-format off
enum event_kind {
    EVENT_LENT, EVENT_EXTENDED, EVENT_MISSED, EVENT_SETTLED, EVENT_CALLED, EVENT_GUARANTEE,
    EVENT_MORTGAGE, EVENT_DEMAND, EVENT_PAID, EVENT_PROMISED, EVENT_APPLIED, EVENT_BANKRUPTCY,
    EVENT_CLAIMED, EVENT_OBSTACLE, EVENT_WAIVED,
    EVENT_FILED, EVENT_JOINED, EVENT_DROPPED, EVENT_SUPPLEMENT_DUE, EVENT_SUPPLEMENTED,
    EVENT_RETURNED, EVENT_REFUSED, EVENT_WITHDRAWN, EVENT_DEEMED_WITHDRAWN, EVENT_DISMISSED,
    EVENT_ACCEPTED, EVENT_FEE_DUE, EVENT_FEE_PAID, EVENT_SERVED, EVENT_ANSWERED,
    EVENT_JURISDICTION_OBJECTION, EVENT_JURISDICTION_RULED, EVENT_PROOF_DUE, EVENT_HEARING,
    EVENT_DECIDED, EVENT_DECISION_SERVED, EVENT_APPEALED, EVENT_APPEAL_SERVED, EVENT_FINAL_SERVED,
    EVENT_APPEAL_ACCEPTED, EVENT_EFFECTIVE, EVENT_ENFORCEMENT, EVENT_ENFORCEMENT_ENDED,
    EVENT_PRESERVED, EVENT_RELEASED, EVENT_REFUNDED, EVENT_RETRIAL_ASKED,
    EVENT_IN_FORCE, /* nobody records it: it follows from the others */
};
// clang-format on
static_assert(EVENT_IN_FORCE < 64, "a set of kinds is one word");

#define ON(kind) (UINT64_C(1) << EVENT_##kind)
#define ON_END_OF_SUIT                                                                             \
    (ON(RETURNED) | ON(REFUSED) | ON(WITHDRAWN) | ON(DEEMED_WITHDRAWN) | ON(DISMISSED) |           \
     ON(IN_FORCE))

/* The choices of events, each in the order of its texts in event_form.c. */
enum { MODE_JOINT, MODE_GENERAL };
enum { WAY_ORDINARY, WAY_SIMPLE, WAY_SMALL };
enum { HOW_PAID, HOW_NONE, HOW_WITHDRAWN };

struct name_set {
    uint32_t *names; /* sorted; NULL: absent */
    size_t    n;
};
bool name_set_has(struct name_set set, uint32_t name);

struct past_event {
    enum event_kind kind;
    int32_t         on, until;
    uint32_t        note, party, suit, thing;
    int             choice; /* mode, way, how or kind; NO_NUMBER: absent */
    int             number; /* months or days; likewise */
    bool            is_sure, is_each, is_max;
    size_t          index;   /* as recorded */
    struct bytes    text;    /* code or time */
    struct name_set parties; /* or who agreed */
    struct name_set notes, things;

    const struct past_event *next_of_suit;
};

static inline bool event_is(const struct past_event *e, uint64_t kinds)
{
    return (kinds >> e->kind & 1) != 0;
}
static inline bool event_covers(const struct past_event *e, uint32_t note)
{
    return e->note == 0 || e->note == note;
}

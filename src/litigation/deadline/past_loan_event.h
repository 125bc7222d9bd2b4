/* A loan's event (loan_event.h) in the form that the deadline rules use. Days count from 1970. The
 * names of parties, loan notes, suits and assets are numbered from 1 in sorted order, and 0 means
 * absent. Private to this folder. Pure. */
#pragma once
#include "litigation/loan_event.h"

/* NO_DAY stands for an absent date or an endless period, and is later than any real day. */
enum { NO_DAY = INT32_MAX, NO_NUMBER = -1 };

#define ON_END_OF_SUIT (ON_SUIT_ENDS | ON(IN_FORCE))

struct entity_id_set {
    uint32_t *ids; /* sorted numbers of parties, notes or assets; NULL: the list is absent */
    size_t    n;
};
bool entity_id_set_has(struct entity_id_set set, uint32_t id);

struct past_event {
    enum loan_event_kind                  kind;
    int32_t                               on, until;
    uint32_t                              note, party, suit, asset;
    enum loan_event_multiple_choice_value choice;
    int                  period_length; /* a period's length in months or days; NO_NUMBER: absent */
    bool                 is_delivered, is_per_instalment, has_max_amount;
    size_t               index; /* the event's position in the input */
    struct bytes         text;  /* the code of the deadline that is waived, or a hearing's time */
    /* The defendants, or the guarantors who agreed to a loan extension */
    struct entity_id_set parties;
    struct entity_id_set notes, assets;

    const struct past_event *next_of_suit;
};

static inline bool event_has_kind_in(const struct past_event *e, loan_event_set kinds)
{
    return (kinds >> e->kind & 1) != 0;
}
static inline bool event_applies_to_note(const struct past_event *e, uint32_t note)
{
    return e->note == 0 || e->note == note;
}

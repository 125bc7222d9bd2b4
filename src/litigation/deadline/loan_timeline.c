#include "litigation/deadline/loan_timeline.h"

#include <stdlib.h>

enum { DUTIES_OF_AN_EVENT_MAX = 3, RIGHTS_OF_A_NOTE_MAX = 2 };

/* --- sorting a loan's events by date ---------------------------------------------------------- */

static int compare_events_by_date(const void *a, const void *b)
{
    const struct past_event *x = a, *y = b;
    if (x->on != y->on) return x->on < y->on ? -1 : 1;
    return (x->index > y->index) - (x->index < y->index);
}

/* Copies the events in date order, omitting future events and all but a suit's first filing. */
static void copy_past_events_to_timeline(struct loan_timeline *c, struct deadline_input *in)
{
    qsort(in->events, in->events_n, sizeof *in->events, compare_events_by_date);
    for (size_t i = 0; i < in->events_n && in->events[i].on <= c->day; i++) {
        const struct past_event *e = &in->events[i];
        if (e->kind == EVENT_FILED) {
            if (c->entities[e->suit].suit.filed != NULL) continue;
            c->entities[e->suit].suit.filed = e;
            c->suits.ids[c->suits.n++] = e->suit;
        }
        c->events[c->events_n++] = *e;
    }
}

/* --- deriving each suit's state from its events ----------------------------------------------- */

static void apply_event_to_suit(struct timeline_suit *s, const struct past_event *e)
{
    if (e->kind == EVENT_FILED) s->filed = e;
    if (e->kind == EVENT_IN_FORCE) s->in_force = e;
    if (e->kind == EVENT_FEE_PAID) s->fee_paid_on = earlier_day(s->fee_paid_on, e->on);
    if (e->kind == EVENT_ACCEPTED)
        s->procedure = e->choice == CHOICE_NONE ? PROCEDURE_TYPE_ORDINARY : e->choice;
    if (event_has_kind_in(e, ON(FILED) | ON(ACCEPTED))) s->phase = SUIT_IS_PENDING;
    if (event_has_kind_in(e, ON_END_OF_SUIT))
        s->phase = e->kind == EVENT_IN_FORCE ? SUIT_IS_JUDGED : SUIT_IS_ENDED;
}

static void build_state_of_each_suit_from_events(struct loan_timeline *c)
{
    for (size_t i = 0; i < c->names_n; i++)
        c->entities[i].suit =
            (struct timeline_suit){.procedure = PROCEDURE_TYPE_ORDINARY, .fee_paid_on = NO_DAY};
    for (size_t i = c->events_n; i-- > 0;) {
        struct past_event *e = &c->events[i];
        if (e->suit == 0) continue;
        e->next_of_suit = c->entities[e->suit].suit.first_event;
        c->entities[e->suit].suit.first_event = e;
    }
    for (const struct past_event *e = c->events; e < c->events + c->events_n; e++)
        if (e->suit != 0) apply_event_to_suit(&c->entities[e->suit].suit, e);
}

/* Inserts a "judgment takes effect" event for each judgment in force, after the other events of
 * that day. */
static void insert_judgment_in_force_events(struct loan_timeline *c, size_t recorded_n)
{
    const size_t before = c->events_n;
    for (size_t i = 0; i < c->suits.n; i++) {
        struct past_event e =
            make_event_for_judgment_taking_effect(c, timeline_suit_by_id(c, c->suits.ids[i]));
        e.index = recorded_n + i;
        if (e.on <= c->day) c->events[c->events_n++] = e;
    }
    if (c->events_n == before) return;
    qsort(c->events, c->events_n, sizeof *c->events, compare_events_by_date);
    build_state_of_each_suit_from_events(c);
}

/* --- deriving the state of loan notes, guarantors and collateral from events ------------------ */

static void apply_event_to_loan_note(struct timeline_loan_note *n, const struct past_event *e)
{
    n->belongs_to_loan |= e->kind != EVENT_EXTENDED;
    if (event_has_kind_in(e, ON(LENT) | ON(EXTENDED))) {
        n->maturity = e->until;
        return;
    }
    n->is_settled = e->kind == EVENT_SETTLED;
    n->defaulted_on = n->is_settled ? NO_DAY : e->on;
}

static void build_state_of_notes_guarantors_and_assets(struct loan_timeline *c)
{
    for (uint32_t i = 0; i < c->names_n; i++)
        c->entities[i].note = (struct timeline_loan_note){
            .id = i, .defaulted_on = NO_DAY, .maturity = NO_DAY, .accelerated_on = NO_DAY};
    for (const struct past_event *e = c->events; e < c->events + c->events_n; e++) {
        if (e->kind == EVENT_GUARANTEE) c->entities[e->party].guarantee = e;
        if (e->kind == EVENT_MORTGAGE) c->entities[e->asset].is_mortgaged = true;
        if (event_has_kind_in(e, ON(LENT) | ON(EXTENDED) | ON(MISSED) | ON(SETTLED)))
            apply_event_to_loan_note(&c->entities[e->note].note, e);
    }
    for (uint32_t i = 1; i < c->names_n; i++) {
        const struct state_of_note_suit_party_or_asset *n = &c->entities[i];
        if (n->note.belongs_to_loan) c->notes.ids[c->notes.n++] = i;
        if (n->note.defaulted_on != NO_DAY) c->defaulted_notes.ids[c->defaulted_notes.n++] = i;
        if (n->guarantee != NULL) c->guarantors.ids[c->guarantors.n++] = i;
        if (n->is_mortgaged) c->assets.ids[c->assets.n++] = i;
    }
}

/* Returns the day on which the loan note was accelerated, or NO_DAY. A borrower's bankruptcy also
 * accelerates it (LAW 企业破产法#46). A later drawdown or extension cancels the acceleration. */
static int32_t find_acceleration_day(const struct loan_timeline      *c,
                                     const struct timeline_loan_note *n)
{
    int32_t called = NO_DAY;
    for (const struct past_event *e = c->events; e < c->events + c->events_n; e++) {
        if (!event_applies_to_note(e, n->id)) continue;
        if (event_has_kind_in(e, ON(LENT) | ON(EXTENDED))) called = NO_DAY;
        if (event_has_kind_in(e, ON(CALLED) | ON(BANKRUPTCY)) &&
            timeline_party_is_borrower(c, e->party))
            called = earlier_day(called, e->on);
    }
    return called < n->maturity ? called : NO_DAY;
}

/* --- building the timeline -------------------------------------------------------------------- */

static enum gz_err allocate_timeline(struct loan_timeline *c, const struct deadline_input *in)
{
    struct entity_id_set *const sets[] = {&c->notes, &c->defaulted_notes, &c->guarantors,
                                          &c->assets, &c->suits};
    size_t                      events_max = in->events_n;
    for (size_t i = 0; i < in->events_n; i++) events_max += in->events[i].kind == EVENT_FILED;
    for (size_t i = 0; i < COUNT_OF(sets); i++) {
        sets[i]->ids = arena_array(c->arena, in->names_n, sizeof *sets[i]->ids);
        if (sets[i]->ids == NULL) return GZ_MEMORY;
    }
    c->events = arena_array(c->arena, events_max, sizeof *c->events);
    c->entities = arena_array(c->arena, in->names_n, sizeof *c->entities);
    if (c->events == NULL || c->entities == NULL) return GZ_MEMORY;
    return period_calendar_init(&c->calendar, &in->years, in->events_n, c->arena);
}

enum gz_err timeline_init(struct loan_timeline *c, struct deadline_input *in, struct arena *arena)
{
    *c = (struct loan_timeline){
        .arena = arena, .day = in->day, .bank = in->bank, .names_n = in->names_n};
    TRY(allocate_timeline(c, in));
    copy_past_events_to_timeline(c, in);
    build_state_of_each_suit_from_events(c);
    insert_judgment_in_force_events(c, in->events_n);
    build_state_of_notes_guarantors_and_assets(c);
    const uint64_t pairs = (uint64_t)(c->guarantors.n + c->assets.n) * c->defaulted_notes.n;
    if (pairs * c->events_n > DEADLINE_WORK_MAX) return GZ_LIMIT;
    for (size_t i = 0; i < c->defaulted_notes.n; i++) {
        struct timeline_loan_note *n = &c->entities[c->defaulted_notes.ids[i]].note;
        n->accelerated_on = find_acceleration_day(c, n);
    }
    c->rows_max = DUTIES_OF_AN_EVENT_MAX * c->events_n +
                  RIGHTS_OF_A_NOTE_MAX * c->defaulted_notes.n + (size_t)pairs + c->suits.n + 1;
    c->rows = arena_array(arena, c->rows_max, sizeof *c->rows);
    return c->rows == NULL ? GZ_MEMORY : GZ_OK;
}

void timeline_add_deadline(struct loan_timeline *c, struct unevaluated_deadline row)
{
    assert(c->rows_n < c->rows_max);
    const int32_t careful = row.safe_end;
    row.safe_end = earlier_day(careful, row.latest_end);
    row.latest_end = later_day(careful, row.latest_end);
    c->rows[c->rows_n++] = row;
}

/* Calculates the deadlines of the bank's rights against borrowers and collateral (acceleration,
 * limitation, mortgages and enforcement), and the retention period of the records. */
#include "litigation/deadline/deadline_rule.h"
#include "litigation/deadline/restartable_legal_period.h"

static bool has_debt_left_to_enforce(const struct loan_timeline *c, const struct timeline_suit *s)
{
    bool covers_any = false;
    for (const struct past_event *e = s->first_event; e != NULL; e = e->next_of_suit)
        if (e->kind == EVENT_ENFORCEMENT_ENDED && e->choice == ENFORCEMENT_END_PAID) return false;
    for (size_t i = 0; i < c->notes.n; i++) {
        if (!timeline_suit_covers_note(s, c->notes.ids[i])) continue;
        if (!c->entities[c->notes.ids[i]].note.is_settled) return true;
        covers_any = true;
    }
    return !covers_any;
}

/* Returns the index in c->suits of the latest suit in this state that covers the note, or
 * c->suits.n if there is none. */
static size_t find_last_suit_on_note(const struct loan_timeline *c, enum suit_phase phase,
                                     uint32_t note)
{
    for (size_t i = c->suits.n; i-- > 0;) {
        const struct timeline_suit *s = timeline_suit_by_id(c, c->suits.ids[i]);
        if (s->phase == phase && timeline_suit_covers_note(s, note)) return i;
    }
    return c->suits.n;
}

static void add_acceleration_deadline(struct loan_timeline *c, const struct timeline_loan_note *n)
{
    if (n->accelerated_on != NO_DAY || n->maturity <= c->day) return;
    if (find_last_suit_on_note(c, SUIT_IS_PENDING, n->id) < c->suits.n) return;
    const int32_t end = period_add_months(n->defaulted_on, deadline_rules[LAST_DAY_CALL].months[0]);
    timeline_add_deadline(c,
                          (struct unevaluated_deadline){.code = LAST_DAY_CALL,
                                                        .note = n->id,
                                                        .from = n->defaulted_on,
                                                        .safe_end = earlier_day(end, n->maturity),
                                                        .latest_end = n->maturity});
}

/* Calculates a loan note's limitation period. If the note's maturity is not recorded, the latest
 * possible end of the period is unknown and is left open. */
static struct unevaluated_deadline compute_limitation_deadline(const struct loan_timeline      *c,
                                                               const struct timeline_loan_note *n)
{
    const bool    is_dated = n->maturity != NO_DAY;
    const int32_t due = n->accelerated_on != NO_DAY ? n->accelerated_on
                        : is_dated                  ? n->maturity
                                                    : n->defaulted_on;
    const struct start_of_restartable_legal_period start = {
        .code = LAST_DAY_LIMITATION,
        .safe_start = due,
        .latest_start = is_dated ? working_day_on_or_after(&c->calendar, n->maturity) : due,
        .note = n->id};
    struct unevaluated_deadline row = restartable_period_compute(c, start);
    if (!is_dated) row.latest_end = NO_DAY;
    return row;
}

/* LAW 民法典#419: a mortgage lasts as long as the debt can be claimed. */
static void add_mortgage_deadlines(struct loan_timeline *c, struct unevaluated_deadline debt,
                                   uint32_t note, struct entity_id_set claimed)
{
    debt.code = LAST_DAY_MORTGAGE;
    debt.note = note;
    for (size_t i = 0; i < c->assets.n; i++) {
        debt.asset = c->assets.ids[i];
        if (!entity_id_set_has(claimed, debt.asset)) timeline_add_deadline(c, debt);
    }
}

/* Adds the deadlines of the bank's rights under one loan note. enforce[i] is the deadline for
 * applying to enforce the judgment in the loan's suit i; its `suit` is 0 if there is none. */
static void add_deadlines_of_loan_note(struct loan_timeline *c, const struct timeline_loan_note *n,
                                       const struct unevaluated_deadline *enforce)
{
    const size_t judged = find_last_suit_on_note(c, SUIT_IS_JUDGED, n->id);
    if (judged < c->suits.n) {
        const struct entity_id_set claimed =
            timeline_suit_by_id(c, c->suits.ids[judged])->filed->assets;
        if (claimed.ids != NULL && enforce[judged].suit != 0)
            add_mortgage_deadlines(c, enforce[judged], n->id, claimed);
        return;
    }
    const struct unevaluated_deadline limitation = compute_limitation_deadline(c, n);
    add_acceleration_deadline(c, n);
    timeline_add_deadline(c, limitation);
    add_mortgage_deadlines(c, limitation, n->id, (struct entity_id_set){0});
}

static void add_record_retention_deadline(struct loan_timeline *c)
{
    if (c->notes.n == 0) return;
    for (size_t i = 0; i < c->notes.n; i++)
        if (!c->entities[c->notes.ids[i]].note.is_settled) return;
    for (size_t i = 0; i < c->suits.n; i++)
        if (timeline_suit_by_id(c, c->suits.ids[i])->phase == SUIT_IS_PENDING) return;
    const int32_t from = c->events[c->events_n - 1].on;
    const int32_t end = period_add_months(from, deadline_rules[LAST_DAY_KEEP].months[0]);
    timeline_add_deadline(
        c, (struct unevaluated_deadline){
               .code = LAST_DAY_KEEP, .from = from, .safe_end = end, .latest_end = end});
}

enum gz_err lender_right_deadlines_add(struct loan_timeline *c)
{
    struct unevaluated_deadline *enforce = arena_array(c->arena, c->suits.n, sizeof *enforce);
    if (enforce == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < c->suits.n; i++) {
        const struct timeline_suit *s = timeline_suit_by_id(c, c->suits.ids[i]);
        if (s->phase != SUIT_IS_JUDGED || !has_debt_left_to_enforce(c, s)) continue;
        enforce[i] = restartable_period_compute(
            c, (struct start_of_restartable_legal_period){.code = LAST_DAY_ENFORCE,
                                                          .safe_start = s->in_force->until,
                                                          .latest_start = s->in_force->until,
                                                          .suit = c->suits.ids[i]});
        timeline_add_deadline(c, enforce[i]);
    }
    for (size_t i = 0; i < c->defaulted_notes.n; i++)
        add_deadlines_of_loan_note(c, &c->entities[c->defaulted_notes.ids[i]].note, enforce);
    add_record_retention_deadline(c);
    return GZ_OK;
}

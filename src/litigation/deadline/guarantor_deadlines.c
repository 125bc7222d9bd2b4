/* Calculates the deadlines of the bank's rights against guarantors, one per guarantor and defaulted
 * loan note. At first the deadline is the end of the guarantee period. Once the bank has provably
 * claimed payment within that period, it is the end of the limitation period. Each deadline has two
 * dates: one that every court accepts, and a later one that only some courts accept. */
#include "litigation/deadline/deadline_rule.h"
#include "litigation/deadline/restartable_legal_period.h"
#include "litigation/terminated_enforcement.h"

/* A general guarantor becomes liable once enforcement against the borrower has run this long
 * without result. LAW 担保解释#28 */
enum { MONTHS_OF_VAIN_ENFORCEMENT = 12 };

struct guarantor_history {
    const struct past_event *guarantee;
    /* For each loan note, the maturity that binds this guarantor. */
    int32_t                 *maturity_by_note;
    /* The same, or the extended maturity where the first one is unknown. */
    int32_t                 *latest_maturity_by_note;
    int32_t                  last_maturity;
    struct party_defendant_status
        *defendant_status_by_suit; /* for each suit, whether the guarantor is a defendant */
};

/* The guarantee period of one guarantor for one loan note. */
struct guarantee_period_for_loan_note {
    const struct loan_timeline     *timeline;
    const struct guarantor_history *guarantor;
    uint32_t                        party, note;
    int32_t                         start, safe_end, latest_end;
};

/* A summary of the suits on a loan note that were filed before the latest possible end of a
 * guarantor's guarantee period. */
struct summary_of_suits_within_guarantee_period {
    const struct timeline_suit *judged_suit; /* the latest suit with a judgment in force */
    /* A suit that led to a judgment was filed within the guarantee period, even under the strictest
     * interpretation of the law. */
    bool                        was_filed_in_time;
    /* The ids of the latest pending suit, and of the latest pending suit against the guarantor. */
    uint32_t                    pending_suit, pending_vs_guarantor;
};

/* The earliest possible day, the drawdown's, then stands for it. */
static bool is_first_maturity_unknown(const struct loan_timeline *c,
                                      const struct past_event    *extension)
{
    for (const struct past_event *e = c->events; e < extension; e++)
        if (e->kind == EVENT_LENT && e->note == extension->note && e->on == extension->on)
            return e->until <= e->on;
    return false;
}

/* Collects the maturities and suits that concern the guarantor. LAW 民法典#695: an extension
 * without the guarantor's consent does not move the guarantee period. */
static void collect_guarantor_history(const struct loan_timeline *c, struct guarantor_history *g)
{
    const uint32_t party = g->guarantee->party;
    for (size_t i = 0; i < c->notes.n; i++)
        g->maturity_by_note[c->notes.ids[i]] = g->latest_maturity_by_note[c->notes.ids[i]] = NO_DAY;
    for (const struct past_event *e = c->events; e < c->events + c->events_n; e++)
        if (e->kind == EVENT_LENT ||
            (e->kind == EVENT_EXTENDED && entity_id_set_has(e->parties, party)))
            g->maturity_by_note[e->note] = g->latest_maturity_by_note[e->note] = e->until;
        else if (e->kind == EVENT_EXTENDED && is_first_maturity_unknown(c, e))
            g->latest_maturity_by_note[e->note] = later_day(e->until, g->maturity_by_note[e->note]);
    g->last_maturity = 0;
    for (size_t i = 0; i < c->notes.n; i++)
        g->last_maturity = later_day(g->last_maturity, g->latest_maturity_by_note[c->notes.ids[i]]);
    for (size_t i = 0; i < c->suits.n; i++)
        g->defendant_status_by_suit[c->suits.ids[i]] =
            defendant_status_of_party_in_suit(timeline_suit_by_id(c, c->suits.ids[i]), party);
}

/* Calculates the guarantee period for one note.
 * LAW 民法典#692: it lasts as agreed, or else six months.
 * LAW 担保解释#30: a maximum-amount guarantee may count from the last note's maturity. */
static struct guarantee_period_for_loan_note compute_guarantee_period(
    const struct loan_timeline *c, const struct guarantor_history *g,
    const struct timeline_loan_note *n)
{
    const struct past_event *terms = g->guarantee;

    const int     months = terms->period_length > 0 ? terms->period_length
                                                    : deadline_rules[LAST_DAY_GUARANTEE].months[0];
    const int32_t due =
        terms->has_max_amount ? g->last_maturity : g->latest_maturity_by_note[n->id];
    struct guarantee_period_for_loan_note s = {
        .timeline = c, .guarantor = g, .party = terms->party, .note = n->id};
    s.start = earlier_day(n->accelerated_on, g->maturity_by_note[n->id]);
    if (terms->is_per_instalment || s.start == NO_DAY)
        s.start = earlier_day(s.start, n->defaulted_on);
    s.safe_end = period_add_months(s.start, months);
    s.latest_end = terms->period_length == NO_NUMBER
                       ? NO_DAY
                       : period_end_after_months(
                             &c->calendar, working_day_on_or_after(&c->calendar, due), months);
    return s;
}

static bool is_timely_suit_on_note(const struct guarantee_period_for_loan_note *s, uint32_t suit)
{
    const struct timeline_suit *filed = timeline_suit_by_id(s->timeline, suit);
    return timeline_suit_covers_note(filed, s->note) && filed->filed->on <= s->latest_end;
}

static bool is_suit_against_guarantor(const struct guarantee_period_for_loan_note *s, uint32_t suit)
{
    if (!is_timely_suit_on_note(s, suit)) return false;
    const int32_t since = s->guarantor->defendant_status_by_suit[suit].since;
    return since != NO_DAY && since <= s->latest_end;
}

/* Summarises the suits on the note. Returns false if there is already a judgment against the
 * guarantor, so that no deadline remains. */
static bool summarise_suits_on_note(const struct guarantee_period_for_loan_note     *s,
                                    struct summary_of_suits_within_guarantee_period *out)
{
    *out = (struct summary_of_suits_within_guarantee_period){0};
    for (size_t i = 0; i < s->timeline->suits.n; i++) {
        const uint32_t              name = s->timeline->suits.ids[i];
        const struct timeline_suit *suit = timeline_suit_by_id(s->timeline, name);
        const bool is_named = s->guarantor->defendant_status_by_suit[name].is_defendant;
        if (suit->phase == SUIT_IS_JUDGED && timeline_suit_covers_note(suit, s->note)) {
            if (is_named) return false;
            if (is_timely_suit_on_note(s, name)) out->judged_suit = suit;
            out->was_filed_in_time |= suit->filed->on <= s->safe_end;
        } else if (suit->phase == SUIT_IS_PENDING && is_timely_suit_on_note(s, name)) {
            out->pending_suit = name;
            if (is_named && is_suit_against_guarantor(s, name)) out->pending_vs_guarantor = name;
        }
    }
    return true;
}

/* Returns the first day within the guarantee period on which the bank provably demanded payment
 * from the guarantor, or NO_DAY. Sets *has_possible_demand also for a demand that only some courts
 * would accept.
 * LAW 民法典#693
 * LAW 担保解释#31 */
static int32_t find_first_demand_day(const struct guarantee_period_for_loan_note *s,
                                     bool *has_possible_demand)
{
    const struct loan_timeline *c = s->timeline;
    for (const struct past_event *e = c->events; e < c->events + c->events_n; e++) {
        if (e->party != s->party || !event_applies_to_note(e, s->note)) continue;
        const bool is_served = e->kind == EVENT_SERVED && is_suit_against_guarantor(s, e->suit);
        const bool is_sure = is_served || (e->kind == EVENT_DEMAND && e->is_delivered);
        if (is_sure && e->on >= s->start && e->on <= s->safe_end) {
            *has_possible_demand = true;
            return e->on;
        }
        *has_possible_demand |=
            is_served || (event_has_kind_in(e, ON(DEMAND) | ON(PAID) | ON(PROMISED)) &&
                          e->on >= s->start && e->on <= s->latest_end);
    }
    return NO_DAY;
}

/* LAW 担保解释#28: returns the day from which a general guarantor is liable because the borrower is
 * bankrupt or enforcement against the borrower has failed. NO_DAY: neither has happened. */
static int32_t find_day_general_guarantor_is_liable(const struct loan_timeline *c,
                                                    const struct timeline_suit *judged)
{
    int32_t day = NO_DAY;
    for (const struct past_event *e = c->events; e < c->events + c->events_n; e++) {
        if (e->kind == EVENT_BANKRUPTCY && timeline_party_is_borrower(c, e->party))
            day = earlier_day(day, e->on);
        if (judged == NULL || e->suit != judged->filed->suit) continue;
        if (e->kind == EVENT_ENFORCEMENT_ENDED && e->choice == ENFORCEMENT_END_NO_ASSETS)
            day = earlier_day(day, e->on);
        if (e->kind == EVENT_ENFORCEMENT)
            day = earlier_day(day, period_add_months(e->on, MONTHS_OF_VAIN_ENFORCEMENT));
    }
    return day;
}

/* A termination may have been for want of property, which makes a general guarantor liable at once.
 * Returns the day of the first, or NO_DAY. */
static int32_t find_day_of_termination(const struct loan_timeline *c,
                                       const struct timeline_suit *judged)
{
    int32_t day = NO_DAY;
    for (const struct past_event *e = c->events; judged != NULL && e < c->events + c->events_n; e++)
        if (e->kind == EVENT_ENFORCEMENT_ENDED && e->suit == judged->filed->suit &&
            bytes_equal_c_string(e->text, TERMINATED_CODE))
            day = earlier_day(day, e->on);
    return day;
}

/* The period runs from `certain` at the latest, and perhaps from `possible`. Either may be NO_DAY.
 */
static void add_guarantor_limitation_deadline(struct loan_timeline                        *c,
                                              const struct guarantee_period_for_loan_note *s,
                                              int32_t certain, int32_t possible)
{
    const int32_t from = earlier_day(certain, possible);
    if (from > c->day) return;
    struct unevaluated_deadline row =
        restartable_period_compute(c, (struct start_of_restartable_legal_period){
                                          .code = LAST_DAY_GUARANTOR_LIMITATION,
                                          .safe_start = from,
                                          .latest_start = certain == NO_DAY ? from : certain,
                                          .note = s->note,
                                          .guarantor = s->party});
    row.is_suspended_by_suit =
        row.is_suspended_by_suit && s->guarantor->defendant_status_by_suit[row.suit].is_defendant;
    if (!row.is_suspended_by_suit) row.suit = 0;
    timeline_add_deadline(c, row);
}

/* Adds the deadline for claiming from one guarantor on one loan note. The action that preserves the
 * claim differs between joint and general guarantees. If the type of guarantee is unknown, no
 * action is treated as certain to preserve it, and an action that suits either type may preserve
 * it. */
static void add_guarantee_deadline(struct loan_timeline                        *c,
                                   const struct guarantee_period_for_loan_note *s)
{
    const enum loan_event_multiple_choice_value     mode = s->guarantor->guarantee->choice;
    struct summary_of_suits_within_guarantee_period suits;
    bool                                            is_perhaps_kept = false;
    if (!summarise_suits_on_note(s, &suits)) return;
    const int32_t asked =
        mode == GUARANTEE_MODE_GENERAL ? NO_DAY : find_first_demand_day(s, &is_perhaps_kept);
    if (mode == GUARANTEE_MODE_JOINT ? asked != NO_DAY
                                     : mode == GUARANTEE_MODE_GENERAL && suits.was_filed_in_time) {
        if (mode == GUARANTEE_MODE_JOINT) add_guarantor_limitation_deadline(c, s, asked, NO_DAY);
        else
            add_guarantor_limitation_deadline(
                c, s, find_day_general_guarantor_is_liable(c, suits.judged_suit),
                find_day_of_termination(c, suits.judged_suit));
        return;
    }
    const uint32_t holder =
        mode == GUARANTEE_MODE_GENERAL ? suits.pending_suit : suits.pending_vs_guarantor;
    if (mode != GUARANTEE_MODE_JOINT)
        is_perhaps_kept |= suits.judged_suit != NULL || suits.pending_suit != 0;
    timeline_add_deadline(c,
                          (struct unevaluated_deadline){
                              .code = LAST_DAY_GUARANTEE,
                              .note = s->note,
                              .party = s->party,
                              .suit = holder,
                              .from = s->start,
                              .safe_end = s->safe_end,
                              .latest_end = is_perhaps_kept || holder != 0 ? NO_DAY : s->latest_end,
                              .is_suspended_by_suit = holder != 0});
}

enum gz_err guarantor_deadlines_add(struct loan_timeline *c)
{
    struct guarantor_history g = {
        .maturity_by_note = arena_array(c->arena, c->names_n, sizeof *g.maturity_by_note),
        .latest_maturity_by_note = arena_array(c->arena, c->names_n, sizeof *g.maturity_by_note),
        .defendant_status_by_suit =
            arena_array(c->arena, c->names_n, sizeof *g.defendant_status_by_suit)};
    if (g.maturity_by_note == NULL || g.latest_maturity_by_note == NULL ||
        g.defendant_status_by_suit == NULL)
        return GZ_MEMORY;
    for (size_t i = 0; i < c->guarantors.n && c->defaulted_notes.n > 0; i++) {
        g.guarantee = c->entities[c->guarantors.ids[i]].guarantee;
        collect_guarantor_history(c, &g);
        for (size_t k = 0; k < c->defaulted_notes.n; k++) {
            const struct guarantee_period_for_loan_note s =
                compute_guarantee_period(c, &g, &c->entities[c->defaulted_notes.ids[k]].note);
            add_guarantee_deadline(c, &s);
        }
    }
    return GZ_OK;
}

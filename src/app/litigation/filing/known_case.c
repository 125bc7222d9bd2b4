#include "app/litigation/filing/known_case.h"

#include "app/litigation/filing/suit_served_on_defendant.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/suit/loan_parties.h"
#include "base/case_number.h"

static bool was_served_on(const struct loan_history *h, const char *suit, const char *party)
{
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_SERVED && bytes_equal_c_string(e->suit, suit) &&
            bytes_equal_c_string(e->party, party))
            return true;
    return false;
}

/* An import infers an undated effect from any day of enforcement, so that proves no decision. */
static bool lists_stated_decision(const struct loan_event_list *events, const char *suit)
{
    POOL_EACH(e, *events) {
        if (!bytes_equal_c_string(e->suit, suit)) continue;
        const bool has_day = date_is_known(e->on) || date_is_known(e->until);
        if (e->kind == EVENT_EFFECTIVE && has_day) return true;
        if (loan_event_kind_is_in(e, ON(DECIDED) | ON(DECISION_SERVED) | ON(SETTLEMENT_SERVED) |
                                         ON(APPEAL_DECIDED) | ON(FINAL_SERVED)))
            return true;
    }
    return false;
}

static bool is_stated_as_decided(const struct loan_history *h, const char *suit)
{
    return suit_has_known_decision(h, suit) &&
           (lists_stated_decision(&h->events, suit) || lists_stated_decision(&h->remarks, suit));
}

/* Ledgers put the days of a freeze (执保) into the columns of enforcement. Only the case number
 * tells the two apart. */
static bool has_enforcement_number(const struct loan_history *h, const char *suit)
{
    POOL_EACH(e, h->enforcement_steps)
        if (e->kind == EVENT_ENFORCEMENT_NUMBERED && bytes_equal_c_string(e->suit, suit) &&
            case_number_type(loan_event_text_as_c_string(e->code)) != CASE_TYPE_FREEZE)
            return true;
    return false;
}

static bool is_known_to(const struct loan_history *h, const char *suit, const char *party)
{
    if (party == NULL || !suit_has_current_defendant(h, suit, party)) return false;
    return was_served_on(h, suit, party) || is_stated_as_decided(h, suit) ||
           has_enforcement_number(h, suit);
}

/* The obligations have staff's corrections, so a number that was mistyped finds nobody. */
enum gz_err known_case_find(const struct litigation_context *l, const struct loan_facts *f,
                            const struct loan_history *h, const struct person_role_in_loan *person,
                            const struct suit_in_history **out)
{
    DEFER(loan_obligations_fini) struct loan_obligations o = {0};
    const struct person_viewing_suit who = suit_viewer_from_loan_party(f, person);
    *out = NULL;
    POOL_EACH(suit, h->suits) {
        if (!suit_reference_is_imported(suit->reference)) continue;
        if (o.merged == NULL) TRY(loan_parties_read(l->bank, l->db, f, &o));
        POOL_EACH(p, o.persons)
            if (suit_viewer_is_defendant(&who, p->details) &&
                is_known_to(h, suit->reference, loan_history_find_party_key(h, bytes_str(p->key))))
                *out = suit;
    }
    return GZ_OK;
}

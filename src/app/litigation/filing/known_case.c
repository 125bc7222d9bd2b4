#include "app/litigation/filing/known_case.h"

#include "app/litigation/filing/suit_served_on_defendant.h"
#include "app/litigation/history/liable_parties_and_collateral.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/history/suit_progress.h"

static bool was_served_on(const struct loan_history *h, const char *suit, const char *party)
{
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_SERVED && bytes_equal_c_string(e->suit, suit) &&
            bytes_equal_c_string(e->party, party))
            return true;
    return false;
}

static bool is_known_to(const struct loan_history *h, const char *suit, const char *party)
{
    if (party == NULL || !suit_has_current_defendant(h, suit, party)) return false;
    return was_served_on(h, suit, party) || suit_has_known_decision(h, suit) ||
           suit_last_event_of_kinds(h, suit, ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED)) != NULL;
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
        if (o.merged == NULL) TRY(liable_parties_read(l, f, NULL, &o));
        POOL_EACH(p, o.persons)
            if (suit_viewer_is_defendant(&who, p->details) &&
                is_known_to(h, suit->reference, loan_history_find_party_key(h, bytes_str(p->key))))
                *out = suit;
    }
    return GZ_OK;
}

#include "app/litigation/history/course/case_members.h"

#include "app/litigation/history/course/suit_decision.h"
#include "litigation/person_identity.h"
#include "litigation/suit_draft_state.h"

const struct case_loan *shared_case_find_loan(const struct shared_case *c, const char *reference)
{
    POOL_EACH(loan, c->loans)
        if (strcmp(loan->reference, reference) == 0) return loan;
    return NULL;
}

static const struct shared_case *find_case_of_suit(const struct loan_history *h,
                                                   const char                *reference)
{
    if (h->built->shared_cases == NULL) return NULL;
    POOL_EACH(c, *h->built->shared_cases)
        if ((c->loans.n > 1 || c->lacks_a_loan) && shared_case_find_loan(c, reference) != NULL)
            return c;
    return NULL;
}

const struct shared_case *shared_case_of_suit(const struct loan_history *h, const char *reference)
{
    const struct shared_case *c = find_case_of_suit(h, reference);
    return c != NULL && !c->is_too_large ? c : NULL;
}

bool shared_case_is_too_large(const struct loan_history *h, const char *reference)
{
    const struct shared_case *c = find_case_of_suit(h, reference);
    return c != NULL && c->is_too_large;
}

const char *shared_case_author(const struct loan_history *h, const char *reference,
                               const char *record)
{
    const struct shared_case *c = shared_case_of_suit(h, reference);
    if (c == NULL) return NULL;
    POOL_EACH(typed, c->typed_records)
        if (strcmp(typed->record, record) == 0) return typed->author;
    return NULL;
}

bool shared_case_is_same_party(const struct party_in_history *a, const struct party_in_history *b)
{
    return person_identity_compare(person_identity_of(bytes_str(a->name), bytes_str(a->key)),
                                   person_identity_of(bytes_str(b->name), bytes_str(b->key))) ==
           PERSONS_SAME;
}

bool shared_case_has_common_party(const struct case_loan *a, const struct case_loan *b)
{
    POOL_EACH(one, a->alone->parties)
        POOL_EACH(other, b->alone->parties)
            if (shared_case_is_same_party(one, other)) return true;
    return false;
}

/* Two loans of one case also share the day on which its decision was received. */
static struct date day_that_names_decision(const struct case_loan *loan)
{
    const struct suit_decision_summary j = suit_summarise_decision(loan->alone, loan->reference);
    return suit_reference_is_imported(loan->reference) ? j.on : j.latest_on;
}

bool shared_case_has_same_decision(const struct case_loan *a, const struct case_loan *b)
{
    if (a->identity.has_trial_number && b->identity.has_trial_number)
        return bytes_eq(BYTES_OF(a->identity.number.b), BYTES_OF(b->identity.number.b));
    const struct date one = day_that_names_decision(a), other = day_that_names_decision(b);
    return one.year != 0 && date_to_days(one) == days_since_1970_or_zero(other);
}

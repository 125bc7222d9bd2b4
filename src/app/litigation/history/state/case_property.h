/* The property from which a loan's case may be recovered (litigation/property/property_list.h).
 * Every loan of the case has the same list. Tasks and exports have each item once, under the first
 * loan that names it. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "litigation/property/property_state.h"

struct case_property {
    struct property_list    list;
    /* The rest is not cached. It is what this loan adds to the lists of its case's other loans. */
    struct property_entries own;
    struct {
        struct property_payment *all;
        size_t                   n;
    } payments;
};

/* Returns an empty list if the case has no property. */
const struct property_list   *case_property_list(const struct loan_history *h);
struct properties             case_property_rows(const struct loan_history *h);
/* Whether an item with this `loan` belongs under the history's loan. */
bool                          case_property_is_own(const struct loan_history *h, const char *loan);
/* Returns the freeze that a deadline or an event of the loan names, or NULL. */
const struct property_freeze *case_property_freeze(const struct loan_history *h, const char *key);
/* Returns the suit that has the tasks of one of the loan's own measures: the one that its entry
 * names, or else the newest. It is the empty suit if the loan has none. */
const struct suit_in_history *case_property_suit_of(const struct loan_history     *h,
                                                    const struct property_measure *m);

/* Returns the history's property, which it creates if need be; NULL if out of memory. */
struct case_property *case_property_open(struct loan_history *h);

/* Turns all that is known of a loan's property into entries, and builds its case's list from them
 * (litigation/property/property_list.h). The list then gives the loan the events of its freezes.
 * A failed allocation shows in the history's pool.
 *
 * An entry without identifiers gets them here, from its loan and the text that names its thing. So
 * a security, a request and a stored freeze with one description are one thing, as they were. */
#pragma once
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/state/case_property.h"

struct loan_security;

void property_entries_add_security(struct loan_history *h, const struct loan_security *s);
/* Adds a thing that the bank has asked a court to freeze. The court's freeze names it by its
 * `number` in the suit, if that is above 0. */
void property_entries_add_request(struct loan_history *h, const char *suit, struct bytes name,
                                  int64_t number);
/* Adds staff's entries about property, also those that are corrected or revoked. */
enum gz_err property_entries_add_manual(struct loan_history         *h,
                                        const struct manual_entries *entries);
/* Adds the dockets' freezes and the leads, and builds the list with the entries of the case's other
 * loans. */
void        property_entries_finish(struct loan_history *h);

/* Builds the list that one loan of a case has, from the histories that were built alone. */
struct property_list property_entries_of_case(const struct shared_case *c,
                                              const struct case_loan   *own,
                                              struct memory_pool       *pool);
/* The loans whose entries a history's list has, in the order in which the bank recorded them. */
struct property_loans {
    const struct case_loan **all;
    size_t                   n;
};
struct property_loans property_entries_list_loans(struct loan_history *h);

/* Lists the reasons why a suit may no longer match its loan's records. For a suit that is already
 * filed, each reason has a remedy and a deadline for staff. Pure. */
#pragma once
#include "base/date.h"

/* The reasons why a suit's documents no longer match the loan's records, as bit flags. The most
 * serious comes first. The database stores their names, not these values. */
enum suit_outdated_reason {
    CHANGE_CURED = 1 << 0,        /* with CHANGE_SETTLED: principal is left that is not yet due */
    CHANGE_SETTLED = 1 << 1,      /* nothing is overdue any more */
    CHANGE_SOLD = 1 << 2,         /* the claim was assigned to a buyer; this blocks a suit */
    CHANGE_PARTY_CEASED = 1 << 3, /* a party is dead or deregistered; this blocks a suit */
    CHANGE_BANKRUPT = 1 << 4,     /* a party is bankrupt; this blocks a suit */
    CHANGE_NEWLY_BLOCKED =
        1 << 5,                /* a new problem found by the pre-filing checks blocks the suit */
    CHANGE_PARTY = 1 << 6,     /* the list of parties, or a party's name or number, has changed */
    CHANGE_AMOUNTS = 1 << 7,   /* the amounts owed on the claim's calculation date have changed */
    CHANGE_PAID = 1 << 8,      /* a payment was made on or after the claim's calculation date */
    CHANGE_DOCUMENTS = 1 << 9, /* another detail in the documents has changed, such as an address */
};
enum { CHANGE_REASONS_N = 10 };

/* Returns the stored name, such as "paid", of one reason why a suit is outdated. `bit_index` is the
 * position of the reason's flag. */
const char *suit_outdated_reason_name(size_t bit_index);
/* Returns a sentence that tells staff what to do about an outdated suit. It addresses the most
 * serious reason in the mask. */
const char *remedy_text_for_outdated_suit(unsigned reason_mask);
/* Returns the day by which staff must act on a filed suit that is outdated for these reasons. A
 * hearing before that day shortens the deadline; pass the year 0 if no hearing is set. */
struct date deadline_to_act_on_outdated_suit(unsigned reason_mask, struct date notified_on,
                                             struct date hearing_on);

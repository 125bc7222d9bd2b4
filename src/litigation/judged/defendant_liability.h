/* The ways in which a defendant can be liable for a debt. Both bank and court use them. Pure. */
#pragma once
#include <stddef.h>
#include <stdint.h>

/* The kinds of liability, the lightest first. LIABLE_COLLATERAL: liable only with the
 * collateral. */
enum liability {
    LIABLE_UNNAMED,
    LIABLE_NONE,
    LIABLE_COLLATERAL,
    LIABLE_GENERAL,
    LIABLE_JOINT,
    LIABLE_DEBTOR
};

/* Indexed by enum liability. Records and API responses use the codes, and forms use the labels. */
extern const char *const liability_codes[], *const liability_labels[];
/* liability_of_code and liability_of_label return LIABLE_UNNAMED for an unknown text. */
enum liability liability_of_code(const char *code);
enum liability liability_of_label(const char *label);

struct liable_party {
    const char    *key; /* the bank's identifier for the party */
    enum liability liability;
    int64_t        limit;    /* the most that the party owes; 0: no limit */
    bool is_principal_limit; /* the limit is on principal alone, and interest comes on top */
    int  party_number; /* the party's number, from 1, in the court's participant list or a form */
};
struct liable_parties {
    struct liable_party *all;
    size_t               n;
};

/* Whether a judgment grants the plaintiff priority (优先受偿) over an item of collateral. */
struct collateral_priority {
    int  item; /* The item's number in the complaint, from 1. */
    bool is_granted;
};
struct collateral_names {
    const char **all; /* in the order of the complaint */
    size_t       n;
};
struct collateral_priorities {
    struct collateral_priority *all;
    size_t                      n;
};

/* What the bank has asked of the court, as the court last had it: the suit, and over it each
 * supplement and each amendment that the court has received and not refused. Sums are fen. */
#pragma once
#include "app/litigation/history/loan_history.h"
#include "app/litigation/history/operative_part.h"
#include "litigation/daily_interest.h"
#include "app/litigation/suit/loaded_suit.h"

struct sued_party {
    const char    *key, *name;
    enum liability liability;
    const char    *max; /* his limit as the suit writes it; NULL: none */
};
struct asked_claim {
    struct judged_sums sums;               /* the fee is what the court has charged */
    int64_t            total, first_total; /* now, and before any amendment */
    struct date        counted_until;
    /* The contract's yearly percentages, weighted by what each note owes; "": unknown. */
    char               rate[RATE_TEXT_SIZE], compound_rate[RATE_TEXT_SIZE];
    int                day_base;
    int                days;      /* that the court has granted for paying; -1: unknown */
    const char        *other;     /* the claim to mortgaged and pledged things, or "" */
    bool               is_unsure; /* an amendment has gone as a paper alone, without its sums */
    struct {
        struct sued_party *all; /* those who are still sued */
        size_t             n;
    } liable;
};
/* Call this outside of a transaction. *out borrows from the history and the pool. */
enum gz_err asked_claim_read(const struct litigation *l, struct loaded_suit *s,
                             const struct loan_history *history, struct pool *pool,
                             struct asked_claim *out);
/* A new object with the members of an operative part that gives all of it (judgment_entries.h).
 * The parties' keys are left out, because a key is a personal number. */
json_t     *asked_claim_encode(const struct asked_claim *a);

/* What differs between a loan as it stood and as it stands, as people read it:
 * [{"what": "被告林晓岚的电话", "before", "after"}]. The same pair of values is told once. */
#pragma once
#include "app/loan/loan_claim.h"

struct loan_state {
    struct loan_facts facts;
    json_t           *suit;    /* composed of them (compose_suit.h); NULL: none can be */
    json_t           *result;  /* of the claim; NULL: there is none */
    struct buf        why_not; /* there is no claim or suit; empty where it is settled */
    bool              is_settled;
};
void loan_state_fini(struct loan_state *s); /* for DEFER */

/* Appends to rows: parties, contract and sums, then what else was corrected in a record that a
 * paper may show. */
enum gz_err suit_difference_find(const struct loan_state *then, const struct loan_state *now,
                                 json_t *rows);
/* Appends "…由A变为B；…", the first few. */
enum gz_err suit_difference_say(const json_t *rows, struct buf *out);

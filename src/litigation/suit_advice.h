/* What people read of a screening: of each finding what is wrong, what that means for the suit and
 * what to do; and which rules the loan has passed. Pure. */
#pragma once
#include <stdbool.h>
#include <stddef.h>

#include "base/bytes.h"

struct suit_advice {
    struct bytes title;                  /* the reason in a few words, for a row of a list */
    struct bytes reason, effect, remedy; /* effect, remedy: may be empty */
    bool         can_decide;             /* a person may go on over it, with a reason */
};
/* code and words: of suit_defect.h, or of the screening of a loan. The texts stand in words, or are
 * static. */
struct suit_advice suit_advice_of(struct bytes code, struct bytes words);

/* What rules read. Where it is not there they find nothing, which says nothing. */
enum suit_basis {
    BASIS_SUIT = 1 << 0,      /* all that a complaint needs: without it no rule runs to its end */
    BASIS_RECORDS = 1 << 1,   /* no record waits for the courts */
    BASIS_BALANCES = 1 << 2,  /* the bank's own, of each note that is sued upon */
    BASIS_NOTICE = 1 << 3,    /* a reminder or a notice of early maturity has arrived */
    BASIS_SIGNATURE = 1 << 4, /* the contract has an electronic one, with a trusted certificate */
    BASIS_CLAUSE = 1 << 5,    /* the text of the clause on disputes */
};

/* Rules as staff know them. Each is passed where all that it needs is there and none of its codes
 * was found. */
struct suit_rule_group {
    const char *name, *passed;
    const char *codes;         /* with blanks between */
    unsigned    needs;         /* enum suit_basis, besides BASIS_SUIT */
    bool        of_guarantors; /* runs where there are some */
};
/* Why it was not checked, with these of enum suit_basis there; NULL: it was. */
const char *suit_rule_group_lacks(const struct suit_rule_group *g, unsigned basis);
const struct suit_rule_group *suit_rule_groups(size_t *n);
bool suit_rule_group_has(const struct suit_rule_group *g, struct bytes code);

/* The rules of a screening as staff know them, and what each needs to say anything. Pure. */
#pragma once
#include "litigation/finding.h"

/* What rules read. Where it is not there they find nothing, which says nothing. */
enum suit_basis {
    BASIS_SUIT = 1 << 0,      /* all that a complaint needs: without it no rule runs to its end */
    BASIS_RECORDS = 1 << 1,   /* no record waits for the courts */
    BASIS_BALANCES = 1 << 2,  /* the bank's own, of each note that is sued upon */
    BASIS_NOTICE = 1 << 3,    /* a reminder or a notice of early maturity has arrived */
    BASIS_SIGNATURE = 1 << 4, /* the contract has an electronic one, with a trusted certificate */
    BASIS_CLAUSE = 1 << 5,    /* the text of the clause on disputes */
};

/* Each is passed where all that it needs is there and no finding of its group was made. */
struct suit_rule_group {
    const char        *name, *passed;
    enum finding_group findings;
    unsigned           needs;         /* enum suit_basis, besides BASIS_SUIT */
    bool               of_guarantors; /* runs where there are some */
};
/* Why it was not checked, with these of enum suit_basis there; NULL: it was. */
const char *suit_rule_group_lacks(const struct suit_rule_group *g, unsigned basis);
const struct suit_rule_group *suit_rule_groups(size_t *n);

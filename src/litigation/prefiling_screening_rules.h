/* The rules that are checked before a loan is sued, with their display names and the input that
 * each needs. Pure. */
#pragma once
#include "litigation/prefiling_screening_results.h"

/* The kinds of data that the pre-filing checks need. A check whose data is missing reports nothing,
 * which does not mean that the loan passed it. */
enum input_required_by_screening_rule {
    BASIS_SUIT = 1 << 0, /* the data needed for a complaint; every rule needs this input */
    /* All of the loan's records are on the blockchain, in blocks that the courts have cosigned. */
    BASIS_RECORDS = 1 << 1,
    BASIS_BALANCES = 1 << 2,  /* the bank's own balance for each loan note in the suit */
    BASIS_NOTICE = 1 << 3,    /* a delivered reminder or acceleration notice */
    BASIS_SIGNATURE = 1 << 4, /* the contract's electronic signature, with a trusted certificate */
    BASIS_CLAUSE = 1 << 5,    /* the text of the dispute resolution clause */
};

/* One of the rules that are checked before a loan is sued, as shown to staff. A loan passes the
 * rule if all data that it needs is present, and the checks found no problem under it. */
struct screening_rule {
    const char                             *name, *passed_message;
    enum rule_that_raises_screening_finding group;
    /* A bit mask of the kinds of data that the rule needs besides the suit's own */
    unsigned                                required_inputs;
    bool is_for_guarantors; /* the rule applies only if the loan has guarantors */
};
/* Returns why the rule cannot be checked with the inputs in the mask `available_inputs`, or NULL if
 * it can. */
const char *screening_rule_missing_input_message(const struct screening_rule *rule,
                                                 unsigned                     available_inputs);

const struct screening_rule *screening_get_all_rules(size_t *n);

/* What is left under a decision on one day: who owes what, within which limit or from which thing,
 * and what still bears interest. An application for enforcement takes its respondents, requests,
 * securities and leads from here, so that they cannot contradict each other.
 *
 * Suppose that a judgment gives 200,000 yuan at 9 % against a borrower, and priority in the flat of
 * a third party. The flat is sold, and its price pays the interest and 150,000 of the principal.
 * The borrower is then the only respondent, the flat is neither a security nor a lead, and 50,000
 * bear interest. While the court still holds the price, the owner and the priority stay.
 *
 * Amounts are in fen, and days count from 1970. */
#pragma once
#include "app/litigation/judged/judgment_debt_summary.h"
#include "litigation/property/property_list.h"

enum debtor_standing {
    DEBTOR_OWES,            /* with all his property, perhaps within a limit */
    DEBTOR_OWES_SECURITIES, /* with his securities alone */
    DEBTOR_IS_FREED,        /* by the decision */
    DEBTOR_PAID_LIMIT,
    DEBTOR_PAID_SHARE, /* What is left, such as the court fee, is not his to pay. */
    DEBTOR_GAVE_SECURITIES,
    DEBTOR_IS_STRUCK_OUT, /* Staff have marked him as entered by mistake. */
    DEBTOR_IS_UNNAMED     /* He is a party of the loan, but not of the decision. */
};
struct outstanding_debtor {
    const struct party_in_history *party;
    const struct judgment_debtor  *named; /* NULL if the decision does not name him */
    enum debtor_standing           standing;
    bool                           is_respondent; /* He owes something, and still exists. */
};
static inline bool outstanding_debtor_owes(const struct outstanding_debtor *debtor)
{
    return debtor->standing <= DEBTOR_OWES_SECURITIES;
}

enum security_standing {
    SECURITY_STANDS,
    SECURITY_IS_PROCEEDS, /* It is sold, and the court may still hold some of its price. */
    SECURITY_IS_GONE,
    SECURITY_IS_CLEARED /* Its owners owe nothing more. */
};
struct outstanding_security {
    const char            *name, *owner_names;
    int                    item; /* its number in the claim, from 1; 0 if it was not claimed */
    const struct property *row;  /* NULL if the case's list lacks it */
    enum security_standing standing;
    struct {
        const struct outstanding_debtor **all; /* the owners who have given it for this debt */
        size_t                            n;
    } givers;
};
static inline bool outstanding_security_is_left(const struct outstanding_security *s)
{
    return s->standing <= SECURITY_IS_PROCEEDS;
}

/* In a case with several loans, the last of these that any loan gives is the thing's. */
enum lead_standing {
    LEAD_OF_STRANGER,
    LEAD_IS_FROZEN,  /* A stranger owns it, but the court has frozen it. */
    LEAD_IS_CLEARED, /* Its owner does not answer with it, or no longer does. */
    LEAD_STANDS,
    LEAD_IS_SECURITY
};
/* A thing of the case's list that is still there to be found. */
struct outstanding_lead {
    const struct property           *row;
    enum lead_standing               standing;
    const char                      *owners;  /* those who answer with it, for the court to read */
    const struct outstanding_debtor *cleared; /* of LEAD_IS_CLEARED: an owner */
};

/* Ordinary interest on one base. */
struct outstanding_run {
    enum interest_base_kind base_kind;
    int64_t                 base;        /* INTEREST_BASE_UNPAID: all that is unpaid */
    int32_t                 first, last; /* 0: it has begun; it lasts as long as any interest */
    const char             *rate_text;
    int64_t                 filled_rate; /* in 10⁻¹², if the text only refers to the contract */
};
struct outstanding_runs {
    struct outstanding_run *all;
    size_t                  n;
};

struct outstanding_orders {
    /* What is overdue, as far as the respondents together answer for it. */
    int64_t overdue;
    size_t  respondents_n;
    struct {
        struct outstanding_debtor *all; /* all parties of the loan, the decision's first */
        size_t                     n;
    } debtors;
    struct {
        struct outstanding_security *all; /* the claim's first, in its order */
        size_t                       n;
    } securities;
    struct {
        struct outstanding_lead *all;
        size_t                   n;
    } leads;
    /* What bears interest if nothing more is paid, unless bankruptcy or a day ends it. Ordinary
     * interest follows either the contract or the runs. */
    const struct continued_claim *contract;
    struct outstanding_runs       runs;
    bool                          bears_late_interest, bears_delay_interest;
};

/* Finds what is left of the debt that `d` has read from the built history `h`, and needs all of `d`
 * but its `orders`. The result lives in d->pool, and is set as d->left. */
enum gz_err outstanding_orders_find(const struct loan_history *h, struct judgment_debt_summary *d);

bool               outstanding_security_is_from(const struct outstanding_security *s,
                                                const struct outstanding_debtor   *debtor);
/* A contract without compound interest leaves such a period at the rate 0. */
static inline bool outstanding_period_has_rate(const struct interest_period *period)
{
    return period->rate.fixed_rate > 0 || period->rate.term != LPR_NONE;
}
/* Returns the period as a run over its own days, on `base`. */
struct outstanding_run outstanding_run_of_period(const struct judgment_debt_summary *d,
                                                 const struct interest_period       *period,
                                                 int64_t                             base);

/* What is owed on a day. Each note is counted by its contract until a suit about it is decided, and
 * from then on by that suit's operative part (判项) and the money recovered since. It needs only a
 * history, also one from the cache of lists, and reads nothing else. Sums are fen. */
#pragma once
#include "app/litigation/history/judgment.h"

enum debt_basis {
    /* No sum may be stated: a suit is decided or concluded and its operative part is not entered,
     * that part does not name the party, or the records cannot be counted. */
    DEBT_UNKNOWN,
    DEBT_CONTRACT, /* the overdue notes, and the costs that a pending suit claims; else 0 */
    DEBT_JUDGMENT,
    DEBT_SETTLEMENT,
    DEBT_MIXED, /* the notes have different bases */
};

/* {0} is the whole loan. */
struct debt_scope {
    const char *suit;  /* only the notes of the suit with this reference */
    const char *party; /* only what the party with this key owes (loan_history_party) */
};

struct loan_debt {
    enum debt_basis  basis;
    /* All 0 if the basis is unknown. `daily`, `pay_by` and `paid_on` are counted only under an
     * operative part; paid_on is set once everything in the scope is paid. */
    struct owed_debt sums;
    /* The contract's sums are those of the history's day and another day was asked, or they are
     * asked for a guarantor, whose guarantee may cover less. Under an operative part: an LPR is not
     * known, a penalty is not entered, or a party's limit is on principal alone. */
    bool             is_estimate;
    bool is_sold, is_written_off; /* a note in the scope is; the sums still include it */
    bool is_all_sold;             /* so that nothing of the sums is owed to the bank */
    struct loan_sums contract;    /* the share of the sums that is counted by the contract */
    bool             is_doubtful; /* that share rests on records in doubt (the history's `doubt`) */
    bool             is_plan_kept; /* a kept plan has ended the debt on notes in the scope */

    /* The rest describes a decided suit; of several, the one counted last. */
    struct date effective_on, pay_by; /* may lie ahead while nobody has appealed; year 0: unknown */
    bool        is_in_force;
    bool
        awaits_files; /* pay_by was yesterday, and has not passed until the night's files are due */
    int32_t     interest_until; /* the last day of general interest, since 1970; 0: none */
    /* Enforcement is complete (执行完毕), and the money that has arrived does not cover the debt.
     * Nobody is asked to pay. `unaccounted` is what lacks, also once a reviewer has confirmed it.
     */
    bool        is_enforced;
    int64_t     unaccounted;
    struct date bankrupt_on;  /* of the party, or without one of the borrower; not after the day */
    enum liability liability; /* of the party */
    int64_t        limit, limit_left; /* of his liability, and after his payments; limit 0: none */
};

/* Whether the stage is 执行完毕，款项待到账. */
static inline bool loan_debt_is_awaited(const struct loan_debt *d)
{
    return d->is_enforced && d->sums.paid_on == OWED_NEVER;
}

/* The first day on which the decision can be enforced. pay_by must be known. */
static inline struct date loan_debt_enforce_from(const struct loan_debt *d)
{
    return date_of_days(day_number(d->pay_by) + 1 + d->awaits_files);
}

/* Whether a decided or concluded suit claims the note. */
bool        loan_debt_is_decided(const struct loan_history *h, const char *note);
/* The reference of the newest suit that is decided or concluded; if none is, that of the newest
 * pending one. NULL: no court has a suit about this loan. */
const char *loan_debt_suit(const struct loan_history *h);

/* GZ_CORRUPT: an operative part or the events of its suit cannot be counted. */
enum gz_err loan_debt_on(const struct loan_history *h, struct debt_scope scope, struct date day,
                         struct loan_debt *out);
/* The same without what a court has collected, for which no debtor may be asked again. */
enum gz_err loan_debt_to_demand(const struct loan_history *h, struct debt_scope scope,
                                struct date day, struct loan_debt *out);

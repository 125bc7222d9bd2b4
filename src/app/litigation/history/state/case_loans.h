/* What a loan's history holds about the other loans of its cases (shared_case.h). */
#pragma once
#include "app/litigation/history/state/stop_causes.h"
#include "app/litigation/history/state/suit_money.h"
#include "core/crypto/hash.h"

enum { CASE_NUMBERS_MAX = 8 };

/* Keyed hashes, which do not depend on how brackets, spaces and digits were typed. */
struct case_identity {
    bool        is_known; /* there is a court, and a valid number */
    bool        has_trial_number;
    struct hash number; /* the trial's, and only without one the first enforcement's */
    struct hash court;
    /* That number and the enforcements' numbers. A ledger often names a case by one of them. */
    struct {
        struct hash all[CASE_NUMBERS_MAX];
        size_t      n;
    } numbers;
};

struct case_loan {
    const char                  *reference, *contract_no;
    int64_t                      id, since_ms; /* since_ms: when the loan joined the case */
    size_t                       securities;
    struct case_identity         identity;
    /* The history built alone, which the division uses as its worksheet. Show nothing from it. */
    struct loan_history         *alone;
    struct suit_in_history      *suit;
    struct date                  pay_by;
    struct received_payment_list payments; /* its shares */
    struct debt_stops            stops;    /* what the other loans leave in doubt */
    bool has_lost_mark; /* Another loan's money that paid it is reversed (upgrade_mark.h). */
};

/* A step of the enforcement that staff have entered for one of the loans. */
struct case_step {
    struct loan_event event;
    const char       *reference;
    int64_t           entered_ms;
    int32_t           applied_on; /* that loan's own application that was running, or 0 */
};

struct shared_case {
    struct {
        struct case_loan *all; /* in the order in which the bank recorded the loans */
        size_t            n;
    } loans;
    struct {
        struct case_step *all; /* sorted by day */
        size_t            n;
    } steps;
    struct {
        struct typed_record {
            const char *record, *author;
        }     *all;
        size_t n;
    } typed_records;
    bool lacks_a_loan; /* one that has its number is destroyed or unreadable */
    bool is_too_large; /* Its numbers link more than CASE_LOANS_MAX loans, so it joins none. */
};

/* The cases of one loan's suits. The histories that were built with them hold them together. */
struct shared_cases {
    struct shared_case *all;
    size_t              n, holders;
    struct memory_pool  pool;
};

/* What reports need to know of a suit that shares its case (shared_case.h). */
struct place_in_case {
    const char *first;      /* the reference of the case's first loan; NULL or "" if it is alone */
    bool        is_further; /* Reports count the case with its first loan. */
    bool        lacks_totals;    /* Some loan of the case lacks one of the two sums. */
    bool        are_others_over; /* finished_suits.h */
};

/* A case with several loans: entered or imported suits that have one court and a case number
 * in common, the trial's or an enforcement's. Each loan keeps its own suit, parties and records.
 * Its history is built once alone, and again with what the case's other loans add: its shares of
 * the money (shared_case_money.h), and the steps of the enforcement. */
#pragma once
#include "app/litigation/history/case_identity.h"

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
void shared_case_release(struct shared_cases **cases); /* Use with DEFER. */

/* Builds a history as if its suits had no other loans. loan_history.c implements this. */
enum gz_err loan_history_build_alone(const struct litigation_context *l, const struct loan_facts *f,
                                     struct date today, struct loan_history **out);
/* Builds the history of another loan of a case that `sibling` has already read and divided.
 * That costs one history, where the first of n loans costs n + 2. `suit` may be NULL.
 * loan_history.c implements this too. */
enum gz_err loan_history_build_beside(const struct litigation_context *l, struct loaded_suit *suit,
                                      const struct loan_facts   *f,
                                      const struct loan_history *sibling,
                                      struct loan_history      **out);
/* Finds the cases of a loan whose history was built alone. *out stays NULL if it shares none. */
enum gz_err shared_case_read_all(const struct litigation_context *l, int64_t loan_id,
                                 const struct loan_history *alone, struct shared_cases **out);
/* Two steps of building a history. The first follows the loan's own entries, and `cases` may be
 * NULL. The second replaces the money that the suit has received with its shares. */
void        shared_case_add_to_history(struct shared_cases *cases, struct loan_history *h);
void        shared_case_set_payments(struct loan_history *h, struct suit_in_history *suit);

/* Returns the case of which the suit is a part, or NULL. A cached history knows none. */
const struct shared_case *shared_case_of_suit(const struct loan_history *h, const char *reference);
/* Returns the loan of the case that has this suit, or NULL. */
const struct case_loan   *shared_case_find_loan(const struct shared_case *c, const char *reference);
/* A party who has no identity number in one of the loans is known by his name. */
bool shared_case_is_same_party(const struct party_in_history *a, const struct party_in_history *b);
/* Loans without a person in common may share a number by mistake. No application or step of one
 * counts for the other. */
bool shared_case_has_common_party(const struct case_loan *a, const struct case_loan *b);
/* A court may enforce several decisions under one number. An application rests on one of them. */
bool shared_case_has_same_decision(const struct case_loan *a, const struct case_loan *b);
/* Whether the suit stays alone only because its numbers link too many loans. */
bool shared_case_is_too_large(const struct loan_history *h, const char *reference);
/* Returns the account that typed this record on any loan of the suit's case, or NULL. */
const char *shared_case_author(const struct loan_history *h, const char *reference,
                               const char *record);

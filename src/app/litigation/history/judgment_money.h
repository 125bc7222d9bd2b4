/* The money that came in for a decided suit: repayments of its notes as a claim counts them, and
 * the transfers that staff have entered, each yuan once (litigation/judged/same_money.h). */
#pragma once
#include "app/litigation/history/loan_history.h"

#define COSTS_FROM_PAYER "对方直接付的费用" /* the way of a transfer that no court has made */

/* Sums are fen, and an absent text is "". */
struct received_money {
    struct date          on;
    int64_t              amount;
    const char          *way, *payer, *number /* of the transaction */, *record;
    bool                 is_transfer;
    /* Of a transfer: */
    bool                 has_scan;
    struct date          seized_on; /* the day of the seizure or of the auction's ruling */
    struct received_list booked;    /* the shares of repayments that are taken for the same money */
    /* Of a repayment: */
    int64_t              principal; /* what the books took from it */
    const char *apart; /* the record of the entry which says that it is no transfer's money */
};
/* The list as pages and the cache have it. A new array. */
json_t *received_list_encode(struct received_list list);

struct judged_loan {
    const struct loan_facts  *facts;
    const struct loan_answer *counted;
    struct name_list          notes; /* that are sued upon, as events name them; none: all */
    int32_t                   since; /* the first day that counts */
};
/* Sets `came_in` and `remitted` of a suit that has its entries. */
void    judgment_money_add(const struct judged_loan *loan, struct history_suit *suit,
                           struct pool *pool);
/* The fen that this entry of the loan repays on the sued notes; 0 for any other entry. */
int64_t judgment_money_repaid(const struct judged_loan *loan, const struct loan_entry *e);
/* The same for the fen that it waives (减免). */
int64_t judgment_money_waived(const struct judged_loan *loan, const struct loan_entry *e);
/* The fen of this money that the bank's books have. */
int64_t judgment_money_booked(const struct received_money *m);

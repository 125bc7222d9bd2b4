/* The money received for a decided suit: repayments in the bank's books, and transfers that staff
 * have entered by hand. A payment that appears in both counts once. */
#pragma once
#include "app/litigation/history/loan_history.h"

/* The stored kinds of transfer. */
#define MONEY_FROM_COURT "法院执行款"
#define PAID_IN_KIND     "以物抵债"
#define COSTS_FROM_PAYER "对方直接付的费用"

#define SAME_MONEY_ADVICE "请对照凭证，在该笔回款下选择是否为同一笔"

/* Whether the debt's sums allow for a payment (payment_places.h). Caches store these numbers. */
enum payment_place {
    PAYMENT_UNPLACED = 0, /* No list applies, so its day tells. */
    PAYMENT_IN_CLAIM = 1,
    PAYMENT_IN_PAPER = 2,
    PAYMENT_IN_BALANCE = 3,
    PAYMENT_AFTER_SUMS = 4,
    PAYMENT_DECLINED = 5, /* after the sums, although the judge found it no payment of this debt */
    PAYMENT_ASKED = 6
};

/* One sum that the bank has received: a repayment from its books, or a transfer that staff have
 * entered by hand. Amounts are in fen, and an absent text is "". */
struct received_payment {
    struct date                  on;
    int64_t                      amount;
    const char                  *channel, *payer, *transaction_no, *record;
    bool                         is_staff_entered_transfer;
    /* The fields down to measure_record are set only for a transfer. */
    bool                         has_scan;
    /* The day on which the court seized the money or confirmed the auction. */
    struct date                  seized_on;
    /* The repayments in the bank's books that duplicate this hand-entered transfer, wholly or in
     * part. */
    struct received_payment_list matching_repayments;
    /* Those about which the officer is asked, with their whole amounts (duplicate_payment.h). */
    struct received_payment_list doubtful_repayments;
    struct date                  booked_on; /* a matching repayment's earlier day */
    bool                         is_in_kind;
    const char                  *measure_record; /* the 以物抵债 for which this value was entered */
    /* The three fields below are set only for a repayment from the bank's books. */
    /* The fen of the repayment that the bank's books applied to principal. */
    int64_t                      principal;
    struct payment_target        target;
    /* The evidence number of the record in which staff declared that this repayment is not the same
     * money as any transfer; "" if there is no such record. */
    const char                  *not_duplicate_record;

    bool is_booked_elsewhere; /* The books gave this share to another loan of the case. */

    enum payment_place place;

    /* In a case with several loans, `amount` is this loan's share of divided_amount. The contract
     * is NULL unless the money was recorded on another loan (shared_case_money.h). */
    int64_t     divided_amount;
    const char *other_contract;
};
/* Returns the day from which the payment would reduce a debt whose sums run to `sums_day`. */
int32_t received_payment_day_after(const struct received_payment *m, int32_t sums_day);
/* Inserts the payment in date order, after all other payments of the same day. */
void    received_payment_list_insert(struct received_payment_list *list, struct received_payment m,
                                     struct memory_pool *pool);

/* Adds both lists to suit->received_payments, such that money which is in both counts once. */
void received_payment_list_merge(struct suit_in_history      *suit,
                                 struct received_payment_list transfers,
                                 struct received_payment_list repayments, struct memory_pool *pool);

/* These return the list as a new JSON array, for the web UI and for the cache. */
json_t                 *received_payment_list_encode(struct received_payment_list list);
json_t                 *received_payment_list_cache(struct received_payment_list list);
/* Reads one row of the cache, and borrows its texts. */
struct received_payment received_payment_restore(const json_t *row);

struct suit_repayment_filter {
    const struct loan_facts       *facts;
    const struct loan_calc_result *calculation;
    /* The identifiers of the loan notes that the suit claims. An empty list means all notes. */
    struct identifier_list         notes;
    /* Repayments count for the suit from this day on, in days since 1970. */
    int32_t                        since_day;
};
/* Sets a decided suit's received_payments and waived_fen. The suit must already
 * have the entries that staff made about its judgment. */
void suit_collect_received_money(const struct suit_repayment_filter *scope,
                                 struct suit_in_history *suit, struct memory_pool *pool);

/* Converts the repayment entry `e` to a received sum with its full amount, ignoring any overlap
 * with hand-entered transfers. The result's texts are allocated in the pool. */
struct received_payment received_payment_from_repayment(const struct suit_repayment_filter *scope,
                                                        const struct loan_entry            *e,
                                                        const struct suit_in_history       *suit,
                                                        struct memory_pool                 *pool);
/* Returns the amount in fen that the loan entry `e` repays on the loan notes that the suit claims.
 * Returns 0 if the entry is not such a repayment. */
int64_t                 fen_repaid_on_suit_notes(const struct suit_repayment_filter *scope,
                                                 const struct loan_entry            *e);
/* Returns the amount in fen that the loan entry `e` waives (减免) on the loan notes that the suit
 * claims. */
int64_t                 fen_waived_on_suit_notes(const struct suit_repayment_filter *scope,
                                                 const struct loan_entry            *e);
/* Returns how many fen of the received sum `m` appear as repayments in the bank's books. */
int64_t                 fen_of_payment_in_bank_books(const struct received_payment *m);
/* Whether the record is about a loan note that the suit claims. */
bool                    is_entry_for_claimed_loan_note(const struct suit_repayment_filter *scope,
                                                       const struct loan_entry            *e);

/* Finds payments that are reported twice. Staff enter a transfer of money from the court, and the
 * core banking system may report the same money as a repayment. That repayment may be days earlier
 * or weeks later, in parts, or reduced by costs.
 *
 * The two are matched by transaction number, by a person's answer, or by an equal amount from
 * SAME_DAYS_BEFORE days before the transfer to SAME_DAYS_AFTER days after it, to which parts of one
 * day may add up. An equal amount after those days, or another amount within them, is doubtful, and
 * both count. So is any such pair with different numbers, since a transfer's number is typed.
 * A booking that is known to come from a court is doubtful at any time after a transfer that has
 * none. Different payers mean different money, and so does money that the payer sent directly.
 * Amounts are fen, and days are counted since 1970. Pure. */
#pragma once
#include "base/bytes.h"

enum { SAME_DAYS_BEFORE = 7, SAME_DAYS_AFTER = 45, SAME_DAY_PARTS_MAX = 12 };

struct reported_payment {
    int32_t      day;
    int64_t      amount;
    struct bytes transaction_no; /* the transaction number; empty: none */
    struct bytes payer;          /* who paid; empty if unknown */
    bool is_sent_by_payer;   /* known to have come directly from the payer, not through a court */
    bool is_marked_separate; /* for a repayment: a person has said that it is no transfer at all */
    /* For a transfer of property: an equal amount is doubtful, and another one is other money. */
    bool is_in_kind;
    bool is_from_court; /* for a repayment: the core system says so */
    /* For a transfer: it has copied the number of the booking that it confirms. A core system may
     * use that number again, so it names only bookings within the days above. */
    bool confirms_booking;

    int64_t duplicate_amount; /* output: how much of the amount was reported twice */
    int64_t paired_amount;    /* output: the same with the doubtful amounts */
    int32_t booked_day; /* output, for a transfer: the day of its first match if earlier, or 0 */
};
enum payment_pairing { PAIR_UNASKED, PAIR_SAID_SAME, PAIR_SAID_APART, PAIR_DOUBTFUL };
struct reported_payments {
    struct reported_payment *transfers, *repayments; /* each sorted by day */
    size_t                   transfers_n, repayments_n;
    /* One item for each pair, at transfer * repayments_n + repayment. It has staff's answers, and
     * receives the doubts. */
    enum payment_pairing    *pairs;
    int64_t                 *shares; /* output, or NULL: the fen that each pair has in common */
};
/* Whether only the payer himself can send money through this channel of a repayment. */
bool duplicate_payment_is_direct_channel(const char *channel);
/* Fills in the outputs. The total received is then the transfers plus the part of each repayment
 * that is no duplicate. */
void duplicate_payments_find(const struct reported_payments *p);

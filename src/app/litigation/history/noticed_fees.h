/* The fee notices that staff have entered with a kind and a sum. No court reports the receipt of
 * these fees, so the bank's own payments settle them. This module does no I/O. */
#pragma once
#include "litigation/judged/fee_account.h"
#include "litigation/loan_event.h"

struct loan_history;
struct suit_in_history;

struct noticed_fee {
    enum fee_kind kind;
    struct date   on, until;   /* the day of receipt, and the last day if staff have stated one */
    int64_t       asked, rest; /* in fen */
    const char   *payment_code;
    const char   *record; /* not cached */
    /* The suit ended, or the bank waived the payment, before the court asked for a later fee. */
    bool          has_lapsed;
};
/* The state of a notice that is not listed here, because the court reports it or it has no sum. */
enum other_fee_notice { OTHER_NOTICE_NONE, OTHER_NOTICE_DUE, OTHER_NOTICE_PAID };
struct noticed_fees {
    struct {
        struct noticed_fee *all; /* oldest first */
        size_t              n;
    } notices;
    enum other_fee_notice other;         /* set only while a listed notice is open */
    const char           *other_code;    /* the code on the newest notice without a sum, or NULL */
    struct date           first_paid_on; /* of a listed fee for the first instance */
    int64_t               claimed;       /* the claim's total in fen, or 0 if unknown */
};

const char        *noticed_fee_label(enum fee_kind kind);
static inline bool noticed_fee_is_open(const struct noticed_fee *fee)
{
    return fee->rest > 0 && !fee->has_lapsed;
}
/* The stated last day, or else the end of the statutory period before any holiday extends it. */
struct date noticed_fee_last_day(const struct noticed_fee *fee);
/* Whether the fee is no longer asked for when the court asks for another one on `day`. */
bool        noticed_fee_lapses_by(const struct loan_history *h, const char *suit,
                                  const struct noticed_fee *fee, struct date day);

/* The fen for which the suit was filed, as last amended, or 0 if they are unknown. */
int64_t                   noticed_fees_claim_of_suit(const struct suit_in_history *suit);
/* The open notice with the earliest last day, or NULL. */
const struct noticed_fee *noticed_fees_most_urgent(const struct noticed_fees *fees);
/* The fen that are still to pay, and those that the first instance has asked for. */
int64_t                   noticed_fees_rest(const struct noticed_fees *fees);
int64_t                   noticed_fees_of_first_instance(const struct noticed_fees *fees);
bool noticed_fees_have_open(const struct noticed_fees *fees, enum fee_kind kind);

/* The steps of building a history follow. Call them in date order, with a day's notices first. */

/* Adds a notice. Its texts must live as long as the history. */
void noticed_fees_add(struct loan_history *h, struct suit_in_history *suit, struct noticed_fee fee);
/* Pays the open notices of one kind, and returns the fen that exceed them. */
int64_t           noticed_fees_pay(struct noticed_fees *fees, enum fee_kind kind, int64_t paid);
/* Whether the history's events have a notice that no payment or receipt has ended. */
bool              noticed_fees_have_other_open(const struct loan_history *h, const char *suit);
/* A payment without a sum cannot be held against a notice's. If it can only be meant for one
 * notice, that notice leaves the list, and this returns its event. Otherwise the event's kind is
 * EVENT_UNKNOWN. */
struct loan_event noticed_fees_release(const struct loan_history *h, struct suit_in_history *suit);
/* Call this last. Returns the event that gives the suit's one deadline for fees the earliest last
 * day of its open notices, or an event of the kind EVENT_UNKNOWN if none is needed. */
struct loan_event noticed_fees_finish(const struct loan_history *h, struct suit_in_history *suit);

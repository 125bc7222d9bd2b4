/* Applies the fee notices and payments that staff have entered to a suit, in date order and with
 * a day's notices first. court_fee_payments.h has the questions about the result. */
#pragma once
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "base/date.h"
#include "litigation/judged/fee_account.h"
#include "litigation/loan_event.h"

/* Applies a court fee payment that staff have entered to the suit. Returns true if the payment
 * satisfies the fee's deadline; the caller must then add it as an event. Otherwise it may be stored
 * in suit->fee_sent as unconfirmed. */
bool fee_payment_apply_to_suit(struct loan_history *h, const struct entered_court_fee_payment *p,
                               struct suit_in_history *suit);
/* Applies a payment to the open notices of its kind in suit->fee_noticed. Returns true if the
 * first instance has its whole fee now; the caller must then add the payment as an event. */
bool fee_payment_apply_to_notices(struct loan_history *h, struct entered_fee_sum paid,
                                  struct date on, struct suit_in_history *suit);

/* Applies a fee notice that staff have entered. The notice demands a new fee, so an earlier
 * unconfirmed payment no longer counts as paying the fee in full. */
void fee_notice_apply_to_suit(struct suit_in_history *suit);

/* Adds a notice. Its texts must live as long as the history. */
void noticed_fees_add(struct loan_history *h, struct suit_in_history *suit, struct noticed_fee fee);
/* Pays the open notices of one kind, and returns the fen that exceed them. */
int64_t noticed_fees_pay(struct noticed_fees *fees, enum fee_kind kind, int64_t paid);

/* A payment without a sum cannot be held against a notice's. If it can only be meant for one
 * notice, that notice leaves the list, and this returns its event. Otherwise the event's kind is
 * EVENT_UNKNOWN. */
struct loan_event noticed_fees_release(const struct loan_history *h, struct suit_in_history *suit);
/* Returns the event that gives the suit's one deadline for fees the earliest last day of its
 * open notices, or an event of the kind EVENT_UNKNOWN if none is needed. */
struct loan_event noticed_fees_finish(const struct loan_history *h, struct suit_in_history *suit);

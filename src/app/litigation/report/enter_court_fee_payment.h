/* Lets accounting staff enter that a court fee was paid or refunded. The entry is stored as a loan
 * event, the same one that an officer can enter or revoke. */
#pragma once
#include "app/litigation/deadline/enter_deadline_event.h"

struct court_fee_payment_or_refund {
    bool          is_refund;
    struct date   on;
    const char   *voucher_no, *suit;
    struct bytes  loan;              /* the loan's public ID */
    int64_t       displayed_due_fen; /* the amount shown to the user as due; 0 if none */
    const json_t *stated; /* may have the fields fee_kind, sum and rest of the event's form */
};
/* Records that a court fee was paid or refunded; the caller then has the record put on the chain.
 * On refusal, *why has a message. GZ_MISSING: the loan does not exist or is outside the user's
 * access scope. GZ_CONFLICT: nothing is outstanding, or the amount has changed. */
enum gz_err record_court_fee_payment_or_refund(const struct litigation_context          *l,
                                               const struct manual_record_context       *by,
                                               const struct court_fee_payment_or_refund *entry,
                                               struct buf                               *why);

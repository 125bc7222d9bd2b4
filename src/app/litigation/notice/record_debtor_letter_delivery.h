/* Records that a letter to a debtor was sent, and later whether it was delivered. Each step adds an
 * evidence record (kind loan.notice), which the caller must then have put on the chain. Only the
 * record of the delivery counts in debt calculations and complaints, so that no letter counts
 * twice.
 * On refusal, *why has a message. GZ_CONFLICT: the step was already recorded, or is out of order.
 * For other errors see stored_debtor_letters.h and enter_record_by_hand.h. */
#pragma once
#include "app/litigation/notice/stored_debtor_letters.h"

enum letter_channel { LETTER_BY_POST, LETTER_BY_MESSAGE, LETTER_BY_HAND };
enum { LETTER_TRACKING_MIN = 6, LETTER_TRACKING_MAX = 30 };

/* How and when a letter was sent. `on` must be between the letter's date and today. */
struct letter_dispatch_details {
    enum letter_channel channel;
    struct date         on;
    struct bytes        tracking; /* by post: the tracking number */
    struct bytes        phone;    /* by text message: the mobile number */
    struct bytes        receipt;  /* by hand: the receipt signed on delivery */
};
enum gz_err debtor_letter_record_dispatch(const struct debtor_letter_action_context *d,
                                          struct bytes                               number,
                                          const struct letter_dispatch_details *s, struct buf *why);

struct letter_delivery_outcome {
    enum letter_delivery_status state; /* arrived, refused or returned */
    struct date                 on;
    /* The delivery receipt as PDF, JPEG or PNG; required unless a delivery service reported the
     * delivery electronically. A copy is appended to the letter's PDF, because courts receive only
     * a record's first file. The record's second file is the receipt alone. */
    struct bytes                receipt;
};
enum gz_err debtor_letter_record_outcome(const struct debtor_letter_action_context *d,
                                         struct bytes                               number,
                                         const struct letter_delivery_outcome *o, struct buf *why);

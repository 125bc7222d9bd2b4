/* Derives the delivery state of a letter to a debtor from the loan.notice records that carry the
 * letter's number. Staff enter such records, or a delivery gateway sends them. */
#pragma once
#include <jansson.h>

#include "app/litigation/history/state/history.h"
#include "store/litigation/debtor_notice_letter_table.h"

#define NOTICE_RECORD_KIND "loan.notice"

/* The delivery state of a letter to a debtor. The record pointers are borrowed from the loan's
 * records, and are NULL if there is no such record. */
struct letter_delivery {
    enum letter_delivery_status  state;
    /* The day on which the letter reached its current state. */
    struct date                  since;
    const struct voucher_record *sending; /* the first record with the letter's number */
    /* The record that reports the letter delivered, refused or returned; NULL while in transit. */
    const struct voucher_record *outcome;
    /* A delivery report that has this letter's number but names another addressee or kind of
     * letter. It is ignored, so staff must enter the delivery by hand. */
    const struct voucher_record *unmatched_report;
};
struct letter_delivery letter_delivery_of(const struct loan_facts *f, const json_t *letter);
/* Returns the day on which a notice was delivered or refused, or else the record's own date. */
struct date            notice_delivery_or_record_date(const struct loan_facts     *f,
                                                      const struct voucher_record *r);
/* Returns the key of the party to whom the letter goes, or NULL. */
const char *letter_addressee_key(const struct loan_history *history, const json_t *letter);
/* Whether the letter's amounts or warning are outdated by a later event. Such events are a
 * repayment, a correction, a loan status such as paid off, a settlement, a judgment's orders, the
 * filing, end or decision of a suit, and a change in a repayment plan's state. So is a letter to
 * somebody who has been struck out. */
bool        letter_is_outdated(const struct loan_facts *f, const struct loan_history *history,
                               const json_t *letter);

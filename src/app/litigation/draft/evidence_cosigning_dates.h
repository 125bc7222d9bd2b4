/* Finds how soon after each event the bank's evidence was recorded and cosigned by the courts. A
 * court sees the same dates in the certificates. */
#pragma once
#include "app/loan/loan_facts_from_records.h"
#include "litigation/fixing.h"

/* Gets the date of record r's event and the date on which the courts cosigned r. For an exhibit
 * that was generated for the suit, the delay is taken from the records that the exhibit cites. */
enum gz_err evidence_event_and_cosigning_dates(const struct bank *bank, const struct loan_facts *f,
                                               const struct voucher_record *r, struct fixing *out);

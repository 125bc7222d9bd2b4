/* Finds how soon after each event the bank's evidence was recorded and cosigned by the courts. A
 * court sees the same dates in the certificates. */
#pragma once
#include "app/loan/loan_facts_from_records.h"
#include "litigation/fixing.h"

/* Gets the date of record r's event and the date on which the courts cosigned r. These show how
 * promptly the event was recorded. For a generated exhibit, that delay is measured on the exhibit's
 * source records. */
enum gz_err evidence_event_and_cosigning_dates(const struct bank *bank, const struct loan_facts *f,
                                               const struct voucher_record *r, struct fixing *out);

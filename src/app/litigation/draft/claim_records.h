/* Selects the records on which a claim rests, which its calculation exhibit cites. An exhibit is as
 * late as its latest record, so it must not cite a reminder or a month's balance that changes no
 * figure. A court repeats the calculation from the cited records. */
#pragma once
#include "app/loan/loan_claim_calculation.h"

/* Returns their number. `rows` has room for all of the loan's records. */
size_t claim_records_list(const struct loan_facts *f, const struct loan_claim *claim,
                          const struct voucher_record **rows);

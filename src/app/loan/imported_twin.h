/* An import and a source system may both report one contract, party, drawdown, plan or repayment,
 * in either order. Only one of such twins counts. docs/dev/case-import.md has the rules. They read
 * only fields that a court sees, so that it reaches the same sum. */
#pragma once
#include "document/voucher.h"

/* Sets `is_outranked`, `twin` and `renumbered_by` in all of a loan's records, whose corrections
 * must be linked. The pointers lead into `records`. GZ_MEMORY is the only error. */
enum gz_err imported_twin_mark_all(struct voucher_record *records, size_t n);

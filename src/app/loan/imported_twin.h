/* An import and a source system may both report one contract, party, drawdown, plan or repayment,
 * in either order. Only one of such twins counts, and the other supplies the fields that it lacks.
 * A record that staff have entered counts as pushed. The rules read only fields that a court sees,
 * so that it reaches the same sum. The pushed twin counts, unless a rule says otherwise:
 *
 * - Contracts have one borrower, and the pushed one was not signed after the imported one began.
 * - Parties have one role and one person. A record of collateral also needs the same thing.
 * - Drawdowns have one number, or else one day and amount. The note keeps its first number, because
 *   a suit may name it.
 * - Plans have one note. The pushed one counts once it has the first due day and all principal.
 * - Repayments have one note, day and total, and no two different numbers. If their parts are equal
 *   and neither is corrected, the earlier record counts, because a suit may cite it. */
#pragma once
#include "document/voucher.h"

/* Sets `is_outranked`, `twin` and `renumbered_by` in all of a loan's records, whose corrections
 * must be linked. The pointers lead into `records`. GZ_MEMORY is the only error. */
enum gz_err imported_twin_mark_all(struct voucher_record *records, size_t n);

/* Derives from a loan's records in which sheets it has stood (lacking_loan.h). */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"
#include "store/people/sheet_presence.h"

/* A balance as a record states it: of one note, or of an imported case. */
struct sheet_balance {
    int32_t day; /* 0: the record is no balance */
    bool    is_case, is_imported;
};
struct sheet_balance sheet_days_balance_of(const struct loan_facts     *f,
                                           const struct voucher_record *r);

/* Returns the note's newest balance if the next sheet should have the note too, or else NULL. */
const struct judged_balance *sheet_days_last_of_expected_note(
    const struct loan_history *h, const struct loan_note_in_history *note);

/* Sets the days and the kind of sheet. The days are 0 if no sheet has brought a balance. */
void        sheet_days_read(const struct loan_facts *f, struct sheet_presence *p);
/* Then adds the branch, and what the history says of the debt and the suits. The caller has set
 * loan_id, and is_listed if the loan is in default or sued. */
enum gz_err sheet_days_complete(const struct litigation_context *l, const struct loan_history *h,
                                struct sheet_presence *p);

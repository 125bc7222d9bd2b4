/* Details of a record whose contract or loan note number matches nothing recorded so far. Callers
 * must not hold the lock against encryption key changes. */
#pragma once
#include "app/bank.h"
#include "compliance/permission_table.h"
#include "store/evidence/stray.h"

struct unmatched_record_details {
    struct buf contract_no, note_no; /* note_no is set only for an unknown loan note. */
    /* The number that was probably meant. Empty if there is none or the user may not see it. */
    struct buf suggested_number;
};
void unmatched_record_details_fini(
    struct unmatched_record_details *n); /* Wipes and frees. Use with DEFER. */
/* Reads the numbers of a record that matches no contract or drawdown, and the number that was
 * probably meant. GZ_MISSING: the loan is outside the user's access scope or cannot be read. */
enum gz_err unmatched_record_details_read(const struct bank *bank, struct db *db,
                                          const struct permission_request    *who,
                                          const struct unmatched_loan_record *s,
                                          struct unmatched_record_details    *out);

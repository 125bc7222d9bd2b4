/* The numbers of a stray, for staff who reach its loan. Not inside the key gate. */
#pragma once
#include "app/bank.h"
#include "compliance/permission.h"
#include "store/evidence/stray.h"

struct stray_numbers {
    struct buf contract_no, note_no; /* the latter of STRAY_NOTE alone */
    struct buf likely; /* in place of the one that finds nothing; empty: none, or not his to see */
};
void        stray_numbers_fini(struct stray_numbers *n); /* for DEFER: wipes */
/* GZ_MISSING: he does not reach the loan, or it cannot be read. */
enum gz_err stray_numbers_read(const struct bank *bank, struct db *db, const struct permit *who,
                               const struct stray *s, struct stray_numbers *out);

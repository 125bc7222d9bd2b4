/* Issues a certificate for the court for each record of a sued loan. Records that affect the claim
 * disclose the fields that a court may see. Records that prove that no record is missing
 * (loan.tally) disclose all fields. All other records disclose none. */
#pragma once
#include "app/bank.h"
#include "store/evidence/record.h"

/* Whether the record is of a kind from which the claim is calculated, or corrects such a record,
 * directly or through other corrections. */
enum gz_err record_affects_claim(struct db *db, const struct record *r, bool *out);
/* Appends the record's certificate for the court. The caller must not hold the lock against
 * encryption key changes. GZ_BUSY: the record is not on the chain yet. GZ_CORRUPT: the certificate
 * does not verify. */
enum gz_err record_certificate_for_court_append(const struct bank *bank, struct db *db,
                                                const struct record *r, struct buf *out);

/* Issues the certificates by which a court receives all records of a sued loan. A record used in
 * calculating the claim discloses the fields that a court may see. A completeness marker (the
 * record that proves no record was dropped) discloses all fields. Other records disclose none. */
#pragma once
#include "app/bank.h"
#include "store/evidence/record.h"

/* Whether the record is of a kind from which the claim is calculated, or corrects such a record,
 * directly or through other corrections. */
enum gz_err record_affects_claim(struct db *db, const struct record *r, bool *out);
/* Appends the record's certificate for the court. The caller must not hold the lock against
 * encryption key changes. GZ_BUSY: the record is not published yet. GZ_CORRUPT: the certificate
 * does not verify. */
enum gz_err record_certificate_for_court_append(const struct bank *bank, struct db *db,
                                                const struct record *r, struct buf *out);

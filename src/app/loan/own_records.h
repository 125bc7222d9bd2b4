/* Which records of a loan one of its parties may see. Other people's papers, the bank's internal
 * states and everything that was made for a suit stay closed. */
#pragma once
#include "app/loan/loan_people.h"

bool        own_record_is_shown(const struct loan_facts *f, const struct loan_person *me,
                                const struct voucher_record *r);
/* Whether the certificate of such a record discloses this field. */
bool        own_record_shows_field(struct bytes kind, struct bytes field);
/* Appends that certificate. GZ_BUSY: the record is not published yet. */
enum gz_err own_record_certificate(const struct bank *bank, struct db *db, struct bytes id,
                                   struct buf *out);

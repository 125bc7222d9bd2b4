/* Decides which of a loan's records one of its parties may see. Other people's documents, the
 * bank's internal statuses and everything made for a suit stay hidden. */
#pragma once
#include "app/loan/loan_party_roles.h"

bool        party_may_see_record(const struct loan_facts *f, const struct person_role_in_loan *me,
                                 const struct voucher_record *r);
/* Returns whether the certificate that a party receives discloses this field. */
bool        party_may_see_record_field(struct bytes record_kind, struct bytes field);
/* Appends a record's certificate for a party. GZ_BUSY: the record is not on the chain yet. */
enum gz_err issue_record_certificate_for_party(const struct bank *bank, struct db *db,
                                               struct bytes record_id, struct buf *out);

/* Finds the record whose first file shows a party's identity document or business licence. */
#pragma once
#include "app/litigation/collected/match_scan_to_party.h"

/* Sets *out to the record with the paper that bears `number`, or to NULL. A scan of the paper is
 * preferred to the file in the party's own record, because a court can compare what was read from
 * a scan with the complaint. */
enum gz_err identity_paper_find(struct db *db, const struct loan_facts *f,
                                enum identity_document_owner_kind owner, struct bytes number,
                                const struct voucher_record **out);

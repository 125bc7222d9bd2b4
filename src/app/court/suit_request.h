/* What a filer asks of a registered suit and a judge grants or refuses, such as its withdrawal: it
 * is `received` until he has ruled. */
#pragma once
#include "app/court/filing_status.h"

/* Does a filing of this kind about this suit wait for a ruling? */
bool        suit_request_waits(const struct filing_row *suit, struct bytes kind);
/* In a transaction: the judge has granted or refused this request, and its suit says so. Of the
 * ruling count at, text and files, all borrowed. GZ_CONFLICT: the suit has ended otherwise. */
enum gz_err suit_request_rule(struct db *db, const struct filing_row *request,
                              const struct docket_entry *ruling);
/* In a transaction: the judge has let this suit be withdrawn, and so grants what asks for that. */
enum gz_err suit_withdrawal_grant(struct db *db, const struct filing_row *suit,
                                  const struct docket_entry *ruling);
/* In a transaction: requests that wait go with their suit to the court that has it now. */
enum gz_err suit_requests_follow(struct db *db, const struct filing_row *suit,
                                 const struct docket_entry *transfer);

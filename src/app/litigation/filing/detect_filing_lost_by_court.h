/* Asks the court whether it still has a filing for which the bank holds a receipt. A court that was
 * restored from a backup may lack the filing, or a part of its docket. */
#pragma once
#include "app/litigation/filing/court_client.h"
#include "app/litigation/litigation_context.h"
#include "store/litigation/filing.h"
#include "store/people/user_account.h"

/* Asks the court for the status of filing f. If the court lacks the filing or reports an older
 * status than the bank has, staff get a task about a lost filing. Read f from the database first,
 * and call this outside a transaction. */
enum gz_err filing_ask_court_if_lost(struct court_client *c, struct db *db, const struct filing *f,
                                     struct court_answer *answer);
/* Asks the court about each of the suit's API filings, and resubmits those that the court has lost.
 * Call this after suit_submit_to_court has refused the suit, with that refusal's message still in
 * *why. GZ_CONFLICT: nothing was resubmitted; *why explains. */
enum gz_err suit_refile_if_court_lost_it(const struct litigation_context *l,
                                         const struct court *court, const struct account *by,
                                         struct bytes reference, struct buf *why);

/* Forwards a defendant's paper to the plaintiff as a docket entry. A status holds no personal data,
 * so his own words travel only in the entry's files (docs/api/filing.md). */
#pragma once
#include "app/court/party/party_case.h"

/* In a transaction. */
enum gz_err party_forward(struct party_case *c, int place, const struct submitted_paper *p);
/* Sends the certificates that were not ready when their evidence was forwarded, and are now. One
 * that fails does not hold up the others. */
enum gz_err party_certificates_send(const struct court *court, struct db *db);
/* In a transaction: enters in the docket that the judge has extended his period for answering. */
enum gz_err party_enter_extension(struct party_case *c, int place, struct date until);

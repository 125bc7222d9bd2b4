/* Forwards a defendant's paper to the plaintiff as a docket entry. A status holds no personal data,
 * so his own words travel only in the entry's files (docs/api/filing.md). */
#pragma once
#include "app/court/party/party_case.h"

/* In a transaction. */
enum gz_err party_forward(struct party_case *c, int place, const struct submitted_paper *p);

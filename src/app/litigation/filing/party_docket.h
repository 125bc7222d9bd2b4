/* The docket as a defendant's pages read it: the court's entries, completed by the steps that staff
 * have entered and that govern in the loan's history. */
#pragma once
#include "app/litigation/history/loan_history.h"
#include "app/litigation/suit/held_suit.h"

/* Changes the entries that count in held's docket. The bank's own application for enforcement is
 * never added, because it would warn the defendant. Nor is a service that the court denies in
 * `told`, its newest docket with the strikes. */
enum gz_err party_docket_complete(struct held_suit *held, const struct docket *told,
                                  const struct loan_history *history);

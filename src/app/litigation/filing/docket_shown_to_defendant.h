/* Builds the docket that a defendant's pages use: the court's entries, plus the steps that bank
 * staff have entered manually and that count in the loan's history. */
#pragma once
#include "app/litigation/history/loan_history.h"
#include "app/litigation/suit/suit_as_filed.h"

/* Adds the steps that staff have entered to the suit's docket. The bank's own application for
 * enforcement is never added, because it would warn the defendant. A service of documents is not
 * added if `court_docket`, the court's newest docket including struck-out entries, contradicts
 * it. */
enum gz_err defendant_docket_add_staff_entries(struct suit_as_filed      *suit,
                                               const struct docket       *court_docket,
                                               const struct loan_history *history);

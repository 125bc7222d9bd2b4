/* Builds the docket that a defendant's pages use: the court's entries, plus the steps that bank
 * staff have entered manually and that count in the loan's history. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/suit/suit_as_filed.h"

/* Adds the procedural steps that staff have entered to the docket that a defendant sees. The bank's
 * application for enforcement is left out, because it would warn the defendant. A service of
 * documents is left out if the court's own docket contradicts it. `court_docket` must include
 * struck-out entries. */
enum gz_err defendant_docket_add_staff_entries(struct suit_as_filed      *suit,
                                               const struct docket       *court_docket,
                                               const struct loan_history *history);

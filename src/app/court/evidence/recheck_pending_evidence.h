/* Rechecks evidence that was submitted before the court's copy of the chain had caught up with
 * it. */
#pragma once
#include "app/court/court_platform_context.h"

/* Goes once through all filings with pending evidence. Items that can now be verified get their
 * result and a new report. An error in one filing is logged and does not stop the others. */
enum gz_err pending_evidence_recheck_all(const struct court *c, struct db *db);

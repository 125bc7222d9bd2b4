/* Stores the verification report on a filing's evidence: as a document of the case that both sides
 * can read, as a record on the chain, and as a docket entry. */
#pragma once
#include "app/court/evidence/evidence_verification_report.h"

/* Writes and stores the verification report, adds its docket entry to `status`, and stores the
 * filing `filed`. Does nothing if the filing has no evidence. Call inside a transaction. */
enum gz_err verification_report_store(const struct court *c, struct db *db,
                                      const struct court_filer                  *filer,
                                      const struct evidence_results_with_report *e,
                                      struct filing_row *filed, json_t *status);

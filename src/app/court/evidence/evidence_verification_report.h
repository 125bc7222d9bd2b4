/* Writes the verification report (核验报告) on a filing's evidence. It lists each factor checked
 * and what is not proved. Both sides get the same text, which is also recorded on the chain. */
#pragma once
#include "app/court/evidence/evidence_item_check.h"
#include "litigation/court_filing_json.h"
#include "store/court/filing_row.h"

struct evidence_results_with_report {
    const json_t *results; /* each evidence item's verification result, in the API's format */
    struct bytes  report;  /* the report's text on each evidence item */
};
/* Returns the worst verification result among the items of evidence. */
enum evidence_verification_result worst_evidence_result(
    const struct evidence_results_with_report *e);

/* Appends a sentence on how many evidence items are unaltered. If some were recorded late,
 * `separator` and a second sentence follow. */
enum gz_err evidence_report_append_summary(const json_t *results, const char *separator,
                                           struct buf *out);
/* Appends the verification report's section on one item of evidence. */
enum gz_err evidence_report_add_item(const struct filing_evidence *item, const struct upload *file,
                                     const struct verified_evidence_item *found, struct buf *out);
/* Appends the whole evidence verification report, which begins with a summary for the judge. */
enum gz_err evidence_report_write(const struct court *c, const struct filing_row *filed,
                                  struct time at, const struct evidence_results_with_report *e,
                                  struct buf *out);

/* The report on a filing's evidence (核验报告), factor by factor, with what is not proved: the same
 * text for both sides, and on the chain. */
#pragma once
#include "app/court/evidence/checked_item.h"
#include "litigation/filing.h"
#include "store/court/filing_row.h"

struct checked_evidence {
    const json_t *results; /* of the items, as the interface has them */
    struct bytes  report;  /* on each, for people */
};
/* The worst of the results. */
enum gate_result checked_evidence_worst(const struct checked_evidence *e);

/* Appends a sentence on how many items are unaltered. If some were recorded late, `between` and a
 * second sentence follow. */
enum gz_err gate_report_add_verdict(const json_t *results, const char *between, struct buf *out);
/* Appends what was found of one item. */
enum gz_err gate_report_add(const struct filing_evidence *item, const struct upload *file,
                            const struct checked_item *found, struct buf *out);
/* Appends the whole report, which begins with what a judge has to know of it. */
enum gz_err gate_report_write(const struct court *c, const struct filing_row *filed, struct time at,
                              const struct checked_evidence *e, struct buf *out);

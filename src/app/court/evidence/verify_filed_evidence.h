/* Verifies a filing's evidence and returns the values that its certificates disclose, for comparing
 * with the complaint. Every certificate is verified again against the court's copy of the chain, so
 * use this for a single filing and not for a list. */
#pragma once
#include "app/court/filing_content.h"

/* Verifies each item of evidence of the filing `f`; `filing` is its content with all supplements.
 * *out is a new array with one object per item:
 * {"number","result","id","fixing","kind","kind_label","seq","fields":{name: text},"records"}
 * - "fixing": the delay between the event and its recording on the chain.
 * - "kind", "fields": only if the result is `matches` or `late`. Corrections are not applied.
 * - "original_fixed": only for an altered file; the date on which the genuine file was recorded.
 * - "records": the bank records that the item cites, complete if fixing.basis.checked is set:
 * {"result","id","happened","fixed","kind","kind_label","seq","corrects","is_corrected","fields"}
 */
enum gz_err filed_evidence_verify(const struct court_staff_context *d, const struct filing_row *f,
                                  const struct filing_content *filing, json_t **out);

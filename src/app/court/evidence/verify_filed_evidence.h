/* Verifies a filing's evidence and returns the values that its certificates disclose, for comparing
 * with the complaint. Every certificate is verified again against the court's copy of the chain, so
 * use this for a single filing and not for a list. */
#pragma once
#include "app/court/filing_content.h"

/* `filing` is f's filing with its supplements. *out is a new array with one object per item:
 * {"number","result","id","fixing","kind","kind_label","seq","fields":{name: text},"records"}
 * "fixing" is the recording delay. "records" lists the records that an exhibit cites, each as:
 * {"result","id","happened","fixed","kind","kind_label","seq","corrects","is_corrected","fields"}
 * Kind and fields are present only if the result is `matches` or `late`. Fields are uncorrected; a
 * correction is a separate record. "records" is known to be complete only if fixing.basis.checked
 * is set. An altered file has "original_fixed", the date on which the genuine file was recorded. */
enum gz_err filed_evidence_verify(const struct court_staff_context *d, const struct filing_row *f,
                                  const struct filing_content *filing, json_t **out);

/* What the court has verified of a filing's evidence, with the values that the certificates
 * disclose: what a complaint can be compared with. Every certificate is checked anew against the
 * court's own copy of the chain, so this is for one filing that is looked at, not for a list. */
#pragma once
#include "app/court/filed_line.h"

/* line: of f, with its supplements. *out, a new reference: for each item of its evidence
 *   {"number","result","id","fixing","kind","kind_label","seq","fields":{name: text},"records":[…]}
 * with each record as
 *   {"result","id","happened","fixed","kind","kind_label","seq","corrects","is_corrected",
 *    "fields"}.
 * Kind and fields are there only where the result is matches or late. Fields are as recorded: a
 * correction is a record of its own. Records are those that the paper cites, and all of them, only
 * where fixing.basis.checked. A file that differs has "original_fixed": the right one's day. */
enum gz_err filed_evidence_read(const struct court_desk *d, const struct filing_row *f,
                                const struct filed_line *line, json_t **out);

/* The outcome of holding an operative part against its paper, as JSON (`PaperOutcome`). The court's
 * file, the bank's record and the pages have the same object. */
#pragma once
#include <jansson.h>

#include "litigation/judged/operative_part.h"

/* Returns a new object. Each remark also has a whole sentence for people, which is not decoded. */
json_t *paper_outcome_encode(struct paper_outcome outcome);
/* `json` may be NULL. All texts are copied into the pool. Returns false if it is invalid. */
bool paper_outcome_decode(const json_t *json, struct memory_pool *pool, struct paper_outcome *out);
/* Returns 与文书主文一致, 已人工核对 or 未经比对, also for a part of an older release. */
const char *paper_outcome_label(const struct operative_part *p);
/* Appends the remark as a whole sentence. */
enum gz_err paper_outcome_add_remark(const struct paper_remark *remark, struct buf *out);

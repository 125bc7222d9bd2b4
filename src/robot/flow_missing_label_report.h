/* Reports the field and button labels that a robot expected but a page lacks, the labels that the
 * page has instead, and which synonym to add. Labels that may be a person's name are left out. */
#pragma once
#include "robot/flow_runner_internal.h"

/* Call this when a step has failed to find an element. Adds to *why what the page shows instead. */
enum gz_err flow_explain_missing_label_failure(struct flow_runner *p, const struct flow_action *a,
                                               struct buf *why);
/* Records the fields that a step did not find on the page. Call this when the step continues
 * without them. */
enum gz_err flow_record_missing_labels(struct flow_runner *p, const struct flow_action *a);
/* Discards the "label not found" reports left by an earlier failed attempt. Call this before each
 * step of a robot script. */
void        flow_clear_old_missing_label_reports(struct flow_runner *p);

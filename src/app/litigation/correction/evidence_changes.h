/* Finds the files that a suit would no longer have as evidence, and those that it would gain. */
#pragma once
#include "app/litigation/correction/loan_snapshot_diff.h"
#include "app/litigation/litigation_context.h"

/* The court can be given further evidence at any time, so only a scan that has proved wrong
 * outdates a suit that it has. */
enum evidence_changes_wanted { EVIDENCE_ANY_CHANGE, EVIDENCE_WITHDRAWN_SCANS };

/* Both append one row of differences for each kind of evidence that is concerned. */
enum gz_err evidence_changes_find(const struct litigation_context *l,
                                  const struct loan_snapshot *then, const struct loan_snapshot *now,
                                  enum evidence_changes_wanted wanted, json_t *rows);
/* An earlier release may have drafted with a scan that now needs a person's look. */
enum gz_err evidence_changes_find_unchecked(const struct loan_facts *f, const json_t *draft,
                                            json_t *rows);

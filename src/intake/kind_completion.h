/* Adds fields from newer releases to a bank's record types (kinds), in memory. The bank's
 * definition files date from its installation, so its new records would otherwise never get those
 * fields (docs/reference/kinds.md). */
#pragma once
#include "intake/kind_file.h"

/* Adds to the bank's record type `k` the fields and allowed values that only its built-in version
 * `known` has. Valid records stay valid. Existing fields keep their order, which duplicate
 * detection relies on. `k` must be valid, and `known` must outlive it. */
enum gz_err kind_complete(struct kind_file *k, const struct kind *known);

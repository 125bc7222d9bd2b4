/* Adds newer built-in fields to the record types (kinds) that an installation has loaded. The
 * types' definition files were written at installation, so they lack the fields that later releases
 * added (docs/reference/kinds.md). Without this in-memory upgrade, new records would lack those
 * fields permanently. */
#pragma once
#include "intake/kind_file.h"

/* Adds to the record type `k`, which the bank configured, the fields and allowed values that only
 * its built-in version `known` has. Every record that `k` accepted stays valid. The existing fields
 * keep their order, because duplicate detection depends on it. `k` must be usable, and `known` must
 * outlive it. */
enum gz_err kind_complete(struct kind_file *k, const struct kind *known);

/* A filing's state in words for staff. */
#pragma once
#include "store/litigation/filing.h"

/* *out is static. 法院已收 needs the court's receipt, which is kept only once it is verified, or on
 * a site that its list has shown the filing, and once. */
enum gz_err filing_label(struct db *db, const struct filing *f, const char **out);

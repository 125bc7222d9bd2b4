/* The label that staff see for a filing's state. */
#pragma once
#include "store/litigation/filing.h"

/* Sets *out to the static label of the filing's state. The label "received by the court" needs
 * proof: a verified receipt, or a court website that listed the filing exactly once. Without proof,
 * the label asks staff to check the website. */
enum gz_err filing_display_state(struct db *db, const struct filing *f, const char **out);

/* Packs the draft judgments of many similar cases that are heard together into one ZIP. */
#pragma once
#include "app/court/desk/cases_heard_together.h"

/* Appends a ZIP of the cases' draft judgments. A text file in the ZIP names each case that has no
 * draft, and says why. GZ_CONFLICT: no case has a draft, and *why holds those reasons. */
enum gz_err judgment_drafts_write_zip(const struct court_staff_context  *d,
                                      const struct cases_heard_together *s, struct buf *out,
                                      struct buf *why);

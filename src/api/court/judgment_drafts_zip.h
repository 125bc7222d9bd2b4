/* Packs the draft judgments of many similar cases that are heard together into one ZIP. */
#pragma once
#include "app/court/desk/cases_heard_together.h"
#include "app/court/desk/judgment_signing.h"

/* Appends a ZIP of the cases' draft judgments. A text file in the ZIP names each case that has no
 * draft, and says why. GZ_CONFLICT: no case has a draft, and *why holds those reasons. With
 * `signing`, which may be NULL, the drafts without a gap are final texts, and a second text file
 * names the others. */
enum gz_err judgment_drafts_write_zip(const struct court_staff_context  *d,
                                      const struct cases_heard_together *s,
                                      const struct judgment_signing *signing, struct buf *out,
                                      struct buf *why);

/* Checks whether a follow-up filing, such as an appeal, has missed its deadline. The platform
 * accepts it anyway: the staff UI shows a warning, and the judge decides. Uses neither the clock
 * nor the database. */
#pragma once
#include "app/court/filing_content.h"

/* Returns a warning for the judge, as a new JSON string, if a follow-up filing such as an appeal
 * was late; otherwise NULL. `content` is needed only to check requests to extend an asset freeze,
 * and may be NULL. */
json_t                    *late_filing_warning_json(const struct court_case_progress *c,
                                                    const struct filing_row          *request,
                                                    const struct filing_content      *content);
/* Returns the last docket entry that froze or released this asset, or NULL. */
const struct docket_entry *last_freeze_entry_of_asset(const struct court_case_progress *c,
                                                      const struct asset_to_freeze     *asset);

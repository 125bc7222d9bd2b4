/* Checks whether a follow-up filing, such as an appeal, has missed its deadline. The platform
 * accepts it anyway: the staff UI shows a warning, and the judge decides. Uses neither the clock
 * nor the database. */
#pragma once
#include "app/court/filing_content.h"

/* Returns a warning for the judge, as a new JSON string, if the request was filed late; otherwise
 * NULL. `content` is the request's decoded filing; if it is NULL, renewals of a freeze are not
 * checked. */
json_t                    *late_filing_warning_json(const struct court_case_progress *c,
                                                    const struct filing_row          *request,
                                                    const struct filing_content      *content);
/* Returns the last docket entry that froze or released this asset, or NULL. */
const struct docket_entry *last_freeze_entry_of_asset(const struct court_case_progress *c,
                                                      const struct asset_to_freeze     *asset);

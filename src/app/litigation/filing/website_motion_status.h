/* Tracks a motion that a robot filed on a court's website. What the website reports is stored in
 * the motion's status and its suit's docket, in the format of the courts' API. Deadlines are then
 * calculated as for a motion filed through the API. All functions use the caller's transaction. */
#pragma once
#include "app/litigation/filing/website_filing_status.h"

/* Returns true if the filing is neither a suit nor a supplement. */
bool        website_filing_is_motion(const struct filing *f);
/* Loads the website data, such as the receipt number, of the suit that the motion belongs to. */
enum gz_err website_motion_load_suit_filing(struct db *db, const struct filing *motion,
                                            struct website_filing_row *out);
/* Notes in the suit's docket that the website has received the motion. */
enum gz_err website_motion_mark_received(struct db *db, const struct filing *motion,
                                         struct time now);
/* Applies the court's decision on a motion from `listed_motions`, the website's list of the suit's
 * motions with their serial numbers (申请流水号) and results (申请结果). Once the motion is
 * decided, s->next_poll_ms is set to 0, which ends the polling. GZ_MISSING: the motion is not
 * listed, or its result is not recognised. */
enum gz_err website_motion_apply_court_ruling(struct db *db, struct filing *motion,
                                              struct website_filing_row *s,
                                              const json_t *listed_motions, struct time now);

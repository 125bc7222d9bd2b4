/* A motion on a court's site (flows/court-application.yaml). What the site says of it goes into its
 * own status and into its suit's docket, as the courts' platform would have entered it, so that the
 * same entries end the bank's last days. All in the caller's transaction. */
#pragma once
#include "app/litigation/filing/site_status.h"

/* Neither a suit nor a supplement. */
bool        site_is_motion(const struct filing *f);
/* How the site knows the suit that a motion is about. */
enum gz_err site_motion_suit(struct db *db, const struct filing *f, struct site_filing *out);
/* The site has taken it: its suit's docket says so. */
enum gz_err site_motion_received(struct db *db, const struct filing *f, struct time now);
/* rows: all that the site lists under the suit, with 申请流水号 and 申请结果. Once it is decided,
 * s->look_ms is 0. GZ_MISSING: it is not listed, or in words that are not known. */
enum gz_err site_motion_look(struct db *db, struct filing *f, struct site_filing *s,
                             const json_t *rows, struct time now);

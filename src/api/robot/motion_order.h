/* What robots are given for a motion about a suit on a court's site. The two functions are those of
 * struct motion_robots; office: a struct robot_office, whose own db is not used. */
#pragma once
#include "app/litigation/filing/file_suit.h"

/* GZ_MISSING: the bank has no flows for that on this site. Else as robot_check_permission. */
enum gz_err motion_order_check(void *office, struct db *db, const char *system, const char *kind,
                               struct buf *why);
enum gz_err motion_order_add(void *office, struct db *db, const struct site_order *order,
                             int64_t *task);

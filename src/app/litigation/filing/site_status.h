/* The status of a filing on a court's site, which we write ourselves in the form that a court with
 * an interface gives it. All in the caller's transaction. */
#pragma once
#include <jansson.h>

#include "base/time.h"
#include "store/litigation/filing.h"
#include "store/litigation/site_filing.h"

/* As it is, to be changed. A new reference; NULL: it cannot be read. */
json_t     *site_status_of(const struct filing *f, const struct site_filing *s, struct time now);
enum gz_err site_status_add(json_t *status, const char *by, const char *code, const char *text,
                            struct time now);
/* It goes into the filing as newer than the one before, and tells people. */
enum gz_err site_status_take(struct db *db, struct filing *f, json_t *status);

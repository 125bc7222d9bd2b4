/* Maintains the status of a filing made through a court's website. The bank composes that status
 * itself, in the format that the courts' API returns. All functions use the caller's
 * transaction. */
#pragma once
#include <jansson.h>

#include "base/time.h"
#include "store/litigation/filing.h"
#include "store/litigation/website_filing.h"

/* Returns the filing's current status for modification, as a new reference, or NULL if it is
 * unreadable. */
json_t     *website_filing_status_json(const struct filing *f, const struct website_filing_row *s,
                                       struct time now);
enum gz_err website_status_add_docket_entry(json_t *status, const char *author, const char *code,
                                            const char *text, struct time now);
/* Stores `status` as the next version of the filing's status, and creates any staff tasks that the
 * new status requires. */
enum gz_err website_filing_status_store(struct db *db, struct filing *f, json_t *status);

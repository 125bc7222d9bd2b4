/* Reads one suit and its progress directly from the database, without the cached list of suits. */
#pragma once
#include "app/litigation/lists/suit_list_cache.h"
#include "app/litigation/lists/suit_court_status.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/filing/suit_gate.h"

/* The user who wants to read suits, with the database and caches needed for that. Only suits in the
 * user's access scope are visible. */
struct suit_access_context {
    const struct litigation_context *l;
    struct suit_list_cache          *suit_cache;
    const struct account            *who;
    const struct permission_request *permit;
};

struct suit_with_status {
    const struct suit *suit;
    struct loaded_suit loaded;
    struct suit_status status;
    json_t            *summary; /* The suit's summary for lists, from suit_copy_summary_fields. */
    struct money       amount_in_dispute;
    /* It is read only while the suit's documents can still be approved or filed. */
    struct suit_gate   gate;
};
void        suit_with_status_fini(struct suit_with_status *c);
/* Loads the status and summary of c->suit, which the caller sets. GZ_ERASED: the loan's data were
 * destroyed. GZ_MISSING: the suit is outside the viewer's access scope. */
enum gz_err suit_with_status_load(const struct suit_access_context *v, struct suit_with_status *c);
/* Adds to the JSON the suit's details that are too slow to compute for lists: the loan's changes
 * since drafting, and any court request for missing material with the bank's response. */
enum gz_err suit_add_loan_changes_and_court_requests(const struct litigation_context *l,
                                                     struct suit_with_status *c, json_t *to);

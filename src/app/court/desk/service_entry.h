/* Turns what staff or the case system say about a service into its docket entry, and shows a
 * party's publication to staff (litigation/case/service.h). */
#pragma once
#include "app/court/filing_status.h"
#include "litigation/case/service.h"

/* Completes a service or an absence that staff enter, and leaves other entries alone. `fields` are
 * the entry's. A publication whose period still runs becomes a DOCKET_PUBLISHED entry.
 * GZ_MALFORMED, with *why: a day does not fit the paper or the period. */
enum gz_err service_entry_complete_typed(const struct docket *d, struct docket_entry_draft *entry,
                                         json_t *fields, struct buf *why);
/* The same for a report of the case system, which cannot be refused. */
enum gz_err service_entry_complete_reported(const struct docket       *d,
                                            struct docket_entry_draft *entry, json_t *fields);

/* Returns the party's open publication for a service with this code as a new Publication, or NULL.
 */
json_t *service_entry_publication_json(const struct docket *d, enum docket_entry_code code,
                                       int party_number);
/* Whether the complaint reached the party, or is to reach him, by publication. */
bool    service_entry_was_published(const struct docket *d, int party_number);

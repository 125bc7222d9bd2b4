/* Tracks court documents that the case system announced but failed to deliver. Such a document no
 * longer counts as missing once it arrives in another way, or its docket entry is struck out. */
#pragma once
#include "app/court/filing/decoded_suit.h"
#include "store/court/court_documents_to_fetch.h"

#define ACCEPTANCE_NOTICE_NAME "受理案件通知书.pdf"

/* Whether the undelivered document is the acceptance notice, for which clerks have a separate list
 * (pending_acceptance_notices.h). */
bool missing_document_is_acceptance_notice(const struct unfetched_document *p);
/* Returns the docket entry to which the undelivered document belongs, or NULL if there is none or
 * it was struck. */
const struct docket_entry *docket_entry_of_missing_document(const struct docket             *d,
                                                            const struct unfetched_document *p);

/* Sets *is_missing to whether a document that the case system failed to deliver is still
 * missing. */
enum gz_err court_document_is_still_missing(const struct decoded_suit       *c,
                                            const struct unfetched_document *p, bool *is_missing);
/* Advances *p, which starts as {0}, to the next missing document that a clerk should upload. Skips
 * the acceptance notice. GZ_MISSING: none is left. */
enum gz_err next_missing_case_document(const struct decoded_suit *c, struct unfetched_document *p);

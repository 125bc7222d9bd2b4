/* The details of one suit on the bank's page of filed suits: its problems, documents and available
 * actions (data/api/pages/bank/filings.json). */
#pragma once
#include "api/litigation/lists/suit_with_status.h"
#include "store/litigation/court_document.h"

/* Builds the details of one case as a new JSON object. GZ_MISSING: the case does not exist or is
 * outside the caller's access scope. */
enum gz_err filed_suit_detail_json(const struct suit_access_context *v, struct bytes reference,
                                   json_t **out, struct buf *why);
/* Appends a filing's document to `content` and sets `name`. Number 0 is the court's receipt; the
 * documents that the court issued count from 1. GZ_MISSING: there is no such document. */
enum gz_err filed_suit_read_court_document(const struct suit_access_context *v, struct bytes filing,
                                           uint64_t number, char name[COURT_PAPER_NAME_MAX + 1],
                                           struct buf *content);
/* Appends the motion to withdraw the suit, as a PDF. `reason` is "paid", "settled" or "other". */
enum gz_err withdrawal_motion_pdf(const struct suit_access_context *v, struct bytes reference,
                                  struct bytes reason, struct buf *content, struct buf *why);

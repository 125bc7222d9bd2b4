/* The API of the bank's page that tracks filed suits and their batches
 * (data/api/pages/bank/filings.json). */
#pragma once
#include "api/litigation/suit_list_page.h"
#include "api/streamed_upload.h"

/* A polling page sends the version tag (a hash, like an ETag) of the response that it shows, as the
 * query parameter `since`. page_request_is_polling_for_changes returns whether the request has such
 * a tag, and page_client_has_current_version whether the tag equals the given one. */
bool        page_request_is_polling_for_changes(const struct page_call *call);
bool        page_client_has_current_version(const struct page_call *call, struct hash version_tag);
/* Sends the JSON in the reply's body with the version tag `version_tag`, which works like an ETag.
 * Sends 204 instead if the polling page already has that version. */
enum gz_err page_reply_if_changed(const struct page_call *call, struct hash version_tag);

/* All these handlers take a struct litigation_pages_context * as ctx. */
extern const struct page_route               filing_batch_routes[];
extern const size_t                          filing_batch_routes_n;
/* Uploads of a signed motion to withdraw or amend the suit that the query's `reference` names. */
extern const struct streamed_upload_endpoint withdrawal_upload, amendment_upload;

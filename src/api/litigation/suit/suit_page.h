/* The API of the bank's page for one suit (data/api/pages/bank/suit.json). ID is the suit's
 * reference, or the ID of a loan without a suit.
 *
 * GET suits/ID: the suit's content, problems and history, and the user's actions
 * GET suits/ID/papers: the content of all documents, with the sources of their figures
 * GET suits/ID/papers/NAME: one document as a PDF, or complaint.docx
 * POST suits/ID/archive: all documents and evidence as a ZIP
 * POST suits/ID/package {"file_mb"}: the ZIP for filing by hand (upload_package.h)
 * GET suits/ID/evidence/RECORD: an original file of the loan
 * GET suits/ID/facts: the facts that can be corrected (suit_facts_correction_page.h)
 * POST suits/ID/events: corrects one of them
 * POST suits/ID/verify: verifies the evidence again
 * POST suits/ID/draft {"answers","decisions"}: drafts again, with the staff's answers
 * POST suits/ID/answers: responds to a problem that holds up the draft (now.json)
 * POST suits/ID/review {"act","version","confirm","reason"}
 * POST suits/ID/check: has the court validate the suit without filing it */
#pragma once
#include "api/litigation/suit_commands.h"
#include "api/page_site.h"

/* The handlers of these routes take a struct case_site * as ctx. */
extern const struct page_route suit_page_routes[];
extern const size_t            suit_page_routes_n;

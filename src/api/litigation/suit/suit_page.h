/* What the bank's page of one suit asks: data/api/pages/bank/suit.json. ID is the suit's reference,
 * or of a loan without a suit the id under which the list has it.
 *
 *   GET  suits/ID                 what it says, what it lacks, how it came about, what he may do
 *   GET  suits/ID/papers          all papers as rows (litigation/paper.h), and whence their figures
 *   GET  suits/ID/papers/NAME     one as PDF, or complaint.docx
 *   POST suits/ID/archive         all documents and evidence as a ZIP
 *   GET  suits/ID/evidence/RECORD an original of the loan
 *   GET  suits/ID/facts           what can be mended about it, and POST suits/ID/events to do so
 *                                 (correction_page.h)
 *   POST suits/ID/verify          its evidence once more, now
 *   POST suits/ID/draft           {"answers","decisions"}: anew, with what staff have answered
 *   POST suits/ID/answers         to a demand: now.json
 *   POST suits/ID/review          {"act","version","confirm","reason"}
 *   POST suits/ID/check           what the court would say; nothing is filed
 *   POST suits/ID/file            to the court */
#pragma once
#include "api/litigation/case_route.h"
#include "api/page_site.h"

extern const struct page_route suit_page_routes[]; /* ctx = struct case_site * */
extern const size_t            suit_page_routes_n;

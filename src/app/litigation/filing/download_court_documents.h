/* Downloads and stores the documents that courts issue on filings: notices, rulings, and the
 * certificate that proves the filing receipt on the chain. The courts keep them too, but the bank
 * needs its own copies. */
#pragma once
#include "app/litigation/filing/send_filings.h"

enum { COURT_PAPERS_TOGETHER = 50 };

/* Downloads up to COURT_PAPERS_TOGETHER court documents that the bank lacks. The rest, and any that
 * the court does not provide now, are tried in the next call. */
enum gz_err court_documents_download_missing(struct filing_sender *s);

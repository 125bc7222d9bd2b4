/* Keeps what courts issue on filings: notices, rulings, and the certificate by which the chain
 * proves the receipt. Courts keep them too, but a party has its own. */
#pragma once
#include "app/litigation/filing/send_filings.h"

enum { COURT_PAPERS_TOGETHER = 50 };

/* At most so many that are not here yet; the rest the next time. What the court does not give out
 * now is asked for again then. */
enum gz_err court_papers_fetch(struct filing_sender *s);

/* Passes customers' sealed evidence (app/kept_holder.h) to the court once a suit about their loan
 * is served. Staff take no part in this. */
#pragma once
#include "app/litigation/filing/send_filings.h"

/* What the court does not take now is sent again on the next call. */
enum gz_err kept_evidence_send(struct filing_sender *s);

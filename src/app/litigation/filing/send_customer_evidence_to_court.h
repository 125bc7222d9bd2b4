/* Customers can leave encrypted evidence with the bank for safekeeping. This module automatically
 * passes it to the court once a suit about their loan is served. */
#pragma once
#include "app/litigation/filing/send_filings.h"

/* Sends the court the evidence that customers have deposited, for each suit that has been served.
 * Anything that the court does not accept now is retried in the next call. */
enum gz_err send_customer_deposited_evidence(struct filing_sender *s);

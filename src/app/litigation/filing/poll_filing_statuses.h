/* Polls the court's list of the bank's filings. It normally reads only the changes. Once a day it
 * reads the whole list, because a court that has lost a filing reports no change for it. */
#pragma once
#include "app/litigation/filing/send_filings.h"

/* Reads the court's list of the bank's filings and applies their statuses. `force_full_read` forces
 * a full read. GZ_BUSY: the court does not answer now; what was read so far is kept. */
enum gz_err filings_poll_court_statuses(struct filing_sender *s, bool force_full_read);
/* Fetches the court's filing rules if the stored copy is missing, expired or older than the version
 * `newest_version`. */
enum gz_err court_rules_fetch_if_stale(struct filing_sender *s, json_int_t newest_version);

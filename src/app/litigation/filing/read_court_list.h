/* Reads what the court says of all filings of ours: what has changed since the last time, and once
 * a day the whole, since a court that has lost a filing says nothing of it. */
#pragma once
#include "app/litigation/filing/send_filings.h"

/* GZ_BUSY: the court does not answer now; what was read is kept. whole: all of it, whatever was
 * read before. */
enum gz_err court_list_read(struct filing_sender *s, bool whole);
/* The court's rules, where there are none yet or newer ones. */
enum gz_err court_rules_read(struct filing_sender *s, json_int_t newest);

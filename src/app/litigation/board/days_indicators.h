/* What the list of last days gives the indicators (docs/reference/alarms.md): deadline_seconds and
 * the alarm right_near for each code that has a row with a level, and filings_unanswered. */
#pragma once
#include "app/litigation/board/days_board.h"
#include "base/time.h"

/* *codes has a bit for each code that the last call has reported, and is 0 at first. */
enum gz_err days_indicators_measure(struct days_board *b, struct time now, uint64_t *codes);

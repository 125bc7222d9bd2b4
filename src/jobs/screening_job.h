/* The thread that keeps ready what the lists of suits show: it screens a loan anew when its
 * records, suit or filings have changed, and all when the settings or the day have. */
#pragma once
#include "app/litigation/board/suit_board.h"
#include "app/litigation/litigation.h"

struct screening_job;
/* l: without db. board: is kept up, and told how many are left. */
enum gz_err screening_job_open(const struct litigation *l, struct suit_board *board,
                               struct screening_job **out);
void        screening_job_close(struct screening_job **j); /* for DEFER; ends the thread */

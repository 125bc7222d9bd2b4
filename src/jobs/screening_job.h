/* The thread that looks at loans and suits (look_at_loans.h): it keeps ready what their lists show,
 * and holds papers or tells staff where records have overtaken a suit that was handed in. */
#pragma once
#include "app/litigation/board/days_board.h"
#include "app/litigation/board/suit_board.h"
#include "app/litigation/litigation.h"

struct screening_job;
/* l: without db and settings. board: is kept up, and told how many are left; may be NULL.
 * days: is kept up. */
enum gz_err screening_job_open(const struct litigation *l, struct suit_board *board,
                               struct days_board *days, struct screening_job **out);
void        screening_job_close(struct screening_job **j); /* for DEFER; ends the thread */

/* The thread that keeps ready what the list of suits shows: it screens loans in default anew when
 * their records, the settings or the day have changed. */
#pragma once
#include "app/litigation/board/suit_board.h"
#include "app/litigation/litigation.h"

struct screening_job;
/* l: without db. board: is told how many are left. */
enum gz_err screening_job_open(const struct litigation *l, struct suit_board *board,
                               struct screening_job **out);
void        screening_job_close(struct screening_job **j); /* for DEFER; ends the thread */
void        screening_job_wake(struct screening_job *j);

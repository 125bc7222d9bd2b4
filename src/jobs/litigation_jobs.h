/* The bank's jobs that prepare suits. */
#pragma once
#include "app/litigation/board/days_board.h"
#include "app/litigation/board/send_reminders.h"
#include "app/litigation/board/suit_board.h"
#include "app/litigation/brought/scan_halt.h"
#include "app/litigation/filing/seal_pile.h"
#include "app/litigation/litigation.h"
#include "jobs/job.h"

/* Looks at loans and suits (look_at_loans.h) and keeps their lists ready. It holds papers back or
 * tells staff where new records have overtaken a suit that was handed in. */
extern const struct job_kind screening_job;
struct screening_job_options {
    struct litigation  litigation; /* without db and settings */
    struct suit_board *board;      /* may be NULL */
    struct days_board *days;
};

/* Keeps the index by which staff find loans (app/loan/find_loans.h). After an upgrade it begins
 * with the oldest record. */
extern const struct job_kind loan_index_job;

/* Reads scanned papers one page at a time, at a lower priority than all other work. The engine
 * takes 300 MB, so the job opens it when a paper waits and closes it after some idle minutes. */
extern const struct job_kind recognition_job;
struct recognition_job_options {
    struct litigation  litigation; /* without db */
    const char        *engine;     /* as for recognition_open */
    const char        *rules;      /* a file in place of data/recognition/papers.yaml, or "" */
    struct seal_piles *piles;      /* stamped papers go first, because a person waits for them */
    struct scan_halt  *halt;       /* receives the reason why papers wait */
};

/* Sends messages about last days. Closing it breaks off a sending. */
extern const struct job_kind reminder_job;
struct reminder_job_options {
    struct reminding reminding;
};

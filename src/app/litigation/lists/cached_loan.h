/* One loan of the deadline cache: the outline of its history, and the deadlines, debts and figures
 * of each held day. The whole history grows with every monthly file, so it stays in the database
 * and is read again for a new day. Nothing here reads the database. */
#pragma once
#include "app/litigation/lists/deadline_cache.h"

/* Today and tomorrow are both cached, so that no request waits for a recalculation at midnight. */
enum { DAYS_HELD = 2 };

struct cached_deadlines_for_day {
    int64_t              day; /* days since 1970; 0: not calculated */
    /* The deadlines to show on the to-do list, and the additional ones to show only in the
     * calendar. */
    struct deadline_rows todo_rows, calendar_rows;

    /* True if a court owes the bank a refund of a court fee. The task of claiming the refund is
     * listed earlier than the refund's deadline. */
    bool                   has_refund;
    struct optional_amount owed;
    /* The debts as JSON texts, keyed by suit reference, with the key "" for the whole loan. */
    json_t                *debts;
    struct buf             stage_inputs; /* array of struct facts_determining_suit_stage */
    /* Array of struct suit_figures, in the order of the history's suits. */
    struct buf             figures;
    /* The rows for the list of cases in enforcement, as JSON texts keyed by suit reference. */
    json_t                *enforcements;
};
struct cached_loan {
    int64_t              id, change_number; /* of its stored history */
    struct loan_history *outline;           /* see loan_history_outline; NULL if it is unreadable */
    bool                 has_failed, has_undated_task;
    /* The loan may have been destroyed or moved to another branch. */
    bool                 is_stale;
    struct loan_branch   lent_by;
    struct cached_deadlines_for_day days[DAYS_HELD]; /* indexed by day number modulo DAYS_HELD */
};
void cached_loan_free(struct cached_loan **loan); /* Use with DEFER. */

bool        cached_loan_has_day(const struct cached_loan *h, int64_t day);
/* A history of NULL gives the placeholder for deadlines that cannot be calculated. */
enum gz_err cached_loan_calculate_day(struct cached_loan *h, const struct loan_history *history,
                                      int64_t day);
/* Calculates from the loan's stored history what the loan lacks: its outline, and any of
 * `day_count` days from `first_day`. Several threads may each calculate another loan. */
enum gz_err cached_loan_calculate(struct cached_loan *h, struct bytes history_json,
                                  int64_t first_day, int day_count);

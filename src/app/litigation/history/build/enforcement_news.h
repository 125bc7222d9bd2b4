/* What the enforcing court does not know of a case's debt, and the task to tell it.
 *
 * The court knows the payments that the bank's newest paper allows for (told_debt.h), and the money
 * that it has collected itself. The task arises while the enforcement runs, if the other payments
 * less the reversals exceed 1,000 yuan either way. It also arises when they pay the debt, even
 * after a 终本. A statement of payments (履行情况说明) ends it once the court has received it.
 *
 * Suppose that an application for 376,000 is filed on 13 April. A repayment of 600 raises no task,
 * and a second one of 600 does. The statement names both, and the count then begins again.
 * Amounts are in fen. */
#pragma once
#include "app/litigation/history/acts/told_debt.h"
#include "app/litigation/history/course/standing_measures.h"
#include "app/loan/loan_facts_from_records.h"

enum { ENFORCEMENT_NEWS_LEAST_FEN = 100000 };

struct enforcement_news_sources {
    const struct litigation_context *l;
    const struct loan_facts         *facts;
    const struct loan_history       *history;        /* a built one */
    bool                             are_suits_over; /* finished_suits_are_all */
};

struct enforcement_news {
    const struct suit_in_history *suit;
    struct told_debt              told;
    enum debt_standing            standing;
    struct dated_sums             payments; /* all direct ones (direct_payments.h) */
    /* Those that the court does not know, by day. A reversal is negative. */
    struct dated_sums             unknown;
    int32_t                       court_paid_on; /* when the court's money last arrived, or 0 */
    struct standing_measures      measures;
    struct memory_pool            pool;
};
void enforcement_news_fini(struct enforcement_news *news); /* Use with DEFER. */

/* Whether an enforcement of the suit runs, or has ended only for lack of assets. */
bool        enforcement_news_are_wanted(const struct loan_history *h, const char *suit);
/* Whether one application, and so one statement, covers the suit and this loan of its case. */
bool        enforcement_news_cover(const struct loan_history *h, const char *suit,
                                   const struct case_loan *loan);
/* *out must be zeroed. Call this outside the key lock. */
enum gz_err enforcement_news_read(const struct enforcement_news_sources *s, const char *suit,
                                  struct enforcement_news *out);
/* Notes in the text of an application for enforcement which payments it allows for. */
enum gz_err enforcement_news_note_application(const struct loan_history *h, const char *suit,
                                              json_t *motion_text);
/* Adds the tasks to `h`, which is the history of the sources. A case has the task about payments
 * once, under its first loan. */
enum gz_err enforcement_news_add_tasks(const struct enforcement_news_sources *s,
                                       struct loan_history                   *h);

/* Decides between the court's docket and staff's entries on service, the day of effect and the time
 * to pay. The docket governs. An entry counts where the court has reported nothing, or where a
 * reviewer has let it govern against what the court says now; otherwise a difference is a
 * CHECK_DAYS. The history's events then have only the governing values, so no reader has to choose.
 */
#pragma once
#include "litigation/loan_event.h"

struct history_suit;
struct judged_entry;
struct loan_history;

/* What the court has reported of the time to pay the decision that holds. */
struct reported_time {
    bool            has_days;
    int             days;
    struct date     effective_on, pay_by;
    /* The days, or the last day if it does not follow from them. A reviewer's choice names it. */
    struct day_text word;
};

/* Call this once the history has the events of the docket and of staff, and the reviewers' acts. */
enum gz_err governing_days_choose(struct loan_history *h);
/* Then decides on the 履行天数 of the suit's operative part, which is this entry. */
enum gz_err governing_days_of_part(struct loan_history *h, struct history_suit *suit,
                                   const struct judged_entry *entry);
/* The days for paying that the operative part grants. -1: those of the events count. */
int         governing_days_granted(const struct history_suit *suit);

/* How far the books' principal of a bad loan has fallen from each balance to the next. A monthly
 * file shows that even where nobody has entered the payments. */
#pragma once
#include "app/litigation/history/loan_history.h"

/* Gives each fall, on the day of its later balance, to the suit that was pending then, or else to
 * h->unsued_falls. A rise corrects an earlier figure, so it is a negative fall. A balance that a
 * write-off or a sale has emptied is passed over. */
void book_falls_add_to_history(struct loan_history *h);

struct unentered_fall {
    struct date after, until; /* the days of the two balances */
    int64_t     fen;          /* what the known payments do not explain; 0 if there is no fall */
};
/* Returns the oldest such fall since the suit's filing, or for "" of a loan that is not sued. Under
 * a decision there is none, because a fall then stops the sum. */
struct unentered_fall book_falls_find_unentered(const struct loan_history *h, const char *suit);

/* The coming hearings of the whole bank, with who goes. One person may go for several sub-branches,
 * so those that the reader does not reach are in it too: of them he is told place and hour alone.
 */
#pragma once
#include "app/litigation/board/days_board.h"
#include "app/litigation/history/loan_history.h"
#include "litigation/hearing_clash.h"
#include "store/litigation/hearing_goer.h"

struct hearing {
    int64_t             loan_id;
    struct hearing_slot at; /* borrows from texts */
    struct hearing_goer goer;
    bool                is_reached;
    bool                is_entered; /* the suit has no page */

    const char *loan, *suit, *borrower; /* NULL in a zeroed hearing, which stands for none */
    const char *hour, *court, *room, *judge, *case_number; /* "": not known */
    struct buf  texts;                                     /* holds them */
};
void        hearing_fini(struct hearing *h); /* for DEFER */
/* row: the one of the last days with the code hearing. */
enum gz_err hearing_read(struct db *db, int64_t loan_id, const struct loan_history *history,
                         const struct last_day *row, struct hearing *out);

struct hearing_list {
    struct db           *db;
    const struct permit *who; /* NULL: all are reached */
    struct buf           hearings;
};
void        hearing_list_fini(struct hearing_list *l); /* for DEFER */
/* db and who are set, and the rest is zero. The list is sorted by day and hour then. */
enum gz_err hearing_list_read(struct hearing_list *l, struct days_board *days, struct date today);
/* The steps of that. */
enum gz_err hearing_list_add_days(void *list, const struct listed_days *loan);
void        hearing_list_sort(struct hearing_list *l);

static inline size_t hearing_list_all(const struct hearing_list *l, const struct hearing **out)
{
    *out = (const void *)l->hearings.p;
    return l->hearings.n / sizeof **out;
}
/* NULL: the suit has none on that day. */
const struct hearing *hearing_list_find(const struct hearing_list *l, int64_t loan_id,
                                        const char *suit, struct date on);
/* The other hearing of this goer that stands most in the way of h; NULL: none does. */
const struct hearing *hearing_list_clash(const struct hearing_list *l, const struct hearing *h,
                                         const struct hearing_goer *goer);
/* Appends "同一天 10:30 在白鹭县人民法院另有开庭，赶不到". */
enum gz_err           hearing_say_clash(const struct hearing *h, const struct hearing *other,
                                        struct buf *out);

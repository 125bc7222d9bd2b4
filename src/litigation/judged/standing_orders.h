/* Reads the orders that stand after correcting rulings and a changed judgment (改判). The papers
 * are joined into one text, which the ordinary reader reads. LAW 民事诉讼法#177. Pure. */
#pragma once
#include "base/buf.h"
#include "litigation/judged/numbered_orders.h"
#include "litigation/loan_event.h"

/* The texts of PDFs, as decision_reading_make takes them. A paper without a text is empty. */
struct standing_papers {
    struct bytes first; /* the first instance's judgment, or a 调解书 */
    bool         is_changed;
    struct bytes appeal; /* the judgment that has changed it */
    struct {
        struct bytes *all;
        size_t        n;
    } rulings;
    bool                is_recognised; /* One of the texts comes from a scan. */
    struct awarded_sums first_sums;    /* as confirmed for the changed judgment, or 0 */
};
static inline bool standing_papers_are_several(const struct standing_papers *papers)
{
    return papers->is_changed || papers->rulings.n > 0;
}
/* A ruling from before the orders' own day matters only to a changed judgment, which may keep the
 * orders that it corrects. */
static inline bool standing_papers_need_ruling(const struct standing_papers *papers,
                                               struct date ruled_on, struct date ordered_on)
{
    return papers->is_changed ||
           days_since_1970_or_zero(ruled_on) >= days_since_1970_or_zero(ordered_on);
}

struct standing_orders {
    /* It has no orders if the newest paper has none, or if a ruling could not be applied. An order
     * whose fate is unclear is an unread sentence, and gives no value. */
    struct decision_reading reading;
    enum order_fate         fates[ORDER_ITEMS_MAX]; /* of the first judgment's items, if changed */
    size_t                  fates_n;
    bool                    has_rulings;
    /* The topics (enum sentence_topic) and defendants on which the appeal decides, as bits. */
    unsigned                changed_topics;
    int64_t                 changed_defendants;
    struct paper_amounts {
        int64_t *all; /* if changed, every amount in the orders of both judgments, in fen */
        size_t   n;
    } amounts;
};

/* The result borrows from the pool. The only error is GZ_MEMORY. */
enum gz_err standing_orders_read(const struct standing_papers *papers, const struct reading_case *c,
                                 struct memory_pool *pool, struct standing_orders *out);
/* Whether the appeal has left every order alone that may concern this field. Its earlier value then
 * stands, also where the reader finds none. */
bool        standing_orders_keep(const struct standing_orders *orders, enum reading_field field,
                                 int number);
/* Whether the judgment was changed, and this sum is in neither paper. */
bool        standing_orders_lack(const struct standing_orders *orders, int64_t amount_fen);
/* Appends sentences on what became of each item and on the rulings, if there is any of these. */
enum gz_err standing_orders_describe(const struct standing_orders *orders, struct buf *out);

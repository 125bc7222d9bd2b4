/* One suit with how far it is, read from the database as it is now. */
#pragma once
#include "app/litigation/board/suit_board.h"
#include "app/litigation/board/suit_standing.h"
#include "app/litigation/litigation.h"
#include "app/litigation/correction/suit_changes.h"

/* Who looks, and with what: he meets the suits that he reaches alone. */
struct board_view {
    const struct litigation *l;
    struct suit_board       *board;
    const struct account    *who;
    const struct permit     *permit;
};
/* May he see the suit of this reference, or of a filing of it? GZ_MISSING, also where there is
 * none. */
enum gz_err board_admit(const struct board_view *v, struct bytes reference, struct buf *why);
enum gz_err board_admit_filing(const struct board_view *v, struct bytes filing, struct buf *why);

struct board_case {
    const struct suit   *suit;
    struct loaded_suit   loaded;
    struct suit_standing standing;
    json_t              *brief; /* see suit_set_summary */
    struct money         total;
    struct suit_changes  changes; /* of one whose papers may still be approved or handed in */
};
void        board_case_fini(struct board_case *c); /* for DEFER */
/* All but the suit, which is there. GZ_ERASED: the loan was destroyed by order; GZ_MISSING: it is
 * not for him. */
enum gz_err board_case_read(const struct board_view *v, struct board_case *c);
/* What only the page of one case has time for, each where there is some: "changes" and
 * "is_settled" (suit_changes.h); of a request to supplement "clerk_says" and "answers". */
enum gz_err board_case_set_news(const struct litigation *l, struct board_case *c, json_t *to);

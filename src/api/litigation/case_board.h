/* All suits of the bank with how far they are, as the pages of today and of batches need them. */
#pragma once
#include "app/litigation/board/suit_board.h"
#include "app/litigation/board/suit_standing.h"
#include "app/litigation/litigation.h"
#include "app/litigation/suit/suit_changes.h"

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
    const struct suit   *suit; /* without what is sealed */
    struct suit_standing standing;
    json_t              *brief; /* case_brief_json */
    struct money         total;
    struct suit_changes  changes; /* of one whose papers may still be approved or handed in */
};
void        board_case_fini(struct board_case *c); /* for DEFER */
/* All but the suit, which is there. GZ_ERASED: the loan was destroyed by order; GZ_MISSING: it is
 * not for him. */
enum gz_err board_case_read(const struct board_view *v, struct board_case *c);
/* What only the page of one case has time for, each where there is some: "changes" and
 * "is_settled" (suit_changes.h); of a request to supplement "clerk_says" and "answers". */
enum gz_err board_case_set_news(const struct litigation *l, const struct board_case *c, json_t *to);
/* Newest first. Those that were given up before a court had them, or whose loan was destroyed by
 * order, are left out. */
typedef enum gz_err (*board_visitor)(void *ctx, const struct board_case *c);
enum gz_err board_each(const struct board_view *v, board_visitor visit, void *ctx);

/* Suits that were handed in under one name. */
struct board_batch {
    char         name[FILING_BATCH_MAX + 1]; /* "": those without */
    json_t      *courts;                     /* names, each once */
    int64_t      handed_in_s;                /* the first of them */
    size_t       n[CASE_STAGES_N];
    struct money total;
};
struct board_batches {
    size_t              n;
    struct board_batch *list;
};
void        board_batches_fini(struct board_batches *b); /* for DEFER */
enum gz_err board_batches_add(struct board_batches *b, const struct board_case *c);
/* [{"name","courts","handed_in","is_open","counts":[{"stage","n"}],"total"}]. is_open: a case of it
 * still has something before it. */
json_t     *board_batches_json(const struct board_batches *b);

/* The moment's day in Beijing; year 0 for 0 and before. */
struct date board_day(int64_t s);
/* A member that says a day, or a moment, of what a court has sent; year 0 where it does not. */
struct date board_date(const json_t *object, const char *member);
/* null for the year 0. */
json_t     *board_date_json(struct date d);
json_t     *board_money_json(struct money m);

/* All that has to be done among the loans that one person reaches. Every row of the last days
 * stands in it. A suit's task stands by itself only where no such row tells it already. */
#pragma once
#include "app/litigation/board/days_board.h"
#include "app/litigation/board/duty.h"
#include "app/litigation/board/duty_roster.h"
#include "app/litigation/board/hearing_list.h"
#include "app/litigation/board/suit_board.h"
#include "app/named_accounts.h"

/* A suit's own work. */
struct duty_work {
    int64_t              loan_id, suit_id, drafter;
    struct day_case      state; /* as this person sees it, with the last days that it has to keep */
    struct case_progress progress;
    struct motion_progress motions;
    uint64_t               tasks, his_tasks; /* sets of DAY_BIT: anybody's, and his as a reviewer */
    size_t                 first_duty;       /* its tasks follow from there */
    uint64_t               told;             /* those of them that a row of the last days tells */
};

struct duty_list {
    const struct account  *who;
    struct named_accounts *named; /* gets the accounts of duty_list_is_his; may be NULL */
    struct date            today;
    struct duty_roster     roster;
    struct hearing_list    hearings; /* of the whole bank */

    struct buf       duties, works, texts;
    struct buf       ahead;    /* struct duty: days of suits that are in the calendar alone */
    struct buf       unsued;   /* struct unsued_loan; one that a last day tells is not ready */
    struct day_loans ready;    /* all that could be sued today */
    bool             has_days; /* works are sorted by loan */
};
/* who, today and roster.at are set, and the rest is zero. The list is sorted then. */
enum gz_err duty_list_read(struct duty_list *l, struct suit_board *suits, struct days_board *days,
                           const struct permit *who);
/* Reads only the procedures' rows, which need no board. */
enum gz_err duty_list_read_procedures(struct duty_list *l, const struct permit *who);
void        duty_list_fini(struct duty_list *l); /* for DEFER: wipes */

/* The steps of that, in their order. The hearings are read behind the first. */
enum gz_err duty_list_begin(struct duty_list *l);
enum gz_err duty_list_add_suit(void *list, const struct kept_suit *s);
enum gz_err duty_list_add_days(void *list, const struct listed_days *loan);
enum gz_err duty_list_end(struct duty_list *l);

/* Copies a text into the list, and sets *at to its place unless it is NULL or empty. */
enum gz_err duty_list_keep_text(struct duty_list *l, const char *text, size_t *at);
enum gz_err duty_list_keep_bytes(struct duty_list *l, struct bytes text, size_t *at);
enum gz_err duty_list_add(struct duty_list *l, const struct duty *d);
/* What belongs to no suit, at its place: t->n things of t->kind. */
enum gz_err duty_list_add_task(struct duty_list *l, const struct day_task *t);
void   duty_list_keep(struct duty_list *l, bool (*is_kept)(const void *ctx, const struct duty *d),
                      const void       *ctx);
/* Counts the person's duties, or everybody's, that end today or have ended. */
size_t duty_list_due_now(const struct duty_list *l, bool of_everybody);
/* Do they stand in one row? Such duties follow one another. */
bool   duty_is_alike(const struct duty *a, const struct duty *b);

/* Compare accounts with the list's person only here. The list is then the same for all people of
 * one permit who are not in `named`. */
static inline bool duty_list_is_his(const struct duty_list *l, int64_t account)
{
    if (l->named != NULL) named_accounts_add(l->named, account);
    return account == l->who->id;
}
static inline size_t duty_list_size(const struct duty_list *l)
{
    return l->duties.n / sizeof(struct duty);
}
static inline struct duty *duty_list_at(const struct duty_list *l, size_t i)
{
    return (struct duty *)(void *)l->duties.p + i;
}
static inline const char *duty_list_text(const struct duty_list *l, size_t at)
{
    return (const char *)l->texts.p + at;
}
static inline size_t duty_list_works(const struct duty_list *l, struct duty_work **out)
{
    *out = (void *)l->works.p;
    return l->works.n / sizeof **out;
}

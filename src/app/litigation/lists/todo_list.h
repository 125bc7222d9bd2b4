/* Builds the to-do list for the loans that one person may access. It has the approaching deadlines
 * and the suits' open tasks. A task is not listed separately if a deadline's item already covers
 * it. */
#pragma once
#include "app/litigation/deadline/loan_deadlines.h"
#include "app/litigation/lists/deadline_cache.h"
#include "app/litigation/lists/todo_item.h"
#include "app/litigation/lists/todo_assignee_cache.h"
#include "app/litigation/lists/hearing_list.h"
#include "app/litigation/lists/suit_list_cache.h"
#include "app/account_id_bloom_filter.h"

/* The state and the open tasks of one suit. */
struct suit_todo_state {
    int64_t                     loan_id, suit_id, officer;
    /* The input for deriving the suit's tasks for the current user, including the suit's
     * deadlines. */
    struct suit_todo_input      task_facts;
    enum suit_route             route;
    struct filed_suit_progress  progress;
    struct latest_motion_states motions;
    /* Bit masks of task kinds: all of the suit's open tasks, and the tasks that the current user
     * has as a reviewer. */
    uint64_t                    tasks, viewer_review_tasks;
    size_t                      first_todo; /* index of the suit's first task in the list */
    /* A bit mask of the tasks that are not listed separately, because a deadline's item covers
     * them */
    uint64_t                    tasks_shown_by_deadline;
};

struct todo_list {
    const struct account      *viewer;
    /* Receives the accounts that need a personal to-do list. All other users can share the same
     * list. May be NULL. */
    struct account_id_filter  *dependent_accounts;
    struct date                today;
    int64_t                    only_loan; /* 0: the list is of all loans */
    struct todo_assignee_cache assignees;
    struct hearing_list        hearings; /* the hearings of the whole bank */

    struct buf items, suit_states, texts;
    struct buf calendar_items; /* struct todo_item: deadlines that only the calendar shows */
    /* Unsued loans in default (struct unsued_loan); not marked ready if a deadline says to sue. */
    struct buf unsued_loans;
    struct loans_ready_to_sue_summary
           suable_summary; /* totals of the loans that could be sued today */
    size_t old_stops_n;    /* the suits whose sum only an upgrade has stopped */
    size_t old_sums_n;     /* the suits whose enforced sum an upgrade has corrected */
    size_t undated_n;      /* the suits that lack a needed day */
    bool   are_suits_sorted;
};
/* Builds the sorted to-do list. The caller sets l->viewer, l->today and l->assignees.context, and
 * zeroes the rest. */
enum gz_err todo_list_read(struct todo_list *l, struct suit_list_cache *suits,
                           struct deadline_cache *deadlines, const struct permission_request *who);
/* Builds the list of one loan from its current history, which the cache gets only a moment later.
 * The caller also sets l->only_loan. */
enum gz_err todo_list_read_loan(struct todo_list *l, struct suit_list_cache *suits,
                                struct deadline_cache           *deadlines,
                                const struct permission_request *who,
                                const struct loan_deadlines     *loan);
/* Builds a list that has only the deadlines of compliance procedures, such as grievances. */
enum gz_err todo_list_read_compliance_only(struct todo_list                *l,
                                           const struct permission_request *who);
void        todo_list_fini(struct todo_list *l); /* Wipes and frees the list. Use with DEFER. */

/* Starts an empty list. The caller fills l->hearings and calls the next three in order. */
enum gz_err todo_list_begin(struct todo_list *l);
enum gz_err todo_list_add_suit_tasks(void *list, const struct cached_suit *s);
enum gz_err todo_list_add_deadlines(void *list, const struct loan_deadlines_view *loan);
enum gz_err todo_list_sort_and_finish(struct todo_list *l);

/* Returns the loan's suit with this reference, or else its newest suit, or NULL if it has none.
 * Call this after the last todo_list_add_suit_tasks. */
const struct suit_todo_state *todo_list_find_suit(struct todo_list *l, int64_t loan_id,
                                                  const char *reference);

/* Copies a text into l->texts and sets *offset to its position, unless it is NULL or empty. */
enum gz_err todo_list_store_text(struct todo_list *l, const char *text, size_t *offset);
enum gz_err todo_list_store_bytes(struct todo_list *l, struct bytes text, size_t *offset);
enum gz_err todo_list_add(struct todo_list *l, const struct todo_item *d);
/* Adds one to-do item that stands for several tasks of one kind, none of which belongs to a suit.
 * The item shows their number, and is inserted at its sorted position. */
enum gz_err todo_list_add_summary_of_tasks(struct todo_list *l, const struct daily_todo_group *t);

void todo_list_filter(struct todo_list *l,
                      bool (*is_kept)(const void *ctx, const struct todo_item *d), const void *ctx);

/* Returns true if the account is the current user's. Never compare the IDs directly: this function
 * also notes in l->dependent_accounts that the account needs a personal list and cannot use a
 * shared list. */
static inline bool todo_list_is_viewer_account(const struct todo_list *l, int64_t account)
{
    if (l->dependent_accounts != NULL) account_id_filter_add(l->dependent_accounts, account);
    return account == l->viewer->id;
}
static inline size_t todo_list_size(const struct todo_list *l)
{
    return l->items.n / sizeof(struct todo_item);
}
static inline struct todo_item *todo_list_at(const struct todo_list *l, size_t i)
{
    return (struct todo_item *)(void *)l->items.p + i;
}
static inline const char *todo_list_text_at(const struct todo_list *l, size_t offset)
{
    return (const char *)l->texts.p + offset;
}
static inline size_t todo_list_get_suit_states(const struct todo_list  *l,
                                               struct suit_todo_state **out)
{
    *out = (void *)l->suit_states.p;
    return l->suit_states.n / sizeof **out;
}

/* A to-do item: either a deadline, or a pending task that is not a deadline. */
#pragma once
#include "app/litigation/lists/todo_next_step.h"
#include "app/litigation/lists/motions_that_meet_deadlines.h"
#include "litigation/docket_to_loan_events.h"
#include "store/litigation/todo_assignment.h"

/* The groups of the to-do list, in display order. The last group, PROCEDURE (compliance cases), is
 * shown in a separate panel. */
#define TODO_GROUPS(X)                                                                             \
    X(DUE, "due", "今日到期")                                                                      \
    X(CHANGE, "change", "案件变动，暂缓办理")                                                      \
    X(WEEK, "week", "7 天内到期")                                                                  \
    X(MONTH, "month", "30 天内到期")                                                               \
    X(COURT, "court", "待向法院催办")                                                              \
    X(OPEN, "open", "无期限，待决定")                                                              \
    X(PROCEDURE, "procedure", "工单期限")

enum todo_group {
#define TODO_GROUP_ENUM(constant, name, title) TODOS_##constant,
    TODO_GROUPS(TODO_GROUP_ENUM)
#undef TODO_GROUP_ENUM
        TODO_GROUPS_N
};

/* A to-do item's texts, as offsets into todo_list.texts. Offset 0 is the empty string. */
struct todo_item_text_offsets {
    size_t kind, party, contract_no, loan; /* loan: the loan's random identifier */
    /* The suit's reference, if the web UI has a page for it */
    size_t suit;
    /* Offsets of four texts: what staff must do, what happens if they miss the deadline, the time
     * of day, and further details, such as a hearing's courtroom. */
    size_t action, consequence, time_of_day, details;
    size_t missed; /* names the instalment that the debtor has missed */
};

/* One item of the to-do list. A date with the year 0 is absent. */
struct todo_item {
    int64_t                               loan_id; /* 0: the item belongs to no loan */
    char                                  code[TODO_CODE_MAX + 1];
    const struct todo_next_step          *next_step;
    enum todo_group                       group;
    enum todo_urgency                     urgency;
    const struct motion_to_meet_deadline *motion; /* the motion that meets the deadline, or NULL */
    /* The kind of task, if the item is not a deadline. The enum's count, DAY_TASK_KINDS, stands for
     * "no specific kind". */
    enum daily_todo_kind                  task;
    bool                                  is_pending_task;
    bool                                  is_doubtful, is_held;
    /* Anyone with the right role may do the item, so it has no assignee. */
    bool                                  is_for_whole_role;
    /* The item is assigned to the viewer, awaits the viewer's action, or is unassigned. */
    bool                                  is_mine;
    int64_t                               assignee; /* the assignee's account; 0: unassigned */
    struct date                           due_on, latest, since;
    size_t                                rights_at_risk_n;
    struct money                          amount;
    /* A static caption for the item's amount; NULL if the item shows no amount. */
    const char                           *amount_label;
    const char                           *law; /* a deadline's statute, as a static text, or NULL */
    bool                                  is_debt_known; /* `amount` is the loan's checked debt */
    /* If not 0, the item begins a row of this many items of one kind (todo_kind_rows.h). */
    size_t                                joined_n;
    struct todo_item_text_offsets         text;
};

/* The task that each kind of discrepancy_to_verify raises. */
extern const enum daily_todo_kind todo_task_of_check[];

static inline void todo_set_amount(struct todo_item *d, struct money amount, const char *label)
{
    d->amount = amount;
    d->amount_label = label;
    d->is_debt_known = false;
}
#define TODO_DEBT_LABEL "当前欠款"
static inline void todo_set_debt(struct todo_item *d, struct optional_amount debt)
{
    todo_set_amount(d, debt.sum, TODO_DEBT_LABEL);
    d->is_debt_known = debt.is_known;
}

/* Returns true if the item has a date that counts in the calendar and towards what is due. Expired
 * deadlines do not count, since they can no longer be missed, and neither do the court's own
 * deadlines. */
static inline bool todo_has_due_date(const struct todo_item *d)
{
    return d->due_on.year != 0 && d->group < TODOS_COURT;
}
/* An item of the group TODOS_DUE may have a later day, which is then only its latest. */
static inline bool todo_is_due_now(const struct todo_item *d, struct date today)
{
    return todo_has_due_date(d) &&
           (d->group == TODOS_DUE || date_to_days(d->due_on) <= date_to_days(today));
}

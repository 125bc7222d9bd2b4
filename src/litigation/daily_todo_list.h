/* Derives today's tasks for staff from the state of each suit. Tasks are ordered by the consequence
 * of missing them, not by their age. Pure. */
#pragma once
#include "base/date.h"
#include "base/money.h"
#include "litigation/daily_todo_kinds.h"
#include "litigation/filing_state_machine.h"
#include "litigation/suit_draft_state.h"

/* The state of one suit, from which its tasks are derived. An absent date has the year 0. */
struct suit_todo_input {
    struct bytes          reference; /* the suit's reference number, to which its tasks point */
    enum suit_draft_state suit;
    bool is_drafted_by_user;      /* the current user drafted the suit, and so may not approve it */
    bool is_blocked_by_screening; /* the pre-filing checks have found a blocking problem */
    bool have_records_changed;    /* the loan's records have changed since the suit was drafted */
    bool is_filed;                /* a filing has been sent to a court, or is queued */
    bool is_delivery_unknown;     /* the court gave no definite answer to a filing */
    filing_task_set told;         /* the tasks that arose from this suit's court filings */
    /* The loan's records have changed, but another user has justified continuing the suit
     * unchanged. */
    bool            has_reason_to_continue;
    struct date     drafted_on, approved_on, told_on;
    struct date     change_due;
    struct date  lacking_since; /* the day of a file that lacks the loan, until that is checked */
    /* The day since which one of the suit's motions has been waiting for a reviewer's approval
     * (motion_review_on), or for an officer to work on it (motion_work_on). */
    struct date  motion_review_on, motion_work_on;
    /* The deadlines for paying the court fee, supplying missing material, and filing the suit's
     * documents. */
    struct date  fee_due, supplement_due, filing_due;
    struct money total, fee; /* the amount claimed, and the unpaid part of the court fee */
};

enum daily_todo_urgency {
    DAY_DUE,         /* due today or overdue */
    DAY_WITHIN_WEEK, /* due within the next seven days */
    DAY_UNDATED,     /* the task has no due date */
    DAY_LATER,       /* due in more than seven days */
    DAY_GROUPS
};
/* One line of the to-do summary, which combines all suits with the same kind of task and the same
 * urgency. */
struct daily_todo_group {
    enum daily_todo_kind    kind;
    enum daily_todo_urgency urgency;
    size_t                  tasks_n;
    /* `due` is the earliest due date of the group's tasks. `waiting_since` is the day on which its
     * oldest undated task arose. Only one of the two is set. */
    struct date             due, waiting_since;
    struct money            amount; /* the sum of the amounts of the tasks in this group */
    /* The reference number of the suit in this group that is due first or has waited longest. */
    struct bytes            first_suit_reference;
};
struct daily_todo_list {
    size_t n;
    struct daily_todo_group
        tasks[DAY_TASK_KINDS * DAY_GROUPS]; /* sorted by urgency, then by importance */
};

/* Returns the kinds of to-do task that the suit has for staff in this role, with one bit per
 * kind. */
uint64_t daily_todo_kinds_of_suit(const struct suit_todo_input *suit,
                                  enum daily_todo_staff_role role, struct date today);

/* Returns the suit's to-do task of one kind, without setting the task's urgency. */
struct daily_todo_group daily_todo_make_task_for_suit(const struct suit_todo_input *suit,
                                                      enum daily_todo_kind          kind);
/* Adds to the to-do list every task that the suit has for staff in this role. */
void daily_todo_add_suit_tasks(const struct suit_todo_input *suit, enum daily_todo_staff_role role,
                               struct date today, struct daily_todo_list *out);

/* A summary of the loans that are ready for a suit and have none yet. */
struct loans_ready_to_sue_summary {
    size_t       loans_n;
    struct money total;
    /* the earliest day on which a right of the bank under these loans expires; year 0: unknown */
    struct date  earliest_right_expiry;
};
void daily_todo_add_loans_ready_to_sue(const struct loans_ready_to_sue_summary *l,
                                       struct date today, struct daily_todo_list *out);

/* Adds a to-do task for work that belongs to no suit, such as answering an RPA robot's questions.
 * It covers items_n items, which have been waiting since `waiting_since`. */
void daily_todo_add_task_unrelated_to_suits(enum daily_todo_kind kind, size_t items_n,
                                            struct date waiting_since, struct daily_todo_list *out);

const char *daily_todo_api_name(enum daily_todo_kind task_kind);
const char *daily_todo_title(enum daily_todo_kind task_kind);
const char *daily_todo_consequence_text(enum daily_todo_kind task_kind);
const char *daily_todo_button_label(enum daily_todo_kind task_kind);
/* Returns the Chinese label for the `amount` of a task of this kind. */
const char *daily_todo_amount_label(enum daily_todo_kind task_kind);

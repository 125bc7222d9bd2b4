/* Chooses the next step that the to-do page offers to staff for a deadline (todo_next_step.h),
 * depending on how far the bank's work has progressed. */
#pragma once
#include "app/litigation/lists/todo_list.h"

/* A deadline, with the data needed to choose the next step that its to-do item offers to staff. */
struct deadline_todo_context {
    const struct loan_deadlines_view *loan;
    const struct deadline            *row;
    /* The suit that the deadline belongs to, or else the loan's newest suit; NULL if there is
     * none. */
    struct suit_todo_state           *suit_state;
    /* True if the loan has a suit that the deadline can link to: the suit that the deadline names,
     * or the newest suit if it names none. */
    bool                              has_suit_page;
    /* For a hearing: `hearing` is that hearing, and `clash` another that its attendee has at the
     * same time, or NULL. */
    const struct hearing             *hearing, *clash;
    struct todo_item                  todo;
};

/* Adds r->todo with the suit, the assignee and the texts of r->row. Defined in todo_list.c. */
enum gz_err todo_list_add_of_row(struct todo_list *l, struct deadline_todo_context *r);
/* Returns the action that a deadline's to-do item offers to staff. It also updates the item,
 * r->todo: it merges in the suit's related tasks, assigns a pending review to the viewer if
 * permitted, and adds any court fee's amount. */
const struct todo_next_step *choose_next_step_for_deadline_todo(struct todo_list             *l,
                                                                struct deadline_todo_context *r);
/* The two functions below return the action that a suit's to-do item offers to staff: after the
 * loan's records have changed, and after a new entry in the court's docket. For changed records, an
 * unfinished motion to amend or withdraw takes priority. */
const struct todo_next_step *next_step_for_suit_whose_loan_changed(struct suit_todo_state *w);
const struct todo_next_step *next_step_for_todo_arising_from_docket(
    struct deadline_todo_context *r);
/* Sets the to-do item's amount to the expected refund of the suit's court fee, and returns that
 * refund in fen: 0 if there is none, and -1 if its amount is unknown. */
int64_t todo_set_fee_refund_amount(struct deadline_todo_context *r);

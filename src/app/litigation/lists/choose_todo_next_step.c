#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/lists/choose_todo_next_step.h"

#include <stdlib.h>

/* Bit masks of the staff tasks that can delay a suit's filing: first the tasks for preparing and
 * submitting the documents, then the tasks for problems in sending them. */
#define OF_PAPERS                                                                                  \
    (DAY_BIT(DAY_APPROVE) | DAY_BIT(DAY_HAND_IN) | DAY_BIT(DAY_REDRAFT) | DAY_BIT(DAY_REVISE) |    \
     DAY_BIT(DAY_COMPLETE))
#define OF_SENDING (DAY_BIT(DAY_UNTAKEN) | DAY_BIT(DAY_STUCK) | DAY_BIT(DAY_UNKNOWN))

static bool is_date_earlier(struct date a, struct date b)
{
    return b.year == 0 || date_to_days(a) < date_to_days(b);
}

/* Merges the suit's open tasks of the given kinds into the deadline's to-do item, so that staff do
 * not see the same work twice. Returns the action to offer for the most important task, or NULL if
 * there is none. */
static const struct todo_next_step *merge_suit_tasks_into_deadline_todo(
    struct deadline_todo_context *r, uint64_t kinds)
{
    const uint64_t found = r->has_suit_page ? r->suit_state->tasks & kinds : 0;
    if (found == 0) return NULL;
    const enum daily_todo_kind kind = (enum daily_todo_kind)__builtin_ctzll(found);
    r->suit_state->tasks_shown_by_deadline |= found;
    r->todo.is_mine = (r->suit_state->viewer_review_tasks & found) != 0;
    return kind == DAY_APPROVE && !r->todo.is_mine ? todo_next_step_by_id(NEXT_AWAIT_REVIEW)
                                                   : todo_next_step_for_task_kind(kind);
}

static const struct todo_next_step *merge_filing_tasks_into_deadline_todo(
    struct deadline_todo_context *r)
{
    const struct todo_next_step *step = merge_suit_tasks_into_deadline_todo(r, OF_PAPERS);
    if (step == NULL && r->has_suit_page && !r->suit_state->task_facts.is_filed)
        step = merge_suit_tasks_into_deadline_todo(r, DAY_BIT(DAY_LACKING));
    if (step == NULL) step = merge_suit_tasks_into_deadline_todo(r, OF_SENDING);
    if (step != NULL && is_date_earlier(r->todo.due_on, r->suit_state->task_facts.filing_due))
        r->suit_state->task_facts.filing_due = r->todo.due_on;
    return step;
}

static int compare_loan_ids(const void *a, const void *b)
{
    const int64_t *x = a, *y = b;
    return *x < *y ? -1 : *x > *y;
}

/* Returns the to-do item's next step for a deadline, such as a limitation period, that the bank
 * meets by suing. */
static const struct todo_next_step *next_step_for_deadline_to_sue(struct todo_list             *l,
                                                                  struct deadline_todo_context *r)
{
    const struct todo_next_step *step = merge_filing_tasks_into_deadline_todo(r);
    const size_t                 n = l->unsued_loans.n / sizeof(struct unsued_loan);
    if (step != NULL) return step;
    if (r->has_suit_page && (r->suit_state->tasks & DAY_BIT(DAY_HELD)) != 0)
        return todo_next_step_for_task_kind(DAY_HELD);
    if (r->has_suit_page && r->suit_state->task_facts.is_filed &&
        filed_suit_is_being_sent(r->suit_state->progress))
        return todo_next_step_by_id(NEXT_SENDING);
    struct unsued_loan *loan =
        n == 0 ? NULL
               : bsearch(&r->todo.loan_id, l->unsued_loans.p, n, sizeof *loan, compare_loan_ids);
    if (r->todo.urgency == TODO_OVERDUE) return todo_next_step_by_id(NEXT_DECIDE);
    if (agreed_plan_from_offers(&r->loan->history->plan)->standing.state == INSTALMENT_PLAN_RUNNING)
        return todo_next_step_by_id(NEXT_SUIT_UNDER_PLAN);
    if (loan == NULL) return todo_next_step_by_id(NEXT_OF_LOAN);
    loan->is_ready_to_sue = false;
    return todo_next_step_by_id(loan->is_blocked ? NEXT_EDIT : NEXT_SUE);
}

/* Returns the next step for a guarantee period. A demand letter preserves a joint guarantee at
 * once, whereas a suit does so only when it is served. A letter has no effect on a general
 * guarantee. */
static const struct todo_next_step *next_step_for_guarantee(struct todo_list             *l,
                                                            struct deadline_todo_context *r)
{
    const struct party_in_history *party =
        loan_history_party_by_key(r->loan->history, r->row->party);
    const bool is_unproved =
        days_since_1970_or_zero(party->unproved_on) >= days_since_1970_or_zero(r->row->from);
    const bool is_joint = party->mode == GUARANTEE_MODE_JOINT;
    if (r->todo.is_held) return todo_next_step_by_id(is_joint ? NEXT_HELD_GUARANTOR : NEXT_HELD);
    if (r->todo.urgency == TODO_OVERDUE || party->mode == GUARANTEE_MODE_GENERAL)
        return next_step_for_deadline_to_sue(l, r);
    if (r->loan->history->plan.standing.state == INSTALMENT_PLAN_RUNNING && !is_unproved)
        return todo_next_step_by_id(NEXT_LETTER_UNDER_PLAN);
    if (is_joint) return todo_next_step_by_id(is_unproved ? NEXT_PROVE_DEMAND : NEXT_ASK_GUARANTOR);
    const struct todo_next_step *papers = merge_filing_tasks_into_deadline_todo(r);
    return papers != NULL ? papers : todo_next_step_by_id(NEXT_UNKNOWN_GUARANTEE);
}

static const struct todo_next_step *next_step_for_supplement(struct deadline_todo_context *r)
{
    if (!r->has_suit_page || suit_route_is_told_by_staff(r->suit_state->route))
        return todo_next_step_by_id(NEXT_OF_SUIT);
    const struct todo_next_step *asked =
        merge_suit_tasks_into_deadline_todo(r, DAY_BIT(DAY_SUPPLEMENT));
    const struct todo_next_step *papers = merge_filing_tasks_into_deadline_todo(r);
    r->suit_state->task_facts.supplement_due = r->todo.due_on;
    if (papers != NULL) return papers;
    if (filed_suit_is_being_sent(r->suit_state->progress) ||
        r->suit_state->progress.stage == STAGE_RECEIVED)
        return todo_next_step_by_id(NEXT_SUPPLEMENTED);
    return asked != NULL ? asked : todo_next_step_for_task_kind(DAY_SUPPLEMENT);
}

static const struct todo_next_step *next_step_for_court_fee(struct deadline_todo_context *r)
{
    const struct court_fee_status *fee = &find_suit_figures_in_loan(r->loan, r->row->suit)->fee;
    if (r->row->is_paid) {
        todo_set_amount(&r->todo, money_of_fen(fee->unconfirmed_payment.amount), "已付诉讼费");
        (void)merge_suit_tasks_into_deadline_todo(r, DAY_BIT(DAY_FEE));
        return todo_next_step_by_id(NEXT_FEE_SENT);
    }
    todo_set_amount(&r->todo, money_of_fen(fee->to_pay), daily_todo_amount_label(DAY_FEE));
    if (!r->has_suit_page || money_fen(r->suit_state->task_facts.fee) == 0)
        return todo_next_step_by_id(NEXT_OF_SUIT);
    (void)merge_suit_tasks_into_deadline_todo(r, DAY_BIT(DAY_FEE));
    r->suit_state->task_facts.fee_due = r->todo.due_on;
    r->todo.amount = r->suit_state->task_facts.fee;
    return todo_next_step_for_task_kind(DAY_FEE);
}

int64_t todo_set_fee_refund_amount(struct deadline_todo_context *r)
{
    const int64_t refund = find_suit_figures_in_loan(r->loan, r->row->suit)->fee.refund;
    todo_set_amount(&r->todo, money_of_fen(refund > 0 ? refund : 0), "预计退费");
    return refund;
}

static const struct todo_next_step *next_step_for_hearing(const struct todo_list       *l,
                                                          struct deadline_todo_context *r)
{
    const struct hearing *h = r->hearing =
        hearing_list_find(&l->hearings, r->todo.loan_id, r->row->suit, r->todo.due_on);
    if (h == NULL || h->attendee.person[0] == 0) return todo_next_step_by_id(NEXT_CHOOSE_ATTENDEE);
    r->todo.is_mine = todo_list_is_viewer_account(l, h->attendee.account);
    r->clash = hearing_list_find_clash(&l->hearings, h, &h->attendee);
    return todo_next_step_by_id(r->clash != NULL ? NEXT_CLASH : NEXT_ATTENDED);
}

/* Returns the next step for the suit's unfinished motion of this kind, or NULL if there is none. */
static const struct todo_next_step *next_step_for_open_motion(struct suit_todo_state *w,
                                                              enum motion_kind        kind)
{
    const enum motion_state state = motion_state_if_not_yet_filed(&w->motions, kind);
    if (state == 0) return NULL;
    if (state == MOTION_SENDING) return todo_next_step_by_id(NEXT_MOTION_SENDING);
    if (state == MOTION_REVIEW) return todo_next_step_by_id(NEXT_MOTION_IN_REVIEW);
    w->tasks_shown_by_deadline |= DAY_BIT(DAY_MOTION);
    return todo_next_step_by_id(NEXT_MOTION_DRAFTED);
}

const struct todo_next_step *next_step_for_suit_whose_loan_changed(struct suit_todo_state *w)
{
    const struct todo_next_step *step = next_step_for_open_motion(w, MOTION_WITHDRAWAL);
    if (step == NULL) step = next_step_for_open_motion(w, MOTION_AMENDMENT);
    return step != NULL ? step : todo_next_step_for_task_kind(DAY_CHANGED);
}

const struct todo_next_step *next_step_for_todo_arising_from_docket(struct deadline_todo_context *r)
{
    const enum daily_todo_kind   task = r->todo.task;
    const struct todo_next_step *step = NULL;
    /* The suit was entered, so the page of filings has no row for it. */
    if (task == DAY_CHANGED) return todo_next_step_by_id(NEXT_TELL_COURT);
    if (r->has_suit_page && task == DAY_TELL_COURT)
        step = next_step_for_open_motion(r->suit_state, MOTION_STATEMENT);
    if (r->has_suit_page && (task == DAY_ENFORCEABLE || task == DAY_UNSERVED))
        step = next_step_for_open_motion(r->suit_state, task == DAY_UNSERVED ? MOTION_AMENDMENT
                                                                             : MOTION_ENFORCEMENT);
    return step != NULL ? step : r->todo.next_step;
}

/* Returns the to-do item's next step for a deadline that the bank meets by filing a motion. If the
 * motion awaits review, this item replaces the reviewer's separate task. */
static const struct todo_next_step *next_step_for_motion(struct deadline_todo_context *r)
{
    const struct todo_next_step *step =
        next_step_for_open_motion(r->suit_state, r->todo.motion->kind);
    if (step == todo_next_step_by_id(NEXT_MOTION_IN_REVIEW) &&
        (r->suit_state->viewer_review_tasks & DAY_BIT(DAY_MOTION_REVIEW)) != 0)
        return merge_suit_tasks_into_deadline_todo(r, DAY_BIT(DAY_MOTION_REVIEW));
    if (step == todo_next_step_by_id(NEXT_MOTION_IN_REVIEW))
        r->suit_state->tasks_shown_by_deadline |= DAY_BIT(DAY_MOTION_REVIEW);
    if (step != NULL) return step;
    return todo_next_step_by_id(is_freeze_renewal_requested(&r->suit_state->motions, r->row)
                                    ? NEXT_RENEWAL_ASKED
                                    : NEXT_WRITE_MOTION);
}

/* Returns the next step to offer staff for a deadline that needs no new suit, such as a court fee,
 * a hearing or an appeal. */
static const struct todo_next_step *next_step_for_deadline_other_than_suing(
    const struct todo_list *l, struct deadline_todo_context *r)
{
    if (r->row->code == LAST_DAY_CALL) return todo_next_step_by_id(NEXT_CALL);
    if (r->row->code == LAST_DAY_SUPPLEMENT) return next_step_for_supplement(r);
    if (r->row->code == LAST_DAY_FEE) return next_step_for_court_fee(r);
    if (r->row->code == LAST_DAY_HEARING) return next_step_for_hearing(l, r);
    if (r->row->code == LAST_DAY_REFUSAL)
        (void)merge_suit_tasks_into_deadline_todo(r, DAY_BIT(DAY_STOPPED));
    r->todo.motion = r->has_suit_page ? motion_that_meets_deadline(r->loan->history, r->row) : NULL;
    if (r->todo.motion != NULL) return next_step_for_motion(r);
    if (r->row->code == LAST_DAY_REFUSAL || r->row->code == LAST_DAY_APPEAL ||
        r->row->code == LAST_DAY_JURISDICTION_APPEAL)
        return todo_next_step_by_id(NEXT_APPEAL);
    return todo_next_step_by_id(r->row->suit[0] != 0 ? NEXT_OF_SUIT : NEXT_OF_LOAN);
}

const struct todo_next_step *choose_next_step_for_deadline_todo(struct todo_list             *l,
                                                                struct deadline_todo_context *r)
{
    const bool is_debt = r->row->code == LAST_DAY_LIMITATION,
               is_surety = r->row->code == LAST_DAY_GUARANTOR_LIMITATION;
    const bool has_suit = r->row->suit[0] != 0;
    if (r->row->code == LAST_DAY_REFUND) (void)todo_set_fee_refund_amount(r);
    if (r->todo.group == TODOS_COURT) return todo_next_step_by_id(NEXT_ASK_COURT);
    if (r->row->code == LAST_DAY_CODES) return todo_next_step_by_id(NEXT_UNCOUNTED);
    if (r->row->waits_for_review) {
        r->todo.is_mine = account_role_allows(l->viewer, ACT_SUIT_REVIEW);
        return todo_next_step_by_id(r->todo.is_mine ? NEXT_CONFIRM_WAIVER : NEXT_WAIVED);
    }
    if (r->row->code == LAST_DAY_GUARANTEE) return next_step_for_guarantee(l, r);
    if (r->todo.is_held)
        return todo_next_step_by_id(is_debt     ? NEXT_HELD_DEBTOR
                                    : is_surety ? NEXT_HELD_GUARANTOR
                                                : NEXT_HELD);
    if (!has_suit &&
        (is_debt || is_surety || r->row->code == LAST_DAY_MORTGAGE || r->row->code == LAST_DAY_SUE))
        return next_step_for_deadline_to_sue(l, r);
    if (r->todo.urgency == TODO_OVERDUE) return todo_next_step_by_id(NEXT_DECIDE);
    return next_step_for_deadline_other_than_suing(l, r);
}

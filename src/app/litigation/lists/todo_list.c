#include "app/litigation/lists/todo_list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/lists/choose_todo_next_step.h"
#include "app/litigation/lists/compliance_todos.h"
#include "app/litigation/lists/memo_todos.h"
#include "app/litigation/lists/ended_suit_todo.h"
#include "app/litigation/lists/missing_day_todos.h"
#include "app/litigation/lists/settlement_todos.h"
#include "app/litigation/lists/todo_order.h"
#include "app/litigation/lists/todo_row_text.h"
#include "app/litigation/deadline/earliest_deadlines.h"
#include "base/chinese_date.h"
#include "base/heap_cleanup.h"
#include "base/wiped_buf.h"

enum { WEEK_DAYS = 7, INSTALMENT_NOTICE_DAYS = 30 };

#define OF_REVIEWERS (DAY_BIT(DAY_APPROVE) | DAY_BIT(DAY_CONFIRM) | DAY_BIT(DAY_MOTION_REVIEW))
#define OF_CHANGES                                                                                 \
    (DAY_BIT(DAY_CHANGED) | DAY_BIT(DAY_CONFIRM) | DAY_BIT(DAY_REDRAFT) | DAY_BIT(DAY_LACKING))

enum gz_err todo_list_begin(struct todo_list *l)
{
    TRY(buf_add_byte(&l->texts, 0));
    l->hearings.db = l->assignees.context.db;
    return todo_assignee_cache_read(&l->assignees);
}

void todo_list_fini(struct todo_list *l)
{
    todo_assignee_cache_fini(&l->assignees);
    hearing_list_fini(&l->hearings);
    buf_fini(&l->items);
    buf_fini(&l->suit_states);
    buf_fini(&l->calendar_items);
    buf_fini(&l->unsued_loans);
    wiped_buf_fini(&l->texts);
}

/* The list copies its texts, because those of the caches are valid only during a visit. */
enum gz_err todo_list_store_bytes(struct todo_list *l, struct bytes text, size_t *offset)
{
    if (text.n == 0) return GZ_OK;
    *offset = l->texts.n;
    TRY(buf_add(&l->texts, text));
    return buf_add_byte(&l->texts, 0);
}

enum gz_err todo_list_store_text(struct todo_list *l, const char *text, size_t *offset)
{
    return text == NULL ? GZ_OK : todo_list_store_bytes(l, bytes_str(text), offset);
}

enum gz_err todo_list_add(struct todo_list *l, const struct todo_item *d)
{
    return buf_add(&l->items, (struct bytes){(const uint8_t *)d, sizeof *d});
}

/* --- to-do items for tasks that have no deadline ---------------------------------------------- */

static struct todo_item todo_of_pending_task(const struct daily_todo_group *t)
{
    struct todo_item d = {.next_step = todo_next_step_for_task_kind(t->kind),
                          .group = (OF_CHANGES & DAY_BIT(t->kind)) != 0 ? TODOS_CHANGE : TODOS_OPEN,
                          .task = t->kind,
                          .is_pending_task = true,
                          .due_on = t->due,
                          .since = t->waiting_since,
                          .amount = t->amount,
                          .amount_label = daily_todo_amount_label(t->kind)};
    (void)snprintf(d.code, sizeof d.code, "%s", daily_todo_api_name(t->kind));
    return d;
}

static enum gz_err add_suit_task_todo(struct todo_list *l, const struct cached_suit *s,
                                      struct suit_todo_state *w, enum daily_todo_kind kind)
{
    const struct daily_todo_group t = daily_todo_make_task_for_suit(&w->task_facts, kind);
    struct todo_item              d = todo_of_pending_task(&t);
    d.loan_id = w->loan_id;
    d.is_for_whole_role = (OF_REVIEWERS & DAY_BIT(kind)) != 0;
    if (!d.is_for_whole_role)
        TRY(todo_assignee_cache_find(
            &l->assignees, &(struct assignee_query){d.loan_id, d.code, s->lent_by, w->officer},
            &d.assignee));
    d.is_mine =
        (w->viewer_review_tasks & DAY_BIT(kind)) != 0 ||
        (!d.is_for_whole_role && (d.assignee == 0 || todo_list_is_viewer_account(l, d.assignee)));
    if (kind == DAY_APPROVE && !d.is_mine) d.next_step = todo_next_step_by_id(NEXT_AWAIT_REVIEW);
    if (kind == DAY_MOTION_REVIEW && !d.is_mine)
        d.next_step = todo_next_step_by_id(NEXT_MOTION_IN_REVIEW);
    if (kind == DAY_CHANGED) d.next_step = next_step_for_suit_whose_loan_changed(w);
    if (kind == DAY_HELD) TRY(todo_row_name_hold(l, w->task_facts.told, &d));
    TRY(todo_list_store_text(l, json_string_value(s->borrower), &d.text.party));
    TRY(todo_list_store_text(l, s->reference, &d.text.suit));
    return todo_list_add(l, &d);
}

/* Returns a bit mask of the suit's open tasks, for both the officer in charge and the reviewers. A
 * change that awaits a reviewer's confirmation is not also a task of the officer. */
static uint64_t open_suit_tasks_for_officer_and_reviewer(const struct cached_suit_state *c,
                                                         struct date                     today)
{
    struct suit_todo_input state = c->task_facts;
    state.has_reason_to_continue = c->continue_requested_by != 0;
    const uint64_t reviews = daily_todo_kinds_of_suit(&state, DAY_REVIEWER, today) & OF_REVIEWERS;
    state.is_drafted_by_user = !state.has_reason_to_continue;
    return reviews | daily_todo_kinds_of_suit(&state, DAY_OFFICER, today);
}

enum gz_err todo_list_add_suit_tasks(void *list, const struct cached_suit *s)
{
    struct todo_list               *l = list;
    const struct cached_suit_state *c = &s->derived;
    if (!c->is_included_in_lists || (l->only_loan != 0 && s->loan_id != l->only_loan)) return GZ_OK;
    struct suit_todo_state w = {.loan_id = s->loan_id,
                                .suit_id = s->metadata.id,
                                .officer = s->metadata.officer_id,
                                .task_facts = c->task_facts,
                                .route = c->route,
                                .progress = c->progress,
                                .motions = c->motions,
                                .tasks = open_suit_tasks_for_officer_and_reviewer(c, l->today),
                                .first_todo = todo_list_size(l)};
    w.task_facts.is_drafted_by_user = todo_list_is_viewer_account(l, w.officer) ||
                                      (account_role_allows(l->viewer, ACT_SUIT_REVIEW) &&
                                       todo_list_is_viewer_account(l, s->metadata.drafted_by));
    w.task_facts.has_reason_to_continue =
        c->continue_requested_by != 0 && !todo_list_is_viewer_account(l, c->continue_requested_by);
    if (account_role_allows(l->viewer, ACT_SUIT_REVIEW))
        w.viewer_review_tasks = daily_todo_kinds_of_suit(&w.task_facts, DAY_REVIEWER, l->today);
    for (enum daily_todo_kind k = 0; k < DAY_TASK_KINDS && w.tasks >> k != 0; k++)
        if ((w.tasks & DAY_BIT(k)) != 0) TRY(add_suit_task_todo(l, s, &w, k));
    return buf_add(&l->suit_states, (struct bytes){(const uint8_t *)&w, sizeof w});
}

/* --- finding a deadline's suit ---------------------------------------------------------------- */

static int compare_by_loan_newest_first(const void *a, const void *b)
{
    const struct suit_todo_state *x = a, *y = b;
    if (x->loan_id != y->loan_id) return x->loan_id < y->loan_id ? -1 : 1;
    return x->suit_id > y->suit_id ? -1 : x->suit_id < y->suit_id;
}

static void sort_suits_by_loan(struct todo_list *l)
{
    const size_t size = sizeof(struct suit_todo_state);
    if (!l->are_suits_sorted && l->suit_states.n > 0)
        qsort(l->suit_states.p, l->suit_states.n / size, size, compare_by_loan_newest_first);
    l->are_suits_sorted = true;
}

/* Returns the loan's suit with this reference, or else its newest that was not dropped, or NULL. */
static struct suit_todo_state *find_suit_todo_state(const struct buf *suit_states, int64_t loan_id,
                                                    struct bytes reference)
{
    struct suit_todo_state *all = (void *)suit_states->p, *newest = NULL;
    const size_t            n = suit_states->n / sizeof *all;
    size_t                  at = 0;
    for (size_t end = n; at < end;) {
        const size_t middle = at + (end - at) / 2;
        if (all[middle].loan_id < loan_id) at = middle + 1;
        else end = middle;
    }
    for (; at < n && all[at].loan_id == loan_id; at++) {
        if (bytes_eq(all[at].task_facts.reference, reference)) return &all[at];
        if (newest == NULL && all[at].task_facts.suit != SUIT_DROPPED) newest = &all[at];
    }
    return newest;
}

static void find_suit_of_deadline(const struct todo_list *l, struct deadline_todo_context *r)
{
    const struct bytes reference = bytes_str(deadline_suit_reference(r->row));
    r->suit_state = find_suit_todo_state(&l->suit_states, r->loan->loan_id, reference);
    r->has_suit_page =
        r->suit_state != NULL &&
        (reference.n == 0 || bytes_eq(r->suit_state->task_facts.reference, reference));
}

const struct suit_todo_state *todo_list_find_suit(struct todo_list *l, int64_t loan_id,
                                                  const char *reference)
{
    sort_suits_by_loan(l);
    return find_suit_todo_state(&l->suit_states, loan_id, bytes_str(reference));
}

/* --- to-do items for deadlines ---------------------------------------------------------------- */

static struct todo_item todo_of_deadline(const struct todo_list             *l,
                                         const struct deadline_todo_context *r)
{
    struct todo_item d = {.loan_id = r->loan->loan_id,
                          .urgency = todo_urgency_of(r->row),
                          .is_doubtful = r->row->state == DEADLINE_DOUBTFUL,
                          .is_held = r->row->state == DEADLINE_SUSPENDED_BY_SUIT,
                          .due_on = r->row->last,
                          .latest = r->row->latest,
                          .law = r->row->wording->legal_source,
                          .rights_at_risk_n = r->row->rights_at_stake};
    const int64_t    left = earliest_deadlines_lacks_end_of_freeze(r->row)
                                ? 0 /* It may end on any day. */
                                : date_to_days(d.due_on) - date_to_days(l->today);
    d.group = r->row->who == DEADLINE_OF_COURT ? TODOS_COURT
              : d.urgency == TODO_OVERDUE      ? TODOS_OPEN
              : left <= 0                      ? TODOS_DUE
              : left <= WEEK_DAYS              ? TODOS_WEEK
                                               : TODOS_MONTH;
    (void)snprintf(d.code, sizeof d.code, "%s", r->row->wording->api_name);
    todo_set_debt(&d, r->loan->owed);
    return d;
}

static bool is_guarantor_deadline(const struct deadline *row)
{
    return row->code == LAST_DAY_GUARANTEE || row->code == LAST_DAY_GUARANTOR_LIMITATION;
}

static const char *guarantor_or_asset_name_of_deadline(const struct deadline *row)
{
    return is_guarantor_deadline(row) ? row->party_label : row->asset_name;
}

/* Stores the text that names a to-do item's party, such as "A, guarantor of B" in Chinese. If
 * `existing_text` is not NULL, the item already names other parties, and this party is added in
 * front. */
static enum gz_err store_party_text(struct todo_list *l, const struct deadline_todo_context *r,
                                    const char *existing_text, size_t *offset)
{
    DEFER(wiped_buf_fini) struct buf who = {0};
    const char                      *borrower = r->loan->history->borrower;
    const char                      *named = guarantor_or_asset_name_of_deadline(r->row);
    if (existing_text != NULL && named[0] == 0) return GZ_OK;
    if (borrower[0] == 0) borrower = r->loan->history->contract_no;
    if (borrower[0] == 0) borrower = r->loan->history->id;
    if (named[0] == 0) return todo_list_store_text(l, borrower, offset);
    if (existing_text != NULL) TRY(buf_add_all(&who, named, "、", existing_text));
    else
        TRY(buf_add_all(&who, named, "，", borrower,
                        is_guarantor_deadline(r->row) ? "的保证人" : "一案"));
    TRY(buf_add_byte(&who, 0));
    return todo_list_store_text(l, (const char *)who.p, offset);
}

static const char *suit_reference_for_todo_url(const struct deadline_todo_context *r)
{
    return r->has_suit_page ? (const char *)r->suit_state->task_facts.reference.p : "";
}

/* Appends a hearing's details to l->texts: its date if the to-do item shows none, who attends, and
 * any clash with another hearing of that person. */
static enum gz_err store_hearing_details_text(struct todo_list                   *l,
                                              const struct deadline_todo_context *r)
{
    const struct hearing *h = r->hearing;
    if (r->todo.is_pending_task)
        TRY(buf_addf(&l->texts, "，%s开庭", date_in_chinese(h->slot.on).text));
    if (h->attendee.person[0] != 0) TRY(buf_add_all(&l->texts, "，", h->attendee.person, "出庭"));
    if (r->clash == NULL) return GZ_OK;
    TRY(buf_add_str(&l->texts, "，但其"));
    return hearing_describe_clash(h, r->clash, &l->texts);
}

static enum gz_err store_todo_texts(struct todo_list *l, struct deadline_todo_context *r)
{
    const struct loan_history     *history = r->loan->history;
    const struct suit_in_history  *suit = loan_history_suit_by_reference(history, r->row->suit);
    struct todo_item_text_offsets *t = &r->todo.text;
    TRY(store_party_text(l, r, NULL, &t->party));
    TRY(todo_list_store_text(l, r->row->wording->label, &t->kind));
    TRY(todo_list_store_text(l, r->row->wording->required_action, &t->action));
    TRY(todo_list_store_text(l, r->row->wording->consequence, &t->consequence));
    TRY(todo_list_store_text(l, r->row->time, &t->time_of_day));
    TRY(todo_list_store_text(l, history->id, &t->loan));
    TRY(todo_list_store_text(l, history->contract_no, &t->contract_no));
    TRY(todo_list_store_text(l, suit_reference_for_todo_url(r), &t->suit));
    TRY(todo_list_store_text(l, r->row->fee_sent, &t->details));
    if (suit->part != NULL && (r->todo.task == DAY_ENFORCEABLE || r->row->code == LAST_DAY_ENFORCE))
        TRY(todo_row_name_missed(l, judgment_instalment_status(history, &suit->judged, NULL),
                                 &r->todo));
    if (r->todo.task == DAY_AGREEMENT)
        TRY(todo_row_name_missed(l, enforcement_agreement_of(history, suit).standing, &r->todo));
    if (r->todo.group != TODOS_COURT && r->row->code != LAST_DAY_HEARING) return GZ_OK;
    t->details = l->texts.n;
    const char *court = suit->court;
    TRY(buf_add_all(&l->texts, court[0] == 0 && r->hearing != NULL ? "法院" : court,
                    r->row->code == LAST_DAY_HEARING ? suit->course.room : ""));
    if (r->hearing != NULL) TRY(store_hearing_details_text(l, r));
    return buf_add_byte(&l->texts, 0);
}

static enum gz_err assign_and_append_deadline_todo(struct todo_list             *l,
                                                   struct deadline_todo_context *r)
{
    struct todo_item           *d = &r->todo;
    const struct assignee_query claim = {d->loan_id, d->code, r->loan->lent_by,
                                         r->suit_state == NULL ? 0 : r->suit_state->officer};
    TRY(todo_assignee_cache_find(&l->assignees, &claim, &d->assignee));
    d->is_mine = d->is_mine || d->assignee == 0 || todo_list_is_viewer_account(l, d->assignee);
    TRY(store_todo_texts(l, r));
    return todo_list_add(l, d);
}

enum gz_err todo_list_add_of_row(struct todo_list *l, struct deadline_todo_context *r)
{
    find_suit_of_deadline(l, r);
    return assign_and_append_deadline_todo(l, r);
}

/* A pending suit keeps such a right, and no letter can add to that. Its day is never due. */
static bool leaves_nothing_to_do(const struct todo_item *d)
{
    return d->next_step == todo_next_step_by_id(NEXT_HELD);
}

/* Adds a deadline to the to-do list. Deadlines that need the same action on the same day share one
 * item. The item's index is stored in `item_indexes`, which has one element per deadline of the
 * loan. */
static enum gz_err add_deadline_todo(struct todo_list *l, struct deadline_todo_context *r,
                                     size_t *item_indexes)
{
    const struct deadline *rows = r->loan->todo_rows.all;
    const size_t           n = (size_t)(r->row - rows);
    struct todo_item      *same = NULL;
    r->todo = todo_of_deadline(l, r);
    find_suit_of_deadline(l, r);
    r->todo.next_step = choose_next_step_for_deadline_todo(l, r);
    if (leaves_nothing_to_do(&r->todo)) r->todo.group = TODOS_OPEN;
    item_indexes[n] = todo_list_size(l);
    for (size_t i = 0; i < n; i++) {
        struct todo_item *d = todo_list_at(l, item_indexes[i]);
        if (!todos_share_display_row(d, &r->todo) ||
            strcmp(todo_list_text_at(l, d->text.suit), suit_reference_for_todo_url(r)) != 0)
            continue;
        same = d;
        item_indexes[n] = item_indexes[i];
        if (strcmp(guarantor_or_asset_name_of_deadline(&rows[i]),
                   guarantor_or_asset_name_of_deadline(r->row)) == 0)
            return GZ_OK;
    }
    return same == NULL
               ? assign_and_append_deadline_todo(l, r)
               : store_party_text(l, r, todo_list_text_at(l, same->text.party), &same->text.party);
}

/* Lists a distant hearing as a pending task if it has no attendee, or if the attendee has another
 * hearing at a clashing time. */
static enum gz_err add_todo_for_hearing_attendance(struct todo_list             *l,
                                                   struct deadline_todo_context *r)
{
    struct todo_item *d = &r->todo;
    d->next_step = choose_next_step_for_deadline_todo(l, r);
    if (d->next_step == todo_next_step_by_id(NEXT_ATTENDED)) return GZ_OK;
    d->group = r->clash != NULL ? TODOS_CHANGE : TODOS_OPEN;
    d->is_pending_task = true;
    d->task = DAY_TASK_KINDS;
    d->due_on = (struct date){0};
    d->since = r->row->from;
    return assign_and_append_deadline_todo(l, r);
}

/* Adds a deadline that is still too far away for the to-do list to the calendar. A matching task of
 * the suit, such as paying the fee, gets the deadline as its due date. */
static enum gz_err add_distant_deadline_to_calendar(struct todo_list             *l,
                                                    struct deadline_todo_context *r)
{
    if (r->row->code == LAST_DAY_RENEW) return missing_day_todos_add_freeze(l, r->loan, r->row);
    r->todo = todo_of_deadline(l, r);
    find_suit_of_deadline(l, r);
    if (r->has_suit_page) {
        struct suit_todo_input *c = &r->suit_state->task_facts;
        if (r->row->code == LAST_DAY_FEE) c->fee_due = r->todo.due_on;
        if (r->row->code == LAST_DAY_SUPPLEMENT) c->supplement_due = r->todo.due_on;
        if (c->filing_due.year == 0) c->filing_due = c->supplement_due;
    }
    TRY(buf_add(&l->calendar_items, (struct bytes){(const uint8_t *)&r->todo, sizeof r->todo}));
    return r->row->code == LAST_DAY_HEARING ? add_todo_for_hearing_attendance(l, r) : GZ_OK;
}

/* Adds a task that follows from the court's docket but has no deadline. */
static enum gz_err add_todo_arising_from_docket(struct todo_list                 *l,
                                                const struct loan_deadlines_view *loan,
                                                const char *reference, struct daily_todo_group t)
{
    struct deadline              row = deadline_blank;
    struct deadline_todo_context r = {.loan = loan, .row = &row, .todo = todo_of_pending_task(&t)};
    row.suit = reference;
    r.todo.loan_id = loan->loan_id;
    if (money_fen(t.amount) == 0) todo_set_debt(&r.todo, loan->owed);
    find_suit_of_deadline(l, &r);
    r.todo.next_step = next_step_for_todo_arising_from_docket(&r);
    return assign_and_append_deadline_todo(l, &r);
}

/* Adds the task of reviewing a typed balance, a sale or a write-off. Any reviewer with
 * access to the loan may answer it. */
static enum gz_err add_sale_or_write_off_review_todo(struct todo_list                 *l,
                                                     const struct loan_deadlines_view *loan)
{
    const struct daily_todo_group t = {DAY_STATUS_REVIEW,
                                       .waiting_since = loan->history->unreviewed_on};
    if (t.waiting_since.year == 0 || !account_role_allows(l->viewer, ACT_SUIT_CONFIRM))
        return GZ_OK;
    struct deadline_todo_context r = {
        .loan = loan, .row = &deadline_blank, .todo = todo_of_pending_task(&t)};
    r.todo.loan_id = loan->loan_id;
    todo_set_debt(&r.todo, loan->owed);
    r.todo.is_for_whole_role = r.todo.is_mine = true;
    TRY(store_todo_texts(l, &r));
    return todo_list_add(l, &r.todo);
}

/* Adds a to-do item about a judgment, with a link to the suit's page. That page exists even for a
 * suit that was filed on paper. Does nothing if the task has no start date. */
static enum gz_err add_todo_about_judgment(struct todo_list                 *l,
                                           const struct loan_deadlines_view *loan,
                                           const char *reference, struct daily_todo_group t)
{
    if (t.waiting_since.year == 0) return GZ_OK;
    TRY(add_todo_arising_from_docket(l, loan, reference, t));
    return todo_list_store_text(l, reference, &todo_list_at(l, todo_list_size(l) - 1)->text.suit);
}

const enum daily_todo_kind todo_task_of_check[] = {[CHECK_SUM_STOPPED] = DAY_SUM_STOPPED,
                                                   [CHECK_UPGRADE_STOP] = DAY_OLD_STOPS,
                                                   [CHECK_BALANCE] = DAY_BALANCE_REVIEW,
                                                   [CHECK_DATE_CONFLICT] = DAY_TWO_SOURCES,
                                                   [CHECK_DOMICILE] = DAY_TWO_SOURCES,
                                                   [CHECK_MONEY_AWAITED] = DAY_AWAITING_MONEY,
                                                   [CHECK_ENFORCEMENT_ENDED] = DAY_ENDED_REVIEW,
                                                   [CHECK_SETTLED] = DAY_SETTLED_REVIEW,
                                                   [CHECK_OPERATIVE_PART] = DAY_PART_REVIEW,
                                                   [CHECK_PART_DIFFERS] = DAY_PART_DIFFERS,
                                                   [CHECK_MONEY_EXPECTED] = DAY_MONEY_EXPECTED,
                                                   [CHECK_SALE_OPEN] = DAY_SALE_OPEN,
                                                   [CHECK_OLD_PROPERTY] = DAY_OLD_PROPERTY,
                                                   [CHECK_COURT_MONEY] = DAY_COURT_MONEY,
                                                   [CHECK_REVERSAL_SHOWN] = DAY_REVERSAL_SHOWN,
                                                   [CHECK_AGREEMENT] = DAY_AGREEMENT,
                                                   [CHECK_REMAINDER] = DAY_REMAINDER_CHECK,
                                                   [CHECK_OTHER_BORROWER] = DAY_OTHER_BORROWER,
                                                   [CHECK_EARLY_SERVICE] = DAY_EARLY_SERVICE,
                                                   [CHECK_COURT_UNTOLD] = DAY_TELL_COURT,
                                                   [CHECK_UPGRADE_SUM] = DAY_OLD_SUMS,
                                                   [CHECK_CLAIM_PAID] = DAY_CHANGED,
                                                   [CHECK_CLAIM_FELL] = DAY_CHANGED};

/* Adds a to-do item for a discrepancy in a loan's data. Those that lead to the same task share one
 * item. Any reviewer with access to the loan may answer one that needs a reviewer. */
static enum gz_err add_discrepancy_todo(struct todo_list *l, const struct loan_deadlines_view *loan,
                                        const struct discrepancy_to_verify *discrepancy)
{
    DEFER(wiped_buf_fini) struct buf description = {0};
    struct daily_todo_group          t = {todo_task_of_check[discrepancy->kind],
                                          .waiting_since = discrepancy->since};
    const bool                       is_review = discrepancy_needs_reviewer(discrepancy);
    if (is_review && !account_role_allows(l->viewer, ACT_SUIT_CONFIRM)) return GZ_OK;
    POOL_EACH(alike, loan->history->checks) {
        if (todo_task_of_check[alike->kind] != t.kind) continue;
        if (alike < discrepancy) return GZ_OK;
        TRY(buf_add_str(&description, alike->says));
        TRY(money_add(t.amount, alike->amount.sum, &t.amount));
    }
    TRY(add_todo_arising_from_docket(l, loan, discrepancy->suit, t));
    struct todo_item *d = todo_list_at(l, todo_list_size(l) - 1);
    if (money_fen(t.amount) != 0) d->amount_label = "未到账金额";
    if (is_review) {
        d->is_for_whole_role = d->is_mine = true;
        d->assignee = 0;
    }
    d->text.suit = 0;
    TRY(todo_list_store_text(l, discrepancy->suit, &d->text.suit));
    return todo_list_store_bytes(l, buf_bytes(&description), &d->text.details);
}

/* A sale cannot be undone, so the task is due at once if an auction is ahead. */
static enum gz_err add_statement_todo(struct todo_list *l, const struct loan_deadlines_view *loan,
                                      const struct discrepancy_to_verify *check)
{
    static const struct motion_to_meet_deadline statement = {LAST_DAY_CODES, MOTION_STATEMENT,
                                                             "起草履行情况说明"};
    TRY(add_todo_about_judgment(
        l, loan, check->suit,
        (struct daily_todo_group){DAY_TELL_COURT, .waiting_since = check->since}));
    struct todo_item *d = todo_list_at(l, todo_list_size(l) - 1);
    d->motion = &statement;
    if (date_is_known(check->due_on)) {
        d->group = TODOS_DUE;
        d->urgency = TODO_RED;
        d->due_on = check->due_on;
    }
    return todo_list_store_text(l, check->says, &d->text.details);
}

/* Adds the to-do items that follow a judgment. The task of enforcing the judgment is left out once
 * the deadline for enforcement is on the to-do list. */
static enum gz_err add_todos_about_judgment(struct todo_list                 *l,
                                            const struct loan_deadlines_view *loan,
                                            const struct suit_in_history     *suit)
{
    const char                   *reference = suit->reference;
    const struct daily_todo_group part = {DAY_PART_DUE, .waiting_since = suit->part_due_on};
    const struct daily_todo_group effect = {DAY_EFFECT_DUE, .waiting_since = suit->effect_due_on};
    const struct daily_todo_group unpaid = {DAY_ENFORCEABLE, .waiting_since = suit->enforce_from};
    const bool                    is_unpaid =
        unpaid.waiting_since.year != 0 &&
        date_to_days(unpaid.waiting_since) <= date_to_days(l->today) &&
        deadline_rows_find(&loan->todo_rows, LAST_DAY_ENFORCE, reference) == NULL;
    TRY(add_todo_about_judgment(l, loan, reference, effect));
    const struct daily_todo_group    rest = {DAY_REMAINDER,
                                             .waiting_since = suit->remainder.overdue_since};
    const enum instalment_plan_state plan =
        agreed_plan_from_offers(&loan->history->plan)->standing.state;
    if (rest.waiting_since.year != 0 && plan != INSTALMENT_PLAN_RUNNING &&
        find_suit_todo_state(&l->suit_states, loan->loan_id, BYTES_LIT("")) ==
            find_suit_todo_state(&l->suit_states, loan->loan_id, bytes_str(reference)))
        TRY(add_todo_about_judgment(l, loan, reference, rest));
    return add_todo_about_judgment(l, loan, reference,
                                   is_unpaid && part.waiting_since.year == 0 ? unpaid : part);
}

/* Adds a to-do item for requesting a refund of the court fee, since courts refund only on request.
 * No item is added after the refund's deadline, or if a judgment leaves it unclear whether any
 * refund is due. */
static enum gz_err add_fee_refund_todo(struct todo_list *l, const struct loan_deadlines_view *loan,
                                       const char *reference)
{
    const struct court_fee_status *fee = &find_suit_figures_in_loan(loan, reference)->fee;
    if (days_since_1970_or_zero(l->today) > days_since_1970_or_zero(fee->refund_by)) return GZ_OK;
    const struct daily_todo_group t = {DAY_REFUND, .waiting_since = fee->refund_from};
    struct deadline               row = deadline_blank;
    struct deadline_todo_context  r = {.loan = loan, .row = &row, .todo = todo_of_pending_task(&t)};
    row.suit = reference;
    r.todo.loan_id = loan->loan_id;
    find_suit_of_deadline(l, &r);
    const int64_t refund = todo_set_fee_refund_amount(&r);
    if (refund < 0 && fee->cause == REFUND_JUDGMENT && fee->account.due_early == 0) return GZ_OK;
    TRY(todo_list_store_text(l, refund_wording[fee->cause].description, &r.todo.text.details));
    return assign_and_append_deadline_todo(l, &r);
}

static enum gz_err add_instalment_todo(struct todo_list *l, const struct loan_deadlines_view *loan,
                                       const struct suit_in_history *suit, struct dated_sum unpaid,
                                       struct deadline_wording wording)
{
    const int64_t days = unpaid.day - date_to_days(l->today);
    if (days < 0 || days > INSTALMENT_NOTICE_DAYS || unpaid.amount == 0) return GZ_OK;
    wording.required_action = "提醒对方按期付款，并核对到账";
    struct deadline              row = deadline_blank;
    struct deadline_todo_context r = {.loan = loan, .row = &row};
    row.wording = &wording;
    row.suit = suit->reference;
    row.last = row.latest = date_of_days(unpaid.day);
    row.level = DEADLINE_YELLOW;
    r.todo = todo_of_deadline(l, &r);
    todo_set_amount(&r.todo, money_of_fen(unpaid.amount), "本期应还");
    r.todo.next_step = todo_next_step_by_id(NEXT_INSTALMENT);
    find_suit_of_deadline(l, &r);
    TRY(assign_and_append_deadline_todo(l, &r));
    return todo_list_store_text(l, suit->reference,
                                &todo_list_at(l, todo_list_size(l) - 1)->text.suit);
}

/* Adds a to-do item for each unpaid instalment of a court settlement (调解书) that is not yet
 * overdue. The task of applying for enforcement covers the overdue ones. Adds nothing if a missed
 * instalment has made the whole debt due. A running 执行和解 has its next instalment instead. */
static enum gz_err add_instalment_todos(struct todo_list *l, const struct loan_deadlines_view *loan,
                                        const struct suit_in_history *suit)
{
    static const struct deadline_wording agreed = {"agreement_instalment", "执行和解分期付款",
                                                   .consequence = "可申请恢复执行"};
    const struct deadline_wording wording = {"instalment", "调解书分期付款",
                                             .consequence = suit->judged.terms.is_accelerated
                                                                ? "其余各期一并到期，可申请执行"
                                                                : "可就该期申请执行"};
    const struct enforcement_agreement a = enforcement_agreement_of(loan->history, suit);
    if (enforcement_agreement_governs(loan->history, &a) &&
        a.standing.state == INSTALMENT_PLAN_RUNNING)
        return add_instalment_todo(l, loan, suit, a.standing.next_instalment, agreed);
    const bool is_in_force = suit->enforce_from.year != 0;
    if (suit->part == NULL || (!is_in_force && suit->effect_due_on.year == 0)) return GZ_OK;
    if (is_in_force && suit->judged.terms.is_accelerated &&
        date_to_days(suit->enforce_from) <= date_to_days(l->today))
        return GZ_OK;
    const struct judgment_debt_terms *terms = &suit->judged.terms;
    struct instalment_status          each[OWED_INSTALMENTS_MAX];
    (void)judgment_instalment_status(loan->history, &suit->judged, each);
    for (size_t i = 0; i < terms->instalments_n; i++)
        TRY(add_instalment_todo(
            l, loan, suit, (struct dated_sum){terms->instalments[i].day, each[i].unpaid}, wording));
    return GZ_OK;
}

enum gz_err todo_list_add_deadlines(void *list, const struct loan_deadlines_view *loan)
{
    struct todo_list              *l = list;
    DEFER(free_pointer_at) size_t *places = calloc(loan->todo_rows.n + 1, sizeof *places);
    if (places == NULL) return GZ_MEMORY;
    sort_suits_by_loan(l);
    POOL_EACH(row, loan->todo_rows)
        TRY(add_deadline_todo(l, &(struct deadline_todo_context){.loan = loan, .row = row},
                              places));
    POOL_EACH(row, loan->calendar_rows)
        TRY(add_distant_deadline_to_calendar(
            l, &(struct deadline_todo_context){.loan = loan, .row = row}));
    POOL_EACH(suit, loan->history->suits) {
        const char                   *reference = suit->reference;
        const struct daily_todo_group end = {DAY_END_UNKNOWN,
                                             .waiting_since = suit->course.concluded_on};
        const struct daily_todo_group unserved = {DAY_UNSERVED,
                                                  .waiting_since = suit->course.unserved_on};
        if (suit->is_end_unknown && !suit->is_entered)
            TRY(add_todo_arising_from_docket(l, loan, reference, end));
        if (unserved.waiting_since.year != 0)
            TRY(add_todo_arising_from_docket(l, loan, reference, unserved));
        ended_suit_todo_drop_if_paid(l, loan, reference);
        TRY(missing_day_todos_add_receipt(l, loan, reference));
        TRY(add_todos_about_judgment(l, loan, suit));
        TRY(add_instalment_todos(l, loan, suit));
        TRY(add_fee_refund_todo(l, loan, reference));
        l->undated_n += find_suit_figures_in_loan(loan, reference)->needed_days != 0;
    }
    POOL_EACH(check, loan->history->checks) {
        if (check->kind == CHECK_UPGRADE_STOP) l->old_stops_n++;
        else if (check->kind == CHECK_UPGRADE_SUM) l->old_sums_n++;
        else if (check->kind == CHECK_COURT_UNTOLD) TRY(add_statement_todo(l, loan, check));
        else TRY(add_discrepancy_todo(l, loan, check));
    }
    const struct daily_todo_group unclear = {DAY_PARTY_UNCLEAR,
                                             .waiting_since = loan->history->unclear_on};
    if (unclear.waiting_since.year != 0) TRY(add_todo_arising_from_docket(l, loan, "", unclear));
    return add_sale_or_write_off_review_todo(l, loan);
}

/* --- sorting the to-do list for display ------------------------------------------------------- */

void todo_list_filter(struct todo_list *l,
                      bool (*is_kept)(const void *ctx, const struct todo_item *d), const void *ctx)
{
    size_t kept = 0;
    for (size_t i = 0; i < todo_list_size(l); i++)
        if (is_kept(ctx, todo_list_at(l, i))) *todo_list_at(l, kept++) = *todo_list_at(l, i);
    l->items.n = kept * sizeof(struct todo_item);
}

static bool has_next_step(const void *, const struct todo_item *d)
{
    return d->next_step != NULL;
}

/* Removes the tasks that would appear twice, because a deadline's to-do item already shows them. A
 * remaining task to pay the court fee or to correct the filing is given its due date. */
static void drop_tasks_duplicating_deadline_todos(struct todo_list *l)
{
    struct suit_todo_state *works;
    for (size_t i = todo_list_get_suit_states(l, &works); i-- > 0;)
        for (int k = 0; k < __builtin_popcountll(works[i].tasks); k++) {
            struct todo_item *d = todo_list_at(l, works[i].first_todo + (size_t)k);
            if ((works[i].tasks_shown_by_deadline & DAY_BIT(d->task)) != 0) d->next_step = NULL;
            if (d->task == DAY_FEE || d->task == DAY_SUPPLEMENT)
                d->due_on = daily_todo_make_task_for_suit(&works[i].task_facts, d->task).due;
        }
    todo_list_filter(l, has_next_step, NULL);
}

enum gz_err todo_list_add_summary_of_tasks(struct todo_list *l, const struct daily_todo_group *t)
{
    struct todo_item d = todo_of_pending_task(t);
    size_t           at = todo_list_size(l);
    if (t->tasks_n == 0) return GZ_OK;
    d.is_for_whole_role = d.is_mine = true;
    d.text.party = l->texts.n;
    TRY(buf_addf(&l->texts, "%zu %s", t->tasks_n, daily_todo_title(t->kind)));
    TRY(buf_add_byte(&l->texts, 0));
    TRY(todo_list_add(l, &d));
    for (; at > 0 && todos_compare_rows(todo_list_at(l, at - 1), &d, l->today) > 0; at--)
        *todo_list_at(l, at) = *todo_list_at(l, at - 1);
    *todo_list_at(l, at) = d;
    return GZ_OK;
}

static enum gz_err sum_loans_ready_to_sue(const struct todo_list            *l,
                                          struct loans_ready_to_sue_summary *out)
{
    const struct unsued_loan *loans = (const void *)l->unsued_loans.p;
    for (size_t i = 0; i < l->unsued_loans.n / sizeof *loans; i++) {
        const struct date ends = loans[i].first_expiry_on;
        if (!loans[i].is_ready_to_sue) continue;
        out->loans_n++;
        TRY(money_add(out->total, loans[i].total, &out->total));
        if (ends.year != 0 && (out->earliest_right_expiry.year == 0 ||
                               date_to_days(ends) < date_to_days(out->earliest_right_expiry)))
            out->earliest_right_expiry = ends;
    }
    return GZ_OK;
}

enum gz_err todo_list_sort_and_finish(struct todo_list *l)
{
    struct loans_ready_to_sue_summary rest = {0};
    drop_tasks_duplicating_deadline_todos(l);
    todo_order_sort(l);
    if (account_role_allows(l->viewer, ACT_SUIT_DRAFT)) TRY(sum_loans_ready_to_sue(l, &rest));
    TRY(todo_list_add_summary_of_tasks(
        l, &(struct daily_todo_group){.kind = DAY_OLD_STOPS, .tasks_n = l->old_stops_n}));
    TRY(todo_list_add_summary_of_tasks(
        l, &(struct daily_todo_group){.kind = DAY_OLD_SUMS, .tasks_n = l->old_sums_n}));
    TRY(todo_list_add_summary_of_tasks(
        l, &(struct daily_todo_group){.kind = DAY_LACKS_DAYS, .tasks_n = l->undated_n}));
    return todo_list_add_summary_of_tasks(
        l,
        &(struct daily_todo_group){.kind = DAY_SUE, .tasks_n = rest.loans_n, .amount = rest.total});
}

/* Sets the amount shown on a suit's to-do items to today's debt, because the sum claimed is out of
 * date by then. Items about the suit's documents or the court fee keep their own amounts. */
static void set_todo_amounts_to_current_debt(struct todo_list *l, struct deadline_cache *deadlines)
{
    const uint64_t own_sum = DAY_BIT(DAY_FEE) | DAY_BIT(DAY_APPROVE) | DAY_BIT(DAY_HAND_IN) |
                             DAY_BIT(DAY_REDRAFT) | DAY_BIT(DAY_REVISE) | DAY_BIT(DAY_COMPLETE);
    struct suit_todo_state *works;
    for (size_t i = todo_list_get_suit_states(l, &works); i-- > 0;)
        for (int k = 0; k < __builtin_popcountll(works[i].tasks); k++) {
            struct todo_item *d = todo_list_at(l, works[i].first_todo + (size_t)k);
            if ((own_sum & DAY_BIT(d->task)) == 0)
                todo_set_debt(d, deadline_cache_loan_debt(deadlines, l->today, d->loan_id));
        }
}

static enum gz_err expect_officer_of_suit(void *assignees, const struct cached_suit *s)
{
    return todo_assignee_cache_expect(assignees, s->metadata.officer_id);
}

/* Other pages wait while a cache is visited, so the visits should not ask the database. */
static enum gz_err read_assignees_before_visits(struct todo_list *l, struct suit_list_cache *suits,
                                                const struct permission_request *who)
{
    TRY(suit_list_cache_for_each_suit(suits, who, &(struct list_cache_cursor){0},
                                      expect_officer_of_suit, &l->assignees));
    return todo_assignee_cache_read_accounts(&l->assignees);
}

enum gz_err todo_list_read(struct todo_list *l, struct suit_list_cache *suits,
                           struct deadline_cache *deadlines, const struct permission_request *who)
{
    TRY(todo_list_begin(l));
    TRY(read_assignees_before_visits(l, suits, who));
    TRY(hearing_list_read(&l->hearings, deadlines, l->today));
    TRY(suit_list_cache_unsued_loans(suits, who, &l->unsued_loans));
    TRY(sum_loans_ready_to_sue(l, &l->suable_summary));
    TRY(suit_list_cache_for_each_suit(suits, who, &(struct list_cache_cursor){0},
                                      todo_list_add_suit_tasks, l));
    TRY(deadline_cache_each_loan(deadlines, who, l->today, todo_list_add_deadlines, l));
    set_todo_amounts_to_current_debt(l, deadlines);
    TRY(memo_todos_add(l, deadlines, who));
    TRY(todo_list_add_settlements(l, deadlines, who));
    TRY(todo_list_sort_and_finish(l));
    return todo_list_add_compliance_items(l, who);
}

enum gz_err todo_list_read_loan(struct todo_list *l, struct suit_list_cache *suits,
                                struct deadline_cache           *deadlines,
                                const struct permission_request *who,
                                const struct loan_deadlines     *loan)
{
    TRY(todo_list_begin(l));
    if (deadline_rows_find(&loan->rows, LAST_DAY_HEARING, NULL) != NULL)
        TRY(hearing_list_read(&l->hearings, deadlines, l->today));
    TRY(suit_list_cache_for_each_suit(suits, who, &(struct list_cache_cursor){0},
                                      todo_list_add_suit_tasks, l));
    TRY(deadline_cache_visit_history(l->only_loan, loan->history, l->today, todo_list_add_deadlines,
                                     l));
    TRY(todo_list_add_settlements(l, deadlines, who));
    return todo_list_sort_and_finish(l);
}

enum gz_err todo_list_read_compliance_only(struct todo_list                *l,
                                           const struct permission_request *who)
{
    TRY(buf_add_byte(&l->texts, 0));
    return todo_list_add_compliance_items(l, who);
}

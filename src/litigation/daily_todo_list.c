#include "litigation/daily_todo_list.h"

#include <assert.h>

enum { SOON_DAYS = 7 };

static const struct {
    const char *name, *title, *consequence, *act;
    unsigned    whose;
} kinds[] = {
#define DAY_TASK_ROW(constant, name, whose, title, consequence, act, ...)                          \
    {name, title, consequence, act, whose},
    DAY_TASKS(DAY_TASK_ROW)
#undef DAY_TASK_ROW
};

/* --- sorting and merging tasks into the to-do list -------------------------------------------- */

static enum daily_todo_urgency urgency_of_due_date(struct date due, struct date today)
{
    if (due.year == 0) return DAY_UNDATED;
    const int64_t left = date_to_days(due) - date_to_days(today);
    return left <= 0 ? DAY_DUE : left <= SOON_DAYS ? DAY_WITHIN_WEEK : DAY_LATER;
}

static bool todo_sorts_before(const struct daily_todo_group *a, const struct daily_todo_group *b)
{
    return a->urgency != b->urgency ? a->urgency < b->urgency : a->kind < b->kind;
}

static bool is_earlier_known_date(struct date a, struct date b)
{
    return a.year != 0 && (b.year == 0 || date_to_days(a) < date_to_days(b));
}

static void merge_todo_into_group(struct daily_todo_group *into, const struct daily_todo_group *t)
{
    const bool is_first = is_earlier_known_date(t->due, into->due) ||
                          is_earlier_known_date(t->waiting_since, into->waiting_since);
    into->tasks_n++;
    (void)(money_add(into->amount, t->amount, &into->amount) == GZ_OK);
    if (!is_first) return;
    into->due = t->due;
    into->waiting_since = t->waiting_since;
    into->first_suit_reference = t->first_suit_reference;
}

static void insert_or_merge_todo(struct daily_todo_list *l, const struct daily_todo_group *t)
{
    size_t at = 0;
    while (at < l->n && todo_sorts_before(&l->tasks[at], t)) at++;
    if (at < l->n && !todo_sorts_before(t, &l->tasks[at]))
        return merge_todo_into_group(&l->tasks[at], t);
    assert(l->n < COUNT_OF(l->tasks));
    for (size_t i = l->n++; i > at; i--) l->tasks[i] = l->tasks[i - 1];
    l->tasks[at] = *t;
}

/* --- deriving the to-do tasks of one suit ----------------------------------------------------- */

/* Maps the staff tasks that arise from court filings to the kinds of task on the daily to-do list.
 * Mere feedback on a user's own action is not listed. */
static const struct {
    enum filing_staff_task filing_task;
    enum daily_todo_kind   kind;
} filing_task_map[] = {
    {FILING_TASK_FEE, DAY_FEE},
    {FILING_TASK_SUPPLEMENT_DUE, DAY_SUPPLEMENT},
    {FILING_TASK_DEFECTS, DAY_UNTAKEN},
    {FILING_TASK_RETURNED, DAY_STOPPED},
    {FILING_TASK_REFUSED, DAY_STOPPED},
    {FILING_TASK_DISMISSED, DAY_STOPPED},
    {FILING_TASK_WITHDRAWN, DAY_STOPPED},
    {FILING_TASK_DEEMED_WITHDRAWN, DAY_STOPPED},
    {FILING_TASK_ABSENT, DAY_ABSENT},
    {FILING_TASK_TRANSFER, DAY_TRANSFER},
    {FILING_TASK_REQUEST_REFUSED, DAY_REQUEST_REFUSED},
    {FILING_TASK_CONFLICT, DAY_DISPUTED},
    {FILING_TASK_RECEIPT, DAY_DISPUTED},
    {FILING_TASK_VANISHED, DAY_DISPUTED},
    {FILING_TASK_UNKNOWN_STATE, DAY_DISPUTED},
    {FILING_TASK_DOUBLE, DAY_DISPUTED},
    {FILING_TASK_UNCHECKED, DAY_DISPUTED},
    {FILING_TASK_FILED_THOUGH_DROPPED, DAY_TAKEN_THOUGH_DROPPED},
    {FILING_TASK_STUCK, DAY_STUCK},
    {FILING_TASK_GATEWAY, DAY_STUCK},
    {FILING_TASK_COURT_OUTDATED, DAY_STUCK},
    {FILING_TASK_PARTY_PAPER, DAY_PARTY_PAPER},
    {FILING_TASK_RESPONSE_DUE, DAY_RESPONSE_DUE},
    {FILING_TASK_SETTLEMENT_DECLINED, DAY_SETTLEMENT_DECLINED},
};

static uint64_t todo_kinds_from_filing_staff_tasks(filing_task_set filing_task_mask)
{
    uint64_t found = (filing_task_mask & FILING_TASKS_OF_HOLDS) != 0 ? DAY_BIT(DAY_HELD) : 0;
    for (size_t i = 0; i < COUNT_OF(filing_task_map); i++)
        if ((filing_task_mask & FILING_TASK_BIT_OF(filing_task_map[i].filing_task)) != 0)
            found |= DAY_BIT(filing_task_map[i].kind);
    return found;
}

/* Returns the to-do tasks for a filed suit whose loan records have since changed. The officer who
 * drafted the suit must respond. Reviewers get a task if that response is overdue, or if they must
 * confirm a decision to continue the suit unchanged. */
static uint64_t todo_kinds_for_records_changed_after_filing(const struct suit_todo_input *suit,
                                                            enum daily_todo_staff_role    role,
                                                            struct date                   today)
{
    if ((suit->told & FILING_TASK_BIT(CHANGED)) == 0) return 0;
    if (role == DAY_OFFICER) return suit->is_drafted_by_user ? DAY_BIT(DAY_CHANGED) : 0;
    if (suit->has_reason_to_continue) return DAY_BIT(DAY_CONFIRM);
    return is_earlier_known_date(suit->change_due, today) ? DAY_BIT(DAY_CHANGED) : 0;
}

/* Returns the next task in drafting, approving and filing the suit's documents. */
static uint64_t todo_kinds_for_unfiled_suit(const struct suit_todo_input *suit)
{
    switch (suit->suit) {
    case SUIT_DRAFTED:
        if (suit->have_records_changed) return DAY_BIT(DAY_REDRAFT);
        if (suit->is_blocked_by_screening) return DAY_BIT(DAY_COMPLETE);
        return suit->is_drafted_by_user ? 0 : DAY_BIT(DAY_APPROVE);
    case SUIT_APPROVED:
        return suit->is_filed ? 0 : DAY_BIT(suit->have_records_changed ? DAY_REDRAFT : DAY_HAND_IN);
    case SUIT_RETURNED: return DAY_BIT(DAY_REVISE);
    case SUIT_ENTERED:
    case SUIT_DROPPED:
    case SUIT_DRAFTING: return 0;
    }
    return 0;
}

struct daily_todo_group daily_todo_make_task_for_suit(const struct suit_todo_input *suit,
                                                      enum daily_todo_kind          kind)
{
    const bool              is_after_drafting = kind < DAY_APPROVE || kind > DAY_COMPLETE;
    struct daily_todo_group t = {
        .kind = kind, .tasks_n = 1, .amount = suit->total, .first_suit_reference = suit->reference};
    if (kind == DAY_FEE) t.due = suit->fee_due;
    else if (kind == DAY_CHANGED || kind == DAY_CONFIRM) t.due = suit->change_due;
    else if (kind == DAY_SUPPLEMENT) t.due = suit->supplement_due;
    /* A task to draft, approve or file the suit is due on the last day for filing it. */
    else if (!is_after_drafting) t.due = suit->filing_due;
    if (kind == DAY_FEE) t.amount = suit->fee;
    if (t.due.year == 0)
        t.waiting_since = is_after_drafting     ? suit->told_on
                          : kind == DAY_HAND_IN ? suit->approved_on
                                                : suit->drafted_on;
    if (kind == DAY_MOTION_REVIEW) t.waiting_since = suit->motion_review_on;
    /* A file may be imported weeks after its balances' day, and only that day is known. */
    if (kind == DAY_LACKING) t.waiting_since = (struct date){0};
    if (kind == DAY_MOTION) t.waiting_since = suit->motion_work_on;
    return t;
}

uint64_t daily_todo_kinds_of_suit(const struct suit_todo_input *suit,
                                  enum daily_todo_staff_role role, struct date today)
{
    uint64_t needed = todo_kinds_from_filing_staff_tasks(suit->told) |
                      todo_kinds_for_records_changed_after_filing(suit, role, today) |
                      todo_kinds_for_unfiled_suit(suit) |
                      (suit->is_delivery_unknown ? DAY_BIT(DAY_UNKNOWN) : 0);
    /* Staff who abandoned the suit know that it has ended, so they get no task about that. */
    if (suit->suit == SUIT_DROPPED) needed &= ~DAY_BIT(DAY_STOPPED);
    if (date_is_known(suit->lacking_since))
        needed = (needed | DAY_BIT(DAY_LACKING)) & ~DAY_BIT(DAY_HAND_IN);
    if (suit->motion_review_on.year != 0) needed |= DAY_BIT(DAY_MOTION_REVIEW);
    if (suit->motion_work_on.year != 0) needed |= DAY_BIT(DAY_MOTION);
    for (size_t k = 0; k < DAY_TASK_KINDS && needed >> k != 0; k++)
        if ((kinds[k].whose & role) == 0) needed &= ~DAY_BIT(k);
    return needed;
}

void daily_todo_add_suit_tasks(const struct suit_todo_input *suit, enum daily_todo_staff_role role,
                               struct date today, struct daily_todo_list *out)
{
    const uint64_t needed = daily_todo_kinds_of_suit(suit, role, today);
    for (size_t k = 0; k < DAY_TASK_KINDS && needed >> k != 0; k++) {
        if ((needed & DAY_BIT(k)) == 0) continue;
        struct daily_todo_group t = daily_todo_make_task_for_suit(suit, (enum daily_todo_kind)k);
        t.urgency = urgency_of_due_date(t.due, today);
        insert_or_merge_todo(out, &t);
    }
}

void daily_todo_add_loans_ready_to_sue(const struct loans_ready_to_sue_summary *l,
                                       struct date today, struct daily_todo_list *out)
{
    struct daily_todo_group t = {.kind = DAY_SUE,
                                 .tasks_n = l->loans_n,
                                 .amount = l->total,
                                 .due = l->earliest_right_expiry};
    if (l->loans_n == 0) return;
    t.urgency = urgency_of_due_date(t.due, today);
    /* If the deadline to sue is distant, list the task among the undated ones, so that it does not
     * sink to the bottom of the to-do list. */
    if (t.urgency == DAY_LATER) t.urgency = DAY_UNDATED;
    insert_or_merge_todo(out, &t);
}

void daily_todo_add_task_unrelated_to_suits(enum daily_todo_kind kind, size_t items_n,
                                            struct date waiting_since, struct daily_todo_list *out)
{
    const struct daily_todo_group t = {
        .kind = kind, .urgency = DAY_UNDATED, .tasks_n = items_n, .waiting_since = waiting_since};
    if (items_n > 0) insert_or_merge_todo(out, &t);
}

const char *daily_todo_api_name(enum daily_todo_kind task_kind)
{
    return kinds[task_kind].name;
}

const char *daily_todo_title(enum daily_todo_kind task_kind)
{
    return kinds[task_kind].title;
}

const char *daily_todo_consequence_text(enum daily_todo_kind task_kind)
{
    return kinds[task_kind].consequence;
}

const char *daily_todo_button_label(enum daily_todo_kind task_kind)
{
    return kinds[task_kind].act;
}

const char *daily_todo_amount_label(enum daily_todo_kind task_kind)
{
    return task_kind == DAY_FEE ? "待缴诉讼费" : task_kind == DAY_SUE ? "拟起诉金额" : "起诉金额";
}

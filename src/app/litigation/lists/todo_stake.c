#include "app/litigation/lists/todo_stake.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/lists/memo_todos.h"
#include "app/litigation/lists/todo_order.h"

/* An undated task about a right ranks with the deadlines that are this many days away. */
enum { UNDATED_RIGHT_DAYS = 8 };

static const uint64_t right_tasks =
    DAY_BIT(DAY_FEE) | DAY_BIT(DAY_SUPPLEMENT) | DAY_BIT(DAY_UNTAKEN) | DAY_BIT(DAY_STOPPED) |
    DAY_BIT(DAY_ABSENT) | DAY_BIT(DAY_TRANSFER) | DAY_BIT(DAY_REQUEST_REFUSED) |
    DAY_BIT(DAY_DISPUTED) | DAY_BIT(DAY_END_UNKNOWN) | DAY_BIT(DAY_PARTY_PAPER) |
    DAY_BIT(DAY_RESPONSE_DUE) | DAY_BIT(DAY_TWO_SOURCES) | DAY_BIT(DAY_FOUND) | DAY_BIT(DAY_STUCK) |
    DAY_BIT(DAY_LACKS_DAYS);
static const uint64_t money_tasks =
    DAY_BIT(DAY_PART_DUE) | DAY_BIT(DAY_EFFECT_DUE) | DAY_BIT(DAY_PART_DIFFERS) |
    DAY_BIT(DAY_AWAITING_MONEY) | DAY_BIT(DAY_MONEY_EXPECTED) | DAY_BIT(DAY_AGREEMENT) |
    DAY_BIT(DAY_SUM_STOPPED) | DAY_BIT(DAY_OLD_STOPS) | DAY_BIT(DAY_BALANCE_REVIEW) |
    DAY_BIT(DAY_REMAINDER_CHECK) | DAY_BIT(DAY_ENFORCEABLE) | DAY_BIT(DAY_REMAINDER) |
    DAY_BIT(DAY_EARLY_SERVICE) | DAY_BIT(DAY_TELL_COURT) | DAY_BIT(DAY_OLD_SUMS);

static enum todo_stake stake_whatever_the_day(const struct todo_item *d)
{
    const uint64_t task = d->is_pending_task ? DAY_BIT(d->task) : 0;
    if (d->group == TODOS_PROCEDURE) return STAKES_N;
    if (d->group == TODOS_COURT || task == DAY_BIT(DAY_REFUND) || memo_todos_include(d))
        return STAKE_REMINDER;
    if ((task & money_tasks) != 0 || d->next_step->link_target == PLACE_WORKLIST ||
        d->next_step == todo_next_step_by_id(NEXT_INSTALMENT))
        return STAKE_MONEY;
    if (d->next_step == todo_next_step_by_id(NEXT_FREEZE_END) ||
        d->next_step == todo_next_step_by_id(NEXT_JUDGMENT_RECEIPT))
        return STAKE_RIGHT;
    return (task & right_tasks) != 0 || d->group != TODOS_OPEN ? STAKE_RIGHT : STAKE_WORK;
}

enum todo_stake todo_stake_of(const struct todo_item *d, struct date today)
{
    return todo_is_due_now(d, today) ? STAKE_TODAY : stake_whatever_the_day(d);
}

/* Past days rank alike here, so that todos_compare_rows puts today's before the backlog. */
static int64_t stake_rank(const struct todo_item *d, struct date today)
{
    const enum todo_stake stake = stake_whatever_the_day(d);
    const int64_t         left = d->due_on.year != 0 ? date_to_days(d->due_on) - date_to_days(today)
                                 : stake == STAKE_RIGHT ? UNDATED_RIGHT_DAYS
                                                        : 0;
    return ((int64_t)(todo_stake_of(d, today) * STAKES_N + stake) << 32) + (left > 0 ? left : 0);
}

int todo_stake_compare(const struct todo_item *a, const struct todo_item *b, struct date today)
{
    const int64_t x = stake_rank(a, today), y = stake_rank(b, today);
    if (x != y) return x < y ? -1 : 1;
    return a->group == TODOS_PROCEDURE ? 0 : todos_compare_rows(a, b, today);
}

static int compare_by_stake(const void *x, const void *y, void *list)
{
    const struct todo_list *l = list;
    const struct todo_item *a = x, *b = y;
    int                     order = todo_stake_compare(a, b, l->today);
    if (order == 0)
        order = strcmp(todo_list_text_at(l, a->text.time_of_day),
                       todo_list_text_at(l, b->text.time_of_day));
    if (order == 0) order = (b->text.missed != 0) - (a->text.missed != 0);
    if (order == 0) order = money_cmp(b->amount, a->amount);
    return order != 0 ? order : (a->loan_id > b->loan_id) - (a->loan_id < b->loan_id);
}

void todo_stake_sort(struct todo_list *l)
{
    if (l->items.n > 0)
        qsort_r(l->items.p, todo_list_size(l), sizeof(struct todo_item), compare_by_stake, l);
}

bool todo_stake_is_of_case(const struct todo_list *l, const struct todo_item *d, int64_t loan_id,
                           const char *reference)
{
    return d->loan_id == loan_id && d->group != TODOS_PROCEDURE &&
           (d->text.suit == 0 || strcmp(todo_list_text_at(l, d->text.suit), reference) == 0);
}

size_t todo_stake_count_due(const struct todo_list *l, bool of_everybody)
{
    size_t n = 0;
    for (size_t i = 0; i < todo_list_size(l); i++) {
        const struct todo_item *d = todo_list_at(l, i);
        const bool              is_due = d->group == TODOS_PROCEDURE
                                             ? date_to_days(d->due_on) <= date_to_days(l->today)
                                             : todo_is_due_now(d, l->today);
        n += is_due && (of_everybody || d->is_mine);
    }
    return n;
}

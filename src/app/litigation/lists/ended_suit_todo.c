#include "app/litigation/lists/ended_suit_todo.h"

void ended_suit_todo_drop_if_paid(struct todo_list *l, const struct loan_deadlines_view *loan,
                                  const char *reference)
{
    if (!loan->owed.is_known || money_fen(loan->owed.sum) != 0) return;
    const struct suit_todo_state *found = todo_list_find_suit(l, loan->loan_id, reference);
    struct suit_todo_state       *all;
    if (found == NULL) return;
    (void)todo_list_get_suit_states(l, &all);
    struct suit_todo_state *s = &all[found - all];
    s->tasks_shown_by_deadline |= DAY_BIT(DAY_STOPPED);
    s->task_facts.told &=
        ~(FILING_TASK_BIT(RETURNED) | FILING_TASK_BIT(REFUSED) | FILING_TASK_BIT(DISMISSED) |
          FILING_TASK_BIT(WITHDRAWN) | FILING_TASK_BIT(DEEMED_WITHDRAWN));
}

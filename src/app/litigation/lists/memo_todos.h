/* The to-do items of memos whose day has come (app/loan/loan_memo.h). A loan has one item, until
 * all those memos are ticked off. The item has no memo's text, so nothing is decrypted for it. */
#pragma once
#include <string.h>

#include "app/litigation/lists/todo_list.h"

#define MEMO_TODO_CODE "memo"

/* Call this after the last todo_list_add_suit_tasks, and outside a cache's visit. */
enum gz_err memo_todos_add(struct todo_list *l, struct deadline_cache *deadlines,
                           const struct permission_request *who);

static inline bool memo_todos_include(const struct todo_item *d)
{
    return strcmp(d->code, MEMO_TODO_CODE) == 0;
}

/* Adds compliance deadlines to the to-do list: the next deadline of each open customer grievance,
 * compensation, personal-data request, incident or service shutdown. In these items, `code` names
 * the worklist and `text.party` is the procedure's number. */
#pragma once
#include "app/litigation/lists/todo_list.h"

/* Appends the to-do items for the compliance procedures that `who` may see, the earliest first.
 * Call this after todo_list_sort_and_finish. */
enum gz_err todo_list_add_compliance_items(struct todo_list                *l,
                                           const struct permission_request *who);
/* Returns the to-do items for compliance procedures, the viewer's or everybody's, as a JSON array
 * (the API type WorkDue). Unless on.year is 0, only the items due on that date are included.
 * Returns NULL if memory runs out. */
json_t     *compliance_todos_to_json(const struct todo_list *l, bool of_everybody, struct date on);

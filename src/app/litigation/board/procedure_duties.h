/* The rows that complaints, compensations, requests about data, incidents and the exit add to the
 * to-do list: the next deadline of each open item. In such a row, `code` names the worklist and
 * `text.who` is the item's number. */
#pragma once
#include "app/litigation/board/duty_list.h"

/* Appends the rows that the person may see, the earliest first. Call this after duty_list_end. */
enum gz_err duty_list_add_procedures(struct duty_list *l, const struct permit *who);
/* Those rows as an array of the API's WorkDue: the person's or everybody's, of the day `on` unless
 * its year is 0. NULL without memory. */
json_t     *procedure_duties_json(const struct duty_list *l, bool of_everybody, struct date on);

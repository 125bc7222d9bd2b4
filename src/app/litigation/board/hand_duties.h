/* What a person does with duties on the page of today: he hands them to a colleague, and he has
 * looked at them. Both write in one transaction. */
#pragma once
#include "app/litigation/board/duty_list.h"
#include "base/time.h"

/* Each of them concerns all duties that the list still has. */

/* Visits who could take at least one of them, with how many he could. */
typedef enum gz_err (*duty_taker_visitor)(void *ctx, const struct account *a, size_t n);
enum gz_err duties_list_takers(const struct duty_list *l, duty_taker_visitor visit, void *ctx);
/* to NULL: to nobody. Those that he may not do, or whose loan he does not reach, stay as they are.
 * *handed: how many are his now. Each handover stands in the audit trail. */
enum gz_err duties_hand_over(const struct duty_list *l, const struct account *to, struct time now,
                             size_t *handed);
/* Counts for the last days that are his own, or nobody's. */
enum gz_err duties_note_look(const struct duty_list *l);

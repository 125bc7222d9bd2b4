/* A new suit for the principal that a judgment has left open (judgment_remainder.h). */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/screening_results.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "litigation/loan/loan_claim.h"
#include "store/litigation/suit_table.h"

/* Makes every calculation from `f` give the remainder alone, if the loan has one and `suit` is not
 * the suit that has left it. `suit` may be "". Also calls due_by_complaint_load with `opened`. Call
 * it outside a transaction. */
enum gz_err remainder_suit_narrow_facts(const struct litigation_context *l,
                                        struct loaded_suit *opened, const char *suit,
                                        struct date today, struct loan_facts *f);
/* Like suit_get_newest_of_loan, but GZ_MISSING also if that suit has left a remainder, which needs
 * a suit of its own. `h` may be NULL. */
enum gz_err remainder_suit_get_current(struct db *db, const struct loan_history *h, int64_t loan_id,
                                       struct suit *out);
/* Whether the suit has left a remainder that is overdue and not sued for. */
bool        remainder_suit_is_due(const struct litigation_context *l, const struct suit *s,
                                  struct date today);
/* Returns why the loan's remainder cannot be sued for, or NULL. */
const char *remainder_suit_obstacle(const struct loan_history *h);
/* Adds the obstacle, and what the first judgment has refused. Only the judgment's reasons tell
 * whether a refusal holds for the remainder too, so the officer must decide that. */
enum gz_err remainder_suit_screen(const struct loan_history *h, const struct loan_calc_result *a,
                                  struct screening_results *f);

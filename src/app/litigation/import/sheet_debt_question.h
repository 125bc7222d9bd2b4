/* Interest may count twice, or be left out, if a sheet has no total and a row has several amounts
 * that could be interest. A tick can be given without looking, so a person confirms such a sheet by
 * typing one loan's debt from the bank's own system. He is asked once for the same headings and
 * parts. If his figure differs from the row's sum, he gives a reason, and the reviewer sees it. */
#pragma once
#include "app/litigation/import/sheet_debt.h"

/* It concerns the row that is shown. A text is "" if the row lacks it. */
struct debt_question {
    const char       *loan; /* the contract's number and the note's, joined by a slash */
    const char       *borrower, *balance_on;
    struct typed_debt typed; /* its amount is NULL until a person has typed one */
    const char       *fault; /* why that is no amount, or NULL */
};

/* Returns what a person has typed for the row's loan, or NULL. */
const struct typed_debt *sheet_debt_question_find_typed(const struct import_sheet *s,
                                                        const struct import_row   *row);
/* Once the rows are read: sets the debt's `question` and `reason`. If there is a question, its
 * answer alone decides whether the parts are confirmed. */
enum gz_err              sheet_debt_question_settle(struct import_sheet *s);

/* Adds up the amounts of the items in one row of the to-do page. */
#pragma once
#include "app/litigation/lists/todo_row_text.h"

struct todo_row_total {
    struct money sum;     /* A loan's debt counts once, however many items show it. */
    const char  *label;   /* What the sum is. NULL: no item has an amount. */
    size_t       cases_n; /* A case may have several items. */
    /* The cases that the sum leaves out, because their amount is unknown or of another sort. */
    size_t       omitted_n;
};
enum gz_err todo_row_total_of(const struct todo_display_row *r, struct todo_row_total *out);

#include "api/litigation/lists/todo_row_total.h"

#include <stdlib.h>
#include <string.h>

#include "base/heap_cleanup.h"

struct item_of_case {
    const struct todo_item *item;
    const char             *suit;
};

static int compare_cases(const void *x, const void *y)
{
    const struct item_of_case *a = x, *b = y;
    if (a->item->loan_id != b->item->loan_id) return a->item->loan_id < b->item->loan_id ? -1 : 1;
    return strcmp(a->suit, b->suit);
}

static bool has_amount_label(const struct todo_item *d, const char *label)
{
    return label != NULL && d->amount_label != NULL && strcmp(d->amount_label, label) == 0;
}

/* A debt may be 0, but an item about a fee or a refund of 0 is one that lacks its amount. */
static bool is_amount_known(const struct todo_item *d)
{
    return money_fen(d->amount) != 0 || d->is_debt_known;
}

enum gz_err todo_row_total_of(const struct todo_display_row *r, struct todo_row_total *out)
{
    DEFER(free_pointer_at) struct item_of_case *all = calloc(r->n, sizeof *all);
    struct todo_row_total                       total = {0};
    if (all == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < r->n; i++) {
        const struct todo_item *d = &r->first_item[i];
        all[i] = (struct item_of_case){d, todo_list_text_at(r->list, d->text.suit)};
        if (money_fen(d->amount) != 0) total.label = d->amount_label;
    }
    qsort(all, r->n, sizeof *all, compare_cases);
    int64_t counted_loan = -1;
    size_t  omitted_case = 0;
    for (size_t i = 0; i < r->n; i++) {
        const struct todo_item *d = all[i].item;
        total.cases_n += i == 0 || compare_cases(&all[i - 1], &all[i]) != 0;
        if (!has_amount_label(d, total.label) || !is_amount_known(d)) {
            total.omitted_n += omitted_case != total.cases_n;
            omitted_case = total.cases_n;
        } else if (!d->is_debt_known || d->loan_id != counted_loan) {
            TRY(money_add(total.sum, d->amount, &total.sum));
            counted_loan = d->loan_id;
        }
    }
    *out = total;
    return GZ_OK;
}

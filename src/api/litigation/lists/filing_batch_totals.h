/* Totals of the suits that were filed under the same batch name. */
#pragma once
#include "app/litigation/lists/suit_list_cache_entry.h"

struct filing_batch_totals {
    /* The batch's name. The suits without a batch are counted under "". */
    char         name[FILING_BATCH_MAX + 1];
    json_t      *courts;  /* The distinct names of the courts. */
    int64_t      filed_s; /* When the batch's first suit was filed. */
    size_t       count_by_stage[CASE_STAGES_N];
    struct money total_claimed;
};
struct filing_batch_totals_list {
    size_t                      n;
    struct filing_batch_totals *list;
};
void        filing_batches_fini(struct filing_batch_totals_list *b);
/* Adds a filed suit to its batch's totals. */
enum gz_err filing_batch_totals_add_suit(struct filing_batch_totals_list *b,
                                         const struct cached_suit        *s);
/* Returns a JSON array with each filing batch's name, courts, filing time, number of suits per
 * stage and total claim. */
json_t     *filing_batches_json(const struct filing_batch_totals_list *b);
/* Suggests the first unused batch name of this year, such as 2026年第 3 批 (batch 3 of 2026). */
json_t *filing_batches_suggest_name(const struct filing_batch_totals_list *b, struct date today);

/* The page on which staff resolve what is missing after the bank's or the court's database was
 * restored from a backup (data/api/pages/bank/restored.json).
 *
 * GET restored: what awaits a decision, and what is permanently lost
 * POST restored/import: imports missing data from the evidence log and the court
 * POST restored/take: links a filing that only the court knows to a loan
 * POST restored/done: marks such a filing as resolved */
#pragma once
#include "api/litigation/suit_list_page.h"

/* The decisions that staff must still make after a restore from a backup, as the Today page shows
 * them. */
struct task_counts_after_backup_restore {
    bool    needs_import;
    size_t  court_only_filings; /* The number of filings that the court has but the bank lacks. */
    int64_t filings_found_ms;
};
enum gz_err count_tasks_after_backup_restore(const struct case_site *site, struct db *db,
                                             struct task_counts_after_backup_restore *out);

/* The handlers of these routes take a struct litigation_pages_context * as ctx. */
extern const struct page_route restored_routes[];
extern const size_t            restored_routes_n;

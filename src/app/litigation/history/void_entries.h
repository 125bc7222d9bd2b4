/* Staff's entries that rest on a decision that the court has struck, or on orders that the
 * result of an appeal contradicts. They stay recorded, but give no period and no sum. */
#pragma once
#include "app/litigation/history/loan_history.h"

struct struck_judgment {
    bool        is_of_appeal, is_settlement;
    struct date on, struck_on;
    int64_t     struck_ms;
};
/* What a suit's docket has made void. */
struct void_papers {
    struct struck_judgment *all;
    size_t                  n;
    struct identifier_list  part_digests;
    int64_t                 restarted_ms; /* when the time to appeal was last restarted, or 0 */
};
struct reported_appeals;

struct void_papers void_entries_read_docket(const struct docket *d, struct memory_pool *pool);
/* A suit that was paid before an upgrade keeps its entries (upgrade_mark.h). */
void               void_entries_spare_marked_suits(struct reported_appeals   *appeals,
                                                   const struct loan_history *h);
/* Gives the void events the kind EVENT_UNKNOWN and asks staff about each day. Call this before
 * drop_staff_events_contradicted_by_appeals, which removes them. */
enum gz_err        void_entries_mark_events(struct db *db, const struct reported_appeals *appeals,
                                            struct loan_history *h);
/* Sets judgment_json of each suit with a decision or a balance to its entries, with void operative
 * parts marked as replaced. Call this before judgments_add_to_history. */
enum gz_err        void_entries_load_judgments(const struct loan_facts       *f,
                                               const struct reported_appeals *appeals,
                                               struct loan_history           *h);

/* An in-memory cache of the deadlines of all loans in default and all suits, for the to-do page and
 * for reminders. Each query first loads what has changed in the database, and recalculates if the
 * date has changed. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "app/litigation/lists/suit_report_figures.h"
#include "app/litigation/history/acts/repayment_settlement_store.h"
#include "base/date.h"
#include "compliance/permission_table.h"
#include "litigation/case/case_status.h"
#include "store/litigation/suit_table.h"
#include "store/people/loan_branch.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"

/* Returns the placeholder for a loan whose deadlines cannot be calculated. It has the highest
 * urgency, is due today, and has the code LAST_DAY_CODES, which no real deadline has. */
struct deadline placeholder_for_incalculable_deadlines(struct date today);

struct deadline_cache;
/* Creates an empty cache. It borrows `bank`, which must have a connection pool. */
enum gz_err deadline_cache_new(const struct bank *bank, struct deadline_cache **out);
void        deadline_cache_free(struct deadline_cache **b); /* Wipes it. Use with DEFER. */

/* Loads changes and precalculates tomorrow's deadlines for about `ms` milliseconds. Thread-safe. */
enum gz_err deadline_cache_refresh(struct deadline_cache *b, struct date today, int ms,
                                   bool *has_more);

/* Loads changed loans from the database, and returns a counter that grows whenever a cached loan is
 * added, changed or removed. A new day alone does not change the counter. Thread-safe. */
enum gz_err deadline_cache_version(struct deadline_cache *b, struct date today, uint64_t *out);

/* One loan's deadlines, as passed to a visitor. The pointers are valid only during the callback. */
struct loan_deadlines_view {
    int64_t                    loan_id;
    const struct loan_history *history; /* only its outline (loan_history_outline) */
    /* For the to-do list: the urgent deadlines, and the court's own that no longer run. */
    struct deadline_rows       todo_rows;
    const struct loan_branch  *lent_by;
    /* Additional deadlines that only the calendar shows */
    struct deadline_rows       calendar_rows;
    struct optional_amount     owed;    /* today's debt on the whole loan (debt_json.h) */
    const struct suit_figures *figures; /* report figures per suit in `history`, or NULL */
};
/* Returns the report figures of the suit with this reference, or all zeros if it has none. */
const struct suit_figures *find_suit_figures_in_loan(const struct loan_deadlines_view *loan,
                                                     const char                       *suit);
typedef enum gz_err (*listed_deadlines_visitor)(void *ctx, const struct loan_deadlines_view *loan);
/* Visits each loan that has a deadline for the to-do list or the calendar, or a task without a
 * date. Only loans that `who` may access are visited (NULL: all loans). Thread-safe; the cache
 * stays locked while `visit` runs. */
enum gz_err deadline_cache_each_loan(struct deadline_cache *b, const struct permission_request *who,
                                     struct date today, listed_deadlines_visitor visit, void *ctx);
/* Visits one loan, whoever may access it, without refreshing. GZ_MISSING: it is not cached. */
enum gz_err deadline_cache_visit_loan(struct deadline_cache *b, struct date today, int64_t loan_id,
                                      listed_deadlines_visitor visit, void *ctx);
/* Visits a history as if it were cached, but without its branch. */
enum gz_err deadline_cache_visit_history(int64_t loan_id, const struct loan_history *history,
                                         struct date today, listed_deadlines_visitor visit,
                                         void *ctx);

/* One suit's figures for reports. The pointers are valid only during a visitor's callback. */
struct suit_report_figures_with_history {
    const struct loan_history    *history; /* only its outline (loan_history_outline) */
    const struct suit_in_history *suit;
    const struct loan_branch     *lent_by;
    const struct suit_figures    *figures;
    const char *enforcement_row_json;          /* as text; NULL unless the suit is in enforcement */
    const struct deadline_rows *calendar_rows; /* the loan's */
};
typedef enum gz_err (*suit_report_item_visitor)(void                                          *ctx,
                                                const struct suit_report_figures_with_history *s);
/* Visits every suit that a court has received and that `who` may access. Thread-safe; the cache
 * stays locked while `visit` runs. */
enum gz_err deadline_cache_each_suit(struct deadline_cache *b, const struct permission_request *who,
                                     struct date today, suit_report_item_visitor visit, void *ctx);
/* Likewise visits every loan that has unsued receipts, with an empty suit and no figures. */
enum gz_err deadline_cache_each_unsued(struct deadline_cache           *b,
                                       const struct permission_request *who, struct date today,
                                       suit_report_item_visitor visit, void *ctx);

typedef enum gz_err (*listed_settlement_visitor)(void *ctx, const struct repayment_settlement *s,
                                                 const struct loan_branch *lent_by);
/* Visits the settlements that `who` may access and that had not ended before the day `since`. The
 * cache omits settlements that ended more than SETTLEMENT_LISTED_DAYS ago. Thread-safe; several
 * threads may visit at once. `visit` must not call the cache. */
enum gz_err deadline_cache_each_settlement(struct deadline_cache           *b,
                                           const struct permission_request *who, int64_t since,
                                           listed_settlement_visitor visit, void *ctx);

/* Returns a loan's debt without refreshing, so call deadline_cache_each_loan first. Thread-safe. */
struct optional_amount deadline_cache_loan_debt(struct deadline_cache *b, struct date today,
                                                int64_t loan_id);

/* Returns today's debts as a new JSON object, keyed by loan ID and then by suit reference ("" for
 * the whole loan). Each value is the text of an object with `owed` and a suit's other list members.
 * Just after start-up, some loans may be missing, so that lists need not wait. Thread-safe. */
enum gz_err deadline_cache_debts_json(struct deadline_cache *b, struct date today, json_t **out);

/* The facts that determine a filed suit's stage, copied from its loan's history. */
struct facts_determining_suit_stage {
    int64_t                          loan_id;
    char                             reference[SUIT_REFERENCE_MAX + 1];
    /* What the loan's history says about the suit's progress and debt. */
    struct case_status_known_to_bank facts;
};
struct stage_facts_of_all_suits {
    /* The deadline cache's change counter at the time of copying, to detect an outdated copy. 0
     * marks an incomplete copy, which always counts as outdated. */
    uint64_t    version;
    struct date day;
    struct buf  all; /* array of struct facts_determining_suit_stage, sorted by loan */
};
/* Copies the facts that determine each suit's stage. *out stays empty if `version` (from the
 * caller's last copy today, or 0) is still current. The caller frees out->all. Just after start-up,
 * some loans may be missing. Thread-safe. */
enum gz_err deadline_cache_copy_suit_stage_facts(struct deadline_cache *b, struct date today,
                                                 uint64_t                         version,
                                                 struct stage_facts_of_all_suits *out);

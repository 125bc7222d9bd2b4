/* Builds a suit's row in the court's lists, and the terms by which it can be searched. Both are
 * cached, because they require decrypting the filing. After a change they are rebuilt on first
 * use. */
#pragma once
#include "app/court/court_staff_context.h"
#include "app/court/filer_encryption_key.h"
#include "base/money.h"
#include "store/court/filing_list_index.h"

/* Data that is reused for every row while a list of suits is built. The caller sets only `desk`
 * (the user, time and database). */
struct suit_list_context {
    struct court_staff_context desk;
    /* The organisation that filed the previously listed suit. It is cached because most suits have
     * the same filer. */
    struct court_filer         filer;
    /* The court's current rules for accepting filings; parsed on first use */
    json_t                    *policy;
    /* the court being listed; "" before suit_list_context_begin */
    char                       court[FILING_COURT_MAX + 1];
    /* The part of the cache key that is the same for all suits in the list */
    struct buf                 common_cache_key;
    struct buf                 text; /* scratch buffer for the current suit */
};
void suit_list_context_fini(struct suit_list_context *l); /* Frees its contents. Use with DEFER. */
/* Prepares `l` for listing the suits of this court. Call it before the first suit. */
enum gz_err suit_list_context_begin(struct suit_list_context *l, struct bytes court);

/* Sets *matches to whether the suit matches the normalised search text (suit_search_terms.h). */
enum gz_err listed_suit_matches_search(struct suit_list_context *l, const struct filing_list_row *r,
                                       struct bytes text, bool *matches);
/* Appends the suit's row for the staff's list of suits, as a JSON object. `view` is copied into its
 * field "view". */
enum gz_err listed_suit_write_row(struct suit_list_context *l, const struct filing_list_row *r,
                                  const char *view, struct buf *out);
/* Why a waiting suit is in no batch. The last four do not follow from the suit's own content. */
enum batch_exclusion {
    BATCH_ELIGIBLE,
    BATCH_WARNED,
    BATCH_SUPPLEMENTED,
    BATCH_WITHOUT_EVIDENCE,
    BATCH_UNVERIFIED,
    BATCH_REQUEST_PENDING,
    BATCH_ENTRIES_LOST,
    BATCH_CHANGED,
    BATCH_TOO_FEW,
};
/* What is needed to select a suit for batch acceptance. These values are cached beside the suit's
 * list row, so that no JSON has to be parsed. */
struct suit_summary_for_batch_acceptance {
    char                 filer[FILER_NAME_MAX + 1];
    struct money         claim;
    enum batch_exclusion exclusion;
};
enum gz_err listed_suit_read_batch_eligibility(struct suit_list_context                 *l,
                                               const struct filing_list_row             *r,
                                               struct suit_summary_for_batch_acceptance *out);
/* For db_read_many: asks what the two functions above ask about a suit whose row is cached. */
enum gz_err listed_suit_foresee_row(struct suit_list_context *l, int64_t suit_id);
/* Whether the suit belongs in the list of cases: it is registered, was appealed, has a pending
 * request, or awaits a document from the case system. */
bool        suit_belongs_in_active_case_list(const struct filing_list_row *r);
/* One cached task of a case. Its JSON is parsed only if the task is displayed. For a case that can
 * be heard jointly with others, an extra entry holds the hearing's stage in `group`. */
struct cached_case_task {
    const char *group, *assignee_role, *judge;
    const char *sort_key; /* sort key for strcmp: starts with the date; undated steps sort last */
    /* The row for the staff's task list as JSON, with the case's number and parties */
    const char *json;
};
enum gz_err case_task_serialise_for_cache(json_t *case_summary, json_t *task, struct buf *out);
/* Reads the first task from the cached bytes *tasks, and moves past it. Returns false if none is
 * left. */
bool        cached_case_task_read_next(struct bytes *tasks, struct cached_case_task *out);
/* Sets *out to the suit's next steps, which stay valid until the next use of `l`. */
enum gz_err listed_suit_read_next_steps(struct suit_list_context     *l,
                                        const struct filing_list_row *r, struct bytes *out);
/* Builds and caches suits' list rows for today and tomorrow, so that no clerk has to wait, even at
 * midnight. Handles some of the suits that changed after *change_position and up to `until`, and
 * advances *change_position. GZ_MISSING: none is left. */
enum gz_err listed_suits_fill_cache(const struct court *c, struct db *db, uint64_t until,
                                    uint64_t *change_position);

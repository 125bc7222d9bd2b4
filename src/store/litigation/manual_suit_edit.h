/* The manual edits that staff have made to a loan's suit. The table is append-only, and each edit
 * is encrypted with the loan's key. Adding an edit marks the loan as changed (loan_change_feed.h),
 * which refreshes the staff's lists and the check of whether the bank can sue. */
#pragma once
#include "store/db/db.h"

struct manual_suit_edit {
    int64_t      id; /* Increases with each edit. */
    int64_t      matter_id, editor_id /* The ID of the editor's account. */, at_ms;
    struct bytes encrypted_edit; /* The encrypted edit. The struct does not own this memory. */
};

/* Stores a manual edit under a new ID, ignoring m->id. Requires a transaction. */
enum gz_err manual_suit_edit_add(struct db *db, const struct manual_suit_edit *m);
/* The callback of manual_suit_edit_list, which visits all manual edits of a loan, oldest first. */
typedef enum gz_err (*manual_suit_edit_visitor)(void *ctx, const struct manual_suit_edit *m);
enum gz_err manual_suit_edit_list(struct db *db, int64_t matter_id, manual_suit_edit_visitor visit,
                                  void *ctx);
/* Returns the ID of the loan's newest edit, or 0 if there is none. */
enum gz_err manual_suit_edit_newest_id(struct db *db, int64_t matter_id, int64_t *id);

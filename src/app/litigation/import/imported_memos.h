/* Keeps the columns that an import does not understand with their loan, as memos that have the
 * heading as their label (app/loan/loan_memo.h). A new value replaces an imported one. It
 * supersedes what staff have typed, unless it is only what they have changed. A ledger that has
 * followed an edit is noted, so that it is heard if it goes back. */
#pragma once
#include "app/litigation/import/import_kind.h"

struct imported_memo {
    const char *label, *text;
    int64_t     replaced_id;  /* of the stored memo with this label, or 0 */
    bool        follows_edit; /* Staff have typed that memo, so it stays in the timeline. */
};
/* It lives in the item's pool. {0} is empty. */
struct imported_memos {
    struct imported_memo *all;
    size_t                n;
    bool is_from_export; /* which repeats an edit, and says nothing of the ledger */
};

/* Copies both texts, and ignores an empty one. Different texts under one label become its lines. */
void imported_memos_add(struct imported_memos *memos, struct import_item *item, const char *label,
                        const char *text);
/* For a loan that is already there: drops the memos that it has, and appends the others to the
 * item's changes. Call it without the key lock. */
enum gz_err imported_memos_compare(struct imported_memos *memos, struct import_item *item,
                                   const struct litigation_context *l, int64_t loan_id);
enum gz_err imported_memos_write(const struct imported_memos *memos, const struct import_writing *w,
                                 int64_t loan_id);

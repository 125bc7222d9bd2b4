/* A draft is not believed for ever: what has been recorded since is held against it. The loan is
 * composed twice for the draft's day, of the records that the draft has seen and of all that there
 * are now, signed by the courts or not. So only records make a difference, never another version of
 * this program or of the settings; and where none has come, nothing is read. */
#pragma once
#include "app/litigation/litigation.h"
#include "store/litigation/suit.h"

struct suit_changes {
    json_t  *rows;       /* as of suit_difference.h; NULL: nothing has changed */
    json_t  *borrower;   /* his name now, where there are rows; may be NULL */
    bool     is_settled; /* nothing is overdue any more */
    uint64_t seq;        /* of the newest record that was looked at */
};
void suit_changes_fini(struct suit_changes *c); /* for DEFER */

/* The newest record of its loan that the draft has seen. Of one from before drafts kept that, the
 * newest that had been received when it was stored. */
enum gz_err suit_seen_seq(const struct litigation *l, const struct suit *s, uint64_t *out);
/* Since the draft, or since the record of this seq. Nothing of a suit that was taken over from the
 * court's list. Outside of a transaction. */
enum gz_err suit_changes_find(const struct litigation *l, const struct suit *s,
                              struct suit_changes *out);
enum gz_err suit_changes_since(const struct litigation *l, const struct suit *s, uint64_t seq,
                               struct suit_changes *out);
/* Where there are some: "changes" (the rows) and "is_settled". */
enum gz_err suit_changes_set(const struct suit_changes *c, json_t *to);

/* Before a suit is approved or handed in. GZ_CONFLICT: something has changed; *why says what, and
 * what to do. *seq is for the next. */
enum gz_err suit_check_unchanged(const struct litigation *l, const struct suit *s, uint64_t *seq,
                                 struct buf *why);
/* In the transaction that does it. GZ_BUSY: a record has come since that check. */
enum gz_err suit_check_no_news(struct db *db, const struct suit *s, uint64_t seq, struct buf *why);

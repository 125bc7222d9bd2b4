/* What staff note about a loan for one another (备注). A memo is no record, so it is in no
 * certificate, evidence list or delivery, and nothing that serves a court or a customer may include
 * this header. It is encrypted with the loan's key, and is destroyed with the loan.
 *
 * A memo with a label is a value of one of the bank's own columns. The newest one with that label
 * is in force. An edit keeps the earlier ones, so that a later sheet can be held against them. */
#pragma once
#include "app/bank.h"
#include "base/date.h"
#include "litigation/memory_pool.h"
#include "store/db/db.h"

enum { LOAN_MEMO_TYPED_MAX = 2000 }; /* characters; an imported cell is kept whole */

struct loan_memo {
    int64_t     id, author_id, at_ms;
    const char *label;         /* the heading of its column, or "" for a plain memo */
    const char *text;          /* An edit that clears its column has "". */
    bool        is_edit;       /* Staff have typed this value of a column. */
    bool        is_superseded; /* Its column has a newer value. */
    struct date due_on;        /* the day of its reminder; absent if it has none */
    bool        is_done;
};
struct loan_memos {
    struct loan_memo  *all; /* newest first */
    size_t             n;
    struct memory_pool pool;
};
void loan_memos_fini(struct loan_memos *memos); /* Wipes and frees. Use with DEFER. */

/* Returns the newest value of this column that is older than `after`, or NULL. With `after` NULL,
 * that is the value in force. */
const struct loan_memo *loan_memos_find_value(const struct loan_memos *memos, const char *label,
                                              const struct loan_memo *after);
/* Whether lists, searches and exports have the memo. */
static inline bool      loan_memo_is_current(const struct loan_memo *memo)
{
    return !memo->is_superseded && memo->text[0] != 0;
}

/* Requires a transaction and the key lock (key_gate.h). Ignores memo->id. */
enum gz_err loan_memo_add(const struct bank *bank, struct db *db, int64_t loan_id,
                          const struct loan_memo *memo);
/* Call this without the key lock, after checking the user's access. A damaged memo is listed with a
 * text that says so. GZ_ERASED: the loan was destroyed. */
enum gz_err loan_memos_read(const struct bank *bank, struct db *db, int64_t loan_id,
                            struct loan_memos *out);

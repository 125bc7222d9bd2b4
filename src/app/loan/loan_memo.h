/* What staff note about a loan for one another (备注). A memo is no record, so it is in no
 * certificate, evidence list or delivery, and nothing that serves a court or a customer may include
 * this header. It is encrypted with the loan's key, and is destroyed with the loan. */
#pragma once
#include "app/bank.h"
#include "litigation/memory_pool.h"
#include "store/db/db.h"

enum { LOAN_MEMO_TYPED_MAX = 2000 }; /* characters; an imported cell is kept whole */

struct loan_memo {
    int64_t     id, author_id, at_ms;
    const char *label; /* the heading of the imported column, or "" for a typed memo */
    const char *text;
};
struct loan_memos {
    struct loan_memo  *all; /* newest first */
    size_t             n;
    struct memory_pool pool;
};
void loan_memos_fini(struct loan_memos *memos); /* Wipes and frees. Use with DEFER. */

/* Requires a transaction and the key lock (key_gate.h). Ignores memo->id. */
enum gz_err loan_memo_add(const struct bank *bank, struct db *db, int64_t loan_id,
                          const struct loan_memo *memo);
/* Call this without the key lock, after checking the user's access. A damaged memo is listed with a
 * text that says so. GZ_ERASED: the loan was destroyed. */
enum gz_err loan_memos_read(const struct bank *bank, struct db *db, int64_t loan_id,
                            struct loan_memos *out);

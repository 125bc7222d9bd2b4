/* Papers that a court has issued on a filing: notices, rulings, the certificate of its receipt.
 * Sealed under the loan's key, kept as long as the filing. */
#pragma once
#include "base/buf.h"
#include "core/crypto/hash.h"
#include "store/db/db.h"

enum { COURT_PAPER_SLOT_MAX = 64, COURT_PAPER_NAME_MAX = 512 };

struct court_paper {
    int64_t     filing_id;
    struct hash content; /* SM3 */
    char        slot[COURT_PAPER_SLOT_MAX + 1];
    char        name[COURT_PAPER_NAME_MAX + 1]; /* of a file, without a folder */
    struct buf  sealed;
};
void court_paper_fini(struct court_paper *p); /* for DEFER */

/* In a transaction. GZ_CONFLICT: it is there. */
enum gz_err court_paper_add(struct db *db, const struct court_paper *p);
typedef enum gz_err (*court_paper_visitor)(void *ctx, const struct court_paper *p);
/* In the order in which they came. */
enum gz_err court_paper_list(struct db *db, int64_t filing_id, court_paper_visitor visit,
                             void *ctx);
/* The same without `sealed`, which may be large, and so without checking the row's sum. */
enum gz_err court_paper_list_heads(struct db *db, int64_t filing_id, court_paper_visitor visit,
                                   void *ctx);
/* GZ_MISSING: it has not been fetched. */
enum gz_err court_paper_get(struct db *db, int64_t filing_id, struct hash content,
                            struct court_paper *out);

/* What people have mended about the suit of a loan, each as it was done. Only added to; what it
 * says is sealed under the loan's key. Adding one makes the loan's screening and its suit's row of
 * the list due (loan_change.h). */
#pragma once
#include "store/db/db.h"

struct loan_mending {
    int64_t      id; /* grows with each */
    int64_t      matter_id, by /* account */, at_ms;
    struct bytes sealed; /* borrowed */
};

/* In a transaction; id is of no matter. */
enum gz_err loan_mending_add(struct db *db, const struct loan_mending *m);
/* Those of all matters of the loan, oldest first. */
typedef enum gz_err (*loan_mending_visitor)(void *ctx, const struct loan_mending *m);
enum gz_err loan_mending_list(struct db *db, int64_t matter_id, loan_mending_visitor visit,
                              void *ctx);
/* The id of its newest one; 0: it has none. */
enum gz_err loan_mending_last(struct db *db, int64_t matter_id, int64_t *id);

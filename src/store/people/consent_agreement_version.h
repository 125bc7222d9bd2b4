/* The versions of the six agreements by which customers consent to the use of their personal data.
 * Once released to customers, a version is never changed or removed. */
#pragma once
#include "base/date.h"
#include "compliance/consent.h"
#include "litigation/memory_pool.h"
#include "store/db/db.h"

struct consent_agreement_version {
    int64_t        id;
    enum agreement agreement;
    struct date    effective_from;
    const char    *version, *scope, *receivers, *body;
    const char    *required_purposes,
        *optional_purposes; /* Lists of purposes, separated by the Chinese comma "、". */
    const char *objection;  /* Why the draft was returned, or empty. */
    int64_t     written_by, written_s;
    /* Who published this version of the agreement, and when. Both are 0 for a draft. */
    int64_t     published_by, published_s;
};
struct consent_agreement_version_list {
    struct consent_agreement_version *all;
    size_t                            n;
};
/* Reads all versions of all agreements, oldest first, into the memory pool. */
enum gz_err agreement_versions_read_all(struct db *db, struct memory_pool *pool,
                                        struct consent_agreement_version_list *out);

/* Adds a version of an agreement. GZ_CONFLICT: this version already exists. This function and those
 * below require a transaction. */
enum gz_err agreement_version_add(struct db *db, const struct consent_agreement_version *r);
enum gz_err agreement_version_remove_draft(struct db *db, int64_t id);
/* Stores a reviewer's decision on a draft agreement: either an objection, or who released it and
 * when. */
enum gz_err agreement_version_set_review_result(struct db                              *db,
                                                const struct consent_agreement_version *r);

/* Changes that a filer has to be told: one row a filing, for its newest version. */
#pragma once
#include "store/court/filing_row.h"

struct call_back {
    int64_t  filed_id, filer_id;
    uint64_t version, tries;
    int64_t  next_ms;
};
/* Of this filer's, the one that is due first. GZ_MISSING: none. */
enum gz_err call_back_first(struct db *db, int64_t filer_id, struct call_back *out);
/* In a transaction: this version was told, or is given up; a newer one stays. */
enum gz_err call_back_end(struct db *db, const struct call_back *c);
/* In a transaction: tries and next_ms of this version; a newer one stays as it is. */
enum gz_err call_back_put_off(struct db *db, const struct call_back *c);
/* In a transaction: its filer is told of this version as soon as may be. */
enum gz_err call_back_now(struct db *db, const struct filing_row *f, struct time now);

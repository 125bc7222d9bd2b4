#include "app/litigation/lists/lacking_cache.h"

#include <stdlib.h>

#include "app/litigation/filing/lacking_loan.h"
#include "litigation/memory_pool.h"
#include "store/litigation/case_import_row.h"

static int compare_loans(const void *a, const void *b)
{
    const struct sheet_presence *x = a, *y = b;
    return (x->loan_id > y->loan_id) - (x->loan_id < y->loan_id);
}

static enum gz_err read_lacking_loans(struct db *db, struct buf *out)
{
    DEFER(buf_fini) struct buf table = {0};
    TRY(sheet_presence_list(db, &table));
    const struct sheet_presences rows = sheet_presences_in(&table);
    lacking_loan_find_files(rows);
    out->n = 0;
    POOL_EACH(p, rows)
        if (lacking_loan_needs_check(p))
            TRY(buf_add(out, (struct bytes){(const uint8_t *)p, sizeof *p}));
    const struct sheet_presences lacking = sheet_presences_in(out);
    if (lacking.n > 0) qsort(lacking.all, lacking.n, sizeof *lacking.all, compare_loans);
    return GZ_OK;
}

enum gz_err lacking_cache_refresh(struct lacking_cache *c, struct db *db, size_t unscreened_n,
                                  bool *has_changed)
{
    uint64_t version;
    int64_t  import_id;
    if (c->version != 0 && unscreened_n > 0) return GZ_OK;
    TRY(sheet_presence_version(db, &version));
    if (version == c->version) return GZ_OK;
    const enum gz_err e = case_import_row_find_running(db, &import_id);
    if (e != GZ_MISSING) TRY(e);
    if (c->version != 0 && e == GZ_OK) return GZ_OK;
    TRY(read_lacking_loans(db, &c->rows));
    c->version = version;
    *has_changed = true;
    return GZ_OK;
}

const struct sheet_presence *lacking_cache_find(const struct lacking_cache *c, int64_t loan_id)
{
    const struct sheet_presences rows = sheet_presences_in(&c->rows);
    if (rows.n == 0) return NULL;
    const struct sheet_presence key = {.loan_id = loan_id};
    return bsearch(&key, rows.all, rows.n, sizeof key, compare_loans);
}

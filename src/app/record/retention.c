#include "app/record/retention.h"

#include "base/beijing.h"
#include "litigation/loan_chain.h"
#include "store/evidence/search.h"

struct loan_retention_period_calculation {
    const struct catalog *catalog;
    struct retention      found;
    int64_t               last_id;
};

static enum gz_err extend_retention_for_record(void *ctx, const struct record *r)
{
    struct loan_retention_period_calculation *w = ctx;
    const struct kind                        *kind = catalog_kind(w->catalog, bytes_str(r->kind));
    w->last_id = r->id;
    w->found.records++;
    w->found.is_unknown |= kind == NULL;
    if (kind == NULL || bytes_eq(kind->name, BYTES_LIT(LOAN_TALLY_KIND))) return GZ_OK;
    const int64_t until = r->received_ms + (int64_t)kind->retention_days * 24 * 3600 * 1000;
    if (until > w->found.until_ms) w->found.until_ms = until;
    return GZ_OK;
}

enum gz_err retention_of_loan(const struct bank *bank, struct db *db, int64_t loan_id,
                              struct retention *out)
{
    struct loan_retention_period_calculation w = {.catalog = bank->catalog};
    size_t                                   before;
    do {
        before = w.found.records;
        TRY(search_by_loan(db, loan_id, w.last_id, extend_retention_for_record, &w));
    } while (w.found.records - before == SEARCH_PAGE);
    *out = w.found;
    out->last_day = date_in_beijing((struct time){.s = out->until_ms / 1000});
    return GZ_OK;
}

#include "app/court/evidence/evidence_uploads.h"

#include "base/text.h"
#include "host/json_type_conversions.h"
#include "store/db/db_bulk.h"

enum gz_err evidence_uploads_find(struct db *db, int64_t filing_id, const char *sm3,
                                  struct upload *out)
{
    struct hash digest;
    if (sm3 == NULL) return GZ_CORRUPT;
    TRY(text_from_hex(bytes_str(sm3), digest.b, sizeof digest.b));
    return upload_find_in_filing(db, filing_id, &digest, out);
}

struct evidence_item_walk {
    struct db                        *db;
    int64_t                           filing_id;
    const struct filed_evidence_item *items;
    evidence_item_visitor             visit;
    void                             *ctx;
};

/* The visitor meets any error again, and decides what it means. */
static enum gz_err foresee_uploads_of_item(void *ctx, size_t i)
{
    const struct evidence_item_walk *w = ctx;
    struct upload                    unused;
    (void)!evidence_uploads_find(w->db, w->filing_id, w->items[i].sm3, &unused);
    (void)!evidence_uploads_find(w->db, w->filing_id, w->items[i].certificate, &unused);
    JSON_EACH(sm3, w->items[i].records)
        (void)!evidence_uploads_find(w->db, w->filing_id, json_string_value(sm3), &unused);
    POOL_EACH(scan, w->items[i].scans) {
        (void)!evidence_uploads_find(w->db, w->filing_id, scan->sm3, &unused);
        (void)!evidence_uploads_find(w->db, w->filing_id, scan->certificate, &unused);
    }
    return GZ_OK;
}

static enum gz_err visit_evidence_item(void *ctx, size_t i)
{
    const struct evidence_item_walk *w = ctx;
    return w->visit(w->ctx, &w->items[i]);
}

enum gz_err evidence_uploads_visit_items(struct db *db, int64_t filing_id,
                                         const struct filing_content *filing,
                                         evidence_item_visitor visit, void *ctx)
{
    struct evidence_item_walk w = {db, filing_id, filing->evidence.all, visit, ctx};
    return db_read_many(db, filing->evidence.n, foresee_uploads_of_item, visit_evidence_item, &w);
}

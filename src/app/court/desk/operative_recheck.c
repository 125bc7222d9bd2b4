#include "app/court/desk/operative_recheck.h"

#include "app/court/desk/ancillary_orders.h"
#include "app/court/desk/paper_check.h"
#include "app/court/filing/confirmed_operative_part.h"
#include "app/court/filing_status.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/judged/paper_orders.h"
#include "store/court/rechecked_part.h"
#include "store/court/status_webhook_queue.h"

enum { RETRY_MS = 60 * 60 * 1000 };

static enum gz_err hold_against_text(const struct case_with_defendants *c,
                                     struct case_operative_part *old, struct bytes text,
                                     bool *differs)
{
    struct operative_part *p = &old->part;
    struct paper_check     check;
    paper_check_init(&check, c, (struct operative_part_form){.document_kind = p->document_kind},
                     text, &old->pool);
    TRY(paper_check_compare(&check, p));
    if (check.paper.is_equal) return GZ_OK;
    ancillary_orders_recover(c, paper_orders_find(text, p->document_kind, &old->pool), &old->pool,
                             p);
    *differs = paper_form_inspect(&check.paper, p, &old->pool).remarks.n > 0;
    return pool_check_for_failed_allocation(&old->pool);
}

/* Leaves *differs alone unless the entry's part is an old one that is marked as compared. */
static enum gz_err compare_old_part(const struct court_staff_context *d, int64_t suit_id,
                                    const struct docket_entry *entry, bool *differs)
{
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    DEFER(case_operative_part_fini) struct case_operative_part   old = {0};
    DEFER(wiped_buf_fini) struct buf                             pdf = {0}, text = {0};
    TRY(case_with_defendants_load(&c, d, suit_id));
    TRY(case_operative_part_read(&c.decoded, entry, &old));
    if (old.stored == NULL) return GZ_MISSING;
    if (!old.part.is_compared || old.part.is_text_compared) return GZ_OK;
    TRY(case_docket_file_read(&c.decoded, old.part.pdf_hash, SIZE_MAX, &pdf));
    TRY(pdf_tool_extract_plain_text(buf_bytes(&pdf), &text));
    return hold_against_text(&c, &old, buf_bytes(&text), differs);
}

/* The mark names the part, so it means nothing once a judge has replaced that part. */
static enum gz_err mark_differing_part(const struct court_staff_context *d, int64_t suit_id,
                                       const char *sm3)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    TRY(filing_row_get_by_id(d->db, suit_id, &suit));
    DEFER(json_unref) json_t *status = filing_status_load(&suit);
    TRY(json_put(status, "operative_differs",
                 JSON_OBJECT_OF(PUT("sm3", sm3), PUT("on", date_in_beijing(d->now)))));
    TRY(filing_status_apply_change(&suit, status, &(struct docket_entry_draft){.at = d->now}));
    TRY(filing_row_update(d->db, &suit));
    return status_webhook_enqueue_for_filing(d->db, &suit, d->now);
}

static enum gz_err recheck_suit(const struct court_staff_context *d, int64_t suit_id)
{
    DEFER(filing_row_fini) struct filing_row     suit = {0};
    DEFER(court_status_fini) struct court_status status = {0};
    bool                                         is_done = true, differs = false;
    TRY(filing_row_get_by_id(d->db, suit_id, &suit));
    TRY(court_status_parse(buf_bytes(&suit.status), NULL, &status));
    const struct docket_entry *entry = court_status_newest_part(&status);
    if (entry != NULL) TRY(rechecked_part_exists(d->db, suit_id, entry->file_hash, &is_done));
    if (is_done) return GZ_OK;
    TRY(compare_old_part(d, suit_id, entry, &differs));
    DB_BEGIN(d->db);
    TRY(rechecked_part_add(d->db, suit_id, entry->file_hash));
    if (differs) TRY(mark_differing_part(d, suit_id, entry->file_hash));
    TRY(db_commit(d->db));
    if (differs) d->court->changed(d->court->ctx);
    return GZ_OK;
}

enum gz_err operative_recheck_step(struct operative_recheck *r, const struct court *c,
                                   struct db *db)
{
    uint64_t    next = r->change_number;
    int64_t     suit_id = 0;
    enum gz_err e = rechecked_part_next_suit(db, &next, &suit_id);
    if (e == GZ_OK || e == GZ_MISSING) r->change_number = next;
    if (e == GZ_MISSING && r->retry_ms != 0 && clock_monotonic_ms() >= r->retry_ms)
        *r = (struct operative_recheck){0};
    TRY(e);
    e = recheck_suit(&(struct court_staff_context){c, db, .now = clock_now()}, suit_id);
    if (e == GZ_OK) return GZ_OK;
    log_line(LOG_WARNING, "court", "an operative part was not checked again filing=%lld: %s",
             (long long)suit_id, err_name(e));
    if (r->retry_ms == 0) r->retry_ms = clock_monotonic_ms() + RETRY_MS;
    return GZ_OK;
}

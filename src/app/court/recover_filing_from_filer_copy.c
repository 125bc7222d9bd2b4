#include "app/court/recover_filing_from_filer_copy.h"

#include <stdio.h>

#include "core/receipt.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/filing_receipt.h"
#include "store/court/filing_status_uploaded_after_restore.h"

void filing_status_uploaded_by_filer_fini(struct filing_status_uploaded_by_filer *h)
{
    json_decref(h->status_json);
    buf_fini(&h->receipt);
    *h = (struct filing_status_uploaded_by_filer){0};
}

static enum gz_err read_filing_receipt_from_status(const json_t *status, struct buf *out)
{
    const char *text = json_string_value(json_object_get(status, "receipt"));
    return text == NULL ? GZ_MISSING : buf_add_str(out, text);
}

/* --- registering a status that a filer has uploaded ------------------------------------------- */

static bool is_receipt_issued_by_platform(const struct court *c, const struct court_filer *filer,
                                          const struct note *note, const struct filing_receipt *r)
{
    const struct bank   *own = c->records;
    const struct receipt signed_by = {.org = r->court};
    const char          *why;
    return bytes_eq(r->chain_name, own->origin) && bytes_eq(r->court, own->organisation) &&
           bytes_eq(r->filer, bytes_str(filer->name)) &&
           receipt_verify(note, &signed_by, signer_key(own->receipt_signer), 1, &why) == GZ_OK;
}

/* A cheap test of whether an upload may be a filing's status in JSON. The other files, which filers
 * upload by the thousand, do not start with '{'. */
static bool may_be_status_json(struct bytes content)
{
    return content.n > 0 && content.n <= HELD_STATUS_MAX && content.p[0] == '{';
}

static enum gz_err store_upload_id_of_filing_status(struct db *db, int64_t filer_id,
                                                    struct bytes reference, int64_t upload_id)
{
    DEFER(db_rollback) struct db *open = NULL;
    TRY(db_begin_early(db));
    open = db;
    TRY(link_reuploaded_status_to_filing(db, filer_id, reference, upload_id));
    open = NULL;
    return db_commit(db);
}

static enum gz_err index_upload_if_it_is_filing_status(const struct court *c, struct db *db,
                                                       const struct court_filer *filer,
                                                       int64_t upload_id, struct bytes content)
{
    DEFER(json_unref) json_t  *status = NULL;
    DEFER(buf_fini) struct buf receipt = {0};
    struct filing_receipt      r;
    struct note                note;
    const char                *why;
    if (!may_be_status_json(content)) return GZ_OK;
    status = json_parse(content);
    const enum gz_err e = read_filing_receipt_from_status(status, &receipt);
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    if (filing_receipt_decode(buf_bytes(&receipt), &note, &r, &why) != GZ_OK ||
        !is_receipt_issued_by_platform(c, filer, &note, &r))
        return GZ_OK;
    return store_upload_id_of_filing_status(db, filer->id, r.reference, upload_id);
}

enum gz_err remember_upload_if_filing_status(const struct court *c, struct db *db,
                                             const struct court_filer        *filer,
                                             const struct court_upload_chunk *chunk)
{
    DEFER(buf_fini) struct buf text = {0};
    struct upload              u;
    if (chunk->size > HELD_STATUS_MAX) return GZ_OK;
    if (chunk->content.n == chunk->size && !may_be_status_json(chunk->content)) return GZ_OK;
    TRY(upload_get(db, filer->id, &chunk->sm3, &u));
    if (chunk->content.n == chunk->size)
        return index_upload_if_it_is_filing_status(c, db, filer, u.id, chunk->content);
    TRY(court_file_read(c, filer, &u, HELD_STATUS_MAX, &text));
    return index_upload_if_it_is_filing_status(c, db, filer, u.id, buf_bytes(&text));
}

/* --- reading the copy of a filing's status that the filer has uploaded ------------------------ */

static enum gz_err read_status_copy(const struct court *c, const struct court_filer *filer,
                                    const struct upload                    *u,
                                    struct filing_status_uploaded_by_filer *out)
{
    DEFER(buf_fini) struct buf text = {0};
    out->upload_id = u->id;
    TRY(court_file_read(c, filer, u, HELD_STATUS_MAX, &text));
    out->status_json = json_parse(buf_bytes(&text));
    return read_filing_receipt_from_status(out->status_json, &out->receipt);
}

enum gz_err filing_status_find_uploaded_copy(const struct court *c, struct db *db,
                                             const struct court_filer *filer,
                                             const struct filing *f, struct bytes filing_json,
                                             struct filing_status_uploaded_by_filer *out)
{
    DEFER(filing_status_uploaded_by_filer_fini) struct filing_status_uploaded_by_filer h = {0};
    const struct key                    *key = signer_key(c->records->receipt_signer);
    const struct expected_filing_receipt wanted = {.chain_name = c->records->origin,
                                                   .court = c->records->organisation,
                                                   .court_code = f->court,
                                                   .filer = bytes_str(filer->name),
                                                   .reference = f->reference,
                                                   .filing_json = filing_json,
                                                   .keys = key,
                                                   .keys_n = 1};
    struct filing_receipt                r;
    struct upload                        u;
    const char                          *why;
    TRY(find_reuploaded_status_of_filing(db, filer->id, f->reference, &u));
    TRY(read_status_copy(c, filer, &u, &h));
    if (filing_receipt_check(buf_bytes(&h.receipt), &wanted, &r, &why) != GZ_OK) return GZ_MISSING;
    h.received_at = r.received_at;
    (void)snprintf(h.receipt_id, sizeof h.receipt_id, "%.*s", (int)r.evidence_number.n,
                   (const char *)r.evidence_number.p);
    *out = h;
    h = (struct filing_status_uploaded_by_filer){0};
    return GZ_OK;
}

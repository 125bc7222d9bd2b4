#include "app/court/desk/loan_records_download.h"

#include "app/audit_note.h"
#include "app/court/court_chain_records.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "store/court/loan_evidence_batches_held_by_court.h"
#include "store/evidence/audit.h"

struct records_zip_builder {
    struct db            *db;
    struct court_filer   *filer;
    struct streaming_zip *zip;
    size_t                n;
};

static enum gz_err add_uploaded_loan_records_to_zip(void                             *ctx,
                                                    const struct loan_evidence_batch *part)
{
    struct records_zip_builder *p = ctx;
    DEFER(buf_fini) struct buf  name = {0};
    struct upload               file;
    char                        day[DATE_TEXT_SIZE];
    if (part->upload_id == 0) return GZ_OK;
    TRY(upload_get_by_id(p->db, part->upload_id, &file));
    TRY(buf_addf(&name, "%03zu_%s.zip", ++p->n,
                 date_encode(date_in_beijing(court_time_of_ms(part->added_ms)), day)));
    return streaming_zip_add_upload(p->zip, buf_bytes(&name), p->filer, &file);
}

enum gz_err loan_records_add_uploads_to_zip(const struct court_staff_context *d,
                                            const struct filing_row          *suit,
                                            struct streaming_zip *zip, struct buf *why)
{
    DEFER(court_filer_fini) struct court_filer filer = {0};
    DEFER(buf_fini) struct buf                 detail = {0};
    struct records_zip_builder                 p = {d->db, &filer, zip, 0};
    TRY(court_filer_load_by_id(d->court, d->db, suit->filer_id, &filer));
    TRY(loan_evidence_batch_each(d->db, suit->id, add_uploaded_loan_records_to_zip, &p));
    if (p.n == 0) return refuse(why, GZ_MISSING, "原告未提交全部记录，没有可下载的证书");
    audit_note_set_reason(BYTES_LIT("下载贷款全部记录的证书"));
    audit_note_add_accessed_filing(suit->reference, suit->id);
    TRY(buf_addf(&detail, "%s download deliveries=%zu", suit->reference, p.n));
    DB_BEGIN(d->db);
    TRY(audit_add(d->db, &(struct audit){.at_ms = time_to_ms(d->now),
                                         .action = BYTES_LIT("court_file"),
                                         .who = bytes_str(d->user.name),
                                         .detail = buf_bytes(&detail)}));
    return db_commit(d->db);
}

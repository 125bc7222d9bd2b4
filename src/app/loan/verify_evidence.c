#include "app/loan/verify_evidence.h"

#include <stdio.h>

#include "app/loan/court_visible_fields.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/loan/party_named_in_record.h"
#include "litigation/lenient_text_compare.h"
#include "app/outage.h"
#include "app/record/issue_certificate.h"
#include "base/beijing.h"
#include "document/pdf_page_count.h"
#include "document/pdf_read.h"
#include "store/evidence/record.h"

enum { ORIGINAL_SIZE_MAX = 256 * 1024 * 1024 };

enum gz_err evidence_read_first_file(const struct bank *bank, struct db *db, struct bytes id,
                                     struct buf *out)
{
    return evidence_read_file(bank, db, id, 1, out);
}

enum gz_err evidence_read_file(const struct bank *bank, struct db *db, struct bytes record_id,
                               unsigned file_number, struct buf *out)
{
    DEFER(blob_reader_close) struct blob_reader *reader = NULL;
    uint64_t                                     size = 0;
    struct bytes                                 piece;
    enum gz_err                                  e;
    TRY(issue_original(bank, db, record_id, file_number, &reader, &size));
    while ((e = blob_reader_next(reader, &piece)) == GZ_OK) {
        e = out->n + piece.n > ORIGINAL_SIZE_MAX ? GZ_LIMIT : buf_add(out, piece);
        if (e != GZ_OK) break;
    }
    blob_reader_close(&reader);
    key_gate_return(bank->gate);
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err evidence_record_has_file(struct db *db, const struct voucher_record *r,
                                     unsigned file_number, bool *out)
{
    uint64_t size = 0;
    if (!r->is_planned)
        TRY(evidence_file_size(db, (struct evidence_file){r->id, file_number}, &size));
    *out = size > 0 || (r->is_planned && (r->planned_files >> (file_number - 1) & 1) != 0);
    return GZ_OK;
}

struct verify_file evidence_file_digests(struct bytes original)
{
    return (struct verify_file){.size = original.n,
                                .sm3 = hash_of(SUITE_GM, original),
                                .sha256 = hash_of(SUITE_INTL, original)};
}

enum gz_err evidence_file_size(struct db *db, struct evidence_file which, uint64_t *out)
{
    DEFER(record_fini) struct record whole = {0};
    struct record_file               file;
    TRY(record_get(db, which.record_id, &whole));
    const enum gz_err e = record_get_file(db, whole.id, which.file_number, &file);
    *out = e == GZ_OK ? file.size : 0;
    return e == GZ_MISSING ? GZ_OK : e;
}

static const char *verification_result_text(enum gz_err e)
{
    switch (e) {
    case GZ_OK: return EVIDENCE_INTACT;
    case GZ_BUSY: return "尚未固证";
    case GZ_ERASED: return "已依法销毁";
    default: return "不一致";
    }
}

static enum gz_err issue_record_certificate(const struct bank *bank, struct db *db,
                                            struct bytes                     record_id,
                                            const struct certificate_choice *choice,
                                            struct issued_certificate       *out)
{
    const char       *why;
    const enum gz_err e = issue_certificate(bank, db, record_id, choice, out, &why);
    /* A database outage must not return GZ_BUSY. Callers take that code to mean that the record is
     * not on the chain yet, and would continue without its certificate. */
    return e != GZ_OK && outage_explains(e) ? GZ_IO : e;
}

static bool defendant_may_see_record_field(struct bytes record_kind, struct bytes field)
{
    return court_may_see_record_field(record_kind, field) &&
           !bytes_eq(field, BYTES_LIT(PARTY_NUMBER_FIELD));
}

/* Whether the record names somebody other than the borrower. If so, the name already shows the
 * court that the record is not about the borrower, and the identity number can stay hidden. */
static bool is_record_about_someone_but_the_borrower(const struct loan_facts *f, struct bytes id)
{
    for (size_t i = 0; f != NULL && i < f->rows.records_n; i++) {
        if (!bytes_eq(f->rows.records[i].id, id)) continue;
        const struct bytes name = loan_field_value(f, &f->rows.records[i], "party.name");
        return name.n > 0 &&
               texts_compare_leniently(name, loan_field_value(f, loan_first_contract(f),
                                                              "borrower.name")) == TEXTS_DIFFER;
    }
    return false;
}

enum gz_err evidence_issue_court_certificate(const struct bank *bank, struct db *db,
                                             struct evidence_file file, struct bytes original,
                                             struct buf *out)
{
    return evidence_issue_certificate_for_defendants(bank, db, NULL, file, original, out);
}

enum gz_err evidence_certify_for_defendants(const struct bank *bank, struct db *db,
                                            const struct loan_facts *f, struct evidence_file file,
                                            const struct verify_file  *digests,
                                            struct issued_certificate *out)
{
    char name[sizeof "file/4294967295"];
    (void)snprintf(name, sizeof name, "file/%u", file.file_number);
    const struct certificate_choice choice = {
        .names = bytes_str(name),
        .shows = is_record_about_someone_but_the_borrower(f, file.record_id)
                     ? defendant_may_see_record_field
                     : court_may_see_record_field,
        .files_n = 1,
        .files = digests};
    return issue_record_certificate(bank, db, file.record_id, &choice, out);
}

enum gz_err evidence_issue_certificate_for_defendants(const struct bank *bank, struct db *db,
                                                      const struct loan_facts *f,
                                                      struct evidence_file     file,
                                                      struct bytes original, struct buf *out)
{
    DEFER(issued_certificate_fini) struct issued_certificate c = {0};
    const struct verify_file digests = evidence_file_digests(original);
    TRY(evidence_certify_for_defendants(bank, db, f, file, &digests, &c));
    return buf_add(out, buf_bytes(&c.gzcert));
}

enum gz_err evidence_issue_certificate_without_files(const struct bank *bank, struct db *db,
                                                     struct bytes id, struct buf *out)
{
    DEFER(issued_certificate_fini) struct issued_certificate c = {0};
    const struct certificate_choice choice = {.shows = court_may_see_record_field};
    TRY(issue_record_certificate(bank, db, id, &choice, &c));
    return buf_add(out, buf_bytes(&c.gzcert));
}

enum gz_err evidence_verify(const struct bank *bank, struct db *db, struct evidence_file file,
                            struct verified_evidence *out)
{
    DEFER(buf_fini) struct buf       original = {0}, certificate = {0};
    DEFER(record_fini) struct record r = {0};
    TRY(record_get(db, file.record_id, &r));
    const struct date day = date_in_beijing((struct time){r.received_ms / 1000, 0});
    *out = (struct verified_evidence){.pages = 1, .recorded_on = day};
    enum gz_err e = evidence_read_file(bank, db, file.record_id, file.file_number, &original);
    if (e == GZ_MISSING || e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    if (e == GZ_OK)
        e = evidence_issue_court_certificate(bank, db, file, buf_bytes(&original), &certificate);
    if (pdf_is_one(buf_bytes(&original)) &&
        pdf_count_pages(buf_bytes(&original), &out->pages) == GZ_MEMORY)
        return GZ_MEMORY;
    out->result_text = verification_result_text(e);
    return e == GZ_MEMORY || e == GZ_IO ? e : GZ_OK;
}

#include "app/litigation/draft/identity_paper.h"

#include "app/loan/verify_evidence.h"

/* A party's file shows the document that its `id_type` names. A firm's record may hold both the
 * firm's code and its head's number, and the file proves only one of them. */
static bool party_record_names_paper(const struct loan_facts *f, const struct voucher_record *r,
                                     enum identity_document_owner_kind owner, struct bytes number)
{
    if (!bytes_eq(r->kind, BYTES_LIT("loan.party"))) return false;
    const bool is_licence = bytes_eq(loan_field_value(f, r, "id_type"), BYTES_LIT("营业执照"));
    if (is_licence != (owner == IMAGE_OF_FIRM)) return false;
    return bytes_eq(loan_field_value(f, r, is_licence ? "credit_code" : "id_number"), number);
}

enum gz_err identity_paper_find(struct db *db, const struct loan_facts *f,
                                enum identity_document_owner_kind owner, struct bytes number,
                                const struct voucher_record **out)
{
    *out = find_identity_image_record(f, owner, number);
    /* A replaced record counts too, since a new address is usually sent without the card. */
    for (size_t i = f->rows.records_n; *out == NULL && number.n > 0 && i > 0; i--) {
        const struct voucher_record *r = &f->rows.records[i - 1];
        if (!party_record_names_paper(f, r, owner, number)) continue;
        bool has_file;
        TRY(evidence_record_has_file(db, r, 1, &has_file));
        if (has_file) *out = r;
    }
    return GZ_OK;
}

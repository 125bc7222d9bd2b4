#include "app/litigation/motion/kinds/copy_attachment_as_pdf.h"

#include <string.h>

#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/filing/document_seal_status.h"
#include "app/litigation/settings/bank_licence.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/court_document_pdf.h"
#include "document/pdf_join_and_split.h"
#include "host/json_type_conversions.h"

static enum gz_err copy_court_document_pdf(const struct litigation_context *l, struct bytes suit,
                                           struct bytes sm3, struct buf *out)
{
    DEFER(key_gate_leave) struct key_gate           *gate = key_gate_enter(l->bank->gate);
    DEFER(filing_fini) struct filing                 first = {0};
    DEFER(court_document_fini) struct court_document paper = {0};
    DEFER(wiped_buf_fini) struct buf                 file = {0};
    struct hash                                      digest;
    TRY(text_from_hex(sm3, digest.b, sizeof digest.b));
    TRY(filing_get(l->db, suit, &first));
    TRY(court_document_get(l->db, first.id, digest, &paper));
    TRY(court_issued_document_decrypt(l->bank, l->db, &first, &paper, &file));
    return pdf_from_file(buf_bytes(&file), out);
}

static enum gz_err copy_suit_document_as_pdf(const struct litigation_context *l, struct bytes suit,
                                             const char *name, struct buf *out)
{
    DEFER(suit_fini) struct suit                               s = {0};
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    TRY(suit_get(l->db, suit, &s));
    TRY(suit_seal_checklist_read(l, &s, &seals));
    for (struct document_seal_status *p = seals.documents; p < seals.documents + seals.n; p++) {
        if (strcmp(p->name, name) != 0) continue;
        if (p->sealed_version.state != SEAL_NONE)
            return stamped_pages_decrypt(l, &s, &p->sealed_version, out);
        return court_document_render_pdf(l->fonts, &p->unrendered_document, out);
    }
    return GZ_MISSING;
}

static enum gz_err join_original_files_as_pdf(const struct litigation_context *l,
                                              const json_t *items, struct buf *out)
{
    DEFER(pdf_join_list_fini) struct pdf_join_list stack = {0};
    JSON_EACH(item, items) {
        DEFER(wiped_buf_fini) struct buf original = {0};
        const struct evidence_file       file = suit_evidence_item_file(item);
        struct buf                      *pdf;
        TRY(evidence_read_file(l->bank, l->db, file.record_id, file.file_number, &original));
        TRY(pdf_join_list_add_empty_buffer(&stack, &pdf));
        TRY(pdf_from_file(buf_bytes(&original), pdf));
    }
    return stack.n == 0 ? GZ_MISSING : pdf_join_list_merge(&stack, out);
}

enum gz_err attachment_copy_as_pdf(const struct litigation_context *l, const json_t *source,
                                   struct buf *out)
{
    const struct bytes suit = json_member_bytes(source, "suit");
    const struct bytes sm3 = json_member_bytes(source, "court_paper");
    const char        *filed = json_member_str(source, "filed");
    const size_t       licence = (size_t)json_member_int(source, "licence");
    if (licence > 0) return bank_licence_read(l->settings_store, licence, out);
    if (sm3.n > 0) return copy_court_document_pdf(l, suit, sm3, out);
    if (filed[0] != 0) return copy_suit_document_as_pdf(l, suit, filed, out);
    return join_original_files_as_pdf(l, json_object_get(source, "records"), out);
}

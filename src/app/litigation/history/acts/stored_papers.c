#include "app/litigation/history/acts/stored_papers.h"

#include "app/litigation/suit/filing_encryption.h"
#include "app/litigation/suit/suit_versions.h"
#include "app/loan/verify_evidence.h"
#include "app/record/loan_text_encryption.h"
#include "base/content_type.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/suit_draft_state.h"
#include "store/litigation/court_document.h"
#include "store/litigation/motion_row.h"

#include <stdio.h>
#include <string.h>

/* --- the claim -------------------------------------------------------------------------------- */

void claim_papers_fini(struct claim_papers *p)
{
    json_decref(p->suit);
    POOL_EACH(update, p->updates) json_decref(update->data);
    pool_fini(&p->pool);
    *p = (struct claim_papers){0};
}

enum gz_err stored_motion_read(const struct loaded_suit *s, const char *reference, bool *is_sent,
                               json_t **out)
{
    DEFER(motion_row_fini) struct motion_row row = {0};
    DEFER(wiped_buf_fini) struct buf         text = {0};
    char about[sizeof MOTION_PART_ABOUT + FILING_REFERENCE_MAX + sizeof "text"];
    TRY(motion_row_get(s->db, bytes_str(reference), &row));
    (void)snprintf(about, sizeof about, MOTION_PART_ABOUT, "text", row.reference);
    TRY(loan_text_decrypt(s->bank, s->db, s->row->matter_id, bytes_str(about),
                          buf_bytes(&row.sealed), &text));
    *is_sent = row.state >= MOTION_SENDING;
    *out = json_parse(buf_bytes(&text));
    return GZ_OK;
}

static enum gz_err add_update(struct claim_papers *p, struct claim_update update)
{
    POOL_APPEND(&p->pool, p->updates, &update);
    TRY(pool_check_for_failed_allocation(&p->pool));
    json_incref(update.data);
    return GZ_OK;
}

/* An amendment's data come from the motion stored at the bank, because a filing made on a court's
 * website or at its counter contains only documents. GZ_MISSING: the amendment was filed as a
 * finished PDF, so no motion is stored. */
static enum gz_err add_amendment(const struct loaded_suit *s, const char *reference,
                                 enum claim_update_kind kind, struct claim_papers *p)
{
    DEFER(json_unref) json_t *motion = NULL;
    bool                      is_sent;
    TRY(stored_motion_read(s, reference, &is_sent, &motion));
    return add_update(p, (struct claim_update){kind, json_path_get(motion, "text/line"),
                                               (uint64_t)json_member_int(motion, "seen_seq")});
}

static enum gz_err add_filing(const struct loaded_suit *s, const struct loaded_filing *loaded,
                              struct claim_papers *p)
{
    const struct filing             *f = &loaded->row;
    DEFER(wiped_buf_fini) struct buf text = {0};
    const bool                       is_amendment = loaded->kind == FILING_OF_AMENDMENT;
    const enum court_filing_state    state = loaded->status.progress.state;
    if (!is_amendment && !filing_is_suit_or_supplement(f)) return GZ_OK;
    if (loaded->status.stored == NULL || state == COURT_REFUSED || state == COURT_RETURNED)
        return GZ_OK;
    const enum gz_err e =
        is_amendment ? add_amendment(s, f->reference, CLAIM_AMENDED, p) : GZ_MISSING;
    if (e != GZ_MISSING) return e;
    TRY(filing_decrypt_data(s->bank, s->db, f, &text));
    DEFER(json_unref) json_t *data = json_parse(buf_bytes(&text));
    return add_update(
        p, (struct claim_update){is_amendment ? CLAIM_AMENDED_BY_PDF : CLAIM_FILED, .data = data});
}

enum gz_err claim_papers_read(struct loaded_suit *s, struct claim_papers *out)
{
    DEFER(key_gate_leave) struct key_gate         *gate = key_gate_enter(s->bank->gate);
    DEFER(filed_version_fini) struct filed_version filed = {0};
    DEFER(buf_fini) struct buf                     list = {0};
    const struct suit_filings                     *filings;
    const struct motion_head                      *heads;
    json_t                                        *suit = NULL;
    TRY(suit_versions_open_filed(s, &filed));
    if (!suit_reference_is_entered(s->row->reference) || s->is_completed)
        TRY(loaded_suit_get_json(filed.suit, &suit));
    out->suit = json_incref(suit);
    out->is_unknown = filed.is_unknown;
    TRY(loaded_suit_get_last_record_seq(filed.suit, &out->drafted_seq));
    TRY(loaded_suit_get_filings(s, &filings));
    POOL_EACH(f, *filings) TRY(add_filing(s, f, out));
    TRY(motion_heads_of_suit(s->db, s->row->id, &list));
    for (size_t i = 0, n = motion_summaries_as_array(&list, &heads); i < n; i++)
        if (heads[i].state == MOTION_COUNTER && strcmp(heads[i].kind, "amendment") == 0)
            TRY(add_amendment(s, heads[i].reference, CLAIM_AMENDED_AT_COUNTER, out));
    return GZ_OK;
}

/* --- the decision ----------------------------------------------------------------------------- */

static enum gz_err read_court_pdf(const struct paper_reader *reader,
                                  const struct stored_paper *stored, struct buf *out)
{
    DEFER(court_document_fini) struct court_document document = {0};
    DEFER(suit_fini) struct suit                     row = {0};
    DEFER(suit_filings_fini) struct suit_filings     filings = {0};
    struct hash                                      sm3;
    if (text_from_hex(bytes_str(stored->key), sm3.b, sizeof sm3.b) != GZ_OK) return GZ_MISSING;
    TRY(court_document_get(reader->db, stored->filing_id, sm3, &document));
    TRY(suit_get(reader->db, bytes_str(stored->suit), &row));
    TRY(suit_filings_load_without_statuses(reader->db, row.id, &filings));
    return filing_attachment_decrypt(reader->bank, reader->db,
                                     (struct filing_attachment){&filings.first_instance->row, sm3},
                                     buf_bytes(&document.encrypted_content), out);
}

static enum gz_err read_text_layer(struct bytes file, struct decision_paper *out)
{
    return content_is_pdf(file) ? pdf_tool_extract_plain_text(file, &out->text) : GZ_OK;
}

static enum gz_err read_stored_paper(const struct paper_reader *reader,
                                     const struct stored_paper *stored, enum scan_treatment scans,
                                     struct decision_paper *out)
{
    DEFER(wiped_buf_fini) struct buf file = {0}, why = {0};

    const struct bytes key = bytes_str(stored->key);
    enum gz_err        e = stored->filing_id != 0
                               ? read_court_pdf(reader, stored, &file)
                               : evidence_read_first_file(reader->bank, reader->db, key, &file);
    if (e == GZ_OK)
        e = scans == SCANS_ARE_RECOGNISED ? decision_paper_read(buf_bytes(&file), out, &why)
                                          : read_text_layer(buf_bytes(&file), out);
    if (e == GZ_OK || e == GZ_MISSING || e == GZ_MEMORY) return e;
    out->text.n = 0;
    return e == GZ_BUSY || e == GZ_IO ? GZ_BUSY : GZ_OK;
}

struct paper_reader paper_reader_of_store(const struct bank *bank, struct db *db)
{
    return (struct paper_reader){read_stored_paper, bank, db};
}

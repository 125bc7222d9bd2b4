#include "app/litigation/filing/documents_served_on_defendant.h"

#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/case/ruling_status_for_party.h"

static bool read_file_digest(const json_t *file, struct hash *out)
{
    return text_from_hex(json_member_bytes(file, "sm3"), out->b, HASH_SIZE) == GZ_OK;
}

struct newest_complaint_search {
    const struct bank   *bank;
    struct db           *db;
    const struct filing *newest; /* the newest filing that contains a complaint */
    struct hash          digest;
};

static enum gz_err remember_filing_if_it_has_complaint(struct newest_complaint_search *x,
                                                       const struct filing            *f)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    if (f->status.n == 0 || !filing_is_suit_or_supplement(f)) return GZ_OK;
    TRY(filing_decrypt_data(x->bank, x->db, f, &text));
    DEFER(json_unref) json_t *filing_data = json_parse(buf_bytes(&text));
    JSON_EACH(file, json_object_get(filing_data, "documents"))
        if (json_member_is(file, "slot", "complaint") && read_file_digest(file, &x->digest))
            x->newest = f;
    return GZ_OK;
}

enum gz_err served_complaint_read_pdf(const struct bank *bank, struct db *db,
                                      const struct suit_served_on_defendant *s, struct buf *out)
{
    DEFER(key_gate_leave) struct key_gate       *gate = key_gate_enter(bank->gate);
    DEFER(filing_fini) struct filing             first = {0};
    DEFER(suit_filings_fini) struct suit_filings filings = {0};
    DEFER(filing_file_fini) struct filing_file   file = {0};
    struct newest_complaint_search               x = {.bank = bank, .db = db};
    TRY(filing_get(db, bytes_str(s->reference), &first));
    TRY(suit_filings_load_without_statuses(db, first.suit_id, &filings));
    POOL_EACH(f, filings) TRY(remember_filing_if_it_has_complaint(&x, &f->row));
    if (x.newest == NULL) return GZ_MISSING;
    TRY(filing_file_get(db, x.newest->id, x.digest, &file));
    return filing_file_decrypt(bank, db, x.newest, &file, out);
}

static bool find_decision_digest(const struct suit_served_on_defendant *s, struct hash *out)
{
    const struct court_case_progress *progress = &s->on_file.status.progress;
    const char                       *sm3 = "";
    if (docket_find_standing_court_decision(&progress->docket).newest_entry == NULL)
        sm3 = ruling_find_newest_visible_to_party(progress, s->participant_bits).pdf_hash;
    else if (s->party_status.may_see_decision)
        sm3 = docket_entry_file_hash(
            docket_find_entry_with_decision_pdf(s->on_file.status.stored, &progress->docket));
    return text_from_hex(bytes_str(sm3), out->b, HASH_SIZE) == GZ_OK;
}

bool served_decision_has_document(const struct suit_served_on_defendant *s)
{
    struct hash digest;
    return find_decision_digest(s, &digest);
}

static bool find_further_paper(const struct suit_served_on_defendant *s, const char *sm3,
                               struct hash *out)
{
    const struct court_case_progress *progress = &s->on_file.status.progress;
    const struct case_decisions       list = case_decisions_read(&progress->docket);
    DOCKET_EACH(e, &progress->docket)
        if (strcmp(e->file_hash, sm3) == 0 &&
            case_decisions_is_further_paper(
                &list, defendant_case_seen_decision(progress, &s->party_status), e))
            return text_from_hex(bytes_str(sm3), out->b, HASH_SIZE) == GZ_OK;
    return false;
}

enum gz_err served_decision_read_pdf(const struct bank *bank, struct db *db,
                                     const struct suit_served_on_defendant *s, const char *sm3,
                                     struct buf *out)
{
    DEFER(key_gate_leave) struct key_gate           *gate = key_gate_enter(bank->gate);
    DEFER(filing_fini) struct filing                 first = {0};
    DEFER(court_document_fini) struct court_document paper = {0};
    struct hash                                      digest;
    if (sm3 == NULL ? !find_decision_digest(s, &digest) : !find_further_paper(s, sm3, &digest))
        return GZ_MISSING;
    TRY(filing_get(db, bytes_str(s->reference), &first));
    TRY(court_document_get(db, first.id, digest, &paper));
    return court_issued_document_decrypt(bank, db, &first, &paper, out);
}

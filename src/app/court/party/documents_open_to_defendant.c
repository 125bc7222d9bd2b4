#include "app/court/party/documents_open_to_defendant.h"

#include "app/court/filing_file_storage.h"
#include "app/court/filing/settlement_request_filing.h"
#include "app/court/party/rulings_for_defendant.h"
#include "app/court/party/defendant_document_sharing.h"
#include "app/court/receive_plaintiff_responses.h"
#include "base/text.h"
#include "core/verify.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/personal_document_owner.h"
#include "litigation/suit_field_schema.h"

const struct docket_entry *newest_decision_open_to_defendant(const struct case_with_defendants *c,
                                                             const struct case_defendant       *d)
{
    const struct court_case_progress *progress = &c->decoded.status.progress;
    if (d->service_status.may_see_decision)
        return defendant_case_seen_decision(progress, &d->service_status);
    if (case_decisions_ends_suit(progress->appeal_result) && d->service_status.judgment == NULL)
        return NULL;
    const bool has_first = court_case_find_entry_since_decision(
                               progress, DOCKET_BIT(DECISION_SERVED), d->position) != NULL;
    return has_first ? progress->decision : NULL;
}

/* Whether a defendant may open the plaintiff's documents of this type. An application to freeze
 * assets is excluded so that he is not warned. The other excluded types hold identity documents of
 * the plaintiff's staff. */
static bool is_document_type_open_to_defendant(const char *document_type)
{
    static const char *const slots[] = {"complaint",   "element_table", "interest_table",
                                        "calculation", "evidence_list", "amendment_request"};
    for (size_t i = 0; i < COUNT_OF(slots); i++)
        if (strcmp(document_type, slots[i]) == 0) return true;
    return false;
}

/* Defendants may see settlement documents, appeal petitions and withdrawal requests, although these
 * are not served with the complaint. */
bool document_type_is_hidden_from_defendants(const char *document_type)
{
    const struct bytes others = BYTES_LIT("settlement_request settlement_agreement appeal_petition "
                                          "withdrawal_request");
    return !is_document_type_open_to_defendant(document_type) &&
           plaintiff_response_kind_from_code(bytes_str(document_type)) == RESPONSE_KINDS &&
           !spaced_list_contains_word(others, bytes_str(document_type));
}

/* Applications for preservation and for enforcement, and statements of payments, are withheld from
 * a defendant, because they name property that he could move away. */
bool filing_kind_is_hidden_from_defendants(const char *kind)
{
    return spaced_list_contains_word(BYTES_LIT("preservation enforcement enforcement_statement"),
                                     bytes_str(kind));
}

/* Whether the docket entry is hidden from defendants. Proofs of service are hidden because they
 * contain a defendant's address. Entries about asset freezes and settlement offers are hidden too;
 * in a free-text notice, these subjects are recognised by keywords. */
bool docket_entry_is_hidden_from_defendants(const struct docket_entry *e)
{
    static const char *const keywords[] = {"保全", "查封",     "冻结",    "扣押",
                                           "和解", "调解方案", "还款方案"};
    const docket_code_set    withheld =
        DOCKET_BIT(PRESERVED) | DOCKET_BIT(RELEASED) | DOCKET_BIT(SERVED) |
        DOCKET_BIT(SERVICE_FAILED) | DOCKET_BIT(PUBLISHED) | DOCKET_BIT(DECISION_SERVED) |
        DOCKET_BIT(APPEAL_SERVED) | DOCKET_BIT(RULING_SERVED) | DOCKET_BIT(FINAL_SERVED);
    if (e->code != DOCKET_NOTICE) return docket_entry_has_code(e, withheld);
    for (size_t i = 0; i < COUNT_OF(keywords); i++)
        if (strstr(e->text, keywords[i]) != NULL) return true;
    return filing_kind_is_hidden_from_defendants(e->result_name) ||
           file_name_suggests_personal_document(bytes_str(e->text));
}

/* Whether the defendant may open the plaintiff's response with this file hash. A response may quote
 * the defendants' documents that it answers, so he must be allowed to read all of those. False if
 * the file is not a response. */
static bool may_defendant_open_response(const struct case_with_defendants *c,
                                        const struct case_defendant *d, const char *sm3)
{
    const struct document_requester reader = {READER_DEFENDANT, d->position};
    size_t                          papers_n = 0;
    POOL_EACH(response, c->decoded.filing.responses) {
        if (strcmp(response->sm3, sm3) != 0) continue;
        const struct defendant_document_ref key = response->key;
        const struct case_defendant     *author = case_defendant_at_position(c, key.party_number);
        const struct submitted_document *p =
            author == NULL ? NULL : defendant_document_by_number(author, key.document_number);
        if (p == NULL || !defendant_document_is_readable_by(c, author, p, reader)) return false;
        papers_n++;
    }
    return papers_n > 0;
}

bool plaintiff_response_concerns_hidden_document(const struct case_with_defendants *c,
                                                 const char                        *sm3)
{
    POOL_EACH(response, c->decoded.filing.responses) {
        if (strcmp(response->sm3, sm3) != 0) continue;
        const struct case_defendant *author =
            case_defendant_at_position(c, response->key.party_number);
        const struct submitted_document *p =
            author == NULL ? NULL
                           : defendant_document_by_number(author, response->key.document_number);
        if (p == NULL || document_is_hidden_from_co_defendants(c, p)) return true;
    }
    return false;
}

json_t *plaintiff_response_json_for_defendant(const struct case_with_defendants *c,
                                              const struct case_defendant       *d,
                                              int64_t                            document_number)
{
    const struct filed_response *whole = plaintiff_response_find(
        &c->decoded.filing, (struct defendant_document_ref){d->position, document_number});
    if (whole == NULL) return NULL;
    struct filed_response shown = *whole;
    if (!may_defendant_open_response(c, d, shown.sm3)) shown.sm3 = "";
    return plaintiff_response_json(&shown);
}

static void append_document_copy(struct memory_pool *pool, struct filed_document document,
                                 struct filed_documents *out)
{
    document.sm3 = pool_copy_string(pool, bytes_str(document.sm3));
    if (document.sm3[0] != 0) POOL_APPEND(pool, *out, &document);
}

/* Adds to the defendant's documents the plaintiff's newest request for a mediation statement
 * (调解书), with the settlement agreement and its certificate. */
static enum gz_err add_settlement_documents(const struct case_with_defendants *c,
                                            const struct case_defendant       *d,
                                            struct memory_pool *pool, struct filed_documents *out)
{
    DEFER(settlement_filing_fini) struct settlement_filing s = {0};
    if (!court_case_has_party(&c->decoded.status.progress, d->position)) return GZ_OK;
    TRY(settlement_filing_load_newest_with_content(&c->decoded, &s));
    const struct filed_document      *paper = settlement_filing_request_document(&s);
    const struct filed_evidence_item *item = settlement_filing_find_agreement_exhibit(&s);
    if (paper != NULL)
        append_document_copy(
            pool, (struct filed_document){"settlement_request", "调解申请书.pdf", paper->sm3}, out);
    if (item == NULL || evidence_is_hidden_from_defendant(c, d, item)) return GZ_OK;
    append_document_copy(
        pool, (struct filed_document){"settlement_agreement", "和解协议.pdf", item->sm3}, out);
    append_document_copy(pool,
                         (struct filed_document){"settlement_certificate",
                                                 "和解协议的存证证书.gzcert", item->certificate},
                         out);
    return GZ_OK;
}

const struct docket_entry *find_decision_pdf_readable_by_defendant(
    const struct case_with_defendants *c, const struct case_defendant *d)
{
    const struct docket       *docket = &c->decoded.status.progress.docket;
    const struct docket_entry *served = newest_decision_open_to_defendant(c, d), *paper = NULL;
    if (served != NULL && served == docket_find_standing_court_decision(docket).newest_entry)
        paper = docket_find_entry_with_decision_pdf(c->decoded.status.stored, docket);
    return paper != NULL ? paper : served;
}

static bool is_entry_visible_to_defendant(const struct case_with_defendants *c,
                                          const struct case_defendant       *d,
                                          const struct docket_entry         *e,
                                          const struct docket_entry         *decision)
{
    const docket_code_set for_all = DOCKET_BIT(HEARING) | DOCKET_BIT(PROOF_DUE);
    if (decision != NULL && (e == decision || e == c->decoded.status.progress.decision))
        return true;
    const struct case_decisions list = case_decisions_read(&c->decoded.status.progress.docket);
    if (case_decisions_is_further_paper(&list, newest_decision_open_to_defendant(c, d), e))
        return true;
    if (e->party != d->position) return e->party == 0 && docket_entry_has_code(e, for_all);
    return docket_entry_has_code(e, for_all | DOCKET_BIT(JURISDICTION_RULED) |
                                        DOCKET_BIT(JURISDICTION_WITHDRAWN) | DOCKET_BIT(DROPPED));
}

/* Whether the defendant may open the file attached to this docket entry. Several entries can share
 * one file, and it is enough that he may see one of them. A PDF that arrived late belongs to both
 * its own entry and the notice that brought it. Both point to the same hash string, so comparing
 * pointers is enough. */
static bool may_defendant_open_docket_attachment(const struct case_with_defendants *c,
                                                 const struct case_defendant       *d,
                                                 const struct docket_entry         *entry_with_file,
                                                 const struct docket_entry         *decision)
{
    DOCKET_EACH(e, &c->decoded.status.progress.docket)
        if (entry_with_file->file_hash[0] != 0 && e->file_hash == entry_with_file->file_hash &&
            is_entry_visible_to_defendant(c, d, e, decision))
            return true;
    return entry_has_ruling_pdf_for_party(c, d, entry_with_file);
}

enum gz_err list_documents_open_to_defendant(const struct case_with_defendants *c,
                                             const struct case_defendant       *d,
                                             struct memory_pool *pool, struct filed_documents *out)
{
    const struct docket_entry *decision = find_decision_pdf_readable_by_defendant(c, d);
    POOL_EACH(document, c->decoded.filing.documents)
        if (is_document_type_open_to_defendant(document->document_type) ||
            may_defendant_open_response(c, d, document->sm3))
            POOL_APPEND(pool, *out, document);
    TRY(add_settlement_documents(c, d, pool, out));
    DOCKET_EACH(e, &c->decoded.status.progress.docket) {
        if (!may_defendant_open_docket_attachment(c, d, e, decision)) continue;
        JSON_EACH(file,
                  json_object_get(docket_entry_stored_json(c->decoded.status.stored, e), "files")) {
            const struct filed_document document = filed_document_decode(file);
            POOL_APPEND(pool, *out, &document);
        }
    }
    return pool_check_for_failed_allocation(pool);
}

static enum gz_err read_suit_file_with_limit(const struct case_with_defendants *c, struct bytes sm3,
                                             size_t max_size, struct buf *out)
{
    struct hash   digest;
    struct upload file;
    if (text_from_hex(sm3, digest.b, sizeof digest.b) != GZ_OK) return GZ_MISSING;
    TRY(upload_find_in_filing(c->desk.db, c->suit.id, &digest, &file));
    return court_file_read(c->desk.court, &c->filer, &file, max_size, out);
}

enum gz_err suit_file_read_by_sm3(const struct case_with_defendants *c, struct bytes sm3,
                                  struct buf *out)
{
    return read_suit_file_with_limit(c, sm3, SIZE_MAX, out);
}

/* --- deciding whose identity document an item of evidence contains ---------------------------- */

/* Copies a certificate's kind and disclosed fields into `out`, or nothing if it is absent or
 * malformed. They only serve to recognise personal documents. Verifying the certificate would not
 * help, since a filer could disguise such a document simply by misnaming it. */
static enum gz_err read_unverified_certificate(const struct case_with_defendants *c,
                                               const char *sm3, json_t *out)
{
    DEFER(buf_fini) struct buf wire = {0}, work = {0};
    struct certificate         certificate;
    struct entry               entry;
    struct disclosure          d;
    const char                *why;
    if (sm3 == NULL || sm3[0] == 0) return GZ_OK;
    const enum gz_err e = read_suit_file_with_limit(c, bytes_str(sm3), CERTIFICATE_SIZE_MAX, &wire);
    if (e != GZ_OK) return e == GZ_LIMIT ? GZ_OK : e;
    const size_t room = verify_arena_size(wire.n);
    TRY(buf_reserve(&work, room));
    struct arena arena = {.p = work.p, .cap = room};
    if (certificate_decode(buf_bytes(&wire), &arena, &certificate, &why) != GZ_OK ||
        entry_decode(certificate.entry, &arena, &entry, &why) != GZ_OK)
        return GZ_OK;
    for (size_t i = 0; i < certificate.disclosures_n; i++)
        if (disclosure_decode(certificate.disclosures[i], &arena, &d, &why) == GZ_OK)
            (void)json_object_setn_new(
                out, (const char *)d.name.p, d.name.n,
                json_loadb((const char *)d.value.p, d.value.n, JSON_DECODE_ANY, NULL));
    json_member_set(out, "kind", entry.kind);
    return GZ_OK;
}

/* Returns the name of the natural person behind a defendant: the defendant, or a firm's legal
 * representative. */
static const char *defendant_or_representative_name(const struct case_defendant *d)
{
    const char *head = json_member_str(d->participant->elements, "representative");
    return head[0] != 0 ? head : d->name;
}

static bool evidence_item_mentions_name(const struct filed_evidence_item *item, const char *name)
{
    return strstr(item->name, name) != NULL || strstr(item->proves, name) != NULL;
}

static bool is_name_shared_by_defendants(const struct case_with_defendants *c, const char *name)
{
    size_t n = 0;
    for (const struct case_defendant *d = c->defendants; d < c->defendants + c->defendants_n; d++)
        n += d->participant->is_person && strcmp(d->name, name) == 0;
    return n > 1;
}

static bool evidence_names_only_this_defendant(const struct case_with_defendants *c,
                                               const struct case_defendant       *d,
                                               const struct filed_evidence_item  *item)
{
    const char *own = defendant_or_representative_name(d);
    if (is_name_shared_by_defendants(c, own))
        return strcmp(d->participant->label, d->name) != 0 &&
               evidence_item_mentions_name(item, d->participant->label);
    for (size_t i = 0; i < c->defendants_n; i++) {
        const char *other = defendant_or_representative_name(&c->defendants[i]);
        if (strstr(own, other) == NULL && evidence_item_mentions_name(item, other)) return false;
    }
    return evidence_item_mentions_name(item, own) || evidence_item_mentions_name(item, d->name);
}

/* Returns the identity number and names by which a defendant's own identity documents are
 * recognised. For a firm, the firm's name and its legal representative's name are used, because a
 * filing lacks the representative's number. A name that two defendants share is not used. */
static struct document_viewer_identity identity_of_reading_defendant(
    const struct case_with_defendants *c, const struct case_defendant *d)
{
    const char *head = defendant_or_representative_name(d);
    if (!d->participant->is_person)
        return (struct document_viewer_identity){
            .names = {bytes_str(d->name),
                      bytes_str(is_name_shared_by_defendants(c, head) ? "" : head)}};
    struct document_viewer_identity reader = {bytes_str(d->id_number), {bytes_str(d->name)}};
    for (const struct case_defendant *o = c->defendants; o < c->defendants + c->defendants_n; o++)
        if (o != d && strcmp(o->name, d->name) == 0) reader.names[0] = (struct bytes){0};
    return reader;
}

static enum personal_document_owner classify_personal_document_owner(
    const struct case_with_defendants *c, const struct case_defendant *d,
    const struct filed_evidence_item *item, const json_t *record)
{
    const struct document_viewer_identity reader =
        d == NULL ? (struct document_viewer_identity){0} : identity_of_reading_defendant(c, d);
    const struct personal_document_attributes stated = {
        json_member_bytes(record, "kind"),         json_member_bytes(record, "image_kind"),
        json_member_bytes(record, "title"),        bytes_str(item->name),
        json_member_bytes(record, "subject.name"), json_member_bytes(record, "subject.id_number")};
    const enum personal_document_owner owner = personal_document_owner_of(&stated, &reader);
    if (d == NULL && owner != PERSONAL_NOT_PERSONAL) return PERSONAL_OF_OTHER;
    if (owner != PERSONAL_OWNER_UNKNOWN) return owner;
    return evidence_names_only_this_defendant(c, d, item) ? PERSONAL_OF_VIEWER : PERSONAL_OF_OTHER;
}

/* An exhibit that was generated from bank records is hidden if one of those records is another
 * person's personal document. An exhibit may cite hundreds of records, all of one kind, so the
 * search stops at the first that is not a personal document. */
bool evidence_is_hidden_from_defendant(const struct case_with_defendants *c,
                                       const struct case_defendant       *d,
                                       const struct filed_evidence_item  *item)
{
    DEFER(json_unref) json_t *paper = json_object();
    const json_t             *cited = item->records;
    if (paper == NULL || read_unverified_certificate(c, item->certificate, paper) != GZ_OK)
        return true;
    if (!json_member_is(paper, "kind", "case.exhibit") || json_array_size(cited) == 0)
        return classify_personal_document_owner(c, d, item, paper) == PERSONAL_OF_OTHER;
    for (size_t i = 0; i < json_array_size(cited); i++) {
        DEFER(json_unref) json_t *record = json_copy(paper);
        if (record == NULL || read_unverified_certificate(
                                  c, json_string_value(json_array_get(cited, i)), record) != GZ_OK)
            return true;
        if (json_member_is(record, "kind", "evidence.correction")) continue;
        const enum personal_document_owner owner =
            classify_personal_document_owner(c, d, item, record);
        if (owner != PERSONAL_OF_VIEWER) return owner == PERSONAL_OF_OTHER;
    }
    return false;
}

#include "app/litigation/filing/filing_package.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/check_upload_can_be_opened.h"
#include "app/litigation/filing/court_filing_rules.h"
#include "app/litigation/filing/document_seal_status.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "app/loan/books_claim.h"
#include "app/loan/loan_paper.h"
#include "app/loan/verify_evidence.h"
#include "base/content_type.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/imported_record.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/matter.h"
#include "store/evidence/record.h"

enum {
    /* The most source records that the courts accept per item of evidence. */
    ITEM_RECORDS_MAX = 1000,
    /* The most loan records that the exhibits of one filing may cite. Each citation takes 67 bytes
     * of the filing's JSON, so 100 KB of the JSON's size limit remain for everything else. */
    LINE_RECORDS_MAX = 2400,
    RECORDS_PER_SCAN = 3, /* A scan takes as many bytes of the JSON as so many citations. */
};

void filing_package_fini(struct filing_package *p)
{
    for (size_t i = 0; i < p->files_n; i++) filing_file_fini(&p->files[i]);
    free(p->files);
    json_decref(p->filing);
    *p = (struct filing_package){0};
}

/* Adds a file to the filing package unless it is there already, and sets *digest. If `record` names
 * an evidence record that holds the file, only that reference is stored; otherwise the content is
 * copied. */
static enum gz_err add_file_to_package(struct filing_package *p, struct bytes record,
                                       struct bytes content, json_t **digest)
{
    struct filing_file f = {.sm3 = hash_of(SUITE_GM, content), .size = content.n};
    (void)snprintf(f.evidence_number, sizeof f.evidence_number, "%.*s", (int)record.n,
                   record.n == 0 ? "" : (const char *)record.p);
    *digest = json_of_hash(f.sm3);
    for (size_t i = 0; i < p->files_n; i++)
        if (hash_eq(p->files[i].sm3, f.sm3)) return GZ_OK;
    if (p->files_n == FILING_FILES_MAX) return GZ_LIMIT;
    struct filing_file *files = reallocarray(p->files, p->files_n + 1, sizeof *files);
    if (files == NULL) return GZ_MEMORY;
    p->files = files;
    if (record.n == 0) TRY(buf_add(&f.encrypted_content, content));
    files[p->files_n++] = f;
    return GZ_OK;
}

enum gz_err filing_package_add_file(struct filing_package *p, struct bytes record,
                                    struct bytes content)
{
    json_t           *digest = NULL;
    const enum gz_err e = add_file_to_package(p, record, content, &digest);
    json_decref(digest);
    return e;
}

static enum gz_err append_to_json_array(json_t *filing, const char *member, json_t *item)
{
    if (json_object_get(filing, member) == NULL) json_object_set_new(filing, member, json_array());
    return json_append(json_object_get(filing, member), item);
}

enum gz_err filing_package_add_document(struct filing_package *p, const char *category,
                                        const char *name, struct bytes content)
{
    json_t           *digest = NULL;
    const enum gz_err e = add_file_to_package(p, (struct bytes){0}, content, &digest);
    json_t *item = json_pack("{s:s, s:s, s:o}", "slot", category, "name", name, "sm3", digest);
    TRY(e);
    return append_to_json_array(p->filing, "documents", item);
}

/* --- adding the suit's generated documents to the filing package ------------------------------ */

/* For each generated document: its file name, and its category (`slot`) and title at the court. */
static const struct {
    const char *file, *slot, *name;
} slots[] = {
    {"complaint", "complaint", "起诉状"},
    {"elements", "element_table", "案件要素表"},
    {"evidence-list", "evidence_list", "证据清单"},
    {"interest", "interest_table", "利息计算表"},
    {"service-address", "service_address", "送达地址确认书"},
    {"authority", "authority", "授权委托书"},
    {"head", "identity", "负责人身份证明书"},
    {"preservation", "preservation_request", "财产保全申请书"},
    {"supplement", "other", "补正说明"},
};

struct package_of_suit {
    struct filing_package *package;
    bool                   is_on_books;
};

static struct package_of_suit package_of(const struct parsed_suit *s, struct filing_package *p)
{
    return (struct package_of_suit){p, parsed_suit_get_facts(s)->basis.n > 0};
}

/* Adds a generated document to the filing package under the court's category for it. A further
 * copy, such as "authority-2.pdf", gets the same category. */
static enum gz_err add_generated_suit_document(void *ctx, const char *file_name, struct bytes pdf)
{
    const struct package_of_suit *of = ctx;
    struct filing_package        *p = of->package;
    char                          name[128];
    const size_t number = json_array_size(json_object_get(p->filing, "documents")) + 1;
    for (size_t i = 0; i < COUNT_OF(slots); i++) {
        const size_t n = strlen(slots[i].file);
        if (strncmp(file_name, slots[i].file, n) != 0 ||
            (file_name[n] != '.' && file_name[n] != '-'))
            continue;
        const bool is_statement = of->is_on_books && strcmp(slots[i].file, "interest") == 0;
        (void)snprintf(name, sizeof name, "%02zu_%s.pdf", number,
                       is_statement ? BOOKS_CLAIM_TITLE : slots[i].name);
        return filing_package_add_document(p, slots[i].slot, name, pdf);
    }
    assert(!"each paper has its slot");
    return GZ_MALFORMED;
}

/* --- adding exhibits and their certificates to the filing package ----------------------------- */

static json_t *json_string_from_bytes(struct bytes text)
{
    return json_stringn((const char *)text.p, text.n);
}

const char *filing_file_extension(struct bytes content)
{
    if (content_is_pdf(content)) return "pdf";
    return bytes_starts(content, BYTES_LIT("\xff\xd8\xff")) ? "jpg" : "png";
}

/* Adds an identity document to the filing's JSON list "documents". The same file is also listed as
 * an exhibit. */
static enum gz_err add_identity_document(struct filing_package *p, struct bytes name,
                                         struct bytes original, const json_t *digest)
{
    const char  *end = filing_file_extension(original);
    char         text[128];
    const size_t number = json_array_size(json_object_get(p->filing, "documents")) + 1;
    (void)snprintf(text, sizeof text, "%02zu_%.*s.%s", number, (int)name.n, (const char *)name.p,
                   end);
    return append_to_json_array(
        p->filing, "documents",
        json_pack("{s:s, s:s, s:O}", "slot", "identity", "name", text, "sm3", digest));
}

/* The state for adding to a filing the certificates of the loan records that its exhibits cite. */
struct cited_record_certificate_collector {
    const struct litigation_context *l;
    struct loan_facts                facts;
    /* The digests of the certificates already added, by the evidence number of their record.
     * Several exhibits may cite one record. */
    json_t                          *certificate_digests;
    /* How many loan records the filing's exhibits cite so far */
    size_t                           cited_record_count;
    /* The filing's items that are bindings of scans, by their evidence number */
    json_t                          *bindings;
};
static void cited_record_certificate_collector_fini(struct cited_record_certificate_collector *loan)
{
    loan_facts_fini(&loan->facts);
    json_decref(loan->certificate_digests);
    json_decref(loan->bindings);
}

static enum gz_err load_facts_of_loan_owning_record(struct bytes                               id,
                                                    struct cited_record_certificate_collector *loan)
{
    DEFER(record_fini) struct record r = {0};
    struct matter                    matter;
    const char                      *why;
    TRY(record_get(loan->l->db, id, &r));
    TRY(matter_get_id(loan->l->db, r.matter_id, &matter));
    return loan_facts_read(loan->l->bank, loan->l->db, false, bytes_str(matter.handle),
                           &loan->facts, &why);
}

static enum gz_err add_record_certificate(struct cited_record_certificate_collector *loan,
                                          struct bytes id, struct filing_package *p, json_t *item)
{
    DEFER(buf_fini) struct buf certificate = {0};
    DEFER(json_unref) json_t  *digest =
        json_incref(json_object_getn(loan->certificate_digests, (const char *)id.p, id.n));
    if (digest == NULL) {
        const enum gz_err e =
            evidence_issue_certificate_without_files(loan->l->bank, loan->l->db, id, &certificate);
        if (e != GZ_OK) return e == GZ_MEMORY || e == GZ_IO ? e : GZ_OK;
        TRY(add_file_to_package(p, (struct bytes){0}, buf_bytes(&certificate), &digest));
        (void)json_object_setn(loan->certificate_digests, (const char *)id.p, id.n, digest);
    }
    return append_to_json_array(item, "records", json_incref(digest));
}

/* Attaches the certificates of the records that an exhibit cites. All are left out if there are too
 * many. A record that cannot be certified now is skipped. The suit can still be filed, but the
 * court marks the exhibit's sources as unchecked. */
static enum gz_err add_cited_record_certificates(struct cited_record_certificate_collector *loan,
                                                 struct bytes id, struct filing_package *p,
                                                 json_t *item)
{
    DEFER(cited_records_fini) struct cited_records cited = {0};
    const struct voucher_record *paper = loan_record_by_evidence_number(&loan->facts, id);
    if (paper == NULL) return GZ_OK;
    TRY(cited_records_find(&loan->facts, paper, &cited));
    if (cited.n > ITEM_RECORDS_MAX || loan->cited_record_count + cited.n > LINE_RECORDS_MAX)
        return GZ_OK;
    loan->cited_record_count += cited.n;
    for (size_t i = 0; i < cited.n; i++)
        TRY(add_record_certificate(loan, cited.rows[i]->id, p, item));
    if (!loan_paper_is_binding(paper)) return GZ_OK;
    return json_object_setn(loan->bindings, (const char *)id.p, id.n, item) == 0 ? GZ_OK
                                                                                 : GZ_MEMORY;
}

/* Adds up the files as a court does, which counts a file each time that the filing names it. */
static uint64_t sum_named_files(const struct filing_package *p, json_t *value)
{
    uint64_t    sum = 0;
    struct hash sm3;
    const char *key;
    json_t     *member;
    JSON_EACH(item, value) sum += sum_named_files(p, item);
    json_object_foreach(value, key, member) sum += sum_named_files(p, member);
    if (text_from_hex(json_string_bytes(value), sm3.b, sizeof sm3.b) != GZ_OK) return sum;
    for (size_t i = 0; i < p->files_n; i++)
        if (hash_eq(p->files[i].sm3, sm3)) return p->files[i].size;
    return 0;
}

/* GZ_MALFORMED: the scan does not open, so a court would refuse it. */
static enum gz_err add_scan(const struct cited_record_certificate_collector *loan, struct bytes id,
                            struct filing_package *p, json_t *scans)
{
    const struct litigation_context *l = loan->l;
    DEFER(wiped_buf_fini) struct buf original = {0}, certificate = {0}, why = {0};
    DEFER(json_unref) json_t        *digest = NULL, *proof = NULL;
    TRY(evidence_read_first_file(l->bank, l->db, id, &original));
    TRY(uploaded_file_check_can_be_opened(buf_bytes(&original), &why));
    TRY(evidence_issue_certificate_for_defendants(l->bank, l->db, &loan->facts,
                                                  (struct evidence_file){id, 1},
                                                  buf_bytes(&original), &certificate));
    TRY(add_file_to_package(p, id, buf_bytes(&original), &digest));
    TRY(add_file_to_package(p, (struct bytes){0}, buf_bytes(&certificate), &proof));
    return json_append(scans, json_pack("{s:O, s:O}", "sm3", digest, "certificate", proof));
}

/* Lists a binding's scans, without which a court dates the paper by the day of binding. Imported
 * scans are never timely, so they would only double the filing's size. GZ_LIMIT: they do not fit.
 */
static enum gz_err list_scans(struct cited_record_certificate_collector *loan, struct bytes binding,
                              uint64_t filing_max, struct filing_package *p, json_t *scans)
{
    DEFER(cited_records_fini) struct cited_records cited = {0};
    TRY(cited_records_find(&loan->facts, loan_record_by_evidence_number(&loan->facts, binding),
                           &cited));
    for (size_t i = 0; i < cited.n; i++)
        if (voucher_is_imported(cited.rows[i])) return GZ_MISSING;
    for (size_t i = 0; i < cited.n; i++)
        if (bytes_eq(cited.rows[i]->kind, BYTES_LIT(LOAN_PAPER_KIND)))
            TRY(add_scan(loan, cited.rows[i]->id, p, scans));
    const size_t cited_n = loan->cited_record_count + RECORDS_PER_SCAN * json_array_size(scans);
    if (cited_n > LINE_RECORDS_MAX ||
        sum_named_files(p, p->filing) + sum_named_files(p, scans) > filing_max)
        return GZ_LIMIT;
    loan->cited_record_count = cited_n;
    return GZ_OK;
}

/* The scans come last, because the suit can be filed without those that cannot be sent. */
static enum gz_err add_scans_of_bindings(struct cited_record_certificate_collector *loan,
                                         struct filing_package                     *p)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    const char                                          *binding;
    json_t                                              *item;
    if (json_object_size(loan->bindings) == 0) return GZ_OK;
    TRY(court_sync_state_get(loan->l->db, &feed));
    const uint64_t max = court_filing_size_limit(&feed, json_member_bytes(p->filing, "court"));
    json_object_foreach(loan->bindings, binding, item) {
        DEFER(json_unref) json_t *scans = json_array();
        const size_t              files_n = p->files_n;
        const enum gz_err         e = list_scans(loan, bytes_str(binding), max, p, scans);
        if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
        if (e == GZ_OK) TRY(json_put(item, "scans", json_incref(scans)));
        while (e != GZ_OK && p->files_n > files_n) filing_file_fini(&p->files[--p->files_n]);
    }
    return GZ_OK;
}

/* The cells of `row` are the item's number, name, source and purpose in the evidence list. Takes
 * ownership of `digest`. */
static json_t *evidence_item_json(uint64_t number, const struct court_document_row *row,
                                  json_t *digest)
{
    return json_pack("{s:I, s:o, s:o, s:o, s:o}", "number", (json_int_t)number, "name",
                     json_string_from_bytes(row->cells[1]), "source",
                     json_string_from_bytes(row->cells[2]), "proves",
                     json_string_from_bytes(row->cells[3]), "sm3", digest);
}

static enum gz_err add_evidence_to_package(struct cited_record_certificate_collector *loan,
                                           const struct suit_exhibit                 *e,
                                           const struct court_document_row           *row,
                                           struct filing_package                     *p)
{
    const struct litigation_context *l = loan->l;
    DEFER(buf_fini) struct buf       original = {0}, certificate = {0};
    json_t                          *digest = NULL, *proof = NULL;
    const struct evidence_file       file = {e->id, e->file > 1 ? (unsigned)e->file : 1};
    TRY(evidence_read_file(l->bank, l->db, file.record_id, file.file_number, &original));
    enum gz_err certified = evidence_issue_certificate_for_defendants(
        l->bank, l->db, &loan->facts, file, buf_bytes(&original), &certificate);
    if (certified == GZ_MEMORY || certified == GZ_IO) return certified;
    /* A record may have several files, but a stored filing can point only to a record's first one.
     * Any other file is therefore copied into the filing. */
    TRY(add_file_to_package(p, file.file_number == 1 ? e->id : (struct bytes){0},
                            buf_bytes(&original), &digest));
    json_t *item = evidence_item_json(e->number, row, digest);
    if (item == NULL) return GZ_MALFORMED;
    TRY(append_to_json_array(p->filing, "evidence", item));
    if (bytes_eq(e->kind, BYTES_LIT("identity")))
        TRY(add_identity_document(p, row->cells[1], buf_bytes(&original), digest));
    if (certified != GZ_OK) return GZ_OK;
    TRY(add_file_to_package(p, (struct bytes){0}, buf_bytes(&certificate), &proof));
    TRY(json_put(item, "certificate", proof));
    return add_cited_record_certificates(loan, e->id, p, item);
}

static enum gz_err add_suit_exhibits_to_package(const struct litigation_context *l,
                                                struct parsed_suit *s, struct filing_package *p)
{
    const struct suit_facts   *f = parsed_suit_get_facts(s);
    const struct suit_exhibit *e = f->evidence.first;
    struct paper               list;
    DEFER(cited_record_certificate_collector_fini) struct cited_record_certificate_collector loan =
        {.l = l, .certificate_digests = json_object(), .bindings = json_object()};
    TRY(suit_build_document_content(s, PAPER_EVIDENCE, &list));
    if (f->evidence.n > 0) TRY(load_facts_of_loan_owning_record(e->id, &loan));
    for (size_t i = 0; i < f->evidence.n && i < list.rows_n; i++)
        TRY(add_evidence_to_package(&loan, &e[i], &list.rows[i], p));
    return add_scans_of_bindings(&loan, p);
}

enum gz_err filing_package_add_evidence(const struct litigation_context *l,
                                        const json_t *evidence_items, struct filing_package *p)
{
    DEFER(cited_record_certificate_collector_fini) struct cited_record_certificate_collector loan =
        {.l = l, .certificate_digests = json_object(), .bindings = json_object()};
    const json_t *item;
    size_t        i;
    json_array_foreach(evidence_items, i, item) {
        const struct suit_exhibit       e = {.id = json_member_bytes(item, "id"),
                                             .file = suit_evidence_item_file(item).file_number,
                                             .number = (uint64_t)json_member_int(item, "number")};
        const struct court_document_row row = {.cells = {[1] = json_member_bytes(item, "name"),
                                                         json_member_bytes(item, "source"),
                                                         json_member_bytes(item, "proves")}};
        if (i == 0) TRY(load_facts_of_loan_owning_record(e.id, &loan));
        TRY(add_evidence_to_package(&loan, &e, &row, p));
    }
    return add_scans_of_bindings(&loan, p);
}

static json_t *new_suit_filing(const char *reference, const char *court_code)
{
    return json_pack("{s:s, s:s, s:s}", "reference", reference, "kind", "first_instance", "court",
                     court_code);
}

static enum gz_err add_suit_fields(const struct litigation_context *l, struct parsed_suit *s,
                                   const struct loan_facts *f, json_t *filing)
{
    if (filing == NULL) return GZ_MEMORY;
    TRY(filing_add_suit_fields(s, filing));
    return filing_json_fit_elements(l, f, json_object_get(filing, "elements"));
}

static enum gz_err add_placeholder_document(void *ctx, const char *file_name, const struct paper *)
{
    return add_generated_suit_document(ctx, file_name, bytes_str(file_name));
}

enum gz_err filing_package_outline(const struct litigation_context *l, struct parsed_suit *s,
                                   const struct loan_facts *f, const char *court_code, json_t **out)
{
    DEFER(filing_package_fini) struct filing_package p = {.filing =
                                                              new_suit_filing("S", court_code)};
    struct paper                                     list;
    TRY(add_suit_fields(l, s, f, p.filing));
    struct package_of_suit of = package_of(s, &p);
    TRY(suit_for_each_document_content(s, add_placeholder_document, &of));
    TRY(suit_build_document_content(s, PAPER_EVIDENCE, &list));
    for (size_t i = 0; i < parsed_suit_get_facts(s)->evidence.n && i < list.rows_n; i++)
        TRY(append_to_json_array(
            p.filing, "evidence",
            evidence_item_json(i + 1, &list.rows[i], json_of_hash((struct hash){0}))));
    *out = json_incref(p.filing);
    return GZ_OK;
}

enum gz_err filing_package_build_for_suit(const struct litigation_context *l, struct parsed_suit *s,
                                          const struct suit *stored, const char *court_code,
                                          struct filing_package *out)
{
    DEFER(filing_package_fini) struct filing_package p = {0};
    DEFER(loan_facts_fini) struct loan_facts         contract = {0};
    struct matter                                    loan;
    TRY(matter_get_id(l->db, stored->matter_id, &loan));
    TRY(loan_facts_read_contract(l->bank, l->db, false, bytes_str(loan.handle), &contract));
    p.filing = new_suit_filing(stored->reference, court_code);
    TRY(add_suit_fields(l, s, &contract, p.filing));
    struct package_of_suit of = package_of(s, &p);
    TRY(suit_for_each_sealed_or_plain_pdf(l, stored, add_generated_suit_document, &of));
    TRY(add_suit_exhibits_to_package(l, s, &p));
    *out = p;
    p = (struct filing_package){0};
    return GZ_OK;
}

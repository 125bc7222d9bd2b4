#include "app/court/file_list/case_file_documents.h"

#include <stdio.h>

#include "app/court/comparison/repayment_review_update.h"
#include "app/court/file_list/case_file_list.h"
#include "app/court/filing/filing_review_checklist.h"
#include "app/court/filing_status.h"
#include "app/court/party/documents_open_to_defendant.h"
#include "app/court/party/defendant_document_sharing.h"
#include "app/operative_part_json.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

struct document_list_builder {
    const struct case_with_defendants *party_case;
    struct case_file_documents        *out;
    int                       plaintiff_position; /* the plaintiff's position among the parties */
    int64_t                   registered_ms;
    /* The newest verification report on the evidence that the suit had when the court registered
     * it. */
    struct case_file_document report;
    /* The court's current rules for accepting filings. They hold the Chinese labels, and are parsed
     * when a label is first needed. */
    json_t                   *rules;
};

static void document_list_builder_fini(struct document_list_builder *x)
{
    json_decref(x->rules);
}

void case_file_documents_fini(struct case_file_documents *p)
{
    json_decref(p->stored);
    pool_fini(&p->pool);
}

bool case_file_document_is_hidden_from_defendants(const struct case_with_defendants *c,
                                                  const struct case_file_document   *p)
{
    return p->is_restricted ||
           (p->evidence != NULL && evidence_is_hidden_from_defendant(c, NULL, p->evidence));
}

enum gz_err case_file_find_upload_by_sm3(const struct case_with_defendants *c, const char *sm3,
                                         struct upload *out)
{
    struct hash digest;
    if (text_from_hex(bytes_str(sm3), digest.b, sizeof digest.b) != GZ_OK) return GZ_MISSING;
    return upload_find_in_filing(c->desk.db, c->suit.id, &digest, out);
}

/* --- sorting the documents -------------------------------------------------------------------- */

/* Returns a document's sort key within its filing. The complaint comes first, then other documents,
 * then the evidence by number, and last what the platform generates. */
static int64_t sort_key_of_document_in_filing(const struct case_file_document *p)
{
    if (p->kind != CASE_DOCUMENT_STORED) return INT64_MAX;
    if (p->evidence != NULL) return p->evidence->number;
    return strcmp(p->document_type, "complaint") == 0 ? -1 : 0;
}

static bool is_document_listed_before(const struct case_file_document *a,
                                      const struct case_file_document *b)
{
    if (a->received_ms != b->received_ms) return a->received_ms < b->received_ms;
    if (a->filing_id != b->filing_id) return a->filing_id < b->filing_id;
    return sort_key_of_document_in_filing(a) < sort_key_of_document_in_filing(b);
}

static void insert_document_in_order(struct case_file_documents      *papers,
                                     const struct case_file_document *p)
{
    POOL_APPEND(&papers->pool, *papers, p);
    if (pool_check_for_failed_allocation(&papers->pool) != GZ_OK) return;
    size_t at = papers->n - 1;
    for (; at > 0 && is_document_listed_before(p, &papers->all[at - 1]); at--)
        papers->all[at] = papers->all[at - 1];
    papers->all[at] = *p;
}

/* --- adding the documents of a filing --------------------------------------------------------- */

/* Whether a filing may have several different documents of this type, which only their names tell
 * apart. */
static bool type_allows_several_documents(const char *document_type)
{
    return strcmp(document_type, "identity") == 0 || strcmp(document_type, "authority") == 0 ||
           strcmp(document_type, "other") == 0 || strcmp(document_type, "fee_voucher") == 0;
}

/* Whether the supplement's document `replacement` replaces `old`. If there are several documents of
 * the type, it replaces only one with the same name or content. */
static bool is_document_replaced_by(const struct case_file_document *old,
                                    const struct case_file_document *replacement,
                                    bool                             is_only_of_its_type)
{
    if (old->received_ms != 0 || strcmp(old->document_type, replacement->document_type) != 0)
        return false;
    if (old->evidence != NULL || replacement->evidence != NULL)
        return old->evidence != NULL && replacement->evidence != NULL &&
               old->evidence->number == replacement->evidence->number;
    return (is_only_of_its_type && !type_allows_several_documents(replacement->document_type)) ||
           strcmp(old->title, replacement->title) == 0 || strcmp(old->sm3, replacement->sm3) == 0;
}

/* The filing whose documents are being added to the case file. */
struct filing_being_added_to_case_file {
    const struct filing_row *row;
    struct case_file_document
         shared_fields; /* the field values that all documents of this filing share */
    /* The filing's ID, with which each document's unique key begins. */
    char key_prefix[TEXT_U64_SIZE + 1];
};

/* Adds a filing's document. A supplement's document takes the position of the first document that
 * it replaces, and any others that it replaces are removed. */
static void add_or_replace_filed_document(struct case_file_documents                   *papers,
                                          const struct filing_being_added_to_case_file *from,
                                          const struct case_file_document              *p)
{
    bool   has_place = false;
    size_t n = 0, in_slot = 0;
    if (p->received_ms == 0 && from->row->parent_filing_id != 0) {
        POOL_EACH(old, *papers)
            in_slot += old->received_ms == 0 && strcmp(old->document_type, p->document_type) == 0;
        POOL_EACH(old, *papers) {
            const bool goes =
                !bytes_starts(bytes_str(old->unique_key), bytes_str(from->key_prefix)) &&
                is_document_replaced_by(old, p, in_slot == 1);
            if (!goes || !has_place) papers->all[n++] = goes ? *p : *old;
            has_place |= goes;
        }
        papers->n = n;
    }
    if (!has_place) insert_document_in_order(papers, p);
}

static enum gz_err add_filing_documents_and_evidence(
    struct document_list_builder *x, const struct filing_being_added_to_case_file *from)
{
    DEFER(filing_content_fini) struct filing_content filing = {0};
    TRY(filing_content_read(&x->party_case->desk, from->row, &filing));
    TRY(json_append(x->out->stored, json_incref(filing.stored)));
    POOL_EACH(document, filing.documents) {
        struct case_file_document p = from->shared_fields;
        (void)snprintf(p.unique_key, sizeof p.unique_key, "%sdocument %td", from->key_prefix,
                       document - filing.documents.all + 1);
        p.document_type = document->document_type;
        p.title = document->name;
        p.sm3 = document->sm3;
        p.is_restricted |= document_type_is_hidden_from_defendants(p.document_type) ||
                           plaintiff_response_concerns_hidden_document(x->party_case, p.sm3);
        add_or_replace_filed_document(x->out, from, &p);
    }
    POOL_EACH(item, filing.evidence) {
        struct case_file_document   p = from->shared_fields;
        struct filed_evidence_item *copy = pool_alloc(&x->out->pool, sizeof *copy);
        if (copy == NULL) return GZ_MEMORY;
        *copy = *item;
        (void)snprintf(p.unique_key, sizeof p.unique_key, "%sevidence %lld", from->key_prefix,
                       (long long)item->number);
        p.document_type = FILE_SLOT_EVIDENCE;
        p.title = item->name;
        p.sm3 = item->sm3;
        p.evidence = copy;
        add_or_replace_filed_document(x->out, from, &p);
    }
    return GZ_OK;
}

/* Describes a receipt or verification report that the platform generates. For a later filing, the
 * title includes the filing's kind, as in 收件回执（补充证据）.pdf. */
static struct case_file_document describe_receipt_or_verification_report(
    struct document_list_builder *x, const struct filing_being_added_to_case_file *from,
    enum case_file_document_kind kind)
{
    const struct decoded_suit *c = &x->party_case->decoded;
    const bool                 is_receipt = kind == CASE_DOCUMENT_RECEIPT;
    struct case_file_document  p = from->shared_fields;
    char                       title[FILE_NAME_SIZE];
    p.kind = kind;
    p.document_type = is_receipt ? FILE_SLOT_RECEIPT : FILE_SLOT_REPORT;
    p.title = is_receipt ? "收件回执" : "证据核验报告";
    p.submitter = 0;
    p.is_restricted |= is_receipt;
    (void)snprintf(p.unique_key, sizeof p.unique_key, "%s%s", from->key_prefix, p.document_type);
    if (p.received_ms == 0) return p;
    if (x->rules == NULL)
        x->rules = json_parse(court_rules_in_force_on(c->desk->court->rules, c->today)->text);
    (void)snprintf(title, sizeof title, "%s（%s）", p.title,
                   label_of_code_in_acceptance_rules(x->rules, from->row->kind));
    p.title = pool_copy_string(&x->out->pool, bytes_str(title));
    return p;
}

/* --- adding the documents of a docket --------------------------------------------------------- */

/* Whether files of this type are left out of the case file. Machine-readable data is left out
 * because a PDF shows the same. Reports on the loan's records are left out because they change
 * often, and clerks would have to import each version. */
static bool is_type_excluded_from_case_file(const char *document_type)
{
    return strcmp(document_type, OPERATIVE_SLOT) == 0 ||
           strcmp(document_type, "party_content") == 0 ||
           strcmp(document_type, "party_certificate") == 0 ||
           strcmp(document_type, "party_kept") == 0 ||
           strcmp(document_type, RECORDS_REPORT_SLOT) == 0;
}

static void describe_defendant_document(struct document_list_builder *x, const json_t *entry,
                                        struct case_file_document *p)
{
    const struct defendant_document_ref key = defendant_document_ref_decode(entry);
    const struct case_defendant        *author =
        case_defendant_at_position(x->party_case, key.party_number);
    const struct submitted_document *defendant_paper =
        author == NULL ? NULL : defendant_document_by_number(author, key.document_number);
    (void)snprintf(p->unique_key, sizeof p->unique_key, "party %d paper %lld", key.party_number,
                   (long long)key.document_number);
    p->submitter = key.party_number;
    p->is_restricted = defendant_paper == NULL ||
                       document_is_hidden_from_co_defendants(x->party_case, defendant_paper);
    if (defendant_paper == NULL) return;
    DEFER(json_unref) json_t *label = submitted_document_labelled_title(defendant_paper);
    DEFER(json_unref) json_t *title =
        json_pack("s+", json_string_value(label), defendant_paper->is_certificate ? ".gzcert" : "");
    if (title != NULL) p->title = pool_copy_string(&x->out->pool, json_string_bytes(title));
}

static enum gz_err describe_court_document(const struct document_list_builder *x,
                                           const struct docket_entry          *e,
                                           struct case_file_document          *p)
{
    struct hash sm3;
    bool        is_fetched = false;
    TRY(text_from_hex(bytes_str(p->sm3), sm3.b, sizeof sm3.b));
    TRY(is_document_from_case_system(x->party_case->desk.db, x->party_case->suit.id, &sm3,
                                     &is_fetched));
    /* The decision that ends a case is sealed in the case system, so no clerk need import it. */
    const bool is_sealed_there = !x->party_case->desk.court->sends_files &&
                                 strcmp(p->document_type, "judgment") == 0 &&
                                 e->result != RESULT_RULING;
    if (is_fetched || is_sealed_there || (e->actor == BY_CASE_SYSTEM && !e->is_entered))
        p->kind = CASE_DOCUMENT_FROM_CASE_SYSTEM;
    (void)snprintf(p->unique_key, sizeof p->unique_key, "paper %s", p->sm3);
    if (e->code == DOCKET_NOTICE && strcmp(p->document_type, "other") == 0 && e->text[0] != 0)
        p->title = e->text;
    p->is_restricted |= docket_entry_is_hidden_from_defendants(e);
    return GZ_OK;
}

/* Adds a docket entry's document only once. A ruling on a request appears in the dockets of both
 * the request and the suit, and a struck entry may be entered again. */
static void add_docket_document_once(struct case_file_documents      *papers,
                                     const struct case_file_document *p)
{
    POOL_EACH(same, *papers)
        if (strcmp(same->unique_key, p->unique_key) == 0) {
            same->is_struck &= p->is_struck;
            same->is_restricted |= p->is_restricted;
            return;
        }
    insert_document_in_order(papers, p);
}

/* Adds the documents in a filing's docket, except verification reports. Only the newest report
 * joins the case file, so *report is updated whenever a newer one is found. */
static enum gz_err add_docket_documents(struct document_list_builder                 *x,
                                        const struct filing_being_added_to_case_file *from,
                                        struct case_file_document                    *report)
{
    DEFER(docket_fini) struct docket docket = {0};
    json_t                          *status = filing_status_load(from->row);
    TRY(json_append(x->out->stored, status));
    TRY(docket_decode(status, &docket));
    for (const struct docket_entry *e = docket.stored_entries;
         e < docket.stored_entries + docket.stored_entries_n; e++)
        JSON_EACH(file, json_object_get(docket_entry_stored_json(status, e), "files")) {
            const struct filed_document d = filed_document_decode(file);
            struct case_file_document   p = {.document_type = d.document_type,
                                             .title = d.name,
                                             .sm3 = d.sm3,
                                             .filing_id = from->row->id,
                                             .is_restricted = from->shared_fields.is_restricted,
                                             .is_struck = e->is_struck,
                                             .received_ms = time_to_ms(e->recorded_at)};
            if (strcmp(d.document_type, FILE_SLOT_REPORT) == 0 &&
                p.received_ms >= report->received_ms)
                *report = p;
            if (strcmp(d.document_type, FILE_SLOT_REPORT) == 0 ||
                is_type_excluded_from_case_file(d.document_type))
                continue;
            if (strcmp(d.document_type, "party_paper") == 0)
                describe_defendant_document(x, docket_entry_stored_json(status, e), &p);
            else TRY(describe_court_document(x, e, &p));
            add_docket_document_once(x->out, &p);
        }
    return GZ_OK;
}

/* --- assembling the case's list of documents -------------------------------------------------- */

static void add_receipt_and_report(struct document_list_builder                 *x,
                                   const struct filing_being_added_to_case_file *from,
                                   const struct case_file_document              *newest_report)
{
    const struct case_file_document receipt =
        describe_receipt_or_verification_report(x, from, CASE_DOCUMENT_RECEIPT);
    insert_document_in_order(x->out, &receipt);
    if (newest_report->sm3 == NULL) return;
    struct case_file_document report =
        describe_receipt_or_verification_report(x, from, CASE_DOCUMENT_REPORT);
    (void)snprintf(report.unique_key, sizeof report.unique_key, "%sreport %s", from->key_prefix,
                   newest_report->sm3);
    insert_document_in_order(x->out, &report);
}

static struct filing_being_added_to_case_file describe_filing_for_case_file(
    const struct document_list_builder *x, const struct filing_row *f)
{
    const bool is_registered = f->parent_filing_id == 0 || (strcmp(f->kind, "supplement") == 0 &&
                                                            f->received_ms <= x->registered_ms);
    struct filing_being_added_to_case_file from = {
        .row = f,
        .shared_fields = {.filing_id = is_registered ? x->party_case->suit.id : f->id,
                          .submitter = x->plaintiff_position,
                          .is_restricted = filing_kind_is_hidden_from_defendants(f->kind),
                          .received_ms = is_registered ? 0 : f->received_ms}};
    (void)snprintf(from.key_prefix, sizeof from.key_prefix, "%lld ", (long long)f->id);
    return from;
}

static enum gz_err add_filing_to_document_list(void *ctx, const struct filing_row *f)
{
    struct document_list_builder                *x = ctx;
    const struct filing_being_added_to_case_file from = describe_filing_for_case_file(x, f);
    struct case_file_document                    report = {0};
    TRY(add_filing_documents_and_evidence(x, &from));
    if (from.shared_fields.received_ms == 0) return add_docket_documents(x, &from, &x->report);
    TRY(add_docket_documents(x, &from, &report));
    add_receipt_and_report(x, &from, &report);
    return GZ_OK;
}

static void add_certificates_zip_entry(struct document_list_builder *x)
{
    const struct case_file_document zip = {.kind = CASE_DOCUMENT_CERTIFICATES,
                                           .unique_key = FILE_SLOT_CERTIFICATES,
                                           .document_type = FILE_SLOT_CERTIFICATES,
                                           .title = "存证证书.zip",
                                           .filing_id = x->party_case->suit.id,
                                           .submitter = x->plaintiff_position,
                                           .is_restricted = true};
    bool                            has_any = false;
    POOL_EACH(p, *x->out)
        has_any |= p->received_ms == 0 && p->evidence != NULL && p->evidence->certificate[0] != 0;
    if (has_any) insert_document_in_order(x->out, &zip);
}

static int64_t suit_registration_time_ms(const struct docket *docket)
{
    DOCKET_EACH(e, docket)
        if (e->code == DOCKET_ACCEPTED) return time_to_ms(e->recorded_at);
    return INT64_MAX;
}

enum gz_err case_file_documents_read(const struct case_with_defendants *c,
                                     struct case_file_documents        *out)
{
    const struct filed_party *plaintiff =
        filing_content_first_party(&c->decoded.filing, CASE_PLAINTIFF);
    DEFER(document_list_builder_fini) struct document_list_builder x = {
        c, out, plaintiff == NULL ? 0 : plaintiff->position,
        .registered_ms = suit_registration_time_ms(&c->decoded.status.progress.docket)};
    out->stored = json_array();
    TRY(add_filing_to_document_list(&x, &c->suit));
    TRY(filing_row_list_follow_ups(c->desk.db, c->suit.id, add_filing_to_document_list, &x));
    const struct filing_being_added_to_case_file suit = describe_filing_for_case_file(&x, &c->suit);
    add_receipt_and_report(&x, &suit, &x.report);
    add_certificates_zip_entry(&x);
    return pool_check_for_failed_allocation(&out->pool);
}

#include "app/litigation/draft/select_suit_evidence.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/draft/screen_for_adverse_evidence.h"
#include "app/litigation/draft/validate_suit_documents.h"
#include "app/litigation/draft/claim_records.h"
#include "app/litigation/draft/customer_consents_pdf.h"
#include "app/litigation/draft/identity_paper.h"
#include "app/litigation/draft/joint_guarantee.h"
#include "app/litigation/draft/record_printout.h"
#include "app/litigation/draft/render_suit_documents.h"
#include "app/litigation/draft/scan_binding.h"
#include "app/litigation/draft/security_exhibit.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/screening_results.h"
#include "app/loan/books_claim.h"
#include "app/loan/loan_paper.h"
#include "app/loan/party_classification.h"
#include "app/loan/party_named_in_record.h"
#include "app/loan/verify_evidence.h"
#include "base/heap_cleanup.h"
#include "base/text.h"
#include "base/words.h"
#include "document/identity_check_summary.h"
#include "document/court_document_pdf.h"
#include "document/voucher.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/loan/loan_remainder.h"
#include "litigation/security_wording.h"
#include "litigation/suit_derived_values.h"
#include "litigation/suit_field_schema.h"
#include "store/evidence/record.h"

struct evidence_selection_context {
    const struct litigation_context *l;
    const struct loan_facts         *f;
    const struct loan_claim         *claim;
    const json_t                    *suit;
    struct suit_evidence_list       *out;
};

void suit_evidence_list_free(struct suit_evidence_list **l)
{
    if (*l == NULL) return;
    for (size_t i = 0; i < (*l)->exhibits_n; i++) {
        generated_exhibit_fini(&(*l)->exhibits[i]);
        buf_fini(&(*l)->exhibit_citations[i]);
    }
    pool_fini(&(*l)->labels);
    free(*l);
    *l = NULL;
}

static bool is_on_books(const struct evidence_selection_context *x)
{
    return books_claim_summarise(&x->claim->calculation).day.year != 0;
}

/* --- adding items to the evidence ------------------------------------------------------------- */

static bool is_evidence_excluded_by_staff(const struct evidence_selection_context *x,
                                          const struct suit_evidence_item         *item)
{
    if (item->annex_kind != NULL &&
        spaced_list_contains_word(BYTES_LIT(SUIT_ADVERSE_ANNEXES), bytes_str(item->annex_kind)))
        return false;
    /* An earlier release gave a contract's further scans another subject. */
    const bool is_contract_file = strcmp(item->kind, "contract") == 0 && item->id.n > 0;
    JSON_EACH(mark, json_object_get(x->suit, "evidence")) {
        const struct bytes id = json_member_bytes(mark, "id"),
                           about = json_member_bytes(mark, "about");
        if (!json_member_bool(mark, "is_unused") || !json_member_is(mark, "kind", item->kind))
            continue;
        if (joint_guarantee_includes(x->f, id, about, item)) return true;
        if ((is_contract_file || bytes_eq(about, item->subject)) &&
            (bytes_eq(id, item->id) || scan_binding_contains(x->f, id, item->id)))
            return true;
    }
    return false;
}

bool evidence_items_show_same_file(const struct suit_evidence_item *a,
                                   const struct suit_evidence_item *b)
{
    return a->id.n > 0 && bytes_eq(a->id, b->id) && a->file_number == b->file_number;
}

/* Adds an item to the suit's evidence, unless staff have excluded the item or it is an annex whose
 * file is already in the evidence. */
static enum gz_err add_evidence_item(struct evidence_selection_context *x,
                                     struct suit_evidence_item          item)
{
    if (item.file_number == 0) item.file_number = 1;
    if (is_evidence_excluded_by_staff(x, &item)) return GZ_OK;
    for (size_t i = 0; item.annex_kind != NULL && i < x->out->n; i++)
        if (evidence_items_show_same_file(&x->out->list[i], &item)) return GZ_OK;
    if (x->out->n == EVIDENCE_LINKS_MAX) return GZ_LIMIT;
    x->out->list[x->out->n++] = item;
    return GZ_OK;
}

/* Adds one of the record's files to the suit's evidence. `item_template` supplies the new item's
 * `kind`, `annex_kind` and `subject`. */
static enum gz_err add_record_file_to_evidence(struct evidence_selection_context *x,
                                               struct suit_evidence_item          item_template,
                                               const struct voucher_record *r, unsigned file_number)
{
    item_template.source_system = loan_field_value(x->f, r, "source_system");
    item_template.id = r->id;
    item_template.file_number = file_number;
    return add_evidence_item(x, item_template);
}

struct file_numbers_of_record {
    unsigned min_number, n, numbers[CATALOG_FIELDS_MAX];
};

static enum gz_err add_file_number_to_list(void *ctx, const struct record_file *file)
{
    struct file_numbers_of_record *files = ctx;
    if (file->n < files->min_number) return GZ_OK;
    if (files->n == COUNT_OF(files->numbers)) return GZ_LIMIT;
    files->numbers[files->n++] = file->n;
    return GZ_OK;
}

/* Returns the label that the record's kind gives to file n, such as "送达回执" (delivery
 * receipt). */
static struct bytes label_of_file(const struct evidence_selection_context *x,
                                  const struct voucher_record *r, unsigned n)
{
    char name[sizeof "file/4294967295"];
    (void)snprintf(name, sizeof name, "file/%u", n);
    const struct kind *kind = catalog_kind(x->l->bank->catalog, r->kind);
    for (size_t i = 0; kind != NULL && i < kind->fields_n; i++)
        if (bytes_eq(kind->fields[i].name, bytes_str(name))) return kind->fields[i].label;
    return BYTES_LIT("附件");
}

/* Adds the record's files, from number `first_file_number` on, to the suit's evidence as annexes.
 */
static enum gz_err add_record_files_as_annexes(struct evidence_selection_context *x,
                                               struct suit_evidence_item          item_template,
                                               const struct voucher_record       *r,
                                               unsigned                           first_file_number)
{
    DEFER(record_fini) struct record whole = {0};
    struct file_numbers_of_record    files = {.min_number = first_file_number};
    if (r->is_planned) return GZ_OK; /* no annex decides whether a draft stops */
    TRY(record_get(x->l->db, r->id, &whole));
    TRY(record_list_files(x->l->db, whole.id, add_file_number_to_list, &files));
    for (size_t i = 0; i < files.n; i++) {
        item_template.subject = label_of_file(x, r, files.numbers[i]);
        TRY(add_record_file_to_evidence(x, item_template, r, files.numbers[i]));
    }
    return GZ_OK;
}

static enum gz_err add_remaining_files_of_record_as_annexes(struct evidence_selection_context *x,
                                                            const char                        *kind,
                                                            const struct voucher_record       *r)
{
    return add_record_files_as_annexes(
        x, (struct suit_evidence_item){.kind = kind, .annex_kind = "original"}, r, 2);
}

static enum gz_err add_record_to_evidence(struct evidence_selection_context *x, const char *kind,
                                          struct bytes about, const struct voucher_record *r)
{
    if (r == NULL) return GZ_OK;
    TRY(add_record_file_to_evidence(x, (struct suit_evidence_item){.kind = kind, .subject = about},
                                    r, 1));
    return add_remaining_files_of_record_as_annexes(x, kind, r);
}

/* --- generating exhibits ---------------------------------------------------------------------- */

enum gz_err suit_evidence_list_start_exhibit(struct suit_evidence_list *l,
                                             const struct loan_facts *f, const char *title,
                                             const struct voucher_record *const *records, size_t n,
                                             struct generated_exhibit **out)
{
    if (l->exhibits_n == EVIDENCE_EXHIBITS_MAX) return GZ_LIMIT;
    struct buf *text = &l->exhibit_citations[l->exhibits_n];
    *out = &l->exhibits[l->exhibits_n++];
    TRY(write_citation_of_records(f, records, n, text, &(*out)->records_n));
    (*out)->title = title;
    (*out)->cited_records = buf_bytes(text);
    return GZ_OK;
}

static enum gz_err add_exhibit_to_evidence(struct evidence_selection_context *x, const char *kind,
                                           struct bytes about, struct bytes source,
                                           const struct generated_exhibit *e)
{
    return add_evidence_item(
        x, (struct suit_evidence_item){
               .kind = kind, .subject = about, .source_system = source, .exhibit = e});
}

/* Prints these records as a new exhibit (a generated PDF) and adds it to the suit's evidence.
 * `item_template` supplies the new item's `kind`, `annex_kind` and `subject`. */
static enum gz_err add_record_printout_to_evidence(struct evidence_selection_context *x,
                                                   struct suit_evidence_item          item_template,
                                                   const char                        *title,
                                                   const struct voucher_record *const *records,
                                                   size_t                              n)
{
    struct generated_exhibit *e;
    if (n == 0) return GZ_OK;
    TRY(suit_evidence_list_start_exhibit(x->out, x->f, title, records, n, &e));
    if (x->l->fonts != NULL)
        TRY(record_printout_pdf(x->f, title, records, n, x->l->fonts, &e->pdf));
    item_template.source_system = loan_field_value(x->f, records[0], "source_system");
    item_template.exhibit = e;
    return add_evidence_item(x, item_template);
}

/* Starts a new exhibit that cites all records of `kinds`, a NULL-terminated list. */
static enum gz_err start_exhibit_citing_records_of_kinds(struct evidence_selection_context *x,
                                                         const char                        *title,
                                                         const char *const                 *kinds,
                                                         struct generated_exhibit         **out)
{
    DEFER(free_pointer_at) const struct voucher_record **rows =
        calloc(x->f->rows.records_n + 1, sizeof(void *));
    size_t n = 0;
    if (rows == NULL) return GZ_MEMORY;
    for (; *kinds != NULL; kinds++)
        n += voucher_list(&x->f->rows, *kinds, 0, "occurred_at", rows + n);
    return suit_evidence_list_start_exhibit(x->out, x->f, title, rows, n, out);
}

/* Adjusts a record for printing in a loan statement, so that the statement agrees with the claim's
 * calculation. Unused contracts and drawdowns are hidden, and duplicate repayments are labelled as
 * not counted. */
static void prepare_record_for_loan_statement(const struct loan_calc_result *a,
                                              const struct loan_entry *e, struct voucher_record *r)
{
    const bool is_head = e->kind == LOAN_KIND_CONTRACT || e->kind == LOAN_KIND_DRAWDOWN;
    if (e->kind >= LOAN_KIND_CORRECTION) return;
    r->note = e->note != NULL ? (uint64_t)(e->note - a->notes) + 1 : 0;
    if (e->use == LOAN_USE_UNMATCHED) r->note = UINT64_MAX;
    if (is_head && e->note == NULL && e->record_index != a->contract->record_index)
        r->kind = (struct bytes){0};
    if (e->use == LOAN_USE_DUPLICATE) r->uncounted = "与另一条记录是同一笔，不计入合计";
}

static enum gz_err render_loan_statement(struct evidence_selection_context *x,
                                         enum voucher_form form, struct buf *pdf)
{
    const struct loan_calc_result *a = &x->claim->calculation;
    struct voucher                 v = x->f->rows;
    struct voucher_record         *rows = calloc(v.records_n + 1, sizeof *rows);
    if (rows == NULL) return GZ_MEMORY;
    memcpy(rows, v.records, v.records_n * sizeof *rows);
    for (size_t i = 0; i < a->entries_n; i++)
        prepare_record_for_loan_statement(a, &a->entries[i], &rows[i]);
    v.records = rows;
    v.form = form;
    v.matter = bytes_str(x->f->matter);
    v.is_for_suit = true;
    v.may_lack_repayments = is_on_books(x);
    const enum gz_err e = voucher_pdf(x->l->fonts, &v, pdf);
    free(rows);
    return e;
}

/* Adds a printed statement of drawdowns or repayments to the suit's evidence. The statement cites
 * every record that it prints, including the contract and the drawdowns. The repayment statement is
 * made even if nothing was ever repaid, to show that fact. */
static enum gz_err add_loan_statement_to_evidence(struct evidence_selection_context *x,
                                                  const char *kind, const char *title,
                                                  enum voucher_form form)
{
    const char *const table = form == VOUCHER_NOTE ? "loan.repayment_plan" : "loan.repayment";
    const char *const rates = form == VOUCHER_NOTE ? "loan.rate" : NULL;
    const char *const kinds[] = {"loan.contract", "loan.drawdown", table, rates, NULL};
    const struct voucher_record *drawdown = loan_newest_record_of_kind(x->f, "loan.drawdown", 0);
    const struct voucher_record *row =
        form == VOUCHER_NOTE ? NULL : loan_newest_record_of_kind(x->f, table, 0);
    struct generated_exhibit *e;
    if (drawdown == NULL) return GZ_OK;
    TRY(start_exhibit_citing_records_of_kinds(x, title, kinds, &e));
    if (x->l->fonts != NULL) TRY(render_loan_statement(x, form, &e->pdf));
    return add_exhibit_to_evidence(
        x, kind, (struct bytes){NULL, 0},
        loan_field_value(x->f, row != NULL ? row : drawdown, "source_system"), e);
}

/* --- selecting the evidence for each fact that the complaint states --------------------------- */

/* Returns a new array of the records of this kind that are not superseded, in order of event time.
 * Returns NULL if out of memory. */
static const struct voucher_record **current_records_of_kind(const struct loan_facts *f,
                                                             const char *kind, size_t *n)
{
    const struct voucher_record **rows = calloc(f->rows.records_n + 1, sizeof(void *));
    if (rows != NULL) *n = voucher_list(&f->rows, kind, 0, "occurred_at", rows);
    return rows;
}

/* Returns the individual who is sued, or NULL for a business. For a shop without a trade name, its
 * operator is sued. */
static const json_t *sued_individual_of(const json_t *defendant)
{
    if (bytes_eq(json_member_bytes(defendant, "kind"), BYTES_LIT("person"))) return defendant;
    return json_object_get(defendant, "name") == NULL ? json_object_get(defendant, "operator")
                                                      : NULL;
}

/* The scans with one title are the pages of one paper. */
static enum gz_err add_further_imported_papers(struct evidence_selection_context *x)
{
    const struct voucher_record *scans[LOAN_PAPER_SCANS_MAX];
    struct bytes                 titles[LOAN_PAPER_SCANS_MAX];
    size_t                       n;
    TRY(loan_paper_list(x->f, LOAN_PAPER_OTHER, (struct bytes){0}, scans, &n));
    for (size_t i = 0; i < n; i++) titles[i] = loan_paper_title(x->f, scans[i]);
    for (size_t first = 0; first < n; first++) {
        const struct suit_evidence_item like = {
            .kind = "other", .subject = titles[first], .title = titles[first]};
        for (size_t i = first; i < n; i++) {
            if (scans[i] == NULL || !bytes_eq(titles[i], like.title)) continue;
            TRY(add_record_file_to_evidence(x, like, scans[i], 1));
            scans[i] = NULL;
        }
    }
    return GZ_OK;
}

static enum gz_err add_imported_papers(struct evidence_selection_context *x,
                                       struct suit_evidence_item          item_template,
                                       enum loan_paper paper, struct bytes number)
{
    const struct voucher_record *scans[LOAN_PAPER_SCANS_MAX];
    size_t                       n;
    TRY(loan_paper_list(x->f, paper, number, scans, &n));
    for (size_t i = 0; i < n; i++) TRY(add_record_file_to_evidence(x, item_template, scans[i], 1));
    return GZ_OK;
}

static enum gz_err add_identity_paper(struct evidence_selection_context *x,
                                      struct suit_evidence_item          item_template,
                                      enum identity_document_owner_kind owner, struct bytes number)
{
    const struct voucher_record *r;
    TRY(identity_paper_find(x->l->db, x->f, owner, number, &r));
    return r == NULL ? add_imported_papers(x, item_template, LOAN_PAPER_IDENTITY, number)
                     : add_record_file_to_evidence(x, item_template, r, 1);
}

static enum gz_err add_imported_papers_of_securities(struct evidence_selection_context *x,
                                                     json_t *defendant, struct bytes label)
{
    const struct bytes        number = bytes_str(defendant_id_number_or_name(defendant));
    struct suit_evidence_item papers;
    if (json_object_get(defendant, "guarantee") != NULL)
        TRY(add_imported_papers(x,
                                (struct suit_evidence_item){.kind = "guarantee", .subject = label},
                                LOAN_PAPER_GUARANTEE, number));
    if (!security_exhibit_describe(x->suit, label, stated_security_scans(x->f, number),
                                   &x->out->labels, &papers))
        return GZ_OK;
    return add_imported_papers(x, papers, LOAN_PAPER_SECURITY, number);
}

static enum gz_err add_papers_of_defendants_to_evidence(struct evidence_selection_context *x)
{
    const json_t *defendants = json_object_get(x->suit, "defendants");
    JSON_EACH(defendant, defendants) {
        const json_t             *d = defendant, *person = sued_individual_of(d);
        DEFER(json_unref) json_t *label = defendant_unique_display_name(defendants, d);
        const char *about = pool_copy_string(&x->out->labels, json_string_bytes(label));
        const struct suit_evidence_item like = {.kind = "identity", .subject = bytes_str(about)};
        TRY(person != NULL
                ? add_identity_paper(x, like, IMAGE_OF_PERSON,
                                     json_member_bytes(person, "id_number"))
                : add_identity_paper(x, like, IMAGE_OF_FIRM, json_member_bytes(d, "credit_code")));
        TRY(add_imported_papers_of_securities(x, defendant, like.subject));
    }
    TRY(joint_guarantee_merge(x->f, defendants, x->out));
    return pool_check_for_failed_allocation(&x->out->labels);
}

/* LAW 最高人民法院关于适用民事诉讼法的解释#59
 * A complaint against a sole trader's shop names its operator, so the operator's identity document
 * is added to the evidence. */
static enum gz_err add_sole_trader_ids_to_evidence(struct evidence_selection_context *x)
{
    JSON_EACH(d, json_object_get(x->suit, "defendants")) {
        const json_t                   *shop_operator = json_object_get(d, "operator");
        const struct suit_evidence_item like = {.kind = "identity",
                                                .annex_kind = "operator",
                                                .subject =
                                                    json_member_bytes(shop_operator, "name")};
        if (sued_individual_of(d) == NULL)
            TRY(add_identity_paper(x, like, IMAGE_OF_PERSON,
                                   json_member_bytes(shop_operator, "id_number")));
    }
    return GZ_OK;
}

/* Adds to the evidence the identity check that a person passed at signing. The borrower's check is
 * a main item, and anybody else's an annex. If the person also failed a check, a further annex
 * shows all his checks. */
static enum gz_err add_signer_identity_check_to_evidence(struct evidence_selection_context *x,
                                                         const struct voucher_record *first_check)
{
    const struct bytes number = loan_field_value(x->f, first_check, "subject.id_number");
    const struct bytes signer =
        loan_field_value(x->f, loan_first_contract(x->f), "borrower.id_number");
    const struct identity_check_summary checks = identity_checks_summarise(&x->f->rows, number);
    struct suit_evidence_item           like = {.kind = "check"};
    if (!id_numbers_match(number, signer)) like.annex_kind = "check";
    if (!person_is_relevant_to_suit(x->f, x->suit, number)) return GZ_OK;
    like.subject =
        loan_field_value(x->f, checks.passed != NULL ? checks.passed : first_check, "subject.name");
    /* The contract's record names no co-borrower, so his own record says as what he signed. */
    const struct voucher_record *signing[] = {checks.passed,
                                              party_find_signing_co_borrower(x->f, number)};
    if (checks.passed != NULL)
        TRY(add_record_printout_to_evidence(x, like, "签约身份核验记录", signing,
                                            signing[1] != NULL ? 2 : 1));
    if (!checks.has_failure) return GZ_OK;
    size_t                                               n = 0, own = 0;
    DEFER(free_pointer_at) const struct voucher_record **rows =
        current_records_of_kind(x->f, "identity.check", &n);
    if (rows == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++)
        if (identity_check_is_of_person(&x->f->rows, rows[i], number)) rows[own++] = rows[i];
    like.annex_kind = "failed_check";
    return add_record_printout_to_evidence(x, like, "身份核验记录", rows, own);
}

static enum gz_err add_identity_checks_to_evidence(struct evidence_selection_context *x)
{
    const struct voucher *all = &x->f->rows;
    for (size_t i = 0; i < all->records_n; i++)
        if (identity_check_is_persons_first(all, &all->records[i]))
            TRY(add_signer_identity_check_to_evidence(x, &all->records[i]));
    return GZ_OK;
}

static enum gz_err add_consents_to_evidence(struct evidence_selection_context *x)
{
    DEFER(consent_bundle_fini) struct customer_consent_bundle b = {0};
    struct generated_exhibit                                 *e;
    TRY(consent_bundle_select_records(x->f, x->suit, &b));
    if (b.n == 0) return GZ_OK;
    struct suit_evidence_item link = {.kind = "other",
                                      .annex_kind = b.has_withdrawal ? "withdrawn" : "consent",
                                      .subject = BYTES_LIT(CONSENT_BUNDLE_TITLE),
                                      .source_system =
                                          loan_field_value(x->f, b.records[0], "source_system")};
    if (is_evidence_excluded_by_staff(x, &link)) return GZ_OK;
    TRY(suit_evidence_list_start_exhibit(x->out, x->f, CONSENT_BUNDLE_TITLE, b.records, b.n, &e));
    if (x->l->fonts != NULL) TRY(consent_bundle_write_pdf(x->l, x->f, &b, &e->pdf));
    x->out->doubtful_consents_n = b.doubtful_n;
    link.exhibit = e;
    return add_evidence_item(x, link);
}

static bool has_unsplit_repayment(const struct loan_facts *f)
{
    for (size_t i = 0; i < f->rows.records_n; i++)
        if (loan_field_value(f, &f->rows.records[i], "unsplit").n > 0) return true;
    return false;
}

/* On the books, an empty statement would suggest that nothing was ever repaid. A scan or a list of
 * totals does not print the calculated principal and interest, so it is not said to prove them. */
static enum gz_err add_repayments_to_evidence(struct evidence_selection_context *x)
{
    const size_t first = x->out->n;
    const bool   has_statement =
        !is_on_books(x) || loan_newest_record_of_kind(x->f, "loan.repayment", 0) != NULL;
    if (has_statement)
        TRY(add_loan_statement_to_evidence(x, "repayment", "还款明细", VOUCHER_REPAYMENTS));
    TRY(add_imported_papers(x, (struct suit_evidence_item){.kind = "repayment"},
                            LOAN_PAPER_REPAYMENTS, (struct bytes){0}));
    for (size_t i = first; i < x->out->n; i++)
        if (x->out->list[i].exhibit == NULL || has_unsplit_repayment(x->f))
            x->out->list[i].purpose = BYTES_LIT("借款人的还款情况");
    return GZ_OK;
}

static enum gz_err add_notes_to_evidence(struct evidence_selection_context *x)
{
    const size_t                    first = x->out->n;
    const bool                      scan_suffices = loan_paper_replaces_printed_note(x->f);
    const struct suit_evidence_item scan = {.kind = "drawdown",
                                            .annex_kind = scan_suffices ? NULL : "original",
                                            .subject = BYTES_LIT("扫描件")};
    TRY(add_imported_papers(x, scan, LOAN_PAPER_NOTE, (struct bytes){0}));
    if (scan_suffices && x->out->n > first) return GZ_OK;
    return add_loan_statement_to_evidence(x, "drawdown", "借据及放款记录", VOUCHER_NOTE);
}

static enum gz_err add_contracts_to_evidence(struct evidence_selection_context *x)
{
    const struct loan_screening_result *agreed =
        loan_find_screening_result(&x->claim->calculation, SCREENING_LOAN_SUPPLEMENT);
    const struct bytes              nobody = {0};
    const struct suit_evidence_item annex = {
        .kind = "contract", .annex_kind = "original", .subject = BYTES_LIT("其余扫描件")};
    const struct suit_evidence_item own = {.kind = "contract"};
    const struct voucher_record    *paper = loan_paper_of_contract(x->f);
    const bool is_scanned = paper != NULL && bytes_eq(paper->kind, BYTES_LIT(LOAN_PAPER_KIND));
    if (!is_scanned) TRY(add_record_to_evidence(x, "contract", nobody, paper));
    TRY(add_imported_papers(x, is_scanned ? own : annex, LOAN_PAPER_CONTRACT, nobody));
    for (size_t i = 0; agreed != NULL && i < agreed->records_n; i++)
        TRY(add_record_to_evidence(
            x, "contract", BYTES_LIT(EVIDENCE_ABOUT_SUPPLEMENT),
            loan_claim_source_record_of_entry(x->claim, agreed->records[i])));
    return GZ_OK;
}

/* Adds to the evidence the files of the other records about the same notice to a debtor. The letter
 * may be in the record of its dispatch, and the receipt in the record of its delivery. */
static enum gz_err add_related_notice_files_to_evidence(struct evidence_selection_context *x,
                                                        const char                        *kind,
                                                        const struct voucher_record       *r,
                                                        unsigned first_file_number)
{
    const struct suit_evidence_item item_template = {.kind = kind, .annex_kind = "original"};
    for (size_t i = 0; i < x->f->rows.records_n; i++) {
        const struct voucher_record *other = &x->f->rows.records[i];
        if (other != r && record_is_current_and_of_kind(x->f, other, "loan.notice") &&
            records_report_same_notice(x->f, other, r) &&
            !is_relevant_undelivered_notice(x->f, x->claim, other))
            TRY(add_record_files_as_annexes(x, item_template, other, first_file_number));
    }
    return GZ_OK;
}

static enum gz_err add_notice_to_evidence(struct evidence_selection_context *x, const char *kind,
                                          const char *title, const struct voucher_record *r)
{
    const struct suit_evidence_item like = {.kind = kind};
    uint64_t                        size = 0;
    TRY(evidence_file_size(x->l->db, (struct evidence_file){r->id, 1}, &size));
    TRY(size > 0 ? add_record_file_to_evidence(x, like, r, 1)
                 : add_record_printout_to_evidence(x, like, title, &r, 1));
    TRY(add_remaining_files_of_record_as_annexes(x, kind, r));
    return add_related_notice_files_to_evidence(x, kind, r, size > 0 ? 2 : 1);
}

/* Adds to the evidence one generated list of the notices to debtors that did not arrive, followed
 * by the carrier's receipts. */
static enum gz_err add_undelivered_notices_to_evidence(struct evidence_selection_context *x)
{
    static const char               title[] = "未能送达的通知记录";
    const struct suit_evidence_item like = {
        .kind = "other", .annex_kind = "undelivered", .subject = bytes_str(title)};
    size_t                                               n = 0, adverse = 0;
    DEFER(free_pointer_at) const struct voucher_record **rows =
        current_records_of_kind(x->f, "loan.notice", &n);
    if (rows == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++)
        if (is_relevant_undelivered_notice(x->f, x->claim, rows[i])) rows[adverse++] = rows[i];
    TRY(add_record_printout_to_evidence(x, like, title, rows, adverse));
    for (size_t i = 0; i < adverse; i++) TRY(add_record_files_as_annexes(x, like, rows[i], 2));
    return GZ_OK;
}

static bool is_notice_to_sued_guarantor(const struct evidence_selection_context *x,
                                        const struct voucher_record             *notice)
{
    const struct bytes number = record_party_id_number(x->f, notice);
    const struct bytes name = loan_field_value(x->f, notice, "party.name");
    const struct bytes to = name.n == 0 || loan_has_two_parties_named(x->f, name) ? number : name;
    JSON_EACH(d, json_object_get(x->suit, "defendants"))
        if (to.n > 0 && json_member_is(d, "role", "guarantor") &&
            (texts_compare_leniently(bytes_str(defendant_name(d)), to) != TEXTS_DIFFER ||
             id_numbers_match(bytes_str(defendant_id_number_or_name(d)), to)))
            return true;
    return false;
}

/* Adds to the evidence a list of the notices to guarantors, followed by the letters and receipts. A
 * guarantor is liable only if the bank claimed from him within the guarantee period. */
static enum gz_err add_guarantor_notices_to_evidence(struct evidence_selection_context *x)
{
    static const char               title[] = "向保证人发出通知的记录";
    const struct suit_evidence_item like = {
        .kind = "other", .annex_kind = "demand", .subject = bytes_str(title)};
    size_t                                               n = 0, demands = 0;
    DEFER(free_pointer_at) const struct voucher_record **rows =
        current_records_of_kind(x->f, "loan.notice", &n);
    if (rows == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++)
        if (is_notice_to_sued_guarantor(x, rows[i]) &&
            !is_relevant_undelivered_notice(x->f, x->claim, rows[i]))
            rows[demands++] = rows[i];
    TRY(add_record_printout_to_evidence(x, like, title, rows, demands));
    for (size_t i = 0; i < demands; i++) TRY(add_record_files_as_annexes(x, like, rows[i], 1));
    return GZ_OK;
}

static bool is_first_note_accelerated_by_its_notice(const struct loan_calc_result *a,
                                                    const struct loan_note        *n)
{
    for (const struct loan_note *before = a->notes; before < n; before++)
        if (before->is_sued && before->acceleration == n->acceleration) return false;
    return n->is_sued && n->acceleration != NULL;
}

/* Adds the delivered notices to the evidence: the payment reminder that the suit names, and each
 * loan note's acceleration notice. */
static enum gz_err add_delivered_notices_to_evidence(struct evidence_selection_context *x)
{
    const struct loan_calc_result *a = &x->claim->calculation;
    const struct loan_entry       *reminder = loan_latest_payment_reminder(a);
    if (reminder != NULL)
        TRY(add_notice_to_evidence(x, "reminder", "催收记录",
                                   loan_claim_source_record_of_entry(x->claim, reminder)));
    for (size_t i = 0; i < a->notes_n; i++)
        if (is_first_note_accelerated_by_its_notice(a, &a->notes[i]))
            TRY(add_notice_to_evidence(
                x, "acceleration", "提前到期通知记录",
                loan_claim_source_record_of_entry(x->claim, a->notes[i].acceleration)));
    return GZ_OK;
}

/* Whether the item proves the identity, guarantee or succession of somebody who is not sued, which
 * makes it useless. */
static bool is_about_unsued_party(const struct evidence_selection_context *x, const char *kind,
                                  const json_t *item)
{
    const json_t *defendants = json_object_get(x->suit, "defendants");
    const char   *about = json_member_str(item, "about");
    JSON_EACH(d, defendants) {
        DEFER(json_unref) json_t *label = defendant_unique_display_name(defendants, d);
        if (security_wording_has_owner(bytes_str(about), json_string_bytes(label))) return false;
    }
    return spaced_list_contains_word(BYTES_LIT("identity guarantee succession"), bytes_str(kind)) &&
           defendant_find_index(x->f, defendants, about) == json_array_size(defendants);
}

/* Drafting replaces the suit's `evidence` while the list is still in use, so items own their texts.
 */
static struct bytes copy_member(struct evidence_selection_context *x, const json_t *item,
                                const char *name)
{
    return bytes_str(pool_copy_string(&x->out->labels, json_member_bytes(item, name)));
}

/* Adds the evidence that staff have chosen, such as an invoice, whose purpose does not follow from
 * a record's kind. A record of another loan is skipped; validation of the suit then reports the
 * missing evidence. */
static enum gz_err add_evidence_chosen_by_staff(struct evidence_selection_context *x)
{
    JSON_EACH(item, json_object_get(x->suit, "evidence")) {
        const struct voucher_record *r =
            loan_record_by_evidence_number(x->f, json_member_bytes(item, "id"));
        const bool  is_added = json_member_bool(item, "is_added");
        const char *kind = pool_copy_string(&x->out->labels, json_member_bytes(item, "kind"));
        if (r == NULL || json_object_get(item, "is_unused") != NULL ||
            (is_added ? is_about_unsued_party(x, kind, item)
                      : !spaced_list_contains_word(BYTES_LIT("cost security succession guarantee"),
                                                   bytes_str(kind))))
            continue;
        TRY(add_evidence_item(
            x, (struct suit_evidence_item){
                   .kind = kind,
                   .subject = copy_member(x, item, "about"),
                   .source_system = is_added ? BYTES_LIT("原告提供")
                                             : loan_field_value(x->f, r, "source_system"),
                   .title = copy_member(x, item, "called"),
                   .purpose = copy_member(x, item, "proves"),
                   .id = r->id}));
        TRY(add_remaining_files_of_record_as_annexes(x, kind, r));
    }
    return pool_check_for_failed_allocation(&x->out->labels);
}

static enum gz_err render_interest_table(struct evidence_selection_context *x, const char *text,
                                         struct buf *pdf)
{
    DEFER(parsed_suit_free) struct parsed_suit *suit = NULL;
    struct paper                                table;
    TRY(suit_parse(bytes_str(text), &suit));
    TRY(suit_build_document_content(suit, PAPER_INTEREST, &table));
    if (!is_on_books(x))
        table.foot = BYTES_LIT("本表为起诉制作，依据的是合同、放款、还款等各自固定的记录。");
    return court_document_render_pdf(x->l->fonts, &table, pdf);
}

/* Adds the interest calculation to the evidence, rendered from the suit's own data. If that data is
 * incomplete, nothing is added, and validation of the suit reports the gap. */
static enum gz_err add_interest_calculation_to_evidence(struct evidence_selection_context *x)
{
    DEFER(buf_fini) struct buf pdf = {0};
    struct generated_exhibit  *e;
    DEFER(json_unref) json_t  *suit = suit_copy_with_placeholder_evidence(x->suit);
    char                      *text = json_dumps(suit, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err drawn = x->l->fonts == NULL ? GZ_OK : render_interest_table(x, text, &pdf);
    explicit_bzero(text, strlen(text));
    free(text);
    if (drawn != GZ_OK) return drawn == GZ_MALFORMED ? GZ_OK : drawn;
    DEFER(free_pointer_at) const struct voucher_record **rows =
        calloc(x->f->rows.records_n + 1, sizeof(void *));
    if (rows == NULL) return GZ_MEMORY;
    const size_t n = claim_records_list(x->f, x->claim, rows);
    TRY(suit_evidence_list_start_exhibit(
        x->out, x->f, is_on_books(x) ? BOOKS_CLAIM_TITLE : CALCULATION_TITLE, rows, n, &e));
    TRY(loan_basis_encode(&x->claim->calculation, &e->basis));
    TRY(loan_claim_list_fallback_interest_terms(x->claim, &e->interest_terms));
    if (x->claim->input.remainder != NULL)
        TRY(loan_remainder_encode(x->claim->input.remainder, &e->remainder));
    e->pdf = pdf;
    pdf = (struct buf){0};
    return add_exhibit_to_evidence(x, "calculation", (struct bytes){NULL, 0}, BYTES_LIT("固证"), e);
}

static size_t evidence_sort_key(const struct suit_evidence_item *item)
{
    return suit_exhibit_kind_sort_key(bytes_str(item->kind)) +
           (item->annex_kind != NULL ? sizeof SUIT_EXHIBIT_KINDS : 0);
}

/* Sorts the evidence items in the order of the printed evidence list, because the web UI and the
 * phone UI identify an item by its position. */
static void sort_evidence_items(struct suit_evidence_list *l)
{
    for (size_t i = 1; i < l->n; i++) {
        const struct suit_evidence_item link = l->list[i];
        size_t                          at = i;
        for (; at > 0 && evidence_sort_key(&l->list[at - 1]) > evidence_sort_key(&link); at--)
            l->list[at] = l->list[at - 1];
        l->list[at] = link;
    }
}

enum gz_err evidence_select_for_suit(const struct litigation_context *litigation,
                                     const struct loan_facts *f, const struct loan_claim *claim,
                                     const json_t *suit, struct suit_evidence_list **out)
{
    DEFER(suit_evidence_list_free) struct suit_evidence_list *l = calloc(1, sizeof *l);
    if (l == NULL) return GZ_MEMORY;
    struct evidence_selection_context x = {
        .l = litigation, .f = f, .claim = claim, .suit = suit, .out = l};
    TRY(add_papers_of_defendants_to_evidence(&x));
    TRY(add_identity_checks_to_evidence(&x));
    TRY(add_contracts_to_evidence(&x));
    TRY(add_notes_to_evidence(&x));
    TRY(add_repayments_to_evidence(&x));
    TRY(add_delivered_notices_to_evidence(&x));
    TRY(add_further_imported_papers(&x));
    TRY(add_evidence_chosen_by_staff(&x));
    TRY(add_interest_calculation_to_evidence(&x));
    TRY(add_guarantor_notices_to_evidence(&x));
    TRY(add_sole_trader_ids_to_evidence(&x));
    TRY(add_consents_to_evidence(&x));
    TRY(add_undelivered_notices_to_evidence(&x));
    sort_evidence_items(l);
    *out = l;
    l = NULL;
    return GZ_OK;
}

enum gz_err evidence_warn_of_faulty_consent_files(const struct suit_evidence_list *l,
                                                  struct screening_results        *findings)
{
    char               text[TEXT_U64_SIZE];
    const struct bytes fill = bytes_str(text_of_u64(l->doubtful_consents_n, text));
    return l->doubtful_consents_n == 0
               ? GZ_OK
               : screening_results_add(findings, SCREENING_DRAFT_CONSENT_DOUBTFUL, &fill);
}

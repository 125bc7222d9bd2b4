#include "app/litigation/draft/customer_consents_pdf.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/draft/screen_for_adverse_evidence.h"
#include "app/litigation/draft/screen_contract_signature.h"
#include "app/loan/verify_evidence.h"
#include "document/court_document_pdf.h"
#include "document/pdf_archive.h"
#include "document/pdf_join_and_split.h"
#include "document/pdf_page_count.h"
#include "document/pdf_read.h"
#include "document/signature/pdf_signature_find.h"
#include "litigation/loan/loan_record_fields.h"
#include "litigation/memory_pool.h"

enum { TEXT_SIZE = 256, NAME_SIZE = 40 };

void consent_bundle_fini(struct customer_consent_bundle *b)
{
    free((void *)b->records);
    *b = (struct customer_consent_bundle){0};
}

static bool is_consent_withdrawal(const struct voucher_record *r)
{
    return bytes_eq(r->kind, BYTES_LIT("consent.withdrawal"));
}

/* --- selecting the consent records ------------------------------------------------------------ */

/* The grants of consent of one person or firm under one agreement. */
struct person_consents_under_agreement {
    struct bytes                 id_number, credit_code, agreement;
    bool                         is_relevant_to_suit, has_newest, has_grant_at_contract_date;
    /* How many of this person's consents seen so far were never withdrawn */
    size_t                       unwithdrawn_n;
    const struct voucher_record *first;
};
struct consent_grant_selection {
    const struct loan_facts *f;
    const json_t            *suit;
    struct memory_pool       pool;
    int64_t                  contract_day;
    struct {
        struct person_consents_under_agreement *all;
        size_t                                  n;
    } series;
    const struct voucher_record **withdrawals; /* sorted by consent_no */
    size_t                        withdrawals_n;
    /* One flag for each of the loan's records, in their order */
    bool                         *is_omitted;
};

static void consent_grant_selection_fini(struct consent_grant_selection *x)
{
    pool_fini(&x->pool);
}

static int compare_consent_numbers(const void *a, const void *b)
{
    const struct voucher_record *const *x = a, *const *y = b;
    return bytes_cmp(voucher_recorded(*x, BYTES_LIT("consent_no")),
                     voucher_recorded(*y, BYTES_LIT("consent_no")));
}

static int64_t event_day_of_record(const struct loan_facts *f, const struct voucher_record *r)
{
    struct date day;
    return loan_parse_beijing_date(loan_field_value(f, r, "occurred_at"), &day) == GZ_OK
               ? date_to_days(day)
               : INT64_MAX;
}

/* Returns the series of consents, by person and agreement, that the record `r` belongs to, and
 * creates it if necessary. Returns NULL if out of memory. */
static struct person_consents_under_agreement *find_or_add_grants_of_agreement(
    struct consent_grant_selection *x, const struct voucher_record *r)
{
    struct person_consents_under_agreement own = {loan_field_value(x->f, r, "subject.id_number"),
                                                  loan_field_value(x->f, r, "subject.credit_code"),
                                                  loan_field_value(x->f, r, "agreement"),
                                                  .first = r};
    POOL_EACH(s, x->series)
        if (bytes_eq(s->id_number, own.id_number) && bytes_eq(s->credit_code, own.credit_code) &&
            bytes_eq(s->agreement, own.agreement))
            return s;
    own.is_relevant_to_suit =
        own.id_number.n == 0 || person_is_relevant_to_suit(x->f, x->suit, own.id_number);
    POOL_APPEND(&x->pool, x->series, &own);
    return pool_check_for_failed_allocation(&x->pool) == GZ_OK ? &x->series.all[x->series.n - 1]
                                                               : NULL;
}

/* Leaves a grant of consent and its withdrawal out of the PDF, unless the grant is the first, the
 * newest, the last one up to the contract date, or among the latest never withdrawn. Call it for
 * each person's grants from newest to oldest. */
static void omit_consent_grant_unless_needed(struct consent_grant_selection *x,
                                             const struct voucher_record    *grant)
{
    struct person_consents_under_agreement *s = find_or_add_grants_of_agreement(x, grant);
    const struct voucher_record *const *withdrawal = (const struct voucher_record *const *)bsearch(
        (const void *)&grant, (const void *)x->withdrawals, x->withdrawals_n, sizeof(void *),
        compare_consent_numbers);
    const bool is_at_contract =
        !s->has_grant_at_contract_date && event_day_of_record(x->f, grant) <= x->contract_day;
    const bool is_kept_unwithdrawn =
        withdrawal == NULL && s->unwithdrawn_n++ < CONSENT_BUNDLE_UNWITHDRAWN_MAX;
    const bool matters =
        grant == s->first || !s->has_newest || is_at_contract || is_kept_unwithdrawn;
    s->has_newest = true;
    s->has_grant_at_contract_date |= is_at_contract;
    if (matters) return;
    x->is_omitted[grant - x->f->rows.records] = true;
    if (withdrawal != NULL) x->is_omitted[*withdrawal - x->f->rows.records] = true;
}

enum gz_err consent_bundle_select_records(const struct loan_facts *f, const json_t *suit,
                                          struct customer_consent_bundle *out)
{
    DEFER(consent_grant_selection_fini) struct consent_grant_selection x = {
        f, suit, .contract_day = event_day_of_record(f, loan_first_contract(f))};
    const struct voucher_record **rows = calloc(f->rows.records_n + 1, sizeof(void *));
    *out = (struct customer_consent_bundle){.records = rows};
    x.withdrawals = pool_alloc(&x.pool, (f->rows.records_n + 1) * sizeof(void *));
    x.is_omitted = pool_alloc(&x.pool, (f->rows.records_n + 1) * sizeof(bool));
    if (rows == NULL || x.withdrawals == NULL || x.is_omitted == NULL) return GZ_MEMORY;
    const size_t grants_n = voucher_list(&f->rows, "consent.grant", 0, "occurred_at", rows);
    x.withdrawals_n =
        voucher_list(&f->rows, "consent.withdrawal", 0, "occurred_at", rows + grants_n);
    const size_t n = grants_n + x.withdrawals_n;
    memcpy((void *)x.withdrawals, (const void *)(rows + grants_n),
           x.withdrawals_n * sizeof(void *));
    qsort((void *)x.withdrawals, x.withdrawals_n, sizeof(void *), compare_consent_numbers);
    for (size_t i = 0; i < n; i++)
        if (find_or_add_grants_of_agreement(&x, rows[i]) == NULL) return GZ_MEMORY;
    for (size_t i = grants_n; i-- > 0;) omit_consent_grant_unless_needed(&x, rows[i]);
    for (size_t i = 0; i < n; i++) {
        if (!find_or_add_grants_of_agreement(&x, rows[i])->is_relevant_to_suit) continue;
        out->has_withdrawal |= is_consent_withdrawal(rows[i]);
        if (x.is_omitted[rows[i] - f->rows.records]) out->omitted_n++;
        else rows[out->n++] = rows[i];
    }
    return GZ_OK;
}

/* --- rendering the PDF of consents ------------------------------------------------------------ */

/* One consent record in the combined PDF, with the texts for its row in the table of contents. */
struct consent_bundle_entry {
    char       number[NAME_SIZE], file_name[NAME_SIZE], description[TEXT_SIZE], remark[TEXT_SIZE];
    /* The consent's original file as a PDF; empty if it is left out of the combined PDF. */
    struct buf pdf;
};
struct consent_bundle_builder {
    const struct litigation_context *l;
    const struct loan_facts         *f;
    size_t                           n, omitted_n, total_bytes;
    struct consent_bundle_entry     *entries;
    struct court_document_row       *rows;
    struct bytes                    *parts;
    struct pdf_attachment           *attachments;
};

static void consent_bundle_builder_fini(struct consent_bundle_builder *x)
{
    for (size_t i = 0; x->entries != NULL && i < x->n; i++) buf_fini(&x->entries[i].pdf);
    free(x->entries);
    free(x->rows);
    free(x->parts);
    free(x->attachments);
}

/* Reads the record's original as a PDF and counts its pages. GZ_MISSING: the record has no file;
 * GZ_LIMIT: too large; GZ_MALFORMED: it cannot be shown as pages. GZ_CORRUPT: it fails
 * verification. */
static enum gz_err read_original_as_pdf(struct consent_bundle_builder *x,
                                        const struct voucher_record *r, struct buf *pdf,
                                        size_t *pages)
{
    DEFER(buf_fini) struct buf original = {0}, certificate = {0};
    TRY(evidence_read_first_file(x->l->bank, x->l->db, r->id, &original));
    const struct bytes content = buf_bytes(&original);
    if (x->total_bytes + content.n > CONSENT_BUNDLE_BYTES_MAX) return GZ_LIMIT;
    const struct evidence_file file = {r->id, 1};
    const enum gz_err          e =
        evidence_issue_court_certificate(x->l->bank, x->l->db, file, content, &certificate);
    if (e != GZ_OK) return e == GZ_MEMORY || e == GZ_IO ? e : GZ_CORRUPT;
    TRY(pdf_is_one(content) ? buf_add(pdf, content) : pdf_from_image(content, pdf));
    TRY(pdf_count_pages(buf_bytes(pdf), pages));
    x->total_bytes += pdf->n;
    return GZ_OK;
}

static const char *why_consent_file_was_omitted(enum gz_err e)
{
    switch (e) {
    case GZ_MISSING: return "只有记录，没有原件";
    case GZ_LIMIT: return "原件过大，未附";
    case GZ_MALFORMED: return "原件无法排入本件，未附";
    default: return "原件核验不一致，未附";
    }
}

static enum gz_err add_consent_to_bundle(struct consent_bundle_builder  *x,
                                         struct customer_consent_bundle *b, size_t index)
{
    const struct voucher_record *r = b->records[index];
    struct consent_bundle_entry *entry = &x->entries[index];
    size_t                       pages = 0;
    struct date                  when = {0};
    char                         day[DATE_TEXT_SIZE], shown[NAME_SIZE];
    const enum gz_err            e = read_original_as_pdf(x, r, &entry->pdf, &pages);
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    if (e != GZ_OK) buf_fini(&entry->pdf);
    const bool         is_broken = record_reports_broken_signature(x->f, r);
    const struct bytes agreement = loan_field_value(x->f, r, "agreement");
    const bool         has_day =
        loan_parse_beijing_date(loan_field_value(x->f, r, "occurred_at"), &when) == GZ_OK;
    b->doubtful_n += is_broken || (e != GZ_OK && e != GZ_MISSING);
    (void)snprintf(entry->number, NAME_SIZE, "%zu", index + 1);
    (void)snprintf(entry->file_name, NAME_SIZE, "original-%05zu.pdf", index + 1);
    (void)snprintf(entry->description, TEXT_SIZE, "%s%s%.*s\n存证编号 %.*s",
                   has_day ? date_encode(when, day) : "",
                   is_consent_withdrawal(r) ? " 撤回" : " 签署", (int)agreement.n,
                   agreement.n == 0 ? "" : (const char *)agreement.p, (int)r->id.n,
                   (const char *)r->id.p);
    (void)snprintf(shown, sizeof shown, "附后，%zu 页", pages);
    (void)snprintf(entry->remark, TEXT_SIZE, "%s%s",
                   e == GZ_OK ? shown : why_consent_file_was_omitted(e),
                   is_broken ? "；电子签名无效或签名后被改动" : "");
    x->rows[index] = (struct court_document_row){
        .cells_n = 5,
        .cells = {bytes_str(entry->number), loan_field_value(x->f, r, "subject.name"),
                  bytes_str(entry->description), loan_field_value(x->f, r, "source_system"),
                  bytes_str(entry->remark)}};
    return GZ_OK;
}

static enum gz_err draw_table_of_contents(const struct consent_bundle_builder *x, struct buf *out)
{
    DEFER(buf_fini) struct buf head = {0};
    TRY(buf_add_str(&head, "本目录为起诉制作；其后各页依次取自分别存证的原件。"));
    if (x->omitted_n > 0)
        TRY(buf_addf(&head,
                     "\n同一授权多次签署的，列出首次、订立合同时和最近的授权及其撤回；"
                     "其间另有 %zu 条授权或撤回记录已存证，未列入，可另行提供。",
                     x->omitted_n));
    const struct paper p = {
        .kind = PAPER_ELEMENTS,
        .title = BYTES_LIT(CONSENT_BUNDLE_TITLE),
        .head = buf_bytes(&head),
        .foot = BYTES_LIT("带电子签名的原件另作为本文件的附件保存，签名以附件为准。"),
        .rows_n = x->n,
        .rows = x->rows,
        .columns = {.cells_n = 5,
                    .cells = {BYTES_LIT("序号"), BYTES_LIT("客户"), BYTES_LIT("内容"),
                              BYTES_LIT("来源"), BYTES_LIT("原件")}}};
    return court_document_render_pdf(x->l->fonts, &p, out);
}

static enum gz_err join_bundle_pdfs(struct consent_bundle_builder *x, struct buf *out)
{
    DEFER(buf_fini) struct buf contents = {0}, joined = {0};
    size_t                     parts_n = 0, signed_n = 0;
    TRY(draw_table_of_contents(x, &contents));
    x->parts[parts_n++] = buf_bytes(&contents);
    for (const struct consent_bundle_entry *e = x->entries; e < x->entries + x->n; e++) {
        struct pdf_signature_search search = {.pdf = buf_bytes(&e->pdf)};
        struct pdf_signature_place  place;
        if (e->pdf.n == 0) continue;
        x->parts[parts_n++] = buf_bytes(&e->pdf);
        if (pdf_signature_next(&search, &place) != GZ_MISSING)
            x->attachments[signed_n++] = (struct pdf_attachment){
                e->file_name, "application/pdf", "带电子签名的原件", buf_bytes(&e->pdf), 0};
    }
    if (parts_n == 1) return buf_add(out, buf_bytes(&contents));
    if (signed_n == 0) return pdf_join(x->parts, parts_n, out);
    TRY(pdf_join(x->parts, parts_n, &joined));
    return pdf_attach(buf_bytes(&joined), x->attachments, signed_n, out);
}

enum gz_err consent_bundle_write_pdf(const struct litigation_context *l, const struct loan_facts *f,
                                     struct customer_consent_bundle *b, struct buf *out)
{
    DEFER(consent_bundle_builder_fini) struct consent_bundle_builder x = {
        .l = l,
        .f = f,
        .n = b->n,
        .omitted_n = b->omitted_n,
        .entries = calloc(b->n + 1, sizeof *x.entries),
        .rows = calloc(b->n + 1, sizeof *x.rows),
        .parts = calloc(b->n + 1, sizeof *x.parts),
        .attachments = calloc(b->n + 1, sizeof *x.attachments)};
    if (x.entries == NULL || x.rows == NULL || x.parts == NULL || x.attachments == NULL)
        return GZ_MEMORY;
    for (size_t i = 0; i < b->n; i++) TRY(add_consent_to_bundle(&x, b, i));
    return join_bundle_pdfs(&x, out);
}

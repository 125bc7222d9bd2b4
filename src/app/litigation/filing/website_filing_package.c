#include "app/litigation/filing/website_filing_package.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/draft/scan_binding.h"
#include "app/litigation/filing/document_seal_status.h"
#include "app/litigation/filing/pack_exhibits_for_website.h"
#include "app/litigation/filing/upload_slot.h"
#include "app/loan/verify_evidence.h"
#include "base/refusal.h"
#include "document/pdf_join_and_split.h"
#include "document/signature/pdf_signature_find.h"
#include "host/json_type_conversions.h"

enum { MB = 1024 * 1024 };

/* The upload fields of a court's website, with the strictest limits that any such website sets on
 * the number and size of files. */
static const struct {
    const char *name;
    size_t      files, size;
} slots[UPLOAD_SLOTS_N] = {
    [UPLOAD_COMPLAINT] = {"起诉状", 1, 5 * MB},
    [UPLOAD_IDENTITY] = {"主体材料", 5, 5 * MB},
    [UPLOAD_POWER_OF_ATTORNEY] = {"委托材料", 3, 5 * MB},
    [UPLOAD_EVIDENCE] = {"证据材料", 10, 15 * MB},
    [UPLOAD_SERVICE_ADDRESS] = {"送达地址确认书", 1, 5 * MB},
};

void website_filing_package_fini(struct website_filing_package *p)
{
    for (size_t i = 0; i < p->n; i++) buf_fini(&p->files[i].pdf);
    free(p->files);
    json_decref(p->form_values);
    buf_fini(&p->contract_no);
    *p = (struct website_filing_package){0};
}

/* --- sorting documents and exhibits into the website's upload fields -------------------------- */

struct pdfs_by_upload_field {
    struct pdf_join_list by_field[UPLOAD_SLOTS_N], exhibits;
    /* Electronically signed documents. Each is uploaded separately, because merging would break its
     * signature. */
    struct pdf_join_list signed_documents[UPLOAD_DOCUMENTS_N];
};

static void pdfs_by_upload_field_fini(struct pdfs_by_upload_field *s)
{
    for (size_t i = 0; i < UPLOAD_SLOTS_N; i++) pdf_join_list_fini(&s->by_field[i]);
    for (size_t i = 0; i < UPLOAD_DOCUMENTS_N; i++) pdf_join_list_fini(&s->signed_documents[i]);
    pdf_join_list_fini(&s->exhibits);
}

static enum gz_err sort_document_into_upload_field(void *ctx, const char *file_name,
                                                   struct bytes pdf)
{
    struct pdfs_by_upload_field       *all = ctx;
    struct pdf_signature_search        search = {.pdf = pdf};
    struct pdf_signature_place         place;
    const bool                         is_signed = pdf_signature_next(&search, &place) == GZ_OK;
    const struct upload_slot_document *d = upload_slot_find_document(file_name);
    return pdf_join_list_add_copy(is_signed ? &all->signed_documents[d - upload_slot_documents]
                                            : &all->by_field[d->slot],
                                  pdf);
}

/* A PDF that cannot be opened is added as it is, so that merging it tells why. */
static enum gz_err add_identity_pages(struct bytes pdf, struct pdf_join_list *list)
{
    DEFER(buf_fini) struct buf pages = {0};
    size_t                     pages_n;
    const enum gz_err          e = scan_binding_make_pages(pdf, &pages, &pages_n);
    if (e == GZ_MEMORY || e == GZ_BUSY) return e;
    return pdf_join_list_add_copy(list, e == GZ_OK ? buf_bytes(&pages) : pdf);
}

static enum gz_err add_exhibit_as_pdf(const struct litigation_context *l,
                                      const struct suit_exhibit       *e,
                                      struct pdfs_by_upload_field *all, struct buf *why)
{
    DEFER(buf_fini) struct buf original = {0}, page = {0};
    TRY(evidence_read_file(l->bank, l->db, e->id, e->file > 1 ? (unsigned)e->file : 1, &original));
    const enum gz_err drawn = pdf_from_file(buf_bytes(&original), &page);
    if (drawn == GZ_MALFORMED || drawn == GZ_LIMIT)
        return refusef(why, GZ_CONFLICT,
                       "证据 %llu 不是 PDF 或图片，网站不予接收：请到立案窗口提交",
                       (unsigned long long)e->number);
    TRY(drawn);
    const struct bytes pdf = buf_bytes(&page);
    if (bytes_eq(e->kind, BYTES_LIT("identity")))
        TRY(add_identity_pages(pdf, &all->by_field[UPLOAD_IDENTITY]));
    return pdf_join_list_add_copy(&all->exhibits, pdf);
}

/* --- adding PDF files to the package ---------------------------------------------------------- */

struct upload_field_being_filled {
    struct website_filing_package *package;
    const char                    *field_name, *file_stem;
    size_t                         file_count;
};

static enum gz_err add_suffixed_pdf_to_upload_field(void *ctx, const char *suffix, struct bytes pdf)
{
    struct upload_field_being_filled *f = ctx;
    struct website_filing_package    *p = f->package;
    struct website_upload_file       *more = reallocarray(p->files, p->n + 1, sizeof *more);
    if (more == NULL) return GZ_MEMORY;
    p->files = more;
    struct website_upload_file *one = &more[p->n];
    *one = (struct website_upload_file){.upload_field = f->field_name};
    if (f->file_count++ == 0)
        (void)snprintf(one->name, sizeof one->name, "%s%s.pdf", f->file_stem, suffix);
    else
        (void)snprintf(one->name, sizeof one->name, "%s%zu%s.pdf", f->file_stem, f->file_count,
                       suffix);
    TRY(buf_add(&one->pdf, pdf));
    p->n++;
    return GZ_OK;
}

static enum gz_err add_pdf_to_upload_field(void *ctx, struct bytes pdf)
{
    return add_suffixed_pdf_to_upload_field(ctx, "", pdf);
}

static size_t count_upload_field_files(const struct website_filing_package *p,
                                       enum upload_slot                     field)
{
    size_t files = 0;
    for (size_t i = 0; i < p->n; i++) files += p->files[i].upload_field == slots[field].name;
    return files;
}

static enum gz_err add_merged_pdfs_to_field(struct website_filing_package *p,
                                            const struct pdf_join_list *s, enum upload_slot field,
                                            const char *file_stem, struct buf *why)
{
    DEFER(buf_fini) struct buf       whole = {0};
    struct upload_field_being_filled f = {
        .package = p, .field_name = slots[field].name, .file_stem = file_stem};
    enum gz_err e = s->n == 0 ? GZ_OK : pdf_join_list_merge(s, &whole);
    if (e == GZ_OK && s->n > 0)
        e = pdf_split(buf_bytes(&whole), slots[field].size, add_pdf_to_upload_field, &f);
    if (e != GZ_MALFORMED && e != GZ_LIMIT &&
        count_upload_field_files(p, field) <= slots[field].files)
        return e;
    return refusef(why, GZ_CONFLICT, "%s过大，或含有加密的 PDF，网站不予接收：请到立案窗口提交",
                   file_stem);
}

/* Adds the files for one of the website's upload fields to the package. Each electronically signed
 * document is a separate file, named by its title. The other documents follow, merged into one
 * PDF. */
static enum gz_err fill_upload_field(struct website_filing_package     *p,
                                     const struct pdfs_by_upload_field *all, enum upload_slot field,
                                     struct buf *why)
{
    const char *rest = field == UPLOAD_EVIDENCE ? "证据清单" : slots[field].name;
    for (size_t i = 0; i < UPLOAD_DOCUMENTS_N; i++) {
        const struct pdf_join_list      *s = &all->signed_documents[i];
        struct upload_field_being_filled f = {.package = p,
                                              .field_name = slots[field].name,
                                              .file_stem = upload_slot_documents[i].title};
        if (upload_slot_documents[i].slot != field || s->n == 0) continue;
        for (size_t k = 0; k < s->n; k++) TRY(add_pdf_to_upload_field(&f, buf_bytes(&s->pdfs[k])));
        if (field == UPLOAD_EVIDENCE && strcmp(rest, f.file_stem) == 0) rest = "证据清单附件";
    }
    return add_merged_pdfs_to_field(p, &all->by_field[field], field, rest, why);
}

/* Adds the exhibits to the website's upload field for evidence, after the generated documents,
 * within the number of files that the field still accepts. */
static enum gz_err add_exhibits_to_package(struct website_filing_package *p,
                                           const struct pdf_join_list *exhibits, struct buf *why)
{
    struct upload_field_being_filled f = {.package = p,
                                          .field_name = slots[UPLOAD_EVIDENCE].name,
                                          .file_stem = slots[UPLOAD_EVIDENCE].name};
    const struct website_file_limits room = {slots[UPLOAD_EVIDENCE].files -
                                                 count_upload_field_files(p, UPLOAD_EVIDENCE),
                                             slots[UPLOAD_EVIDENCE].size};
    return website_exhibits_pack(exhibits, room, add_suffixed_pdf_to_upload_field, &f, why);
}

/* Sets the form field 材料 (materials) to the file names for each upload field: {"起诉状":
 * ["起诉状.pdf"], …}. */
static enum gz_err list_file_names_in_form(struct website_filing_package *p)
{
    json_t *files = json_object();
    TRY(json_put(p->form_values, "材料", files));
    for (size_t i = 0; i < p->n; i++) {
        const struct website_upload_file *one = &p->files[i];
        if (json_object_get(files, one->upload_field) == NULL)
            json_object_set_new(files, one->upload_field, json_array());
        json_array_append_new(json_object_get(files, one->upload_field), json_string(one->name));
    }
    return GZ_OK;
}

enum gz_err website_filing_package_build(const struct litigation_context *l, struct parsed_suit *s,
                                         const struct suit             *stored,
                                         struct website_filing_package *out, struct buf *why)
{
    DEFER(website_filing_package_fini) struct website_filing_package p = {0};
    DEFER(pdfs_by_upload_field_fini) struct pdfs_by_upload_field     all = {0};
    const struct suit_facts                                         *f = parsed_suit_get_facts(s);
    const struct suit_exhibit                                       *e = f->evidence.first;
    TRY(website_form_values_make(s, &p.form_values, why));
    TRY(suit_for_each_sealed_or_plain_pdf(l, stored, sort_document_into_upload_field, &all));
    for (size_t i = 0; i < f->evidence.n; i++) TRY(add_exhibit_as_pdf(l, &e[i], &all, why));
    for (enum upload_slot i = 0; i < UPLOAD_SLOTS_N; i++) TRY(fill_upload_field(&p, &all, i, why));
    TRY(add_exhibits_to_package(&p, &all.exhibits, why));
    TRY(list_file_names_in_form(&p));
    TRY(buf_add(&p.contract_no, f->contract->no));
    *out = p;
    p = (struct website_filing_package){0};
    return GZ_OK;
}

#include "app/litigation/draft/scan_binding.h"

#include <string.h>

#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/loan/loan_paper.h"
#include "app/loan/verify_evidence.h"
#include "base/content_type.h"
#include "document/pdf_annotation.h"
#include "document/pdf_join_and_split.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "document/signature/pdf_signature.h"
#include "host/turn.h"
#include "litigation/exhibit_source_citation.h"
#include "vault/vault.h"

enum { PAGE_FRAME_SIZE = 4096 }; /* what a page adds to its picture, generously */

/* Binding needs several times the scans' size in memory, and drafts are made in parallel. */
static pthread_mutex_t turn = PTHREAD_MUTEX_INITIALIZER;

struct binding {
    const struct litigation_context *l;
    const struct loan_facts         *f;
    struct suit_evidence_list       *list;
    uint64_t                         bytes_max;
    const struct voucher_record     *scans[CITATION_IDS_MAX];
    size_t                           n;
};

enum gz_err scan_binding_make_pages(struct bytes file, struct buf *pdf, size_t *pages)
{
    *pages = 1;
    if (!content_is_pdf(file)) return pdf_from_image(file, pdf);
    return pdf_annotation_picture_pages(file, pdf_tool_render_jpeg_with_short_timeout, pdf, pages);
}

/* Returns NULL unless the item is an unsigned scan. */
static const struct voucher_record *find_bindable_scan(const struct loan_facts         *f,
                                                       const struct suit_evidence_item *item)
{
    const struct voucher_record *r = loan_record_by_evidence_number(f, item->id);
    if (r == NULL || r->is_planned || !bytes_eq(r->kind, BYTES_LIT(LOAN_PAPER_KIND))) return NULL;
    const struct bytes signature = voucher_recorded(r, BYTES_LIT("signature.result"));
    const bool         is_unsigned =
        signature.n == 0 || bytes_eq(signature, bytes_str(pdf_signature_word(PDF_SIGNATURE_NONE)));
    return is_unsigned ? r : NULL;
}

static bool are_of_one_paper(const struct suit_evidence_item *a, const struct suit_evidence_item *b)
{
    return strcmp(a->kind, b->kind) == 0 && bytes_eq(a->subject, b->subject) &&
           (a->annex_kind == NULL) == (b->annex_kind == NULL);
}

/* Collects the scans from item `first` on that fit into one file. */
static enum gz_err collect_scans(struct binding *b, size_t first)
{
    const struct suit_evidence_item *items = b->list->list;
    uint64_t                         total = 0, size;
    for (b->n = 0; first + b->n < b->list->n && b->n < COUNT_OF(b->scans); b->n++) {
        const struct suit_evidence_item *item = &items[first + b->n];
        b->scans[b->n] = find_bindable_scan(b->f, item);
        if (b->scans[b->n] == NULL || !are_of_one_paper(&items[first], item)) break;
        TRY(evidence_file_size(b->l->db, (struct evidence_file){item->id, 1}, &size));
        total += size + PAGE_FRAME_SIZE;
        if (total > b->bytes_max) break;
    }
    return GZ_OK;
}

/* Each scan is verified first, because the bound file would hide an alteration. */
static enum gz_err bind_into_pdf(const struct binding *b, struct buf *out)
{
    DEFER(pdf_join_list_fini) struct pdf_join_list parts = {0};
    TURN_TAKE(turn);
    for (size_t i = 0; i < b->n; i++) {
        DEFER(buf_fini) struct buf original = {0}, certificate = {0};
        const struct evidence_file file = {b->scans[i]->id, 1};
        struct buf                *pdf;
        size_t                     pages;
        TRY(evidence_read_first_file(b->l->bank, b->l->db, file.record_id, &original));
        TRY(evidence_issue_court_certificate(b->l->bank, b->l->db, file, buf_bytes(&original),
                                             &certificate));
        TRY(pdf_join_list_add_empty_buffer(&parts, &pdf));
        TRY(scan_binding_make_pages(buf_bytes(&original), pdf, &pages));
    }
    TRY(pdf_join_list_merge(&parts, out));
    return out->n > b->bytes_max ? GZ_LIMIT : GZ_OK;
}

static const struct voucher_record *find_earlier_binding(const struct loan_facts *f,
                                                         struct bytes             citation)
{
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++)
        if (loan_paper_is_binding(r) && !r->is_unpublished &&
            bytes_eq(voucher_recorded(r, BYTES_LIT("records")), citation))
            return r;
    return NULL;
}

/* Makes the item stand for all collected scans. If that fails, it stays as it is. */
static enum gz_err bind_item(const struct binding *b, struct suit_evidence_item *item)
{
    DEFER(buf_fini) struct buf citation = {0}, pdf = {0};
    struct generated_exhibit  *e;
    size_t                     cited_n;
    TRY(write_citation_of_records(b->f, b->scans, b->n, &citation, &cited_n));
    const struct voucher_record *earlier = find_earlier_binding(b->f, buf_bytes(&citation));
    if (earlier != NULL) {
        item->id = earlier->id;
        return GZ_OK;
    }
    TRY(bind_into_pdf(b, &pdf));
    TRY(suit_evidence_list_start_exhibit(b->list, b->f, LOAN_PAPER_BINDING, b->scans, b->n, &e));
    e->pdf = pdf;
    pdf = (struct buf){0};
    item->exhibit = e;
    return GZ_OK;
}

enum gz_err scan_binding_apply(const struct litigation_context *l, const struct loan_facts *f,
                               uint64_t bytes_max, struct suit_evidence_list *list)
{
    struct binding b = {.l = l,
                        .f = f,
                        .list = list,
                        .bytes_max = bytes_max < VAULT_PLAIN_MAX ? bytes_max : VAULT_PLAIN_MAX};
    size_t         kept = 0;
    for (size_t i = 0; i < list->n;) {
        TRY(collect_scans(&b, i));
        const enum gz_err e = b.n > 1 ? bind_item(&b, &list->list[i]) : GZ_MISSING;
        if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
        /* Scans that cannot be bound stay side by side. Verifying them reports any damage. */
        const size_t taken = b.n > 1 ? b.n : 1, left = e == GZ_OK ? 1 : taken;
        memmove(&list->list[kept], &list->list[i], left * sizeof *list->list);
        kept += left;
        i += taken;
    }
    list->n = kept;
    return GZ_OK;
}

bool scan_binding_contains(const struct loan_facts *f, struct bytes binding, struct bytes scan)
{
    const struct voucher_record *bound = loan_record_by_evidence_number(f, binding);
    const struct voucher_record *r = loan_record_by_evidence_number(f, scan);
    if (r == NULL || !loan_paper_is_binding(bound)) return false;
    const struct cited_record cited = {scan, r->matter_id == bound->matter_id ? r->entry_seq : 0};
    return exhibit_citation_includes_record(voucher_recorded(bound, BYTES_LIT("records")), cited);
}

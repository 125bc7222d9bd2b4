#include "app/litigation/filing/pack_exhibits_for_website.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/draft/scan_binding.h"
#include "base/refusal.h"
#include "document/pdf_archive.h"
#include "document/signature/pdf_signature_find.h"

enum { NAME_SIZE = 40, MB = 1024 * 1024 };

enum packed_exhibit_file_kind { FILE_MERGED_EXHIBITS, FILE_SIGNED_EXHIBIT, FILE_WITH_ORIGINALS };
static const char *const notes[] = {[FILE_MERGED_EXHIBITS] = "",
                                    [FILE_SIGNED_EXHIBIT] = "-签名原件",
                                    [FILE_WITH_ORIGINALS] = "-附件内有签名原件"};

struct exhibit_packer {
    const struct pdf_join_list *exhibits;
    size_t                      size_max;
    struct pdf_join_list        packed_files;
    struct buf                  file_kinds; /* one enum packed_exhibit_file_kind byte per file */
};

static void exhibit_packer_fini(struct exhibit_packer *p)
{
    pdf_join_list_fini(&p->packed_files);
    buf_fini(&p->file_kinds);
}

/* Returns true if the PDF is or may be signed. A false positive is harmless: the file is only left
 * unchanged. */
static bool is_pdf_signed(const struct buf *pdf)
{
    struct pdf_signature_search search = {.pdf = buf_bytes(pdf)};
    struct pdf_signature_place  place;
    return pdf_signature_next(&search, &place) != GZ_MISSING;
}

static enum gz_err add_packed_file(struct exhibit_packer *p, enum packed_exhibit_file_kind kind,
                                   struct bytes pdf)
{
    struct buf *file;
    if (pdf.n > p->size_max) return GZ_LIMIT;
    TRY(pdf_join_list_add_empty_buffer(&p->packed_files, &file));
    TRY(buf_add(file, pdf));
    return buf_add_byte(&p->file_kinds, (uint8_t)kind);
}

static enum gz_err add_split_pdf_part(void *ctx, struct bytes pdf)
{
    return add_packed_file(ctx, FILE_MERGED_EXHIBITS, pdf);
}

/* Attaches the signed exhibits in [from, until) to the merged PDF, and writes the result to `out`.
 * If none is signed, `out` stays empty. */
static enum gz_err attach_signed_originals(const struct exhibit_packer *p, size_t from,
                                           size_t until, struct bytes merged_pdf, struct buf *out)
{
    struct pdf_attachment *list = calloc(until - from, sizeof *list);
    char (*names)[NAME_SIZE] = calloc(until - from, sizeof *names);
    enum gz_err e = list == NULL || names == NULL ? GZ_MEMORY : GZ_OK;
    size_t      n = 0;
    for (size_t i = from; e == GZ_OK && i < until; i++) {
        if (!is_pdf_signed(&p->exhibits->pdfs[i])) continue;
        (void)snprintf(names[n], NAME_SIZE, "exhibit-%05zu.pdf", i + 1);
        list[n] = (struct pdf_attachment){names[n], "application/pdf", "带电子签名的证据原件",
                                          buf_bytes(&p->exhibits->pdfs[i]), 0};
        n++;
    }
    if (e == GZ_OK && n > 0) e = pdf_attach(merged_pdf, list, n, out);
    free(list);
    free(names);
    return e;
}

static enum gz_err add_merged_exhibit_range(struct exhibit_packer *p, size_t from, size_t until)
{
    DEFER(buf_fini) struct buf joined = {0}, whole = {0};
    if (from == until) return GZ_OK;
    DEFER(pdf_join_list_fini) struct pdf_join_list some = {0};
    for (size_t i = from; i < until; i++) {
        struct buf *pages;
        size_t      pages_n;
        TRY(pdf_join_list_add_empty_buffer(&some, &pages));
        TRY(scan_binding_make_pages(buf_bytes(&p->exhibits->pdfs[i]), pages, &pages_n));
    }
    TRY(pdf_join_list_merge(&some, &joined));
    TRY(attach_signed_originals(p, from, until, buf_bytes(&joined), &whole));
    if (whole.n > 0) return add_packed_file(p, FILE_WITH_ORIGINALS, buf_bytes(&whole));
    return pdf_split(buf_bytes(&joined), p->size_max, add_split_pdf_part, p);
}

/* Packs the exhibits into files. Each of the first `separate_count` signed exhibits becomes a
 * separate file, and the exhibits between and after them are merged. */
static enum gz_err pack_exhibits(struct exhibit_packer *p, size_t separate_count)
{
    size_t from = 0;
    for (size_t i = 0; i < p->exhibits->n && separate_count > 0; i++) {
        if (!is_pdf_signed(&p->exhibits->pdfs[i])) continue;
        TRY(add_merged_exhibit_range(p, from, i));
        TRY(add_packed_file(p, FILE_SIGNED_EXHIBIT, buf_bytes(&p->exhibits->pdfs[i])));
        from = i + 1;
        separate_count--;
    }
    return add_merged_exhibit_range(p, from, p->exhibits->n);
}

static enum gz_err count_signed_exhibits(const struct pdf_join_list *exhibits, size_t size_max,
                                         size_t *n, struct buf *why)
{
    for (size_t i = 0; i < exhibits->n; i++) {
        if (!is_pdf_signed(&exhibits->pdfs[i])) continue;
        ++*n;
        if (exhibits->pdfs[i].n <= size_max) continue;
        return refusef(why, GZ_CONFLICT,
                       "证据 %zu 带有电子签名，超过网站 %zu MB 的上限，拆分将使签名失效："
                       "请到立案窗口提交",
                       i + 1, size_max / MB);
    }
    return GZ_OK;
}

enum gz_err website_exhibits_pack(const struct pdf_join_list *exhibits,
                                  struct website_file_limits limits, website_file_visitor visit,
                                  void *ctx, struct buf *why)
{
    size_t signed_n = 0;
    TRY(count_signed_exhibits(exhibits, limits.max_file_size, &signed_n, why));
    for (size_t alone = (signed_n < limits.max_files ? signed_n : limits.max_files) + 1;
         alone-- > 0;) {
        DEFER(exhibit_packer_fini) struct exhibit_packer p = {.exhibits = exhibits,
                                                              .size_max = limits.max_file_size};
        const enum gz_err                                e = pack_exhibits(&p, alone);
        /* Give up if a PDF is damaged or too large, because merging more exhibits cannot fix
         * that. */
        if (e == GZ_MALFORMED || e == GZ_LIMIT) break;
        TRY(e);
        if (p.packed_files.n > limits.max_files) continue;
        for (size_t i = 0; i < p.packed_files.n; i++)
            TRY(visit(ctx, notes[p.file_kinds.p[i]], buf_bytes(&p.packed_files.pdfs[i])));
        return GZ_OK;
    }
    return refuse(why, GZ_CONFLICT,
                  "证据材料过大，或含有加密的 PDF，网站不予接收：请到立案窗口提交");
}

/* Signed exhibits reach a site byte for byte, however few files it takes; or it is told that they
 * cannot. */
#include "app/litigation/filing/pack_exhibits_for_website.h"

#include <qpdf/qpdf-c.h>
#include <stdio.h>
#include <stdlib.h>

#include "check.h"
#include "document/pdf_page_count.h"
#include "document/pdf_surface.h"
#include "document/recognition/poppler_pdf_tools.h"

enum { MB = 1024 * 1024 };

/* A page for each letter. An `s` has a signature's dictionary behind it, as an update adds it. */
static void make_exhibits(const char *kinds, struct pdf_join_list *out)
{
    for (int i = 0; kinds[i] != 0; i++) {
        struct buf *pdf;
        assert_ok(pdf_join_list_add_empty_buffer(out, &pdf));
        cairo_surface_t *page = pdf_surface_new(pdf, 100 + i, 100);
        cairo_surface_show_page(page);
        assert_ok(pdf_surface_end(page, GZ_OK));
        if (kinds[i] == 's')
            assert_ok(buf_add_str(
                pdf, "99 0 obj\n<< /Type /Sig /ByteRange [0 9 13 9] /Contents <00> >>\nendobj\n"));
    }
}

struct received {
    struct pdf_join_list files;
    struct buf           notes;
};

static void received_fini(struct received *r)
{
    pdf_join_list_fini(&r->files);
    buf_fini(&r->notes);
}

static enum gz_err receive_file(void *ctx, const char *note, struct bytes pdf)
{
    struct received *r = ctx;
    struct buf      *file;
    TRY(pdf_join_list_add_empty_buffer(&r->files, &file));
    TRY(buf_add(file, pdf));
    return buf_addf(&r->notes, "%s;", note);
}

static bool is_attached(const struct buf *file, const struct buf *original)
{
    qpdf_data q = qpdf_init();
    bool      is_there = false;
    qpdf_set_suppress_warnings(q, QPDF_TRUE);
    qpdf_read_memory(q, "file", (const char *)file->p, file->n, NULL);
    const qpdf_oh list = qpdf_oh_get_key(q, qpdf_get_root(q), "/AF");
    for (int i = 0; qpdf_oh_is_array(q, list) && i < qpdf_oh_get_array_n_items(q, list); i++) {
        const qpdf_oh  streams = qpdf_oh_get_key(q, qpdf_oh_get_array_item(q, list, i), "/EF");
        unsigned char *data = NULL;
        size_t         n = 0;
        qpdf_oh_get_stream_data(q, qpdf_oh_get_key(q, streams, "/F"), qpdf_dl_all, NULL, &data, &n);
        is_there |= bytes_eq((struct bytes){data, n}, buf_bytes(original));
        free(data);
    }
    qpdf_cleanup(&q);
    return is_there;
}

static bool has_arrived(const struct pdf_join_list *files, const struct buf *original)
{
    for (size_t i = 0; i < files->n; i++)
        if (bytes_eq(buf_bytes(&files->pdfs[i]), buf_bytes(original)) ||
            is_attached(&files->pdfs[i], original))
            return true;
    return false;
}

static void check_packing(const char *kinds, size_t files_max, const char *notes)
{
    DEFER(pdf_join_list_fini) struct pdf_join_list exhibits = {0};
    DEFER(received_fini) struct received           got = {0};
    DEFER(buf_fini) struct buf                     why = {0};
    size_t                                         all_pages = 0, pages = 0;
    make_exhibits(kinds, &exhibits);
    assert_ok(website_exhibits_pack(&exhibits, (struct website_file_limits){files_max, MB},
                                    receive_file, &got, &why));
    assert(bytes_eq(buf_bytes(&got.notes), bytes_str(notes)));
    for (size_t i = 0; i < exhibits.n; i++)
        assert(kinds[i] != 's' || has_arrived(&got.files, &exhibits.pdfs[i]));
    for (size_t i = 0; i < got.files.n; i++, all_pages += pages)
        assert_ok(pdf_count_pages(buf_bytes(&got.files.pdfs[i]), &pages));
    assert(all_pages == exhibits.n);
}

static void check_refusal(const char *kinds, struct website_file_limits room, const char *said)
{
    DEFER(pdf_join_list_fini) struct pdf_join_list exhibits = {0};
    DEFER(received_fini) struct received           got = {0};
    DEFER(buf_fini) struct buf                     why = {0};
    make_exhibits(kinds, &exhibits);
    assert(website_exhibits_pack(&exhibits, room, receive_file, &got, &why) == GZ_CONFLICT);
    assert(got.files.n == 0 && bytes_starts(buf_bytes(&why), bytes_str(said)));
}

static bool shows_ink(const struct buf *pdf)
{
    DEFER(picture_fini) struct picture page = {0};
    assert_ok(pdf_tool_render_at_size(buf_bytes(pdf), 0, 200, &page));
    for (size_t i = 0; i < (size_t)page.width * (size_t)page.height; i++)
        if (page.pixels[i] >> 24 < 100) return true;
    return false;
}

/* Only the document's own form says how to draw this value. */
static void check_value_without_appearance(void)
{
    static const char form[] =
        "%PDF-1.7\n1 0 obj << /Type /Catalog /Pages 2 0 R /AcroForm << /Fields [4 0 R] "
        "/DA (/Own 90 Tf 0 g) /DR << /Font << /Own << /Type /Font /Subtype /Type1 "
        "/BaseFont /Helvetica >> >> >> >> >> endobj\n"
        "2 0 obj << /Type /Pages /Kids [3 0 R] /Count 1 >> endobj\n"
        "3 0 obj << /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Annots [4 0 R] >> endobj\n"
        "4 0 obj << /Subtype /Widget /FT /Tx /T (sum) /V (888888) /F 4 "
        "/Rect [100 300 500 420] >> endobj\ntrailer << /Root 1 0 R /Size 5 >>\n%%EOF\n";
    DEFER(pdf_join_list_fini) struct pdf_join_list exhibits = {0};
    DEFER(received_fini) struct received           got = {0};
    DEFER(buf_fini) struct buf                     why = {0};
    assert_ok(pdf_join_list_add_copy(&exhibits, bytes_str(form)));
    make_exhibits("p", &exhibits);
    assert(shows_ink(&exhibits.pdfs[0]));
    assert_ok(website_exhibits_pack(&exhibits, (struct website_file_limits){1, MB}, receive_file,
                                    &got, &why));
    assert(shows_ink(&got.files.pdfs[0]));
}

int main(void)
{
    check_packing("", 5, "");
    check_packing("ppp", 5, ";");
    check_packing("ppspps", 5, ";-签名原件;;-签名原件;");
    check_packing("psspsps", 4, ";-签名原件;-签名原件;-附件内有签名原件;");
    check_packing("psp", 1, "-附件内有签名原件;");
    check_refusal("ps", (struct website_file_limits){5, 100}, "证据 2 带有电子签名");
    check_refusal("pp", (struct website_file_limits){0, MB}, "证据材料过大");
    check_value_without_appearance();
    return 0;
}

#include "document/recognition/multi_page_ocr.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>

#include "base/text.h"
#include "document/recognition/poppler_pdf_tools.h"

void scanned_pages_fini(struct ocr_scanned_file *p)
{
    for (unsigned i = 0; i < p->pages_n; i++) page_ocr_text_fini(&p->pages[i]);
    free(p->pages);
    *p = (struct ocr_scanned_file){0};
}

enum gz_err render_scanned_page(struct bytes file, const struct image_header *h, unsigned page,
                                struct picture *out)
{
    return h->format == IMAGE_PDF ? pdf_tool_render_page(file, page, out)
                                  : picture_decode(file, h, page, out);
}

/* --- Using a PDF's embedded text instead of OCR ----------------------------------------------- */

enum { SAMPLES = 3, SAMPLE_MIN = 12, ALIKE_PERCENT = 70 };

/* Returns how much of `a` occurs in `b` in the same order, as a percentage of the longer text. */
static unsigned text_similarity_percent(struct bytes a, struct bytes b)
{
    size_t same = 0, from = 0, n = a.n > b.n ? a.n : b.n;
    for (size_t i = 0; i < a.n;) {
        size_t next = i;
        (void)text_next_rune(a, &next);
        const struct bytes rest = bytes_slice(b, from, b.n);
        const uint8_t     *at = memmem(rest.p, rest.n, a.p + i, next - i);
        if (at != NULL && (size_t)(at - rest.p) <= SAMPLE_MIN) {
            same += next - i;
            from = (size_t)(at - b.p) + next - i;
        }
        i = next;
    }
    return n == 0 ? 0 : (unsigned)(100 * same / n);
}

/* Checks whether the text embedded in a PDF page matches the page's image, by running OCR on a few
 * of the longest lines. The two can differ through a poor scanner or on purpose, and only the
 * visible text counts. */
static enum gz_err does_embedded_text_match_page_image(const struct ocr_models    *r,
                                                       const struct picture       *p,
                                                       const struct page_ocr_text *t, bool *out)
{
    unsigned alike = 0, n = 0;
    for (size_t i = 0; i < SAMPLES && i < t->n; i++) {
        const struct ocr_text_line *longest = NULL;
        for (size_t k = t->n * i / SAMPLES; k < t->n * (i + 1) / SAMPLES; k++) {
            if (longest == NULL || t->lines[k].text.n > longest->text.n) longest = &t->lines[k];
        }
        if (longest == NULL || longest->text.n < SAMPLE_MIN) continue;
        DEFER(text_line_fini) struct ocr_text_line seen = {.place = longest->place};
        TRY(line_read_with_fast_model(r, p, &seen));
        alike += text_similarity_percent(buf_bytes(&longest->text), buf_bytes(&seen.text)) >=
                 ALIKE_PERCENT;
        n++;
    }
    *out = n > 0 && alike == n;
    return GZ_OK;
}

static enum gz_err read_embedded_text(const struct ocr_models *r, struct bytes file, unsigned page,
                                      const struct picture *p, struct page_ocr_text *out,
                                      bool *is_good)
{
    DEFER(page_ocr_text_fini) struct page_ocr_text t = {0};
    *is_good = false;
    const enum gz_err e = pdf_tool_extract_page_lines(file, page, p, &t);
    /* If the PDF's embedded text cannot be extracted, the page is read by OCR instead. */
    if (e == GZ_MALFORMED || e == GZ_LIMIT) return GZ_OK;
    TRY(e);
    TRY(does_embedded_text_match_page_image(r, p, &t, is_good));
    if (!*is_good) return GZ_OK;
    for (size_t i = 0; i < t.n; i++)
        TRY(line_image_cut_from_page(p, &t.lines[i].place, &t.lines[i].strip));
    for (size_t i = 0; i < t.n; i++)
        t.lines[i].rules = find_ruled_lines_around_text(p, &t.lines[i].place);
    TRY(page_text_sort_lines(&t));
    *out = t;
    t = (struct page_ocr_text){0};
    return GZ_OK;
}

/* --- Running OCR on several pages in parallel ------------------------------------------------- */

struct parallel_ocr_job {
    enum gz_err (*read)(struct parallel_ocr_job *w, unsigned page);
    const struct ocr_models   *reader;
    struct bytes               file;
    const struct image_header *header;
    struct ocr_scanned_file   *paper;
    atomic_uint                next;   /* The next page to process. */
    atomic_int                 error;  /* The first error, which stops the other threads. */
    atomic_size_t              read_n; /* The number of lines reread. */
};

static enum gz_err read_text_of_scanned_page(struct parallel_ocr_job *w, unsigned page)
{
    DEFER(picture_fini) struct picture p = {0};
    bool                               is_good = false;
    TRY(render_scanned_page(w->file, w->header, page, &p));
    if (w->header->format == IMAGE_PDF)
        TRY(read_embedded_text(w->reader, w->file, page, &p, &w->paper->pages[page], &is_good));
    if (is_good) return GZ_OK;
    /* The Exif orientation can be wrong if the camera pointed straight down, so page_run_ocr may
     * rotate the page again according to its text. */
    const unsigned        quarters = picture_exif_quarter_turns(w->file, w->header);
    struct page_ocr_text *text = &w->paper->pages[page];
    TRY(picture_rotate(&p, quarters));
    TRY(page_run_ocr(w->reader, &p, text));
    text->rotation = (text->rotation + 90 * quarters) % 360;
    return GZ_OK;
}

static enum gz_err reread_field_lines_of_page(struct parallel_ocr_job *w, unsigned page)
{
    size_t n = 0;
    TRY(page_reread_lines_used_by_fields(w->reader, &w->paper->pages[page], &n));
    (void)atomic_fetch_add(&w->read_n, n);
    return GZ_OK;
}

static void *run_ocr_worker_thread(void *ctx)
{
    struct parallel_ocr_job *w = ctx;
    while (atomic_load(&w->error) == GZ_OK) {
        const unsigned page = atomic_fetch_add(&w->next, 1);
        if (page >= w->paper->pages_n) break;
        int               none = GZ_OK;
        const enum gz_err e = w->read(w, page);
        if (e != GZ_OK) (void)atomic_compare_exchange_strong(&w->error, &none, (int)e);
    }
    return NULL;
}

static enum gz_err read_pages_in_parallel(struct parallel_ocr_job *w, unsigned threads)
{
    enum { THREADS_MAX = 64 };
    pthread_t others[THREADS_MAX];
    unsigned  n = 0;
    while (n + 1 < threads && n + 1 < w->paper->pages_n && n < THREADS_MAX &&
           pthread_create(&others[n], NULL, run_ocr_worker_thread, w) == 0)
        n++;
    (void)run_ocr_worker_thread(w);
    while (n > 0) (void)pthread_join(others[--n], NULL);
    return (enum gz_err)atomic_load(&w->error);
}

static enum gz_err explain_pdf_error(enum gz_err e, struct buf *why)
{
    if (e == GZ_LIMIT)
        (void)buf_add_str(why, "该 PDF 过于复杂，无法在一分钟内处理完毕：请将其另存为图片");
    if (e == GZ_BUSY) (void)buf_add_str(why, "机器繁忙，PDF 未处理完毕：稍后将自动重试");
    if (e == GZ_IO)
        (void)buf_add_str(why, "处理 PDF 的程序无法运行，或缺少显示中文所需的数据："
                               "请检查是否已安装 Debian 软件包 poppler-utils 和 poppler-data");
    return e;
}

static enum gz_err read_header_and_count_pages(struct bytes file, struct image_header *h,
                                               struct buf *why)
{
    enum gz_err e = image_header_read(file, h);
    if (e == GZ_LIMIT)
        (void)buf_addf(
            why,
            "图片过大：每页最长边不超过 %d 像素，总共不超过 %d 万像素。请用较低的分辨率重新扫描",
            IMAGE_SIDE_MAX, IMAGE_PIXELS_MAX / 10000);
    if (e == GZ_OK && h->format == IMAGE_PDF)
        e = explain_pdf_error(pdf_tool_count_pages(file, &h->pages), why);
    if (e == GZ_MALFORMED)
        (void)buf_add_str(why,
                          "不是可以识别的文件，或已损坏、已加密：请用 JPEG、PNG、TIFF、BMP 或 PDF");
    return e;
}

enum gz_err scanned_pages_run_ocr(const struct ocr_models *r, struct bytes file, unsigned threads,
                                  struct ocr_scanned_file *out, struct buf *why)
{
    struct image_header                               h;
    DEFER(scanned_pages_fini) struct ocr_scanned_file p = {0};
    TRY(read_header_and_count_pages(file, &h, why));
    const unsigned n = h.pages > IMAGE_PAGES_MAX ? IMAGE_PAGES_MAX : h.pages;
    p.pages = calloc(n, sizeof *p.pages);
    if (p.pages == NULL) return GZ_MEMORY;
    p.pages_n = n, p.unread_pages_n = h.pages - n;
    struct parallel_ocr_job w = {
        .read = read_text_of_scanned_page, .reader = r, .file = file, .header = &h, .paper = &p};
    enum gz_err e = read_pages_in_parallel(&w, threads);
    if (h.format == IMAGE_PDF) e = explain_pdf_error(e, why);
    if (e == GZ_MALFORMED) (void)buf_add_str(why, "文件已损坏，无法读取其中的图像");
    if (e == GZ_MEMORY)
        (void)buf_add_str(why, "内存不足：大尺寸图片需要 1 GB，请释放内存后重新识别");
    TRY(e);
    *out = p;
    p = (struct ocr_scanned_file){0};
    return GZ_OK;
}

enum gz_err reread_lines_used_by_fields(const struct ocr_models *r, unsigned threads,
                                        struct ocr_scanned_file *p, size_t *n)
{
    struct parallel_ocr_job w = {.read = reread_field_lines_of_page, .reader = r, .paper = p};
    TRY(read_pages_in_parallel(&w, threads));
    *n = atomic_load(&w.read_n);
    return GZ_OK;
}

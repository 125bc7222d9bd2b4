#include "app/decision_paper.h"

#include <ctype.h>

#include "app/check_upload_can_be_opened.h"
#include "app/scanned_decision.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "intake/pdf_end.h"

enum { STAMP_SIZE_MAX = 200 }; /* the bytes of text that a scanner or a seal puts on a page */

void decision_paper_fini(struct decision_paper *paper)
{
    wiped_buf_fini(&paper->text);
}

static bool was_transferred_as_text(struct bytes pdf)
{
    struct original_reader reader;
    original_reader_init(&reader, &(struct original_source){.size = pdf.n, .whole = pdf});
    return pdf_end_check(&reader) == CELL_FILE_AS_TEXT;
}

enum gz_err decision_paper_check_opens(struct bytes file, struct buf *why)
{
    if (content_type_of(file)[0] == 0)
        return refuse(why, GZ_MALFORMED, "不是 PDF 或图片：请另存为 PDF 后上传");
    if (!content_is_pdf(file)) return uploaded_file_check_can_be_opened(file, why);
    if (was_transferred_as_text(file))
        return refuse(why, GZ_MALFORMED, "文件在传输中已损坏：请重新导出后上传");
    return uploaded_pdf_check_can_be_opened(file, why);
}

static enum gz_err extract_text(struct bytes pdf, struct buf *text, struct buf *why)
{
    const enum gz_err e = pdf_tool_extract_plain_text(pdf, text);
    if (e == GZ_OK) return GZ_OK;
    if (e == GZ_MALFORMED || e == GZ_LIMIT)
        return refuse(why, GZ_MALFORMED, "文件已损坏或内容过于复杂，无法读取：请重新导出后上传");
    return refuse(why, GZ_BUSY,
                  "暂时无法读取 PDF：请稍后重试；仍然失败的，"
                  "请管理员检查是否已安装 poppler-utils 和 poppler-data");
}

/* An image's dictionary is never compressed. Names such as /ImageB only list capabilities. */
static bool has_image(struct bytes pdf)
{
    const struct bytes name = BYTES_LIT("/Image");
    for (const uint8_t *at; (at = memmem(pdf.p, pdf.n, name.p, name.n)) != NULL;) {
        pdf = bytes_slice(pdf, (size_t)(at - pdf.p) + name.n, pdf.n);
        if (pdf.n > 0 && !isalnum(pdf.p[0])) return true;
    }
    return false;
}

static bool is_scan(struct bytes file, const struct decision_paper *paper)
{
    size_t pages = 0;
    if (!content_is_pdf(file)) return true;
    for (size_t i = 0; i < paper->text.n; i++) pages += paper->text.p[i] == '\f';
    return paper->heading.title == TITLE_OTHER && paper->text.n <= pages * STAMP_SIZE_MAX &&
           has_image(file);
}

static enum gz_err recognise_text(struct bytes scan, struct decision_paper *out, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const enum gz_err                e = scanned_decision_read(scan, &text);
    if (e == GZ_BUSY) return refuse(why, GZ_BUSY, "系统繁忙，未能识别扫描件：请稍后重试");
    TRY(e);
    if (!text_says_something(buf_bytes(&text))) return GZ_OK;
    wiped_buf_fini(&out->text);
    out->is_recognised = true;
    out->heading = judgment_heading_read(buf_bytes(&text));
    return buf_add(&out->text, buf_bytes(&text));
}

enum gz_err decision_paper_read_without_ocr(struct bytes file, struct decision_paper *out,
                                            struct buf *why)
{
    const struct hash sm3 = hash_of(SUITE_GM, file);
    text_to_hex(BYTES_OF(sm3.b), out->sm3);
    TRY(decision_paper_check_opens(file, why));
    if (content_is_pdf(file)) TRY(extract_text(file, &out->text, why));
    out->heading = judgment_heading_read(buf_bytes(&out->text));
    return GZ_OK;
}

enum gz_err decision_paper_read(struct bytes file, struct decision_paper *out, struct buf *why)
{
    TRY(decision_paper_read_without_ocr(file, out, why));
    if (is_scan(file, out)) TRY(recognise_text(file, out, why));
    if (!text_says_something(buf_bytes(&out->text))) out->text.n = 0;
    return GZ_OK;
}

enum gz_err decision_paper_check(struct decision_paper       *paper,
                                 const struct expected_paper *expected, struct buf *why)
{
    return expected_paper_check(expected, &paper->heading, paper->is_recognised,
                                &paper->needs_reason, why);
}

enum gz_err decision_paper_open(struct bytes file, const struct expected_paper *expected,
                                struct decision_paper *out, struct buf *why)
{
    TRY(decision_paper_read(file, out, why));
    return decision_paper_check(out, expected, why);
}

enum gz_err decision_paper_appeal_result(const struct decision_paper *paper,
                                         enum docket_entry_outcome   *says)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct appeal_paper                 read;
    TRY(appeal_paper_read(buf_bytes(&paper->text), &pool, &read));
    *says = read.says;
    return GZ_OK;
}

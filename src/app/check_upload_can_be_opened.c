#include "app/check_upload_can_be_opened.h"

#include <string.h>

#include "base/content_type.h"
#include "base/refusal.h"
#include "document/image_integrity_check.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "host/host.h"
#include "intake/pdf_end.h"

static const char broken[] = "文件不完整或已损坏，无法打开：请重新下载或导出";
static const char locked[] =
    "该 PDF 需要密码才能打开：请输入密码打开后，另存或打印为不带密码的 PDF";
static const char pageless[] = "该 PDF 已损坏或没有页面：请重新下载或导出";
static const char too_heavy[] = "文件的像素过多或内容过于复杂，无法打开：请降低分辨率后重新保存";

enum gz_err uploaded_pdf_check_can_be_opened(struct bytes pdf, struct buf *why)
{
    struct original_reader reader;
    unsigned               pages;
    original_reader_init(&reader, &(struct original_source){.size = pdf.n, .whole = pdf});
    /* A truncated PDF is refused, because a viewer may open it and silently leave out the missing
     * part. */
    if (pdf_end_check(&reader) == CELL_FILE_CUT) return refuse(why, GZ_MALFORMED, broken);
    const enum gz_err e = pdf_tool_count_pages_with_short_timeout(pdf, &pages);
    switch (e) {
    case GZ_OK: return GZ_OK;
    case GZ_LIMIT: return refuse(why, GZ_MALFORMED, too_heavy);
    /* An encrypted PDF is recognised by "/Encrypt", which stays readable in its trailer. */
    case GZ_MALFORMED:
        return refuse(why, e, memmem(pdf.p, pdf.n, "/Encrypt", 8) ? locked : pageless);
    /* The PDF tool is not installed. Accept the file unchecked, so that the uploader misses no
     * deadline. */
    case GZ_IO:
        log_line(LOG_WARNING, "files", "a PDF was accepted unopened: install poppler-utils");
        return GZ_OK;
    default: return refuse(why, GZ_BUSY, "系统繁忙，未能检查文件：请稍后重新提交");
    }
}

static enum gz_err check_image_opens(struct bytes file, struct buf *why)
{
    const bool        is_png = strcmp(content_type_of(file), "image/png") == 0;
    const enum gz_err e =
        is_png ? image_check_png_integrity(file) : image_check_jpeg_integrity(file);
    if (e != GZ_MALFORMED && e != GZ_LIMIT) return e;
    return refuse(why, GZ_MALFORMED, e == GZ_LIMIT ? too_heavy : broken);
}

enum gz_err uploaded_file_check_can_be_opened(struct bytes file, struct buf *why)
{
    const enum gz_err e = content_is_pdf(file) ? uploaded_pdf_check_can_be_opened(file, why)
                                               : check_image_opens(file, why);
    return e == GZ_MALFORMED ? refuse(why, e, "，也可以改用截图或照片") : e;
}

enum gz_err uploaded_paper_check(struct bytes file, struct buf *why)
{
    if (file.n == 0 || content_type_of(file)[0] == 0) return GZ_OK;
    return content_is_pdf(file) ? uploaded_pdf_check_can_be_opened(file, why)
                                : check_image_opens(file, why);
}

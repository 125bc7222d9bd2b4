#include "app/court/filing/court_paper.h"

#include "app/check_upload_can_be_opened.h"
#include "app/court/filing/decoded_suit.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "intake/pdf_end.h"
#include "litigation/judged/expected_paper.h"

enum { PAPER_MAX = 20 * 1024 * 1024 };

static bool was_transferred_as_text(struct bytes pdf)
{
    struct original_reader reader;
    original_reader_init(&reader, &(struct original_source){.size = pdf.n, .whole = pdf});
    return pdf_end_check(&reader) == CELL_FILE_AS_TEXT;
}

enum gz_err court_paper_read(struct bytes pdf, struct buf *text, struct buf *why)
{
    if (!content_is_pdf(pdf)) return refuse(why, GZ_MALFORMED, "不是 PDF：请另存为 PDF 后上传");
    if (pdf.n > PAPER_MAX)
        return refuse(why, GZ_MALFORMED, "文书超过 20 MB：请降低扫描分辨率后上传");
    if (was_transferred_as_text(pdf))
        return refuse(why, GZ_MALFORMED, "文件在传输中已损坏：请重新导出后上传");
    TRY(uploaded_pdf_check_can_be_opened(pdf, why));
    const enum gz_err e = text == NULL ? GZ_OK : pdf_tool_extract_plain_text(pdf, text);
    if (e == GZ_MALFORMED || e == GZ_LIMIT)
        return refuse(why, GZ_MALFORMED, "文件已损坏或内容过于复杂，无法读取：请重新导出后上传");
    if (e == GZ_OK) return GZ_OK;
    return refuse(why, GZ_BUSY,
                  "暂时无法读取 PDF：请稍后重试；仍然失败的，"
                  "请管理员检查是否已安装 poppler-utils 和 poppler-data");
}

enum gz_err court_paper_check_case(const struct court_staff_context *d,
                                   const struct filing_row *filing, enum docket_entry_code code,
                                   struct bytes text, struct buf *why)
{
    DEFER(filing_row_fini) struct filing_row     parent = {0};
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    const struct judgment_heading                head = judgment_heading_read(text);
    if (head.case_number[0] == 0) return GZ_OK;
    if (filing->parent_filing_id != 0)
        TRY(filing_row_get_by_id(d->db, filing->parent_filing_id, &parent));
    TRY(decoded_suit_init(&c, d, parent.id != 0 ? &parent : filing));
    const char           *names[PARTY_PLACE_MAX];
    struct expected_paper known = {code, RESULT_UNKNOWN, c.status.case_number,
                                   .docket = &c.status.progress.docket, .defendants = names};
    struct judgment_heading numbered = head;
    bool                    needs_reason;
    numbered.is_draft = false;
    POOL_EACH(party, c.filing.parties)
        if (party->role == CASE_DEFENDANT && known.defendants_n < COUNT_OF(names))
            names[known.defendants_n++] = decoded_suit_party_name(&c, party->position);
    return expected_paper_check(&known, &numbered, false, &needs_reason, why);
}

enum gz_err court_paper_check(const struct court_staff_context *d, const struct filing_row *filing,
                              enum docket_entry_code code, struct bytes pdf, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(court_paper_read(pdf, &text, why));
    return court_paper_check_case(d, filing, code, buf_bytes(&text), why);
}

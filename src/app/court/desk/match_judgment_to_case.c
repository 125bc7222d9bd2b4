#include "app/court/desk/match_judgment_to_case.h"

#include "app/court/desk/staff_filing_actions.h"
#include "app/court/desk/judicial_findings.h"
#include "app/court/filing_status.h"
#include "base/beijing.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "host/json_ref.h"
#include "intake/original.h"
#include "litigation/loan_event.h"

#define ENTER_IT_ALONE "或在该案中通过“补录流程节点”登记"

/* Rejects a truncated PDF. The PDF library Poppler would silently repair it, and half a judgment
 * would be accepted. */
static enum gz_err check_pdf_complete(struct bytes pdf, struct buf *why)
{
    struct original checked;
    if (!content_is_pdf(pdf)) return refuse(why, GZ_MALFORMED, "不是 PDF：请另存为 PDF 后上传");
    if (!staff_upload_is_acceptable_pdf(pdf))
        return refuse(why, GZ_MALFORMED, "超过 20 MB 或文件头有误：请重新导出为 PDF 后上传");
    TRY(original_check(BYTES_LIT("judgment.pdf"),
                       &(struct original_source){.size = pdf.n, .whole = pdf}, &checked));
    if (checked.defect != CELL_FILE_CUT && checked.defect != CELL_FILE_AS_TEXT) return GZ_OK;
    return refuse(why, GZ_MALFORMED, "文件已损坏或不完整：请重新导出后上传");
}

static enum gz_err read_pdf_text(struct bytes pdf, struct buf *text, struct buf *why)
{
    const enum gz_err e = pdf_tool_extract_plain_text(pdf, text);
    if (e == GZ_MALFORMED && memmem(pdf.p, pdf.n, "/Encrypt", strlen("/Encrypt")) != NULL)
        return refuse(why, e, "文件已加密：请去除打开密码后上传");
    if (e == GZ_MALFORMED || e == GZ_LIMIT)
        return refuse(why, GZ_MALFORMED, "文件已损坏，无法读取：请重新导出后上传");
    if (e != GZ_OK) return refuse(why, GZ_BUSY, "暂时无法读取 PDF：请稍后重试，" ENTER_IT_ALONE);
    text->n = text_utf8_front(buf_bytes(text));
    if (text_says_something(buf_bytes(text))) return GZ_OK;
    return refuse(why, GZ_MALFORMED, "扫描件无法识别案号：请上传带文字的 PDF，" ENTER_IT_ALONE);
}

enum gz_err uploaded_judgment_read(struct bytes pdf, struct uploaded_judgment_pdf *out,
                                   struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(check_pdf_complete(pdf, why));
    TRY(read_pdf_text(pdf, &text, why));
    const struct hash sm3 = hash_of(SUITE_GM, pdf);
    text_to_hex(BYTES_OF(sm3.b), out->sm3);
    out->heading = judgment_heading_read(buf_bytes(&text));
    if (out->heading.case_number[0] == 0)
        return refuse(why, GZ_MALFORMED, "文首未找到案号：请核对文件，" ENTER_IT_ALONE);
    if (out->heading.is_judgment) return GZ_OK;
    return refuse(why, GZ_MALFORMED, "该文书不是判决书：请核对文件，" ENTER_IT_ALONE);
}

enum gz_err uploaded_judgment_find_case(const struct court_staff_context   *d,
                                        const struct cases_heard_together  *s,
                                        const struct uploaded_judgment_pdf *judgment,
                                        struct decided_suit_context *out, struct buf *why)
{
    for (size_t i = 0; i < s->n; i++) {
        DEFER(json_unref) json_t                    *stored = filing_status_load(&s->suits[i]);
        DEFER(court_status_fini) struct court_status status = {0};
        TRY(stored == NULL ? GZ_CORRUPT : court_status_decode(stored, NULL, &status));
        if (!judgment_heading_has_case_number(&judgment->heading, status.case_number)) continue;
        const struct docket       *docket = &status.progress.docket;
        const struct docket_entry *reported = docket_find_current_judgment(docket);
        const char                *known =
            docket_entry_file_hash(docket_find_entry_with_decision_pdf(stored, docket));
        if (known[0] != 0)
            return refuse_all(why, GZ_CONFLICT, status.case_number,
                              strcmp(judgment->sm3, known) == 0
                                  ? "已登记同一份判决书，无须再次上传"
                                  : "已有另一份裁判文书：如需更换，请先在该案中撤销原登记");
        *out = (struct decided_suit_context){.suit = &s->suits[i],
                                             .organisation = s->organisations[i]};
        out->is_unusual = case_is_assigned_to_other_judge(d, docket) ||
                          days_since_1970_or_zero(court_case_hearing_date(&status.progress)) >
                              days_since_1970_or_zero(date_in_beijing(d->now));
        if (reported != NULL) out->reported_on = docket_entry_event_date(reported);
        return GZ_OK;
    }
    return refuse_all(why, GZ_MALFORMED, "案号", judgment->heading.case_number,
                      "不在本批案件中：请核对案号，或选择该案后上传");
}

#include "app/court/filing/filing_receipt_pdf.h"

#include "app/court/filing/case_pdf_writer.h"
#include "base/beijing.h"
#include "base/chinese_date.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/filing_receipt.h"
#include "store/evidence/record.h"

static enum gz_err write_receipt_time_and_contents(struct case_pdf_writer            *s,
                                                   const struct receipt_pdf_contents *p,
                                                   struct time                        received_at)
{
    DEFER(buf_fini) struct buf sentence = {0}, minute = {0};
    const bool                 is_on_paper = p->paper_received_on.year != 0;
    TRY(append_beijing_date_and_time(received_at, &minute));
    TRY(buf_add_str(&sentence, "本院于 "));
    TRY(is_on_paper ? date_append_in_chinese(p->paper_received_on, &sentence)
                    : buf_add(&sentence, buf_bytes(&minute)));
    TRY(buf_add_str(&sentence, " 收到下列材料。"));
    TRY(write_banner(&s->writer, buf_bytes(&sentence)));
    TRY(write_labelled_text_row(&s->writer, "材料", p->description));
    TRY(write_labelled_text_row(&s->writer, "提交人", p->submitter));
    TRY(write_labelled_text_row(&s->writer, "提交方式", bytes_str(is_on_paper ? "纸质" : "在线")));
    if (is_on_paper) TRY(write_labelled_text_row(&s->writer, "录入时间", buf_bytes(&minute)));
    TRY(case_pdf_write_parties(s));
    TRY(write_heading(&s->writer, "说明"));
    TRY(write_paragraph(&s->writer, PAGE_BODY,
                        "本回执证明材料的提交时间（北京时间），不证明内容属实，"
                        "也不表示已经立案或准许。案号和当事人按下载时的登记信息列出。"));
    return write_paragraph(
        &s->writer, PAGE_BODY,
        "扫描二维码，或在核验网址输入其下方的 16 位查询码，可查询回执的存证时间。");
}

static enum gz_err write_signed_receipt_text_as_annex(struct writing *w, struct bytes note)
{
    static const char *const labels[] = {"格式",         "账本",     "签发机构",   "法院代字",
                                         "提交方",       "申请编号", "材料的 SM3", "收件时间",
                                         "最迟存证时间", "回执编号"};
    struct bytes             line;
    TRY(write_annex_title(w));
    TRY(write_paragraph(w, PAGE_SMALL,
                        "法院的电子签名仅及于下列内容，原文见本 PDF 的附件 receipt.txt。"));
    for (size_t i = 0; bytes_take_line(&note, &line); i++) {
        DEFER(buf_fini) struct buf safe = {0};
        TRY(fonts_add_text(w->fonts, line, &safe));
        const enum page_style style = line.n >= (size_t)2 * HASH_SIZE ? PAGE_MONO : PAGE_BODY;
        if (line.n > 0)
            TRY(write_value(w, i < COUNT_OF(labels) ? labels[i] : "电子签名", buf_bytes(&safe),
                            style));
    }
    return GZ_OK;
}

enum gz_err receipt_pdf(const struct decoded_suit *suit, const struct receipt_pdf_contents *p,
                        struct buf *out)
{
    DEFER(case_pdf_writer_fini) struct case_pdf_writer s = {0};
    DEFER(record_fini) struct record                   record = {0};
    struct filing_receipt                              receipt;
    struct note                                        note;
    const char                                        *why;
    TRY(filing_receipt_decode(p->signed_note, &note, &receipt, &why));
    /* The receipt's record may be missing after a restore from an older backup. The receipt is
     * still valid then, and is printed without a QR code. */
    const enum gz_err found = record_get(suit->desk->db, receipt.evidence_number, &record);
    if (found != GZ_MISSING) TRY(found);
    TRY(case_pdf_begin(&s, suit, "收件回执"));
    TRY(case_pdf_write_header(&s, receipt.court_code, found == GZ_OK ? &record.fingerprint : NULL));
    TRY(write_receipt_time_and_contents(&s, p, receipt.received_at));
    TRY(write_signed_receipt_text_as_annex(&s.writer, p->signed_note));
    const struct pdf_attachment attached = {"receipt.txt", "text/plain", "法院签名的回执原文",
                                            p->signed_note, receipt.received_at.s};
    return case_pdf_finish(&s, &attached, out);
}

/* Appends each document type's label once, with a count if there are several of the type. */
static enum gz_err add_document_labels(struct filed_documents documents, const json_t *labels,
                                       struct buf *out)
{
    POOL_EACH(one, documents) {
        const char *label = json_member_str(labels, one->document_type);
        size_t      n = 0, earlier = 0;
        POOL_EACH(other, documents) {
            const bool is_same = strcmp(other->document_type, one->document_type) == 0;
            n += is_same;
            earlier += is_same && other < one;
        }
        if (earlier > 0) continue;
        TRY(buf_add_all(out, one == documents.all ? "：" : "、",
                        label[0] != 0 ? label : one->name));
        if (n > 1) TRY(buf_addf(out, " %zu 份", n));
    }
    return GZ_OK;
}

enum gz_err filing_receipt_pdf(const struct court_staff_context *d, const struct filing_row *f,
                               struct buf *out)
{
    const struct bytes text =
        court_rules_in_force_on(d->court->rules, date_in_beijing(d->now))->text;
    DEFER(json_unref) json_t                        *rules = json_parse(text);
    DEFER(filing_content_fini) struct filing_content line = {
        0}; /* the filing as first submitted, without later supplements */
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    DEFER(buf_fini) struct buf                   description = {0};
    const json_t                                *labels = json_object_get(rules, "labels");
    TRY(decoded_suit_init(&c, d, f));
    TRY(filing_content_read(d, f, &line));
    TRY(buf_add_str(&description, json_member_str(labels, f->kind)));
    TRY(add_document_labels(line.documents, labels, &description));
    if (line.evidence.n > 0) TRY(buf_addf(&description, "；证据 %zu 份", line.evidence.n));
    const struct receipt_pdf_contents p = {.signed_note = bytes_str(c.status.receipt),
                                           .description = buf_bytes(&description),
                                           .submitter = BYTES_LIT("原告")};
    return receipt_pdf(&c, &p, out);
}

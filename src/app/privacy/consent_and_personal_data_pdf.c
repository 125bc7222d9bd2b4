#include "app/privacy/consent_and_personal_data_pdf.h"

#include "app/form/input_form.h"
#include "base/wiped_buf.h"
#include "document/page_text.h"
#include "document/pdf_archive.h"
#include "document/printed_text.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"

static void release_pdf_sheet_and_fonts(struct writing *w)
{
    sheet_free(&w->sheet);
    fonts_close(&w->fonts);
}

/* Prints a labelled value, or a plain paragraph if `label` is NULL. An empty text prints
 * nothing. */
static enum gz_err write_labelled_text_to_pdf(struct writing *w, const char *label,
                                              struct bytes text)
{
    DEFER(wiped_buf_fini) struct buf safe = {0};
    if (text.n == 0) return GZ_OK;
    TRY(append_user_text_for_pdf_table_cell(w->fonts, text, &safe));
    if (label != NULL) return write_value(w, label, buf_bytes(&safe), PAGE_BODY);
    TRY(buf_add_byte(&safe, 0));
    return write_paragraph(w, PAGE_BODY, (const char *)safe.p);
}

static enum gz_err begin_privacy_pdf(struct time at, const char *title, struct writing *w)
{
    DEFER(buf_fini) struct buf now = {0};
    const struct page_row      head = {
        1, {{bytes_str(title), PAGE_TITLE, PAGE_CENTER, 0}}, .kept = true};
    TRY(fonts_open(NULL, &w->fonts, NULL));
    TRY(sheet_new(w->fonts, bytes_str(title), &w->sheet));
    TRY(sheet_add(w->sheet, &head));
    TRY(page_add_time((uint64_t)at.s, &now));
    return write_labelled_text_to_pdf(w, "时间", buf_bytes(&now));
}

enum gz_err consent_render_pdf(struct time at, const json_t *fields, const char *body,
                               struct buf *out)
{
    static const char *const rows[][2] = {{"授权书编号", "consent_no"},
                                          {"信息主体", "subject.name"},
                                          {"确认人", "grantor.name"},
                                          {"协议版本", "version"},
                                          {"信息范围", "scope"},
                                          {"接收方", "receivers"},
                                          {"勾选的用途", "purposes"},
                                          {"有效期止", "valid_until"},
                                          {"文本摘要（SM3）", "template_sm3"}};
    DEFER(release_pdf_sheet_and_fonts) struct writing w = {0};
    DEFER(wiped_buf_fini) struct buf                  drawn = {0};
    const char                                       *title = json_member_str(fields, "agreement");
    TRY(begin_privacy_pdf(at, title, &w));
    for (size_t i = 0; i < COUNT_OF(rows); i++)
        TRY(write_labelled_text_to_pdf(&w, rows[i][0], json_member_bytes(fields, rows[i][1])));
    TRY(write_heading(&w, "授权条款"));
    for (struct bytes rest = bytes_str(body), line; form_next_line(&rest, &line);)
        TRY(write_labelled_text_to_pdf(&w, NULL, line));
    TRY(write_paragraph(&w, PAGE_SMALL, "本授权由确认人登录手机银行后逐项勾选并确认。"));
    TRY(sheet_draw(w.sheet, &drawn));
    return pdf_archive(buf_bytes(&drawn), bytes_str(title), NULL, out);
}

static enum gz_err write_personal_data_summary_to_pdf(struct writing *w, const json_t *copy)
{
    TRY(write_heading(w, "保存的信息、依据和期限"));
    JSON_EACH(one, json_object_get(copy, "kept")) {
        DEFER(buf_fini) struct buf text = {0};
        TRY(buf_add_all(&text, "至少保存至 ", json_member_str(one, "until"), "。",
                        json_member_str(one, "law")));
        TRY(write_labelled_text_to_pdf(w, json_member_str(one, "name"), buf_bytes(&text)));
    }
    if (json_array_size(json_object_get(copy, "looks")) > 0)
        TRY(write_heading(w, "银行人员的查阅"));
    JSON_EACH(one, json_object_get(copy, "looks")) {
        DEFER(buf_fini) struct buf text = {0};
        TRY(buf_add_all(&text, json_member_str(one, "unit"), "，", json_member_str(one, "role"),
                        "：", json_member_str(one, "purpose")));
        TRY(write_labelled_text_to_pdf(w, json_member_str(one, "on"), buf_bytes(&text)));
    }
    if (json_array_size(json_object_get(copy, "deliveries")) > 0)
        TRY(write_heading(w, "提供给法院的记录"));
    JSON_EACH(one, json_object_get(copy, "deliveries"))
        TRY(write_labelled_text_to_pdf(w, json_member_str(one, "on"),
                                       json_member_bytes(one, "text")));
    return GZ_OK;
}

static enum gz_err write_personal_data_record_to_pdf(struct writing *w, const json_t *record)
{
    TRY(write_heading(w, json_member_str(record, "name")));
    JSON_EACH(field, json_object_get(record, "fields"))
        TRY(write_labelled_text_to_pdf(w, json_member_str(field, "label"),
                                       json_member_bytes(field, "value")));
    return write_labelled_text_to_pdf(w, "存证编号", json_member_bytes(record, "id"));
}

enum gz_err personal_data_render_pdf(struct time at, const json_t *personal_data, struct buf *out)
{
    static const char                                 title[] = "个人信息副本";
    DEFER(release_pdf_sheet_and_fonts) struct writing w = {0};
    DEFER(wiped_buf_fini) struct buf                  drawn = {0}, json = {0};
    TRY(begin_privacy_pdf(at, title, &w));
    TRY(write_labelled_text_to_pdf(&w, "姓名", json_member_bytes(personal_data, "name")));
    TRY(write_labelled_text_to_pdf(&w, "合同编号",
                                   json_member_bytes(personal_data, "contract_no")));
    TRY(write_labelled_text_to_pdf(
        &w, "说明",
        BYTES_LIT("所列为更正后的现值，不含他人的信息和银行内部的工作材料。"
                  "附件 data.json 含相同内容及存证证书。")));
    TRY(write_personal_data_summary_to_pdf(&w, personal_data));
    JSON_EACH(record, json_object_get(personal_data, "records"))
        TRY(write_personal_data_record_to_pdf(&w, record));
    TRY(sheet_draw(w.sheet, &drawn));
    TRY(json_add_text(personal_data, &json));
    const struct pdf_attachment data = {"data.json", "application/json", title, buf_bytes(&json),
                                        at.s};
    return pdf_archive(buf_bytes(&drawn), bytes_str(title), &data, out);
}

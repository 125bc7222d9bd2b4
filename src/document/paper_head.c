#include "document/paper_head.h"

#include <stdio.h>

#include "base/base32.h"
#include "core/self_signed.h"
#include "document/printed_text.h"
#include "host/json_member.h"

struct bytes directory_name(const json_t *directory, struct bytes organisation)
{
    const json_t *names = json_object_get(directory, "member_names");
    const char   *name =
        json_string_value(json_object_getn(names, (const char *)organisation.p, organisation.n));
    return name == NULL ? organisation : bytes_str(name);
}

const char *court_verification_page_url(const json_t *directory)
{
    return json_member_str(directory, "verify_page");
}

const char *describe_who_operates_ledger(const struct policy *policy)
{
    if (policy_is_self_signed(policy)) return "账本由本行自行记录并签名，密钥和时钟均由本行掌握。";
    return policy_count_logs(policy) == 1
               ? "账本由一家机构记录，各见证机构留存副本并共同签名，不是联盟链。"
               : "账本由多个节点记录，各见证机构共同签名；是否为联盟链，以联盟的公告为准。";
}

static enum gz_err set_verification_qr_code(struct writing *w, const struct paper_head *head)
{
    DEFER(buf_fini) struct buf text = {0};
    const char                *page = court_verification_page_url(head->directory);
    char                       code[BASE32_LENGTH(HASH_SIZE) + 1];
    struct qr                  qr;
    base32_encode(BYTES_OF(head->fingerprint->b), code);
    if (page[0] != 0) TRY(buf_add_all(&text, page, "#", code));
    else TRY(buf_add(&text, head->locator.n > 0 ? head->locator : bytes_str(code)));
    TRY(qr_encode(buf_bytes(&text), &qr));
    (void)snprintf(qr.caption, sizeof qr.caption, "%.4s-%.4s-%.4s-%.4s", code, code + 4, code + 8,
                   code + 12);
    sheet_set_qr(w->sheet, &qr);
    return GZ_OK;
}

static enum gz_err write_line_beside_qr_code(struct writing *w, enum page_style style,
                                             struct bytes text)
{
    DEFER(buf_fini) struct buf safe = {0};
    TRY(fonts_add_text(w->fonts, text, &safe));
    const struct page_row row = {.cells_n = 1,
                                 .cells = {{buf_bytes(&safe), style, PAGE_LEFT, 0}},
                                 .inset_pt = PAGE_QR_PT + 16};
    return sheet_add(w->sheet, &row);
}

enum gz_err write_paper_head(struct writing *w, const struct paper_head *head)
{
    DEFER(buf_fini) struct buf value = {0}, address = {0};
    const char                *page = court_verification_page_url(head->directory);
    if (head->fingerprint != NULL) TRY(set_verification_qr_code(w, head));
    TRY(write_line_beside_qr_code(w, PAGE_TITLE, bytes_str(head->title)));
    TRY(write_line_beside_qr_code(w, PAGE_SUBTITLE, head->subtitle));
    TRY(fonts_add_text(w->fonts, head->value, &value));
    TRY(write_value_beside_qr(w, head->label, buf_bytes(&value), PAGE_BODY));
    if (head->has_no_court)
        return write_value_beside_qr(w, "第三方见证", BYTES_LIT("无"), PAGE_BODY);
    TRY(fonts_add_text(w->fonts, bytes_str(page[0] != 0 ? page : "请向法院查询"), &address));
    return write_value_beside_qr(w, "核验网址", buf_bytes(&address), PAGE_BODY);
}

enum gz_err write_labelled_text_row(struct writing *w, const char *label, struct bytes text)
{
    DEFER(buf_fini) struct buf safe = {0};
    TRY(append_user_text_for_pdf_table_cell(w->fonts, text, &safe));
    return write_value(w, label, buf_bytes(&safe), PAGE_BODY);
}

enum gz_err write_banner(struct writing *w, struct bytes text)
{
    const struct page_row row = {.cells_n = 1,
                                 .cells = {{text, PAGE_STRONG, PAGE_CENTER, 0}},
                                 .above_pt = 30,
                                 .tinted = true};
    return sheet_add(w->sheet, &row);
}

enum gz_err write_annex_title(struct writing *w)
{
    const struct page_row row = {
        .cells_n = 1,
        .cells = {{BYTES_LIT("附页　技术信息"), PAGE_STRONG, PAGE_LEFT, 0}},
        .first = true};
    return sheet_add(w->sheet, &row);
}

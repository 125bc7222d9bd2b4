#include "app/court/party/case_html_export.h"

#include <stdio.h>

#include "app/court/evidence/evidence_verification_report.h"
#include "app/court/filing/case_pdf_writer.h"
#include "app/court/party/defendant_document_files.h"
#include "app/court/party/verification_report_pdf.h"
#include "app/court/party/documents_open_to_defendant.h"
#include "app/court/party/defendant_document_sharing.h"
#include "app/verify/policy_history.h"
#include "base/text.h"
#include "document/self_checking_evidence_page.h"
#include "host/json_ref.h"
#include "host/json_text.h"

enum { FILE_TITLE_MAX = 150 }; /* in bytes; file systems limit names to 255 */

#define TOO_LARGE "超出本文件的容量，请单独下载"

struct case_html_builder {
    const struct case_with_defendants *party_case;
    const struct case_defendant       *defendant;
    struct self_checking_page          page;
    struct buf                         omitted_files;
};

static void case_html_builder_fini(struct case_html_builder *f)
{
    self_checking_page_fini(&f->page);
    buf_fini(&f->omitted_files);
}

struct case_html_attachment {
    const char *group;
    int64_t     number;
    const char *title;
    struct buf  content, certificate; /* the certificate may be empty */
    bool        is_certificate;       /* `content` is itself a certificate */
};

static void case_html_attachment_fini(struct case_html_attachment *item)
{
    buf_fini(&item->content);
    buf_fini(&item->certificate);
}

static enum gz_err list_omitted_attachment(struct case_html_builder          *f,
                                           const struct case_html_attachment *item, const char *why)
{
    return buf_addf(&f->omitted_files, "%s%lld %s：%s。\n", item->group, (long long)item->number,
                    item->title, why);
}

static enum gz_err embed_attachment(struct case_html_builder          *f,
                                    const struct case_html_attachment *item)
{
    DEFER(buf_fini) struct buf stem = {0}, name = {0};
    const struct bytes         content = buf_bytes(&item->content);
    const char                *extension = defendant_file_extension(content);
    const char                *dot = strrchr(item->title, '.');
    struct bytes               title = bytes_str(item->title);
    size_t                     n = 0;
    if (dot != NULL && strcmp(dot + 1, extension) == 0) title.n -= strlen(dot);
    while (n < title.n && n < FILE_TITLE_MAX) (void)text_next_rune(title, &n);
    TRY(buf_addf(&stem, "%lld %.*s%c", (long long)item->number, (int)n, item->title, 0));
    TRY(buf_addf(&name, "%s%s.%s%c", item->group, (const char *)stem.p, extension, 0));
    const struct embedded_certificate_path place = {item->group, (const char *)stem.p};
    /* An exhibit may itself be a certificate. The HTML file then verifies it like any other
     * certificate. */
    if (item->is_certificate) return self_checking_page_add_certificate(&f->page, place, content);
    if (item->certificate.n == 0)
        return self_checking_page_embed_unverified_file(&f->page, (const char *)name.p, content);
    TRY(self_checking_page_add_certificate(&f->page, place, buf_bytes(&item->certificate)));
    return self_checking_page_add_original_file(&f->page, place, 1, (const char *)name.p, content);
}

static enum gz_err embed_or_omit_attachment(struct case_html_builder          *f,
                                            const struct case_html_attachment *item)
{
    const enum gz_err e = embed_attachment(f, item);
    return e == GZ_LIMIT ? list_omitted_attachment(f, item, TOO_LARGE) : e;
}

static enum gz_err add_case_documents(struct case_html_builder *f)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct filed_documents              list = {0};
    if (f->defendant == NULL) list = f->party_case->decoded.filing.documents;
    else TRY(list_documents_open_to_defendant(f->party_case, f->defendant, &pool, &list));
    POOL_EACH(one, list) {
        DEFER(case_html_attachment_fini) struct case_html_attachment item = {
            "文书", one - list.all + 1, .title = one->name};
        TRY(suit_file_read_by_sm3(f->party_case, bytes_str(one->sm3), &item.content));
        TRY(embed_or_omit_attachment(f, &item));
    }
    return GZ_OK;
}

static enum gz_err add_bound_scans(struct case_html_builder         *f,
                                   const struct filed_evidence_item *filed)
{
    POOL_EACH(scan, filed->scans) {
        char title[48];
        (void)snprintf(title, sizeof title, "所合订的扫描件%td", scan - filed->scans.all + 1);
        DEFER(case_html_attachment_fini) struct case_html_attachment item = {
            "原告证据", filed->number, .title = title};
        TRY(suit_file_read_by_sm3(f->party_case, bytes_str(scan->sm3), &item.content));
        TRY(suit_file_read_by_sm3(f->party_case, bytes_str(scan->certificate), &item.certificate));
        TRY(embed_or_omit_attachment(f, &item));
    }
    return GZ_OK;
}

static enum gz_err add_plaintiff_evidence(struct case_html_builder         *f,
                                          const struct filed_evidence_item *filed)
{
    const struct bytes certificate = bytes_str(filed->certificate);
    DEFER(case_html_attachment_fini) struct case_html_attachment item = {"原告证据", filed->number,
                                                                         .title = filed->name};
    if (f->defendant != NULL &&
        evidence_is_hidden_from_defendant(f->party_case, f->defendant, filed))
        return list_omitted_attachment(f, &item, "含有他人的身份信息，请到法院查阅");
    TRY(suit_file_read_by_sm3(f->party_case, bytes_str(filed->sm3), &item.content));
    if (certificate.n > 0)
        TRY(suit_file_read_by_sm3(f->party_case, certificate, &item.certificate));
    TRY(embed_or_omit_attachment(f, &item));
    return add_bound_scans(f, filed);
}

static enum gz_err add_defendant_document(struct case_html_builder *f, const char *group,
                                          const struct submitted_document *p)
{
    DEFER(json_unref) json_t  *title = submitted_document_labelled_title(p);
    DEFER(buf_fini) struct buf why = {0};
    if (title == NULL) return GZ_MEMORY;
    DEFER(case_html_attachment_fini) struct case_html_attachment item = {
        group, p->machine_state.number, .title = json_string_value(title),
        .is_certificate = p->is_certificate};
    if (p->file.size > self_checking_page_room(&f->page))
        return list_omitted_attachment(f, &item, TOO_LARGE);
    TRY(defendant_file_read(&f->party_case->desk, p, &item.content));
    if (p->exhibit_id[0] != 0 && !p->is_certificate) {
        const enum gz_err e = defendant_document_issue_certificate(
            &f->party_case->desk, p->exhibit_id, &item.certificate, &why);
        TRY(e == GZ_CONFLICT ? list_omitted_attachment(f, &item, "存证尚未完成，只有文件，没有证书")
                             : e);
    }
    return embed_or_omit_attachment(f, &item);
}

static struct document_requester reader_of_case_html(const struct case_html_builder *f)
{
    return f->defendant == NULL
               ? (struct document_requester){READER_COURT, 0}
               : (struct document_requester){READER_DEFENDANT, f->defendant->position};
}

static enum gz_err add_documents_of_defendant(struct case_html_builder    *f,
                                              const struct case_defendant *author)
{
    char group[PARTY_ORDINAL_SIZE + sizeof "材料"];
    int  withheld = 0;
    (void)snprintf(group, sizeof group, "%s材料",
                   author == f->defendant ? "被告" : author->numbered_label);
    for (size_t i = 0; i < author->papers_n; i++) {
        const struct submitted_document *p = &author->papers[i];
        if (defendant_document_is_readable_by(f->party_case, author, p, reader_of_case_html(f)))
            TRY(add_defendant_document(f, group, p));
        withheld += may_co_defendant_know_of_withheld_document(f->party_case, author, p,
                                                               f->defendant->position);
    }
    if (withheld == 0) return GZ_OK;
    return buf_addf(&f->omitted_files, "%s %d 份：法院未向您发送，请到法院查阅。\n", group,
                    withheld);
}

/* The reader's own documents come first, so that the size limit leaves out other defendants'
 * documents rather than his. */
static enum gz_err add_all_defendant_documents(struct case_html_builder *f)
{
    TRY(add_documents_of_defendant(f, f->defendant));
    for (size_t i = 0; i < f->party_case->defendants_n; i++)
        if (&f->party_case->defendants[i] != f->defendant)
            TRY(add_documents_of_defendant(f, &f->party_case->defendants[i]));
    return GZ_OK;
}

static enum gz_err add_verification_report(struct case_html_builder *f)
{
    DEFER(buf_fini) struct buf pdf = {0}, text = {0};
    const json_t              *results = f->party_case->decoded.results.stored;
    if (json_array_size(results) == 0) return GZ_OK;
    TRY(verification_report_pdf(f->party_case, reader_of_case_html(f), &pdf));
    TRY(self_checking_page_embed_unverified_file(&f->page, "证据核验报告.pdf", buf_bytes(&pdf)));
    TRY(buf_add_str(&text, "原告提交 "));
    TRY(evidence_report_append_summary(results, "", &text));
    return self_checking_page_add_cover_section(&f->page, "法院收件时的核验结果", buf_bytes(&text));
}

static enum gz_err add_case_cover(struct case_html_builder *f)
{
    DEFER(buf_fini) struct buf         text = {0};
    const struct case_with_defendants *c = f->party_case;
    const char                        *page = court_verification_page_url(c->desk.court->directory);
    TRY(buf_add_all(&text, decoded_suit_plaintiff_name(&c->decoded), " 诉 "));
    for (size_t i = 0; i < c->defendants_n; i++)
        TRY(buf_add_all(&text, i > 0 ? "、" : "", c->defendants[i].name));
    TRY(buf_add_str(&text, "\n材料截至 "));
    TRY(append_beijing_date_and_time(c->desk.now, &text));
    TRY(buf_add_str(&text, "。本文件含个人信息，未加密，请仅用于本案。"));
    if (page[0] != 0) TRY(buf_add_all(&text, "\n法院的核验页：", page));
    return self_checking_page_add_cover_section(&f->page, c->court_name, buf_bytes(&text));
}

static enum gz_err add_chain_member_names(struct case_html_builder *f)
{
    DEFER(buf_fini) struct buf text = {0};
    const json_t *names = json_object_get(f->party_case->desk.court->directory, "member_names");
    if (names == NULL) return GZ_OK;
    TRY(json_add_text(names, &text));
    return self_checking_page_add_org_names(&f->page, buf_bytes(&text));
}

enum gz_err case_html_write(const struct case_with_defendants *c, const struct case_defendant *d,
                            struct bytes blank_page, struct buf *out)
{
    DEFER(buf_fini) struct buf title = {0}, policy = {0};
    const struct bank         *records = c->desk.court->records;
    TRY(buf_addf(&title, "%s案件材料%c", c->decoded.status.case_number, 0));
    DEFER(case_html_builder_fini) struct case_html_builder f = {
        c, d, .page = {(const char *)title.p, .is_public_download = d != NULL}};
    TRY(add_case_cover(&f));
    TRY(add_chain_member_names(&f));
    TRY(add_verification_report(&f));
    TRY(add_case_documents(&f));
    POOL_EACH(item, c->decoded.filing.evidence) TRY(add_plaintiff_evidence(&f, item));
    if (d != NULL) TRY(add_all_defendant_documents(&f));
    if (f.omitted_files.n > 0)
        TRY(self_checking_page_add_cover_section(&f.page, "未收入的材料",
                                                 buf_bytes(&f.omitted_files)));
    TRY(policy_of_log_write(records->log, records->origin, records->policy_text, &policy));
    return self_checking_page_write_html(&f.page, blank_page, buf_bytes(&policy), out);
}

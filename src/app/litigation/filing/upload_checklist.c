#include "app/litigation/filing/upload_checklist.h"

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/settings/electronic_service.h"
#include "base/wiped_buf.h"
#include "document/court_document_pdf.h"
#include "litigation/import_source.h"
#include "litigation/suit_claim_amounts.h"

#define TEXT(b) (int)(b).n, (const char *)(b).p

void upload_checklist_fini(struct upload_checklist *c)
{
    buf_fini(&c->remarks);
    buf_fini(&c->files);
    buf_fini(&c->signed_files);
}

/* Whether the exhibit was printed from the records for this suit. A smaller copy of a scan is not.
 */
static bool is_printout(const struct suit_exhibit *e)
{
    return e->is_made && !e->is_copy;
}

/* A claim on the books has no history of its own that shows how the balance came about. */
static bool lacks_statement_of_core_system(const struct suit_facts *f)
{
    const struct suit_exhibit *e = f->evidence.first;
    for (size_t i = 0; i < f->evidence.n; i++)
        if (bytes_eq(e[i].kind, BYTES_LIT("repayment")) && !is_printout(&e[i])) return false;
    return f->derived->on_books != NULL;
}

/* The lender must prove the payout, and a printout of what staff have imported or typed is only his
 * own word. LAW 民诉解释#91 */
static bool lacks_proof_of_payout(const struct suit_facts *f)
{
    const struct suit_exhibit *e = f->evidence.first;
    for (size_t i = 0; i < f->evidence.n; i++) {
        const bool is_from_staff = bytes_eq(e[i].source, BYTES_LIT(IMPORT_SOURCE_SYSTEM)) ||
                                   bytes_eq(e[i].source, BYTES_LIT(ENTERED_SYSTEM));
        if (bytes_eq(e[i].kind, BYTES_LIT("drawdown")) && !(is_printout(&e[i]) && is_from_staff))
            return false;
    }
    return true;
}

/* LAW 最高人民法院关于人民法院登记立案若干问题的规定#6
 * LAW 民诉解释#88
 * The bank's settings have no place for its own people's papers, so these are always listed. */
static enum gz_err list_papers_to_add(const struct upload_checklist *c, const struct suit_facts *f,
                                      struct buf *out)
{
    const struct suit_plaintiff *plaintiff = f->plaintiff;
    const struct suit_person    *agents = plaintiff->agents.first;
    TRY(buf_add_str(out, "一、尚需补充\n"));
    if (!c->has_licence)
        TRY(buf_add_str(out, "□ 本行营业执照复印件（在“设置”中上传后自动附入）\n"));
    TRY(buf_addf(out, "□ 负责人%.*s的居民身份证复印件\n", TEXT(plaintiff->head->name)));
    if (plaintiff->agents.n == 0) /* LAW 民事诉讼法#62 */
        TRY(buf_add_str(out,
                        "□ 授权委托书（负责人不亲自办理的，请在“设置”中填写代理人，重新起草）\n"));
    for (size_t i = 0; i < plaintiff->agents.n; i++)
        TRY(buf_addf(out, "□ 代理人%.*s的身份证复印件和劳动关系证明；律师为执业证和所函\n",
                     TEXT(agents[i].name)));
    if (lacks_proof_of_payout(f))
        TRY(buf_add_str(out,
                        "□ 借据原件或放款凭证（导入名为“合同编号 借据”的扫描件后自动附入）\n"));
    if (lacks_statement_of_core_system(f))
        TRY(buf_add_str(
            out,
            "□ 核心系统的还款明细，加盖公章（导入名为“合同编号 还款明细”的扫描件后自动附入）\n"));
    TRY(buf_add_str(out, "□ 金融许可证复印件（法院要求的）\n"));
    return buf_add(out, buf_bytes(&c->remarks));
}

static enum gz_err list_documents_to_seal(const struct suit_seal_checklist *s, struct buf *out)
{
    TRY(buf_add_str(out, "二、尚需盖章\n"));
    if (s->unsealed_n == 0) return buf_add_str(out, "文书均已盖章。\n");
    for (const struct document_seal_status *p = s->documents; p < s->documents + s->n; p++)
        if (document_lacks_required_seal(p)) TRY(buf_add_all(out, "□ ", p->title, "　"));
    return buf_add_str(out, "\n在线提交的，请先在案件页盖章或上传盖章件，再重新下载。\n");
}

/* The program cannot recognise a handwritten signature, so a stamped scan is listed too. */
static enum gz_err list_documents_to_sign(const struct suit_seal_checklist *s, struct buf *out)
{
    static const char mark[] = "（签字";
    TRY(buf_add_str(out, "三、尚需签字\n"));
    for (const struct document_seal_status *p = s->documents; p < s->documents + s->n; p++) {
        DEFER(wiped_buf_fini) struct buf text = {0};
        TRY(court_document_to_plain_text(&p->unrendered_document, &text));
        if (text.n == 0 || memmem(text.p, text.n, mark, sizeof mark - 1) == NULL) continue;
        const bool is_scan =
            p->sealed_version.state != SEAL_NONE && p->sealed_version.state != SEAL_SIGNED;
        TRY(buf_add_all(out, "□ ", p->title, is_scan ? "（请核对盖章件上有无签字）　" : "　"));
    }
    return buf_add_str(out, "\n");
}

static const char *describe_electronic_service(struct bytes answer)
{
    if (bytes_eq(answer, BYTES_LIT(ELECTRONIC_SERVICE_UNSAID)))
        return "文书未勾选是否同意电子送达：请在盖章时勾选，或在“设置”中选择后重新起草。";
    return bytes_eq(answer, BYTES_LIT("否")) ? "文书已勾选不同意电子送达。"
                                             : "文书已勾选同意电子送达，盖章即为确认。";
}

enum gz_err upload_checklist_write(const struct upload_checklist *c, struct fonts *fonts,
                                   const struct suit_seal_checklist *documents, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct suit_facts         *f = parsed_suit_get_facts(documents->parsed);
    TRY(buf_addf(&text, "案件%s第%llu版，提交%.*s。本页不交法院。\n", documents->suit->reference,
                 (unsigned long long)documents->suit->version, TEXT(f->court)));
    TRY(list_papers_to_add(c, f, &text));
    TRY(list_documents_to_seal(documents, &text));
    TRY(list_documents_to_sign(documents, &text));
    TRY(buf_add_str(&text, "四、提交的文件\n"));
    TRY(buf_add(&text, buf_bytes(&c->files)));
    if (c->signed_files.n > 0)
        TRY(buf_add_str(&text,
                        "合并件是副本，不带电子签名。在线提交的，另将以下原件上传到同一栏目：\n"));
    TRY(buf_add(&text, buf_bytes(&c->signed_files)));
    TRY(buf_addf(&text,
                 "%s\n"
                 "在窗口提交的，另按被告人数备起诉状和证据副本%zu份。\n"
                 "法院要核验电子签名或存证的，请提供“原件”文件夹，合并件无法核验。\n"
                 "提交后，请在案件页点击“登记已提交”。",
                 describe_electronic_service(f->plaintiff->service->e_service), f->defendants.n));
    const struct court_document_row page = {
        .cells_n = 2, .cells = {BYTES_LIT("提交前核对清单"), buf_bytes(&text)}};
    return court_document_render_pdf(
        fonts, &(struct paper){.kind = PAPER_LETTER, .rows_n = 1, .rows = &page}, out);
}

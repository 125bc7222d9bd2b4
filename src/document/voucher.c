#include "document/imported_record.h"
#include "document/voucher.h"

#include <stdlib.h>

#include "document/pdf_archive.h"
#include "document/voucher_table.h"

static const char *title_of(const struct voucher *v)
{
    return v->form == VOUCHER_NOTE ? "借据" : "还款明细";
}

/* --- head ------------------------------------------------------------------------------------- */

static enum gz_err write_title(struct voucher_writer *x)
{
    const struct page_row title = {
        .cells_n = 1,
        .cells = {{bytes_str(title_of(x->v)), PAGE_TITLE, PAGE_CENTER, 0}},
        .first = true,
        .kept = true};
    const char *const     made = x->v->is_for_suit
                                     ? "为起诉制作，不是当时的原件；依据的是分别存证的记录"
                                     : "由本系统依据已存证的数据生成";
    const struct page_row under = {.cells_n = 1,
                                   .cells = {{bytes_str(made), PAGE_SUBTITLE, PAGE_CENTER, 0}}};
    const struct page_row space = {.cells_n = 1, .cells = {{.text = BYTES_LIT(" ")}}};
    const struct page_row masked = {
        .cells_n = 1,
        .cells = {{BYTES_LIT("遮盖视图：个人信息已按类别的展示规则遮盖；* 处不是原来的内容"),
                   PAGE_STRONG, PAGE_CENTER, 0}},
        .above_pt = 8,
        .tinted = true};
    TRY(sheet_add(x->w.sheet, &title));
    TRY(sheet_add(x->w.sheet, &under));
    if (x->v->masked) TRY(sheet_add(x->w.sheet, &masked));
    return sheet_add(x->w.sheet, &space);
}

static enum gz_err write_sources(struct voucher_writer *x, const struct voucher_record *contract,
                                 const struct voucher_record *drawdown)
{
    DEFER(buf_fini) struct buf about = {0};
    TRY(fonts_add_text(x->w.fonts, x->v->organisation, &about));
    TRY(buf_add_str(&about, " 的账本 "));
    TRY(fonts_add_text(x->w.fonts, x->v->origin, &about));
    TRY(buf_addf(&about, "，截至第 %llu 条", (unsigned long long)x->v->log_size));
    TRY(write_value(&x->w, "数据来源", buf_bytes(&about), PAGE_BODY));
    TRY(write_value(&x->w, "事项", x->v->matter, PAGE_BODY));
    TRY(voucher_write_source(x, contract, "合同记录"));
    return voucher_write_source(x, drawdown, "放款记录");
}

static enum gz_err write_unpublished(struct voucher_writer *x)
{
    DEFER(buf_fini) struct buf text = {0};
    if (x->v->unpublished == 0) return GZ_OK;
    TRY(buf_addf(&text, "本笔贷款另有 %llu 条记录尚未完成存证，未列入。%c",
                 (unsigned long long)x->v->unpublished, 0));
    return write_paragraph(&x->w, PAGE_STRONG, (const char *)text.p);
}

static enum gz_err write_imported(struct voucher_writer *x, const struct voucher_record *drawdown)
{
    for (const struct voucher_record *r = x->v->records; r < x->v->records + x->v->records_n; r++)
        if (r->note == drawdown->note && voucher_is_imported(r) && !voucher_is_replaced(x->v, r))
            return write_paragraph(&x->w, PAGE_BODY, "本笔借据有记录" IMPORT_PROVES "。");
    return GZ_OK;
}

/* --- what the note says ----------------------------------------------------------------------- */

enum from { FROM_CONTRACT, FROM_DRAWDOWN };
struct line {
    enum from         from;
    const char       *name, *label; /* label NULL: the field's own */
    enum voucher_show show;
    bool              in_short; /* also at the head of the list of repayments */
};
static const struct line lines[] = {
    {FROM_DRAWDOWN, "note_no", NULL, SHOW_TEXT, true},
    {FROM_CONTRACT, "contract_no", NULL, SHOW_TEXT, true},
    {FROM_CONTRACT, "borrower.name", NULL, SHOW_TEXT, true},
    {FROM_CONTRACT, "borrower.kind", NULL, SHOW_TEXT, false},
    {FROM_CONTRACT, "borrower.id_type", NULL, SHOW_TEXT, false},
    {FROM_CONTRACT, "borrower.id_number", NULL, SHOW_TEXT, false},
    {FROM_CONTRACT, "borrower.credit_code", NULL, SHOW_TEXT, false},
    {FROM_DRAWDOWN, "amount", "借款金额（元）", SHOW_AMOUNT, true},
    {FROM_DRAWDOWN, "amount", "人民币（大写）", SHOW_CAPITALS, false},
    {FROM_DRAWDOWN, "rate", NULL, SHOW_PERCENT, true},
    {FROM_DRAWDOWN, "occurred_at", NULL, SHOW_TIME, true},
    {FROM_DRAWDOWN, "term.end", NULL, SHOW_TEXT, true},
    {FROM_CONTRACT, "repayment_method", NULL, SHOW_TEXT, false},
    {FROM_DRAWDOWN, "interest_day", NULL, SHOW_TEXT, false},
    {FROM_CONTRACT, "purpose", NULL, SHOW_TEXT, false},
    {FROM_DRAWDOWN, "pay_mode", NULL, SHOW_TEXT, false},
    {FROM_DRAWDOWN, "payee.name", NULL, SHOW_TEXT, false},
    {FROM_DRAWDOWN, "payee.account", NULL, SHOW_TEXT, false},
    {FROM_DRAWDOWN, "transaction_no", NULL, SHOW_TEXT, false},
};

/* Beside a credit code, a contract has the identity document of the firm's head. */
static bool is_of_borrowers_head(const struct voucher *v, const struct voucher_record *r,
                                 const char *name)
{
    return bytes_starts(bytes_str(name), BYTES_LIT("borrower.id_")) &&
           voucher_value(v, r, "borrower.credit_code").text.n > 0;
}

static enum gz_err write_line(struct voucher_writer *x, const struct voucher_record *r,
                              const struct line *line)
{
    DEFER(buf_fini) struct buf value = {0}, label = {0};
    if (voucher_value(x->v, r, line->name).text.n == 0) return GZ_OK;
    if (x->v->is_for_suit && is_of_borrowers_head(x->v, r, line->name))
        TRY(buf_add_str(&label, "负责人"));
    if (line->label != NULL) TRY(buf_add_str(&label, line->label));
    else TRY(fonts_add_text(x->w.fonts, voucher_label(x->v, r, line->name), &label));
    TRY(buf_add_byte(&label, 0));
    TRY(voucher_add_value(x, r, line->name, line->show, &value));
    return write_value(&x->w, (const char *)label.p, buf_bytes(&value), PAGE_BODY);
}

static bool is_only_from_sheet(const struct voucher *v, const struct voucher_record *r,
                               const char *name)
{
    const struct voucher_record *by = voucher_value(v, r, name).by;
    return voucher_is_imported(r) && (by == NULL || voucher_is_imported(by));
}

/* A sheet has the rate of its own day, which is the first one only if the rate is fixed. */
static const char *label_of_rate(const struct voucher *v, const struct voucher_record *contract,
                                 const struct voucher_record *drawdown)
{
    if (!is_only_from_sheet(v, drawdown, "rate")) return NULL;
    if (bytes_eq(voucher_value(v, contract, "rate_type").text, BYTES_LIT("固定利率"))) return NULL;
    return voucher_find(v, "loan.rate", 0) == NULL ? "现执行年利率" : "调整前的年利率";
}

static bool is_extended(const struct voucher *v, const struct voucher_record *drawdown)
{
    const struct bytes first = voucher_value(v, drawdown, "term.first_end").text;
    return first.n > 0 && bytes_cmp(first, voucher_value(v, drawdown, "term.end").text) < 0;
}

static enum gz_err write_lines(struct voucher_writer *x, const struct voucher_record *contract,
                               const struct voucher_record *drawdown)
{
    TRY(write_heading(&x->w, "借款"));
    for (size_t i = 0; i < COUNT_OF(lines); i++) {
        struct line                  line = lines[i];
        const struct voucher_record *r = line.from == FROM_CONTRACT ? contract : drawdown;
        if (x->v->form != VOUCHER_NOTE && !line.in_short) continue;
        /* No sheet has the kind of customer. The import has only told a person from a firm. */
        if (strcmp(line.name, "borrower.kind") == 0 && is_only_from_sheet(x->v, r, line.name))
            continue;
        /* An imported contract has the method of its first note. */
        if (strcmp(line.name, "repayment_method") == 0 && is_only_from_sheet(x->v, r, line.name))
            r = drawdown;
        if (strcmp(line.name, "rate") == 0) line.label = label_of_rate(x->v, contract, drawdown);
        if (strcmp(line.name, "term.end") == 0 && is_extended(x->v, drawdown))
            line.label = "展期后的到期日";
        TRY(write_line(x, r, &line));
    }
    return GZ_OK;
}

/* --- how to verify ---------------------------------------------------------------------------- */

/* All of it on one page. */
static enum gz_err write_how(struct voucher_writer *x)
{
    static const char *const before[] = {
        ("1. 本件由已存证的数据排版生成，不是当时签署的原件；页面可另行印制，"
         "本身不具有证明作用。"),
        "2. 每条内容以其证据编号的存证证书为准：向银行取得证书，其哈希值须与本件所印的相同。",
        "3. 信任策略向法院取得，自行存证的向银行取得；用核验程序离线核验证书与原件：",
    };
    TRY(write_heading(&x->w, "核验方法"));
    for (size_t i = 0; i < COUNT_OF(before); i++) {
        const struct page_row row = {.cells_n = 1,
                                     .cells = {{bytes_str(before[i]), PAGE_BODY, PAGE_LEFT, 0}},
                                     .above_pt = 2,
                                     .kept = true};
        TRY(sheet_add(x->w.sheet, &row));
    }
    const struct page_row command = {
        .cells_n = 1,
        .cells = {{BYTES_LIT("guzheng verify --policy POLICY certificate.gzcert [original ...]"),
                   PAGE_MONO, PAGE_LEFT, 0}},
        .above_pt = 3,
        .tinted = true};
    return sheet_add(x->w.sheet, &command);
}

/* A judge reads the figures first, and the court's platform verifies the records for him. */
static enum gz_err write_annex(struct voucher_writer *x, const struct voucher_record *contract,
                               const struct voucher_record *drawdown)
{
    TRY(write_heading(&x->w, "附：所依据记录的证据编号"));
    TRY(write_sources(x, contract, drawdown));
    TRY(voucher_write_numbers(x, drawdown->note));
    return write_paragraph(&x->w, PAGE_BODY, "每条内容以其证据编号的存证证书为准。");
}

/* Without a closing, the reader is at least warned that the books are not the debt. */
static enum gz_err write_closing(struct voucher_writer *x)
{
    const struct voucher *v = x->v;
    if (v->closing.write != NULL) return v->closing.write(v->closing.ctx, &x->w);
    if (v->is_for_suit || voucher_find(v, "case.judgment", 0) == NULL) return GZ_OK;
    return write_paragraph(
        &x->w, PAGE_STRONG,
        "本笔贷款已经裁判。以上是账面记录，不含账面未记的法院执行款，余额不是当前欠款。"
        "在工作台的贷款页打印的还款明细另列回款和欠款。");
}

static enum gz_err write_note(struct voucher_writer *x, const struct voucher_record *contract,
                              const struct voucher_record *drawdown,
                              const struct voucher_record *last)
{
    TRY(write_title(x));
    TRY(write_unpublished(x));
    TRY(write_imported(x, drawdown));
    TRY(write_lines(x, contract, drawdown));
    if (x->v->form == VOUCHER_NOTE) TRY(voucher_write_rates(x, drawdown->note));
    if (x->v->form == VOUCHER_NOTE) TRY(voucher_write_plan(x, drawdown->note));
    else TRY(voucher_write_repayments(x, drawdown));
    if (x->v->form == VOUCHER_REPAYMENTS && drawdown == last) TRY(write_closing(x));
    if (x->v->is_for_suit) return write_annex(x, contract, drawdown);
    TRY(write_sources(x, contract, drawdown));
    return write_how(x);
}

static void free_rows(const struct voucher_record ***rows)
{
    free(*rows);
}

static enum gz_err write_all(struct voucher_writer *x)
{
    DEFER(free_rows)
    const struct voucher_record **drawdowns = calloc(x->v->records_n + 1, sizeof *drawdowns);
    const struct voucher_record  *contract = voucher_find(x->v, "loan.contract", 0);
    if (drawdowns == NULL) return GZ_MEMORY;
    const size_t n = voucher_list(x->v, "loan.drawdown", 0, "occurred_at", drawdowns);
    if (contract == NULL || n == 0) return GZ_MISSING;
    for (size_t i = 0; i < n; i++) TRY(write_note(x, contract, drawdowns[i], drawdowns[n - 1]));
    return GZ_OK;
}

enum gz_err voucher_pdf(struct fonts *fonts, const struct voucher *v, struct buf *out)
{
    DEFER(sheet_free) struct sheet *sheet = NULL;
    DEFER(buf_fini) struct buf      title = {0}, drawn = {0};
    DEFER(free_rows)
    const struct voucher_record **rows = calloc(v->records_n + 1, sizeof *rows);
    if (rows == NULL) return GZ_MEMORY;
    TRY(buf_addf(&title, "%s ", title_of(v)));
    TRY(fonts_add_text(fonts, v->matter, &title));
    TRY(sheet_new(fonts, buf_bytes(&title), &sheet));
    struct voucher_writer x = {{fonts, sheet}, v, rows};
    TRY(write_all(&x));
    TRY(sheet_draw(sheet, &drawn));
    return pdf_archive(buf_bytes(&drawn), buf_bytes(&title), NULL, out);
}

#include "app/court/filing/report_pdf.h"

#include "app/court/evidence/gate_report.h"
#include "app/court/filed_value.h"
#include "app/court/filing/case_sheet.h"
#include "app/court/filing/stored_reports.h"
#include "app/court/filing/supplemented.h"
#include "app/court/filing_status.h"
#include "app/court/make_receipt.h"
#include "base/text.h"
#include "host/json_member.h"
#include "host/json_ref.h"

enum { REPORT_COLUMNS = 6, RESULT_COLUMN = 4, DELAY_COLUMN = 5 };

static struct page_row report_row(const struct bytes texts[REPORT_COLUMNS], enum page_style style)
{
    static const int widths_pt[REPORT_COLUMNS] = {18, 0, 80, 80, 44, 112};
    struct page_row  row = {.cells_n = REPORT_COLUMNS};
    for (size_t i = 0; i < REPORT_COLUMNS; i++)
        row.cells[i] = (struct page_cell){texts[i], style, PAGE_LEFT, widths_pt[i]};
    return row;
}

static const char *item_number_text(const json_t *item, char out[TEXT_U64_SIZE])
{
    return text_of_u64((uint64_t)json_integer_value(json_object_get(item, "number")), out);
}

static enum gz_err add_day_or_dash(struct bytes text, struct buf *out)
{
    struct date day;
    return date_decode(text, &day) == GZ_OK ? fixing_add_day(day, out) : buf_add_str(out, "—");
}

static enum gz_err write_item_row(struct writing *w, const json_t *item, const json_t *checked)
{
    DEFER(buf_fini) struct buf name = {0}, happened = {0}, fixed = {0};
    const json_t              *fixing = json_object_get(checked, "fixing");
    enum gate_result           result = GATE_PENDING;
    char                       number[TEXT_U64_SIZE];
    (void)!gate_result_of(filed_text(checked, "result"), &result);
    TRY(fonts_add_text(w->fonts, json_member_bytes(item, "name"), &name));
    if (json_object_get(fixing, "basis") != NULL) TRY(buf_add_str(&happened, "为起诉制作"));
    else TRY(add_day_or_dash(json_member_bytes(fixing, "happened"), &happened));
    TRY(add_day_or_dash(json_member_bytes(fixing, "fixed"), &fixed));
    if (result == GATE_LATE && fixing != NULL) result = GATE_MATCHES; /* The delay has a column. */
    const struct bytes texts[] = {bytes_str(item_number_text(item, number)),
                                  buf_bytes(&name),
                                  buf_bytes(&happened),
                                  buf_bytes(&fixed),
                                  bytes_str(gate_result_word(result)),
                                  bytes_str(fixing == NULL ? "—" : filed_text(fixing, "short"))};
    struct page_row    row = report_row(texts, PAGE_BODY);
    row.ruled = row.under = true;
    if (!gate_result_proves(result)) row.cells[RESULT_COLUMN].style = PAGE_STRONG;
    if (filed_is(fixing, "tone", "warn")) row.cells[DELAY_COLUMN].style = PAGE_STRONG;
    return sheet_add(w->sheet, &row);
}

static enum gz_err write_item_table(struct writing *w, const json_t *items, const json_t *results)
{
    const struct bytes titles[] = {BYTES_LIT("号"),           BYTES_LIT("证据"),
                                   BYTES_LIT("形成（自述）"), BYTES_LIT("存证"),
                                   BYTES_LIT("核验结果"),     BYTES_LIT("是否及时存证")};
    struct page_row    head = report_row(titles, PAGE_LABEL);
    const json_t      *item;
    size_t             i;
    head.tinted = head.kept = true;
    head.above_pt = 10;
    TRY(sheet_add(w->sheet, &head));
    json_array_foreach(items, i, item) TRY(write_item_row(w, item, filed_numbered(results, item)));
    return GZ_OK;
}

static enum gz_err write_report_method(struct case_sheet *s, struct time at)
{
    DEFER(buf_fini) struct buf text = {0};
    const struct policy       *policy = log_service_policy(s->desk->court->records->log);
    TRY(buf_add_str(&text, "依据法院自有的账本副本逐份核对，最近一次核验于 "));
    TRY(case_sheet_add_minute(at, &text));
    TRY(buf_add_all(&text, "。", ledger_form_sentence(policy)));
    TRY(write_text_value(&s->w, "核验方法", buf_bytes(&text)));
    return write_text_value(
        &s->w, "核验不能证明的事项",
        BYTES_LIT("内容在存证前是否真实；签署人是否为本人；是否另有约定、还款或更正。"
                  "本报告由系统生成，各方所见相同，不构成法官的认定。"));
}

/* Joins the indented lines of a section to the line above them, to save paper. */
static enum gz_err write_item_section(struct writing *w, const json_t *item, const json_t *lines)
{
    DEFER(buf_fini) struct buf title = {0}, text = {0};
    char                       number[TEXT_U64_SIZE];
    const char                *separator = "";
    TRY(buf_add_all(&title, "证据 ", item_number_text(item, number), "　"));
    TRY(fonts_add_text(w->fonts, json_member_bytes(item, "name"), &title));
    TRY(buf_add_byte(&title, 0));
    TRY(write_heading(w, (const char *)title.p));
    for (size_t i = 0; i < json_array_size(lines); i++) {
        const char  *line = json_string_value(json_array_get(lines, i));
        const size_t indent = strspn(line, " ");
        if (i > 0) TRY(buf_add_str(&text, indent > 2 ? separator : "\n"));
        TRY(fonts_add_text(w->fonts, bytes_str(line + indent), &text));
        separator = indent > 2 ? "；" : "：";
    }
    TRY(buf_add_byte(&text, 0));
    return write_paragraph(w, PAGE_SMALL, (const char *)text.p);
}

static enum gz_err write_report_annex(struct writing *w, const struct filing_row *f,
                                      const json_t *items, const json_t *sections)
{
    const json_t *item;
    size_t        i;
    char          number[TEXT_U64_SIZE];
    TRY(write_annex_title(w));
    TRY(write_text_value(w, "申请编号", bytes_str(f->reference)));
    TRY(write_text_value(w, "回执编号", bytes_str(f->receipt_id)));
    TRY(write_text_value(w, "二维码",
                         BYTES_LIT("指向最近一次核验的存证记录，其原文见本 PDF 的附件。")));
    json_array_foreach(items, i, item)
        TRY(write_item_section(w, item, json_object_get(sections, item_number_text(item, number))));
    return GZ_OK;
}

enum gz_err report_pdf(const struct court_desk *d, const struct filing_row *f, struct buf *out)
{
    DEFER(stored_reports_fini) struct stored_reports reports = {0};
    DEFER(case_sheet_fini) struct case_sheet         s = {0};
    DEFER(json_unref) json_t                        *status = filing_status_load(f), *line = NULL;
    DEFER(buf_fini) struct buf                       verdict = {0};
    const json_t                                    *results = json_object_get(status, "evidence");
    struct hash                                      fingerprint;
    TRY(stored_reports_read(d, f, &reports));
    if (reports.newest.n == 0) return GZ_MISSING;
    const enum gz_err found =
        gate_report_fingerprint(d->db, reports.newest_filing_id, reports.newest_at, &fingerprint);
    if (found != GZ_MISSING) TRY(found);
    TRY(supplemented_line(d, f, &line));
    TRY(buf_add_str(&verdict, "原告提交 "));
    TRY(gate_report_add_verdict(results, "\n", &verdict));
    TRY(case_sheet_open(&s, d, f, "证据核验报告"));
    TRY(case_sheet_write_head(&s, bytes_str(f->court), found == GZ_OK ? &fingerprint : NULL));
    TRY(write_banner(&s.w, buf_bytes(&verdict)));
    TRY(case_sheet_write_parties(&s));
    TRY(write_report_method(&s, reports.newest_at));
    TRY(write_item_table(&s.w, json_object_get(line, "evidence"), results));
    TRY(write_report_annex(&s.w, f, json_object_get(line, "evidence"), reports.sections));
    const struct pdf_attachment attached = {"verification-report.txt", "text/plain",
                                            "最近一次核验的报告原文", buf_bytes(&reports.newest),
                                            reports.newest_at.s};
    return case_sheet_finish(&s, &attached, out);
}

#include "app/court/party/verification_report_pdf.h"

#include "app/court/comparison/suit_evidence_comparison.h"
#include "app/court/evidence/evidence_verification_report.h"
#include "app/court/filing/case_pdf_writer.h"
#include "app/court/filing/stored_verification_reports.h"
#include "app/court/court_chain_records.h"
#include "app/court/party/defendant_document_files.h"
#include "app/verify/report_fixing.h"
#include "base/beijing.h"
#include "base/chinese_date.h"
#include "base/text.h"

enum { REPORT_COLUMNS = 6, TIMELINE_COLUMN = 4, RESULT_COLUMN = 5, EXHIBIT_COLUMNS = 5 };

/* The date range that the timelines of all items of evidence share, in day numbers
 * (date_to_days). */
struct timeline_date_range {
    int64_t first, last;
};

static struct page_row make_evidence_table_row(const struct bytes texts[REPORT_COLUMNS],
                                               enum page_style    style)
{
    static const int widths_pt[REPORT_COLUMNS] = {14, 0, 78, 78, 52, 112};
    struct page_row  row = {.cells_n = REPORT_COLUMNS};
    for (size_t i = 0; i < REPORT_COLUMNS; i++)
        row.cells[i] = (struct page_cell){texts[i], style, PAGE_LEFT, widths_pt[i]};
    return row;
}

static enum gz_err add_day_or_dash(struct date day, struct buf *out)
{
    return day.year != 0 ? date_append_in_chinese(day, out) : buf_add_str(out, "—");
}

/* The timeline ends on the day of the verification and not today, so that the report looks the same
 * whenever a party downloads it. */
static struct timeline_date_range find_timeline_date_range(const struct evidence_results *results,
                                                           struct time checked_at)
{
    const int64_t              checked_on = date_to_days(date_in_beijing(checked_at));
    struct timeline_date_range axis = {checked_on - 1, checked_on};
    POOL_EACH(checked, *results) {
        const struct fixing f = recording_delay_from_json(checked->recording_delay);
        const struct date   days[] = {f.happened, f.fixed, f.basis.since};
        for (size_t k = 0; k < COUNT_OF(days); k++) {
            const int64_t day = days[k].year == 0 ? checked_on : date_to_days(days[k]);
            if (day < axis.first) axis.first = day;
            if (day > axis.last) axis.last = day;
        }
    }
    return axis;
}

/* Returns the date's position on the timeline. An unknown date is placed at the start. */
static int position_on_timeline(struct timeline_date_range axis, struct date day)
{
    if (day.year == 0) return 0;
    return (int)((date_to_days(day) - axis.first) * PAGE_SPAN_WHOLE / (axis.last - axis.first));
}

/* Builds the timeline of when an item of evidence arose and was recorded. The web UI draws the same
 * one (web/src/common/RecordingTimeline.vue). */
static struct page_timeline make_evidence_timeline(const struct fixing       *delay,
                                                   struct timeline_date_range axis)
{
    const int  begun = position_on_timeline(axis, delay->happened),
               fixed = position_on_timeline(axis, delay->fixed);
    const bool has_basis = delay->is_made && fixing_days(delay) == 0;
    return (struct page_timeline){
        TIMELINE_COLUMN,
        {[PAGE_DOTTED] = {!has_basis && begun < fixed, begun, fixed},
         [PAGE_THIN] = {has_basis, position_on_timeline(axis, delay->basis.since), PAGE_SPAN_WHOLE},
         [PAGE_THICK] = {true, fixed, PAGE_SPAN_WHOLE}}};
}

/* Writes one item's row. For an unaltered file, the result column shows its recording delay, as on
 * the review page. */
static enum gz_err write_evidence_table_row(struct writing                   *w,
                                            const struct filed_evidence_item *item,
                                            struct evidence_result            checked,
                                            struct timeline_date_range        axis)
{
    DEFER(buf_fini) struct buf name = {0}, happened = {0}, fixed = {0};
    const struct fixing        delay = recording_delay_from_json(checked.recording_delay);
    char                       number[TEXT_U64_SIZE];
    const bool                 is_proved = evidence_result_proves_unaltered(checked.result),
                               is_timed = is_proved && checked.recording_delay != NULL;
    TRY(fonts_add_text(w->fonts, bytes_str(item->name), &name));
    if (delay.is_made && !delay.is_bound) TRY(buf_add_str(&happened, "为起诉制作"));
    else TRY(add_day_or_dash(delay.happened, &happened));
    TRY(add_day_or_dash(delay.fixed, &fixed));
    const struct bytes texts[] = {
        bytes_str(text_of_u64((uint64_t)item->number, number)),
        buf_bytes(&name),
        buf_bytes(&happened),
        buf_bytes(&fixed),
        bytes_str(is_timed ? "" : "—"),
        bytes_str(is_timed ? checked.recording_delay_text : evidence_result_label(checked.result))};
    struct page_row row = make_evidence_table_row(texts, PAGE_BODY);
    row.ruled = row.under = true;
    if (is_timed) row.timeline = make_evidence_timeline(&delay, axis);
    if (!is_proved || checked.is_doubtful) row.cells[RESULT_COLUMN].style = PAGE_STRONG;
    return sheet_add(w->sheet, &row);
}

static enum gz_err write_evidence_table(struct writing *w, const struct decoded_suit *c,
                                        struct time checked_at)
{
    const struct bytes               titles[] = {BYTES_LIT("号"),           BYTES_LIT("证据"),
                                                 BYTES_LIT("形成（自述）"), BYTES_LIT("存证"),
                                                 BYTES_LIT("证明期间"),     BYTES_LIT("核验结果")};
    const struct timeline_date_range axis = find_timeline_date_range(&c->results, checked_at);
    struct page_row                  head = make_evidence_table_row(titles, PAGE_LABEL);
    head.tinted = head.kept = true;
    head.above_pt = 10;
    TRY(sheet_add(w->sheet, &head));
    POOL_EACH(item, c->filing.evidence)
        TRY(write_evidence_table_row(w, item, evidence_result_of(&c->results, item->number), axis));
    return write_paragraph(w, PAGE_SMALL,
                           "画线的证据均与存证时一致，线的右端为核验日。粗线：可证明未改动的期间。"
                           "点线：无法证明的期间。细线：所依据的原始记录已存证的期间。");
}

/* --- writing the report's table of the defendants' exhibits ----------------------------------- */

static struct page_row make_exhibit_table_row(const struct bytes texts[EXHIBIT_COLUMNS],
                                              enum page_style    style)
{
    static const int widths_pt[EXHIBIT_COLUMNS] = {72, 0, 78, 78, 112};
    struct page_row  row = {.cells_n = EXHIBIT_COLUMNS};
    for (size_t i = 0; i < EXHIBIT_COLUMNS; i++)
        row.cells[i] = (struct page_cell){texts[i], style, PAGE_LEFT, widths_pt[i]};
    return row;
}

static enum gz_err write_exhibit_table_header(struct writing *w)
{
    const struct bytes titles[] = {BYTES_LIT("编号"), BYTES_LIT("证据（提交人）"),
                                   BYTES_LIT("法院收到"), BYTES_LIT("存证"), BYTES_LIT("核验结果")};
    struct page_row    head = make_exhibit_table_row(titles, PAGE_LABEL);
    head.tinted = head.kept = true;
    TRY(write_heading(w, "被告提交的证据"));
    return sheet_add(w->sheet, &head);
}

static enum gz_err write_exhibit_row(struct case_pdf_writer *s, const struct case_defendant *author,
                                     const struct submitted_document *p)
{
    DEFER(buf_fini) struct buf  name = {0}, came = {0}, fixed = {0};
    struct exhibit_verification check;
    TRY(defendant_exhibit_verify(s->desk, p, &check));
    TRY(fonts_add_text(s->writer.fonts, bytes_str(p->content.name), &name));
    TRY(buf_add_str(&name, "（"));
    TRY(fonts_add_text(s->writer.fonts, bytes_str(author->name), &name));
    TRY(buf_add_str(&name, "）"));
    TRY(add_day_or_dash(p->machine_state.received_on, &came));
    TRY(add_day_or_dash(check.recorded_on, &fixed));
    const bool  is_proved = evidence_result_proves_unaltered(check.result);
    const char *unaltered = check.is_deposited ? "诉前留存后未改动" : "提交后存证，此后未改动";
    if (p->is_certificate) unaltered = "原告记录的证书，核验有效";
    const struct bytes texts[] = {
        bytes_str(p->exhibit), buf_bytes(&name), buf_bytes(&came), buf_bytes(&fixed),
        bytes_str(is_proved ? unaltered : evidence_result_label(check.result))};
    struct page_row row = make_exhibit_table_row(texts, PAGE_BODY);
    row.ruled = row.under = true;
    if (!is_proved) row.cells[EXHIBIT_COLUMNS - 1].style = PAGE_STRONG;
    return sheet_add(s->writer.sheet, &row);
}

static enum gz_err write_defendant_exhibit_table(struct case_pdf_writer            *s,
                                                 const struct case_with_defendants *c,
                                                 struct document_requester          reader)
{
    int64_t rows = 0;
    for (const struct case_defendant *d = c->defendants; d < c->defendants + c->defendants_n; d++)
        for (const struct submitted_document *p = d->papers; p < d->papers + d->papers_n; p++) {
            if (p->machine_state.kind != PARTY_PAPER_EVIDENCE ||
                !defendant_document_is_readable_by(c, d, p, reader))
                continue;
            if (rows++ == 0) TRY(write_exhibit_table_header(&s->writer));
            TRY(write_exhibit_row(s, d, p));
        }
    if (rows == 0) return GZ_OK;
    return write_paragraph(
        &s->writer, PAGE_SMALL,
        "本表只列下载人可以查阅的被告证据，于下载时核验，不在二维码所指的记录之内。"
        "无法证明存证前是否改动。编号不连续的，所缺证据已撤回或未向下载人发送。");
}

/* --- assembling the verification report ------------------------------------------------------- */

static enum gz_err write_lines_as_paragraphs(struct writing *w, enum page_style style,
                                             struct buf *lines)
{
    for (size_t start = 0, end = 0; end < lines->n; end++) {
        if (lines->p[end] != '\n') continue;
        lines->p[end] = 0;
        TRY(write_paragraph(w, style, (const char *)lines->p + start));
        start = end + 1;
    }
    return GZ_OK;
}

static enum gz_err write_section_on_recorded_repayments(struct writing                *w,
                                                        const struct repayment_review *review)
{
    DEFER(buf_fini) struct buf findings = {0}, unproved = {0};
    if (repayment_review_is_empty(review)) return GZ_OK;
    TRY(repayment_review_describe_in_full(review, &findings));
    TRY(buf_add_str(&unproved, "本节于下载时核对，不在二维码所指的记录之内。以下事项不能证明：\n"));
    TRY(repayment_review_describe_doubts(review, &unproved));
    TRY(write_heading(w, RECORDS_TITLE));
    TRY(write_lines_as_paragraphs(w, PAGE_BODY, &findings));
    return write_lines_as_paragraphs(w, PAGE_SMALL, &unproved);
}

/* Writes the verdict for the report's banner. A mismatch among the loan's records is stated there
 * too, so that nobody reads only 均未改动 (all files are unaltered). */
static enum gz_err write_overall_verification_result(const struct decoded_suit     *c,
                                                     const struct repayment_review *review,
                                                     struct buf                    *out)
{
    TRY(buf_add_str(out, "原告提交 "));
    TRY(evidence_report_append_summary(c->results.stored, "\n", out));
    const bool has_uncounted = repayment_review_has_uncounted(review);
    if (!repayment_review_contradicts_complaint(review) && !has_uncounted) return GZ_OK;
    const enum repayment_relation_to_claim kind =
        has_uncounted && recorded_repayments_total(&review->repayments, REPAYMENT_OMITTED).n == 0
            ? REPAYMENT_UNCOUNTED
            : REPAYMENT_OMITTED;
    TRY(buf_add_str(out, "\n" RECORDS_TITLE "："));
    if (verdict_says_loan_records_are_faulty(review->completeness.verdict))
        TRY(loan_records_completeness_append_text(&review->completeness, out));
    else
        TRY(repayment_total_append_chinese_text(
            recorded_repayments_total(&review->repayments, kind), kind, out));
    return buf_add_str(out, "。");
}

static enum gz_err write_verification_method(struct case_pdf_writer *s, struct time at,
                                             enum loan_records_completeness_verdict records)
{
    DEFER(buf_fini) struct buf text = {0};
    const struct policy       *policy = log_service_policy(s->desk->court->records->log);
    TRY(buf_add_str(&text, "依据法院自有的账本副本逐份核对，最近一次核验于 "));
    TRY(append_beijing_date_and_time(at, &text));
    TRY(buf_add_all(&text, "。", describe_who_operates_ledger(policy)));
    TRY(write_labelled_text_row(&s->writer, "核验方法", buf_bytes(&text)));
    text.n = 0;
    TRY(buf_add_all(&text, "内容在存证前是否真实；签署人是否为本人；是否另有约定",
                    records == CHAIN_NONE ? "、还款或更正。"
                                          : "或更正。还款见“" RECORDS_TITLE "”一节。",
                    "本报告由系统生成，不构成法官的认定。"));
    return write_labelled_text_row(&s->writer, "核验不能证明的事项", buf_bytes(&text));
}

/* Joins the indented lines of a section to the line above them, to save paper. */
static enum gz_err write_evidence_item_section(struct writing                   *w,
                                               const struct filed_evidence_item *item,
                                               const json_t                     *lines)
{
    DEFER(buf_fini) struct buf title = {0}, text = {0};
    char                       number[TEXT_U64_SIZE];
    const char                *separator = "";
    TRY(buf_add_all(&title, "证据 ", text_of_u64((uint64_t)item->number, number), "　"));
    TRY(fonts_add_text(w->fonts, bytes_str(item->name), &title));
    TRY(buf_add_byte(&title, 0));
    TRY(write_heading(w, (const char *)title.p));
    for (size_t i = 0; i < json_array_size(lines); i++) {
        const char  *filing = json_string_value(json_array_get(lines, i));
        const size_t indent = strspn(filing, " ");
        if (i > 0) TRY(buf_add_str(&text, indent > 2 ? separator : "\n"));
        TRY(fonts_add_text(w->fonts, bytes_str(filing + indent), &text));
        separator = indent > 2 ? "；" : "：";
    }
    TRY(buf_add_byte(&text, 0));
    return write_paragraph(w, PAGE_SMALL, (const char *)text.p);
}

static enum gz_err write_report_annex(struct writing *w, const struct filing_row *f,
                                      const struct filing_content *filing, const json_t *sections)
{
    char number[TEXT_U64_SIZE];
    TRY(write_annex_title(w));
    TRY(write_labelled_text_row(w, "申请编号", bytes_str(f->reference)));
    TRY(write_labelled_text_row(w, "回执编号", bytes_str(f->receipt_id)));
    TRY(write_labelled_text_row(w, "二维码",
                                BYTES_LIT("指向最近一次核验的存证记录，其原文见本 PDF 的附件。")));
    POOL_EACH(item, filing->evidence)
        TRY(write_evidence_item_section(
            w, item, json_object_get(sections, text_of_u64((uint64_t)item->number, number))));
    return GZ_OK;
}

enum gz_err verification_report_pdf(const struct case_with_defendants *c,
                                    struct document_requester reader, struct buf *out)
{
    DEFER(stored_verification_reports_fini) struct stored_verification_reports reports = {0};
    DEFER(case_pdf_writer_fini) struct case_pdf_writer                         s = {0};
    const struct court_staff_context                                          *d = &c->desk;
    const struct filing_row                                                   *f = &c->suit;
    DEFER(buf_fini) struct buf                                                 verdict = {0};
    DEFER(repayment_review_fini) struct repayment_review                       review = {0};
    struct hash                                                                fingerprint;
    TRY(stored_verification_reports_read(d, f, &reports));
    if (reports.newest.n == 0) return GZ_MISSING;
    const enum gz_err found = verification_report_find_fingerprint(d->db, reports.newest_filing_id,
                                                                   reports.newest_at, &fingerprint);
    if (found != GZ_MISSING) TRY(found);
    TRY(suit_compute_repayment_review(&c->decoded, &review));
    TRY(write_overall_verification_result(&c->decoded, &review, &verdict));
    TRY(case_pdf_begin(&s, &c->decoded, "证据核验报告"));
    TRY(case_pdf_write_header(&s, bytes_str(f->court), found == GZ_OK ? &fingerprint : NULL));
    TRY(write_banner(&s.writer, buf_bytes(&verdict)));
    TRY(case_pdf_write_parties(&s));
    TRY(write_verification_method(&s, reports.newest_at, review.completeness.verdict));
    TRY(write_evidence_table(&s.writer, &c->decoded, reports.newest_at));
    TRY(write_section_on_recorded_repayments(&s.writer, &review));
    TRY(write_defendant_exhibit_table(&s, c, reader));
    TRY(write_report_annex(&s.writer, f, &c->decoded.filing, reports.sections));
    const struct pdf_attachment attached = {"verification-report.txt", "text/plain",
                                            "最近一次核验的报告原文", buf_bytes(&reports.newest),
                                            reports.newest_at.s};
    return case_pdf_finish(&s, &attached, out);
}

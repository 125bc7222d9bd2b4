#include "document/certificate_facts.h"

#include "base/beijing.h"
#include "base/chinese_date.h"
#include "base/money.h"
#include "core/json.h"
#include "core/self_signed.h"
#include "document/paper_head.h"
#include "litigation/import_source.h"

enum field_print_format { PART_TEXT, PART_YUAN, PART_DAY, PART_FILE_NAME };
/* A certificate field to print in the summary, with the text that goes before and after its
 * value. */
struct certificate_summary_field {
    const char             *field, *prefix, *suffix;
    enum field_print_format format;
};
static const struct certificate_summary_field document_parts[] = {
    {"paper", "", "", PART_TEXT},
    {"file/1", "", "", PART_FILE_NAME},
    {"contract_no", "合同编号 ", "", PART_TEXT},
    {"note_no", "借据编号 ", "", PART_TEXT},
    {NULL, NULL, NULL, PART_TEXT}};
/* The fields that a certificate's summary prints about a contract's signing. The borrower is listed
 * apart from the electronic signature's owner, who is often the bank itself. */
static const struct certificate_summary_field signer_parts[] = {
    {"borrower.name", "记录写明借款人是 ", "", PART_TEXT},
    {"method", "签署方式是", "", PART_TEXT},
    {"signature.signer", "文件中的电子签名出自 ", "", PART_TEXT},
    {"signature.result", "核验电子签名：", "", PART_TEXT},
    {NULL, NULL, NULL, PART_TEXT}};
static const struct certificate_summary_field loan_parts[] = {
    {"amount", "", " 元", PART_YUAN},
    {"rate", "年利率 ", "%", PART_TEXT},
    {"term.end", "", "到期", PART_DAY},
    {"from_note", "其中", "按借据记入，未对照合同", PART_TEXT},
    {NULL, NULL, NULL, PART_TEXT}};
static const struct certificate_summary_field repayment_parts[] = {
    {"reverses", "冲正流水号 ", " 的还款", PART_TEXT},
    {"principal", "本金 ", " 元", PART_YUAN},
    {"interest", "利息 ", " 元", PART_YUAN},
    {"penalty", "罚息 ", " 元", PART_YUAN},
    {"compound", "复利 ", " 元", PART_YUAN},
    {"channel", "渠道是", "", PART_TEXT},
    {"unsplit", "未分本息的 ", " 元", PART_YUAN},
    {"party.name", "还款人是 ", "", PART_TEXT},
    {NULL, NULL, NULL, PART_TEXT}};
static const struct certificate_summary_field rate_parts[] = {{"from", "自", "起", PART_DAY},
                                                              {"rate", "年利率 ", "%", PART_TEXT},
                                                              {NULL, NULL, NULL, PART_TEXT}};
static const struct certificate_summary_field status_parts[] = {
    {"status", "", "", PART_TEXT},
    {"party.name", "当事人是 ", "", PART_TEXT},
    {NULL, NULL, NULL, PART_TEXT}};
static const struct {
    const char                             *kind, *label;
    const struct certificate_summary_field *parts;
} kind_facts[] = {
    {"loan.contract", "签署人", signer_parts}, {"loan.contract", "借款", loan_parts},
    {"loan.drawdown", "借款", loan_parts},     {"loan.repayment", "还款", repayment_parts},
    {"loan.rate", "利率", rate_parts},         {"loan.status", "状态", status_parts}};

static enum gz_err add_disclosed_file_name(struct fonts *fonts, const struct disclosure *d,
                                           struct buf *out)
{
    DEFER(buf_fini) struct buf name = {0};
    struct disclosed_file      file;
    TRY(disclosed_file_decode(d, &file));
    TRY(buf_reserve(&name, file.name.n + 1));
    name.n = json_unescape(file.name, name.p);
    return fonts_add_text(fonts, buf_bytes(&name), out);
}

/* Appends a value formatted as `form`. A value that does not parse is printed as recorded. */
static enum gz_err add_formatted_field_value(struct fonts *fonts, const struct disclosure *d,
                                             enum field_print_format form, struct buf *out)
{
    DEFER(buf_fini) struct buf text = {0};
    struct money               amount;
    struct date                day;
    if (form == PART_FILE_NAME) return add_disclosed_file_name(fonts, d, out);
    TRY(page_add_value(fonts, d->value, &text));
    if (form == PART_YUAN && money_decode(buf_bytes(&text), &amount) == GZ_OK)
        return money_add_grouped(amount, out);
    if (form == PART_DAY && date_decode(buf_bytes(&text), &day) == GZ_OK)
        return date_append_in_chinese(day, out);
    return buf_add(out, buf_bytes(&text));
}

static enum gz_err add_certificate_fields_to_summary(struct fonts                           *fonts,
                                                     const struct verify_report             *r,
                                                     const struct certificate_summary_field *parts,
                                                     struct buf                             *out)
{
    for (const struct certificate_summary_field *p = parts; p->field != NULL; p++)
        for (size_t i = 0; i < r->disclosures_n; i++) {
            if (!bytes_eq(r->disclosures[i].name, bytes_str(p->field))) continue;
            TRY(buf_add_all(out, out->n > 0 ? "，" : "", p->prefix));
            TRY(add_formatted_field_value(fonts, &r->disclosures[i], p->format, out));
            TRY(buf_add_str(out, p->suffix));
        }
    return GZ_OK;
}

static enum gz_err write_certificate_fact_row(struct writing *w, const char *label,
                                              const struct buf *text)
{
    return write_value(w, label, text->n > 0 ? buf_bytes(text) : BYTES_LIT("证书未披露"),
                       PAGE_BODY);
}

/* Appends a Beijing time such as "2026年6月8日 09:49". `day` is the date of `t`. If `t` is outside
 * the supported calendar, `day` is zero and nothing is appended. */
static enum gz_err add_beijing_date_and_time(struct date day, struct time t, struct buf *out)
{
    char text[TIME_TEXT_SIZE];
    if (day.year == 0) return GZ_OK;
    TRY(date_append_in_chinese(day, out));
    return buf_addf(out, " %.5s", time_encode(t, BEIJING_MINUTES, text) + DATE_TEXT_SIZE);
}

static enum gz_err write_stated_time(struct writing *w, const char *label, uint64_t unix_s)
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(page_add_time(unix_s, &text));
    TRY(buf_add_str(&text, "（提交机构自称）"));
    return write_certificate_fact_row(w, label, &text);
}

/* Prints when the event happened and when it was recorded as evidence, with a warning if the
 * recording was late. It never says "on time", because the original document has not been checked
 * at this point. */
static enum gz_err write_event_and_recording_times(struct writing                *w,
                                                   const struct certificate_page *page)
{
    DEFER(buf_fini) struct buf  happened = {0}, fixed = {0}, sentence = {0};
    const struct verify_report *r = page->report;
    const struct fixing        *f = &page->words.fixing;
    const struct time           proven = {(int64_t)verify_time_shown(r, r->proven_time), 0};
    if (r->has_occurred_at) TRY(add_beijing_date_and_time(f->happened, r->occurred_at, &happened));
    else if (f->happened.year != 0) TRY(date_append_in_chinese(f->happened, &happened));
    TRY(buf_add_str(&happened, happened.n > 0 ? "（提交机构自称）"
                               : f->is_made   ? "为起诉制作"
                                              : "发生时间未载明"));
    TRY(write_certificate_fact_row(w, "发生", &happened));
    if (verify_stated_time(r) != 0)
        return write_stated_time(w, "存证", verify_time_shown(r, verify_stated_time(r)));
    const bool was_recorded_earlier =
        f->fixed.year != 0 &&
        date_to_days(date_in_beijing(r->entry.recorded_at)) < date_to_days(f->fixed);
    if (was_recorded_earlier) TRY(write_stated_time(w, "登记", (uint64_t)r->entry.recorded_at.s));
    TRY(add_beijing_date_and_time(f->fixed, proven, &fixed));
    TRY(write_certificate_fact_row(w, "存证", &fixed));
    if (fixing_days(f) == 0 || f->fixed.year == 0) return GZ_OK;
    TRY(fixing_add_sentence(f, &sentence));
    return write_value(w, "请注意", buf_bytes(&sentence), PAGE_STRONG);
}

static enum gz_err write_cosigning_organisations(struct writing *w, const struct verify_report *r,
                                                 const json_t *directory)
{
    DEFER(buf_fini) struct buf names = {0};
    const struct policy       *policy = r->version->policy;
    size_t                     n = 0;
    for (size_t i = 0; i < policy_count_witnesses(policy); i++) {
        if (r->witness_times[i] == 0) continue;
        if (n++ > 0) TRY(buf_add_str(&names, "、"));
        const struct bytes witness = bytes_str(policy_witness(policy, i, NULL)->name);
        TRY(fonts_add_text(w->fonts, directory_name(directory, witness), &names));
    }
    TRY(buf_addf(&names, "，共 %zu 家", n));
    return write_certificate_fact_row(w, "见证机构", &names);
}

/* Where no court witnesses, a time stamp is the only thing that does not come from the bank. */
static enum gz_err write_timestamp_row(struct writing *w, const struct verify_report *r)
{
    const char *text =
        r->timestamps_n == 0 ? "未附" : "附有时间戳。其签发机构和时间，须凭该机构的证书另行核验。";
    return write_labelled_text_row(w, "时间戳", bytes_str(text));
}

static enum gz_err write_note_on_import(struct writing *w, const struct verify_report *r)
{
    for (const struct disclosure *d = r->disclosures; d < r->disclosures + r->disclosures_n; d++)
        if (bytes_eq(d->name, BYTES_LIT("source_system")) &&
            bytes_eq(d->value, BYTES_LIT("\"" IMPORT_SOURCE_SYSTEM "\"")))
            return write_value(w, "来源", BYTES_LIT(IMPORT_PROVES "。"), PAGE_STRONG);
    return GZ_OK;
}

enum gz_err certificate_write_facts(struct writing *w, const struct certificate_page *page)
{
    DEFER(buf_fini) struct buf  text = {0};
    const struct verify_report *r = page->report;
    TRY(fonts_add_text(w->fonts, page->words.kind.n > 0 ? page->words.kind : r->entry.kind, &text));
    TRY(add_certificate_fields_to_summary(w->fonts, r, document_parts, &text));
    TRY(write_certificate_fact_row(w, "文件", &text));
    for (size_t i = 0; i < COUNT_OF(kind_facts); i++) {
        if (!bytes_eq(r->entry.kind, bytes_str(kind_facts[i].kind))) continue;
        text.n = 0;
        TRY(add_certificate_fields_to_summary(w->fonts, r, kind_facts[i].parts, &text));
        TRY(write_certificate_fact_row(w, kind_facts[i].label, &text));
    }
    TRY(write_event_and_recording_times(w, page));
    TRY(write_note_on_import(w, r));
    if (verify_stated_time(r) == 0) TRY(write_cosigning_organisations(w, r, page->directory));
    else TRY(write_timestamp_row(w, r));
    return write_labelled_text_row(w, "存证方式",
                                   bytes_str(describe_who_operates_ledger(r->version->policy)));
}

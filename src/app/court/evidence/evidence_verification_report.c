#include "app/court/evidence/evidence_verification_report.h"

#include "app/court/evidence/evidence_verification_results.h"
#include "app/verify/report_fixing.h"
#include "base/beijing.h"
#include "base/chinese_date.h"
#include "base/text.h"
#include "core/json.h"
#include "core/wording.h"
#include "document/paper_head.h"
#include "document/printed_text.h"
#include "host/json_type_conversions.h"

enum { RECORDS_NAMED_MAX = 20 };

static enum gz_err append_beijing_time(int64_t unix_s, struct buf *out)
{
    char text[TIME_TEXT_SIZE];
    (void)time_encode((struct time){unix_s, 0}, BEIJING_MINUTES, text);
    return buf_addf(out, "%.10s %.8s", text, text + 11);
}

/* Appends text without control or invisible characters, which could manipulate a terminal. Tabs and
 * line breaks become spaces. */
static enum gz_err add_sanitised_text(struct bytes text, struct buf *out)
{
    for (size_t at = 0; at < text.n;) {
        const size_t   from = at;
        const uint32_t rune = text_next_rune(text, &at),
                       printed = printed_text_normalise_rune(rune);
        if (!text_is_hidden_rune(rune)) TRY(buf_add(out, bytes_slice(text, from, at)));
        else if (rune == '\t' || printed == '\n') TRY(buf_add_byte(out, ' '));
    }
    return GZ_OK;
}

/* LAW 人民法院在线诉讼规则#17: appends the checks that show whether the item was altered after it
 * was recorded. */
static enum gz_err append_tampering_checks(const struct verify_report *r, struct buf *out)
{
    TRY(buf_add_str(out, "  上链后是否改动（在线诉讼规则第十七条）\n"));
    for (unsigned i = 1; i <= VERIFY_CHECKS; i++) {
        const char *detail = verify_detail(r, i);
        TRY(buf_addf(out, "    %u. %s：%s", i, wording_check(LANG_ZH, i),
                     wording_outcome(LANG_ZH, r->outcomes[i - 1])));
        if (detail != NULL) TRY(buf_addf(out, "，%s", wording_reason(LANG_ZH, detail)));
        TRY(buf_add_str(out, "\n"));
    }
    return GZ_OK;
}

static const struct disclosure *find_disclosed_field(const struct verify_report *r,
                                                     const char                 *name)
{
    for (size_t i = 0; i < r->disclosures_n; i++)
        if (bytes_eq(r->disclosures[i].name, bytes_str(name))) return &r->disclosures[i];
    return NULL;
}

static enum gz_err append_disclosed_value(const struct disclosure *d, struct buf *out)
{
    DEFER(buf_fini) struct buf text = {0};
    struct json                j;
    struct bytes               body;
    if (json_init(&j, d->value) != GZ_OK || json_string_raw(&j, &body) != GZ_OK)
        return add_sanitised_text(d->value, out);
    TRY(buf_reserve(&text, body.n + 1));
    text.n = json_unescape(body, text.p);
    return add_sanitised_text(buf_bytes(&text), out);
}

/* LAW 人民法院在线诉讼规则#18: the factors that support the item's authenticity before it was
 * recorded. They are the submitter's own statements, which the chain does not prove. */
static enum gz_err append_submitters_claims_of_authenticity(const struct verify_report *r,
                                                            struct buf                 *out)
{
    static const char *const factors[][2] = {
        {"source_system", "来源系统"}, {"gen_mechanism", "生成机制"}, {"storage", "存储"},
        {"notarisation", "公证"},      {"witness", "见证"},           {"corroboration", "佐证"}};
    DEFER(buf_fini) struct buf absent = {0};
    TRY(buf_add_str(out,
                    "  上链前的情况（在线诉讼规则第十八条；系存证方自述，链上记录不能证明）\n"));
    for (size_t i = 0; i < COUNT_OF(factors); i++) {
        const struct disclosure *d = find_disclosed_field(r, factors[i][0]);
        if (d == NULL) {
            TRY(buf_add_all(&absent, absent.n == 0 ? "    证书未载明：" : "、", factors[i][1]));
            continue;
        }
        TRY(buf_addf(out, "    %s：", factors[i][1]));
        TRY(append_disclosed_value(d, out));
        TRY(buf_add_str(out, "\n"));
    }
    TRY(buf_add(out, buf_bytes(&absent)));
    return absent.n == 0 ? GZ_OK : buf_add_str(out, "\n");
}

static enum gz_err append_evidence_number_and_chain_index(const struct verified_certificate *c,
                                                          struct buf                        *out)
{
    const struct verify_report *r = &c->report;
    TRY(buf_addf(out, "  证据编号：%.*s\n  链上序号：%llu\n", (int)r->entry.id.n,
                 (const char *)r->entry.id.p, (unsigned long long)r->index));
    if (!evidence_result_proves_unaltered(c->result)) return GZ_OK;
    TRY(buf_add_str(out, "  不晚于："));
    TRY(append_beijing_time((int64_t)verify_time_shown(r, r->proven_time), out));
    TRY(buf_add_str(out, "（北京时间）已存证\n"));
    return c->is_corrected ? buf_add_str(out, "  注意：存证方此后登记了对该记录的更正\n") : GZ_OK;
}

static const char *json_text_or_default(const json_t *object, const char *name,
                                        const char *otherwise)
{
    const char *text = json_string_value(json_object_get(object, name));
    return text == NULL ? otherwise : text;
}

static enum evidence_verification_result verification_result_from_json(const json_t *row)
{
    enum evidence_verification_result r = GATE_PENDING;
    (void)!evidence_result_parse(json_text_or_default(row, "result", ""), &r);
    return r;
}

static enum gz_err append_cited_record_line(const json_t *r, size_t number, struct buf *out)
{
    const enum evidence_verification_result result = verification_result_from_json(r);
    TRY(buf_addf(out, "    第 %zu 条 %s %s：", number,
                 json_text_or_default(r, "kind_label", "记录"), json_text_or_default(r, "id", "")));
    if (!evidence_result_proves_unaltered(result))
        return buf_add_all(out, evidence_result_label(result), "\n");
    return buf_addf(out, "发生 %s，存证 %s%s\n", json_text_or_default(r, "happened", "未载明"),
                    json_text_or_default(r, "fixed", ""),
                    json_object_get(r, "is_corrected") != NULL ? "；此后有更正" : "");
}

/* Appends the records that an exhibit cites. A loan has hundreds, so only these are listed: records
 * that failed verification or were corrected, and the first RECORDS_NAMED_MAX that were not
 * recorded on time. */
static enum gz_err append_cited_records(const json_t *records, struct buf *out)
{
    size_t late = 0;
    if (json_array_size(records) == 0) return GZ_OK;
    TRY(buf_addf(out, "  原始记录：已提交 %zu 条，逐条核验\n", json_array_size(records)));
    for (size_t i = 0; i < json_array_size(records); i++) {
        const json_t *r = json_array_get(records, i);
        const bool is_plain = evidence_result_proves_unaltered(verification_result_from_json(r)) &&
                              json_object_get(r, "is_corrected") == NULL;
        const struct fixing dates = recording_delay_from_json(r);
        if (is_plain && fixing_days(&dates) == 0) continue;
        if (!is_plain || ++late <= RECORDS_NAMED_MAX) TRY(append_cited_record_line(r, i + 1, out));
    }
    if (late <= RECORDS_NAMED_MAX) return GZ_OK;
    return buf_addf(out, "    同类记录另有 %zu 条\n", late - RECORDS_NAMED_MAX);
}

/* The result 一致 (matches) is always followed by the recording delay, because a match proves
 * nothing about the time before recording. */
static enum gz_err append_item_conclusion(const struct verified_evidence_item *found,
                                          struct buf                          *out)
{
    char delay_label[DELAY_LABEL_SIZE];
    TRY(buf_addf(out, "  结论：%s", evidence_result_label(found->result)));
    if (found->result != found->certificate.result &&
        !evidence_result_proves_unaltered(found->result))
        TRY(buf_add_str(out, "（其原始记录）"));
    if (found->genuine_recorded_on.year != 0) {
        TRY(buf_add_str(out, "\n  存证的是另一份文件，"));
        TRY(date_append_in_chinese(found->genuine_recorded_on, out));
        TRY(buf_add_str(out, "存证。"));
    }
    if (evidence_result_proves_unaltered(found->result)) {
        TRY(buf_addf(out, "；%s\n  ",
                     recording_delay_short_label(&found->recording_delay, delay_label)));
        TRY(fixing_add_sentence(&found->recording_delay, out));
    }
    return buf_add_str(out, "\n");
}

enum gz_err evidence_report_add_item(const struct filing_evidence *item, const struct upload *file,
                                     const struct verified_evidence_item *found, struct buf *out)
{
    const struct verify_report *r = &found->certificate.report;
    char                        sm3[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(file->sm3.b), sm3);
    TRY(buf_addf(out, "\n证据 %llu　", (unsigned long long)item->number));
    TRY(add_sanitised_text(item->name, out));
    TRY(buf_add_str(out, "\n"));
    TRY(append_item_conclusion(found, out));
    TRY(buf_addf(out, "  文件：%llu 字节，SM3 %s\n", (unsigned long long)file->size, sm3));
    if (!found->certificate.has_report)
        return buf_add_str(out, "  无可核验的存证证书，由法官依其他证据审查。\n");
    if (r->quorum_time > 0) TRY(append_evidence_number_and_chain_index(&found->certificate, out));
    TRY(append_tampering_checks(r, out));
    TRY(append_submitters_claims_of_authenticity(r, out));
    return append_cited_records(found->records, out);
}

/* --- assembling the complete evidence verification report ------------------------------------- */

enum evidence_verification_result worst_evidence_result(
    const struct evidence_results_with_report *e)
{
    enum evidence_verification_result worst = GATE_MATCHES;
    JSON_EACH(result, e->results) {
        const enum evidence_verification_result r = verification_result_from_json(result);
        if (r > worst) worst = r;
    }
    return worst;
}

enum gz_err evidence_report_append_summary(const json_t *results, const char *separator,
                                           struct buf *out)
{
    const size_t n = json_array_size(results);
    size_t       proved = 0, late = 0, imported = 0;
    for (size_t i = 0; i < n; i++) {
        const struct evidence_result r = evidence_result_decode(json_array_get(results, i));
        proved += evidence_result_proves_unaltered(r.result);
        imported += r.is_imported;
        late += r.is_late && !r.is_imported;
    }
    if (n == 0) return buf_add_str(out, "0 份证据。");
    if (proved == n) TRY(buf_addf(out, "%zu 份证据，存证后均未改动。", n));
    else TRY(buf_addf(out, "%zu 份证据，其中 %zu 份无法证明是存证时的文件。", n, n - proved));
    if (late + imported == 0) return GZ_OK;
    TRY(buf_add_str(out, separator));
    if (imported > 0)
        TRY(buf_addf(out, "%zu 份证据涉及事后导入%s", imported, late > 0 ? "，" : ""));
    if (late > 0) TRY(buf_addf(out, "%zu 份证据存证明显延迟", late));
    return buf_add_str(out, "；无法证明存证前是否改动。");
}

/* Appends the summary for the judge: whether anything was altered, and each item that is not proved
 * to have been recorded on the day of its event. */
static enum gz_err append_summary_for_judge(const struct evidence_results_with_report *e,
                                            struct buf                                *out)
{
    TRY(buf_add_str(out, "本次提交 "));
    TRY(evidence_report_append_summary(e->results, "", out));
    TRY(buf_add_str(out, "\n"));
    JSON_EACH(result, e->results) {
        const json_t *row = result, *delay = json_object_get(row, "fixing");
        const bool is_proved = evidence_result_proves_unaltered(verification_result_from_json(row));
        if (strcmp(json_text_or_default(delay, "tone", ""), "ok") == 0) continue;
        TRY(buf_addf(out, "  第 %lld 份：%s\n", (long long)json_member_int(row, "number"),
                     is_proved ? json_text_or_default(delay, "short", "")
                               : evidence_result_label(verification_result_from_json(row))));
    }
    return GZ_OK;
}

enum gz_err evidence_report_write(const struct court *c, const struct filing_row *filed,
                                  struct time at, const struct evidence_results_with_report *e,
                                  struct buf *out)
{
    struct log_status log;
    log_service_status(c->records->log, &log);
    const struct policy *policy = log_service_policy(c->records->log);
    TRY(buf_add_str(out, "证据核验报告\n\n"));
    TRY(append_summary_for_judge(e, out));
    TRY(buf_addf(out, "\n申请编号：%s\n回执编号：%s\n核验时间：", filed->reference,
                 filed->receipt_id));
    TRY(append_beijing_time(at.s, out));
    TRY(buf_addf(out,
                 "（北京时间）\n核验依据：法院自有的链上副本，共 %llu 条，已共签至 %llu 条\n"
                 "最不利的结论：%s\n",
                 (unsigned long long)log.size, (unsigned long long)log.published_size,
                 evidence_result_label(worst_evidence_result(e))));
    /* LAW 人民法院在线诉讼规则#16 covers data stored by blockchain technology. State how the data
     * is stored, so that the judge can decide whether the rule applies. */
    TRY(buf_add_all(out, "存证方式：", describe_who_operates_ledger(policy), "\n"));
    TRY(buf_add(out, e->report));
    return buf_add_str(out, "\n核验不能证明的事项\n"
                            "  内容在存证前是否真实；此后是否另有约定、还款或更正；证书以外的说明。"
                            "\n"
                            "  本报告由系统核验生成，双方所见相同；不构成法官的认定。\n");
}

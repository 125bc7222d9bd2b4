/* Compares the pleaded delivery date of the acceleration notice with the notice's record and
 * delivery receipt. The claim for the whole principal, and for penalty interest on it, depends on
 * that date. A complaint that declares the loan due itself needs no notice. */
#include <stdio.h>
#include <string.h>

#include "app/court/comparison/complaint_evidence_comparison.h"
#include "app/court/pleaded_facts.h"
#include "app/pleaded_declaration.h"
#include "base/beijing.h"
#include "base/chinese_date.h"
#include "host/json_member.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/suit_field_schema.h"

enum { TEXT_SIZE = 128 };

static bool id_number_differs_from_borrowers(const struct complaint_comparison_context *c,
                                             struct bytes                               number)
{
    const struct bytes id = proved_record_field(c->evidence, c->contract, "borrower.id_number");
    const struct bytes code = proved_record_field(c->evidence, c->contract, "borrower.credit_code");
    return number.n > 0 && id.n + code.n > 0 && !id_numbers_match(number, id) &&
           !id_numbers_match(number, code);
}

/* Whether the record is an acceleration or termination notice to the borrower, with one of the
 * delivery results in `deliveries`. A notice without an addressee counts as the borrower's. A
 * guarantor's copy does not accelerate the loan. */
static bool is_notice_with_delivery_result(const struct complaint_comparison_context *c,
                                           const struct voucher_record *r, const char *deliveries)
{
    const struct bank_records_proved_by_evidence *p = c->evidence;
    const struct bytes                            to = proved_record_field(p, r, "party.name");
    return proved_record_is_current_and_of_kind(p, r, "loan.notice") &&
           !comparison_record_is_for_other_contract(c, r) &&
           (to.n == 0 ||
            texts_compare_leniently(proved_record_field(p, c->contract, "borrower.name"), to) !=
                TEXTS_DIFFER) &&
           !id_number_differs_from_borrowers(c, proved_record_field(p, r, "party.id_number")) &&
           spaced_list_contains_word(BYTES_LIT("宣布提前到期 解除合同"),
                                     proved_record_field(p, r, "notice_kind")) &&
           spaced_list_contains_word(bytes_str(deliveries), proved_record_field(p, r, "delivery"));
}

/* Writes the delivery date, such as "2026年10月24日", or "" if the record does not disclose it. */
static const char *format_notice_delivery_day(const struct bank_records_proved_by_evidence *p,
                                              const struct voucher_record *r, char out[TEXT_SIZE])
{
    const struct bytes text = proved_record_field(p, r, "delivered_at");
    struct time        at;
    struct date        day;
    out[0] = 0;
    if (time_decode(text, &at) == GZ_OK) day = date_in_beijing(at);
    else if (date_decode(text, &day) != GZ_OK) return out;
    (void)snprintf(out, TEXT_SIZE, "%s", date_in_chinese(day).text);
    return out;
}

/* Returns the loan's acceleration notice that was delivered on the date which the complaint states,
 * or else any delivered one. A notice filed as evidence is preferred to one that an exhibit only
 * cites. */
static const struct voucher_record *find_delivered_acceleration_notice(
    const struct complaint_comparison_context *c, struct bytes pleaded_date)
{
    const struct bank_records_proved_by_evidence *p = c->evidence;
    const struct voucher_record                  *best = NULL;
    int                                           best_fit = -1;
    char                                          day[TEXT_SIZE];
    for (const struct voucher_record *r = p->records; r < p->records + p->rows.records_n; r++) {
        if (!is_notice_with_delivery_result(c, r, "已送达 已签收") ||
            format_notice_delivery_day(p, r, day)[0] == 0)
            continue;
        const int fit = 2 * bytes_eq(pleaded_date, bytes_str(day)) +
                        proved_record_find_evidence_source(p, r)->is_evidence_item;
        if (fit <= best_fit) continue;
        best_fit = fit;
        best = r;
    }
    return best;
}

static bool has_notice_returned_undelivered(const struct complaint_comparison_context *c)
{
    const struct bank_records_proved_by_evidence *p = c->evidence;
    for (size_t i = 0; i < p->rows.records_n; i++)
        if (is_notice_with_delivery_result(c, &p->records[i], "未送达 拒收")) return true;
    return false;
}

static enum gz_err compare_notice(const struct complaint_comparison_context *c, struct date pleaded)
{
    char day[TEXT_SIZE], with[TEXT_SIZE], filed[TEXT_SIZE] = "";
    if (pleaded.year != 0) (void)snprintf(filed, sizeof filed, "%s", date_in_chinese(pleaded).text);
    struct complaint_field_comparison row = {.label = "提前到期通知的送达",
                                             .json_pointer = "/elements/early_maturity",
                                             .reason = "claims_unclear",
                                             .filed = bytes_str(filed),
                                             .message = "未从证据中读取到送达记录，未核对"};
    row.record = find_delivered_acceleration_notice(c, row.filed);
    if (row.record == NULL) return comparison_append_check(c, &row);
    const json_int_t receipt =
        proved_record_find_evidence_source(c->evidence, row.record)->second_file_item_number;
    row.proved = bytes_str(format_notice_delivery_day(c->evidence, row.record, day));
    if (row.filed.n > 0 && !bytes_eq(row.filed, row.proved)) {
        row.result = COMPARISON_DIFFERS;
        row.message = "送达日期与通知记录不符";
    } else if (has_notice_returned_undelivered(c)) {
        row.result = COMPARISON_DOUBTFUL;
        row.message = "另有提前到期通知被退回或拒收的记录，请审查是否送达";
    } else if (receipt == 0) {
        row.message = "未提交送达回执，送达日期仅有原告的记录";
    } else if (row.filed.n == 0) {
        row.message = "已提交送达回执；未读取到起诉状所称的送达日期，未核对";
    } else {
        (void)snprintf(with, sizeof with, "通知记录（送达回执见证据 %lld）", (long long)receipt);
        row.result = COMPARISON_MATCHES;
        row.message = NULL;
        row.source_label = with;
    }
    return comparison_append_check(c, &row);
}

/* The records can show only that the contract has the clause on which the complaint relies. */
static enum gz_err compare_clause(const struct complaint_comparison_context *c)
{
    struct complaint_field_comparison row = {
        .label = "提前到期条款（以起诉状宣布）",
        .json_pointer = "/elements/early_maturity",
        .reason = "claims_unclear",
        .filed = json_member_bytes(c->elements, "acceleration_clause"),
        .proved = proved_record_field(c->evidence, c->contract, "clause.acceleration"),
        .message = "未读取到起诉状所引或合同记录所载的条款，请查阅合同"};
    if (row.filed.n == 0 || row.proved.n == 0) return comparison_append_check(c, &row);
    row.record = c->contract;
    row.result = bytes_eq(row.filed, row.proved) ? COMPARISON_MATCHES : COMPARISON_DIFFERS;
    row.message = row.result == COMPARISON_MATCHES ? NULL : "条款序号与合同记录不符";
    return comparison_append_check(c, &row);
}

static enum gz_err report_pleaded_service(const struct complaint_comparison_context *c,
                                          struct date                                served_on)
{
    char day[TEXT_SIZE];
    (void)snprintf(day, sizeof day, "%s", date_in_chinese(served_on).text);
    const struct complaint_field_comparison row = {
        .label = "起诉状副本的送达",
        .json_pointer = "/elements/complaint_served_date",
        .reason = "claims_unclear",
        .filed = bytes_str(day),
        .message = "本院按原告所称的送达日期重算，请对照送达凭证"};
    return comparison_append_check(c, &row);
}

enum gz_err comparison_check_notice_delivery(const struct complaint_comparison_context *c)
{
    if (!json_member_is(c->elements, "early_maturity", "是")) return GZ_OK;
    const struct pleaded_declaration declared = pleaded_declaration_read(c->elements);
    const struct date                notified_on = pleaded_facts_notice_day(c->elements);
    if (!pleaded_declaration_exists(declared)) return compare_notice(c, notified_on);
    if (notified_on.year != 0) TRY(compare_notice(c, notified_on));
    if (declared.served_on.year != 0) TRY(report_pleaded_service(c, declared.served_on));
    return compare_clause(c);
}

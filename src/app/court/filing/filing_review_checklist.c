#include "app/court/filing/filing_review_checklist.h"

#include <stdio.h>
#include <string.h>

#include "app/court/defendant_details_in_complaint.h"
#include "app/court/evidence/evidence_verifier.h"
#include "app/court/filing_json_helpers.h"
#include "app/court/cases_lost_in_restore.h"
#include "base/identity_document.h"
#include "base/money.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum { TEXT_SIZE = 1024 };

static const char *const result_names[] = {"unchecked", "matches", "differs"};

struct checklist_builder {
    const struct filing_review_input *in;
    struct review_checklist          *out;
    bool                              lists_automatic_checks;
};

void review_checklist_fini(struct review_checklist *p)
{
    pool_fini(&p->pool);
}

/* Appends a row to the checklist. The row's strings are copied, because callers build them on the
 * stack. */
static enum gz_err add_checklist_row(const struct checklist_builder *r,
                                     const struct checklist_row     *point)
{
    struct checklist_row p = *point;
    const char **const   texts[] = {&p.label, &p.value, &p.message, &p.json_pointer,
                                    &p.left_to_check};
    for (size_t i = 0; i < COUNT_OF(texts); i++)
        if (*texts[i] != NULL) *texts[i] = pool_copy_string(&r->out->pool, bytes_str(*texts[i]));
    POOL_APPEND(&r->out->pool, *r->out, &p);
    return pool_check_for_failed_allocation(&r->out->pool);
}

static bool was_field_compared_with_evidence(const struct checklist_builder *r,
                                             const char                     *json_pointer)
{
    return find_json_row_by_field(r->in->comparisons, "at", json_pointer) != NULL;
}

const char *label_of_code_in_acceptance_rules(const json_t *policy, const char *code)
{
    const char *label = json_string_value(json_object_get(json_object_get(policy, "labels"), code));
    return label == NULL ? code : label;
}

const char *checklist_row_severity_name(enum checklist_row_severity severity)
{
    static const char *const names[] = {"", "ok", "wait", "warn", "bad"};
    return names[severity];
}

static enum checklist_row_severity severity_of_comparison_with_evidence(const json_t *check)
{
    enum checklist_row_severity tone = POINT_BAD;
    while (tone != POINT_UNCHECKED &&
           !json_member_is(check, "tone", checklist_row_severity_name(tone)))
        tone--;
    return tone;
}

bool checklist_row_needs_attention(const struct checklist_row *point)
{
    return point->severity >= POINT_WARN;
}

bool evidence_comparison_needs_attention(const json_t *check)
{
    return severity_of_comparison_with_evidence(check) >= POINT_WARN;
}

/* --- checking the parties --------------------------------------------------------------------- */

static const char *id_number_problem(const struct checklist_builder *r,
                                     const struct filed_party       *party)
{
    const struct bytes number = bytes_str(party->id_number);
    const bool         is_person = party->is_person;
    if (number.n == 0) return is_person ? "缺少公民身份号码" : "缺少统一社会信用代码";
    const enum check_digit found = is_person
                                       ? identity_document_check(DOCUMENTS, number, r->in->today)
                                       : credit_code_check(number);
    if (check_digit_passes(found)) return NULL;
    return is_person ? "公民身份号码有误：校验不通过" : "统一社会信用代码有误：校验不通过";
}

/* LAW 民事诉讼法#124: the defendant's address must allow service. So it needs a digit or a word
 * such as 号 that identifies a building. Returns the problem, or NULL. */
static const char *address_problem(const char *address)
{
    static const char *const address_keywords[] = {"号", "村", "组", "室", "栋", "幢", "队"};
    if (address[0] == 0) return "缺少住所地";
    for (size_t i = 0; i < COUNT_OF(address_keywords); i++)
        if (strstr(address, address_keywords[i]) != NULL) return NULL;
    return strpbrk(address, "0123456789") != NULL ? NULL : "住所地未具体到门牌";
}

void format_party_role_label(const char *role, size_t ordinal, size_t count, char *out, size_t size)
{
    static const char *const numerals[] = {"一", "二", "三", "四", "五",
                                           "六", "七", "八", "九", "十"};
    if (count == 1) (void)snprintf(out, size, "%s", role);
    else if (ordinal <= COUNT_OF(numerals))
        (void)snprintf(out, size, "%s%s", role, numerals[ordinal - 1]);
    else (void)snprintf(out, size, "%s%zu", role, ordinal);
}

/* Whether the party's identity number or credit code has a valid check digit. A genuine number can
 * fail: passports and permits have no check digit, and Xiamen's earliest credit codes have a wrong
 * one. */
static bool party_id_has_valid_check_digit(const struct checklist_builder *r,
                                           const struct filed_party       *party)
{
    const struct bytes number = bytes_str(party->id_number);
    return (party->is_person ? id_number_check(number, r->in->today) : credit_code_check(number)) ==
           CHECK_DIGIT_OK;
}

static enum gz_err add_party_checklist_row(const struct checklist_builder *r,
                                           const struct filed_party *party, const char *label)
{
    const bool  is_defendant = party->role == CASE_DEFENDANT;
    const char *trouble = id_number_problem(r, party),
               *member = trouble == NULL ? "name" : "id_number";
    const bool  has_digit = party_id_has_valid_check_digit(r, party);
    const char *digit = has_digit ? "证件号码校验通过" : "证件号码仅检查格式";
    char        place[64], unchecked[TEXT_SIZE];
    if (trouble == NULL && is_defendant) {
        trouble = address_problem(party->address);
        if (trouble != NULL) member = "address";
    }
    (void)snprintf(place, sizeof place, "/participants/%d/%s", party->position - 1, member);
    (void)snprintf(unchecked, sizeof unchecked, "%s；%s", digit,
                   is_defendant ? "住所地已填写，准确性未核对" : "主体资格未核对");
    return add_checklist_row(
        r, &(struct checklist_row){.group = "当事人",
                                   .label = label,
                                   .role = party->role_name,
                                   .value = party->name,
                                   .severity = trouble == NULL ? POINT_OK : POINT_WARN,
                                   .message = trouble != NULL ? trouble
                                              : is_defendant  ? "证件号码、住所地齐全"
                                                              : digit,
                                   .json_pointer = place,
                                   .left_to_check = unchecked,
                                   .is_routine = trouble == NULL && has_digit,
                                   .result = trouble == NULL ? POINT_NOT_COMPARED : POINT_DIFFERS,
                                   .reason = trouble == NULL ? NULL : "defendant_unclear"});
}

static enum gz_err add_rows_for_parties_in_role(const struct checklist_builder *r,
                                                enum case_party_role role, const char *label)
{
    size_t all = 0, n = 0;
    char   name[64];
    POOL_EACH(party, r->in->filing->parties) all += party->role == role;
    POOL_EACH(party, r->in->filing->parties) {
        if (party->role != role) continue;
        format_party_role_label(label, ++n, all, name, sizeof name);
        TRY(add_party_checklist_row(r, party, name));
    }
    return GZ_OK;
}

/* --- checking that claimed amounts add up ----------------------------------------------------- */

/* Adds the complaint's field `element` and its numbered variants ("principal", "principal.2" …) to
 * *sum. Sets *has_any if there is at least one. */
static enum gz_err sum_complaint_field_amounts(const struct checklist_builder *r,
                                               const char *element, struct money *sum,
                                               bool *has_any)
{
    const char *name;
    json_t     *value;
    json_object_foreach(r->in->filing->elements, name, value) {
        struct money m;
        if (!is_field_or_numbered_variant(name, element)) continue;
        if (!json_is_string(value) ||
            money_decode(bytes_str(json_string_value(value)), &m) != GZ_OK)
            continue;
        TRY(money_add(*sum, m, sum));
        *has_any = true;
    }
    return GZ_OK;
}

struct rule_that_amounts_must_add_up {
    const char *label, *json_pointer, *match_message, *part_fields[3];
};

static enum gz_err add_row_checking_that_amounts_add_up(
    const struct checklist_builder *r, const struct rule_that_amounts_must_add_up *check,
    const char *total_text)
{
    struct money         total = {0}, parts = {0};
    bool                 has_parts = false;
    char                 message[TEXT_SIZE], text[MONEY_TEXT_SIZE];
    struct checklist_row p = {.group = "请求",
                              .label = check->label,
                              .value = total_text,
                              .json_pointer = check->json_pointer};
    if (money_decode(bytes_str(total_text), &total) != GZ_OK) return GZ_OK;
    for (size_t i = 0; i < COUNT_OF(check->part_fields) && check->part_fields[i] != NULL; i++)
        TRY(sum_complaint_field_amounts(r, check->part_fields[i], &parts, &has_parts));
    p.left_to_check = "未列明分项，无法合计";
    p.is_routine = !has_parts;
    if (!has_parts) return add_checklist_row(r, &p);
    p.left_to_check = NULL;
    p.severity = POINT_OK;
    p.result = POINT_MATCHES;
    p.message = check->match_message;
    p.compared_with = "起诉状所列分项之和";
    if (money_cmp(total, parts) != 0) {
        p.severity = POINT_WARN;
        (void)snprintf(message, sizeof message, "与分项之和不符，分项合计 %s 元",
                       money_encode(parts, text));
        p.message = message;
        p.reason = "claims_unclear";
        p.result = POINT_DIFFERS;
    }
    return add_checklist_row(r, &p);
}

static enum gz_err add_collateral_row(const struct checklist_builder     *r,
                                      const struct filed_collateral_item *item)
{
    static const char *const labels[] = {[SECURITY_UNSPECIFIED] = "担保物登记",
                                         [SECURITY_MORTGAGE] = "抵押登记",
                                         [SECURITY_PLEDGE] = "质物交付或出质登记"};
    static const char        usual[] = "登记证明、是否本人签署，均未核对";
    const char              *left = usual;
    if (strcmp(item->registration, "无") == 0) left = "起诉状称未办理登记，担保物权是否设立未核对";
    if (strcmp(item->registration, "预告") == 0) left = "起诉状称仅有预告登记，登记证明未核对";
    return add_checklist_row(r, &(struct checklist_row){.group = "请求",
                                                        .label = labels[item->kind],
                                                        .value = item->asset,
                                                        .json_pointer = "/elements/security_claim",
                                                        .left_to_check = left,
                                                        .is_routine = left == usual});
}

static bool pleads_guarantor(json_t *elements)
{
    const char *name;
    json_t     *value;
    json_object_foreach(elements, name, value)
        if (is_field_or_numbered_variant(name, "guarantor") && json_string_length(value) > 0)
            return true;
    return false;
}

/* A claim for security that names no collateral is taken for a guarantee. */
static enum gz_err add_security_rows(const struct checklist_builder *r)
{
    const struct filed_suit_defendant_view suit = {.filing_json = r->in->filing->stored};
    const char *security = json_member_str(r->in->filing->elements, "security_claim");
    struct filed_collateral_item item;
    size_t                       items_n = 0;
    if (security[0] == 0) return GZ_OK;
    for (; filed_suit_collateral_item_at(&suit, items_n, &item); items_n++)
        TRY(add_collateral_row(r, &item));
    if (items_n > 0 && !pleads_guarantor(r->in->filing->elements)) return GZ_OK;
    return add_checklist_row(
        r, &(struct checklist_row){.group = "请求",
                                   .label = "担保责任",
                                   .value = security,
                                   .json_pointer = "/elements/security_claim",
                                   .left_to_check = "保证期间是否届满、是否本人签署，均未核对",
                                   .is_routine = true});
}

static enum gz_err add_claim_amount_rows(const struct checklist_builder *r)
{
    static const struct rule_that_amounts_must_add_up interest = {
        "利息合计",
        "/elements/interest",
        "等于期内利息、罚息、复利之和",
        {"term_interest", "penalty_interest", "compound_interest"}};
    static const struct rule_that_amounts_must_add_up amount = {
        "标的总额", "/amount", "等于本金、利息、费用之和", {"principal", "interest", "costs"}};
    const json_t *elements = r->in->filing->elements;
    struct money  principal = {0};
    bool          has_principal = false;
    char          text[MONEY_TEXT_SIZE];
    TRY(sum_complaint_field_amounts(r, "principal", &principal, &has_principal));
    if (has_principal &&
        !(r->lists_automatic_checks && was_field_compared_with_evidence(r, "/elements/principal")))
        TRY(add_checklist_row(r, &(struct checklist_row){.group = "请求",
                                                         .label = "本金",
                                                         .value = money_encode(principal, text),
                                                         .json_pointer = "/elements/principal",
                                                         .left_to_check = "未与证据核对"}));
    TRY(add_row_checking_that_amounts_add_up(r, &interest, json_member_str(elements, "interest")));
    TRY(add_row_checking_that_amounts_add_up(r, &amount, r->in->filing->amount));
    return add_security_rows(r);
}

/* --- checking jurisdiction and required documents --------------------------------------------- */

static enum gz_err warn_if_court_already_has_similar_case(const struct checklist_builder *r)
{
    DEFER(buf_fini) struct buf message = {0};
    if (json_array_size(r->in->similar_cases) == 0) return GZ_OK;
    TRY(lost_cases_write_warning(r->in->similar_cases, &message));
    TRY(buf_add(&message, BYTES_LIT("\0")));
    return add_checklist_row(r, &(struct checklist_row){.group = "管辖",
                                                        .label = "已有案号",
                                                        .value = "待核对",
                                                        .severity = POINT_WARN,
                                                        .message = (const char *)message.p,
                                                        .json_pointer = "/subject"});
}

static enum gz_err add_jurisdiction_rows(const struct checklist_builder *r)
{
    const char          *clause = json_member_str(r->in->filing->elements, "jurisdiction_clause");
    const char          *earlier = r->in->filing->earlier_suit;
    const bool           is_agreed = clause[0] != 0;
    struct checklist_row p = {.group = "管辖",
                              .label = "约定管辖",
                              .value = is_agreed ? clause : "未约定",
                              .severity = is_agreed ? POINT_UNCHECKED : POINT_WAIT,
                              .message = is_agreed ? NULL : "请审查被告住所地、合同履行地",
                              .json_pointer = "/elements/jurisdiction_clause",
                              .left_to_check = is_agreed ? "系统不解析条款含义，未核对" : NULL,
                              .is_routine = is_agreed};
    TRY(add_checklist_row(r, &p));
    /* The comparison with the evidence may already have searched for duplicate suits. If its result
     * is shown, omit this less reliable row, which trusts the identity and contract numbers that
     * the filer typed. */
    const json_t *other = find_json_row_by_field(r->in->comparisons, "at", "/subject");
    if (earlier[0] == 0 && other != NULL &&
        (r->lists_automatic_checks || evidence_comparison_needs_attention(other)))
        return GZ_OK;
    p = (struct checklist_row){.group = "管辖",
                               .label = "重复起诉",
                               .value = earlier[0] == 0 ? "未发现" : earlier,
                               .severity = earlier[0] == 0 ? POINT_OK : POINT_WARN,
                               .message = earlier[0] == 0
                                              ? "收件时，平台上无就同一标的起诉同一被告的其他案件"
                                              : "据申请人说明，曾就同一标的起诉",
                               .json_pointer = "/subject",
                               .left_to_check = "仅比对申请人填写的编号，未按证据核对",
                               .is_routine = earlier[0] == 0};
    return add_checklist_row(r, &p);
}

/* Checks that every document that the acceptance rules require is present, and reports all missing
 * ones at once. */
static enum gz_err add_required_document_rows(const struct checklist_builder *r)
{
    const json_t *policy = r->in->acceptance_rules;
    const json_t *slots = json_object_get(
        find_json_row_by_field(json_object_get(policy, "kinds"), "kind", r->in->filing->kind),
        "slots");
    const size_t n = json_array_size(slots);
    size_t       there = 0;
    char         count[64];
    JSON_EACH(slot, slots) {
        const char *name = json_member_str(slot, "slot");
        bool        is_there = false;
        POOL_EACH(document, r->in->filing->documents)
            is_there |= strcmp(document->document_type, name) == 0;
        if (is_there) {
            there++;
            continue;
        }
        const json_t *reason =
            find_json_row_by_field(json_object_get(policy, "reasons"), "slot", name);
        TRY(add_checklist_row(
            r,
            &(struct checklist_row){.group = "材料",
                                    .label = label_of_code_in_acceptance_rules(policy, name),
                                    .value = "未提交",
                                    .severity = POINT_WARN,
                                    .message = "受理规则要求提交该材料",
                                    .json_pointer = "/documents",
                                    .result = POINT_DIFFERS,
                                    .reason = json_string_value(json_object_get(reason, "code"))}));
    }
    if (there < n || n == 0) return GZ_OK;
    (void)snprintf(count, sizeof count, "%zu 种均已提交", n);
    return add_checklist_row(r,
                             &(struct checklist_row){.group = "材料",
                                                     .label = "必备材料",
                                                     .value = count,
                                                     .severity = POINT_OK,
                                                     .message = "种类齐全，内容未核对，需人工审查",
                                                     .json_pointer = "/documents",
                                                     .is_routine = true});
}

/* --- checking the evidence -------------------------------------------------------------------- */

static enum checklist_row_severity severity_of_verification(enum evidence_verification_result g)
{
    if (g == GATE_MATCHES) return POINT_OK;
    if (g == GATE_PENDING) return POINT_WAIT;
    return evidence_result_blocks_filing(g) ? POINT_BAD : POINT_WARN;
}

/* One row stands for all imported items. It is no warning, because registration examines the form
 * of a suit and not the weight of its evidence. LAW 民事诉讼法#122, LAW 民事诉讼法#126 */
static enum gz_err add_row_for_imported_evidence(const struct checklist_builder *r)
{
    size_t n = 0;
    char   count[48], at[48];
    POOL_EACH(found, *r->in->results)
        if (found->is_imported && n++ == 0)
            (void)snprintf(at, sizeof at, "/evidence/%lld", (long long)found->number);
    if (n == 0 || r->lists_automatic_checks) return GZ_OK;
    (void)snprintf(count, sizeof count, "%zu 份", n);
    return add_checklist_row(r, &(struct checklist_row){.group = "证据",
                                                        .label = "导入的证据",
                                                        .value = count,
                                                        .severity = POINT_WAIT,
                                                        .message = "原告事后从表格或扫描件导入",
                                                        .json_pointer = at});
}

/* Adds a checklist row for each other doubtful item of evidence. Items that are unaltered and were
 * recorded promptly get none; the review page lists them with the evidence. */
static enum gz_err add_doubtful_evidence_rows(const struct checklist_builder *r)
{
    POOL_EACH(found, *r->in->results) {
        const enum evidence_verification_result g = found->result;
        const struct filed_evidence_item       *item =
            filing_content_evidence_item(r->in->filing, found->number);
        char label[48], at[48];
        if (!found->is_known || (found->is_imported && g <= GATE_LATE)) continue;
        const bool is_doubtful = g <= GATE_LATE && found->is_doubtful;
        const bool hinders = evidence_result_blocks_filing(g);
        if ((g == GATE_MATCHES && !is_doubtful) || (r->lists_automatic_checks && !hinders))
            continue;
        (void)snprintf(label, sizeof label, "证据 %lld", (long long)found->number);
        (void)snprintf(at, sizeof at, "/evidence/%lld", (long long)found->number);
        TRY(add_checklist_row(
            r, &(struct checklist_row){
                   .group = "证据",
                   .label = label,
                   .value = item == NULL ? "" : item->name,
                   .severity = is_doubtful ? POINT_WARN : severity_of_verification(g),
                   .message = is_doubtful ? found->recording_delay_text : evidence_result_label(g),
                   .json_pointer = at,
                   .reason = hinders ? "evidence_differs" : NULL,
                   .result = hinders ? POINT_DIFFERS : POINT_NOT_COMPARED}));
    }
    return add_row_for_imported_evidence(r);
}

/* --- warnings from comparing the filing with its evidence and other suits --------------------- */

static enum gz_err add_warnings_on_mismatches_with_evidence(const struct checklist_builder *r)
{
    JSON_EACH(c, r->in->comparisons) {
        if (!evidence_comparison_needs_attention(c)) continue;
        TRY(add_checklist_row(
            r, &(struct checklist_row){.group = "核对",
                                       .label = json_member_str(c, "what"),
                                       .value = json_member_str(c, "filed"),
                                       .severity = severity_of_comparison_with_evidence(c),
                                       .message = json_member_str(c, "says"),
                                       .json_pointer = json_member_str(c, "at"),
                                       .reason = json_string_value(json_object_get(c, "reason"))}));
    }
    return GZ_OK;
}

static enum gz_err add_unmet_supplement_request_rows(const struct checklist_builder *r)
{
    JSON_EACH(item, json_object_get(r->in->supplement_result, "items")) {
        const bool is_missing = json_member_is(item, "result", "missing");
        if (json_member_is(item, "result", "came")) continue;
        char message[TEXT_SIZE];
        (void)snprintf(message, sizeof message, "“%s”%s", json_member_str(item, "what"),
                       is_missing ? "未提交" : "是否已提交，需人工审查");
        TRY(add_checklist_row(r, &(struct checklist_row){
                                     .group = "补正",
                                     .label = "已要求的补正",
                                     .severity = POINT_WARN,
                                     .message = message,
                                     .json_pointer = "/supplement",
                                     .reason = is_missing ? json_member_str(item, "code") : NULL}));
    }
    return GZ_OK;
}

/* --- assembling the clerk's checklist for a filing -------------------------------------------- */

static enum gz_err add_filing_field_rows(const struct checklist_builder *r)
{
    TRY(add_rows_for_parties_in_role(r, CASE_PLAINTIFF, "原告"));
    TRY(add_rows_for_parties_in_role(r, CASE_DEFENDANT, "被告"));
    TRY(add_rows_for_parties_in_role(r, CASE_THIRD_PARTY, "第三人"));
    TRY(add_claim_amount_rows(r));
    TRY(add_jurisdiction_rows(r));
    TRY(warn_if_court_already_has_similar_case(r));
    TRY(add_required_document_rows(r));
    return add_doubtful_evidence_rows(r);
}

enum gz_err review_checklist_build(const struct filing_review_input *in,
                                   struct review_checklist          *out)
{
    const struct checklist_builder r = {.in = in, .out = out};
    TRY(add_filing_field_rows(&r));
    TRY(add_warnings_on_mismatches_with_evidence(&r));
    return add_unmet_supplement_request_rows(&r);
}

enum gz_err automatic_check_results_build(const struct filing_review_input *in,
                                          struct review_checklist          *out)
{
    const struct checklist_builder r = {.in = in, .out = out, .lists_automatic_checks = true};
    JSON_EACH(c, in->comparisons) {
        struct checklist_row p = {.compared = c,
                                  .severity = severity_of_comparison_with_evidence(c)};
        for (enum checklist_row_result result = 0; result < COUNT_OF(result_names); result++)
            if (json_member_is(c, "result", result_names[result])) p.result = result;
        TRY(add_checklist_row(&r, &p));
    }
    TRY(add_filing_field_rows(&r));
    return add_checklist_row(
        &r, &(struct checklist_row){
                .label = "正文和原件",
                .message = "系统仅读取填报的要素和通知的送达日期，不读取其余正文和 PDF",
                .json_pointer = "/elements/claims_text",
                .is_routine = true});
}

/* --- encoding the clerk's checklist as JSON for the web UI ------------------------------------ */

json_t *review_checklist_json(const struct review_checklist *points)
{
    DEFER(json_unref) json_t *list = json_array();
    POOL_EACH(p, *points) {
        json_t *row = JSON_OBJECT_OF(
            PUT("group", p->group), PUT("label", p->label), PUT_IF_ANY("role", p->role),
            PUT("value", p->value == NULL ? "" : p->value),
            PUT("tone", checklist_row_severity_name(p->severity)), PUT_IF_ANY("says", p->message),
            PUT("at", p->json_pointer), PUT_IF_ANY("reason", p->reason));
        if (json_array_append_new(list, row) != 0) return NULL;
    }
    return json_incref(list);
}

static json_t *automatic_check_result_json(const struct checklist_row *p)
{
    if (p->compared != NULL) return json_deep_copy(p->compared);
    const bool  is_open = checklist_row_needs_attention(p);
    const char *message = is_open || p->left_to_check == NULL ? p->message : p->left_to_check;
    const enum checklist_row_severity tone =
        is_open || p->result == POINT_MATCHES ? p->severity : POINT_WAIT;
    return JSON_OBJECT_OF(
        PUT("what", p->label), PUT("result", result_names[p->result]),
        PUT("tone", checklist_row_severity_name(tone)), PUT("says", message == NULL ? "" : message),
        PUT_IF_ANY("with", p->compared_with), PUT("at", p->json_pointer),
        PUT_IF_ANY("reason", p->reason), PUT_IF(p->is_routine, "is_routine", json_true()));
}

json_t *automatic_check_results_json(const struct review_checklist *checks)
{
    DEFER(json_unref) json_t *list = json_array();
    POOL_EACH(p, *checks)
        if (json_array_append_new(list, automatic_check_result_json(p)) != 0) return NULL;
    return json_incref(list);
}

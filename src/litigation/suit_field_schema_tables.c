/* The tables that describe each JSON field of a suit (suit_field_schema.h). The table of a nested
 * object comes before the table of its parent. */
#include "litigation/earlier_suit_on_loan.h"
#include "litigation/suit_claim_amounts.h"
#include "litigation/suit_field_schema.h"
#include "litigation/suit_json_reader.h"

#define NAMED(T, type_, name_, field, ...)                                                         \
    {.name = #name_, .type = FACT_##type_, .offset = offsetof(struct suit_##T, field), __VA_ARGS__}
#define FACT(T, type_, name_, ...) NAMED(T, type_, name_, name_, __VA_ARGS__)
#define NEEDED(T, type_, name_, label_, ...)                                                       \
    FACT(T, type_, name_, .label = (label_), .needed = "*", __VA_ARGS__)
#define OPTIONAL(T, type_, name_, label_, ...) FACT(T, type_, name_, .label = (label_), __VA_ARGS__)
/* Defines a template variable that prints an existing field in a different form, such as the sex
 * from an identity number. */
#define VIEW(T, type_, name_, field, ...) NAMED(T, type_, name_, field, .from = #field, __VA_ARGS__)
#define GROUP(T, facts_, ...)                                                                      \
    {.size = sizeof(struct suit_##T), .facts = (facts_), .facts_n = COUNT_OF(facts_), __VA_ARGS__}

#define WHY "shop_closed firm_closed merged died"

/* --- schemas of the persons and companies in a suit ------------------------------------------- */

static const struct suit_field_schema head_facts[] = {
    NEEDED(person, TEXT, name, "负责人姓名"),
    NEEDED(person, TEXT, post, "负责人职务"),
    NEEDED(person, TEXT, phone, "负责人联系电话"),
    NEEDED(person, TEXT, id_number, "负责人身份证号码"),
    VIEW(person, SEX, sex, id_number),
};
static const struct suit_field_schema firm_head_facts[] = {
    NEEDED(person, TEXT, name, "法定代表人姓名"),
    NEEDED(person, TEXT, post, "法定代表人职务"),
    OPTIONAL(person, TEXT, phone, "法定代表人联系电话"),
    OPTIONAL(person, TEXT, id_number, "法定代表人身份证号码"),
};
static const struct suit_field_schema operator_facts[] = {
    NEEDED(person, TEXT, name, "经营者姓名"),
    NEEDED(person, TEXT, id_number, "经营者身份证号码"),
    OPTIONAL(person, PEOPLE, people, "经营者民族"),
    NEEDED(person, TEXT, address, "经营者住址"),
    OPTIONAL(person, TEXT, phone, "经营者联系电话"),
    OPTIONAL(person, TEXT, residence, "经营者经常居住地"),
    OPTIONAL(person, TEXT, employer, "经营者工作单位"),
    OPTIONAL(person, TEXT, post, "经营者职务"),
    VIEW(person, SEX, sex, id_number),
    VIEW(person, BIRTH, birth, id_number),
    VIEW(person, DOCUMENT, document, id_number),
};
static const struct suit_field_schema agent_facts[] = {
    NEEDED(person, TEXT, name, "代理人姓名"),
    NEEDED(person, TEXT, employer, "代理人单位"),
    NEEDED(person, TEXT, post, "代理人职务"),
    NEEDED(person, TEXT, phone, "代理人联系电话"),
    NEEDED(person, TEXT, id_number, "代理人身份证号码"),
    NEEDED(person, TRUTH, special, "是否特别授权"),
};
static const struct suit_field_schema service_facts[] = {
    NEEDED(service, TEXT, address, "原告送达地址"),
    NEEDED(service, TEXT, receiver, "原告收件人"),
    NEEDED(service, TEXT, phone, "原告收件电话"),
    OPTIONAL(service, TEXT, email, "原告电子邮箱"),
    OPTIONAL(service, TEXT, e_service, "原告是否同意电子送达", .choices = "是 否 未表态"),
};
static const struct suit_object_schema head_group = GROUP(person, head_facts);
static const struct suit_object_schema firm_head_group = GROUP(person, firm_head_facts);
static const struct suit_object_schema operator_group = GROUP(person, operator_facts);
static const struct suit_object_schema agent_group = GROUP(person, agent_facts, .max = 20);
static const struct suit_object_schema service_group = GROUP(service, service_facts);

static const struct suit_field_schema plaintiff_facts[] = {
    NEEDED(plaintiff, TEXT, name, "原告名称"),
    NEEDED(plaintiff, TEXT, address, "原告住所地"),
    OPTIONAL(plaintiff, TEXT, registered, "原告登记地"),
    NEEDED(plaintiff, TEXT, credit_code, "原告统一社会信用代码"),
    NEEDED(plaintiff, TEXT, type, "原告类型"),
    NEEDED(plaintiff, TEXT, ownership, "原告所有制性质"),
    NEEDED(plaintiff, GROUP, head, "原告负责人", .group = &head_group),
    NEEDED(plaintiff, GROUP, service, "原告送达信息", .group = &service_group),
    NEEDED(plaintiff, LIST, agents, "委托诉讼代理人", .group = &agent_group,
           .flags = FACT_NONE_ALLOWED),
};
static const struct suit_object_schema plaintiff_group = GROUP(plaintiff, plaintiff_facts);

static const struct suit_field_schema collateral_facts[] = {
    NEEDED(collateral_item, TEXT, owner, "担保物所有人"),
    NEEDED(collateral_item, TEXT, kind, "担保方式", .choices = "抵押 质押"),
    NEEDED(collateral_item, TEXT, object, "担保物"),
    NEEDED(collateral_item, DATE, signed_on, "担保合同签订日期"),
    OPTIONAL(collateral_item, TEXT, registered, "登记种类", .choices = "正式 预告 不详"),
    OPTIONAL(collateral_item, MONEY, max, "最高债权额", .flags = FACT_ABOVE_ZERO),
    OPTIONAL(collateral_item, DATE, fixed_on, "担保债权的确定日期"),
    OPTIONAL(collateral_item, TEXT, is_max, "是否最高额担保", .choices = "是 不详"),
    OPTIONAL(collateral_item, TRUTH, is_max_shared, "是否共用最高债权额"),
    OPTIONAL(collateral_item, TRUTH, in_contract, "担保是否约定在借款合同中"),
};
static const struct suit_object_schema collateral_group =
    GROUP(collateral_item, collateral_facts, .max = 100);

static const struct suit_field_schema guarantee_facts[] = {
    NEEDED(guarantee, TEXT, mode, "保证方式", .choices = "joint general"),
    NEEDED(guarantee, TEXT, title, "保证合同名称"),
    NEEDED(guarantee, DATE, signed_on, "保证合同签订日期"),
    NEEDED(guarantee, NUMBER, months, "保证期间（未约定的也须写明）", .flags = FACT_NONE_ALLOWED),
    OPTIONAL(guarantee, MONEY, max, "最高债权额", .flags = FACT_ABOVE_ZERO),
    OPTIONAL(guarantee, DATE, demanded_on, "向保证人请求的日期"),
    OPTIONAL(guarantee, TRUTH, in_contract, "保证是否约定在借款合同中"),
    OPTIONAL(guarantee, TRUTH, lacks_max, "最高债权额是否不详"),
    VIEW(guarantee, NUMERAL, in_months, months),
    VIEW(guarantee, YEARS, in_years, months),
};
static const struct suit_object_schema guarantee_group = GROUP(guarantee, guarantee_facts);

#define ROLES "borrower guarantor owner"
static const struct suit_field_schema predecessor_facts[] = {
    NEEDED(predecessor, TEXT, name, "原债务人名称"),
    NEEDED(predecessor, TEXT, why, "承担债务的原因", .choices = WHY),
    NEEDED(predecessor, DATE, on, "注销、合并或死亡日期"),
    NAMED(predecessor, TEXT, debtor_role, role, .label = "原债务人的地位", .choices = ROLES),
    NAMED(predecessor, GROUP, debtor_guarantee, guarantee, .label = "原债务人的保证合同",
          .group = &guarantee_group),
};
static const struct suit_object_schema predecessor_group = GROUP(predecessor, predecessor_facts);

#define OF_PERSON .flags = FACT_OF_OPERATOR
static const struct suit_field_schema party_facts[] = {
    NEEDED(party, TEXT, role, "被告地位", .choices = ROLES),
    NEEDED(party, TEXT, kind, "被告类别", .choices = "person firm trader"),
    FACT(party, TEXT, name, .label = "被告姓名或名称", .needed = "person firm", OF_PERSON),
    NEEDED(party, TEXT, address, "被告住所地", OF_PERSON),
    OPTIONAL(party, TEXT, phone, "被告联系电话"),
    FACT(party, TEXT, id_number, .label = "被告身份证号码", .needed = "person", OF_PERSON),
    OPTIONAL(party, PEOPLE, people, "被告民族", OF_PERSON),
    OPTIONAL(party, TEXT, employer, "被告工作单位"),
    OPTIONAL(party, TEXT, post, "被告职务"),
    OPTIONAL(party, TEXT, residence, "被告经常居住地"),
    FACT(party, TEXT, credit_code, .label = "被告统一社会信用代码", .needed = "firm trader"),
    OPTIONAL(party, TEXT, registered, "被告登记地"),
    FACT(party, TEXT, type, .label = "被告类型", .needed = "firm"),
    FACT(party, TEXT, ownership, .label = "被告所有制性质", .needed = "firm"),
    OPTIONAL(party, TEXT, service_address, "约定的送达地址"),
    OPTIONAL(party, TEXT, e_service, "同意电子送达"),
    OPTIONAL(party, TEXT, as_printed, "照证件原样填写的号码"),
    OPTIONAL(party, TRUTH, is_contact_corrected, "送达地址或电话是否更正过"),
    FACT(party, GROUP, head, .label = "被告法定代表人", .needed = "firm",
         .group = &firm_head_group),
    NAMED(party, GROUP, operator, shop_operator, .label = "经营者", .needed = "trader",
          .group = &operator_group),
    FACT(party, GROUP, guarantee, .label = "保证合同", .needed = "guarantor",
         .group = &guarantee_group),
    OPTIONAL(party, GROUP, stands_for, "所承担债务的原债务人", .group = &predecessor_group),
    OPTIONAL(party, TEXT, own_role, "债务承担人本人的地位", .choices = ROLES),
    FACT(party, TRUTH, inherits_debt, .from = "stands_for"),
    FACT(party, TRUTH, inherits_guarantee, .from = "stands_for"),
    FACT(party, TRUTH, is_person, .from = "kind"),
    FACT(party, TEXT, label, .from = "name", OF_PERSON),
    FACT(party, LIST, things, .group = &collateral_group, .from = "/collateral"),
    VIEW(party, SEX, sex, id_number, OF_PERSON),
    VIEW(party, BIRTH, birth, id_number, OF_PERSON),
    VIEW(party, DOCUMENT, document, id_number, OF_PERSON),
};
const struct suit_object_schema party_group = GROUP(party, party_facts, .max = 100);

static const struct suit_field_schema signer_facts[] = {
    NEEDED(party, TEXT, role, "签约人的地位", .choices = ROLES),
    NEEDED(party, TEXT, name, "签约人姓名或名称"),
    OPTIONAL(party, TEXT, label, "签约人在文书中的称呼"),
    OPTIONAL(party, GROUP, guarantee, "保证合同", .group = &guarantee_group),
    OPTIONAL(party, TRUTH, is_omitted, "是否不列为被告"),
    OPTIONAL(party, TEXT, why, "不列为被告的理由"),
};
static const struct suit_field_schema reserved_facts[] = {
    NEEDED(collateral_item, TEXT, kind, "担保方式", .choices = "保证 抵押 质押 其他"),
    OPTIONAL(collateral_item, TEXT, owner, "担保人"),
    OPTIONAL(collateral_item, TEXT, object, "担保物"),
    OPTIONAL(collateral_item, TEXT, why, "不主张的理由"),
};
static const struct suit_object_schema signer_group = GROUP(party, signer_facts, .max = 200);
static const struct suit_object_schema reserved_group =
    GROUP(collateral_item, reserved_facts, .max = 200);

/* --- schemas of the loan contract, its clauses and its loan notes ----------------------------- */

static const struct suit_field_schema jurisdiction_facts[] = {
    NEEDED(jurisdiction, TEXT, no, "管辖条款编号"),
    NEEDED(jurisdiction, TEXT, text, "管辖条款内容"),
};
static const struct suit_object_schema jurisdiction_group = GROUP(jurisdiction, jurisdiction_facts);
static const struct suit_field_schema  clauses_facts[] = {
    NEEDED(clauses, TEXT, rate, "利率条款编号"),
    NEEDED(clauses, TEXT, penalty, "罚息条款编号"),
    OPTIONAL(clauses, TEXT, compound, "复利条款编号"),
    OPTIONAL(clauses, TEXT, acceleration, "提前到期条款编号"),
    OPTIONAL(clauses, TEXT, costs, "费用承担条款编号"),
    OPTIONAL(clauses, TEXT, service, "送达条款编号"),
    OPTIONAL(clauses, TEXT, guarantee, "保证条款编号"),
    OPTIONAL(clauses, GROUP, jurisdiction, "管辖条款", .group = &jurisdiction_group),
};
static const struct suit_object_schema clauses_group = GROUP(clauses, clauses_facts);
static const struct suit_field_schema  contract_facts[] = {
    NEEDED(contract, TEXT, title, "合同名称"),
    NEEDED(contract, TEXT, no, "合同编号"),
    NEEDED(contract, DATE, signed_on, "合同签订日期"),
    NEEDED(contract, TEXT, place, "合同签订地点"),
    NEEDED(contract, MONEY, amount, "合同金额", .flags = FACT_ABOVE_ZERO),
    NEEDED(contract, TRUTH, revolving, "是否循环额度"),
    NEEDED(contract, DATE, from, "借款起始日"),
    NEEDED(contract, DATE, to, "借款到期日"),
    NEEDED(contract, TEXT, method, "还款方式"),
    OPTIONAL(contract, TEXT, bp, "加点基点数"),
    OPTIONAL(contract, TRUTH, lacks_day_base, "计息年天数是否未载明"),
    VIEW(contract, BELOW_ZERO, bp_below, bp),
    NEEDED(contract, GROUP, clauses, "合同条款编号", .group = &clauses_group),
};
static const struct suit_object_schema contract_group = GROUP(contract, contract_facts);

static const struct suit_field_schema rate_step_facts[] = {
    NEEDED(rate_step, DATE, from, "利率调整日"),
    NEEDED(rate_step, RATE, annual_rate, "调整后年利率"),
};
static const struct suit_object_schema rate_step_group =
    GROUP(rate_step, rate_step_facts, .max = 400);
static const struct suit_field_schema claim_note_facts[] = {
    NEEDED(claim_note, RATE, annual_rate, "年利率"),
    OPTIONAL(claim_note, RATE, penalty_surcharge, "罚息上浮幅度"),
    OPTIONAL(claim_note, RATE, penalty_rate, "罚息年利率"),
    OPTIONAL(claim_note, TEXT, compound_mode, "复利方式"),
    NEEDED(claim_note, DATE, interest_from, "起息日"),
    NEEDED(claim_note, DATE, maturity, "借据到期日"),
    OPTIONAL(claim_note, DATE, accelerated_on, "提前到期日"),
    OPTIONAL(claim_note, DATE, bankruptcy_on, "受理破产日"),
    OPTIONAL(claim_note, NUMBER, day_base, "计息年天数"),
    OPTIONAL(claim_note, LIST, rate_steps, "利率调整", .group = &rate_step_group),
};
static const struct suit_object_schema claim_note_group =
    GROUP(claim_note, claim_note_facts, .max = 100, .allows_unknown_fields = true);
static const struct suit_field_schema claim_facts[] = {
    NEEDED(claim, DATE, cutoff, "计算截止日"),
    OPTIONAL(claim, DATE, bankruptcy_on, "受理破产日"),
    NEEDED(claim, LIST, notes, "所计算的借据", .group = &claim_note_group),
};
static const struct suit_object_schema claim_group =
    GROUP(claim, claim_facts, .allows_unknown_fields = true);

/* --- schemas of the amounts that the claim calculation returns -------------------------------- */

static const struct suit_field_schema result_note_facts[] = {
    NEEDED(result_note, MONEY, principal, "计算结果"),
    NEEDED(result_note, MONEY, interest, "计算结果"),
    NEEDED(result_note, MONEY, penalty, "计算结果"),
    NEEDED(result_note, MONEY, compound, "计算结果"),
    NEEDED(result_note, MONEY, overdue, "计算结果"),
    NEEDED(result_note, RATE, penalty_rate, "计算结果"),
    NEEDED(result_note, RATE, compound_rate, "计算结果"),
};
static const struct suit_field_schema split_facts[] = {
    NEEDED(split, MONEY, costs, "计算结果"),     NEEDED(split, MONEY, interest, "计算结果"),
    NEEDED(split, MONEY, penalty, "计算结果"),   NEEDED(split, MONEY, compound, "计算结果"),
    NEEDED(split, MONEY, principal, "计算结果"),
};
static const struct suit_object_schema split_group =
    GROUP(split, split_facts, .allows_unknown_fields = true);
#define BY_KIND(type_, name_, kinds, ...)                                                          \
    FACT(step, type_, name_, .label = "计算步骤", .needed = (kinds), __VA_ARGS__)
static const struct suit_field_schema step_facts[] = {
    NEEDED(step, TEXT, kind, "计算步骤",
           .choices = "principal books interest penalty compound cost payment"),
    BY_KIND(NUMBER, note, "principal books interest penalty compound payment"),
    BY_KIND(TEXT, name, "books cost"),
    BY_KIND(DATE, from, "interest penalty compound"),
    BY_KIND(DATE, to, "interest penalty compound"),
    BY_KIND(NUMBER, days, "interest penalty compound"),
    BY_KIND(FORMULA, formula, "interest penalty compound"),
    OPTIONAL(step, FORMULA, printed_formula, "计算步骤"),
    BY_KIND(DATE, date, "books payment"),
    BY_KIND(GROUP, split, "payment", .group = &split_group),
    NEEDED(step, TAKEN, amount, "计算步骤"),
    VIEW(step, DAY_BEFORE, until, to),
};
static const struct suit_field_schema  warning_facts[] = {NEEDED(warning, TEXT, code, "计算提示")};
static const struct suit_object_schema result_note_group =
    GROUP(result_note, result_note_facts, .max = 100, .allows_unknown_fields = true);
static const struct suit_object_schema step_group =
    GROUP(step, step_facts, .max = 19000, .allows_unknown_fields = true);
static const struct suit_object_schema warning_group =
    GROUP(warning, warning_facts, .max = 100, .allows_unknown_fields = true);
static const struct suit_field_schema result_facts[] = {
    NEEDED(result, MONEY, principal, "计算结果"),
    NEEDED(result, MONEY, interest, "计算结果"),
    NEEDED(result, MONEY, penalty, "计算结果"),
    NEEDED(result, MONEY, compound, "计算结果"),
    NEEDED(result, MONEY, costs, "计算结果"),
    NEEDED(result, MONEY, total, "计算结果"),
    NEEDED(result, LIST, notes, "计算结果", .group = &result_note_group),
    OPTIONAL(result, LIST, warnings, "计算提示", .group = &warning_group),
    NEEDED(result, LIST, steps, "计算步骤", .group = &step_group),
    VIEW(result, CAPITALS, capitals, total),
};
static const struct suit_object_schema result_group =
    GROUP(result, result_facts, .allows_unknown_fields = true);

/* --- schemas of the suit's top-level JSON object and its smaller parts ------------------------ */

static const struct suit_field_schema balance_facts[] = {
    NEEDED(balance, DATE, as_of, "账面余额的日期"),
    NEEDED(balance, MONEY, principal, "账面尚欠本金"),
    OPTIONAL(balance, MONEY, overdue_principal, "账面逾期本金"),
    OPTIONAL(balance, DATE, default_on, "账面的逾期起日"),
    OPTIONAL(balance, TRUTH, is_lump, "账面欠息是否未分项"),
    OPTIONAL(balance, TRUTH, is_complete, "账面欠息是否完整"),
    OPTIONAL(balance, TRUTH, is_rate_current, "利率是否为现执行利率"),
    OPTIONAL(balance, TRUTH, lacks_compound, "账面是否未列复利"),
};
static const struct suit_object_schema balance_group = GROUP(balance, balance_facts);

static const struct suit_field_schema paid_facts[] = {
    NEEDED(paid, MONEY, principal, "借据已还本金"),
    NEEDED(paid, MONEY, interest, "借据已还利息"),
};
static const struct suit_object_schema paid_group = GROUP(paid, paid_facts);
static const struct suit_field_schema  note_facts[] = {
    NEEDED(note, TEXT, no, "借据编号"),
    NEEDED(note, DATE, drawn_on, "借据发放日"),
    OPTIONAL(note, DATE, due_on, "借据到期日"),
    OPTIONAL(note, DATE, first_due_on, "借据原到期日"),
    NEEDED(note, MONEY, amount, "借据金额", .flags = FACT_ABOVE_ZERO),
    NEEDED(note, GROUP, paid, "借据已还金额", .group = &paid_group),
    OPTIONAL(note, MONEY, judged, "前案判决的本金"),
    OPTIONAL(note, TRUTH, due_by_complaint, "是否以起诉状宣布提前到期"),
    OPTIONAL(note, GROUP, balance, "作为起算点的账面余额", .group = &balance_group),
    FACT(note, GROUP, claim, .group = &claim_note_group),
    FACT(note, GROUP, result, .group = &result_note_group),
};
static const struct suit_field_schema exhibit_facts[] = {
    NEEDED(exhibit, TEXT, kind, "证据种类", .choices = SUIT_EXHIBIT_KINDS),
    OPTIONAL(exhibit, TEXT, about, "证据所涉当事人"),
    OPTIONAL(exhibit, TEXT, called, "证据名称"),
    OPTIONAL(exhibit, TEXT, proves, "证明目的"),
    NEEDED(exhibit, TEXT, source, "证据来源"),
    NEEDED(exhibit, NUMBER, pages, "证据页数", .flags = FACT_ABOVE_ZERO),
    NEEDED(exhibit, TEXT, id, "存证编号"),
    OPTIONAL(exhibit, NUMBER, file, "原件序号"),
    OPTIONAL(exhibit, TEXT, annex, "附件证据的种类", .choices = SUIT_ANNEXES),
    NEEDED(exhibit, DATE, on, "存证日期"),
    NEEDED(exhibit, TEXT, check, "核验结果"),
    OPTIONAL(exhibit, DATE, happened_on, "证据形成日期"),
    OPTIONAL(exhibit, DATE, fixed_on, "证据存证日期"),
    OPTIONAL(exhibit, TEXT, timing, "存证间隔"),
    OPTIONAL(exhibit, TEXT, timing_tone, "存证间隔的类别", .choices = "ok wait warn own"),
    OPTIONAL(exhibit, TRUTH, is_made, "是否为起诉制作"),
    OPTIONAL(exhibit, TRUTH, is_copy, "是否为缩小的副本"),
    FACT(exhibit, TRUTH, has_guarantee, .from = "/evidence"),
    FACT(exhibit, NUMBER, number, .from = "/evidence"),
    FACT(exhibit, NUMBER, first_page, .from = "/evidence"),
    FACT(exhibit, NUMBER, last_page, .from = "/evidence"),
    FACT(exhibit, GROUP, party, .group = &party_group),
    FACT(exhibit, LIST, things, .group = &collateral_group, .from = "/collateral"),
};
static const struct suit_field_schema preserved_facts[] = {
    NEEDED(preserved, TEXT, court, "诉前保全法院"),
    NEEDED(preserved, DATE, on, "诉前保全日期"),
    NEEDED(preserved, TEXT, case_no, "诉前保全案号"),
};
static const struct suit_field_schema word_facts[] = {
    NEEDED(word, TEXT, text, "财产线索", .from = ".")};
static const struct suit_object_schema note_group = GROUP(note, note_facts, .max = 100);
static const struct suit_object_schema exhibit_group = GROUP(exhibit, exhibit_facts, .max = 500);
static const struct suit_object_schema preserved_group = GROUP(preserved, preserved_facts);
static const struct suit_object_schema word_group = GROUP(word, word_facts, .max = 100);
static const struct suit_field_schema  preserve_facts[] = {
    NEEDED(preserve, LIST, property, "财产线索", .group = &word_group),
};
static const struct suit_object_schema preserve_group = GROUP(preserve, preserve_facts);

static const struct suit_field_schema own_line_facts[] = {
    NEEDED(word, TEXT, text, "补充内容", .from = ".")};
static const struct suit_object_schema own_group =
    GROUP(word, own_line_facts, .max = SUIT_OWN_LINES_MAX);

static const struct suit_field_schema books_facts[] = {
    NEEDED(books, TEXT, no, "借据编号"),
    NEEDED(books, DATE, as_of, "账面余额的日期"),
    NEEDED(books, MONEY, principal, "账面尚欠本金"),
    OPTIONAL(books, MONEY, interest, "账面欠息合计"),
    OPTIONAL(books, TRUTH, has_interest, "账面是否记载欠息"),
    NEEDED(books, MONEY, difference, "与账面的差额"),
    NEEDED(books, TEXT, reason, "差额的原因"),
};
static const struct suit_object_schema books_group = GROUP(books, books_facts, .max = 100);

static const struct suit_field_schema plan_difference_facts[] = {
    NEEDED(plan_difference, TEXT, no, "借据编号"),
    NEEDED(plan_difference, DATE, from, "计息起始日"),
    NEEDED(plan_difference, DATE, to, "计息截止日"),
    NEEDED(plan_difference, MONEY, planned, "还款计划的利息"),
    NEEDED(plan_difference, MONEY, claimed, "计算的利息"),
    OPTIONAL(plan_difference, DATE, moved_from, "顺延前的还款日"),
    OPTIONAL(plan_difference, DATE, moved_to, "顺延后的还款日"),
    OPTIONAL(plan_difference, TRUTH, is_rate_changed, "利率是否已调整"),
    OPTIONAL(plan_difference, TRUTH, is_repaid_early, "是否提前还本"),
    VIEW(plan_difference, DAY_BEFORE, until, to),
};
static const struct suit_object_schema plan_difference_group =
    GROUP(plan_difference, plan_difference_facts, .max = 19000);

static const struct suit_field_schema reply_facts[] = {
    NEEDED(word, TEXT, text, "补正说明", .from = ".")};
static const struct suit_object_schema reply_group = GROUP(word, reply_facts, .max = 100);

static const struct suit_field_schema earlier_facts[] = {
    OPTIONAL(earlier, TEXT, court, "前案法院"),
    OPTIONAL(earlier, TEXT, case_no, "前案案号"),
    OPTIONAL(earlier, DATE, filed_on, "前案起诉日期"),
    NEEDED(earlier, TEXT, end, "前案结果",
           .choices = "returned refused withdrawn deemed_withdrawn dismissed decided"),
    NEEDED(earlier, DATE, ended_on, "前案了结日期"),
    OPTIONAL(earlier, MONEY, awarded, "前案判决的本金"),
    OPTIONAL(earlier, MONEY, not_due, "前案未到期的本金"),
};
static const struct suit_object_schema earlier_group =
    GROUP(earlier, earlier_facts, .max = SUIT_EARLIER_MAX);

static const struct suit_field_schema suit_facts_facts[] = {
    NEEDED(facts, TEXT, form, "起诉状表格的版本"),
    NEEDED(facts, TEXT, court, "受诉法院"),
    NEEDED(facts, DATE, date, "落款日期"),
    NEEDED(facts, GROUP, plaintiff, "原告", .group = &plaintiff_group),
    NEEDED(facts, LIST, defendants, "被告", .group = &party_group),
    NEEDED(facts, GROUP, contract, "借款合同", .group = &contract_group),
    OPTIONAL(facts, LIST, collateral, "担保物", .group = &collateral_group),
    OPTIONAL(facts, LIST, signers, "签约人", .group = &signer_group),
    OPTIONAL(facts, LIST, reserved, "保留权利的担保", .group = &reserved_group),
    NEEDED(facts, LIST, notes, "借据", .group = &note_group),
    NEEDED(facts, DATE, overdue_since, "逾期起始日"),
    OPTIONAL(facts, DATE, reminded_on, "最近一次催收日期"),
    NEEDED(facts, GROUP, claim, "债权计算的输入", .group = &claim_group),
    NEEDED(facts, GROUP, result, "债权计算的结果", .group = &result_group),
    OPTIONAL(facts, TEXT, basis, "各借据起算的账面余额"),
    OPTIONAL(facts, LIST, books, "核心系统的记载", .group = &books_group),
    OPTIONAL(facts, LIST, plan_differences, "与还款计划的差异", .group = &plan_difference_group),
    NEEDED(facts, LIST, evidence, "证据", .group = &exhibit_group),
    OPTIONAL(facts, LIST, annexes, "附件证据", .group = &exhibit_group),
    OPTIONAL(facts, LIST, supplement, "补正说明", .group = &reply_group),
    NEEDED(facts, TEXT, mediation, "是否考虑先行调解", .choices = "是 否 暂不确定"),
    OPTIONAL(facts, GROUP, preserved, "诉前保全", .group = &preserved_group),
    OPTIONAL(facts, GROUP, preserve, "申请财产保全", .group = &preserve_group),
    OPTIONAL(facts, LIST, earlier, "此前的起诉", .group = &earlier_group),
    OPTIONAL(facts, LIST, own_facts, "补充的事实与理由", .group = &own_group),
    OPTIONAL(facts, LIST, own_claims, "补充的其他请求", .group = &own_group),
    OPTIONAL(facts, LIST, own_remarks, "补充的其他说明", .group = &own_group),
    OPTIONAL(facts, NUMBER, wording, "文书措辞的版本"),
};
const struct suit_object_schema suit_group = GROUP(facts, suit_facts_facts);

/* --- schemas of the values that are computed from a suit's fields ----------------------------- */

static const struct suit_field_schema bearing_facts[] = {
    FACT(interest_base, MONEY, base, .from = "."),
    FACT(interest_base, RATE, rate, .from = "."),
};
static const struct suit_field_schema declared_facts[] = {
    FACT(declared_base, MONEY, base, .from = "."),
    FACT(declared_base, MONEY, interest, .from = "."),
    FACT(declared_base, RATE, rate, .from = "/claim/notes"),
    FACT(declared_base, RATE, penalty_rate, .from = "."),
    FACT(declared_base, RATE, compound_rate, .from = "."),
};
static const struct suit_field_schema guarantors_facts[] = {
    FACT(guarantors, TEXT, mode),
    FACT(guarantors, MONEY, max),
    FACT(guarantors, TRUTH, lacks_max),
    FACT(guarantors, LIST, members, .group = &party_group, .from = "/defendants"),
};
static const struct suit_field_schema succession_facts[] = {
    FACT(succession, TEXT, name),
    FACT(succession, TEXT, why),
    FACT(succession, DATE, on),
    FACT(succession, LIST, heirs, .group = &party_group, .from = "/defendants"),
};
static const struct suit_field_schema on_books_facts[] = {
    FACT(on_books, TRUTH, has_lump, .from = "."),
    FACT(on_books, TRUTH, reserves_interest, .from = "."),
    FACT(on_books, TRUTH, has_current_rate, .from = "."),
    FACT(on_books, TRUTH, lacks_compound, .from = "."),
    FACT(on_books, TRUTH, lacks_default_day, .from = "."),
};
static const struct suit_object_schema on_books_group = GROUP(on_books, on_books_facts);
static const struct suit_object_schema bearing_group = GROUP(interest_base, bearing_facts);
static const struct suit_object_schema declared_group = GROUP(declared_base, declared_facts);
static const struct suit_object_schema guarantors_group = GROUP(guarantors, guarantors_facts);
static const struct suit_object_schema succession_group = GROUP(succession, succession_facts);

#define PARTIES .group = &party_group, .from = "/defendants"
static const struct suit_field_schema derived_facts[] = {
    FACT(derived, TEXT, estate, .from = "/defendants"),
    FACT(derived, DATE, last, .from = "/claim/cutoff"),
    FACT(derived, DATE, next, .from = "/claim/cutoff"),
    FACT(derived, DATE, first_drawn, .from = "/notes"),
    FACT(derived, DATE, last_maturity, .from = "/claim/notes"),
    FACT(derived, LIST, moved_notes, .group = &note_group, .from = "/notes"),
    FACT(derived, DATE, accelerated_on, .from = "/claim/notes"),
    FACT(derived, DATE, complaint_served_on, .from = "/claim/notes"),
    FACT(derived, TRUTH, served_on_successors, .from = "/defendants"),
    FACT(derived, TRUTH, declares_due, .from = "/notes"),
    FACT(derived, MONEY, declared_principal, .from = "/result/notes"),
    FACT(derived, LIST, later_declared, .group = &declared_group, .from = "/result/notes"),
    FACT(derived, DATE, paid_through, .from = "/claim/notes /result/steps"),
    FACT(derived, NUMBER, overdue_days, .from = "/overdue_since /claim/cutoff"),
    FACT(derived, NUMBER, pages, .from = "/evidence"),
    FACT(derived, TRUTH, matured, .from = "/claim/notes /claim/cutoff"),
    FACT(derived, TRUTH, is_head_office, .from = "/plaintiff/name"),
    FACT(derived, TRUTH, rates_differ, .from = "/claim/notes"),
    FACT(derived, TRUTH, terms_differ, .from = "/notes /contract/to"),
    FACT(derived, MONEY, interest, .from = "/result/interest /result/penalty /result/compound"),
    FACT(derived, MONEY, drawn, .from = "/notes"),
    FACT(derived, MONEY, paid_principal, .from = "/notes"),
    FACT(derived, MONEY, paid_interest, .from = "/notes"),
    FACT(derived, MONEY, costs_paid, .from = "/result/costs /result/steps"),
    FACT(derived, MONEY, costs_spent, .from = "/result/steps"),
    FACT(derived, LIST, borrowers, PARTIES),
    FACT(derived, LIST, guarantors, PARTIES),
    FACT(derived, LIST, signed_borrowers, PARTIES),
    FACT(derived, LIST, signed_guarantors, PARTIES),
    FACT(derived, LIST, persons, PARTIES),
    FACT(derived, LIST, firms, PARTIES),
    FACT(derived, LIST, guarantees, .group = &guarantors_group, .from = "/defendants"),
    FACT(derived, LIST, priorities, .group = &collateral_group, .from = "/collateral"),
    FACT(derived, LIST, successions, .group = &succession_group, .from = "/defendants"),
    FACT(derived, LIST, later_penalty, .group = &bearing_group, .from = "/result/notes"),
    FACT(derived, LIST, later_compound, .group = &bearing_group, .from = "/result/notes"),
    FACT(derived, LIST, costs, .group = &step_group, .from = "/result/steps"),
    FACT(derived, GROUP, on_books, .group = &on_books_group),
    FACT(derived, GROUP, terms, .group = &claim_note_group),
};
const struct suit_object_schema derived_group = GROUP(derived, derived_facts);

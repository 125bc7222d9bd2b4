#include "app/litigation/correction/suit_correction_forms.h"

#include <string.h>

#include "app/loan/loan_facts_from_records.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/security_wording.h"
#include "litigation/suit_field_schema.h"
#include "litigation/suit_json_reader.h"

enum { MONTHS_MAX = 600 };

/* --- the correction forms' definitions -------------------------------------------------------- */

#define WORD(text) {.word = (text)}
#define FIELD(key_, label_, type_, ...)                                                            \
    {.key = (key_), .label = (label_), .type = TYPED_##type_, __VA_ARGS__}
#define OPTIONAL .is_optional = true

/* Converts the guarantee period that was typed in months to its form in the suit: a number, or null
 * if no period was agreed. */
static enum gz_err guarantee_months_to_json_value(struct form_value *v)
{
    return form_set_value(v, v->number == 0 ? json_null() : json_integer(v->number));
}

// clang-format off
static const struct form_choice sources[] = {
    WORD("身份证或户口簿"), WORD("营业执照"), WORD("工商登记查询"), WORD("合同原件"),
    WORD("本人确认"), WORD("邮寄退回后重查"), WORD("上门核实"), WORD("法院告知"), {0}};
static const struct form_choice firm_types[] = {
    WORD("有限责任公司"), WORD("股份有限公司"), WORD("上市公司"), WORD("其他企业法人"),
    WORD("个人独资企业"), WORD("合伙企业"), WORD("农村集体经济组织法人"),
    WORD("城镇农村的合作经济组织法人"), WORD("事业单位"), WORD("社会团体"), WORD("基金会"),
    WORD("社会服务机构"), WORD("机关法人"), WORD("基层群众性自治组织法人"),
    WORD("不具有法人资格的专业服务机构"), {0}};
static const struct form_choice ownerships[] = {
    WORD("民营"), WORD("国有"), WORD("国有控股"), WORD("国有参股"), WORD("其他"), {0}};
static const struct form_choice evidence_kinds[] = {
    {"营业执照或身份证", "identity"}, {"借款合同", "contract"}, {"保证合同", "guarantee"},
    {"抵押、质押合同及登记证明", "security"}, {"借据及放款凭证", "drawdown"},
    {"还款明细", "repayment"}, {"催收记录", "reminder"}, {"提前到期通知及回执", "acceleration"},
    {"注销、死亡或继承材料", "succession"}, {"费用凭证", "cost"}, {"签约身份核验记录", "check"},
    {"其他材料", "other"}, {0}};

const struct correctable_party_or_suit_field party_facts[] = {
    {"name", "姓名", "person", "name", "identity", TYPED_TEXT, NULL},
    {"name", "名称", "firm trader", "name", "identity", TYPED_TEXT, NULL},
    {"id_number", "证件号码", "person", "id_number", "identity", TYPED_NUMBER, NULL},
    {"credit_code", "信用代码", "firm trader", "credit_code", "identity", TYPED_NUMBER, NULL},
    {"address", "住所地", "person firm trader", "address", "address", TYPED_TEXT, NULL},
    {"service_address", "送达地址", "person firm trader", "service_address", "address", TYPED_TEXT,
     NULL},
    {"phone", "电话", "person firm trader", "phone", "phone", TYPED_PHONE, NULL},
    {"people", "民族", "person", "people", "identity", TYPED_TEXT, NULL},
    {"employer", "工作单位", "person", NULL, "party", TYPED_TEXT, NULL},
    {"post", "职务", "person", NULL, "party", TYPED_TEXT, NULL},
    {"residence", "经常居住地", "person", NULL, "address", TYPED_TEXT, NULL},
    {"registered", "注册地", "firm trader", NULL, "address", TYPED_TEXT, NULL},
    {"type", "类型", "firm", NULL, "party", TYPED_CHOICE, firm_types},
    {"ownership", "所有制性质", "firm", NULL, "party", TYPED_CHOICE, ownerships},
    {"head/name", "法定代表人", "firm", "person.name", "identity", TYPED_TEXT, NULL},
    {"head/post", "法定代表人职务", "firm", NULL, "party", TYPED_TEXT, NULL},
    {"head/id_number", "法定代表人证件号码", "firm", NULL, "identity", TYPED_NUMBER, NULL},
    {"operator/name", "经营者", "trader", "person.name", "identity", TYPED_TEXT, NULL},
    {"operator/id_number", "经营者证件号码", "trader", "id_number", "identity", TYPED_NUMBER, NULL},
    {"operator/people", "经营者民族", "trader", "people", "identity", TYPED_TEXT, NULL},
    {"operator/address", "经营者住址", "trader", NULL, "address", TYPED_TEXT, NULL},
    {"court", "受诉法院", "", NULL, "record", TYPED_TEXT, NULL},
    {"contract/place", "合同签订地点", "", NULL, "record", TYPED_TEXT, NULL},
};
const size_t party_facts_n = COUNT_OF(party_facts);

const struct complaint_custom_section own_parts[] = {
    {"facts", "own_facts", "事实与理由", "D0", "D17"},
    {"claims", "own_claims", "其他请求", "B7", "B6"},
    {"remarks", "own_remarks", "其他需要说明的内容", "D18", "D17"},
};

#define REVIEWED "修改将留痕，并由另一人复核。此后起草的材料均采用新内容。"
#define SOURCE   FIELD("source", "信息来源", CHOICE, .choices = sources)
#define REASON   FIELD("why", "理由", TEXT, .hint = "复核人可见。")
#define REMARK   FIELD("why", "说明", TEXT, OPTIONAL)
#define FILES    FIELD("file", "文件", FILE, .hint = "PDF 或照片，可多选。")
#define DATED    FIELD("on", "发生日期", DAY, .hint = "签订、签发或送达的日期。")
#define AS_PRINTED                                                                                 \
    FIELD("as_printed", "校验位有误时", CHOICE, OPTIONAL,                                          \
          .choices = FORM_CHOICES({"是输错了", ""}, WORD("照原样，证件上就是这样")))
#define IS_MISTAKE(kept, mistaken)                                                                 \
    FIELD("mistake", "情形", CHOICE, OPTIONAL,                                                     \
          .choices = FORM_CHOICES({kept, ""}, {mistaken, "mistake"}))
#define WHO                                                                                        \
    FIELD("kind", "主体类型", CHOICE,                                                                  \
          .choices = FORM_CHOICES({"个人", "person"}, {"企业等单位", "firm"}, {"个体工商户", "trader"})),\
    FIELD("name", "姓名或名称", TEXT),                                                             \
    FIELD("number", "号码", NUMBER, .hint = "个人填证件号码，其余填统一社会信用代码。"),           \
    FIELD("address", "住所地", TEXT),                                                              \
    FIELD("phone", "电话", PHONE, OPTIONAL, .may_be_unknown = true),                               \
    FIELD("head", "法定代表人", TEXT, OPTIONAL, .hint = "个体工商户填经营者；个人无需填写。")

static const struct correction_form forms[] = {
    {"fact", "correct", "更正", REVIEWED, {
        FIELD("value", "", TEXT, .may_be_unknown = true), SOURCE, REMARK,
        FIELD("file", "证明材料", FILE, OPTIONAL, .hint = "上传的证明材料将存证。"), AS_PRINTED}},
    {"guarantee", "correct", "填写保证合同", REVIEWED, {
        FIELD("mode", "保证方式", CHOICE,
              .choices = FORM_CHOICES({"连带责任保证", "joint"}, {"一般保证", "general"})),
        FIELD("title", "合同名称", TEXT, OPTIONAL, .hint = "保证条款载于借款合同的，请留空。"),
        FIELD("signed_on", "签订日", DAY),
        FIELD("months", "保证期间（月）", WHOLE, .hint = "三年填 36；未约定的填 0。",
              .max = MONTHS_MAX, .check = guarantee_months_to_json_value),
        FIELD("max", "最高债权额", MONEY, OPTIONAL),
        FIELD("demanded_on", "请求日", DAY, OPTIONAL, .hint = "在保证期间内要求保证人还款的日期。"),
        SOURCE, REMARK,
        FIELD("file", "保证合同", FILE, OPTIONAL, .hint = "另行签订合同的须上传，列为证据。")}},
    {"thing", "correct", "添加担保物", REVIEWED, {
        FIELD("owner", "所有人", PARTY, .hint = "所有人尚未列为被告的，请先添加被告。"),
        FIELD("co_owners", "其他共有人", TEXT, OPTIONAL, .hint = "多人以顿号分隔，均须列为被告。"),
        FIELD("kind", "担保方式", CHOICE, .choices = FORM_CHOICES(WORD("抵押"), WORD("质押"))),
        FIELD("object", "担保物", TEXT, .hint = "按登记证明填写坐落和证号。"),
        FIELD("signed_on", "签订日", DAY),
        FIELD("registered", "登记", CHOICE,
              .choices = FORM_CHOICES({"正式登记", "正式"}, {"预告登记", "预告"}, {"没有登记", ""},
                                      WORD(SECURITY_UNKNOWN))),
        FIELD("max", "最高债权额", MONEY, OPTIONAL),
        FIELD("fixed_on", "债权确定日", ANY_DAY, OPTIONAL, .hint = "仅最高额担保填写。"),
        FIELD("is_max", "未填最高债权额的", CHOICE, OPTIONAL,
              .choices = FORM_CHOICES({"不是最高额担保", ""}, {"是最高额担保，金额不详", "是"},
                                      {"不详", SECURITY_UNKNOWN})),
        SOURCE, REMARK,
        FIELD("file", "合同和登记证明", FILE, OPTIONAL, .hint = "列为证据；起诉前须提供。")}},
    {"defendant", "correct", "添加被告", "其余信息和证件，请在添加后于该被告名下补填。", {
        FIELD("role", "地位", CHOICE, .choices = FORM_CHOICES({"共同借款人", "borrower"},
              {"保证人", "guarantor"}, {"抵押人或出质人", "owner"})),
        WHO, SOURCE, REASON, AS_PRINTED}},
    {"successor", "correct", "已死亡或注销，变更被告",
     "该当事人不再列为被告，其债务由下列主体承担；承担人本人的债务不变。证明材料请在“证据”中补充。", {
        FIELD("cause", "变更原因", CHOICE, .choices = FORM_CHOICES({"死亡", "died"},
              {"个体工商户注销", "shop_closed"}, {"企业未经清算注销", "firm_closed"},
              {"并入别的企业", "merged"})),
        FIELD("on", "发生日期", DAY), WHO, SOURCE, REMARK, AS_PRINTED}},
    {"unsued", "waive", "不列为被告", "未被起诉的保证人，保证期间届满后不再承担责任。", {
        REASON, IS_MISTAKE("本案不起诉，起诉状写明保留权利", "录入有误，其不是该笔贷款的当事人")}},
    {"sued", "correct", "仍列为被告", NULL, {{0}}},
    {"no_thing", "waive", "删除", "本案不主张的担保物，不能依本案判决优先受偿。", {
        REASON, IS_MISTAKE("本案不主张，起诉状写明保留权利", "录入有误，没有该担保物")}},
    {"preserved", "correct", "填写诉前保全", "起诉前已保全的，写入起诉状。", {
        FIELD("court", "保全法院", TEXT), FIELD("on", "保全日", DAY),
        FIELD("case_no", "案号", TEXT), REMARK}},
    {"no_preserved", "waive", "删除", NULL, {REASON}},
    {"property", "correct", "申请财产保全", "另行生成财产保全申请书，随起诉状提交。", {
        FIELD("property", "财产线索", LINES, .hint = "每行一项：账户、房产、车辆，并写明所有人。"),
        REMARK}},
    {"no_property", "waive", "取消保全申请", NULL, {REASON}},
    {"evidence", "attach", "补充证据", "先存证，再列入下一版本的证据清单。", {
        FILES, FIELD("kind", "证据种类", CHOICE, .choices = evidence_kinds),
        FIELD("about", "所涉当事人", PARTY, OPTIONAL),
        FIELD("called", "名称", TEXT, OPTIONAL, .hint = "在证据清单中显示的名称。"),
        FIELD("proves", "证明目的", TEXT, .hint = "请用一句话概括，供法官首先查阅。"), DATED}},
    {"slot", "attach", "补充证据", "先存证，再列入下一版本的证据清单。", {
        FILES, FIELD("kind", "证据种类", CHOICE, .choices = evidence_kinds),
        FIELD("about", "所涉当事人", TEXT, OPTIONAL), DATED}},
    {"party_slot", "attach", "补充证据", "先存证，再列入下一版本的证据清单。", {
        FILES, FIELD("kind", "证据种类", CHOICE, .choices = evidence_kinds),
        FIELD("about", "所涉当事人", PARTY), DATED}},
    {"exchange", "attach", "替换文件", "原文件的存证仍予保留，下一版本不再采用。", {
        FILES, DATED, REASON}},
    {"unused", "waive", "不予采用", "该文件的存证仍予保留，下一版本不再列入。", {REASON}},
    {"used", "correct", "恢复采用", NULL, {{0}}},
    {"cost", "attach", "添加费用", "有凭证的费用方可要求被告承担。诉讼费、保全费由法院另行判定。", {
        FIELD("name", "费用名称", TEXT, .hint = "如律师费、评估费、公证费。"),
        FIELD("amount", "金额（元）", MONEY), FIELD("date", "付款日", DAY),
        FIELD("file", "凭证", FILE, .hint = "合同、发票和付款凭证，列为证据。")}},
    {"no_cost", "waive", "删除", "该笔费用及其凭证均不再写入起诉状。", {REASON}},
    {"own", "write", "添加补充内容", "附于系统生成的内容之后，重新起草后仍予保留。", {
        FIELD("text", "补充的内容", LINES, OPTIONAL, .lines_max = SUIT_OWN_LINES_MAX), REASON}},
};
// clang-format on

bool party_fact_applies_to_party_kind(const struct correctable_party_or_suit_field *f,
                                      const char                                   *party_kind)
{
    return party_kind[0] == 0
               ? f->party_kinds[0] == 0
               : spaced_list_contains_word(bytes_str(f->party_kinds), bytes_str(party_kind));
}

const struct correctable_party_or_suit_field *party_fact_find_by_suit_field(const char *party_kind,
                                                                            const char *suit_field)
{
    for (const struct correctable_party_or_suit_field *f = party_facts;
         f < party_facts + party_facts_n; f++)
        if (party_fact_applies_to_party_kind(f, party_kind) &&
            strcmp(f->suit_field, suit_field) == 0)
            return f;
    return NULL;
}

const struct correctable_party_or_suit_field *party_fact_find_by_record_field(
    const char *party_kind, struct bytes field)
{
    for (const struct correctable_party_or_suit_field *f = party_facts;
         f < party_facts + party_facts_n; f++)
        if (party_fact_applies_to_party_kind(f, party_kind) && f->record_field != NULL &&
            bytes_eq(bytes_str(f->record_field), field))
            return f;
    return NULL;
}

const char *complaint_form_row_for_party_kind(const char *kind)
{
    return strcmp(kind, "person") == 0 ? "A4" : "A5";
}

const struct complaint_custom_section *complaint_custom_section_find(const char *key)
{
    for (size_t i = 0; i < OWN_PARTS; i++)
        if (strcmp(own_parts[i].key, key) == 0) return &own_parts[i];
    return NULL;
}

const char *complaint_custom_section_form_row(const struct complaint_custom_section *p,
                                              const json_t                          *suit)
{
    return strcmp(json_member_str(suit, "form"), "2024-03") == 0 ? p->form_row_2024 : p->form_row;
}

static void configure_form_for_party_field(const struct correctable_party_or_suit_field *fact,
                                           struct correction_form                       *form)
{
    struct form_field *f = form->fields;
    f->label = fact->label;
    f->type = fact->type;
    f->choices = fact->choices;
    while (f[1].key != NULL) f++;
    /* The form's last field lets the user confirm an identity number whose check digit is wrong.
     * Remove that field unless such a number is being corrected. */
    if (fact->type != TYPED_NUMBER) f->key = NULL;
}

bool correction_form_get(const char *key, const struct correctable_party_or_suit_field *fact,
                         struct correction_form *out)
{
    size_t at = 0;
    while (at < COUNT_OF(forms) && strcmp(forms[at].key, key) != 0) at++;
    const bool is_of_fact = strcmp(key, "fact") == 0;
    if (at == COUNT_OF(forms) || (is_of_fact && fact == NULL)) return false;
    *out = forms[at];
    if (is_of_fact) configure_form_for_party_field(fact, out);
    return true;
}

void correction_form_fit_to_loan(struct correction_form *form, const struct loan_facts *f)
{
    if (loan_newest_record_of_kind(f, LEDGER_KIND, 0) == NULL) return;
    for (struct form_field *field = form->fields; field->key != NULL; field++)
        field->is_optional |=
            spaced_list_contains_word(BYTES_LIT("signed_on months"), bytes_str(field->key));
}

/* --- formatting stored values for display ----------------------------------------------------- */

static json_t *json_string_from_buf(const struct buf *text)
{
    return json_of_bytes(buf_bytes(text));
}

json_t *correction_field_display_text(const struct form_field *f, const json_t *value)
{
    DEFER(wiped_buf_fini) struct buf lines = {0};
    const char                      *text = json_is_string(value) ? json_string_value(value) : "";
    const json_t                    *line;
    size_t                           i;
    if (f->type == TYPED_WHOLE && value != NULL)
        return json_sprintf("%lld", (long long)json_integer_value(value));
    for (const struct form_choice *c = f->choices; c != NULL && c->word != NULL; c++)
        if (strcmp(c->code != NULL ? c->code : c->word, text) == 0 &&
            (value != NULL || !f->is_optional))
            return json_string(c->word);
    json_array_foreach(value, i, line)
        if (buf_add_all(&lines, i == 0 ? "" : "\n", json_string_value(line)) != GZ_OK) return NULL;
    return json_is_array(value) ? json_string_from_buf(&lines) : json_string(text);
}

json_t *correction_form_display_text(const char *key, const json_t *object)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    struct correction_form           form;
    if (object == NULL || !correction_form_get(key, NULL, &form)) return json_string("");
    for (const struct form_field *f = form.fields; f->key != NULL; f++) {
        const json_t             *value = json_object_get(object, f->key);
        DEFER(json_unref) json_t *shown = correction_field_display_text(f, value);
        const char *value_text = json_is_null(value) ? "没有约定" : json_string_value(shown);
        if (value_text == NULL || value_text[0] == 0) continue;
        if (buf_add_all(&text, text.n == 0 ? "" : "；", f->label, "：", value_text) != GZ_OK)
            return NULL;
    }
    return json_string_from_buf(&text);
}

json_t *evidence_display_name(const char *kind, const char *about)
{
    const struct form_choice *c = evidence_kinds;
    while (c[1].word != NULL && strcmp(c->code, kind) != 0) c++;
    return about[0] == 0 ? json_string(c->word) : json_sprintf("%s（%s）", c->word, about);
}

bool evidence_kind_is_of_party(const char *kind)
{
    return spaced_list_contains_word(BYTES_LIT("identity guarantee security succession"),
                                     bytes_str(kind));
}

#include "app/litigation/filing/website_form_values.h"

#include <stdio.h>
#include <string.h>

#include "app/error_advice_texts.h"
#include "app/litigation/filing/court_filing_json.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { PATH_PARTS = 3, NAME_SIZE = 64, PHONE_DIGITS = 11, DIVISION_AT = 2 };

/* The provinces: the first two digits of their GB/T 2260 code, and the full and short names with
 * which an address may begin. */
static const struct {
    const char *code, *name, *brief;
} provinces[] = {
    {"11", "北京市", "北京"},           {"12", "天津市", "天津"},
    {"13", "河北省", "河北"},           {"14", "山西省", "山西"},
    {"15", "内蒙古自治区", "内蒙古"},   {"21", "辽宁省", "辽宁"},
    {"22", "吉林省", "吉林"},           {"23", "黑龙江省", "黑龙江"},
    {"31", "上海市", "上海"},           {"32", "江苏省", "江苏"},
    {"33", "浙江省", "浙江"},           {"34", "安徽省", "安徽"},
    {"35", "福建省", "福建"},           {"36", "江西省", "江西"},
    {"37", "山东省", "山东"},           {"41", "河南省", "河南"},
    {"42", "湖北省", "湖北"},           {"43", "湖南省", "湖南"},
    {"44", "广东省", "广东"},           {"45", "广西壮族自治区", "广西"},
    {"46", "海南省", "海南"},           {"50", "重庆市", "重庆"},
    {"51", "四川省", "四川"},           {"52", "贵州省", "贵州"},
    {"53", "云南省", "云南"},           {"54", "西藏自治区", "西藏"},
    {"61", "陕西省", "陕西"},           {"62", "甘肃省", "甘肃"},
    {"63", "青海省", "青海"},           {"64", "宁夏回族自治区", "宁夏"},
    {"65", "新疆维吾尔自治区", "新疆"}, {"71", "台湾省", "台湾"},
    {"81", "香港特别行政区", "香港"},   {"82", "澳门特别行政区", "澳门"},
};

static size_t count_form_characters(struct bytes text)
{
    size_t n = 0;
    /* A line break counts as two characters, because browsers submit it as CR LF. */
    for (size_t at = 0; at < text.n;) n += text_next_rune(text, &at) == '\n' ? 2 : 1;
    return n;
}

/* --- copying the suit's data into the form's values ------------------------------------------- */

static json_t *get_or_create_list_item(json_t *list, size_t number)
{
    while (json_array_size(list) < number) json_array_append_new(list, json_object());
    return json_array_get(list, number - 1);
}

/* Stores a value of the website's form under its dotted key. "被告.2.民族" is the field 民族
 * (ethnic group) of the second item in the list 被告 (defendants). A key that ends in ".简" is a
 * short form, which replaces the full text only if that is too long. */
static enum gz_err set_form_value_by_dotted_key(json_t *out, struct bytes key, json_t *value)
{
    char     name[NAME_SIZE * PATH_PARTS];
    uint64_t number = 0;
    if (key.n >= sizeof name) return GZ_MALFORMED;
    (void)snprintf(name, sizeof name, "%.*s", (int)key.n, (const char *)key.p);
    char *rest = strchr(name, '.');
    if (rest == NULL) return json_object_set(out, name, value) == 0 ? GZ_OK : GZ_MEMORY;
    *rest++ = 0;
    char *member = strchr(rest, '.');
    if (member == NULL) {
        const bool is_long = count_form_characters(json_member_bytes(out, name)) > SITE_TEXT_MAX;
        return !is_long || json_object_set(out, name, value) == 0 ? GZ_OK : GZ_MEMORY;
    }
    *member++ = 0;
    TRY(text_to_u64(bytes_str(rest), PAPER_ROWS_MAX, &number));
    if (json_object_get(out, name) == NULL) json_object_set_new(out, name, json_array());
    json_t *one = get_or_create_list_item(json_object_get(out, name), number);
    return json_object_set(one, member, value) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err read_suit_into_form_values(struct parsed_suit *s, json_t *out)
{
    struct paper complaint, rows;
    TRY(suit_build_document_content(s, PAPER_COMPLAINT, &complaint));
    TRY(suit_build_document_content(s, PAPER_SITE, &rows));
    for (size_t i = 0; i < rows.rows_n; i++) {
        DEFER(json_unref) json_t *value =
            filing_json_value_for_template_row(&complaint, &rows.rows[i]);
        if (value != NULL) TRY(set_form_value_by_dotted_key(out, rows.rows[i].cells[0], value));
    }
    return GZ_OK;
}

/* --- adding the province to addresses --------------------------------------------------------- */

static const char *province_of_address(struct bytes address)
{
    for (size_t i = 0; i < COUNT_OF(provinces); i++)
        if (bytes_starts(address, bytes_str(provinces[i].name))) return provinces[i].name;
    return NULL;
}

static size_t city_prefix_length(struct bytes address)
{
    const uint8_t *end = memmem(address.p, address.n, "市", strlen("市"));
    return end == NULL ? 0 : (size_t)(end - address.p) + strlen("市");
}

/* Returns the province of the address `other` if both addresses are in the same city, or else
 * NULL. */
static const char *infer_province_from_address_in_same_city(struct bytes address,
                                                            struct bytes other)
{
    const char  *province = province_of_address(other);
    const size_t city = city_prefix_length(address);
    if (province == NULL || city == 0) return NULL;
    const struct bytes rest = bytes_slice(other, strlen(province), other.n);
    return bytes_starts(rest, bytes_slice(address, 0, city)) ? province : NULL;
}

/* Given the text that follows a province's short name in an address, returns true if that name
 * really means the province. For example, 吉林市 is a city in the province 吉林省, and the
 * prefecture 海南藏族自治州 is not in the province 海南省. */
static bool is_province_rather_than_namesake_city(struct bytes text_after_name)
{
    static const char *const others[] = {"市", "州", "藏族", "蒙古族", "县"};
    for (size_t i = 0; i < COUNT_OF(others); i++)
        if (bytes_starts(text_after_name, bytes_str(others[i]))) return false;
    return true;
}

/* Prefixes an address with its province if that can be inferred. Courts require it, but records
 * often begin with the city. */
static enum gz_err add_province_to_address(const json_t *form, json_t *party,
                                           const char *address_field, const char *credit_code_field)
{
    const struct bytes address = json_member_bytes(party, address_field),
                       code = json_member_bytes(party, credit_code_field);
    const json_t      *parties = json_object_get(form, "被告");
    struct bytes       rest = address;
    const char        *province = NULL;
    if (address.n == 0 || province_of_address(address) != NULL) return GZ_OK;
    for (size_t i = 0; i < COUNT_OF(provinces); i++)
        if (bytes_starts(address, bytes_str(provinces[i].brief))) {
            const struct bytes behind = bytes_slice(address, strlen(provinces[i].brief), address.n);
            if (is_province_rather_than_namesake_city(behind)) rest = behind;
            if (is_province_rather_than_namesake_city(behind) ||
                bytes_starts(behind, BYTES_LIT("市")))
                province = provinces[i].name;
        }
    if (province == NULL)
        province =
            infer_province_from_address_in_same_city(address, json_member_bytes(form, "原告住所"));
    for (size_t i = 0; province == NULL && i < json_array_size(parties); i++)
        province = infer_province_from_address_in_same_city(
            address, json_member_bytes(json_array_get(parties, i), "被告住所"));
    /* As a last resort use the credit code, which contains the province of registration (GB
     * 32100). */
    for (size_t i = 0; province == NULL && i < COUNT_OF(provinces) && code.n > DIVISION_AT + 2; i++)
        if (memcmp(code.p + DIVISION_AT, provinces[i].code, 2) == 0) province = provinces[i].name;
    if (province == NULL) return GZ_OK;
    json_t *whole = json_sprintf("%s%.*s", province, (int)rest.n, (const char *)rest.p);
    return json_put(party, address_field, whole);
}

/* --- normalising the parties' form fields ----------------------------------------------------- */

/* Returns true if the name has a rare character (生僻字), outside the basic CJK range. Court
 * websites must be told about those. */
static bool has_rare_character(struct bytes name)
{
    for (size_t at = 0; at < name.n;) {
        const uint32_t r = text_next_rune(name, &at);
        const bool     is_common =
            (r >= 0x4e00 && r <= 0x9fa5) || r == 0xb7 || r < 0x80 || r == 0xff08 || r == 0xff09;
        if (!is_common) return true;
    }
    return false;
}

/* Normalises a party's name: removes spaces and makes brackets full-width. */
static enum gz_err normalise_party_name(json_t *party, const char *field)
{
    DEFER(buf_fini) struct buf name = {0};
    const struct bytes         text = json_member_bytes(party, field);
    for (size_t i = 0; i < text.n; i++) {
        if (text.p[i] == '(') TRY(buf_add_str(&name, "（"));
        else if (text.p[i] == ')') TRY(buf_add_str(&name, "）"));
        else if (text.p[i] != ' ') TRY(buf_add_byte(&name, text.p[i]));
    }
    if (name.n == 0) return GZ_OK;
    return json_put(party, field, json_stringn((const char *)name.p, name.n));
}

static enum gz_err normalise_defendant_fields(const json_t *form, json_t *party)
{
    const struct bytes people = json_member_bytes(party, "民族");
    TRY(normalise_party_name(party, "被告名称"));
    TRY(add_province_to_address(form, party, "被告住所", "被告信用代码"));
    if (has_rare_character(json_member_bytes(party, "被告名称")))
        json_object_set_new(party, "生僻字", json_string("是"));
    /* Some courts' websites list only the larger ethnic groups, so add 其他 (other) as a
     * fallback. */
    if (people.n > 0)
        json_object_set_new(party, "民族",
                            json_sprintf("%.*s|其他", (int)people.n, (const char *)people.p));
    return GZ_OK;
}

static enum gz_err set_defendant_name_list(json_t *form)
{
    DEFER(buf_fini) struct buf names = {0};
    const json_t              *parties = json_object_get(form, "被告");
    for (size_t i = 0; i < json_array_size(parties); i++) {
        if (i > 0) TRY(buf_add_str(&names, "、"));
        TRY(buf_add(&names, json_member_bytes(json_array_get(parties, i), "被告名称")));
    }
    return json_put(form, "被告名单", json_stringn((const char *)names.p, names.n));
}

static bool is_mobile_number(struct bytes phone)
{
    size_t digits = 0;
    while (digits < phone.n && phone.p[digits] >= '0' && phone.p[digits] <= '9') digits++;
    return digits == phone.n && phone.n == PHONE_DIGITS && phone.p[0] == '1';
}

/* Chooses the bank's litigation agent who receives the court's text messages. That is the first
 * agent whose mobile number differs from that of the plaintiff's head (负责人). */
static enum gz_err choose_agent_for_sms(json_t *form, struct buf *why)
{
    const json_t      *agents = json_object_get(form, "代理人");
    const struct bytes head = json_member_bytes(form, "负责人电话");
    JSON_EACH(agent, agents) {
        const struct bytes phone = json_member_bytes(agent, "代理人电话");
        if (!is_mobile_number(phone) || bytes_eq(phone, head)) continue;
        if (json_object_update(form, agent) != 0) return GZ_MEMORY;
        json_object_del(form, "代理人");
        return GZ_OK;
    }
    return buf_add_str(why, "代理人须使用本人手机号码，不能与负责人的相同；");
}

/* --- checking for values that a court's website would reject ---------------------------------- */

static enum gz_err check_defendant_form_fields(const json_t *party, struct buf *why)
{
    const struct bytes name = json_member_bytes(party, "被告名称");
    const int          n = (int)name.n;
    const char        *who = (const char *)name.p;
    if (!is_mobile_number(json_member_bytes(party, "被告电话")))
        TRY(buf_addf(why, "%.*s缺少 11 位手机号码；", n, who));
    if (province_of_address(json_member_bytes(party, "被告住所")) == NULL)
        TRY(buf_addf(why, "%.*s的住所未写明省份；", n, who));
    return GZ_OK;
}

static enum gz_err check_website_form_values(const json_t *form, struct buf *why)
{
    static const char *const texts[] = {"诉讼请求", "事实与理由"};
    JSON_EACH(party, json_object_get(form, "被告")) TRY(check_defendant_form_fields(party, why));
    for (size_t i = 0; i < COUNT_OF(texts); i++)
        if (count_form_characters(json_member_bytes(form, texts[i])) > SITE_TEXT_MAX)
            TRY(buf_addf(why, "%s超过 %d 字，超出网站上限：请到立案窗口提交；", texts[i],
                         SITE_TEXT_MAX));
    return GZ_OK;
}

enum gz_err website_form_values_make(struct parsed_suit *s, json_t **out, struct buf *why)
{
    DEFER(json_unref) json_t *form = json_object();
    const size_t              before = why->n;
    TRY(read_suit_into_form_values(s, form));
    json_t *parties = json_object_get(form, "被告");
    TRY(add_province_to_address(form, form, "原告住所", "原告信用代码"));
    JSON_EACH(party, parties) TRY(normalise_defendant_fields(form, party));
    TRY(set_defendant_name_list(form));
    TRY(choose_agent_for_sms(form, why));
    TRY(check_website_form_values(form, why));
    if (why->n > before)
        return refuse(why, GZ_CONFLICT, advice_text_for_web(ADVICE_CORRECT_FOR_WEBSITE));
    *out = json_incref(form);
    return GZ_OK;
}

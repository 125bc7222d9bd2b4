#include "document/recognition/flag_suspicious_ocr_values.h"

#include "base/check_digit.h"
#include "base/text.h"
#include "base/words.h"
#include "document/recognition/business_licence_wording_check.h"
#include "document/recognition/substring_search.h"

enum { WIDE = 3 }; /* The UTF-8 bytes of a Chinese character. */

static bool equals_any_of(struct bytes text, const char *const *candidates)
{
    while (*candidates != NULL && !bytes_eq(text, bytes_str(*candidates))) candidates++;
    return *candidates != NULL;
}

static bool contains_any_of(struct bytes text, const char *const *candidates)
{
    while (*candidates != NULL && !text_contains_substring(text, *candidates)) candidates++;
    return *candidates != NULL;
}

static bool ends_with_any_of(struct bytes text, const char *const *suffixes)
{
    while (*suffixes != NULL && !bytes_ends(text, bytes_str(*suffixes))) suffixes++;
    return *suffixes != NULL;
}

struct character_class_counts {
    /* `others` counts characters that are neither Chinese nor punctuation. */
    size_t chinese, others, digits_in_row;
    int    unclosed_brackets;
};

static struct character_class_counts count_character_classes(struct bytes text)
{
    struct character_class_counts c = {0};
    for (size_t at = 0, digits = 0; at < text.n;) {
        const uint32_t rune = text_next_rune(text, &at);
        const bool     is_mark = rune_is_punctuation_or_space(rune) || rune == U'·';
        c.chinese += !is_mark && rune_is_chinese_or_full_width(rune),
            c.others += !is_mark && !rune_is_chinese_or_full_width(rune);
        c.unclosed_brackets += (rune == '(' || rune == U'（') - (rune == ')' || rune == U'）');
        digits = rune >= '0' && rune <= '9' ? digits + 1 : 0;
        if (digits > c.digits_in_row) c.digits_in_row = digits;
    }
    return c;
}

/* Returns true if OCR seems to have merged a form's printed label into the value. Short labels
 * count only at the start of a name, because they also occur as ordinary words in addresses. */
static bool contains_printed_label(struct bytes text, const struct document_type_rules *kind,
                                   bool is_name)
{
    for (size_t i = 0; i < kind->labels_n; i++) {
        const struct printed_label *l = &kind->labels[i];
        if (is_name && l->choices == NULL && bytes_starts(text, l->text)) return true;
        if (l->text.n >= 4 * WIDE && text_find_substring(text, l->text) != NULL) return true;
    }
    return is_name && contains_any_of(text, WORDS("：", ":"));
}

static const char *review_reason_for_name(const struct recognised_field    *v,
                                          const struct document_type_rules *kind)
{
    /* A name is suspicious if it has NUMBER_MIN digits in a row. A person's name is also suspicious
     * if it has more than PERSON_MAX characters. */
    enum { PERSON_MAX = 4, NUMBER_MIN = 6 };
    const struct bytes                  text = buf_bytes(&v->text);
    const struct character_class_counts c = count_character_classes(text);
    const bool is_person = equals_any_of(v->name, WORDS("姓名", "法定代表人")) &&
                           !contains_any_of(text, WORDS("·", "公司", "企业", "委派"));
    if (contains_printed_label(text, kind, true)) return "可能混入相邻的标签，请对照图片";
    if (c.chinese + c.others < 2 || c.digits_in_row >= NUMBER_MIN ||
        c.digits_in_row == c.chinese + c.others ||
        (is_person && (c.others > 0 || c.chinese > PERSON_MAX || c.chinese * WIDE < text.n)))
        return "可能不是名称，请对照图片";
    if (c.unclosed_brackets > 0 ||
        (c.chinese > PERSON_MAX &&
         ends_with_any_of(text, WORDS("有", "股", "股份", "分", "支", "银", "营业"))))
        return "末尾可能缺字，请对照图片";
    return NULL;
}

/* Returns why an address needs review, or NULL. For example, OCR easily misses a final character
 * that wraps onto its own row, so that 1617室 ("room 1617") is read as 1617. */
static const char *review_reason_for_address(const struct recognised_field    *v,
                                             const struct document_type_rules *kind)
{
    enum { NUMBER_MIN = 8 }; /* No house number has this many digits. */
    const struct bytes                  text = buf_bytes(&v->text);
    const struct character_class_counts c = count_character_classes(text);
    const bool ends_in_figure = text.p[text.n - 1] < 0x80 && text.p[text.n - 1] != ')';
    if (c.digits_in_row >= NUMBER_MIN || contains_printed_label(text, kind, false))
        return "可能混入相邻的文字，请对照图片";
    if (c.unclosed_brackets > 0 || v->layout_warning == CELL_INK_BELOW ||
        ends_with_any_of(text, WORDS("省", "市", "县", "镇", "乡", "街道", "单", "之")))
        return "末尾可能缺字，请对照图片";
    const bool is_whole =
        ends_with_any_of(text, WORDS("号", "室", "户", "组", "村", "房", "铺", "层", "）", ")"));
    if (v->layout_warning == CELL_ROW_FULL &&
        (ends_in_figure ||
         (!is_whole && kind->has_no_colons &&
          ends_with_any_of(text, WORDS("路", "街", "区", "道", "单元", "楼", "栋", "幢")))))
        return "末尾可能缺字，请对照图片";
    return NULL;
}

static const char *review_reason_for_value(const struct recognised_field    *v,
                                           const struct document_type_rules *kind)
{
    enum { ACCOUNT_MIN = 8 }; /* A shorter account number is suspicious. */
    const struct bytes text = buf_bytes(&v->text);
    if (v->layout_warning == CELL_ORPHAN_LINE)
        return "下方另有一行文字，可能属于该字段：请对照图片";
    if (v->layout_warning == CELL_ROW_TOO_TALL) return "可能混入复印件上的批注文字，请对照图片";
    if (v->layout_warning == CELL_ROW_LOST) return "中间可能缺少一行，请对照图片";
    if (v->layout_warning == CELL_LABEL_REPEATED)
        return "该栏在页面上出现多次且内容不同：请对照图片";
    if (v->format == VALUE_ADDRESS) return review_reason_for_address(v, kind);
    if (equals_any_of(v->name, WORDS("企业类型")) && !is_known_company_type(text))
        return "不是常见的企业类型，请对照图片";
    if (equals_any_of(v->name, WORDS("组成形式")) &&
        !equals_any_of(text, WORDS("个人经营", "家庭经营")))
        return "不是“个人经营”或“家庭经营”，请对照图片";
    if (equals_any_of(v->name, WORDS("经营范围")) && is_business_scope_garbled(text))
        return "可能漏字或多字，请对照图片";
    if (equals_any_of(v->name, WORDS("姓名", "名称", "法定代表人", "付款人", "收款人", "签发机关",
                                     "企业类型")))
        return review_reason_for_name(v, kind);
    if (kind->party_headings != NULL && v->format == VALUE_LONG_TEXT &&
        contains_any_of(text, WORDS("：")))
        return "可能混入相邻的标签，请对照图片";
    if (v->format == VALUE_NUMBER &&
        (count_character_classes(text).chinese > 0 ||
         (bytes_ends(v->name, bytes_str("账号")) && text.n < ACCOUNT_MIN)))
        return "号码可能不完整，请对照图片";
    return NULL;
}

/* Returns true if OCR gave another field the same number or long text, such as the same account for
 * payer and payee. Personal names may repeat, because a firm may bear its owner's name. */
static bool is_repeated_in_other_field(const struct recognised_field *values, size_t n,
                                       const struct recognised_field *v)
{
    for (const struct recognised_field *o = values; o < values + n; o++)
        if (o != v && o->format == v->format && bytes_eq(buf_bytes(&o->text), buf_bytes(&v->text)))
            return v->format == VALUE_NUMBER || v->format == VALUE_LONG_TEXT;
    return false;
}

enum gz_err flag_suspicious_values(struct recognised_field *values, size_t n,
                                   const struct document_type_rules *kind)
{
    for (struct recognised_field *v = values; v < values + n && document_type_is_form(kind); v++) {
        if (v->text.n == 0) continue;
        const char *why = is_repeated_in_other_field(values, n, v)
                              ? "与另一字段相同，可能识别位置有误：请对照图片"
                              : review_reason_for_value(v, kind);
        if (why != NULL) TRY(recognised_field_flag_for_review(v, why));
    }
    return GZ_OK;
}

static bool has_empty_account_number_field(const struct extracted_fields_with_rules *extracted)
{
    for (const struct recognised_field *v = extracted->list; v < extracted->list + extracted->n;
         v++)
        if (v->text.n == 0 && bytes_ends(v->name, bytes_str("账号"))) return true;
    return false;
}

static bool is_id_or_account_no_not_in_any_field(
    const struct extracted_fields_with_rules *extracted, enum value_format form,
    struct bytes number, struct date today)
{
    enum { ACCOUNT_MIN = 12 }; /* This many digits in a row look like an account number. */
    for (const struct recognised_field *v = extracted->list; v < extracted->list + extracted->n;
         v++)
        if (text_find_substring(buf_bytes(&v->text), number) != NULL) return false;
    if (form == VALUE_NUMBER)
        return extracted->kind->party_headings != NULL &&
               has_empty_account_number_field(extracted) &&
               count_character_classes(number).digits_in_row >= ACCOUNT_MIN;
    return extracted->kind->has_no_colons &&
           check_digit_passes(form == VALUE_ID_NUMBER ? id_number_check(number, today)
                                                      : credit_code_check(number));
}

enum gz_err find_number_not_in_any_field(const struct extracted_fields_with_rules *extracted,
                                         struct bytes line, struct date today,
                                         struct value_found_in_text *out)
{
    static const enum value_format forms[] = {VALUE_ID_NUMBER, VALUE_CREDIT_CODE, VALUE_NUMBER};
    for (size_t i = 0; i < COUNT_OF(forms) && document_type_is_form(extracted->kind); i++) {
        out->text.n = 0;
        const enum gz_err e = find_value_of_format(forms[i], line, out);
        if (e == GZ_MISSING) continue;
        TRY(e);
        if (is_id_or_account_no_not_in_any_field(extracted, forms[i], buf_bytes(&out->text), today))
            return GZ_OK;
    }
    return GZ_MISSING;
}

/* Finds typed values, such as dates and amounts, in OCR text and normalises them: the date 2026 年
 * 3 月 1 日 becomes 2026-03-01, and ¥480,000.00 becomes 480000.00. Does no I/O. */
#pragma once
#include "base/buf.h"

/* The types of field values. Each row is X(constant, the type's name in the OCR rules, whether a
 * value may continue on the next line). */
#define VALUE_FORMS(X)                                                                             \
    X(VALUE_TEXT, "文字", false)                                                                   \
    X(VALUE_LONG_TEXT, "长文字", true)                                                             \
    X(VALUE_ADDRESS, "地址", true)                                                                 \
    X(VALUE_DATE, "日期", false)                                                                   \
    X(VALUE_SECOND_DATE, "后一日期", false)                                                        \
    X(VALUE_LAST_DAY, "止期", false)                                                               \
    X(VALUE_ID_NUMBER, "证件号码", false)                                                          \
    X(VALUE_CREDIT_CODE, "信用代码", false)                                                        \
    X(VALUE_NUMBER, "编号", true)                                                                  \
    X(VALUE_PHONE, "电话", false)                                                                  \
    X(VALUE_MONEY, "金额", false)                                                                  \
    X(VALUE_CAPITALS, "大写金额", true)                                                            \
    X(VALUE_RATE, "利率", false)                                                                   \
    X(VALUE_NAME, "姓名", false)                                                                   \
    X(VALUE_PHRASE, "句段", true)                                                                  \
    X(VALUE_SENTENCE, "句子", true)                                                                \
    X(VALUE_CHOICE, "选项", true)

enum value_format {
#define VALUE_FORM_ENUM(name, word, goes_on) name,
    VALUE_FORMS(VALUE_FORM_ENUM)
#undef VALUE_FORM_ENUM
        VALUE_FORMS_N
};
enum value_format value_format_from_name(
    struct bytes word); /* value_format_from_name returns VALUE_FORMS_N for an unknown name. */
const char *value_format_name(enum value_format form);
bool        value_format_may_span_lines(enum value_format form);

/* A value's byte range in the searched text, and its normalised text. */
struct value_found_in_text {
    size_t     from, to;
    struct buf text;
};
void value_found_in_text_fini(
    struct value_found_in_text *v); /* Frees the match's text. Use with DEFER. */
/* Finds the first value of the type `form` in `text`, or returns GZ_MISSING. Does not handle
 * VALUE_CHOICE or VALUE_SENTENCE. */
enum gz_err find_value_of_format(enum value_format form, struct bytes text,
                                 struct value_found_in_text *out);
/* Parses an amount in Chinese financial numerals, such as 肆拾捌万元整, to fen. Returns
 * GZ_MALFORMED if it is invalid. */
enum gz_err financial_numerals_to_fen(struct bytes text, int64_t *fen);

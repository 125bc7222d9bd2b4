#include "litigation/suit_field_schema.h"

#include "base/date.h"
#include "base/chinese_date.h"
#include "base/identity_document.h"
#include "base/money.h"
#include "litigation/suit_data_model.h"

enum { SEX_DIGIT = 16, BIRTH_DIGIT = 6, MONTHS_A_YEAR = 12 };

const struct suit_field_schema *suit_schema_find_field(const struct suit_object_schema *group,
                                                       struct bytes                     name)
{
    for (size_t i = 0; i < group->facts_n; i++)
        if (bytes_eq(bytes_str(group->facts[i].name), name)) return &group->facts[i];
    return NULL;
}

bool spaced_list_contains_word(struct bytes spaced_list, struct bytes word)
{
    size_t from = 0;
    for (size_t i = 0; i <= spaced_list.n; i++) {
        if (i < spaced_list.n && spaced_list.p[i] != ' ' && spaced_list.p[i] != '\n') continue;
        if (i > from && bytes_eq(bytes_slice(spaced_list, from, i), word)) return true;
        from = i + 1;
    }
    return false;
}

/* --- deriving values, such as a birth date, from a stored field ------------------------------- */

/* Returns the birth date in digits 7 to 14 of an identity number (GB 11643). Year 0: none. */
static struct date birth_date_from_id_number(struct bytes id)
{
    struct date d = {0};
    if (id.n <= SEX_DIGIT) return d;
    const uint8_t *p = id.p + BIRTH_DIGIT;
    const uint8_t  text[] = {p[0], p[1], p[2], p[3], '-', p[4], p[5], '-', p[6], p[7]};
    return date_decode(BYTES_OF(text), &d) == GZ_OK ? d : (struct date){0};
}

/* GB 11643: the 17th digit is odd for men. */
static struct bytes sex_from_id_number(struct bytes id)
{
    if (id.n <= SEX_DIGIT) return (struct bytes){0};
    return id.p[SEX_DIGIT] % 2 == 1 ? BYTES_LIT("男") : BYTES_LIT("女");
}

struct bytes id_document_type_of_number(struct bytes id)
{
    const struct date            any_day = {9999, 12, 31};
    const enum identity_document d = identity_document_of(id, any_day);
    return d == DOCUMENTS ? (struct bytes){0} : bytes_str(identity_document_name(d));
}

static struct date date_value_of_field(const struct suit_field_schema *f, const void *field)
{
    if (f->type == FACT_BIRTH) return birth_date_from_id_number(*(const struct bytes *)field);
    const struct date d = *(const struct date *)field;
    return f->type == FACT_DAY_BEFORE && d.year > 0 ? date_of_days(date_to_days(d) - 1) : d;
}

/* Removes the suffix 族 (ethnic group) from the name of an ethnic group, so that 汉族 (Han) gives
 * 汉. */
static struct bytes strip_ethnic_group_suffix(struct bytes text)
{
    const struct bytes end = BYTES_LIT("族");
    const bool is_long = text.n > end.n && memcmp(text.p + text.n - end.n, end.p, end.n) == 0;
    return is_long ? bytes_slice(text, 0, text.n - end.n) : text;
}

struct bytes suit_field_value_as_text(const struct suit_field_schema *f, const void *field)
{
    const struct bytes none = {0}, *text = field;
    switch (f->type) {
    case FACT_TEXT:
    case FACT_RATE:
    case FACT_FORMULA: return *text;
    case FACT_PEOPLE: return strip_ethnic_group_suffix(*text);
    case FACT_SEX: return sex_from_id_number(*text);
    case FACT_DOCUMENT: return id_document_type_of_number(*text);
    case FACT_BELOW_ZERO:
        return text->n > 0 && text->p[0] == '-' ? bytes_slice(*text, 1, text->n) : none;
    default: return none;
    }
}

static uint64_t number_value_of_field(const struct suit_field_schema *f, const void *field)
{
    const uint64_t n = *(const uint64_t *)field;
    if (f->type != FACT_YEARS) return n;
    return n % MONTHS_A_YEAR == 0 ? n / MONTHS_A_YEAR : 0;
}

bool suit_field_has_value(const struct suit_field_schema *f, const void *field)
{
    switch (f->type) {
    case FACT_RATE: {
        const struct bytes rate = suit_field_value_as_text(f, field);
        return rate.n > 0 && !bytes_eq(rate, BYTES_LIT("0"));
    }
    case FACT_TEXT:
    case FACT_PEOPLE:
    case FACT_FORMULA:
    case FACT_SEX:
    case FACT_DOCUMENT:
    case FACT_BELOW_ZERO: return suit_field_value_as_text(f, field).n > 0;
    case FACT_DATE:
    case FACT_BIRTH:
    case FACT_DAY_BEFORE: return date_value_of_field(f, field).year > 0;
    case FACT_MONEY:
    case FACT_TAKEN:
    case FACT_CAPITALS: return money_cmp(*(const struct money *)field, (struct money){0}) > 0;
    case FACT_NUMBER:
    case FACT_NUMERAL:
    case FACT_YEARS: return number_value_of_field(f, field) > 0;
    case FACT_TRUTH: return *(const bool *)field;
    case FACT_GROUP: return *(const void *const *)field != NULL;
    case FACT_LIST: return ((const struct suit_struct_array *)field)->n > 0;
    }
    return false;
}

/* --- formatting a field's value --------------------------------------------------------------- */

/* Appends a Chinese numeral such as 三, 十二 or 一百二十. Numbers above 999 are written in
 * digits. */
static enum gz_err add_chinese_numeral(uint64_t n, struct buf *out)
{
    static const char *const digits[] = {"", "一", "二", "三", "四", "五", "六", "七", "八", "九"};
    if (n > 999) return buf_addf(out, "%llu", (unsigned long long)n);
    const uint64_t hundreds = n / 100, tens = n / 10 % 10;
    if (hundreds > 0) TRY(buf_add_all(out, digits[hundreds], "百"));
    if (hundreds > 0 && tens == 0 && n % 10 > 0) TRY(buf_add_str(out, "零"));
    if (tens > 0) TRY(buf_add_all(out, tens == 1 && hundreds == 0 ? "" : digits[tens], "十"));
    return buf_add_str(out, digits[n % 10]);
}

enum gz_err suit_field_append_display_text(const struct suit_field_schema *f, const void *field,
                                           struct buf *out)
{
    switch (f->type) {
    case FACT_DATE:
    case FACT_BIRTH:
    case FACT_DAY_BEFORE:
        return suit_field_has_value(f, field)
                   ? date_append_in_chinese(date_value_of_field(f, field), out)
                   : GZ_OK;
    case FACT_MONEY:
    case FACT_TAKEN: return money_add_grouped(*(const struct money *)field, out);
    case FACT_CAPITALS: return money_add_capitals(*(const struct money *)field, out);
    case FACT_NUMERAL:
    case FACT_YEARS: return add_chinese_numeral(number_value_of_field(f, field), out);
    case FACT_NUMBER:
        return buf_addf(out, "%llu", (unsigned long long)number_value_of_field(f, field));
    case FACT_LIST: return buf_addf(out, "%zu", ((const struct suit_struct_array *)field)->n);
    case FACT_TRUTH:
    case FACT_GROUP: return GZ_OK;
    default: return buf_add(out, suit_field_value_as_text(f, field));
    }
}

#include "base/identity_document.h"

enum { PASSPORT_MIN = 6, PASSPORT_MAX = 9 }; /* ICAO 9303-4 allows 9 characters */

static size_t count_digits(struct bytes text)
{
    size_t n = 0;
    while (n < text.n && text.p[n] >= '0' && text.p[n] <= '9') n++;
    return n;
}

static size_t count_leading_capitals(struct bytes text)
{
    size_t n = 0;
    while (n < text.n && text.p[n] >= 'A' && text.p[n] <= 'Z') n++;
    return n;
}

static enum check_digit ok_or_format_error(bool is_well_formed)
{
    return is_well_formed ? CHECK_DIGIT_OK : CHECK_DIGIT_FORM;
}

/* Whether the number starts with the region code of Hong Kong, Macao or Taiwan. These codes have no
 * subdivisions (港澳台居民居住证申领发放办法#3). */
static bool has_hk_macao_taiwan_region_prefix(struct bytes number)
{
    return bytes_starts(number, BYTES_LIT("810000")) || bytes_starts(number, BYTES_LIT("820000")) ||
           bytes_starts(number, BYTES_LIT("830000"));
}

static enum check_digit check_resident_id_number(struct bytes number, struct date today)
{
    const enum check_digit d = id_number_check(number, today);
    return d == CHECK_DIGIT_FORM ||
                   (!has_hk_macao_taiwan_region_prefix(number) && number.p[0] != '9')
               ? d
               : CHECK_DIGIT_FORM;
}

static enum check_digit check_hk_macao_taiwan_permit(struct bytes number, struct date today)
{
    return has_hk_macao_taiwan_region_prefix(number) ? id_number_check(number, today)
                                                     : CHECK_DIGIT_FORM;
}

/* Checks the number of a foreigner's permanent residence card. By GA 2102-2023 it has 18 digits,
 * the first a 9. Older cards have three letters and twelve digits. */
static enum check_digit check_foreign_resident_card_number(struct bytes number, struct date today)
{
    if (number.n == 15)
        return ok_or_format_error(count_leading_capitals(number) == 3 &&
                                  count_digits(bytes_slice(number, 3, 15)) == 12);
    return number.n > 0 && number.p[0] == '9' ? id_number_check(number, today) : CHECK_DIGIT_FORM;
}

/* The number of a Hong Kong or Macao resident's travel permit is H or M and eight digits. Older
 * cards add a two-digit issue number. */
static enum check_digit check_hong_kong_permit_number(struct bytes number, struct date)
{
    if (number.n != 9 && number.n != 11) return CHECK_DIGIT_FORM;
    return ok_or_format_error((number.p[0] == 'H' || number.p[0] == 'M') &&
                              count_digits(bytes_slice(number, 1, number.n)) == number.n - 1);
}

static enum check_digit check_taiwan_permit_number(struct bytes number, struct date)
{
    return ok_or_format_error(number.n == 8 && count_digits(number) == 8);
}

static enum check_digit check_passport_number(struct bytes number, struct date)
{
    size_t n = 0, digits = 0;
    for (; n < number.n; n++) {
        const struct bytes one = bytes_slice(number, n, n + 1);
        if (count_digits(one) + count_leading_capitals(one) == 0) return CHECK_DIGIT_FORM;
        digits += count_digits(one);
    }
    return ok_or_format_error(n >= PASSPORT_MIN && n <= PASSPORT_MAX && digits > 0);
}

static const struct {
    const char *name, *form;
    enum check_digit (*check)(struct bytes number, struct date today);
} documents[] = {
    [DOCUMENT_RESIDENT_CARD] = {"居民身份证", "居民身份证号码为 18 位：17 位数字加一位数字或大写 X",
                                check_resident_id_number},
    [DOCUMENT_INTERIM_CARD] = {"临时居民身份证",
                               "临时居民身份证号码为 18 位：17 位数字加一位数字或大写 X",
                               check_resident_id_number},
    [DOCUMENT_RESIDENCE_PERMIT] = {"港澳台居民居住证",
                                   "港澳台居民居住证号码为 18 位，以 810000、820000 或 830000 开头",
                                   check_hk_macao_taiwan_permit},
    [DOCUMENT_PERMANENT_RESIDENT] =
        {"外国人永久居留身份证",
         "外国人永久居留身份证号码为 18 位，以 9 开头；旧证为 3 位大写字母加 12 位数字",
         check_foreign_resident_card_number},
    [DOCUMENT_HONG_KONG_PERMIT] = {"港澳居民来往内地通行证",
                                   "港澳居民来往内地通行证号码为 H 或 M 加 8 位数字，旧证加 10 位",
                                   check_hong_kong_permit_number},
    [DOCUMENT_TAIWAN_PERMIT] = {"台湾居民来往大陆通行证", "台湾居民来往大陆通行证号码为 8 位数字",
                                check_taiwan_permit_number},
    [DOCUMENT_PASSPORT] = {"护照", "护照号码为 6 至 9 位数字和大写字母", check_passport_number},
};

const char *identity_document_name(enum identity_document d)
{
    return documents[d].name;
}

const char *identity_document_form(enum identity_document d)
{
    return documents[d].form;
}

enum identity_document identity_document_named(struct bytes name)
{
    size_t d = 0;
    while (d < DOCUMENTS && !bytes_eq(bytes_str(documents[d].name), name)) d++;
    return (enum identity_document)d;
}

enum identity_document identity_document_of(struct bytes number, struct date today)
{
    size_t d = 0;
    while (d < DOCUMENTS && documents[d].check(number, today) == CHECK_DIGIT_FORM) d++;
    return (enum identity_document)d;
}

enum check_digit identity_document_check(enum identity_document d, struct bytes number,
                                         struct date today)
{
    if (d == DOCUMENTS) d = identity_document_of(number, today);
    return d == DOCUMENTS ? CHECK_DIGIT_FORM : documents[d].check(number, today);
}

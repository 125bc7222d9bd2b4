#include "base/identity_document.h"

#include "check.h"

static const struct date today = {2026, 11, 25};

static void each_number_is_of_its_document(void **)
{
    static const struct {
        const char            *name, *number;
        enum identity_document is;
    } rows[] = {
        {"居民身份证", "11010519491231002X", DOCUMENT_RESIDENT_CARD},
        {"临时居民身份证", "11010519491231002X", DOCUMENT_RESIDENT_CARD},
        {"港澳台居民居住证", "830000197810100019", DOCUMENT_RESIDENCE_PERMIT},
        {"外国人永久居留身份证", "937840197802140015", DOCUMENT_PERMANENT_RESIDENT},
        {"外国人永久居留身份证", "USA110078021401", DOCUMENT_PERMANENT_RESIDENT},
        {"港澳居民来往内地通行证", "H12345678", DOCUMENT_HONG_KONG_PERMIT},
        {"港澳居民来往内地通行证", "M1234567800", DOCUMENT_HONG_KONG_PERMIT},
        {"台湾居民来往大陆通行证", "12345678", DOCUMENT_TAIWAN_PERMIT},
        {"护照", "E12345678", DOCUMENT_PASSPORT},
        {"护照", "H12345678", DOCUMENT_HONG_KONG_PERMIT},
    };
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        const struct bytes           number = bytes_str(rows[i].number);
        const enum identity_document d = identity_document_named(bytes_str(rows[i].name));
        assert_int_not_equal(d, DOCUMENTS);
        assert_string_equal(identity_document_name(d), rows[i].name);
        assert_int_equal(identity_document_check(d, number, today), CHECK_DIGIT_OK);
        assert_int_equal(identity_document_check(DOCUMENTS, number, today), CHECK_DIGIT_OK);
        assert_int_equal(identity_document_of(number, today), rows[i].is);
    }
}

static void numbers_of_no_document(void **)
{
    static const struct {
        enum identity_document document;
        const char            *number;
        enum check_digit       found;
    } rows[] = {
        {DOCUMENT_RESIDENT_CARD, "937840197802140015", CHECK_DIGIT_FORM},
        {DOCUMENT_RESIDENT_CARD, "830000197810100019", CHECK_DIGIT_FORM},
        {DOCUMENT_RESIDENCE_PERMIT, "11010519491231002X", CHECK_DIGIT_FORM},
        {DOCUMENT_PERMANENT_RESIDENT, "937840197802140016", CHECK_DIGIT_WRONG},
        {DOCUMENT_PERMANENT_RESIDENT, "US1110078021401", CHECK_DIGIT_FORM},
        {DOCUMENT_PASSPORT, "PASSPORT", CHECK_DIGIT_FORM},
        {DOCUMENT_PASSPORT, "e12345678", CHECK_DIGIT_FORM},
        {DOCUMENTS, "13800138000", CHECK_DIGIT_FORM},
        {DOCUMENTS, "1101051949123100", CHECK_DIGIT_FORM},
        {DOCUMENTS, "110105194912310021", CHECK_DIGIT_WRONG},
        {DOCUMENTS, "", CHECK_DIGIT_FORM},
    };
    for (size_t i = 0; i < COUNT_OF(rows); i++)
        assert_int_equal(
            identity_document_check(rows[i].document, bytes_str(rows[i].number), today),
            rows[i].found);
    assert_int_equal(identity_document_named(BYTES_LIT("营业执照")), DOCUMENTS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_number_is_of_its_document),
        cmocka_unit_test(numbers_of_no_document),
    };
    RUN_TESTS(tests);
}

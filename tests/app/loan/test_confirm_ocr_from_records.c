/* What the parties' records decide of a reading. The loan: a firm, and two guarantors who are twins
 * in name and nearly in number. */
#include "app/loan/confirm_ocr_from_records.h"

#include "check.h"
#include "host/json_member.h"
#include "host/json_ref.h"

#define CODE        "91379999MA00001234"
#define HEAD        "379999197001010011"
#define FIELD(n, t) {.name = BYTES_LIT(n), .text = BYTES_LIT(t)}
#define PARTY(list) {.kind = BYTES_LIT("loan.party"), .fields_n = COUNT_OF(list), .fields = (list)}
static struct voucher_field        firm[] = {FIELD("name", "𠮷祥厂"), FIELD("credit_code", CODE),
                                             FIELD("person.name", "甲"), FIELD("id_number", HEAD)};
static struct voucher_field        twin[] = {FIELD("name", "乙"),
                                             FIELD("id_number", "379999199002020021")};
static struct voucher_field        other[] = {FIELD("name", "乙"),
                                              FIELD("id_number", "379999199002020048")};
static const struct voucher_record parties[] = {PARTY(firm), PARTY(twin), PARTY(other)};
static const struct loan_facts     loan = {
    .rows = {.records_n = COUNT_OF(parties), .records = parties}};

/* expected: its text afterwards; NULL: it is still in doubt. */
static void assert_settled(const char *text, const char *mark, bool by_name, const char *expected)
{
    json_t *field = json_pack("{s:s, s:s, s:i, s:b}", "text", text, "check", mark, "confidence", 30,
                              "settled_by_name", by_name);
    DEFER(json_unref) json_t *read = json_pack("{s:[o]}", "fields", field);
    scan_confirm_unclear_fields_from_records(&loan, read);
    assert_int_equal(recognition_field_is_confident(field), expected != NULL);
    assert_int_equal(json_integer_value(json_object_get(field, "confidence")),
                     expected != NULL ? RECOGNITION_SURE_PERCENT : 30);
    assert_string_equal(json_member_str(field, "text"), expected != NULL ? expected : text);
}

static void an_unclear_number_that_a_party_has_is_sure(void **)
{
    assert_settled(CODE, RECOGNITION_UNCLEAR, false, CODE);
    assert_settled(HEAD, RECOGNITION_UNCLEAR, false, HEAD);
    assert_settled("91379999MA00009999", RECOGNITION_UNCLEAR, false, NULL);
    assert_settled("", RECOGNITION_UNCLEAR, false, NULL);
    assert_settled(CODE, "文件自带的文字和图片上的不一致，请对照图片", false, NULL);
}

static void a_name_becomes_the_registered_one(void **)
{
    assert_settled("吉祥厂", "?", true, "𠮷祥厂");
    assert_settled("吉利厂", "?", true, NULL);
    assert_settled("吉祥厂", "?", false, NULL);
}

static void assert_meant(size_t paper, const char *name, const char *number, const char *meant)
{
    assert_true(bytes_eq(scan_correct_misread_id_number(&loan, &identity_document_types[paper],
                                                        bytes_str(name), bytes_str(number)),
                         bytes_str(meant)));
}

static void a_misread_number_needs_the_name_and_one_party(void **)
{
    assert_meant(CARD_PAPER_LICENCE, "𠮷祥厂", "91379999MA8000I234", CODE);
    assert_meant(CARD_PAPER_IDENTITY, "甲", "379999197001010071", HEAD);
    assert_meant(CARD_PAPER_LICENCE, "别的厂", CODE, "");
    assert_meant(CARD_PAPER_LICENCE, "", CODE, "");
    assert_meant(CARD_PAPER_LICENCE, "𠮷祥厂", "91379999MA00005678", "");
    assert_meant(CARD_PAPER_LICENCE, "乙", "", "");
    assert_meant(CARD_PAPER_IDENTITY, "乙", "379999199002020028", "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_unclear_number_that_a_party_has_is_sure),
        cmocka_unit_test(a_name_becomes_the_registered_one),
        cmocka_unit_test(a_misread_number_needs_the_name_and_one_party),
    };
    RUN_TESTS(tests);
}

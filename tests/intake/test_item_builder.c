/* What can only be judged of an item as a whole, in the program's own kinds: its fields together,
 * and what is recorded but should be looked at. */
#include "intake/item_builder.h"

#include <string.h>

#include "check.h"
#include "intake/json_item.h"

static const struct time        now = {1795594800, 0}; /* 2026-11-25 16:20 +08:00 */
static struct catalog          *catalog;
static struct json_item_reader *reader;

#define PARTY(fields)                                                                              \
    "{\"event_number\":\"E1\",\"source\":\"core\",\"kind\":\"loan.party\",\"matter\":\"L1\","      \
    "\"fields\":{\"contract_no\":\"L1\",\"role\":\"保证人\",\"occurred_at\":"                      \
    "\"2026-03-05T09:30:00+08:00\"," fields "}}"
#define DOCUMENT(type, number)                                                                     \
    PARTY("\"name\":\"甲\",\"id_type\":\"" type "\",\"id_number\":\"" number "\"")

static void add_defects(const char *mark, const struct intake_defect *d, size_t n, struct buf *out)
{
    for (size_t i = 0; i < n; i++)
        assert_ok(buf_addf(out, "%s%.*s %s\n", mark, (int)d[i].field.n,
                           d[i].field.n == 0 ? "" : (const char *)d[i].field.p, d[i].hint));
}

/* A line for each defect, and each notice with a '!'. */
static void expect(const char *text, const char *want)
{
    DEFER(buf_fini) struct buf got = {0};
    struct intake_item         item;
    assert_ok(json_item_read(reader, bytes_str(text), 0, now, NULL, &item));
    add_defects("", item.defects, item.defects_n, &got);
    add_defects("!", item.notices, item.notices_n, &got);
    assert_ok(buf_add_byte(&got, 0));
    if (strcmp((const char *)got.p, want) != 0) fail_msg("%s\n%s\nnot\n%s", text, got.p, want);
}

static void a_number_is_of_its_document(void **)
{
    expect(DOCUMENT("居民身份证", "11010519491231002X"), "");
    expect(DOCUMENT("外国人永久居留身份证", "937840197802140015"), "");
    expect(DOCUMENT("港澳台居民居住证", "830000197810100019"), "");
    expect(DOCUMENT("护照", "E12345678"), "");
    expect(DOCUMENT("居民身份证", "937840197802140015"),
           "id_number 这是外国人永久居留身份证的号码，请核对证件类型\n");
    expect(DOCUMENT("护照", "11010519491231002X"),
           "id_number 这是居民身份证的号码，请核对证件类型\n");
    expect(DOCUMENT("居民身份证", "E12345678"),
           "id_number 居民身份证号码为 18 位：17 位数字加一位数字或大写 X\n");
    expect(PARTY("\"name\":\"甲\",\"id_type\":\"护照\""),
           "id_number 按本条其他字段的取值，此项必填，不能为空\n");
}

static void a_name_in_radicals_is_recorded_in_characters(void **)
{
    static const char  copied[] = PARTY("\"name\":\"\u2f45\u00ad\u2f29\u2022\u2ee2\"");
    struct intake_item item;
    size_t             at = 0;
    assert_ok(json_item_read(reader, bytes_str(copied), 0, now, NULL, &item));
    while (at < item.values_n && !bytes_eq(item.values[at].field->name, BYTES_LIT("name"))) at++;
    assert_true(at < item.values_n && bytes_eq(item.values[at].json, BYTES_LIT("\"方小·马\"")));
}

static void a_firm_has_its_code(void **)
{
    expect(PARTY("\"name\":\"甲\",\"id_type\":\"营业执照\",\"credit_code\":\"91350100M000100Y43\""),
           "");
    expect(PARTY("\"name\":\"甲\",\"id_type\":\"营业执照\",\"credit_code\":\"91350299M0003QKT79\""),
           "!credit_code 校验位不符，厦门 2016 年以前发的代码有这种情况：请与营业执照核对\n");
}

/* One borrower has one name, whatever code point an older system gives a character. */
static void old_characters_become_those_of_today(void **)
{
    struct intake_item item;
    const char        *text = PARTY("\"name\":\"王\ue863\",\"id_type\":\"护照\",\"id_number\":"
                                    "\"E12345678\"");
    assert_ok(json_item_read(reader, bytes_str(text), 0, now, NULL, &item));
    assert_int_equal(item.defects_n, 0);
    assert_true(bytes_eq(item.values[2].json, BYTES_LIT("\"王䶮\"")));
}

static void a_wrong_order_names_the_other_date(void **)
{
    expect("{\"event_number\":\"E1\",\"source\":\"core\",\"kind\":\"consent.grant\",\"matter\":"
           "\"L1\",\"fields\":{\"contract_no\":\"L1\",\"consent_no\":\"1\",\"agreement\":"
           "\"业务授权\",\"version\":\"1\",\"purposes\":\"授信\",\"subject.name\":\"甲\","
           "\"valid_from\":\"2026-03-05\",\"valid_until\":\"2026-03-04\",\"occurred_at\":"
           "\"2026-03-05T09:30:00+08:00\"}}",
           "valid_until 早于“有效期起”，请核对这两个日期\n");
}

static int set_up(void **)
{
    DEFER(buf_fini) struct buf why = {0};
    assert_ok(catalog_open_built_in(&catalog, &why));
    assert_ok(json_item_open(catalog, &reader));
    return 0;
}

static int tear_down(void **)
{
    json_item_close(&reader);
    catalog_close(&catalog);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_number_is_of_its_document),
        cmocka_unit_test(a_name_in_radicals_is_recorded_in_characters),
        cmocka_unit_test(a_firm_has_its_code),
        cmocka_unit_test(old_characters_become_those_of_today),
        cmocka_unit_test(a_wrong_order_names_the_other_date),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down) != 0;
}

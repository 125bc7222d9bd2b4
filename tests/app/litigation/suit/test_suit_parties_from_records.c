/* Whom a suit names, from what the loan's records say of its parties. */
#include "app/litigation/suit/suit_parties_from_records.h"

#include "check.h"
#include "host/json_ref.h"
#include "quoted_json.h"

#define FIELD(n, t) {.name = BYTES_LIT(n), .label = BYTES_LIT(n), .text = BYTES_LIT(t)}
#define PARTY(list) {.kind = BYTES_LIT("loan.party"), .fields_n = COUNT_OF(list), .fields = (list)}
#define CODE        "91379999MA0YTFH131"
#define SHOP        "92379999MA0YTFH131"

static struct voucher_field firm[] = {FIELD("role", "小微企业"),      FIELD("name", "甲公司"),
                                      FIELD("id_type", "居民身份证"), FIELD("id_number", "1"),
                                      FIELD("credit_code", CODE),     FIELD("person.name", "张三")};
/* The firm's head, who stands surety: his row has the firm's code. */
static struct voucher_field head[] = {FIELD("role", "保证人"),        FIELD("name", "张三"),
                                      FIELD("id_type", "居民身份证"), FIELD("id_number", "1"),
                                      FIELD("credit_code", CODE),     FIELD("person.name", "张三")};
/* The same, by a system that fills in less. */
static struct voucher_field brief[] = {FIELD("role", "保证人"), FIELD("name", "张三"),
                                       FIELD("id_type", "居民身份证"), FIELD("id_number", "1"),
                                       FIELD("credit_code", CODE)};
static struct voucher_field named[] = {FIELD("role", "保证人"), FIELD("name", "丁公司"),
                                       FIELD("id_type", "营业执照"), FIELD("credit_code", "91-3"),
                                       FIELD("enterprise.name", "丁公司")};
/* With its head's number, and without his name. */
static struct voucher_field other[] = {FIELD("role", "保证人"), FIELD("name", "乙公司"),
                                       FIELD("id_type", "居民身份证"), FIELD("credit_code", "91-2"),
                                       FIELD("id_number", "4")};
static struct voucher_field shop[] = {FIELD("role", "抵押人"),      FIELD("name", "丙店"),
                                      FIELD("id_type", "营业执照"), FIELD("credit_code", SHOP),
                                      FIELD("person.name", "王五"), FIELD("id_number", "5")};
/* Without a name on the licence. */
static struct voucher_field keeper[] = {
    FIELD("role", "个体工商户"), FIELD("name", "赵六"),      FIELD("id_type", "居民身份证"),
    FIELD("id_number", "6"),     FIELD("credit_code", SHOP), FIELD("person.name", "赵六")};
static struct voucher_field surety[] = {FIELD("role", "抵押人"), FIELD("name", "赵六"),
                                        FIELD("id_type", "居民身份证"), FIELD("id_number", "6")};

/* said: "role kind name" of each; a shop without a name has its operator's. */
static void assert_parties(const struct voucher_record *records, size_t n, const char *said)
{
    const struct loan_facts    f = {.rows = {.records_n = n, .records = records}};
    DEFER(json_unref) json_t  *list = suit_defendants_from_records(&f);
    DEFER(buf_fini) struct buf all = {0};
    json_t                    *d;
    size_t                     i;
    json_array_foreach(list, i, d) {
        json_t *name = json_object_get(d, "name");
        if (name == NULL) name = json_object_get(json_object_get(d, "operator"), "name");
        assert_ok(buf_addf(&all, "%s %s %s\n", json_string_value(json_object_get(d, "role")),
                           json_string_value(json_object_get(d, "kind")), json_string_value(name)));
    }
    assert_ok(buf_add_byte(&all, 0));
    assert_string_equal((const char *)all.p, said);
}

static void a_guarantor_is_what_he_is_himself(void **)
{
    static const struct voucher_record all[] = {PARTY(firm), PARTY(head), PARTY(other),
                                                PARTY(shop)};
    assert_parties(all, COUNT_OF(all),
                   "borrower firm 甲公司\nguarantor person 张三\nguarantor firm 乙公司\n"
                   "owner trader 丙店\n");
}

static void a_row_that_says_little_is_read_beside_the_others(void **)
{
    static const struct voucher_record all[] = {PARTY(firm), PARTY(brief), PARTY(named)};
    assert_parties(all, COUNT_OF(all),
                   "borrower firm 甲公司\nguarantor person 张三\nguarantor firm 丁公司\n");
}

static void who_keeps_a_shop_without_a_name_stands_there_once(void **)
{
    static const struct voucher_record all[] = {PARTY(keeper), PARTY(surety)},
                                       turned[] = {PARTY(surety), PARTY(keeper)};
    assert_parties(all, COUNT_OF(all), "borrower trader 赵六\n");
    assert_parties(turned, COUNT_OF(turned), "borrower trader 赵六\n");
}

static void a_guarantors_record_says_what_he_has_promised(void **)
{
    struct voucher_field        promised[] = {FIELD("role", "保证人"),
                                              FIELD("name", "张三"),
                                              FIELD("id_type", "居民身份证"),
                                              FIELD("id_number", "1"),
                                              FIELD("guarantee.mode", "一般保证"),
                                              FIELD("guarantee.months", "0"),
                                              FIELD("guarantee.max", "9.00"),
                                              FIELD("guarantee.signed_on", "2026-01-05")};
    const struct voucher_record records[] = {PARTY(promised), PARTY(named)};
    const struct loan_facts     f = {.rows = {.records_n = COUNT_OF(records), .records = records}};
    DEFER(json_unref) json_t   *list = suit_defendants_from_records(&f);
    DEFER(json_unref) json_t   *wanted =
        json_quoted("{'mode':'general','months':null,'max':'9.00','signed_on':'2026-01-05',"
                    "'in_contract':true}");
    assert_true(json_equal(json_object_get(json_array_get(list, 0), "guarantee"), wanted));
    assert_null(json_object_get(json_array_get(list, 1), "guarantee"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_guarantors_record_says_what_he_has_promised),
        cmocka_unit_test(a_guarantor_is_what_he_is_himself),
        cmocka_unit_test(a_row_that_says_little_is_read_beside_the_others),
        cmocka_unit_test(who_keeps_a_shop_without_a_name_stands_there_once),
    };
    RUN_TESTS(tests);
}

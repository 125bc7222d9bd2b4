#include "app/litigation/collected/fill_suit_from_robot_data.h"

#include <stdlib.h>
#include <string.h>

#include "check.h"
#include "host/json_ref.h"
#include "quoted_json.h"

#define SOURCE "'system':'客户系统','page':'档案','at':'2026-12-21T10:00:00+08:00','picture':7"

static const char collected_text[] =
    "{'record':'R','cards':["
    "{'about':'customer','of':'1','values':{'就业单位':'甲公司','担任职务':'职员','电话':'13'}," SOURCE
    "},"
    "{'about':'customer','of':'2','values':{'就业单位':'乙公司'}," SOURCE "},"
    "{'about':'identity','of':'3','values':{'地址':'经营者的家'}," SOURCE "},"
    "{'about':'guarantee','of':'1','values':{'保证责任':'joint','保证月数':'36'}," SOURCE "}]}";

static const char suit_text[] =
    "{'contract':{'title':'借款合同','signed_on':'2026-01-02'},'defendants':["
    "{'role':'guarantor','kind':'person','name':'某人','id_number':'1','phone':'12'},"
    "{'role':'borrower','kind':'trader','credit_code':'9','address':'店铺',"
    "'operator':{'id_number':'3','name':'某店主','address':'店铺'}}]}";

static const char *said(const json_t *suit, size_t defendant, const char *a, const char *b)
{
    const json_t *d = json_array_get(json_object_get(suit, "defendants"), defendant);
    const json_t *value = json_object_get(d, a);
    if (b != NULL) value = json_object_get(value, b);
    return json_is_string(value) ? json_string_value(value) : "";
}

static void what_is_missing_is_filled_and_nothing_else(void **)
{
    DEFER(json_unref) json_t *collected = json_quoted(collected_text);
    DEFER(json_unref) json_t *suit = json_quoted(suit_text);
    assert_ok(fill_suit_from_robot_data(collected, suit, NULL));
    assert_string_equal(said(suit, 0, "employer", NULL), "甲公司");
    assert_string_equal(said(suit, 0, "post", NULL), "职员");
    assert_string_equal(said(suit, 0, "phone", NULL), "12"); /* the record goes first */
    assert_string_equal(said(suit, 0, "guarantee", "mode"), "joint");
    assert_string_equal(said(suit, 0, "guarantee", "title"), "借款合同");
    assert_string_equal(said(suit, 0, "guarantee", "signed_on"), "2026-01-02");
    /* The shop's address is not that of its operator. */
    assert_string_equal(said(suit, 1, "operator", "address"), "经营者的家");
    assert_string_equal(said(suit, 1, "address", NULL), "店铺");
}

/* "None was agreed" is a statement of the bank's own: only staff make it. */
static void what_was_not_read_of_a_guarantee_is_asked_for(void **)
{
    static const char *const cards[] = {"'保证责任':'joint'",
                                        "'保证责任':'joint','保证月数':'36','保证合同':'另有合同'"};
    for (size_t i = 0; i < COUNT_OF(cards); i++) {
        char text[500];
        (void)snprintf(text, sizeof text,
                       "{'cards':[{'about':'guarantee','of':'1','values':{%s}," SOURCE "}]}",
                       cards[i]);
        DEFER(json_unref) json_t *collected = json_quoted(text);
        DEFER(json_unref) json_t *suit = json_quoted(suit_text);
        assert_ok(fill_suit_from_robot_data(collected, suit, NULL));
        const json_t *guarantee =
            json_object_get(json_array_get(json_object_get(suit, "defendants"), 0), "guarantee");
        assert_int_equal(guarantee == NULL, i == 1);
        assert_null(json_object_get(guarantee, "months"));
    }
}

static void each_fact_says_where_it_stood_and_whether_it_is_used(void **)
{
    DEFER(json_unref) json_t *collected = json_quoted(collected_text);
    DEFER(json_unref) json_t *suit = json_quoted(suit_text);
    DEFER(json_unref) json_t *facts = json_array();
    DEFER(json_unref) json_t *sources = json_object();
    assert_ok(fill_suit_from_robot_data(collected, suit, NULL));
    json_object_set_new(json_array_get(json_object_get(suit, "defendants"), 0), "post",
                        json_string("经理")); /* staff know better */
    assert_ok(list_robot_and_scan_values_for_suit(collected, suit, facts));
    for (size_t i = 0; i < json_array_size(facts); i++) {
        const json_t *fact = json_array_get(facts, i);
        const char   *at = json_string_value(json_object_get(fact, "at"));
        const bool    is_other = strstr(at, "/0/post") != NULL || strstr(at, "/0/phone") != NULL;
        assert_int_equal(json_is_true(json_object_get(fact, "is_used")), !is_other);
        assert_int_equal(
            json_integer_value(json_object_get(json_object_get(fact, "source"), "picture")), 7);
    }
    assert_ok(add_provenance_of_robot_and_scan_values(collected, suit, sources));
    const json_t *source = json_object_get(sources, "/defendants/0/employer");
    assert_string_equal(json_string_value(json_object_get(source, "system")), "客户系统");
    assert_string_equal(json_string_value(json_object_get(source, "id")), "R");
    assert_null(json_object_get(sources, "/defendants/0/post"));
}

static void how_the_loan_is_secured_is_a_fact(void **)
{
    DEFER(json_unref) json_t *collected =
        json_quoted("{'cards':[{'about':'loan','of':'','values':{'担保种类':'保证'}," SOURCE "}]}");
    DEFER(json_unref) json_t *suit = json_quoted(suit_text);
    DEFER(json_unref) json_t *facts = json_array();
    assert_ok(list_robot_and_scan_values_for_suit(collected, suit, facts));
    const json_t *fact = json_array_get(facts, 0);
    assert_string_equal(json_string_value(json_object_get(fact, "value")), "保证");
    assert_true(json_is_true(json_object_get(fact, "is_used"))); /* no mortgage on either side */
    json_object_set_new(suit, "collateral", json_quoted("[{'kind':'抵押'}]"));
    assert_ok(json_array_clear(facts) == 0 ? GZ_OK : GZ_MEMORY);
    assert_ok(list_robot_and_scan_values_for_suit(collected, suit, facts));
    assert_false(json_is_true(json_object_get(json_array_get(facts, 0), "is_used")));
}

static void without_robots_a_suit_stays_as_it_is(void **)
{
    DEFER(json_unref) json_t *suit = json_quoted(suit_text);
    DEFER(json_unref) json_t *before = json_deep_copy(suit);
    assert_ok(fill_suit_from_robot_data(NULL, suit, NULL));
    assert_true(json_equal(suit, before));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_is_missing_is_filled_and_nothing_else),
        cmocka_unit_test(what_was_not_read_of_a_guarantee_is_asked_for),
        cmocka_unit_test(each_fact_says_where_it_stood_and_whether_it_is_used),
        cmocka_unit_test(how_the_loan_is_secured_is_a_fact),
        cmocka_unit_test(without_robots_a_suit_stays_as_it_is),
    };
    RUN_TESTS(tests);
}

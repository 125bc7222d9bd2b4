#include "robot/suit_term_translation.h"

#include <stdlib.h>
#include <string.h>

#include "check.h"
#include "host/json_ref.h"
#include "robot/built_in_flows.h"

/* The table that the program brings. */
static struct suit_term_translations *own_terms(void)
{
    DEFER(buf_fini) struct buf     why = {0};
    struct suit_term_translations *t = NULL;
    size_t                         i = 0;
    while (strstr(built_in_flows[i].name, "suit-terms") == NULL) i++;
    if (suit_term_translations_parse("suit-terms.yaml", built_in_flows[i].content, &t, &why) !=
        GZ_OK)
        fail_msg("%.*s", (int)why.n, (const char *)why.p);
    return t;
}

/* What this value of a card becomes under that name; "": nothing. */
static void assert_term(const char *from, const char *text, const char *name, const char *wanted)
{
    DEFER(suit_term_translations_free) struct suit_term_translations *t = own_terms();
    DEFER(json_unref) json_t *values = json_pack("{s:s}", from, text);
    DEFER(json_unref) json_t *unknown = json_array();
    assert_ok(translate_bank_values_to_suit_terms(t, values, unknown));
    const char *made = json_string_value(json_object_get(values, name));
    assert_string_equal(made == NULL ? "" : made, wanted);
}

static void systems_words_become_those_of_a_suit(void **)
{
    assert_term("民族", "汉族", "民族", "汉");
    assert_term("民族", "维吾尔", "民族", "维吾尔");
    assert_term("企业类型", "有限责任公司（自然人投资或控股）", "组织形式", "有限责任公司");
    assert_term("企业类型", "有限责任公司(自然人投资或控股)", "所有制", "民营");
    assert_term("企业类型", "有限责任公司（国有独资）", "所有制", "国有");
    assert_term("企业类型", "股份有限公司（非上市、国有控股）", "组织形式", "股份有限公司");
    assert_term("企业类型", "股份有限公司（非上市、国有控股）", "所有制", "国有控股");
    assert_term("工作单位", "某某公司", "就业单位", "某某公司");
    assert_term("工作单位", "无", "就业单位", "");
    assert_term("贷款状态", "呆滞", "诉讼状态", "未起诉");
    assert_term("证件类型", "二代身份证", "身份证件", "居民身份证");
    assert_term("证件类型", "外国人永久居留证", "身份证件", "外国人永久居留身份证");
    assert_term("担保方式", "信用", "担保种类", "信用");
    assert_term("担保方式", "保证金质押", "担保种类", "质押");
    assert_term("担保方式", "房产抵押+连带保证", "担保种类", "保证、抵押");
    assert_term("担保方式", "组合担保", "担保种类", "");
    assert_term("还款方式", "先息后本", "约定还款方式", "按月付息到期还本");
}

static void a_clause_tells_how_long_somebody_answers(void **)
{
    static const char joint[] =
        "某人为本合同项下全部债务提供连带责任保证，保证期间为主债务履行期限届满之日起三年";
    static const char general[] = "某人承担一般保证责任，保证期间自债务履行期届满之日起六个月";
    assert_term("保证条款", joint, "保证责任", "joint");
    assert_term("保证条款", joint, "保证月数", "36");
    assert_term("保证条款", general, "保证责任", "general");
    assert_term("保证条款", general, "保证月数", "6");
    static const char both[] =
        "借款人不能履行债务时，某人承担连带责任保证，保证期间为主债务履行期限届满之日"
        "（2033年3月1日）起两年";
    assert_term("保证条款", both, "保证责任", "joint");
    assert_term("保证条款", both, "保证月数", "24");
    /* The years of the loan are not those of the guarantee. */
    assert_term("保证条款", "为借款人自2024年3月1日起三年的借款提供保证，至届满之日起两年",
                "保证月数", "24");
    assert_term("保证条款", "承担一般保证责任，各保证人之间承担连带责任", "保证责任", "");
}

static void what_has_no_counterpart_is_told_with_a_remedy(void **)
{
    DEFER(suit_term_translations_free) struct suit_term_translations *t = own_terms();
    DEFER(json_unref) json_t *values = json_pack("{s:s}", "企业类型", "某种新形式");
    DEFER(json_unref) json_t *unknown = json_array();
    assert_ok(translate_bank_values_to_suit_terms(t, values, unknown));
    assert_int_equal(json_object_size(values), 1);
    assert_int_equal(json_array_size(unknown), 2); /* neither form nor owner */
    const json_t *first = json_array_get(unknown, 0);
    assert_string_equal(json_string_value(json_array_get(first, 1)), "某种新形式");
    assert_non_null(strstr(json_string_value(json_array_get(first, 2)), "手工填写"));
}

static void assert_address(const char *text, const char *wanted, bool has_remedy)
{
    DEFER(suit_term_translations_free) struct suit_term_translations *t = own_terms();
    DEFER(buf_fini) struct buf                                        out = {0};
    const char                                                       *remedy;
    assert_ok(suit_normalise_postal_address(t, bytes_str(text), &out, &remedy));
    assert_int_equal(out.n, strlen(wanted));
    assert_memory_equal(out.p, wanted, out.n);
    assert_int_equal(remedy != NULL, has_remedy);
}

static void addresses_go_from_province_to_door(void **)
{
    assert_address("云汀市青棠区同心路 1号", "山东省云汀市青棠区同心路1号", false);
    assert_address("山东省云汀市青棠区同心路1号", "山东省云汀市青棠区同心路1号", false);
    assert_address("雲汀市青棠區同心路１２號", "山东省云汀市青棠区同心路12号", false);
    assert_address("某地同心路1号", "某地同心路1号", true);
    assert_address("山东省云汀市旧货市场院内", "山东省云汀市旧货市场院内", true);
}

static json_t *address_row(const char *sort, const char *text, const char *on, const char *state)
{
    return json_pack("{s:s, s:s, s:s, s:s}", "地址类型", sort, "详细地址", text, "更新日期", on,
                     "地址状态", state);
}

static void the_newest_address_in_force_holds(void **)
{
    DEFER(suit_term_translations_free) struct suit_term_translations *t = own_terms();
    DEFER(json_unref) json_t                                         *rows =
        json_pack("[o, o, o, o]", address_row("通讯地址", "甲", "2024-01-01", "有效"),
                  address_row("通訊地址", "乙", "2025-06-01", "有效"),
                  address_row("通讯地址", "丙", "2026-01-01", "历史"),
                  address_row("户籍地址", "丁", "2026-02-01", "有效"));
    const json_t *lives = suit_choose_customer_address(t, "经常居住地", rows);
    assert_string_equal(json_string_value(json_object_get(lives, "详细地址")), "乙");
    const json_t *home = suit_choose_customer_address(t, "户籍所在地", rows);
    assert_string_equal(json_string_value(json_object_get(home, "详细地址")), "丁");
    assert_null(suit_choose_customer_address(t, "登记地址", rows));
}

static void every_defect_has_its_line(void **)
{
    DEFER(suit_term_translations_free) struct suit_term_translations *t = NULL;
    DEFER(buf_fini) struct buf                                        why = {0};
    static const char text[] = "甲: {写成: {乙: [丙]}}\n丁: {取自: 戊, 写作: {}}\n";
    assert_err(suit_term_translations_parse("t.yaml", bytes_str(text), &t, &why), GZ_MALFORMED);
    assert_ok(buf_add_byte(&why, 0));
    assert_non_null(strstr((const char *)why.p, "t.yaml:1: 甲"));
    assert_non_null(strstr((const char *)why.p, "t.yaml:2: 写作"));
}

static void a_full_width_wildcard_is_a_wildcard(void **)
{
    static const char text[] = "组织形式: {取自: 企业类型, 写成: {股份: ['＊股份有限公司＊']}}\n";
    DEFER(suit_term_translations_free) struct suit_term_translations *t = NULL;
    DEFER(buf_fini) struct buf                                        why = {0};
    DEFER(json_unref) json_t *values = json_pack("{s:s}", "企业类型", "其他股份有限公司（上市）");
    DEFER(json_unref) json_t *unknown = json_array();
    assert_ok(suit_term_translations_parse("t.yaml", bytes_str(text), &t, &why));
    assert_ok(translate_bank_values_to_suit_terms(t, values, unknown));
    assert_int_equal(json_array_size(unknown), 0);
    assert_string_equal(json_string_value(json_object_get(values, "组织形式")), "股份");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_full_width_wildcard_is_a_wildcard),
        cmocka_unit_test(systems_words_become_those_of_a_suit),
        cmocka_unit_test(a_clause_tells_how_long_somebody_answers),
        cmocka_unit_test(what_has_no_counterpart_is_told_with_a_remedy),
        cmocka_unit_test(addresses_go_from_province_to_door),
        cmocka_unit_test(the_newest_address_in_force_holds),
        cmocka_unit_test(every_defect_has_its_line),
    };
    RUN_TESTS(tests);
}

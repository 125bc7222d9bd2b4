/* Who is sued, who signed, and which securities a suit reserves. */
#include "app/litigation/suit/suit_selection.h"

#include "app/litigation/suit/compose_suit.h"
#include "check.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "quoted_json.h"

#define FIELD(n, t) {.name = BYTES_LIT(n), .label = BYTES_LIT(n), .text = bytes_str(t)}

/* Expects these members of the suit of a contract with this 担保概况 and these 保证人. */
static void expect_selected(const char *overview, const char *guarantors, const char *answers,
                            const char *expected)
{
    struct voucher_field fields[] = {
        FIELD("contract_no", "LS-1"),      FIELD("occurred_at", "2025-03-05T09:30:00+08:00"),
        FIELD("term.start", "2025-03-05"), FIELD("term.end", "2026-03-05"),
        FIELD("guarantee", overview),      FIELD("guarantor.name", guarantors)};
    const struct voucher_record contract = {.id = BYTES_LIT("c"),
                                            .kind = BYTES_LIT("loan.contract"),
                                            .fields_n = COUNT_OF(fields),
                                            .fields = fields};
    const struct loan_facts     facts = {.rows = {.records_n = 1, .records = &contract}};
    DEFER(json_unref) json_t   *settings = json_quoted("{'branches':[{}]}"), *suit = NULL;
    DEFER(json_unref) json_t   *given = json_quoted(answers), *wanted = json_quoted(expected);
    DEFER(buf_fini) struct buf  why = {0};
    const char                 *path;
    json_t                     *value;
    assert_ok(suit_compose(&facts, &(struct loan_claim){0}, settings, NULL,
                           &(struct suit_staff_input){.field_values = given},
                           (struct date){2026, 3, 5}, &suit, &why));
    json_object_foreach(wanted, path, value) {
        const json_t *found = json_path_get(suit, path);
        if (!json_equal(found == NULL ? json_null() : found, value))
            fail_msg("%s: %s in %s", overview, path, json_dumps(suit, 0));
    }
}

static void only_a_mentioned_kind_is_reserved(void **)
{
    static const char *const none[] = {"", "信用", "无", "无抵押担保", "免担保", "担保方式：信用"};
    for (size_t i = 0; i < COUNT_OF(none); i++)
        expect_selected(none[i], "无", "{}", "{'reserved':null}");
    expect_selected("房产抵押担保", "", "{}", "{'reserved':[{'kind':'抵押'}]}");
    expect_selected("保证金", "", "{}", "{'reserved':[{'kind':'质押'}]}");
    expect_selected("组合担保", "", "{}", "{'reserved':[{'kind':'其他'}]}");
    expect_selected("无抵押，连带保证", "", "{}", "{'reserved':[{'kind':'保证'}]}");
    expect_selected("抵押+保证", "", "{'collateral':[{'kind':'抵押','object':'厂房'}]}",
                    "{'reserved':[{'kind':'保证'}]}");
    expect_selected("抵押+担保", "", "{'collateral':[{'kind':'抵押','object':'厂房'}]}",
                    "{'reserved':[{'kind':'其他'}]}");
}

static void unfamiliar_words_deny_no_security(void **)
{
    expect_selected("存单", "", "{}", "{'reserved':[{'kind':'其他'}]}");
    expect_selected("非信用", "", "{}", "{'reserved':[{'kind':'其他'}]}");
    expect_selected("信用+法人连带责任", "", "{}", "{'reserved':[{'kind':'保证'}]}");
    expect_selected("抵（质）押", "", "{'defendants':[{'role':'guarantor','name':'周建'}]}",
                    "{'reserved':[{'kind':'其他'}]}");
    expect_selected("抵、质押", "", "{'collateral':[{'kind':'抵押','object':'厂房'}]}",
                    "{'reserved':null}");
    expect_selected("抵押（房产、土地）", "", "{}", "{'reserved':[{'kind':'抵押'}]}");
    expect_selected("02", "", "{}", "{'reserved':null}");
    assert_false(security_wording_read(BYTES_LIT("信用+农担")).is_complete);
    assert_true(security_wording_read(BYTES_LIT("房产抵押+连带保证")).is_complete);
}

static void one_described_guarantor_does_not_answer_for_another(void **)
{
    expect_selected("保证", "周建,吴敏", "{'defendants':[{'role':'guarantor','name':'周建'}]}",
                    "{'reserved':[{'kind':'保证','owner':'吴敏'}]}");
}

static void who_is_no_more_is_not_sued_beside_his_successor(void **)
{
    expect_selected("", "",
                    "{'defendants':[{'role':'borrower','name':'丙店(东区)'},"
                    "{'role':'borrower','name':'王五','stands_for':{'name':'丙店（东区）'}}]}",
                    "{'defendants/0/name':'王五','defendants/1':null,"
                    "'signers':[{'role':'borrower','name':'丙店(东区)','label':'丙店(东区)'}]}");
}

static void a_guarantor_who_inherits_from_an_owner_stays_a_guarantor(void **)
{
    expect_selected("", "",
                    "{'defendants':[{'role':'owner','name':'甲'},"
                    "{'role':'guarantor','name':'乙','id_number':'2'},"
                    "{'role':'owner','id_number':'2','stands_for':{'name':'甲'}}]}",
                    "{'defendants/0/role':'guarantor','defendants/0/own_role':'guarantor',"
                    "'defendants/0/stands_for/debtor_role':'owner'}");
}

static void an_ordinary_suit_has_no_further_member(void **)
{
    expect_selected("信用", "", "{'defendants':[{'role':'borrower','name':'甲','sued':true}]}",
                    "{'defendants':[{'role':'borrower','name':'甲'}],'signers':null,"
                    "'collateral':null}");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_mentioned_kind_is_reserved),
        cmocka_unit_test(unfamiliar_words_deny_no_security),
        cmocka_unit_test(one_described_guarantor_does_not_answer_for_another),
        cmocka_unit_test(who_is_no_more_is_not_sued_beside_his_successor),
        cmocka_unit_test(a_guarantor_who_inherits_from_an_owner_stays_a_guarantor),
        cmocka_unit_test(an_ordinary_suit_has_no_further_member)};
    RUN_TESTS(tests);
}

/* Whose word counts in a suit, and what is told of it. */
#include "app/litigation/suit/suit_manual_edits.h"

#include "app/litigation/suit/compose_suit.h"
#include "app/litigation/correction/correction_history.h"
#include "check.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "quoted_json.h"

#define FIELD(n, t) {.name = BYTES_LIT(n), .label = BYTES_LIT(n), .text = BYTES_LIT(t)}
#define RECORD(id_, kind_, seq_, fields_, ...)                                                     \
    {.id = BYTES_LIT(id_),                                                                         \
     .kind = BYTES_LIT(kind_),                                                                     \
     .seq = (seq_),                                                                                \
     .fields_n = COUNT_OF(fields_),                                                                \
     .fields = (fields_),                                                                          \
     __VA_ARGS__}
#define CODE     "91379999MA0YTFH131"
#define OLD_CODE "91379999MA0YTFH999"

static struct voucher_field contract[] = {
    FIELD("contract_no", "LS-1"), FIELD("occurred_at", "2025-03-05T09:30:00+08:00"),
    FIELD("term.start", "2025-03-05"), FIELD("term.end", "2026-03-05")};
static struct voucher_field firm[] = {FIELD("role", "小微企业"), FIELD("name", "甲公司"),
                                      FIELD("credit_code", OLD_CODE),
                                      FIELD("phone", "15400000001")};
static struct voucher_field phone[] = {FIELD("field", "phone"), FIELD("value", "15400000002")};
static struct voucher_field code[] = {FIELD("field", "credit_code"), FIELD("value", CODE)};
static const struct voucher_record records[] = {
    RECORD("c", "loan.contract", 1, contract),
    RECORD("p", "loan.party", 2, firm, .corrected_by = BYTES_LIT("y")),
    RECORD("x", "evidence.correction", 3, phone, .corrects = BYTES_LIT("p"),
           .corrected_name = BYTES_LIT("phone")),
    RECORD("y", "evidence.correction", 4, code, .corrects = BYTES_LIT("p"),
           .corrected_name = BYTES_LIT("credit_code"))};
static const struct loan_facts facts = {
    .rows = {.records_n = COUNT_OF(records), .records = records}};

/* expected NULL: it has no such member. */
static void expect_composed(const char *mendings_text, const char *path, const char *expected)
{
    DEFER(json_unref) json_t *settings =
        json_quoted("{'branches': [{}], 'matters': [{'contract_no': 'LS-1', 'defendants':"
                    " [{'credit_code': '" CODE "', 'type': '设置', 'ownership': '设置'}],"
                    " 'collateral': [{'owner': '甲公司', 'object': '厂房'}]}]}");
    DEFER(json_unref) json_t *given =
        json_quoted("{'defendants': [{'credit_code': '" CODE "', 'type': '回答'}]}");
    DEFER(json_unref) json_t  *mendings = json_quoted(mendings_text), *suit = NULL;
    DEFER(buf_fini) struct buf why = {0};
    assert_ok(suit_compose(&facts, &(struct loan_claim){0}, settings, NULL,
                           &(struct suit_staff_input){given, .edits = mendings},
                           (struct date){2026, 3, 5}, &suit, &why));
    if (expected == NULL) assert_null(json_path_get(suit, path));
    else assert_string_equal(json_string_value(json_path_get(suit, path)), expected);
}

#define SETS(seq, party, member, value)                                                            \
    "[{'seq': " seq ", 'steps': [{'party': '" party "', 'member': '" member "', 'value': '" value  \
    "'}]}]"

static void a_mending_goes_before_settings_and_answers(void **)
{
    expect_composed("[]", "defendants/0/type", "回答");
    expect_composed(SETS("4", CODE, "type", "改的"), "defendants/0/type", "改的");
    expect_composed(SETS("4", CODE, "ownership", "改的"), "defendants/0/ownership", "改的");
    expect_composed(SETS("4", "91379999MA00000000", "type", "改的"), "defendants/0/type", "回答");
    expect_composed("[{'steps': [{'list': 'collateral', 'drop': {'owner': '甲公司', 'object':"
                    " '厂房'}}]}]",
                    "collateral/0", NULL);
}

static void of_a_mending_and_a_correction_the_later_counts(void **)
{
    expect_composed(SETS("2", OLD_CODE, "phone", "0531-1"), "defendants/0/phone", "15400000002");
    expect_composed(SETS("3", OLD_CODE, "phone", "0531-1"), "defendants/0/phone", "0531-1");
}

static void a_number_is_as_printed_only_while_he_has_it(void **)
{
    expect_composed(SETS("4", CODE, "as_printed", CODE), "defendants/0/as_printed", CODE);
    expect_composed(SETS("2", OLD_CODE, "as_printed", OLD_CODE), "defendants/0/as_printed", NULL);
}

static void expect_story(int64_t since_ms, const char *expected)
{
    DEFER(json_unref) json_t *mendings =
        json_quoted("[{'slot': 'a', 'at_ms': 1, 'before': '甲', 'after': '乙'},"
                    " {'slot': 'b', 'at_ms': 2, 'before': '', 'after': '一'},"
                    " {'slot': 'a', 'at_ms': 3, 'before': '乙', 'after': '丙'},"
                    " {'slot': 'b', 'at_ms': 4, 'before': '一', 'after': ''}]");
    DEFER(json_unref) json_t *rows = NULL, *wanted = json_quoted(expected);
    json_t                   *row;
    size_t                    i;
    assert_ok(correction_history_list(NULL, NULL, mendings, since_ms, &rows));
    json_array_foreach(rows, i, row) json_object_del(row, "at");
    assert_true(json_equal(rows, wanted));
}

static void a_thing_is_told_once_and_not_where_it_was_changed_back(void **)
{
    expect_story(0, "[{'slot': 'a', 'before': '甲', 'after': '丙'}]");
    expect_story(2, "[{'slot': 'a', 'before': '乙', 'after': '丙'},"
                    " {'slot': 'b', 'before': '一', 'after': ''}]");
    expect_story(4, "[]");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_mending_goes_before_settings_and_answers),
        cmocka_unit_test(of_a_mending_and_a_correction_the_later_counts),
        cmocka_unit_test(a_number_is_as_printed_only_while_he_has_it),
        cmocka_unit_test(a_thing_is_told_once_and_not_where_it_was_changed_back)};
    RUN_TESTS(tests);
}

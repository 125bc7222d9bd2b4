/* What the ledger says of guarantors, securities and identity documents, against the records. */
#include "app/litigation/collected/find_conflicts_with_robot_data.h"

#include <stdlib.h>
#include <string.h>

#include "check.h"
#include "host/json_ref.h"
#include "quoted_json.h"

#define FIELD(n, t) {.name = BYTES_LIT(n), .label = BYTES_LIT(n), .text = BYTES_LIT(t)}
static struct voucher_field contract[] = {FIELD("borrower.id_type", "居民身份证"),
                                          FIELD("borrower.id_number", "1"),
                                          FIELD("compound_rule", "")};
static struct voucher_field borrower[] = {FIELD("role", "小微企业主"), FIELD("name", "甲"),
                                          FIELD("id_type", "居民身份证"), FIELD("id_number", "1")};
static struct voucher_field guarantor[] = {FIELD("role", "保证人"), FIELD("name", "乙"),
                                           FIELD("id_type", "护照"), FIELD("id_number", "2"),
                                           FIELD("phone", "3")};
static struct voucher_field mended[] = {FIELD("field", "phone"), FIELD("value", "4")};

#define RECORD(number, sort, list, by, of)                                                         \
    {.id = BYTES_LIT(number),                                                                      \
     .kind = BYTES_LIT(sort),                                                                      \
     .corrected_by = BYTES_LIT(by),                                                                \
     .corrects = BYTES_LIT(of),                                                                    \
     .fields_n = COUNT_OF(list),                                                                   \
     .fields = (list)}
static const struct voucher_record records[] = {RECORD("1", "loan.contract", contract, "", ""),
                                                RECORD("2", "loan.party", borrower, "", ""),
                                                RECORD("3", "loan.party", guarantor, "4", ""),
                                                {.id = BYTES_LIT("4"),
                                                 .kind = BYTES_LIT("evidence.correction"),
                                                 .corrects = BYTES_LIT("3"),
                                                 .corrected_name = BYTES_LIT("phone"),
                                                 .fields_n = COUNT_OF(mended),
                                                 .fields = mended}};

static const struct loan_calc_result no_claim;

#define SOURCE "'system':'信贷台账','page':'','at':'','picture':0"
#define LOAN(values)                                                                               \
    "{'about':'loan','of':'','values':{'证件号码':'1','借款人':'甲'," values "}," SOURCE "}"
#define GUARANTOR(values)                                                                          \
    "{'about':'guarantor','of':'','values':{'担保人姓名':'乙','证件号码':'2'," values "}," SOURCE  \
    "}"

/* n: how many of the records there are. said: "level code" of each finding in a row. */
static void assert_found(size_t n, const char *suit_text, const char *cards, const char *said)
{
    const struct loan_facts f = {.rows = {.records_n = n, .records = records}};
    char                    text[2000], found[500] = "";
    (void)snprintf(text, sizeof text, "{'cards':[%s]}", cards);
    DEFER(json_unref) json_t                              *collected = json_quoted(text);
    DEFER(json_unref) json_t                              *suit = json_quoted(suit_text);
    DEFER(screening_results_fini) struct screening_results out = {0};
    assert_ok(find_conflicts_with_robot_data(&f, &no_claim, suit, collected, &out));
    POOL_EACH(one, out) {
        strcat(strcat(found, screening_severity_label(one->level)), " ");
        strcat(strcat(found, screening_finding_definition_of(one->id)->code), "\n");
    }
    assert_string_equal(found, said);
}

enum { ALONE = 2, GUARANTEED = COUNT_OF(records) };
#define NONE     "{}"
#define MORTGAGE "{'collateral':[{'kind':'抵押','owner':'甲','object':'房'}]}"

static void a_security_that_only_one_side_has_is_a_notice(void **)
{
    assert_found(ALONE, NONE, LOAN("'担保方式':'信用','担保种类':'信用'"), "");
    assert_found(ALONE, NONE, LOAN("'担保方式':'房产抵押','担保种类':'抵押'"),
                 "提醒 conflict_security\n");
    assert_found(ALONE, MORTGAGE, LOAN("'担保方式':'房产抵押','担保种类':'抵押'"), "");
    assert_found(ALONE, MORTGAGE, LOAN("'担保方式':'信用','担保种类':'信用'"),
                 "提醒 conflict_security\n");
    assert_found(ALONE, MORTGAGE, LOAN("'担保种类':'抵押、质押'"), "提醒 conflict_security\n");
    assert_found(ALONE, MORTGAGE, LOAN("'担保方式':'组合担保'"), ""); /* nobody knows which */
}

static void a_guarantee_without_a_guarantor_is_a_notice(void **)
{
    assert_found(ALONE, NONE, LOAN("'担保方式':'保证','担保种类':'保证'"),
                 "提醒 conflict_security\n");
    assert_found(GUARANTEED, NONE, LOAN("'担保种类':'保证','保证人':'乙'"), "");
    /* Said once, by his name. */
    assert_found(GUARANTEED, NONE, LOAN("'担保种类':'信用','保证人':''"),
                 "停止 conflict_guarantor\n");
}

static void another_document_stops_the_suit(void **)
{
    static const char loan[] = LOAN("'保证人':'乙','身份证件':'居民身份证'");
    static const char other[] = LOAN("'保证人':'乙','身份证件':'护照'");
    char              both[1000];
    assert_found(GUARANTEED, NONE, loan, "");
    assert_found(GUARANTEED, NONE, other, "停止 conflict_id_type\n");
    (void)snprintf(both, sizeof both, "%s,%s", loan, GUARANTOR("'身份证件':'护照'"));
    assert_found(GUARANTEED, NONE, both, "");
    (void)snprintf(both, sizeof both, "%s,%s", loan, GUARANTOR("'身份证件':'居民身份证'"));
    assert_found(GUARANTEED, NONE, both, "停止 conflict_id_type\n");
}

static void who_is_dead_stops_a_suit_only_while_he_is_sued(void **)
{
    static const char cards[] = LOAN("'保证人':'乙'") "," GUARANTOR("'主体状态':'已死亡'");
    assert_found(GUARANTEED, "{'defendants':[{'id_number':'1'},{'id_number':'2'}]}", cards,
                 "停止 conflict_closed\n");
    assert_found(GUARANTEED, "{'defendants':[{'id_number':'1'}]}", cards, "");
}

/* His telephone was recorded as 3 and corrected to 4. */
static void a_corrected_value_is_the_last_word(void **state)
{
#define TELEPHONE(number) LOAN("'保证人':'乙'") "," GUARANTOR("'电话':'" number "'")
    (void)state;
    assert_found(GUARANTEED, NONE, TELEPHONE("4"), "");
    assert_found(GUARANTEED, NONE, TELEPHONE("3"), "提醒 conflict_phone\n");
    assert_found(GUARANTEED, NONE, TELEPHONE("5"), "停止 conflict_phone\n");
    assert_found(GUARANTEED, NONE, TELEPHONE("5") "," GUARANTOR("'电话':'3'"),
                 "停止 conflict_phone\n");
}

static void a_guarantor_whom_only_the_ledgers_line_names_is_told(void **)
{
    assert_found(GUARANTEED, NONE, LOAN("'保证人':'乙、丙'"), "停止 conflict_guarantor\n");
    assert_found(ALONE, NONE, LOAN("'保证人':'丙'"), "停止 conflict_guarantor\n");
    assert_found(ALONE, NONE, LOAN("'保证人':'无'"), "");
    assert_found(ALONE, NONE, LOAN("'保证人':'无保证人'"), "");
}

static void a_label_that_the_page_lacks_contradicts_nothing(void **state)
{
#define UNLABELLED LOAN("'担保种类':'保证'")
#define STRANGER   "{'about':'guarantor','of':'','values':{'担保人姓名':'丙'}," SOURCE "}"
    (void)state;
    assert_found(GUARANTEED, NONE, UNLABELLED, "");
    assert_found(GUARANTEED, NONE, UNLABELLED "," GUARANTOR("'电话':'4'"), "");
    assert_found(GUARANTEED, NONE, UNLABELLED "," GUARANTOR("'电话':'4'") "," STRANGER,
                 "停止 conflict_guarantor\n");
    assert_found(GUARANTEED, "{'defendants':[{'role':'guarantor','name':'丙'}]}",
                 UNLABELLED "," STRANGER, "停止 conflict_guarantor\n");
}

/* Where the record says nothing the claim counts 360 days, and interest on interest. */
static void terms_that_the_record_leaves_out_are_compared(void **)
{
    assert_found(ALONE, NONE, LOAN("'计息年天数':'360','复利':'计收'"), "");
    assert_found(ALONE, NONE, LOAN("'计息年天数':'365'"), "停止 conflict_terms\n");
    assert_found(ALONE, NONE, LOAN("'复利':'不计收'"), "停止 conflict_terms\n");
    contract[2] = (struct voucher_field)FIELD("compound_rule", "按罚息利率计收");
    assert_found(ALONE, NONE, LOAN("'复利':'计收'"), "");
    assert_found(ALONE, NONE, LOAN("'复利':'不计收'"), "停止 conflict_terms\n");
    contract[2] = (struct voucher_field)FIELD("compound_rule", "");
}

#define NOTE_OF(values) "{'about':'note','of':'','values':{'借据编号':'J1'" values "}," SOURCE "}"
#define OTHER_NOTE(number, values)                                                                 \
    "{'about':'note','of':'','values':{'借据编号':'" number "'" values "}," SOURCE "}"
#define NOTE NOTE_OF("")
#define REPAID(day, yuan)                                                                          \
    "{'about':'repayment','of':'','values':{'借据编号':'J1','还款日期':'" day "','还本':'" yuan    \
    "'}," SOURCE "}"

#define TAKEN_BACK(day, yuan)                                                                      \
    "{'about':'repayment','of':'','values':{'借据编号':'J1','还款日期':'" day "','还本':'" yuan    \
    "','交易类型':'冲正'}," SOURCE "}"

#define REPAID_AT "2026-08-21T10:00:00+08:00"
static struct voucher_field drawn[] = {FIELD("note_no", "J1"), FIELD("amount", "5000.00"),
                                       FIELD("occurred_at", "2026-01-05T10:00:00+08:00"),
                                       FIELD("term.end", "2026-07-05")};

static void notes_of_both_sides_are_the_same(void **)
{
    static const struct voucher_record note[] = {RECORD("1", "loan.contract", contract, "", ""),
                                                 RECORD("2", "loan.party", borrower, "", ""),
                                                 RECORD("3", "loan.drawdown", drawn, "", "")};
    static const struct {
        const char *cards;
        size_t      n;
    } all[] = {
        {NOTE_OF(",'借据金额':'5000.00','发放日':'2026-01-05','借据到期日':'2026-07-05'"), 0},
        {NOTE_OF(",'借据到期日':'2027-07-05'"), 1}, /* it was extended */
        {NOTE_OF(",'借据金额':'6000.00'"), 1},
        {NOTE ",{'about':'note','of':'','values':{'借据编号':'J2'}," SOURCE "}", 1},
        {NOTE ",{'about':'note','of':'','values':{'借据编号':'J2','借据余额':'0.00'}," SOURCE "}",
         0},
        {OTHER_NOTE("J2", ",'借据余额':'0.00'") "," OTHER_NOTE("J3", ",'借据余额':'0.00'"), 1},
        {OTHER_NOTE("J2", ",'借据金额':'5000.00'"), 0}, /* the only note of both sides */
        {OTHER_NOTE("J2", ",'借据金额':'6000.00'"), 1},
    };
    const struct loan_facts f = {.rows = {.records_n = COUNT_OF(note), .records = note}};
    for (size_t i = 0; i < COUNT_OF(all); i++) {
        char text[1500];
        (void)snprintf(text, sizeof text, "{'cards':[%s,%s]}", LOAN("'借款人':'甲'"), all[i].cards);
        DEFER(json_unref) json_t *collected = json_quoted(text);
        DEFER(json_unref) json_t *suit = json_quoted("{'notes':[{'no':'J1'}]}");
        DEFER(screening_results_fini) struct screening_results out = {0};
        assert_ok(find_conflicts_with_robot_data(&f, &no_claim, suit, collected, &out));
        assert_int_equal(out.n, all[i].n);
    }
}

/* Else it would be claimed again. */
static void a_repayment_that_the_records_lack_stops_the_suit(void **)
{
    static struct voucher_field repaid[] = {FIELD("note_no", "J1"), FIELD("occurred_at", REPAID_AT),
                                            FIELD("principal", "100.00")};
    static const struct voucher_record paid[] = {
        RECORD("1", "loan.contract", contract, "", ""), RECORD("2", "loan.party", borrower, "", ""),
        RECORD("3", "loan.drawdown", drawn, "", ""), RECORD("5", "loan.repayment", repaid, "", "")};
    const struct loan_facts f = {.rows = {.records_n = COUNT_OF(paid), .records = paid}};
    static const struct {
        const char *cards;
        bool        stops;
    } all[] = {
        {NOTE "," REPAID("2026-08-21", "100.00"), false},
        {NOTE "," REPAID("2026-08-21", "100.00") "," REPAID("2026-09-15", "30000.00"), true},
        {NOTE "," REPAID("2026-08-21", "100.00") "," TAKEN_BACK("2026-08-25", "100.00"), true},
        {"{'about':'repayment','of':'','values':{'还款日期':'2026-09-15','还本':'9.00'}," SOURCE
         "}",
         true},
        {REPAID("2026-08-21",
                "7.00") ",{'about':'repayment','has_doubts':true,'of':'','values':{}," SOURCE "}",
         false},
        {NOTE, false}, /* the ledger may hear of it later */
    };
    assert_found(ALONE, NONE, LOAN("'借款人':'甲'") "," NOTE "," REPAID("2026-09-15", "30000.00"),
                 "停止 conflict_repayment\n停止 conflict_note\n");
    for (size_t i = 0; i < COUNT_OF(all); i++) {
        char text[1500];
        (void)snprintf(text, sizeof text, "{'cards':[%s,%s]}", LOAN("'借款人':'甲'"), all[i].cards);
        DEFER(json_unref) json_t                              *collected = json_quoted(text);
        DEFER(screening_results_fini) struct screening_results out = {0};
        assert_ok(find_conflicts_with_robot_data(&f, &no_claim, NULL, collected, &out));
        assert_int_equal(out.n, all[i].stops);
    }
}

/* The licence was changed after the contract. */
static void a_licence_with_another_head_is_told(void **)
{
    static struct voucher_field firm[] = {FIELD("role", "小微企业"), FIELD("name", "甲乙公司"),
                                          FIELD("person.name", "丙"), FIELD("credit_code", "9")};
    static const struct voucher_record one[] = {RECORD("1", "loan.party", firm, "", "")};
    const struct loan_facts            f = {.rows = {.records_n = 1, .records = one}};
    DEFER(json_unref) json_t          *collected =
        json_quoted("{'cards':[{'about':'licence','of':'9','values':{'名称':"
                    "'甲乙公司','法定代表人':'丁'}," SOURCE "}]}");
    DEFER(screening_results_fini) struct screening_results out = {0};
    assert_ok(find_conflicts_with_robot_data(&f, &no_claim, NULL, collected, &out));
    assert_int_equal(out.n, 1);
    assert_string_equal(screening_finding_definition_of(out.all[0].id)->code, "conflict_name");
}

/* Somebody's telephone was corrected: he is a guarantor all the same. */
static void a_corrected_record_holds(void **)
{
    assert_found(GUARANTEED, NONE, LOAN("'保证人':'乙'") "," GUARANTOR("'电话':'4'"), "");
    assert_found(GUARANTEED, NONE, LOAN("'保证人':'乙'") "," GUARANTOR("'电话':'3'"),
                 "提醒 conflict_phone\n");
}

/* A firm's name is nobody's; of two addresses people have to say which one holds. */
static void what_people_have_to_compare_is_not_hidden(void **)
{
    static struct voucher_field firm[] = {
        FIELD("role", "小微企业"),     FIELD("name", "甲乙公司"),
        FIELD("person.name", "丙"),    FIELD("credit_code", "9"),
        FIELD("phone", "13800000001"), FIELD("address", "某市某区甲路1号")};
    static const struct voucher_record one[] = {RECORD("1", "loan.party", firm, "", "")};
    const struct loan_facts            f = {.rows = {.records_n = 1, .records = one}};
    DEFER(json_unref) json_t          *collected =
        json_quoted("{'cards':[{'about':'customer','of':'9','values':{'客户名称':'甲乙公司',"
                    "'登记地址':'某市某区乙路2号','电话':'13800000002'}," SOURCE "}]}");
    DEFER(screening_results_fini) struct screening_results out = {0};
    assert_ok(find_conflicts_with_robot_data(&f, &no_claim, NULL, collected, &out));
    assert_int_equal(out.n, 2);
    DEFER(json_unref) json_t *sent = screening_results_json(&out);
    char                     *said = json_dumps(sent, 0);
    assert_non_null(strstr(said, "甲乙公司的电话不一致"));
    assert_non_null(strstr(said, "乙路2号"));
    assert_null(strstr(said, "13800000002"));
    free(said);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_security_that_only_one_side_has_is_a_notice),
        cmocka_unit_test(a_guarantee_without_a_guarantor_is_a_notice),
        cmocka_unit_test(another_document_stops_the_suit),
        cmocka_unit_test(who_is_dead_stops_a_suit_only_while_he_is_sued),
        cmocka_unit_test(a_corrected_value_is_the_last_word),
        cmocka_unit_test(a_guarantor_whom_only_the_ledgers_line_names_is_told),
        cmocka_unit_test(a_label_that_the_page_lacks_contradicts_nothing),
        cmocka_unit_test(terms_that_the_record_leaves_out_are_compared),
        cmocka_unit_test(notes_of_both_sides_are_the_same),
        cmocka_unit_test(a_repayment_that_the_records_lack_stops_the_suit),
        cmocka_unit_test(a_licence_with_another_head_is_told),
        cmocka_unit_test(a_corrected_record_holds),
        cmocka_unit_test(what_people_have_to_compare_is_not_hidden),
    };
    RUN_TESTS(tests);
}

/* Whose a scanned paper is, and which picture shows who is sued. The loan: firm 甲厂 (code A) of
 * person 甲 (1), whose name was misspelt as 申 at first; guarantors 乙 (2) and firm 乙厂 (B). */
#include "app/litigation/collected/match_scan_to_party.h"

#include <string.h>

#include "app/loan/confirm_ocr_from_records.h"
#include "check.h"
#include "host/json_ref.h"
#include "quoted_json.h"

#define FIELD(n, t) {.name = BYTES_LIT(n), .label = BYTES_LIT(n), .text = BYTES_LIT(t)}
#define RECORD(number, sort, list, by, of)                                                         \
    {.id = BYTES_LIT(number),                                                                      \
     .kind = BYTES_LIT(sort),                                                                      \
     .corrected_by = BYTES_LIT(by),                                                                \
     .corrects = BYTES_LIT(of),                                                                    \
     .fields_n = COUNT_OF(list),                                                                   \
     .fields = (list)}
static struct voucher_field contract[] = {
    FIELD("contract_no", "LS1"), FIELD("borrower.name", "甲厂"), FIELD("borrower.id_number", "1"),
    FIELD("borrower.credit_code", "A")};
static struct voucher_field misspelt[] = {FIELD("name", "申厂"), FIELD("person.name", "申"),
                                          FIELD("id_number", "9"), FIELD("credit_code", "A")};
static struct voucher_field borrower[] = {FIELD("name", "甲厂"), FIELD("person.name", "甲"),
                                          FIELD("id_number", "1"), FIELD("credit_code", "A"),
                                          FIELD("role", "借款人")};
static struct voucher_field guarantor[] = {FIELD("name", "乙"), FIELD("id_number", "2"),
                                           FIELD("role", "保证人")};
static struct voucher_field surety[] = {FIELD("name", "乙厂"), FIELD("credit_code", "B"),
                                        FIELD("role", "保证人")};
static const struct voucher_record parties[] = {
    RECORD("1", "loan.contract", contract, "", ""), RECORD("2", "loan.party", misspelt, "3", ""),
    RECORD("3", "loan.party", borrower, "", "2"), RECORD("4", "loan.party", guarantor, "", ""),
    RECORD("5", "loan.party", surety, "", "")};
enum { ALONE = 3, ALL = COUNT_OF(parties) };

/* Says "name id_number credit_code result", and ? where a person has to decide. */
static void assert_subject(size_t n, const char *paper, const char *said)
{
    const struct loan_facts   f = {.rows = {.records_n = n, .records = parties}};
    DEFER(json_unref) json_t *read = json_quoted(paper);
    const struct scan_subject s = scan_match_to_party(&f, read);
    char                      found[200];
    (void)snprintf(found, sizeof found, "%.*s %.*s %.*s %s%s", (int)s.name.n,
                   s.name.n == 0 ? "" : (const char *)s.name.p, (int)s.id_number.n,
                   s.id_number.n == 0 ? "" : (const char *)s.id_number.p, (int)s.credit_code.n,
                   s.credit_code.n == 0 ? "" : (const char *)s.credit_code.p, s.match_result,
                   s.confirmation_reason == NULL ? "" : "?");
    assert_string_equal(found, said);
}

#define PAPER(kind, fields) "{'kind':'" kind "','fields':[" fields "]}"
#define SAYS(name, text)    "{'name':'" name "','text':'" text "'}"
#define LICENCE(code, name) PAPER("licence", SAYS("信用代码", code) "," SAYS("名称", name))
#define CARD(number, name)  PAPER("id_front", SAYS("证件号码", number) "," SAYS("姓名", name))

static void a_licence_belongs_to_any_party(void **)
{
    assert_subject(ALL, LICENCE("A", "甲厂"), "甲厂 1 A 通过");
    assert_subject(ALL, LICENCE("B", "乙厂"), "甲厂 1 B 通过");
    assert_subject(ALL, LICENCE("B", "丙厂"), "甲厂 1 B 不通过?");
    assert_subject(ALL, LICENCE("C", "丙厂"), "甲厂 1 A 不通过?");
    assert_subject(ALL, LICENCE("", "甲厂"), "甲厂 1 A 不通过?");
}

static void a_card_belongs_to_any_party(void **)
{
    assert_subject(ALL, CARD("1", "甲"), "甲 1  通过");
    assert_subject(ALL, CARD("2", "乙"), "乙 2  通过");
    assert_subject(ALL, CARD("2", "丙"), "乙 2  不通过?");
    assert_subject(ALL, CARD("3", "丙"), "甲厂 1 A 不通过?");
}

/* The back of a card names nobody. */
static void a_back_needs_a_person_where_there_are_several(void **)
{
    assert_subject(ALONE, PAPER("id_back", SAYS("签发机关", "云汀公安局")), "甲厂 1 A 未比对");
    assert_subject(ALL, PAPER("id_back", SAYS("签发机关", "云汀公安局")), "甲厂 1 A 未比对?");
}

/* Nobody may take a stranger's payment for the borrower's. */
static void a_slip_names_a_party(void **)
{
    assert_subject(ALL, PAPER("receipt", SAYS("付款人", "甲厂") "," SAYS("收款人", "某银行")),
                   "甲厂 1 A 未比对");
    assert_subject(ALL, PAPER("receipt", SAYS("付款人", "某银行") "," SAYS("收款人", "乙")),
                   "甲厂 1 A 未比对");
    assert_subject(ALL, PAPER("receipt", SAYS("付款人", "丙") "," SAYS("收款人", "某银行")),
                   "甲厂 1 A 未比对?");
    assert_subject(ALL, PAPER("delivery", SAYS("受送达人", "乙") "," SAYS("合同编号", "LS1")),
                   "甲厂 1 A 通过");
    assert_subject(ALL, PAPER("delivery", SAYS("合同编号", "LS1")), "甲厂 1 A 通过?");
}

/* The contract is recorded as 甲银（2026）借字1号, and its borrower as 阿依·甲（个体）. */
static void brackets_and_dots_make_no_difference(void **)
{
    static struct voucher_field fields[] = {FIELD("contract_no", "甲银（2026）借字1号"),
                                            FIELD("borrower.name", "阿依·甲（个体）"),
                                            FIELD("borrower.id_number", "1")};
    static struct voucher_field party[] = {FIELD("name", "阿依·甲（个体）"),
                                           FIELD("id_number", "1")};
    const struct voucher_record records[] = {RECORD("1", "loan.contract", fields, "", ""),
                                             RECORD("2", "loan.party", party, "", "")};
    const struct loan_facts     f = {.rows = {.records_n = 2, .records = records}};
    DEFER(json_unref) json_t   *paper = json_quoted(PAPER(
        "contract", SAYS("合同编号", "甲银(2026)借字1号") "," SAYS("借款人", "阿依•甲(个体)")));
    DEFER(json_unref) json_t   *card = json_quoted(CARD("1", "阿依•甲(个体)"));
    assert_string_equal(scan_match_to_party(&f, paper).match_result, "通过");
    assert_string_equal(scan_match_to_party(&f, card).match_result, "通过");
    DEFER(json_unref) json_t *other =
        json_quoted(PAPER("contract", SAYS("合同编号", "甲银(2026)借字2号")));
    assert_string_equal(scan_match_to_party(&f, other).match_result, "不通过");
}

static void a_record_that_was_replaced_is_nobody(void **)
{
    assert_subject(ALL, LICENCE("A", "申厂"), "甲厂 1 A 不通过?");
    assert_subject(ALL, CARD("9", "申"), "甲厂 1 A 不通过?");
    const struct loan_facts   f = {.rows = {.records_n = ALL, .records = parties}};
    DEFER(json_unref) json_t *old =
        json_quoted("{'fields':[{'name':'姓名','text':'申','check':'?','settled_by_name':true}]}");
    scan_confirm_unclear_fields_from_records(&f, old);
    assert_false(recognition_field_is_confident(json_array_get(json_object_get(old, "fields"), 0)));
}

/* --- further papers of a file ----------------------------------------------------------------- */

#define SECOND(number, name)                                                                       \
    SAYS("姓名（第1页第2份）", name) "," SAYS("证件号码（第1页第2份）", number)
#define BELOW_OWN(second) PAPER("id_front", SAYS("证件号码", "1") "," SAYS("姓名", "甲") "," second)

static void assert_further(const char *paper, const char *said)
{
    const struct loan_facts    f = {.rows = {.records_n = ALL, .records = parties}};
    DEFER(json_unref) json_t  *read = json_quoted(paper);
    DEFER(buf_fini) struct buf told = {0};
    assert_int_equal(scan_describe_extra_documents(&f, read, &told), GZ_OK);
    assert_int_equal(buf_add_byte(&told, 0), GZ_OK);
    assert_string_equal((const char *)told.p, said);
}

static void a_further_paper_is_named_with_place_and_holder(void **)
{
    assert_further(CARD("1", "甲"), "");
    assert_further(BELOW_OWN(SECOND("2", "乙")), "第1页第2份是保证人乙的身份证正面。");
    assert_further(BELOW_OWN(SECOND("1", "甲")), "第1页第2份是借款人一方甲的身份证正面。");
    assert_further(BELOW_OWN(SECOND("2", "甲")),
                   "第1页第2份的身份证正面与登记的当事人不符，不写入起诉状。");
    assert_further(BELOW_OWN(SAYS("信用代码（第2页）", "B") "," SAYS(
                       "名称（第2页）", "乙厂") "," SAYS("证件号码（第3页）", "2")),
                   "第2页是保证人乙厂的营业执照。第3页另有内容，随文件存证，不写入起诉状。");
    assert_subject(ALL, BELOW_OWN(SECOND("2", "乙")), "甲 1  通过");
    assert_subject(ALL, BELOW_OWN(SECOND("3", "丙")), "甲 1  通过?");
}

/* --- pictures -----------------------------------------------------------------------------------
 */

#define PICTURE(of, result, read)                                                                  \
    {FIELD("image_kind", "营业执照"), FIELD("subject.credit_code", of), FIELD("result", result),   \
     FIELD("read.credit_code", read)}
static struct voucher_field own[] = PICTURE("A", "通过", "A");
static struct voucher_field unread[] = PICTURE("A", "通过", "");
static struct voucher_field strange[] = PICTURE("A", "不通过", "C");
static struct voucher_field misnamed[] = PICTURE("A", "不通过", "A");

static void assert_picture(const struct voucher_record *records, size_t n, const char *code,
                           const char *id)
{
    const struct loan_facts      f = {.rows = {.records_n = n, .records = records}};
    const struct voucher_record *r = find_identity_image_record(&f, IMAGE_OF_FIRM, bytes_str(code));
    if (id == NULL) assert_null(r);
    else assert_true(r != NULL && bytes_eq(r->id, bytes_str(id)));
}

static void a_strange_licence_shows_nobody(void **)
{
    const struct voucher_record records[] = {RECORD("1", "case.scan", own, "", ""),
                                             RECORD("2", "case.scan", strange, "", ""),
                                             RECORD("3", "case.scan", misnamed, "", ""),
                                             RECORD("4", "image.recognition", unread, "", "")};
    assert_picture(records, 1, "A", "1");
    assert_picture(records, 2, "A", "1");
    assert_picture(records, 3, "A", "3"); /* its number stands on it */
    assert_picture(records, 4, "A", "4"); /* fixed with the loan */
    assert_picture(records, 4, "C", "2");
    assert_picture(records, 4, "B", NULL);
    assert_picture(records, 4, "", NULL);
}

static void a_rare_character_leaves_the_holder(void **)
{
    static struct voucher_field party[] = {FIELD("name", "王𠮷"), FIELD("id_number", "2")};
    const struct voucher_record record = RECORD("1", "loan.party", party, "", "");
    const struct loan_facts     f = {.rows = {.records_n = 1, .records = &record}};
    DEFER(json_unref) json_t   *read = json_quoted("{'姓名':'王吉','证件号码':'2'}");
    DEFER(json_unref) json_t   *other = json_quoted("{'姓名':'李吉','证件号码':'2'}");
    assert_ptr_equal(
        scan_find_document_holder(&f, &identity_document_types[CARD_PAPER_IDENTITY], read),
        &record);
    assert_null(
        scan_find_document_holder(&f, &identity_document_types[CARD_PAPER_IDENTITY], other));
}

static void a_further_paper_shows_its_holder(void **)
{
    static struct voucher_field sheet[] = {
        FIELD("image_kind", "身份证正面"), FIELD("result", "通过"),
        FIELD("read.fields", "{\"名称（第2页）\":\"乙厂\",\"信用代码（第2页）\":\"B\","
                             "\"借款人（第3页）\":\"甲厂\",\"信用代码（第3页）\":\"A\"}")};
    const struct voucher_record records[] = {RECORD("1", "case.scan", sheet, "", "")};
    assert_picture(records, 1, "B", "1");
    assert_picture(records, 1, "A", NULL); /* a contract names it, and is no licence */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_licence_belongs_to_any_party),
        cmocka_unit_test(a_card_belongs_to_any_party),
        cmocka_unit_test(a_back_needs_a_person_where_there_are_several),
        cmocka_unit_test(a_slip_names_a_party),
        cmocka_unit_test(brackets_and_dots_make_no_difference),
        cmocka_unit_test(a_record_that_was_replaced_is_nobody),
        cmocka_unit_test(a_further_paper_is_named_with_place_and_holder),
        cmocka_unit_test(a_strange_licence_shows_nobody),
        cmocka_unit_test(a_rare_character_leaves_the_holder),
        cmocka_unit_test(a_further_paper_shows_its_holder),
    };
    RUN_TESTS(tests);
}

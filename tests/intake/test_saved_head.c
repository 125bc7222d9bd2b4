/* What people write around a table changes what is recorded, or is refused with its cause; and what
 * only looks so does neither. */
#include "intake/saved_head.h"

#include "saved_fixture.h"

#define HEAD "编号,号,名,额,时\n"
#define ROW  "E1,L1,王芳,0.10,\n"
#define YUAN " E1 \"L1\" \"王芳\" \"0.10\"\n"
#define WAN  " E1 \"L1\" \"王芳\" \"1000.00\"\n"

static void an_amount_is_in_its_unit(void **)
{
    static const char *const all[][2] = {
        {"单位：万元,,,,\n" HEAD ROW, "3" WAN},
        {"3月明细,,,单位：,万元\n" HEAD ROW, "3" WAN},
        {"3月明细表（千元）,,,,\n" HEAD "E1,L1,王芳,1.00,\n", "3" WAN},
        {"白鹭支行还款（万元）,,,,\n" HEAD ROW, "3" WAN},
        {"编号,号,名,额（万元）,时\n" ROW, "2" WAN},
        {"编号,号,名,额,时,单位：万元\n" ROW, "2" WAN},
        {"单位：万元,,,,\n编号,号,名,额（万元）,时\n" ROW, "3" WAN},
        {"单位：分,,,,\n" HEAD "E1,L1,王芳,100000,\n", "3" WAN},
        {"单位：亿元,,,,\n" HEAD "E1,L1,王芳,0.00001,\n", "3" WAN},
        {"单位：万元,,,,\n" HEAD "E1,L1,王芳,\"1,234.5678\",\n",
         "3 E1 \"L1\" \"王芳\" \"12345678.00\"\n"},
        {"单位：万元,,,,\n" HEAD "E1,L1,王芳,0.1234567,\n", "3 E1 \"L1\" \"王芳\" money:额\n"},
        {"单位：万元,,,,\n" HEAD "E1,L1,王芳,99999999999.99,\n", "3 E1 \"L1\" \"王芳\" money:额\n"},
        {"单位：元,,,,\n" HEAD ROW, "3" YUAN},
        {"单位：个,,,,\n" HEAD ROW, "3" YUAN},
        {"单笔5万元以下贷款,,,,\n" HEAD ROW, "3" YUAN},
        {HEAD ROW "单位：元,,,,\n", "2" YUAN "3  columns:\n"},
        {HEAD "E1,L1,万元,0.10,\n", "2 E1 \"L1\" \"万元\" \"0.10\"\n"},
    };
    for (size_t i = 0; i < COUNT_OF(all); i++) expect_saved(all[i][0], all[i][1]);
}

static void an_unclear_unit_refuses_the_file(void **)
{
    expect_refused(STRICT SAVED, "单位：万元,,,,\n编号,号,名,额（元）,时\n" ROW, "单位");
    expect_refused(STRICT SAVED, "单位：万元,,单位：元,,\n" HEAD ROW, "有两种");
    expect_refused(STRICT SAVED, "币种：美元,,,,\n" HEAD ROW, "外币");
    expect_refused(STRICT SAVED, "编号,号,名,额（美元）,时\n" ROW, "外币");
    expect_refused(STRICT SAVED, "还款明细万元版,,,,\n" HEAD ROW, "无法判断");
    expect_refused(STRICT SAVED, "注册资本（万元）,500,,,\n" HEAD ROW, "无法判断");
    expect_refused(STRICT SAVED, HEAD ROW "金额单位：万元,,,,\n", "表格下方");
    expect_refused(STRICT SAVED, "编号,号,名,额,时,\nE1,L1,王芳,0.10,,单位：万元\n",
                   "表格下方或旁边");
    expect_refused(STRICT SAVED, HEAD ROW "注：以上金额均为万元,,,,\n", "表格下方");
    /* What a row of data says is no unit of the table, be its number missing. */
    expect_saved(HEAD ROW ",L1,美元贷款专户,0.10,2026-03-05 09:30:00\n",
                 "2" YUAN "3  \"L1\" \"美元贷款专户\" \"0.10\" \"2026-03-05T09:30:00+08:00\" "
                 "event_number:编号\n");
    /* A program's file has no title, and its header is its mapping's. */
    expect_refused(STRICT "gb18030\n", "编号,号,名,额（万元）,时\n" ROW, "缺少此列");
}

static void headers_as_people_write_them(void **)
{
    static const char *const all[][2] = {
        {"*编号,*号（必填）,名：,额（元）,时（YYYY-MM-DD hh:mm:ss）\n" ROW, "2" YUAN},
        {"序号,编号,号,名,额,时\n1,E1,L1,王芳,0.10,\n", "2" YUAN},
        {",编号,号,名,额,时\n1,E1,L1,王芳,0.10,\n", "2" YUAN},
        {",编号,号,名,额,时\n补,E1,L1,王芳,0.10,\n", "2 E1 columns:\n"},
        {"编号,号,名,金额与时间,\n,,,额,时\n" ROW, "3" YUAN},
        {"编号,贷款,,金额（万元）,\n,号,名,额,时\n" ROW, "3" WAN},
        {"贷款,,,额,时\n编号,号,名,,\n" ROW, "3" YUAN},
        {HEAD ",,,万元,\n" ROW, "3" WAN},
        {HEAD "-,-,-,元,-\n" ROW, "3" YUAN},
    };
    for (size_t i = 0; i < COUNT_OF(all); i++) expect_saved(all[i][0], all[i][1]);
    expect_refused(STRICT SAVED, "编号,号,名,额（%）,时\n" ROW, "“额（%）”不在映射中");
    expect_refused(STRICT SAVED, "编号，号，名，额，时\nE1，L1，王芳，0.10，\n", "中文标点“，”");
}

static void rows_that_are_no_data(void **)
{
    static const char *const all[][2] = {
        {HEAD ROW "合　　计,,,0.10,\n", "2" YUAN "3  columns:\n"},
        {HEAD ROW "Total,,,0.10,\n", "2" YUAN "3 Total columns:\n"},
        {HEAD ROW ",,本页小计：,0.10,\n", "2" YUAN "3  columns:\n"},
        {HEAD ROW "制表人：于雅静,,复核人：冯志强,,\n", "2" YUAN "3  columns:\n"},
        {HEAD ROW HEAD "E2,L1,王芳,0.10,\n",
         "2" YUAN "3  header:\n4 E2 \"L1\" \"王芳\" \"0.10\"\n"},
        {HEAD ROW "编号,名,号,额,时\nE2,王芳,L1,0.10,\n", "2" YUAN "3  header:\n4 E2 header:\n"},
        {HEAD "E1,合计,合计,0.10,\n", "2 E1 \"合计\" \"合计\" \"0.10\"\n"},
        {"号,编号,名,额,时\n合计,E1,小计,0.10,\n", "2 E1 \"合计\" \"小计\" \"0.10\"\n"},
    };
    for (size_t i = 0; i < COUNT_OF(all); i++) expect_saved(all[i][0], all[i][1]);
}

/* The first table ends where another unit begins, however long both are. */
static void a_second_table_in_another_unit(void **)
{
    DEFER(buf_fini) struct buf text = {0}, content = {0}, out = {0};
    assert_ok(buf_add_str(&text, HEAD));
    for (int i = 0; i < 100; i++) {
        if (i == 50) assert_ok(buf_add_str(&text, "单位：万元,,,,\n"));
        assert_ok(buf_addf(&text, "E%d,L1,王芳,0.10,\n", i));
    }
    assert_ok(buf_add_byte(&text, 0));
    add_gb18030((const char *)text.p, &content);
    read_saved(STRICT SAVED, buf_bytes(&content), &out);
    assert_non_null(strstr((const char *)out.p, "51 E49 \"L1\""));
    assert_non_null(strstr((const char *)out.p, "53 E50 unit:"));
    assert_non_null(strstr((const char *)out.p, "102 E99 unit:"));
}

#define IGNORED "gb18030\nspreadsheet: true\nignored: [币种]\n"

/* A column that the mapping passes over may still say that an amount is none of ours. */
static void a_column_of_currencies(void **)
{
    DEFER(buf_fini) struct buf content = {0};
    add_gb18030("编号,号,名,额,时,币种\nE1,L1,王芳,0.10,,人民币\nE2,L1,王芳,0.10,,156\n", &content);
    expect_rows(STRICT IGNORED, buf_bytes(&content), "2" YUAN "3 E2 \"L1\" \"王芳\" \"0.10\"\n");
    expect_refused(STRICT IGNORED, "编号,号,名,额,时,币种\nE1,L1,王芳,0.10,,USD\n", "unit");
}

static void the_cell_above(void **)
{
    static const char *const all[][2] = {
        {HEAD ROW "E2,同上,〃,0.20,\nE3,同 上,李娜,0.30,\n",
         "2" YUAN "3 E2 \"L1\" \"王芳\" \"0.20\"\n4 E3 \"L1\" \"李娜\" \"0.30\"\n"},
        {HEAD ROW "E2,L2,王芳,0.20,\nE3,\"\"\"\",王芳,0.30,\n",
         "2" YUAN "3 E2 \"L2\" \"王芳\" \"0.20\"\n4 E3 \"L2\" \"王芳\" \"0.30\"\n"},
        {HEAD ROW "E2,同上食品店,同上海,0.20,\n",
         "2" YUAN "3 E2 \"同上食品店\" \"同上海\" \"0.20\"\n"},
    };
    for (size_t i = 0; i < COUNT_OF(all); i++) expect_saved(all[i][0], all[i][1]);
}

static void cells_as_programs_write_them_for_excel(void **)
{
    expect_saved(HEAD "=\"E1\",=\"L1\",'王芳',0.10,\n", "2" YUAN);
    expect_saved("编号,号,名,额,时\r\r\nE1,L1,王芳,0.10,\r\r\n", "2" YUAN);
    expect_saved(HEAD "E1,=\"L1,王芳,0.10,\n", "2 E1 quote:\n");
    static const char *const bars[][2] = {
        {"\"E1\"|L1|\"王芳\"|0.10|\n", "2" YUAN},
        {"E1|L1|\"小王\"饭店|0.10|\n", "2 E1 \"L1\" \"\\\"小王\\\"饭店\" \"0.10\"\n"},
        {"E1|L1|\"王芳|0.10|\n", "2 E1 quote:\n"},
    };
    for (size_t i = 0; i < COUNT_OF(bars); i++) {
        DEFER(buf_fini) struct buf text = {0}, content = {0};
        assert_ok(buf_add_all(&text, "编号|号|名|额|时\n", bars[i][0]));
        assert_ok(buf_add_byte(&text, 0));
        add_gb18030((const char *)text.p, &content);
        expect_rows(DELIMITED "spreadsheet: true\n", buf_bytes(&content), bars[i][1]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_amount_is_in_its_unit),
        cmocka_unit_test(an_unclear_unit_refuses_the_file),
        cmocka_unit_test(headers_as_people_write_them),
        cmocka_unit_test(rows_that_are_no_data),
        cmocka_unit_test(a_second_table_in_another_unit),
        cmocka_unit_test(a_column_of_currencies),
        cmocka_unit_test(the_cell_above),
        cmocka_unit_test(cells_as_programs_write_them_for_excel),
    };
    RUN_TESTS(tests);
}

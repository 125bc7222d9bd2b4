/* Files as people save them give the rows that their mapping describes, and what is no such file is
 * refused for its own cause. The first argument is the folder of the vectors. */
#include "intake/batch_text.h"

#include <unistd.h>
#include <zip.h>

#include "intake/table_row.h"
#include "saved_fixture.h"

static const char *vectors;

/* --- texts ------------------------------------------------------------------------------------ */

#define ROW "\"L1\" \"王芳\" \"1.00\" \"2026-03-05T09:30:00+08:00\"\n"

static void a_spreadsheet_says_its_form(void **)
{
    static const char *const all[][2] = {
        {"编号,号,名,额,时\nE1,L1,王芳,1.00,2026-03-05 09:30:00\n", "2 E1 " ROW},
        {"编号\t号\t名\t额\t时\r\nE1\tL1\t王芳\t1.00\t2026-03-05 09:30:00\r\n", "2 E1 " ROW},
        {"编号,号,名,额,时\rE1,L1,王芳,1.00,2026-03-05 09:30:00\r", "2 E1 " ROW},
        {"编号,号,名,额,时\n\"=\"\"01\"\"\",L1,王芳,1.00,2026-03-05 09:30:00\n", "2 01 " ROW},
        {"编号;号;名;额;时\nE1;L1;\"王芳\";1.00;2026-03-05 09:30:00\n", "2 E1 " ROW},
        {"编号|号|名|额|时\nE1|L1|王芳|1.00|2026-03-05 09:30:00\n", "2 E1 " ROW},
        {"3月明细,,,,\n,,,,\n编号,号,名,额,时\nE1,L1,王芳,1.00,2026-03-05 09:30:00\n", "4 E1 " ROW},
        {",时,\"名\n\", 额 ,号,编号,\n,2026-03-05 09:30:00,王芳,1.00,L1,E1,\n", "3 E1 " ROW},
        {"编号,必填,,,\n号,必填,,,\n编号,号,名,额,时\nE1,L1,王芳,1.00,2026-03-05 09:30:00\n",
         "4 E1 " ROW},
        {"编号,号,名,额,时\n,,,,\n  \nE1,L1,王芳,1.00,2026-03-05 09:30:00\n,,,,\n", "4 E1 " ROW},
        {"编号,号,名,额,时\nE1,L1,王芳,1.00\n", "2 E1 \"L1\" \"王芳\" \"1.00\"\n"},
        {"编号,号,名,额,时\nE1,L1,王芳,1.00", "2 E1 columns:\n"},        /* perhaps cut off */
        {"编号,号,名,额,时\nE1,L1,王芳,1,000.00,\n", "2 E1 columns:\n"}, /* nothing moves up */
        {"编号,号,名,额,时\n合计,,,1.00,\n制表：,,,,\n", "2  columns:\n3  columns:\n"},
        {"编号,号,名,额,时,\nE1,L1,王芳,1.00,,x\n", "2 E1 columns:\n"},
    };
    for (size_t i = 0; i < COUNT_OF(all); i++) expect_saved(all[i][0], all[i][1]);
}

/* 50000.00 may have been cut to 500: it is recorded, and told. */
static void a_last_cell_without_a_line_end(void **state)
{
    (void)state;
#define OPEN(amount) "编号,号,名,时,额\nE1,L1,王芳,,1.00\nE2,L1,王芳,," amount
#define READ(more)   "2 E1 \"L1\" \"王芳\" \"1.00\"\n3 E2 \"L1\" \"王芳\" \"500.00\"" more "\n"
    expect_saved(OPEN("500"), READ(" cut?额"));
    expect_saved(OPEN("500\n"), READ(""));
    expect_saved(OPEN("500\r\n,,,,"), READ(""));
    expect_saved(OPEN("\"500\""), READ(""));
    expect_saved("号,名,额,时,编号\nL1,王芳,1.00,,E1", "2 E1 \"L1\" \"王芳\" \"1.00\" cut?编号\n");
    expect_rows(STRICT "utf-8\n", BYTES_LIT(OPEN("500.00")), READ("")); /* a program's habit */
}

static void a_mark_says_the_charset(void **)
{
    static const char utf8[] = "\xef\xbb\xbf编号,号,名,额,时\nE1,L1,王芳,1.00,\n";
    static const char utf16[] =
        "\xff\xfe\x16\x7f\xf7\x53\t\0\xf7\x53\t\0\x0d\x54\t\0\x9d\x98\t\0\xf6\x65\n\0"
        "E\0"
        "1\0\t\0L\0"
        "1\0\t\0\x8b\x73\xb3\x82\t\0"
        "1\0.\0"
        "0\0"
        "0\0\t\0\n";
    const struct bytes wide = {(const uint8_t *)utf16, sizeof utf16};
    expect_rows(STRICT SAVED, bytes_str(utf8), "2 E1 \"L1\" \"王芳\" \"1.00\"\n");
    expect_rows(STRICT SAVED, wide, "2 E1 \"L1\" \"王芳\" \"1.00\"\n");
    /* Without one it is what it looks like, where people save the files. */
    expect_rows(STRICT SAVED, bytes_str(utf8 + 3), "2 E1 \"L1\" \"王芳\" \"1.00\"\n");
    for (int i = 0; i < 2; i++) {
        DEFER(buf_fini) struct buf out = {0};
        read_saved(STRICT "gb18030\n", bytes_str(utf8 + 3 * i), &out);
        assert_non_null(strstr((const char *)out.p, "文件的编码是 UTF-8，映射规定的是 GB 18030"));
    }
}

/* They change no column's meaning, whoever wrote them. */
static void blanks_in_a_header_are_of_no_matter(void **)
{
    expect_rows(STRICT "utf-8\n", BYTES_LIT("编号 , 号, 名,\xe3\x80\x80额,时\nE1,L1,王芳,1.00,\n"),
                "2 E1 \"L1\" \"王芳\" \"1.00\"\n");
}

static void the_cause_is_named(void **)
{
    static const char strict[] = STRICT "gb18030\n";
    expect_refused(strict, "编号\t号\t名\t额\t时\n", "以制表符分隔各列，映射规定的是逗号");
    expect_refused(strict, "3月明细,,,,\n编号,号,名,额,时\n", "列名在第 2 行");
    expect_refused(strict, "编号,号,名,额,时,备注\n", "header 备注 映射中无此列（第 6 列）");
    expect_refused(strict, "编号,号,名,额,时,额\n", "header 额 该列重复（第 6 列）");
    expect_refused(strict, "编号,号,名,时\n", "header 额 首行缺少此列");
    expect_refused(DELIMITED, "\"编号\"|\"号\"|\"名\"|\"额\"|\"时\"\n", "单元格加了引号");
    expect_refused(strict, "\r\n<html><table>", "网页");
    expect_refused(STRICT SAVED, "<?xml version='1.0'?><Workbook/>", "另存为 .xlsx");
    expect_refused(STRICT SAVED, "编号,必填\n名,必填\n", "header 号 首行缺少此列");
    expect_refused(STRICT SAVED, "编号,必填\n编号;号;名;时\n", "header 额 首行缺少此列");
    expect_refused(STRICT SAVED, "号,名,额,时\n", "header 编号 前 20 行中均无此列");
    expect_refused(STRICT "utf-8\n", "编号,号,名,额,时\nE1,L1,王芳,1.00,\n",
                   "文件的编码是 GB 18030（ANSI），映射规定的是 UTF-8");
}

static size_t count_data(const char *line)
{
    struct bytes cells[8];
    size_t       n = 0;
    for (const char *at = line; at != NULL; at = strchr(at, '|')) {
        at += *at == '|';
        cells[n++] = (struct bytes){(const uint8_t *)at, strcspn(at, "|")};
    }
    return table_row_count_data(cells, n);
}

static void titles_and_totals_are_no_data(void **)
{
    static const char *const titles[] = {"2026年3月1日至2026年3月31日还款明细",
                                         "还款明细|2026-03-05 09:30:00",
                                         "202603",
                                         "还款明细（2026.3）",
                                         "机构|907010|第1页",
                                         "机构：907010||单位：10万元",
                                         "合计||1200.00",
                                         "基本信息||金额",
                                         "1. 每笔一行"};
    static const char *const data[] = {"HT-2026-1",       "张三|50",
                                       "张三|2000",       "张三|2026.00",
                                       "张三还款500元",   "备注：HT-1001 已还",
                                       "2026-03-05|E1",   "日期|2026-03-05|100.00",
                                       "单位：元|100.00", "20261399"};
    for (size_t i = 0; i < COUNT_OF(titles); i++)
        if (count_data(titles[i]) > 0) fail_msg("%s", titles[i]);
    for (size_t i = 0; i < COUNT_OF(data); i++)
        if (count_data(data[i]) == 0) fail_msg("%s", data[i]);
}

/* --- workbooks -------------------------------------------------------------------------------- */

#define SHEET(n, rows) "xl/worksheets/sheet" n ".xml", "<worksheet><sheetData>" rows "</worksheet>"
#define TEXT(t)        "<c t='inlineStr'><is><t>" t "</t></is></c>"
#define HEAD "<row r='2'>" TEXT("编号") TEXT("号") TEXT("名") TEXT("额") TEXT("时") "</row>"

#define TWO_SHEETS "format  多张工作表在列名行下有内容：请将每张另存为一个文件，无需提交的请删去"

static void expect_sheets(const char *mapping, const char *const *parts, const char *want)
{
    static const char *const common[] = {
        "xl/workbook.xml",
        "<workbook xmlns:r='r'><sheets><sheet name='a' r:id='a'/><sheet name='b' r:id='b'/>"
        "<sheet name='c' r:id='c' state='hidden'/></sheets></workbook>",
        "xl/_rels/workbook.xml.rels",
        "<Relationships><Relationship Id='a' Target='worksheets/sheet1.xml'/><Relationship Id='b' "
        "Target='/xl/worksheets/sheet2.xml'/></Relationships>",
        "xl/styles.xml",
        "<styleSheet><numFmts><numFmt numFmtId='176' formatCode='yyyy&quot;年&quot;m&quot;月&quot;"
        "d&quot;日&quot; h:mm:ss'/><numFmt numFmtId='177' formatCode='0&quot;万元&quot;'/>"
        "<numFmt numFmtId='178' formatCode='[=1]&quot;是&quot;;&quot;否&quot;'/></numFmts>"
        "<cellStyleXfs><xf numFmtId='9'/></cellStyleXfs><cellXfs><xf numFmtId='0'/>"
        "<xf numFmtId='176'/><xf numFmtId='177'/><xf numFmtId='178'/></cellXfs></styleSheet>",
        NULL};
    DEFER(buf_fini) struct buf out = {0};
    zip_source_t              *s = zip_source_buffer_create(NULL, 0, 0, NULL);
    zip_stat_t                 stat;
    zip_source_keep(s);
    zip_t *zip = zip_open_from_source(s, ZIP_TRUNCATE, NULL);
    for (int set = 0; set < 2; set++)
        for (const char *const *p = set == 0 ? common : parts; *p != NULL; p += 2)
            zip_file_add(zip, p[0], zip_source_buffer(zip, p[1], strlen(p[1]), 0), 0);
    assert_int_equal(zip_close(zip), 0);
    assert_int_equal(zip_source_stat(s, &stat), 0);
    assert_int_equal(zip_source_open(s), 0);
    assert_ok(buf_reserve(&out, stat.size));
    out.n = (size_t)zip_source_read(s, out.p, stat.size);
    zip_source_close(s);
    zip_source_free(s);
    expect_rows(mapping, buf_bytes(&out), want);
}

static void expect_workbook(const char *const *parts, const char *want)
{
    expect_sheets(STRICT SAVED, parts, want);
}

static void workbooks_are_taken(void **)
{
    const char *const good[] = {
        SHEET("1", "<row>" TEXT("说明") "</row></sheetData>"),
        SHEET("2", HEAD "<row r='4'>" TEXT("E1") TEXT("L1") TEXT(
                       "王芳") "<c><f>0.1+0.2</f><v>0.30000000000000004</v></c>"
                               "<c s='1'><v>46086.395833333336</v></c></row>"
                               "<row r='5'>" TEXT("E2") "<c><v>379999199001012345</v></c>" TEXT(
                                   "_x005F_x0041_") "<c><f>A1</f></c>"
                                                    "<c t='e'><v>#N/A</v></c></row></sheetData>"),
        NULL};
    const char *const merged[] = {
        SHEET("1", "</sheetData>"),
        SHEET("2", HEAD "</sheetData><mergeCells><mergeCell ref='A1:E1'/><mergeCell ref='B3:B4'/>"
                        "</mergeCells>"),
        NULL};
    expect_workbook(good, "4 E1 \"L1\" \"王芳\" \"0.30\" \"2026-03-05T09:30:00+08:00\"\n"
                          "5 E2 \"_x0041_\" scientific:号 spreadsheet:额 spreadsheet:时\n");
    expect_workbook(merged,
                    "format  工作表中有跨行合并的单元格，只有第一行有内容：请取消合并，逐行填写，"
                    "再重新提交");
}

/* 23 shown as 23万元, and 1 shown as 是. */
static void formats_that_say_more_than_the_number(void **)
{
    const char *const units[] = {
        SHEET("1", HEAD "<row r='3'>" TEXT("E1") TEXT("L1") TEXT(
                       "王芳") "<c s='2'><v>23</v></c></row>"
                               "<row r='4'>" TEXT("E2") "<c s='3'><v>1</v></c></row></sheetData>"),
        SHEET("2", "</sheetData>"), NULL};
    expect_workbook(units, "3 E1 \"L1\" \"王芳\" money:额\n"
                           "4 E2 spreadsheet:号 required:名 required:额\n");
}

/* The mapping knows the columns by their order. */
static void workbooks_without_a_header(void **state)
{
    static const char mapping[] = STRICT SAVED "without_header: [编号, 号, 名, 额, 时]\n";
#define ROW_OF(number)                                                                             \
    "<row>" TEXT(number) TEXT("L1") TEXT("王芳") TEXT("1.00") "</row></sheetData>"
    static const char *const later[] = {SHEET("1", "</sheetData>"), SHEET("2", ROW_OF("E1")), NULL},
                             *const two[] = {SHEET("1", ROW_OF("E1")), SHEET("2", ROW_OF("E2")),
                                             NULL};
    (void)state;
    expect_sheets(mapping, later, "1 E1 \"L1\" \"王芳\" \"1.00\"\n");
    expect_sheets(mapping, two, TWO_SHEETS);
}

/* Blanks and line ends in a header are of no matter in a workbook either: what stands below it is
 * neither lost nor taken for a title. */
static void workbooks_with_blanks_in_a_header(void **state)
{
    (void)state;
#define BROKEN(row)                                                                                \
    "<row r='" row "'>" TEXT("编\n号") TEXT("号 ") TEXT("名") TEXT("额") TEXT("时") "</row>"
#define EVENT(row) "<row r='" row "'>" TEXT("E1") TEXT("L1") TEXT("王芳") TEXT("1.00") "</row>"
    const char *const two[] = {SHEET("1", HEAD EVENT("3") "</sheetData>"),
                               SHEET("2", BROKEN("1") EVENT("2") "</sheetData>"), NULL};
    const char *const second[] = {SHEET("1", "<row>" TEXT("说明") "</row></sheetData>"),
                                  SHEET("2", BROKEN("1") EVENT("2") "</sheetData>"), NULL};
    const char *const title[] = {
        SHEET("1", "<row r='1'>" TEXT("明细") "</row>" BROKEN("3")
                       EVENT("4") "</sheetData>"
                                  "<mergeCells><mergeCell ref='A1:E2'/></mergeCells>"),
        SHEET("2", "</sheetData>"), NULL};
    expect_workbook(two, TWO_SHEETS);
    expect_workbook(second, "2 E1 \"L1\" \"王芳\" \"1.00\"\n");
    expect_workbook(title, "4 E1 \"L1\" \"王芳\" \"1.00\"\n");
}

/* What is wrong with a sheet is of no matter where another one is read. */
static void workbooks_with_notes_on_a_sheet_of_their_own(void **state)
{
    (void)state;
#define DATA   HEAD EVENT("3") "</sheetData>"
#define MERGED "<mergeCells><mergeCell ref='A1:A5'/></mergeCells>"
#define FAR    "<row><c r='ZZZ1' t='str'><v>x</v></c></row></sheetData>"
    const char *const behind[] = {
        SHEET("1", DATA), SHEET("2", "<row>" TEXT("说明") "</row></sheetData>" MERGED), NULL};
    const char *const before[] = {SHEET("1", "<row>" TEXT("说明") "</row></sheetData>" MERGED),
                                  SHEET("2", DATA), NULL};
    const char *const far[] = {SHEET("1", FAR), SHEET("2", DATA), NULL};
    const char *const alone[] = {SHEET("1", FAR), SHEET("2", "</sheetData>"), NULL};
    const char *const headless[] = {SHEET("1", "<row>" TEXT("号") "</row></sheetData>" MERGED),
                                    SHEET("2", "</sheetData>"), NULL};
    expect_workbook(behind, "3 E1 \"L1\" \"王芳\" \"1.00\"\n");
    expect_workbook(before, "3 E1 \"L1\" \"王芳\" \"1.00\"\n");
    expect_workbook(far, "3 E1 \"L1\" \"王芳\" \"1.00\"\n");
    expect_workbook(alone,
                    "size  工作簿过大（展开后超过 256 MiB，文字超过 64 MiB，或列数超过 1024）："
                    "请只保留待提交的工作表，或拆分为多个文件");
    expect_workbook(headless, "header 编号 前 20 行中均无此列，未找到列名行：请检查列名");
}

/* A row that has no other header than the event number's explains that column. */
static void workbooks_that_explain_their_columns(void **state)
{
    (void)state;
#define EXPLAINED                                                                                  \
    "<row>" TEXT("编号") TEXT("必填") "</row><row>" TEXT("号") TEXT("必填") "</row></sheetData>"
#define MISNAMED "<row>" TEXT("编号") TEXT("名称") "</row>" EVENT("3") "</sheetData>"
    static const char *row = "3 E1 \"L1\" \"王芳\" \"1.00\"\n";
    const char *const  behind[] = {SHEET("1", DATA), SHEET("2", EXPLAINED), NULL};
    const char *const  before[] = {SHEET("1", EXPLAINED), SHEET("2", DATA), NULL};
    const char *const  example[] = {SHEET("1", HEAD "</sheetData>"), SHEET("2", DATA), NULL};
    const char *const  empty[] = {SHEET("1", HEAD "</sheetData>"), SHEET("2", HEAD "</sheetData>"),
                                  NULL};
    const char *const  two[] = {
        SHEET("1", DATA),
        SHEET("2", "<row>" TEXT("编号") TEXT("额") "</row>" EVENT("2") "</sheetData>"), NULL};
    const char *const misnamed[] = {SHEET("1", "</sheetData>"), SHEET("2", MISNAMED), NULL};
    expect_workbook(behind, row);
    expect_workbook(before, row);
    expect_workbook(example, row);
    expect_workbook(empty, "");
    expect_workbook(two, TWO_SHEETS);
    expect_workbook(misnamed, "header 号 首行缺少此列，请补上后重新导出");
}

/* --- the documented mapping ------------------------------------------------------------------- */

/* Whoever begins with the example has a bank that starts. */
static void the_documented_mapping_is_one(void **)
{
    static const char          fence[] = "```yaml\n";
    char                       folder[] = "/tmp/guzheng-text-XXXXXX", path[4096], kinds[4096];
    DEFER(buf_fini) struct buf page = {0}, why = {0};
    struct catalog            *c = NULL;
    (void)snprintf(path, sizeof path, "%s/../../docs/api/batch-files.md", vectors);
    (void)snprintf(kinds, sizeof kinds, "%s/../../data/kinds", vectors);
    assert_ok(file_read(path, 1 << 20, &page));
    assert_ok(buf_add_byte(&page, 0));
    const char *from = strstr((const char *)page.p, fence);
    assert_non_null(from);
    from += strlen(fence);
    const char *to = strstr(from, "```");
    assert_non_null(mkdtemp(folder));
    (void)snprintf(path, sizeof path, "%s/m.yaml", folder);
    assert_ok(file_replace(path, (struct bytes){(const uint8_t *)from, (size_t)(to - from)}, 0600));
    const enum gz_err e = catalog_open(kinds, folder, &c, &why);
    (void)unlink(path), (void)rmdir(folder);
    if (e != GZ_OK) fail_msg("%.*s", (int)why.n, (const char *)why.p);
    assert_non_null(catalog_mapping(c, "hkmx_1.csv"));
    catalog_close(&c);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_spreadsheet_says_its_form),
        cmocka_unit_test(a_last_cell_without_a_line_end),
        cmocka_unit_test(a_mark_says_the_charset),
        cmocka_unit_test(blanks_in_a_header_are_of_no_matter),
        cmocka_unit_test(the_cause_is_named),
        cmocka_unit_test(titles_and_totals_are_no_data),
        cmocka_unit_test(workbooks_are_taken),
        cmocka_unit_test(formats_that_say_more_than_the_number),
        cmocka_unit_test(workbooks_without_a_header),
        cmocka_unit_test(workbooks_with_blanks_in_a_header),
        cmocka_unit_test(workbooks_with_notes_on_a_sheet_of_their_own),
        cmocka_unit_test(workbooks_that_explain_their_columns),
        cmocka_unit_test(the_documented_mapping_is_one),
    };
    assert(argc > 1);
    vectors = argv[1];
    RUN_TESTS(tests);
}

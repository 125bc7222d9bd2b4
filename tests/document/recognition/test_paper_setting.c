/* Papers as they are set: spread labels, heads of slips, faint cards, several on a sheet; and
 * values that come from the wrong place. */
#include "check.h"

#include "written_page.h"

#define READ(name, lines)                                                                          \
    DEFER(json_unref) json_t *name = read_lines(lines, COUNT_OF(lines), RECOGNITION_UNKNOWN)

static const char *kind_of(const json_t *paper)
{
    return json_string_value(json_object_get(paper, "kind"));
}

/* The lines, moved, go behind the *n that the sheet has. */
static void lay_down(struct line *sheet, size_t *n, struct page paper, float x, float y)
{
    for (size_t i = 0; i < paper.n; i++, (*n)++) {
        sheet[*n] = paper.lines[i];
        sheet[*n].x += x, sheet[*n].y += y;
    }
}
#define PAGE(lines) ((struct page){lines, COUNT_OF(lines)})

/* --- licences --------------------------------------------------------------------------------- */

static const struct line licence[] = {{400, 20, 120, "营业执照", 0},
                                      {50, 50, 160, "统一社会信用代码", 0},
                                      {50, 75, 200, "92379999MA07YARR96", 0},
                                      {50, 120, 20, "名", 0},
                                      {130, 120, 260, "称云汀市宏图商贸有限公司", 0},
                                      {50, 160, 20, "类", 0},
                                      {130, 160, 20, "型", 0},
                                      {160, 160, 120, "有限责任公司", 0},
                                      {50, 200, 100, "法定代表人", 0},
                                      {160, 200, 60, "王思远", 0},
                                      {500, 120, 100, "成立日期", 0},
                                      {610, 120, 220, "二〇二一年十一月二十號", 0},
                                      {500, 160, 20, "住", 0},
                                      {580, 160, 20, "所", 0},
                                      {610, 160, 240, "山东省云汀市云汀開發區学", 0},
                                      {610, 185, 240, "府路1號院内东侧二层办公楼2", 0},
                                      {610, 210, 40, "03室", 0},
                                      {500, 250, 100, "营业期限", 0},
                                      {610, 250, 40, "长期", 0}};
enum { NAME_END = 4, PERSON = 9, FOUNDED = 11, PLACE_END = 13, LAST_ROW = 16 };

static json_t *read_licence_with(size_t at, struct line other)
{
    struct line lines[COUNT_OF(licence)];
    memcpy(lines, licence, sizeof licence);
    lines[at] = other;
    return read_lines(lines, COUNT_OF(lines), RECOGNITION_UNKNOWN);
}

static void spread_labels_and_variants_are_read(void **)
{
    READ(p, licence);
    expect(p, "名称", "云汀市宏图商贸有限公司", NULL);
    expect(p, "企业类型", "有限责任公司", NULL);
    expect(p, "成立日期", "2021-11-20", NULL);
    expect(p, "地址", "山东省云汀市云汀开发区学府路1号院内东侧二层办公楼203室", NULL);
    assert_int_equal(json_array_size(json_object_get(p, "papers")), 1);
    DEFER(json_unref) json_t *q =
        read_licence_with(PERSON, (struct line){160, 200, 60, "萬思東", 0});
    expect(q, "法定代表人", "萬思東", NULL); /* a name keeps its characters */
}

static void a_half_lost_label_is_known_by_its_column(void **)
{
    DEFER(json_unref) json_t *p =
        read_licence_with(NAME_END, (struct line){130, 120, 240, "秤云汀市宏图商贸有限公司", 0});
    expect(p, "名称", "云汀市宏图商贸有限公司", NULL);
    DEFER(json_unref) json_t *q = read_licence_with(PLACE_END, (struct line){900, 600, 20, "※", 0});
    expect(q, "地址", "山东省云汀市云汀开发区学府路1号院内东侧二层办公楼203室", NULL);
}

static void the_note_of_an_electronic_licence_begins_no_second_one(void **)
{
    const struct line foot[] = {{50, 0, 100, "经营范围", 0},
                                {160, 0, 160, "建筑材料销售。", 0},
                                {600, 150, 100, "登记机关", 0},
                                {50, 250, 500, "1、本营业执照于2025年03月12日留存（打印）", 0}};
    struct line       sheet[2 * (COUNT_OF(licence) + COUNT_OF(foot))];
    size_t            n = 0;
    for (int papers = 1; papers <= 2; papers++) {
        const float top = papers == 1 ? 0 : 800;
        lay_down(sheet, &n, PAGE(licence), 0, top);
        lay_down(sheet, &n, PAGE(foot), 0, top + 300);
        DEFER(json_unref) json_t *p = read_lines(sheet, n, RECOGNITION_UNKNOWN);
        assert_int_equal(json_array_size(json_object_get(p, "papers")), papers);
        expect(p, "经营范围", "建筑材料销售。", NULL);
    }
}

static void a_line_that_was_read_again_as_nothing_is_none(void **)
{
    DEFER(json_unref) json_t *p = read_licence_with(PERSON, (struct line){160, 200, 60, "", 0});
    expect(p, "法定代表人", "", "未找到");
    assert_int_equal(json_array_size(json_object_get(p, "remarks")), 0);
}

static void what_may_be_wrong_bears_a_mark(void **)
{
    static const char cut[] = "山东省云汀市云汀开发区学府路1号院内东侧二层办公楼2";
    static const struct {
        size_t      at;
        struct line line;
        const char *name, *text, *why;
    } rows[] = {
        {LAST_ROW, {900, 600, 20, "※", 0}, "地址", cut, "末尾"},
        {LAST_ROW, {645, 210, 40, "03室", 0}, "地址", cut, "下方另有一行"},
        {PERSON, {160, 200, 60, "20211", 0}, "法定代表人", "20211", "可能不是名称"},
        {PERSON, {160, 200, 140, "王思远注册资本万", 0}, "法定代表人", "王思远注册资本万", "标签"},
        {LAST_ROW, {50, 500, 200, "91379999MA1GHCTC10", 0}, "法定代表人", "王思远", "另有一份材料"},
        {FOUNDED, {610, 120, 160, "辛丑年冬月初三", 0}, "成立日期", "辛丑年冬月初三", "无法解析"},
    };
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        DEFER(json_unref) json_t *p = read_licence_with(rows[i].at, rows[i].line);
        expect(p, rows[i].name, rows[i].text, rows[i].why);
        assert_int_equal(json_integer_value(json_object_get(field_of(p, rows[i].name), "page")), 1);
    }
}

/* --- slips ------------------------------------------------------------------------------------ */

static const struct line slip[] = {{300, 20, 200, "银行电子回单", 0},
                                   {20, 50, 300, "流水號：328042638451", 0},
                                   {100, 100, 20, "户", 0},
                                   {140, 100, 20, "名", 0},
                                   {180, 100, 60, "王思远", 0},
                                   {100, 140, 60, "帐号", 0},
                                   {180, 140, 240, "6270 7001 2780 2370 204", 0},
                                   {100, 180, 60, "开户行", 0},
                                   {180, 180, 120, "云汀银行总行", 0},
                                   {560, 100, 160, "户名云汀水果店", 0},
                                   {560, 140, 60, "账号", 0},
                                   {640, 140, 200, "6289290130278447509", 0},
                                   {560, 180, 60, "开户行", 0},
                                   {640, 180, 120, "青棠银行总行", 0},
                                   {20, 220, 200, "金额：¥120.00", 0}};

static json_t *read_slip_with(struct page heads)
{
    struct line sheet[32];
    size_t      n = 0;
    lay_down(sheet, &n, PAGE(slip), 0, 0);
    lay_down(sheet, &n, heads, 0, 0);
    return read_lines(sheet, n, RECOGNITION_UNKNOWN);
}

static void heads_say_whose_rows_they_are(void **)
{
    const struct line upright[] = {{60, 100, 20, "收", 0},  {60, 140, 20, "款", 0},
                                   {60, 180, 20, "人", 0},  {520, 110, 20, "付", 0},
                                   {520, 140, 20, "款", 0}, {520, 170, 20, "方", 0}};
    const struct line level[] = {{20, 140, 60, "收款人", 0}, {480, 140, 60, "付款人", 0}};
    const struct line above[] = {{200, 75, 100, "收款方信息", 0}, {660, 75, 100, "付款方信息", 0}};
    const struct page ways[] = {
        PAGE(upright), PAGE(level), PAGE(above), {upright, 3}, {level + 1, 1}};
    for (size_t i = 0; i < COUNT_OF(ways); i++) {
        DEFER(json_unref) json_t *p = read_slip_with(ways[i]);
        expect(p, "流水号", "328042638451", NULL);
        expect(p, "收款人", "王思远", NULL);
        expect(p, "收款账号", "6270700127802370204", NULL);
        expect(p, "付款人", "云汀水果店", NULL);
        expect(p, "付款账号", "6289290130278447509", NULL);
    }
}

/* Payees stand on the left too. */
static void without_heads_nobody_is_guessed(void **)
{
    READ(p, slip);
    expect(p, "付款人", "", "未找到");
    expect(p, "其他号码（第1页）", "6270700127802370204", "所属的栏目");
    expect(p, "其他号码2（第1页）", "6289290130278447509", "所属的栏目");
}

static void a_party_has_the_rows_below_its_name(void **)
{
    struct line lines[] = {{300, 20, 200, "银行电子回单", 0},
                           {20, 60, 200, "付款人：王思远", 0},
                           {20, 85, 300, "账号：6270700127802370204", 0},
                           {20, 110, 200, "收款人：云汀水果店", 0},
                           {20, 135, 300, "账号：6289290130278447509", 0},
                           {20, 160, 340, "打印日期：2026-11-16", 0}};
    READ(p, lines);
    expect(p, "付款人", "王思远", NULL);
    expect(p, "付款账号", "6270700127802370204", NULL);
    expect(p, "收款账号", "6289290130278447509", NULL);
    expect(p, "交易日期", "", "未找到");
    lines[3].text = "收款人：王思远";
    READ(twice, lines);
    expect(twice, "收款人", "王思远", "另一字段");
}

static void parties_may_be_columns_of_a_table(void **)
{
    const struct line lines[] = {{300, 20, 200, "银行电子回单", 0},
                                 {220, 60, 60, "收款方", 0},
                                 {620, 60, 60, "付款方", 0},
                                 {20, 100, 40, "户名", 0},
                                 {220, 100, 60, "王思远", 0},
                                 {600, 100, 100, "云汀水果店", 0},
                                 {20, 140, 40, "账号", 0},
                                 {150, 140, 200, "6270700127802370204", 0},
                                 {550, 140, 200, "6289290130278447509", 0},
                                 {150, 200, 80, "大写金额", 0},
                                 {600, 200, 40, "摘要", 0},
                                 {130, 235, 120, "壹佰貳拾圓整", 0},
                                 {580, 235, 80, "归还贷款", 0}};
    READ(p, lines);
    expect(p, "收款人", "王思远", NULL);
    expect(p, "付款人", "云汀水果店", NULL);
    expect(p, "收款账号", "6270700127802370204", NULL);
    expect(p, "付款账号", "6289290130278447509", NULL);
    expect(p, "摘要", "归还贷款", NULL);
    expect(p, "金额", "120.00", "按大写金额");
}

/* --- cards ------------------------------------------------------------------------------------ */

static const struct line faint[] = {
    {60, 30, 60, "李宁", 0},         {20, 32, 20, "氯", 30},
    {60, 65, 20, "女", 0},           {130, 65, 60, "民选回", 0},
    {60, 100, 130, "1987 12H22", 0}, {60, 135, 220, "山东省澜屿县新华街208", 0},
    {60, 158, 60, "号1室", 0},       {140, 230, 230, "379999198712225806", 0}};

static void a_card_without_labels_is_read_by_its_number(void **)
{
    READ(p, faint);
    assert_string_equal(kind_of(p), "id_front");
    expect(p, "姓名", "李宁", NULL);
    expect(p, "性别", "女", NULL);
    expect(p, "民族", "回", NULL);
    expect(p, "出生日期", "1987-12-22", NULL);
    expect(p, "地址", "山东省澜屿县新华街208号1室", NULL);
    struct line other[COUNT_OF(faint)];
    memcpy(other, faint, sizeof faint);
    other[4].text = "2026 12 22";
    READ(list, other);
    assert_string_equal(kind_of(list), "unknown");
}

static void a_purpose_is_no_part_of_the_address(void **)
{
    const struct line purpose[] = {{60, 181, 280, "此件仅用于办理贷款业务", 0}};
    struct line       sheet[16];
    size_t            n = 0;
    lay_down(sheet, &n, PAGE(faint), 0, 0);
    lay_down(sheet, &n, PAGE(purpose), 0, 0);
    DEFER(json_unref) json_t *p = read_lines(sheet, n, RECOGNITION_UNKNOWN);
    expect(p, "地址", "山东省澜屿县新华街208号1室", NULL);
    const json_t *remark = json_array_get(json_object_get(p, "remarks"), 0);
    assert_string_equal(json_string_value(json_object_get(remark, "text")), purpose[0].text);
}

static void a_level_watermark_may_hide_a_paper(void **)
{
    const struct line words[] = {{60, 0, 280, "仅供贷款审批使用", 0}};
    struct line       sheet[16];
    size_t            n = 0;
    lay_down(sheet, &n, PAGE(faint), 0, 0);
    for (int times = 1; times <= 3; times++) {
        lay_down(sheet, &n, PAGE(words), 0, 400 + 40 * (float)times);
        DEFER(json_unref) json_t *p = read_lines(sheet, n, RECOGNITION_UNKNOWN);
        expect(p, "姓名", "李宁", NULL);
        if (times < 3) assert_null(field_of(p, "未读出的内容（第1页）"));
        else expect(p, "未读出的内容（第1页）", "（看不清）", "水印");
    }
}

/* --- several on a sheet ----------------------------------------------------------------------- */

static const struct line card[] = CARD("379999196810120099", 0);
static const struct line back[] = {{100, 30, 200, "居民身份证", 0},
                                   {60, 120, 240, "签发机关云汀市公安局", 0},
                                   {60, 160, 300, "有效期限2020.01.02-2040.01.02", 0}};

static void two_cards_on_a_sheet_are_both_read(void **)
{
    static const float places[][2] = {{600, 40}, {0, 430}};
    for (size_t i = 0; i < COUNT_OF(places); i++) {
        struct line sheet[32];
        size_t      n = 0;
        lay_down(sheet, &n, PAGE(card), 0, 0);
        lay_down(sheet, &n, PAGE(faint), places[i][0], places[i][1]);
        DEFER(json_unref) json_t *p = read_lines(sheet, n, RECOGNITION_UNKNOWN);
        expect(p, "姓名", "王思远", NULL);
        expect(p, "地址", "山东省云汀市云汀开发区建设路283号", NULL);
        expect(p, "姓名（第1页第2份）", "李宁", "多份材料");
        expect(p, "证件号码（第1页第2份）", "379999198712225806", NULL);
        assert_int_equal(json_array_size(json_object_get(p, "papers")), 2);
        assert_int_equal(json_array_size(json_object_get(p, "pages")), 1);
    }
}

static void a_back_goes_with_the_only_front(void **)
{
    struct line sheet[32];
    size_t      n = 0;
    lay_down(sheet, &n, PAGE(back), 0, 0);
    lay_down(sheet, &n, PAGE(faint), 0, 300);
    DEFER(json_unref) json_t *p = read_lines(sheet, n, RECOGNITION_UNKNOWN);
    assert_string_equal(kind_of(p), "id_front");
    expect(p, "姓名", "李宁", NULL);
    expect(p, "签发机关", "云汀市公安局", NULL);
    lay_down(sheet, &n, PAGE(card), 450, 200);
    DEFER(json_unref) json_t *two = read_lines(sheet, n, RECOGNITION_UNKNOWN);
    expect(two, "签发机关", "云汀市公安局", "所属人员");
    const struct page         pages[] = {PAGE(card), PAGE(faint), PAGE(back), PAGE(card)};
    DEFER(json_unref) json_t *behind_two = read_pages(pages, 3, RECOGNITION_UNKNOWN);
    expect(behind_two, "有效期止", "2040-01-02", "所属人员");
    DEFER(json_unref) json_t *between = read_pages(pages + 1, 3, RECOGNITION_UNKNOWN);
    expect(between, "有效期止", "2040-01-02", NULL);
}

static void a_licence_goes_before_a_card_unless_that_is_wanted(void **)
{
    struct line sheet[32];
    size_t      n = 0;
    lay_down(sheet, &n, PAGE(faint), 200, 0);
    lay_down(sheet, &n, PAGE(licence), 0, 300);
    DEFER(json_unref) json_t *p = read_lines(sheet, n, RECOGNITION_UNKNOWN);
    assert_string_equal(kind_of(p), "licence");
    expect(p, "地址（第1页第2份）", "山东省澜屿县新华街208号1室", NULL);
    DEFER(json_unref) json_t *wanted = read_lines(sheet, n, RECOGNITION_ID_FRONT);
    expect(wanted, "地址", "山东省澜屿县新华街208号1室", NULL);
    expect(wanted, "名称（第1页第2份）", "云汀市宏图商贸有限公司", NULL);
}

static void what_else_lies_on_the_sheet_is_named(void **)
{
    const struct line bank_card[] = {{0, 0, 60, "王思远", 0},
                                     {0, 30, 100, "2026.1.5", 0},
                                     {0, 60, 80, "云汀银行", 0},
                                     {0, 90, 60, "借记卡", 0},
                                     {0, 120, 240, "6270 7001 2780 2370", 0}};
    for (size_t lines = 2; lines <= COUNT_OF(bank_card); lines += 3) {
        struct line sheet[16];
        size_t      n = 0;
        lay_down(sheet, &n, PAGE(faint), 0, 0);
        lay_down(sheet, &n, (struct page){bank_card, lines}, 60, 400);
        DEFER(json_unref) json_t *p = read_lines(sheet, n, RECOGNITION_UNKNOWN);
        expect(p, "姓名", "李宁", NULL);
        if (lines == 2) assert_null(field_of(p, "其他内容（第1页）")); /* a signature */
        else
            expect(p, "其他内容（第1页）", "王思远 2026.1.5 云汀银行 借记卡 6270 7001 2780 2370",
                   "未识别的材料");
    }
}

/* As results of earlier versions have them. */
static void a_mark_decides_where_the_confidence_differs(void **)
{
    DEFER(json_unref) json_t *vouched = json_pack("{s:i, s:s}", "confidence", 50, "check", "");
    DEFER(json_unref) json_t *marked = json_pack("{s:i, s:s}", "confidence", 99, "check", "吉");
    assert_true(recognition_field_is_confident(vouched));
    assert_int_equal(recognition_field_confidence(vouched), RECOGNITION_SURE_PERCENT);
    assert_true(recognition_field_confidence(marked) < RECOGNITION_SURE_PERCENT);
    recognition_field_mark_confirmed(marked);
    assert_true(recognition_field_is_confident(marked));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(spread_labels_and_variants_are_read),
        cmocka_unit_test(a_half_lost_label_is_known_by_its_column),
        cmocka_unit_test(what_may_be_wrong_bears_a_mark),
        cmocka_unit_test(heads_say_whose_rows_they_are),
        cmocka_unit_test(without_heads_nobody_is_guessed),
        cmocka_unit_test(a_party_has_the_rows_below_its_name),
        cmocka_unit_test(a_card_without_labels_is_read_by_its_number),
        cmocka_unit_test(a_purpose_is_no_part_of_the_address),
        cmocka_unit_test(a_level_watermark_may_hide_a_paper),
        cmocka_unit_test(two_cards_on_a_sheet_are_both_read),
        cmocka_unit_test(a_back_goes_with_the_only_front),
        cmocka_unit_test(a_licence_goes_before_a_card_unless_that_is_wanted),
        cmocka_unit_test(a_mark_decides_where_the_confidence_differs),
        cmocka_unit_test(parties_may_be_columns_of_a_table),
        cmocka_unit_test(what_else_lies_on_the_sheet_is_named),
        cmocka_unit_test(the_note_of_an_electronic_licence_begins_no_second_one),
        cmocka_unit_test(a_line_that_was_read_again_as_nothing_is_none),
    };
    RUN_TESTS(tests);
}

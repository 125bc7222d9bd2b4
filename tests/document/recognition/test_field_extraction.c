/* Fields from lines and where they stand, without any network: what the check digits and the other
 * fields say of them. */
#include "check.h"

#include "written_page.h"

static void a_card_is_read(void **)
{
    const struct line         lines[] = CARD("379999196810120099", 60);
    DEFER(json_unref) json_t *p = read_lines(lines, COUNT_OF(lines), RECOGNITION_UNKNOWN);
    assert_string_equal(json_string_value(json_object_get(p, "kind")), "id_front");
    expect(p, "姓名", "王思远", NULL);
    expect(p, "性别", "男", NULL);
    expect(p, "民族", "汉", NULL);
    expect(p, "出生日期", "1968-10-12", NULL);
    expect(p, "地址", "山东省云汀市云汀开发区建设路283号", NULL);
    expect(p, "证件号码", "379999196810120099", NULL); /* unsure, but its check digit fits */
    const json_t *box = json_object_get(field_of(p, "地址"), "box");
    assert_int_equal(json_integer_value(json_array_get(box, 0)), 120);
    assert_int_equal(json_integer_value(json_array_get(box, 1)), 200);
    assert_int_equal(json_integer_value(json_array_get(box, 3)), 48);
}

/* 民族 is a label, and begins names of streets. */
static void an_address_goes_on_with_a_word_of_a_label(void **)
{
    struct line lines[] = CARD("379999196810120099", 0);
    lines[7].text = "湖北省恩施市舞阳坝街道";
    lines[8] = (struct line){120, 238, 120, "民族路26号", 0};
    DEFER(json_unref) json_t *p = read_lines(lines, COUNT_OF(lines), RECOGNITION_UNKNOWN);
    expect(p, "地址", "湖北省恩施市舞阳坝街道民族路26号", NULL);
    expect(p, "民族", "汉", NULL);
}

static void words_across_a_copy_are_told(void **)
{
    struct line lines[] = CARD("379999196810120099", 0);
    lines[8] = (struct line){120, 238, 260, "283号仅供贷款审批", 0};
    DEFER(json_unref) json_t *p = read_lines(lines, COUNT_OF(lines), RECOGNITION_UNKNOWN);
    expect(p, "地址", "山东省云汀市云汀开发区建设路283号仅供贷款审批", "复印件");
    expect(p, "姓名", "王思远", NULL);
}

/* Its lines lie among those of the card, so that no white band parts them. */
static void another_paper_that_overlaps_is_told(void **)
{
    static const char *const others[][4] = {
        {"营业执照", "统一社会信用代码", "经营范围", "（营业执照）"},
        {"李宁", "女", "379999198712225806", "（身份证正面）"},
        {"居民身份证", "签发机关云汀市公安局", "有效期限", "（身份证背面）"}};
    const struct line card[] = CARD("379999196810120099", 0);
    for (size_t i = 0; i < COUNT_OF(others); i++) {
        struct line lines[COUNT_OF(card) + 3];
        memcpy(lines, card, sizeof card);
        for (size_t k = 0; k < 3; k++)
            lines[COUNT_OF(card) + k] =
                (struct line){500, (float)(135 + 100 * k), 400, others[i][k], 0};
        DEFER(json_unref) json_t *p = read_lines(lines, COUNT_OF(lines), RECOGNITION_ID_FRONT);
        expect(p, "地址", "山东省云汀市云汀开发区建设路283号", others[i][3]);
        expect(p, "姓名", "王思远", i == 2 ? NULL : others[i][3]);
        if (i == 1) expect(p, "其他号码（第1页）", "379999198712225806", "所属的栏目或材料");
    }
}

static void a_name_in_radicals_is_read_in_characters(void **)
{
    DEFER(text_line_fini) struct ocr_text_line l = {0};
    assert_ok(buf_add_str(&l.text, "\u2f45\u00ad\u2f29\u2022\u2ee2"));
    for (size_t k = 0; k < l.text.n; k++) assert_ok(buf_add_byte(&l.sure, 100));
    assert_ok(text_line_normalise(&l));
    assert_true(bytes_eq(buf_bytes(&l.text), BYTES_LIT("方小·马")));
    assert_int_equal(l.sure.n, l.text.n);
}

static void a_wrong_digit_is_told(void **)
{
    const struct line         lines[] = CARD("379999196810120098", 0);
    DEFER(json_unref) json_t *p = read_lines(lines, COUNT_OF(lines), RECOGNITION_ID_FRONT);
    expect(p, "证件号码", "379999196810120098", "校验码");
}

/* The number is right in itself, and of another day. */
static void birth_and_number_disagree(void **)
{
    const struct line         lines[] = CARD("379999197604050661", 0);
    DEFER(json_unref) json_t *p = read_lines(lines, COUNT_OF(lines), RECOGNITION_ID_FRONT);
    expect(p, "出生日期", "1968-10-12", "证件号码");
    expect(p, "证件号码", "379999197604050661", "出生日期");
}

/* 𠮷 is read as 吉. The place 吉林 has no other way to be written. */
static void a_name_that_may_be_rare_is_told(void **)
{
    struct line               lines[] = CARD("379999196810120099", 0);
    DEFER(json_unref) json_t *plain = read_lines(lines, COUNT_OF(lines), RECOGNITION_ID_FRONT);
    assert_null(json_object_get(field_of(plain, "姓名"), "settled_by_name"));
    lines[1].text = "吉思远";
    DEFER(json_unref) json_t *rare = read_lines(lines, COUNT_OF(lines), RECOGNITION_ID_FRONT);
    expect(rare, "姓名", "吉思远", "𠮷");
    assert_true(json_is_true(json_object_get(field_of(rare, "姓名"), "settled_by_name")));
    const struct line         slip[] = {{50, 60, 200, "银行电子回单", 0},
                                        {50, 90, 300, "付款人：吉林省某某有限公司", 0}};
    DEFER(json_unref) json_t *firm = read_lines(slip, COUNT_OF(slip), RECOGNITION_RECEIPT);
    expect(firm, "付款人", "吉林省某某有限公司", NULL);
}

/* A stamp covers the end of a line. */
static void an_end_that_is_covered_is_told(void **)
{
    const struct line         lines[] = {{50, 60, 90, "营业执照", 0},
                                         {50, 110, 400, "名称云汀市宏图商贸有限公", 0},
                                         {50, 160, 90, "注册资本", 0},
                                         {160, 160, 160, "300万元人民", 0}};
    DEFER(json_unref) json_t *cut = read_lines(lines, COUNT_OF(lines), RECOGNITION_LICENCE);
    expect(cut, "名称", "云汀市宏图商贸有限公", "末尾");
    expect(cut, "注册资本", "300万元人民", "末尾");
    struct line whole[COUNT_OF(lines)];
    memcpy(whole, lines, sizeof lines);
    whole[3].text = "300万元人民币";
    DEFER(json_unref) json_t *p = read_lines(whole, COUNT_OF(whole), RECOGNITION_LICENCE);
    expect(p, "注册资本", "300万元人民币", NULL);
}

static void what_is_missing_is_told(void **)
{
    const struct line         lines[] = {{50, 60, 60, "姓名", 0}, {50, 110, 80, "性别男", 0}};
    DEFER(json_unref) json_t *p = read_lines(lines, COUNT_OF(lines), RECOGNITION_ID_FRONT);
    expect(p, "姓名", "", "未找到");
    assert_int_equal(json_integer_value(json_object_get(field_of(p, "姓名"), "page")), 0);
}

/* Cells of two lines with labels beside their middle, as tables have them. */
#define CONTRACT(figures)                                                                          \
    {                                                                                              \
        {300, 40, 300, "小微企业流动资金借款合同", 0},                                             \
        {50, 90, 80, "合同编号", 0},                                                               \
        {160, 90, 200, "LS2026112401000001", 0},                                                   \
        {400, 90, 80, "签署时间", 0},                                                              \
        {520, 90, 200, "2026-11-24 10:33:45", 0},                                                  \
        {50, 150, 40, "产品", 0},                                                                  \
        {160, 150, 80, "云税快贷", 0},                                                             \
        {400, 150, 60, "贷款人", 0},                                                               \
        {520, 138, 280, "鲁商示范银行股份有限公司云汀", 0},                                        \
        {520, 162, 40, "分行", 0},                                                                 \
        {50, 210, 60, "借款人", 0},                                                                \
        {160, 210, 160, "澜屿县宏图水果店", 0},                                                    \
        {400, 198, 130, "统一社会信用代", 0},                                                      \
        {400, 222, 20, "码", 0},                                                                   \
        {560, 210, 190, "92379999MA07YARR96", 0},                                                  \
        {50, 300, 200, "第一条借款金额", 0},                                                       \
        {50, 330, 800, "借款人可以循环使用额度人民币（大写）肆拾捌万元整（¥" figures "），", 0},   \
        {50, 360, 300, "年利率（单利）3.45%。", 0},                                                \
        {50, 390, 200, "第二条违约", 0},                                                           \
        {50, 420, 800, "借款人未按期还款的，贷款人可宣布借款提", 0},                               \
        {50, 450, 800, "前到期。争议由贷款人所在地人民法院管辖。", 0},                             \
        {50, 480, 500, "期限自2026-11-24起至2027-11-24止。", 0},                                   \
    }

static void a_contract_is_read(void **)
{
    const struct line         lines[] = CONTRACT("480,000.00");
    DEFER(json_unref) json_t *p = read_lines(lines, COUNT_OF(lines), RECOGNITION_UNKNOWN);
    assert_string_equal(json_string_value(json_object_get(p, "kind")), "contract");
    expect(p, "合同编号", "LS2026112401000001", NULL);
    expect(p, "贷款人", "鲁商示范银行股份有限公司云汀分行", NULL);
    expect(p, "借款人", "澜屿县宏图水果店", NULL);
    expect(p, "信用代码", "92379999MA07YARR96", NULL);
    expect(p, "大写金额", "肆拾捌万元整", NULL);
    expect(p, "合同金额", "480000.00", NULL);
    expect(p, "年利率", "3.45", NULL);
    expect(p, "起始日", "2026-11-24", NULL);
    expect(p, "到期日", "2027-11-24", NULL);
    expect(p, "提前到期条款", "第二条", NULL); /* the word goes on in the next line */
    expect(p, "约定管辖", "争议由贷款人所在地人民法院管辖", NULL);
    assert_null(field_of(p, "保证人"));
}

static void figures_and_capitals_disagree(void **)
{
    const struct line         lines[] = CONTRACT("430,000.00");
    DEFER(json_unref) json_t *p = read_lines(lines, COUNT_OF(lines), RECOGNITION_UNKNOWN);
    expect(p, "合同金额", "430000.00", "大写金额");
    expect(p, "大写金额", "肆拾捌万元整", "小写金额");
}

/* Their labels differ by one character, as if it had been misread. */
static void a_payee_is_no_payer(void **)
{
    struct line               slip[] = {{50, 60, 200, "银行电子回单", 0},
                                        {50, 90, 300, "收款人名称：云汀水果店", 0},
                                        {50, 120, 300, "收款人账号：6200990000700496500", 0}};
    DEFER(json_unref) json_t *p = read_lines(slip, COUNT_OF(slip), RECOGNITION_RECEIPT);
    expect(p, "收款人", "云汀水果店", NULL);
    expect(p, "付款人", "", "未找到");
    assert_null(field_of(p, "付款账号"));
    slip[1].text = "付歉人名称：云汀水果店";
    DEFER(json_unref) json_t *misread = read_lines(slip, COUNT_OF(slip), RECOGNITION_RECEIPT);
    expect(misread, "付款人", "云汀水果店", NULL);
}

static void another_paper_has_no_fields(void **)
{
    const struct line lines[] = {{50, 60, 300, "今天的菜单", 0}, {50, 90, 300, "面条 12 元", 0}};
    DEFER(json_unref) json_t *p = read_lines(lines, COUNT_OF(lines), RECOGNITION_UNKNOWN);
    assert_string_equal(json_string_value(json_object_get(p, "kind")), "unknown");
    assert_int_equal(json_array_size(json_object_get(p, "fields")), 0);
    assert_string_equal(json_string_value(json_object_get(p, "text")), "今天的菜单\n面条 12 元\n");
}

/* They have most labels of a card or a loan's contract. */
static void what_only_looks_like_it_is_unknown(void **)
{
    const struct line form[] = {
        {300, 30, 200, "借款申请表", 0},    {50, 60, 200, "姓名王思远", 0},
        {50, 110, 80, "性别男", 0},         {50, 160, 300, "出生1968年10月12日", 0},
        {50, 210, 300, "住址建设路1号", 0}, {50, 260, 400, "公民身份号码379999196810120099", 0}};
    const struct line surety[] = {{300, 30, 300, "最高额保证合同（2026年版）", 0},
                                  {50, 60, 300, "合同编号：BZ2026112401", 0},
                                  {50, 110, 300, "主合同名称", 0},
                                  {400, 110, 300, "借款合同", 0},
                                  {50, 160, 300, "贷款人：云汀银行", 0},
                                  {50, 210, 300, "借款人：王思远", 0}};
    struct line       loan[COUNT_OF(surety)];
    memcpy(loan, surety, sizeof surety);
    loan[0].text = "个人借款（抵押）合同（2026年版）";
    struct line both[COUNT_OF(surety)];
    memcpy(both, surety, sizeof surety);
    both[0].text = "个人购房借款/担保合同";
    const struct line cover[] = {{300, 300, 300, "个人购房担保借款合同", 0},
                                 {300, 400, 300, "合同编号：JK2026112401", 0}};
    /* As printed since 2019: beside the title stands what the code is for. */
    const struct line licence[] = {{100, 60, 200, "营业执照", 0},
                                   {310, 60, 100, "信息公示系统", 0},
                                   {50, 110, 400, "统一社会信用代码92379999MA07YARR96", 0},
                                   {50, 160, 400, "名称云汀市宏图商贸有限公司", 0},
                                   {50, 210, 400, "登记机关", 0}};
    const struct {
        struct page page;
        const char *kind;
    } rows[] = {{{form, COUNT_OF(form)}, "unknown"},
                {{form + 1, COUNT_OF(form) - 2}, "unknown"}, /* without its title and number */
                {{form + 1, COUNT_OF(form) - 1}, "id_front"},
                {{surety, COUNT_OF(surety)}, "unknown"},
                {{loan, COUNT_OF(loan)}, "contract"},
                {{both, COUNT_OF(both)}, "contract"},
                {{cover, COUNT_OF(cover)}, "contract"},
                {{licence, COUNT_OF(licence)}, "licence"}};
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        DEFER(json_unref) json_t *p = read_pages(&rows[i].page, 1, RECOGNITION_UNKNOWN);
        assert_string_equal(json_string_value(json_object_get(p, "kind")), rows[i].kind);
    }
}

/* --- several papers in one file -----------------------------------------------------------------
 */

#define PAGE(lines) {lines, COUNT_OF(lines)}
static const struct line licence_page[] = {
    {50, 60, 90, "营业执照", 0},
    {50, 110, 400, "统一社会信用代码92379999MA07YARR96", 0},
    {50, 160, 400, "名称云汀市宏图商贸有限公司", 0},
    {50, 210, 400, "住所山东省云汀市云汀开发区学府路1号", 0}};
static const struct line card_page[] = CARD("379999196810120099", 0);
static const struct line back_page[] = {{50, 60, 200, "居民身份证", 0},
                                        {50, 110, 80, "签发机关", 0},
                                        {160, 110, 200, "云汀市公安局", 0},
                                        {50, 160, 80, "有效期限", 0},
                                        {160, 160, 300, "2020.01.02-2040.01.02", 0}};

/* The first date that can be read is then the term's end. */
static void a_term_with_one_unreadable_date_doubts_the_other(void **)
{
    struct line lines[COUNT_OF(back_page)];
    memcpy(lines, back_page, sizeof lines);
    lines[4] = (struct line){160, 160, 300, "2020:01.02-2040.01.02", 0};
    const struct page         pages[] = {PAGE(lines)};
    DEFER(json_unref) json_t *p = read_pages(pages, 1, RECOGNITION_UNKNOWN);
    expect(p, "有效期起", "2040-01-02", "只识别出一个日期");
}

/* Both have an address, and every field of both may be sure. */
static void another_paper_in_the_file_is_set_apart(void **)
{
    const struct page         pages[] = {PAGE(licence_page), PAGE(card_page)};
    DEFER(json_unref) json_t *p = read_pages(pages, 2, RECOGNITION_UNKNOWN);
    assert_string_equal(json_string_value(json_object_get(p, "kind")), "licence");
    expect(p, "地址", "山东省云汀市云汀开发区学府路1号", NULL);
    expect(p, "地址（第2页）", "山东省云汀市云汀开发区建设路283号", NULL);
    expect(p, "姓名（第2页）", "王思远", "多份材料");
    assert_null(field_of(p, "姓名"));
}

/* What the first card lacks is not taken from the second, which is another person's. */
static void two_cards_are_two_papers(void **)
{
    const struct line nameless[] = {{50, 110, 80, "性别男", 0},
                                    {160, 110, 90, "民族汉", 0},
                                    {50, 400, 500, "公民身份号码379999196810120099", 0}};
    const struct page pages[] = {PAGE(nameless), PAGE(card_page)};
    for (unsigned is_said = 0; is_said < 2; is_said++) {
        DEFER(json_unref) json_t *p =
            read_pages(pages, 2, is_said ? RECOGNITION_ID_FRONT : RECOGNITION_UNKNOWN);
        expect(p, "姓名", "", "未找到");
        expect(p, "姓名（第2页）", "王思远", "多份材料");
    }
    const struct line         slip[] = {{50, 60, 60, "姓名", 0}, {120, 60, 90, "李某", 0}};
    const struct page         torn[] = {PAGE(nameless), PAGE(slip)};
    DEFER(json_unref) json_t *p = read_pages(torn, 2, RECOGNITION_UNKNOWN);
    expect(p, "姓名", "", "未找到"); /* nor from a page that nobody can tell */
}

static void an_unknown_page_behind_a_card_is_named(void **)
{
    const struct line poor[] = {
        {50, 60, 60, "李宁", 0}, {50, 110, 90, "新华街", 0}, {50, 400, 200, "3799991987", 0}};
    const struct page         pages[] = {PAGE(card_page), {poor, 1}, PAGE(poor)};
    DEFER(json_unref) json_t *p = read_pages(pages, 3, RECOGNITION_UNKNOWN);
    expect(p, "姓名", "王思远", NULL);
    expect(p, "其他内容（第3页）", "李宁 新华街 3799991987", "未能识别本页");
    assert_null(field_of(p, "其他内容（第2页）"));
    DEFER(json_unref) json_t *alone = read_pages(pages + 2, 1, RECOGNITION_UNKNOWN);
    assert_int_equal(json_array_size(json_object_get(alone, "fields")), 0);
}

/* Its title is in large letters that stand apart. */
static void a_title_in_pieces_is_known(void **)
{
    struct line apart[COUNT_OF(back_page) + 1] = {{260, 60, 30, "证", 0}};
    memcpy(apart + 1, back_page, sizeof back_page);
    apart[1] = (struct line){50, 60, 160, "居民身份", 0};
    DEFER(json_unref) json_t *p = read_lines(apart, COUNT_OF(apart), RECOGNITION_UNKNOWN);
    assert_string_equal(json_string_value(json_object_get(p, "kind")), "id_back");
    const struct line         loan[] = {{300, 40, 60, "借款", 0},
                                        {420, 40, 60, "合同", 0},
                                        {50, 90, 300, "合同编号：LS1", 0},
                                        {50, 120, 300, "贷款人：云汀银行", 0},
                                        {50, 150, 300, "借款人：王思远", 0}};
    DEFER(json_unref) json_t *contract = read_lines(loan, COUNT_OF(loan), RECOGNITION_UNKNOWN);
    assert_string_equal(json_string_value(json_object_get(contract, "kind")), "contract");
}

static void both_sides_of_a_card_are_one_paper(void **)
{
    const struct page pages[] = {PAGE(back_page), PAGE(card_page), PAGE(back_page)};
    for (unsigned from = 0; from < 2; from++) {
        DEFER(json_unref) json_t *p = read_pages(pages + from, 2, RECOGNITION_UNKNOWN);
        assert_string_equal(json_string_value(json_object_get(p, "kind")), "id_front");
        expect(p, "姓名", "王思远", NULL);
        expect(p, "签发机关", "云汀市公安局", NULL);
    }
}

/* Its signs stand on every page. */
static void a_contract_goes_on_overleaf(void **)
{
    const struct line         first[] = CONTRACT("480,000.00");
    const struct line         second[] = {{50, 60, 300, "借款合同", 0},
                                          {50, 90, 300, "合同编号LS2026112401000001", 0},
                                          {50, 120, 600, "借款人和贷款人约定保证期间为三年。", 0}};
    const struct page         pages[] = {PAGE(first), PAGE(second)};
    DEFER(json_unref) json_t *p = read_pages(pages, 2, RECOGNITION_UNKNOWN);
    expect(p, "保证期间", "三年", NULL);
}

static void rules_name_their_defects(void **)
{
    static const struct {
        const char *text, *why;
    } rows[] = {
        {"驾驶证:\n  凭据: [驾驶证]\n", "第 1 行"},
        {"营业执照:\n  凭据: [营业执照]\n  字段:\n    名称: {标签: [名称], 类型: 数学}\n",
         "第 4 行"},
        {"营业执照:\n  凭据: [营业执照]\n  字段:\n    名称: {类型: 文字}\n", "标签"},
        {"银行回单:\n  凭据: [回单]\n  分栏: [付款人]\n  字段:\n    金额: {标签: [金额]}\n",
         "第 3 行"},
        {"营业执照:\n  凭据: 营业执照\n  字段:\n    名称: {标签: [名称]}\n", "凭据"},
        {"营业执照:\n  凭据: [营业执照]\n  字段:\n    名称: 文字\n", "第 4 行"},
        {"营业执照:\n  凭据: [营业执照]\n  必印: 营业执照\n  字段:\n    名称: {标签: [名称]}\n",
         "第 3 行"},
    };
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        struct ocr_rules          *r = NULL;
        DEFER(buf_fini) struct buf why = {0};
        assert_err(ocr_rules_new(bytes_str(rows[i].text), &r, &why), GZ_MALFORMED);
        assert_ok(buf_add_byte(&why, 0));
        assert_non_null(strstr((const char *)why.p, rows[i].why));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_card_is_read),
        cmocka_unit_test(an_address_goes_on_with_a_word_of_a_label),
        cmocka_unit_test(words_across_a_copy_are_told),
        cmocka_unit_test(another_paper_that_overlaps_is_told),
        cmocka_unit_test(a_name_in_radicals_is_read_in_characters),
        cmocka_unit_test(a_wrong_digit_is_told),
        cmocka_unit_test(birth_and_number_disagree),
        cmocka_unit_test(a_name_that_may_be_rare_is_told),
        cmocka_unit_test(an_end_that_is_covered_is_told),
        cmocka_unit_test(what_is_missing_is_told),
        cmocka_unit_test(a_contract_is_read),
        cmocka_unit_test(figures_and_capitals_disagree),
        cmocka_unit_test(a_payee_is_no_payer),
        cmocka_unit_test(another_paper_has_no_fields),
        cmocka_unit_test(what_only_looks_like_it_is_unknown),
        cmocka_unit_test(a_term_with_one_unreadable_date_doubts_the_other),
        cmocka_unit_test(another_paper_in_the_file_is_set_apart),
        cmocka_unit_test(two_cards_are_two_papers),
        cmocka_unit_test(an_unknown_page_behind_a_card_is_named),
        cmocka_unit_test(a_title_in_pieces_is_known),
        cmocka_unit_test(both_sides_of_a_card_are_one_paper),
        cmocka_unit_test(a_contract_goes_on_overleaf),
        cmocka_unit_test(rules_name_their_defects),
    };
    RUN_TESTS(tests);
}

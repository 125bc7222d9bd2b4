/* Tests the text that is read from PDFs whose writers draw it in unusual ways. */
#include "document/recognition/printed_lines.h"

#include "base/text.h"
#include "check.h"
#include "document/recognition/poppler_pdf_tools.h"

/* Every character is ten points wide. */
struct drawn_text {
    const char *matrix, *text;
};
#define AT(x, y)                   "1 0 0 1 " #x " " #y
#define EXPECT_TEXT(expected, ...) expect_text(expected, (struct drawn_text[]){__VA_ARGS__, {0}})

static void expect_text(const char *expected, const struct drawn_text *drawn)
{
    DEFER(buf_fini) struct buf pdf = {0}, text = {0};
    assert_ok(buf_add_str(
        &pdf, "%PDF-1.4\n1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj\n"
              "2 0 obj <</Type/Pages/Kids[3 0 R]/Count 1>> endobj\n"
              "3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources"
              "<</Font<</F<</Type/Font/Subtype/Type0/BaseFont/Song/Encoding/Identity-H"
              "/DescendantFonts[<</Type/Font/Subtype/CIDFontType0/BaseFont/Song/CIDSystemInfo"
              "<</Registry(Adobe)/Ordering(UCS)/Supplement 0>>>>]>>>>>>>> endobj\n"
              "4 0 obj <</Length 0>> stream\n"));
    for (; drawn->text != NULL; drawn++) {
        assert_ok(buf_addf(&pdf, "BT /F 10 Tf %s Tm <", drawn->matrix));
        for (size_t at = 0; drawn->text[at] != 0;)
            assert_ok(buf_addf(&pdf, "%04x", text_next_rune(bytes_str(drawn->text), &at)));
        assert_ok(buf_add_str(&pdf, "> Tj ET\n"));
    }
    assert_ok(buf_add_str(&pdf, "endstream\nendobj\ntrailer <</Root 1 0 R>>\n%%EOF\n"));
    assert_ok(pdf_tool_extract_plain_text(buf_bytes(&pdf), &text));
    assert_ok(buf_add_byte(&text, 0));
    assert_string_equal((const char *)text.p, expected);
}

static void lines_are_read_as_printed(void **)
{
    EXPECT_TEXT("本金100元\n利息5元\n\f", {AT(50, 688), "利息"}, {AT(80, 688), "元"},
                {AT(50, 700), "本金"}, {AT(100, 700), "元"}, {AT(70, 701), "100"},
                {AT(70, 687), "5"});
    EXPECT_TEXT("偿还 本金\n支付 利息\n负担 费用\n\f", {AT(50, 700), "偿还"}, {AT(50, 688), "支付"},
                {AT(50, 676), "负担"}, {AT(150, 700), "本金"}, {AT(150, 688), "利息"},
                {AT(150, 676), "费用"});
}

#define WORD(left, top, right, text)                                                               \
    "<word a=\"" #left "\" b=\"" #top "0\" c=\"" #right "\" d=\"" #top "9\">" text "</word>"
#define CELLS                                                                                      \
    WORD(0, 1, 20, "借款")                                                                         \
    WORD(0, 2, 20, "本金")                                                                         \
    WORD(50, 1, 90, "尚欠十万") WORD(50, 2, 90, "元，另欠12") WORD(50, 3, 60, "34") "</page>"

static void paragraphs_keep_cells_together_and_figures_apart(void **)
{
    DEFER(buf_fini) struct buf text = {0};
    assert_ok(printed_lines_read_paragraphs(CELLS, &text));
    assert_ok(
        printed_lines_read_paragraphs("<meta name=\"Creator\" content=\"WPS\"/>" CELLS, &text));
    assert_ok(buf_add_byte(&text, 0));
    assert_string_equal((const char *)text.p, "借款\n本金\n尚欠十万元，另欠12\n34\n\f"
                                              "借款 尚欠十万\n本金 元，另欠12\n34\n\f");
}

static void overprinted_characters_are_read_once(void **)
{
    EXPECT_TEXT("判决\n\f", {AT(50, 700), "判"}, {AT(50.3, 700), "判"}, {AT(60, 700), "决"},
                {AT(60.3, 700), "决"});
    EXPECT_TEXT("判决\n\f", {AT(50, 700), "判决"}, {AT(50.3, 700.3), "判决"});
    EXPECT_TEXT("本金1100元\n\f", {AT(50, 700), "本金1100"}, {AT(70.3, 700), "1100元"});
    EXPECT_TEXT("本金1100元\n\f", {AT(50, 700), "本金1100元"}, {AT(70.3, 700), "1100"});
    EXPECT_TEXT("金100元\n\f", {AT(50, 700), "金1"}, {AT(60.3, 700), "10"}, {AT(70.6, 700), "00"},
                {AT(80.9, 700), "0元"});
    EXPECT_TEXT("10000元\n\f", {AT(70.3, 700), "000元"}, {AT(50, 700), "1000"});
    EXPECT_TEXT("10000\n\f", {AT(79, 700), "00"}, {AT(50, 700), "100"});
}

static void a_watermark_is_left_out_and_italics_are_not(void **)
{
    EXPECT_TEXT("三十日内\n\f", {"1 0 0.33 1 50 700", "三十"},
                {"0.8 0.6 -0.6 0.8 55 690", "人民法院"}, {AT(70, 700), "日内"});
    EXPECT_TEXT("十日\n\f", {"3 3 -3 3 55 690", "副本"}, {"1 -2 2 1 55 730", "人 民 法 院"},
                {AT(50, 700), "十日"});
    EXPECT_TEXT("元。\n二、\n\f", {AT(50, 700), "元"}, {AT(61.1, 700), "。"}, {AT(71, 686), "二"},
                {AT(82.1, 686), "、"});
}

static void lookalikes_and_entities_become_usual_characters(void **)
{
    EXPECT_TEXT("十日利率<&>\n\f", {AT(50, 700), "\u2f17\u2f47\uf9dd\uf961<&>"});
}

static void odd_output_is_read_or_refused(void **)
{
    DEFER(buf_fini) struct buf text = {0};
    assert_ok(
        printed_lines_read("</page><word a=\"1\" b=\"1\" c=\"9\" d=\"9\">1\f\xff</page>", &text));
    assert_true(bytes_eq(buf_bytes(&text), BYTES_LIT("\f1\ufffd\n\f")));
    assert_int_equal(printed_lines_read("<word xMin=\"1", &text), GZ_MALFORMED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(lines_are_read_as_printed),
        cmocka_unit_test(paragraphs_keep_cells_together_and_figures_apart),
        cmocka_unit_test(overprinted_characters_are_read_once),
        cmocka_unit_test(a_watermark_is_left_out_and_italics_are_not),
        cmocka_unit_test(lookalikes_and_entities_become_usual_characters),
        cmocka_unit_test(odd_output_is_read_or_refused),
    };
    RUN_TESTS(tests);
}

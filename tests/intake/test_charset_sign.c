/* A file in the wrong charset is known by itself, and a right one is never taken for wrong, however
 * little Chinese it has. */
#include "intake/charset_sign.h"

#include <iconv.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "check.h"
#include "vector.h"

static enum charset_sign sign_of(enum charset said, struct bytes text)
{
    enum charset_sign out = SIGN_NONE;
    assert_ok(charset_contradicts(said, text, &out));
    return out;
}

static struct bytes convert_text(const char *to, struct bytes text, uint8_t *out, size_t size)
{
    iconv_t cd = iconv_open(to, "UTF-8");
    char   *from = (char *)(uintptr_t)text.p, *made = (char *)out;
    size_t  left = text.n, room = size;
    assert_true(cd != (iconv_t)-1);
    assert_int_equal(iconv(cd, &from, &left, &made, &room), 0);
    iconv_close(cd);
    return (struct bytes){out, size - room};
}

static void signs_of_charsets(void **)
{
    static const struct {
        enum charset      said;
        const char       *text;
        enum charset_sign want;
    } all[] = {
        {CHARSET_GB18030, "", SIGN_NONE},
        {CHARSET_GB18030, "E1|L1|100.00\n", SIGN_NONE},
        {CHARSET_GB18030, "E1|王芳|100.00\n", SIGN_UTF8},
        {CHARSET_GB18030, "E1|王|100.00\n", SIGN_UTF8}, /* an odd number of characters */
        {CHARSET_GB18030, "E1|\xcd\xf5\xb7\xbc|1\n", SIGN_NONE},
        {CHARSET_GB18030,
         "\xef\xbb\xbf"
         "E1|1\n",
         SIGN_UTF8},
        {CHARSET_GB18030,
         "\x84\x31\x95\x33"
         "E1|1\n",
         SIGN_NONE},
        {CHARSET_GB18030, "\xc2\xbd|\xd0\xa1\xd0\xa4\n", SIGN_NONE}, /* 陆|小肖, or ½|СФ */
        {CHARSET_GB18030, "\xe5\xa7\xba\xe8\xbb\xaa\n", SIGN_NONE},  /* 濮鸿华, or 姺軪 */
        {CHARSET_UTF8, "E1|王芳|100.00\n", SIGN_NONE},
        {CHARSET_UTF8,
         "\xef\xbb\xbf"
         "E1|王芳\n",
         SIGN_NONE},
        {CHARSET_UTF8, "José Müller|Jörg Jäger\n", SIGN_NONE},
        {CHARSET_UTF8, "E1|¥1,000.00\nE2|¥500.00\n", SIGN_NONE}, /* or 楼 */
        {CHARSET_UTF8, "E1|\xc2\xa0L1|98.5m²\nE2|\xc2\xa0L2|120m²\n", SIGN_NONE},
        {CHARSET_GB18030, "E1|\xc2\xa5\n", SIGN_NONE},
        {CHARSET_UTF8, "E1|\xcd\xf5\xb7\xbc|1\n", SIGN_GB18030},
        {CHARSET_UTF8, "E1|\xc2\xbd\xd0\xa1|\xd0\xa4\n", SIGN_GB18030}, /* well-formed UTF-8 */
        {CHARSET_UTF8, "E1|王芳|\xed\xa0\x80|合同\n", SIGN_NONE}, /* one row of it is broken */
        {CHARSET_UTF8,
         "\xff\xfe"
         "E",
         SIGN_UTF16},
        {CHARSET_UTF8, "\xfe\xff", SIGN_UTF16},
    };
    for (size_t i = 0; i < COUNT_OF(all); i++)
        if (sign_of(all[i].said, bytes_str(all[i].text)) != all[i].want)
            fail_msg("%zu: %s", i, all[i].text);
    assert_int_equal(sign_of(CHARSET_GB18030, BYTES_LIT("E\0"
                                                        "1\0\r\0\n\0")),
                     SIGN_UTF16);
    assert_int_equal(sign_of(CHARSET_UTF8, BYTES_LIT("\x8b\x4e\r\0\n\0E\0")), SIGN_UTF16);
}

/* --- names and words -------------------------------------------------------------------------- */

static const char surnames[] =
    "王李张刘陈杨黄赵吴周徐孙马朱胡郭何高林罗郑梁谢宋唐许韩冯邓曹彭曾肖田董袁潘于蒋蔡余杜叶程苏魏吕丁任"
    "沈姚卢姜崔钟谭陆汪范金石廖贾夏韦付方白邹孟熊秦邱江尹薛闫段雷侯龙史陶黎贺顾毛郝龚邵万钱严覃武戴莫孔"
    "向汤滕栾浦游沙洪涂冼沃漆瞿瞿佟佘仇仉";
static const char given[] =
    "伟芳娜敏静丽强磊军洋勇艳杰娟涛明超秀霞平刚桂英华玉兰红梅建国文辉斌波宇浩凯倩婷雪琳晶莹欣怡梓涵轩豪"
    "沐洵浠潇漪滢淇泽润瀚沂洙浔海虹鸿春翠村达大典电凤逢冯高光广贵恒宏家坚间肩洁解君俊魁孔空库宝丹帆飞佳"
    "江敬昌常成鑫森淼焱垚喆珺璇珂玥瑶琪钰锦铭铮骏骁驰鹏鹤";
static const char *const words[] = {"山东济南",
                                    "保证人",
                                    "男",
                                    "汉族",
                                    "手机银行",
                                    "等额本息",
                                    "企业",
                                    "正常",
                                    "个体工商户",
                                    "小微企业主",
                                    "备注：无",
                                    "（续）",
                                    "济宁市任城区红星路12号"};

static void add_rune(const char *from, size_t n, unsigned which, char *out)
{
    const size_t at = 3 * (which % (n / 3));
    strncat(out, from + at, 3);
}

/* A few rows as a small bank hands them in: codes, and a name or two. */
static void make_file(uint64_t *drawing, char out[1024])
{
    const uint64_t rows = 1 + draw(drawing) % 2;
    snprintf(out, 1024, "EVENT_NO|NAME|TYPE\n");
    for (uint64_t i = 0; i < rows; i++) {
        strcat(out, "E1|");
        add_rune(surnames, sizeof surnames - 1, (unsigned)draw(drawing), out);
        for (uint64_t n = 1 + draw(drawing) % 2; n > 0; n--)
            add_rune(given, sizeof given - 1, (unsigned)draw(drawing), out);
        strcat(out, "|");
        if (draw(drawing) % 3 == 0) strcat(out, words[draw(drawing) % COUNT_OF(words)]);
        strcat(out, "\n");
    }
}

/* A file in GB 18030 is hardly ever well-formed UTF-8, and then nearly always known by its signs:
 * 叶璇玥 alone, which could be Ҷ诫h, is not. */
static void short_files_of_names(void **)
{
    enum { FILES = 50000, UNKNOWN_MAX = FILES / 5000 };
    size_t   unknown = 0;
    uint64_t drawing = draw_seed();
    for (size_t i = 0; i < FILES; i++) {
        char               text[1024];
        uint8_t            gb[1024];
        const struct bytes utf8 = (make_file(&drawing, text), bytes_str(text));
        const struct bytes in_gb = convert_text("GB18030", utf8, gb, sizeof gb);
        if (sign_of(CHARSET_GB18030, in_gb) != SIGN_NONE ||
            sign_of(CHARSET_UTF8, utf8) != SIGN_NONE || sign_of(CHARSET_GB18030, utf8) != SIGN_UTF8)
            fail_msg("file %zu: %s", i, text);
        unknown += sign_of(CHARSET_UTF8, in_gb) != SIGN_GB18030 && text_is_utf8(in_gb);
    }
    assert_true(unknown <= UNKNOWN_MAX);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(signs_of_charsets),
        cmocka_unit_test(short_files_of_names),
    };
    RUN_TESTS(tests);
}

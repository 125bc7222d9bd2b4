#include "base/name_character_variants.h"

#include "base/text.h"
#include "base/twin_character.h"

/* A table of character variants (异体字) that are common in names. Each entry is the variant, its
 * usual form and a space. */
static const uint32_t variants[] =
    U"𠮷吉 髙高 﨑崎 嵜崎 峯峰 羣群 堃坤 喆哲 嚞哲 昇升 陞升 邨村 甯宁 𠀋丈 𡈽土 吳吴 呉吴 "
    U"黃黄 呂吕 宮宫 溫温 戶户 戸户 彥彦 姍姗 姫姬 靑青 淸清 眞真 愼慎 強强 徳德 悳德 恵惠 "
    U"晉晋 祕秘 璿璇 琹琴 棊棋 栁柳 桒桑 氷冰 峩峨 內内 兌兑 悅悦 稅税 奧奥 粵粤 虛虚 恆恒 "
    U"敎教 旣既 硏研 郞郎 瑤瑶 遙遥 靜静 爭争 淨净 冊册 玨珏 嶽岳 祿禄 锺钟 皐皋 臯皋 翺翱 "
    U"啓启 啟启 ";
enum { VARIANT_STEP = 3, VARIANTS_END = COUNT_OF(variants) - 1 };
static_assert(VARIANTS_END % VARIANT_STEP == 0, "each variant has its usual form");

static bool is_dot_like_character(uint32_t rune)
{
    static const uint32_t dots[] = {0xb7,   0x387,  0x2022, 0x2024, 0x2027, 0x2219, 0x22c5, 0x25cf,
                                    0x2e31, 0x3002, 0x30fb, 0xfe52, 0xff0e, 0xff61, 0xff65};
    for (size_t i = 0; i < COUNT_OF(dots); i++)
        if (dots[i] == rune) return true;
    return false;
}

static bool is_invisible_character(uint32_t rune)
{
    return (rune >= 0x200b && rune <= 0x200f) || (rune >= 0xfe00 && rune <= 0xfe0f) ||
           rune == 0xfeff || (rune >= 0xe0100 && rune <= 0xe01ef);
}

uint32_t name_character_to_canonical(uint32_t code_point)
{
    if (code_point < 0x80) return code_point;
    if (is_dot_like_character(code_point)) return '.';
    if (is_invisible_character(code_point)) return 0;
    code_point = lookalike_to_usual_character(0, code_point, 0);
    for (size_t i = 0; i < VARIANTS_END; i += VARIANT_STEP)
        if (variants[i] == code_point) return variants[i + 1];
    return code_point;
}

enum gz_err name_append_canonical_form(struct bytes text, struct buf *out)
{
    for (size_t at = 0; at < text.n;) {
        uint8_t        own[4];
        const uint32_t rune = name_character_to_canonical(text_next_rune(text, &at));
        if (rune != 0) TRY(buf_add(out, (struct bytes){own, text_put_rune(rune, own)}));
    }
    return GZ_OK;
}

uint32_t name_character_variant_at(uint32_t canonical, size_t index)
{
    if (index == 0) return canonical;
    for (size_t i = 0; i < VARIANTS_END; i += VARIANT_STEP)
        if (variants[i + 1] == canonical && --index == 0) return variants[i];
    return 0;
}

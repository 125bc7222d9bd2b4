#include "document/recognition/chinese_variant_characters.h"

#include "base/text.h"

uint32_t variant_character_canonical(uint32_t rune)
{
    static const uint32_t pairs[] =
        U"號号樓楼單单區区縣县鎮镇鄉乡棟栋層层組组東东帳账帐账賬账戶户戸户稱称類类證证碼码額额"
        U"營营業业執执統统會会經经範范圍围註注冊册資资場场負负責责機机關关發发簽签別别銀银開开"
        U"編编記记憑凭寫写幣币長长貳贰弍贰參叁叄叁陸陆萬万億亿圓圆";
    for (size_t i = 0; rune >= 0x4e00 && pairs[i] != 0; i += 2)
        if (pairs[i] == rune) return pairs[i + 1];
    return rune;
}

void variant_characters_replace(uint8_t *text, size_t n)
{
    for (size_t at = 0, next = 0; at < n; at = next) {
        uint8_t        usual[4];
        const uint32_t rune = text_next_rune((struct bytes){text, n}, &next);
        if (text_put_rune(variant_character_canonical(rune), usual) == next - at)
            memcpy(text + at, usual, next - at);
    }
}

static uint32_t to_half_width_rune(uint32_t rune)
{
    return rune > 0xff00 && rune < 0xff5f ? rune - 0xfee0 : rune;
}

bool variant_characters_match(uint32_t a, uint32_t b)
{
    return a == b || to_half_width_rune(variant_character_canonical(a)) ==
                         to_half_width_rune(variant_character_canonical(b));
}

size_t match_word_allowing_variants(struct bytes text, size_t at, struct bytes word)
{
    for (size_t in_word = 0; in_word < word.n;)
        if (at >= text.n ||
            !variant_characters_match(text_next_rune(text, &at), text_next_rune(word, &in_word)))
            return 0;
    return at;
}

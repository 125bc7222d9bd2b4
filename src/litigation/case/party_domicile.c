#include "litigation/case/party_domicile.h"

#include "base/text.h"

enum domicile domicile_of_party(const struct docket *d, int party_number)
{
    const struct docket_entry *e = docket_newest_entry_on_party_domicile(d, party_number);
    if (e == NULL) return DOMICILE_UNSTATED;
    return e->result == RESULT_ABROAD ? DOMICILE_ABROAD : DOMICILE_MAINLAND;
}

/* Returns a party's deadline, which is later if the party is domiciled abroad. LAW 民事诉讼法#285,
 * LAW 民事诉讼法#286 */
struct working_day_date deadline_adjusted_for_domicile(const struct docket *d, int party_number,
                                                       enum deadline_code deadline_kind,
                                                       struct date        served_on)
{
    return period_end_moved_to_working_day(
        served_on, deadline_length_in_days(deadline_kind, domicile_of_party(d, party_number)));
}

/* --- guessing from an address whether a party lives outside mainland China -------------------- */

/* If the text begins with one of the space-separated `prefixes`, removes the first such word and
 * returns true. */
static bool strip_first_matching_prefix(struct bytes *text, const char *prefixes)
{
    for (size_t n; *prefixes != 0; prefixes += n + (prefixes[n] != 0)) {
        n = strcspn(prefixes, " ");
        if (!bytes_starts(*text, (struct bytes){(const uint8_t *)prefixes, n})) continue;
        *text = bytes_slice(*text, n, text->n);
        return true;
    }
    return false;
}

static bool is_in_latin_letters(struct bytes address)
{
    bool has_letter = false;
    for (size_t at = 0; at < address.n;) {
        const uint32_t rune = text_next_rune(address, &at);
        if (rune >= 0x3400 && rune <= 0x9fff) return false;
        has_letter |= (rune | 0x20) >= 'a' && (rune | 0x20) <= 'z';
    }
    return has_letter;
}

/* Many mainland cities have a 香港路 (Hong Kong Road) or a 台湾街 (Taiwan Street). A place name
 * therefore counts only at the start of the address, and only if it is not part of a street or
 * district name. */
bool address_is_outside_mainland_china(struct bytes address)
{
    static const char places[] =
        "香港 九龙 九龍 新界 澳门 澳門 台湾 台灣 臺灣 台北 臺北 新北市 台中市 臺中 台南市 臺南 高雄 "
        "美国 加拿大 墨西哥 巴西 阿根廷 英国 法国 德国 意大利 西班牙 葡萄牙 荷兰 瑞士 瑞典 俄罗斯 "
        "日本 韩国 大韩民国 朝鲜 蒙古国 新加坡 马来西亚 泰国 越南 柬埔寨 老挝 缅甸 菲律宾 印度 "
        "巴基斯坦 哈萨克斯坦 阿联酋 南非 澳大利亚 新西兰 英属 开曼";
    if (is_in_latin_letters(address)) return true;
    (void)strip_first_matching_prefix(&address, "中华人民共和国 中国 中國");
    if (!strip_first_matching_prefix(&address, places)) return false;
    return !strip_first_matching_prefix(&address,
                                        "路 街 东路 南路 西路 北路 中路 大道 花园 坡区 县 镇");
}

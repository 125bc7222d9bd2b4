#include "document/recognition/business_licence_wording_check.h"

#include <string.h>

#include "base/text.h"
#include "document/recognition/text_line_ocr.h"
#include "document/recognition/substring_search.h"

/* The UTF-8 length of a Chinese character, and the maximum length of a phrase, in bytes. */
enum { WIDE = 3, PHRASE_MAX = 96 };

static const char *const legal_forms[] = {"有限责任公司",
                                          "其他有限责任公司",
                                          "一人有限责任公司",
                                          "股份有限公司",
                                          "其他股份有限公司",
                                          "个体工商户",
                                          "个人独资企业",
                                          "合伙企业",
                                          "普通合伙企业",
                                          "特殊普通合伙企业",
                                          "有限合伙企业",
                                          "农民专业合作社",
                                          "农民专业合作社联合社",
                                          "全民所有制",
                                          "集体所有制",
                                          "股份合作制",
                                          "联营",
                                          "外商投资企业",
                                          "台港澳投资企业",
                                          "非公司外商投资企业",
                                          NULL};
static const char *const qualifiers[] = {"分公司",
                                         "分支机构",
                                         "非法人",
                                         "自然人独资",
                                         "自然人投资或控股",
                                         "自然人投资或控股的法人独资",
                                         "非自然人投资或控股的法人独资",
                                         "法人独资",
                                         "国有独资",
                                         "国有控股",
                                         "上市",
                                         "非上市",
                                         "外商投资",
                                         "外商投资企业投资",
                                         "外商投资企业法人独资",
                                         "外商投资企业与内资合资",
                                         "外商合资",
                                         "外国法人独资",
                                         "外国自然人独资",
                                         "中外合资",
                                         "中外合作",
                                         "非独资",
                                         "未上市",
                                         "港澳台投资",
                                         "港澳台法人独资",
                                         "港澳台自然人独资",
                                         "台港澳法人独资",
                                         "台港澳自然人独资",
                                         "台港澳合资",
                                         "台港澳与境内合资",
                                         "台港澳与境内合作",
                                         "普通合伙",
                                         "特殊普通合伙",
                                         "有限合伙",
                                         NULL};
static const char *const scope_phrases[] = {"依法须经批准的项目",
                                            "经相关部门批准后方可开展经营活动",
                                            "凭营业执照依法自主开展经营活动",
                                            "具体经营项目以",
                                            "批准文件或许可证件为准",
                                            "一般项目",
                                            "许可项目",
                                            "建筑材料",
                                            "装饰材料",
                                            "机械设备",
                                            "五金产品",
                                            "日用百货",
                                            "电子元器件",
                                            "道路货物运输",
                                            "货物进出口",
                                            "技术服务",
                                            "技术开发",
                                            "技术咨询",
                                            "技术转让",
                                            "咨询服务",
                                            "餐饮服务",
                                            "仓储服务",
                                            "食品销售",
                                            "食品生产",
                                            "企业管理",
                                            "工程施工",
                                            "服装服饰"};

/* Returns the byte length of the longest of `prefixes` that `text` begins with, or 0. */
static size_t longest_matching_prefix_length(struct bytes text, const char *const *prefixes)
{
    size_t longest = 0;
    for (; *prefixes != NULL; prefixes++)
        if (strlen(*prefixes) > longest && bytes_starts(text, bytes_str(*prefixes)))
            longest = strlen(*prefixes);
    return longest;
}

bool is_known_company_type(struct bytes text)
{
    size_t at = longest_matching_prefix_length(text, legal_forms);
    if (at == 0) return false;
    while (at < text.n) {
        const size_t n = longest_matching_prefix_length(bytes_slice(text, at, text.n), qualifiers);
        if (n == 0 && !rune_is_punctuation_or_space(text_next_rune(text, &at))) return false;
        at += n;
    }
    return true;
}

/* Returns true if `text` contains `phrase` with the character at offset `lost` missing. Occurrences
 * of the complete phrase do not count. */
static bool has_phrase_missing_character(struct bytes text, struct bytes phrase, size_t lost)
{
    uint8_t cut[PHRASE_MAX];
    assert(phrase.n <= sizeof cut);
    memcpy(cut, phrase.p, lost);
    memcpy(cut + lost, phrase.p + lost + WIDE, phrase.n - lost - WIDE);
    for (const uint8_t *at;
         (at = text_find_substring(text, (struct bytes){cut, phrase.n - WIDE})) != NULL;) {
        text = bytes_slice(text, (size_t)(at - text.p), text.n);
        if (!bytes_starts(text, phrase)) return true;
        text = bytes_slice(text, phrase.n, text.n);
    }
    return false;
}

/* Returns true if a character occurs twice in a row, a typical OCR error. Some correct text also
 * matches, which only costs an unnecessary review. */
static bool has_doubled_character(struct bytes text)
{
    uint32_t before = 0;
    for (size_t at = 0; at < text.n;) {
        const uint32_t rune = text_next_rune(text, &at);
        if (rune == before && rune_is_chinese_or_full_width(rune) &&
            !rune_is_punctuation_or_space(rune))
            return true;
        before = rune;
    }
    return false;
}

/* Looks for doubled or dropped characters in a licence's business scope. A missing first character
 * of a phrase is not detected, because the valid 艺术服务 (art services) would look like a
 * truncated 技术服务 (technical services). */
bool is_business_scope_garbled(struct bytes text)
{
    for (size_t i = 0; i < COUNT_OF(scope_phrases); i++) {
        const struct bytes phrase = bytes_str(scope_phrases[i]);
        for (size_t lost = WIDE; lost < phrase.n; lost += WIDE)
            if (has_phrase_missing_character(text, phrase, lost)) return true;
    }
    return has_doubled_character(text);
}

#include "litigation/judged/orders_words.h"

#include "base/text.h"

/* A blank ends each word of these lists, and a slash separates its synonyms. The longest word that
 * fits is taken. A judge can add, drop or exchange a neutral word without changing a right. */
static const uint32_t neutral_words[] =
    U"偿还 归还 返还 偿付 清偿 支付 给付 付清 还清 交纳 缴纳 负担 承担 一次性 人民币 借款 贷款 尚欠 所欠 "
    U"应当 应该 应 必须 须 如果 如 若 则 依照 按照 依据 根据 依法 依约 按 规定 指定 确定 相应 予以 "
    U"本判决书 本判决 判决书 判决 本案 案件 中华人民共和国 之日 期间 其间 期限 计算 计付 计收 计 标准 作为 为 "
    U"于 在 自 从 起 后 止 向 对 就 以 的 之 其 与 和 及 以及 并 且 、 , . : ( ) 《 》 “ ” ";
/* These words are marked as a whole. Only a synonym can replace one of them harmlessly. */
static const uint32_t material_terms[] =
    U"生效/发生法律效力 实现债权的费用/律师费/律师代理费 日内/天内/日之内 截至/截止/截止到 或者/或 "
    U"实际清偿/实际付清/实际还清 退还/退回 预交/预缴 本金 利息 罚息 复利 违约金 原告 被告 借款人 连带 一般 "
    U"其他 其中 ";

/* A text without white space. */
struct folded_text {
    uint32_t *runes;   /* In half width, and ending with 0. */
    uint8_t  *written; /* As the text has them. */
    size_t   *offsets; /* Of each rune in `written`, and of its end. */
    size_t    n;
};

static uint32_t fold_width(uint32_t rune)
{
    if (rune == U'・' || rune == U'･') return U'·';
    if (rune == U'｡') return U'。';
    if (rune == U'､') return U'、';
    return rune >= U'！' && rune <= U'～' ? rune - (U'！' - '!') : rune;
}

static struct folded_text fold_text(struct bytes text, struct memory_pool *pool)
{
    struct folded_text out = {pool_alloc(pool, (text.n + 1) * sizeof *out.runes),
                              pool_alloc(pool, text.n + 1),
                              pool_alloc(pool, (text.n + 1) * sizeof *out.offsets), 0};
    if (out.runes == NULL || out.written == NULL || out.offsets == NULL) return out;
    for (size_t at = 0, from = 0; at < text.n; from = at) {
        const uint32_t rune = text_next_rune(text, &at);
        if (!text_says_something(bytes_slice(text, from, at))) continue;
        memcpy(out.written + out.offsets[out.n], text.p + from, at - from);
        out.offsets[out.n + 1] = out.offsets[out.n] + at - from;
        out.runes[out.n++] = fold_width(rune);
    }
    return out;
}

struct word_match {
    struct orders_word word;
    size_t             length;
};

static size_t common_length(const uint32_t *text, const uint32_t *word)
{
    size_t n = 0;
    while (text[n] != 0 && text[n] == word[n]) n++;
    return n;
}

static void match_listed_word(const uint32_t *text, const uint32_t *list,
                              enum orders_word_kind kind, struct word_match *best)
{
    struct orders_word listed = {.kind = kind};
    for (const uint32_t *at = list; *at != 0; at++, listed.spelling++) {
        const uint32_t *word = at;
        while (*at != ' ' && *at != '/') at++;
        const size_t n = (size_t)(at - word);
        if (n > best->length && common_length(text, word) >= n)
            *best = (struct word_match){listed, n};
        listed.key += *at == ' ';
    }
}

static struct word_match match_word(const uint32_t *text, const struct folded_text *names,
                                    size_t names_n)
{
    const struct written_number number = written_number_read(text);
    struct word_match best = {{WORD_NUMBER, .unit = (int)number.unit, number.value}, number.length};
    for (size_t i = 0; i < names_n; i++)
        if (names[i].n > best.length && common_length(text, names[i].runes) == names[i].n)
            best = (struct word_match){{WORD_NAME, .key = i}, names[i].n};
    match_listed_word(text, material_terms, WORD_TERM, &best);
    match_listed_word(text, neutral_words, WORD_NEUTRAL, &best);
    match_listed_word(text, U"。/; ", WORD_STOP, &best);
    return best.length > 0 ? best : (struct word_match){{WORD_CHARACTER, .key = *text}, 1};
}

struct orders_words orders_words_split(struct bytes text, struct orders_names names,
                                       struct memory_pool *pool)
{
    const struct folded_text folded = fold_text(text, pool);
    struct folded_text      *folded_names = pool_alloc(pool, (names.n + 1) * sizeof *folded_names);
    struct orders_words      words = {pool_alloc(pool, (folded.n + 1) * sizeof *words.all), 0};
    if (folded_names == NULL || words.all == NULL) return words;
    for (size_t i = 0; i < names.n; i++) folded_names[i] = fold_text(names.all[i], pool);
    for (size_t at = 0; at < folded.n;) {
        struct word_match match = match_word(folded.runes + at, folded_names, names.n);
        const size_t      from = folded.offsets[at];
        at += match.length;
        match.word.text = (struct bytes){folded.written + from, folded.offsets[at] - from};
        words.all[words.n++] = match.word;
    }
    return words;
}

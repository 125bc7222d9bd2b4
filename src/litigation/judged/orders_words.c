#include "litigation/judged/orders_words.h"

#include "base/text.h"

/* Each word of these lists ends with a blank. The longest word that fits is taken. */
static const uint32_t neutral_words[] =
    U"偿还 归还 返还 偿付 清偿 支付 给付 付清 交纳 缴纳 负担 承担 应当 人民币 之日 本判决 期间 其间 "
    U"应 须 于 在 自 向 对 就 的 与 和 及 、 , : ( ) ";
static const uint32_t material_terms[] =
    /* Sums and rates */
    U"本金 利息 罚息 复利 息 违约金 律师 受理费 保全费 公告费 费 基数 利率 LPR 浮 倍 半 元 万 亿 千 百 % "
    U"增加 减少 扣除 余款 退还 "
    /* Periods, and the end of interest */
    U"年 月 日 天 周 季 日内 日前 立即 生效 送达 作出 起诉 届满 实际清偿 到期 逾期 顺延 分期 暂 "
    /* Parties */
    U"原告 被告 第三人 借款人 保证人 案外人 配偶 本院 "
    /* Kinds of liability */
    U"连带 一般 补充 共同 按份 分别 各自 平均 赔偿 保证 担保 抵押 质押 优先 顺位 追偿 遗产 最高 为限 范围内 "
    U"部分 全部 其他 驳回 解除 撤销 放弃 自愿 可以 有权 不 未 无 非 免 仅 只 先 但 除 ";

/* A text without white space. */
struct folded_text {
    uint32_t *runes;   /* In half width, and ending with 0. */
    uint8_t  *written; /* As the text has them. */
    size_t   *offsets; /* Of each rune in `written`, and of its end. */
    size_t    n;
};

static uint32_t fold_width(uint32_t rune)
{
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
    for (const uint32_t *word = list; *word != 0; word++) {
        const size_t n = common_length(text, word);
        if (word[n] == ' ' && n > best->length)
            *best = (struct word_match){{kind, .key = word - list}, n};
        while (*word != ' ') word++;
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
    match_listed_word(text, U"。 ; ", WORD_STOP, &best);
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

#include "litigation/suit_advice.h"

#include <string.h>

#include "base/err.h"

/* Words say reason and remedy in one sentence, which is parted where the remedy begins; remedy
 * stands here where they have none. */
static const struct {
    const char *code, *effect, *remedy;
    bool        can_decide;
} advices[] = {
    {"balance", "两个来源不一致，金额不能写进起诉状", NULL, true},
    {"earlier_suit", "同一笔欠款重复起诉，法院不受理", NULL, true},
    {"penalty", "罚息没有依据，被告可以不认", NULL, true},
    {"signature", "被告可以说签的不是这份合同", NULL, true},
    {"collecting", "起诉状可能写不全", NULL, false},
    {"misread", "这份扫描件不能作当事人的身份证明", NULL, false},
    {"unconfirmed", "扫描件里的内容和证据用不上", NULL, false},
    {"unread", "扫描件里的内容和证据用不上", NULL, false},
    {"copy", "副本不是原件，法院可能要求核对原件", NULL, false},
    {"too_large", "这件诉讼不能在线提交", NULL, false},
    {"conflict_name", "被告的名称写错，法院会要求补正", NULL, true},
    {"conflict_number", "法院核对身份时通不过", NULL, true},
    {"conflict_phone", "法院可能联系不上被告", NULL, true},
    {"conflict_address", "诉讼文书可能送达不了", NULL, true},
    {"conflict_newer_address", "诉讼文书可能送达不了", NULL, false},
    {"conflict_amount", "两个来源不一致，金额不能写进起诉状", NULL, true},
    {"conflict_terms", "两个来源不一致，欠款可能算错", NULL, true},
    {"conflict_sued", "同一笔欠款重复起诉，法院不受理", NULL, true},
    {"conflict_settled", "没有欠款可以起诉", NULL, true},
    {"conflict_closed", "被告已经不存在，法院不受理", NULL, false},
    {"conflict_image", "证据可能是别人的", NULL, true},
    {"conflict_guarantor", "可能漏列或者错列被告", NULL, true},
    {"conflict_note", "两个来源不一致，欠款可能算错", NULL, true},
    {"conflict_repayment", "两个来源不一致，金额不能写进起诉状", NULL, true},
    {"conflict_id_type", "法院核对身份时通不过", NULL, true},
    {"conflict_security", "漏写的担保，判决以后不能优先受偿", NULL, false},
    {"unpublished", "漏算这些记录，金额就不对", NULL, false},
    {"records", "欠款算不出来", "更正这笔贷款的记录，更正后自动重新筛查", false},
    {"too_large", "不能自动起草", NULL, false},
    {"settings", "起诉状写不全", NULL, false},
    {"missing", "起诉状写不全，法院会要求补正", NULL, false},
    {"form", "起诉状写不全，法院会要求补正", "按提示改正这一项", false},
    {"text", "起诉状印不出来", NULL, false},
    {"number", "法院核对身份时通不过", NULL, false},
    {"same_party", "法院会要求补正", NULL, false},
    {"sum", "金额不能写进起诉状", NULL, false},
    {"ledger", "金额不能写进起诉状", NULL, false},
    {"notes", "金额不能写进起诉状", NULL, false},
    {"drawn", "放款与合同不符，被告可以不认", NULL, false},
    {"dates", "起诉状前后矛盾", NULL, false},
    {"old_cutoff", "少算后来的利息", NULL, false},
    {"not_due", "没有到期的本金，现在起诉得不到支持", NULL, false},
    {"overpaid", "没有欠款可以起诉", NULL, false},
    {"bankruptcy", "不能单独起诉", NULL, false},
    {"over_24", "超出的部分可能要不回来", "可以起草；复核时确认", false},
    {"surcharge", "超出的部分可能要不回来", NULL, false},
    {"court_fee", "诉讼费由法院另行判定", NULL, false},
    {"no_borrower", "不能自动起草", "由律师起草", false},
    {"guarantee_over", "保证人可以不再承担责任", NULL, false},
    {"guarantee_soon", "过了这一天，保证人可以不再承担责任", NULL, false},
    {"limitation", "被告可以拒绝还款", NULL, false},
    {"arbitration", "法院不受理", "按合同申请仲裁", false},
    {"agents", "法院会要求补正", "删去多出的代理人", false},
};

/* Where the remedy begins: behind `：` `；` `，` that come before 请 or 建议; else behind the last
 * `：`. words.n: nowhere. All three are three bytes long. */
static size_t remedy_begins(struct bytes words)
{
    enum { MARK = 3 };
    static const char *const marks[] = {"：", "；", "，"}, *const verbs[] = {"请", "建议"};
    size_t last = words.n;
    for (size_t i = MARK; i + MARK <= words.n; i++) {
        const struct bytes before = bytes_slice(words, i - MARK, i),
                           rest = bytes_slice(words, i, words.n);
        for (size_t m = 0; m < COUNT_OF(marks); m++)
            for (size_t v = 0; v < COUNT_OF(verbs); v++)
                if (bytes_eq(before, bytes_str(marks[m])) &&
                    bytes_starts(rest, bytes_str(verbs[v])))
                    return i;
        if (bytes_eq(before, bytes_str(marks[0]))) last = i;
    }
    return last;
}

static struct bytes text_of(const char *text)
{
    return text == NULL ? (struct bytes){0} : bytes_str(text);
}

static struct suit_advice advice_of_words(struct bytes code, struct bytes words)
{
    enum { MARK = 3 };
    const bool         is_request = bytes_starts(words, BYTES_LIT("请"));
    struct suit_advice a = {.reason = words};
    const char        *remedy = NULL;
    for (size_t i = 0; i < COUNT_OF(advices); i++) {
        if (!bytes_eq(code, bytes_str(advices[i].code))) continue;
        a.effect = text_of(advices[i].effect);
        a.can_decide = advices[i].can_decide;
        remedy = advices[i].remedy;
    }
    if (remedy != NULL || is_request) a.remedy = text_of(remedy);
    if (remedy != NULL || is_request) return a;
    const size_t at = remedy_begins(words);
    if (at == words.n) return a;
    a.reason = bytes_slice(words, 0, at - MARK);
    a.remedy = bytes_slice(words, at, words.n);
    return a;
}

/* Of those whose words begin with what the list has no room for. */
static const struct {
    const char *code, *title;
} titles[] = {{"balance", "核心系统余额与欠款计算不一致"},
              {"ledger", "账面本金与欠款计算不一致"},
              {"signature", "借款合同的电子签名有问题"},
              {"conflict_name", "各系统的名称不一致"},
              {"conflict_number", "各系统的证件号码不一致"},
              {"conflict_phone", "各系统的电话不一致"},
              {"conflict_address", "各系统的住所不一致"},
              {"conflict_newer_address", "客户留了新的地址"},
              {"conflict_amount", "台账的合同金额与合同不一致"},
              {"conflict_terms", "台账的合同条件与合同不一致"},
              {"conflict_sued", "台账显示已经起诉过"},
              {"conflict_settled", "台账显示已经结清"},
              {"conflict_closed", "被告已经注销或死亡"},
              {"conflict_image", "影像里有别人的文件"},
              {"conflict_guarantor", "各系统的保证人不一致"},
              {"conflict_note", "台账的借据与存证记录不一致"},
              {"conflict_repayment", "台账的还款与存证记录不一致"},
              {"conflict_id_type", "各系统的证件类型不一致"},
              {"conflict_security", "台账的担保与起诉资料不一致"},
              {"unconfirmed", "有扫描件等人确认"},
              {"misread", "扫描件的号码可能认错了"},
              {"unread", "有扫描件还没有识别"},
              {"missing", "缺少必填内容"},
              {"form", "起诉状有一项不合要求"}};

static struct bytes title_of(struct bytes code, struct bytes reason)
{
    for (size_t i = 0; i < COUNT_OF(titles); i++)
        if (bytes_eq(code, bytes_str(titles[i].code))) return bytes_str(titles[i].title);
    return reason;
}

struct suit_advice suit_advice_of(struct bytes code, struct bytes words)
{
    struct suit_advice a = advice_of_words(code, words);
    a.title = title_of(code, a.reason);
    return a;
}

/* --- what was passed -------------------------------------------------------------------------- */

static const struct suit_rule_group groups[] = {
    {"记录", "已有的都取得了法院共签，能据以算出欠款", "unpublished records too_large",
     BASIS_RECORDS, false},
    {"金额", "放款、还款和欠款计算相符；本金等于最后一次还款后的核心系统余额",
     "balance sum ledger notes drawn dates overpaid conflict_amount conflict_terms conflict_note "
     "conflict_repayment conflict_settled",
     BASIS_RECORDS | BASIS_BALANCES, false},
    {"到期", "起诉的本金都已到期", "not_due", BASIS_RECORDS, false},
    {"重复起诉", "本行的存证记录里没有这笔贷款的诉讼；不含法院的记录", "earlier_suit conflict_sued",
     BASIS_RECORDS, false},
    {"诉讼时效", "从到期日和最近送达的通知中较晚的一天算起，没有届满", "limitation",
     BASIS_RECORDS | BASIS_NOTICE, false},
    {"保证期间", "起诉的每位保证人分别计算，30 天内不会届满", "guarantee_over guarantee_soon",
     BASIS_RECORDS, true},
    {"罚息", "合同记录写明了罚息利率", "penalty surcharge", 0, false},
    {"利率上限", "起诉的利息、罚息和复利合计没有超过年利率 24%", "over_24", BASIS_RECORDS, false},
    {"合同签名", "存证时核验过电子签名，没有发现无效或签名以后的改动", "signature", BASIS_SIGNATURE,
     false},
    {"管辖", "争议解决条款里没有“仲裁”；不含该由哪家法院管", "arbitration", BASIS_CLAUSE, false},
    {"当事人", "号码的写法和校验位通过，没有重复",
     "number same_party no_borrower conflict_number conflict_id_type", 0, false},
    {"起诉状", "必填内容齐全；证据到起草时再查", "missing form text agents", 0, false},
};

const char *suit_rule_group_lacks(const struct suit_rule_group *g, unsigned basis)
{
    static const struct {
        enum suit_basis basis;
        const char     *words;
    } lacks[] = {
        {BASIS_SUIT, "要等停止的问题处理好"},
        {BASIS_RECORDS, "有记录还在等法院共签"},
        {BASIS_BALANCES, "有借据没有核心系统余额可以对照"},
        {BASIS_NOTICE, "没有已经送达的催收或提前到期通知，只能从到期日算起"},
        {BASIS_SIGNATURE, "合同没有可以信任的电子签名，请看原件"},
        {BASIS_CLAUSE, "没有争议解决条款的文字，请看合同"},
    };
    const unsigned missing = (g->needs | BASIS_SUIT) & ~basis;
    for (size_t i = 0; i < COUNT_OF(lacks); i++)
        if ((missing & lacks[i].basis) != 0) return lacks[i].words;
    return NULL;
}

const struct suit_rule_group *suit_rule_groups(size_t *n)
{
    *n = COUNT_OF(groups);
    return groups;
}

bool suit_rule_group_has(const struct suit_rule_group *g, struct bytes code)
{
    for (const char *at = g->codes; *at != 0; at += strspn(at, " ")) {
        const size_t n = strcspn(at, " ");
        if (bytes_eq(code, (struct bytes){(const uint8_t *)at, n})) return true;
        at += n;
    }
    return false;
}
